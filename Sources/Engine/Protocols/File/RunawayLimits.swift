import Text

/// The limits at which a node of a protocol file counts as running away.
///
/// They grow with the number of values and nodes, so that no useful protocol reaches them.
struct RunawayLimits: Sendable {
    private static let maxPendingTimers = 100_000
    private static let maxRecords = 100
    private static let maxStateBytes = 32_000_000

    /// The end of the simulated second in which the node's effects are counted.
    private var end = Instant.zero
    private var timerCount = 0
    private var sendCount = 0

    /// Counts an event with its effects. Returns the limit that they exceed, as a sentence.
    mutating func problem(
        after event: NodeEvent, with effects: NodeEffects, at node: NodeContext,
        pendingTimerCount: Int, linkCount: Int, recordCount: Int
    ) -> String? {
        if node.now >= end { (end, timerCount, sendCount) = (node.now + .seconds(1), 0, 0) }
        sendCount += effects.sends.count
        if case .timer(let timer) = event {
            timerCount += 1
            if case let limit = 2_500 + 10 * node.valueLimit, timerCount > limit {
                return "timers without end: more than \(limit.grouped) fired within a second; "
                    + "give '\(timer.name)' a longer delay, and set it only once in its handler"
            }
        }
        if pendingTimerCount + effects.timers.count > Self.maxPendingTimers {
            return "timers without end: more than \(Self.maxPendingTimers.grouped) are waiting; "
                + "let one timer serve many values"
        }
        let peerCount = max(4, node.neighbors.count, linkCount)
        let sendLimit = 5_000 + node.valueLimit * (10 * peerCount + node.nodeCount) + node.nodeCount
        if sendCount > sendLimit {
            return
                "messages without end: more than \(sendLimit.grouped) were sent within a second; "
                + "forward a value in on_value, which runs only for its first copy"
        }
        if recordCount > Self.maxRecords {
            return
                "record(): a node has at most \(Self.maxRecords) names: record a sum or a maximum under one name"
        }
        guard node.state.checkpoint.count > Self.maxStateBytes + 100 * node.nodeCount else {
            return nil
        }
        return
            "the node's fields have grown beyond \(Self.maxStateBytes / 1_000_000) MB: remove old entries"
    }
}
