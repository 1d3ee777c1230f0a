package import Engine

/// The latencies of the messages in a sequence diagram, and the slow messages among them.
package struct MessageLatencies {
    /// The least time by which a latency must exceed the median to count as slow. The latencies of
    /// real nodes vary a little, and that noise should not count.
    private static let minExcess = TimeSpan.milliseconds(5)

    /// Entry i is the latency of message i. It is nil for a client's request or reply, for a
    /// message that was dropped, and for a message in flight whose arrival time is unknown.
    package let values: [TimeSpan?]
    /// The median of the known `values`, or the lower of two middle values; zero without any.
    package let median: TimeSpan
    /// Entry i is true if the user or a script has delayed message i, or if its latency exceeds
    /// the median by at least half, and by at least `minExcess`.
    package let isSlow: [Bool]

    /// Creates the latencies of `records`. `arrival` returns the expected arrival of a message in
    /// flight.
    package init(_ records: [MessageRecord], arrival: (MessageRecord) -> Instant? = { _ in nil }) {
        values = records.map { record in
            if record.involvesClient { return nil }
            return switch record.fate {
            case .delivered: record.endedAt.map { $0 - record.sentAt }
            case .inFlight: arrival(record).map { $0 - record.sentAt }
            case .dropped, .timedOut: nil
            }
        }

        let known = values.compactMap(\.self).sorted()
        median = known.isEmpty ? .zero : known[(known.count - 1) / 2]

        let halfMedian = TimeSpan(microseconds: median.microseconds / 2)
        let slowThreshold = median + max(halfMedian, Self.minExcess)
        isSlow = zip(records, values).map { record, latency in
            let isDelayedByCommand = record.commandedDelay > .zero
            if isDelayedByCommand { return true }
            guard let latency else { return false }
            return latency >= slowThreshold
        }
    }
}
