/// Plain words for *anomalies*: the violations that a checker finds in the clients' operations. The
/// test tool Maelstrom gives them names such as `G1a`, which a reader of the report may not know.
extension TestSeriesReport {
    /// The descriptions by Maelstrom's names.
    private static let anomalyDescriptions = [
        // Transactions
        "G0": "transactions wrote over each other's values",
        "G1a": "a refused value was read",
        "G1b": "a value from the middle of a transaction was read",
        "G1c": "transactions read each other's writes",
        "G-single-item": "a transaction read from several states",
        "G2-item": "transactions missed each other's writes",
        "lost-update": "an update was lost",
        "internal": "a transaction did not see its own writes",
        "incompatible-order": "a list had two orders",
        "duplicate-elements": "an element came twice",
        // Key-value stores
        "nonlinearizable": "a key did not behave like a single register",
        // Kafka-style logs.
        "inconsistent-offsets": "two messages got the same offset",
        "duplicate": "a message had two offsets",
        "lost-write": "a message got lost",
        "unseen": "no poll showed a message",
        "poll-skip": "a poll left out a message",
        "int-poll-skip": "a poll left out a message",
        "nonmonotonic-poll": "a poll went back",
        "int-nonmonotonic-poll": "a poll went back",
        "nonmonotonic-send": "a later message got an earlier offset",
    ]

    /// Returns the description of an anomaly with Maelstrom's name in parentheses, such as
    /// `a refused value was read (G1a)`. Other kinds of failure are returned unchanged.
    static func description(ofFailure kind: String) -> String {
        // A variant such as `G1c-realtime` shares the description of `G1c`.
        var anomaly = kind
        for suffix in ["-realtime", "-process"] where anomaly.hasSuffix(suffix) {
            anomaly.removeLast(suffix.count)
        }

        guard let description = anomalyDescriptions[anomaly] else { return kind }
        return "\(description) (\(kind))"
    }
}
