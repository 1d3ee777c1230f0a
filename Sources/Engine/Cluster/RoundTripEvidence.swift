/// The evidence in a file of latencies that its numbers are round-trip times.
package enum RoundTripEvidence: Hashable, Sendable {
    /// The file does not mention round trips, or says that the numbers are one-way.
    case absent
    /// The file says so, as with the heading `rtt_ms`.
    case certain
    /// The line at `place`, such as `dc.map:3`, mentions round trips, perhaps for another subject.
    case doubtful(place: String)
}
