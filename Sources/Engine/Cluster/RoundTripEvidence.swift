/// The evidence in a file of latencies that its numbers are round-trip times.
package enum RoundTripEvidence: Hashable, Sendable {
    /// The file does not mention round trips, or a title or a comment denies them.
    case absent
    /// The heading of the numbers says that they are one-way, as `one_way_ms` does.
    case oneWay
    /// The file says so, as with the heading `rtt_ms`.
    case certain
    /// The line at `place`, such as `dc.map:3`, mentions round trips, perhaps for another subject.
    case doubtful(place: String)
}
