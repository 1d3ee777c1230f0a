package import Engine

/// The latencies of the messages in a sequence diagram, and the slow messages among them.
package struct MessageLatencies {
    /// The least time by which a slow message exceeds the median. Less is the noise of real nodes.
    private static let minExcess = TimeSpan.milliseconds(5)

    /// Entry i is the latency of message i; nil if it is unknown, or if the message is a client's
    /// or was lost.
    package let values: [TimeSpan?]
    package let median: TimeSpan
    /// Entry i is true if a command delayed message i, or if it took at least 1.5 times the
    /// median, and at least `minExcess` more than the median.
    package let isSlow: [Bool]

    /// Creates the latencies of `records`. `arrival` returns the expected arrival of a message in
    /// flight.
    package init(_ records: [MessageRecord], arrival: (MessageRecord) -> Instant? = { _ in nil }) {
        values = records.map { record in
            let isClientMessage = record.number == nil
            if isClientMessage { return nil }
            return switch record.fate {
            case .delivered: record.endedAt.map { $0 - record.sentAt }
            case .inFlight: arrival(record).map { $0 - record.sentAt }
            case .dropped, .timedOut: nil
            }
        }

        let known = values.compactMap(\.self).sorted()
        median = known.isEmpty ? .zero : known[(known.count - 1) / 2]

        let limit = median + max(TimeSpan(microseconds: median.microseconds / 2), Self.minExcess)
        isSlow = zip(records, values).map { record, latency in
            record.delay > .zero || (latency ?? .zero) >= limit
        }
    }
}
