import Text

/// The limits at which a node of a protocol file counts as running away: the user's code sets
/// timers, sends messages or grows its state without end.
///
/// `FileNode` checks them after each event, and stops the run if one is exceeded. The limits on
/// fired timers, messages and state grow with the number of values or nodes, so that no useful
/// protocol reaches them.
struct RunawayLimits: Sendable {
    private static let maxPendingTimers = 100_000
    private static let maxRecords = 100
    private static let maxStateBytes = 32_000_000

    /// The end of the simulated second in which the node's effects are counted.
    private var windowEnd = Instant.zero
    /// The timers that have fired, and the messages that were sent, in that second.
    private var firedCount = 0
    private var sendCount = 0

    /// Counts an event with its effects. Returns the limit that they exceed, as a sentence.
    mutating func problem(
        after event: NodeEvent, with effects: NodeEffects, at node: NodeContext,
        pendingTimerCount: Int, linkCount: Int, recordCount: Int
    ) -> String? {
        if node.now >= windowEnd {
            windowEnd = node.now + .seconds(1)
            firedCount = 0
            sendCount = 0
        }
        sendCount += effects.sends.count

        // `valueLimit` is one more than the highest value that the node has heard of.
        if case .timer(let timer) = event {
            firedCount += 1
            let limit = 2_500 + 10 * node.valueLimit
            if firedCount > limit {
                return "timers without end: more than \(limit.grouped) fired within a second; "
                    + "give '\(timer.name)' a longer delay, and set it only once in its handler"
            }
        }

        if pendingTimerCount + effects.timers.count > Self.maxPendingTimers {
            return "timers without end: more than \(Self.maxPendingTimers.grouped) are waiting; "
                + "let one timer serve many values"
        }

        let peerCount = max(4, node.neighbors.count, linkCount)
        let sendsPerValue = 10 * peerCount + node.nodeCount
        let sendLimit = 5_000 + node.valueLimit * sendsPerValue + node.nodeCount
        if sendCount > sendLimit {
            return
                "messages without end: more than \(sendLimit.grouped) were sent within a second; "
                + "forward a value in on_value, which runs only for its first copy"
        }

        if recordCount > Self.maxRecords {
            return
                "record(): a node has at most \(Self.maxRecords) names: record a sum or a maximum under one name"
        }

        if node.state.checkpoint.count > Self.maxStateBytes + 100 * node.nodeCount {
            return
                "the node's fields have grown beyond \(Self.maxStateBytes / 1_000_000) MB: remove old entries"
        }
        return nil
    }
}
