import Text

/// The limits at which a node of a protocol file counts as running away: the user's code sets
/// timers, sends messages or grows its state without end.
///
/// The limits on fired timers, messages and state grow with the number of values or nodes, because
/// a healthy protocol also does more work then. docs/reference/python-kit.md lists the limits.
struct RunawayLimits: Sendable {
    private static let maxPendingTimers = 100_000
    /// The most names under which a node may record numbers.
    private static let maxRecords = 100
    /// The size of a node's stored fields, and the allowance on top for each node of the cluster.
    private static let baseStateBytes = 32_000_000
    private static let extraStateBytesPerNode = 100
    /// The timers that may fire in a second, and the allowance on top for each value.
    private static let baseFiredTimers = 2_500
    private static let extraFiredTimersPerValue = 10
    /// The messages that a node may send in a second, before the allowances in `sendLimit`.
    private static let baseSends = 5_000

    /// The end of the simulated second in which the node's effects are counted.
    private var windowEnd = Instant.zero
    /// The timers that have fired, and the messages that were sent, in that second.
    private var firedCount = 0
    private var sendCount = 0

    /// Counts an event with its effects. If a limit is exceeded, returns the error for the user.
    mutating func countAndCheck(
        _ event: NodeEvent, with effects: NodeEffects, at node: NodeContext,
        pendingTimerCount: Int, linkCount: Int, recordCount: Int
    ) -> String? {
        if node.now >= windowEnd {
            windowEnd = node.now + .seconds(1)
            firedCount = 0
            sendCount = 0
        }
        sendCount += effects.sends.count

        if case .timer(let timer) = event {
            firedCount += 1
            let limit = Self.baseFiredTimers + Self.extraFiredTimersPerValue * node.knownValueCount
            if firedCount > limit {
                return "timers without end: more than \(limit.grouped) fired within a second; "
                    + "give '\(timer.name)' a longer delay, and set it only once in its handler"
            }
        }

        if pendingTimerCount + effects.timers.count > Self.maxPendingTimers {
            return "timers without end: more than \(Self.maxPendingTimers.grouped) are waiting; "
                + "let one timer serve many values"
        }

        let sendLimit = Self.sendLimit(
            valueCount: node.knownValueCount, peerCount: max(node.neighbors.count, linkCount),
            nodeCount: node.nodeCount)
        if sendCount > sendLimit {
            return
                "messages without end: more than \(sendLimit.grouped) were sent within a second; "
                + "forward a value in on_value, which runs only for its first copy"
        }

        if recordCount > Self.maxRecords {
            return
                "record(): a node has at most \(Self.maxRecords) names: record a sum or a maximum under one name"
        }

        let stateLimit = Self.baseStateBytes + Self.extraStateBytesPerNode * node.nodeCount
        if node.state.checkpoint.count > stateLimit {
            return
                "the node's fields have grown beyond \(Self.baseStateBytes / 1_000_000) MB: remove old entries"
        }
        return nil
    }

    /// Returns the most messages that a node may send in a second. On top of `baseSends`, it may
    /// write once to every node and, for each value, once to every node and several times to each
    /// of its peers (its neighbours, or the links that it has chosen).
    private static func sendLimit(valueCount: Int, peerCount: Int, nodeCount: Int) -> Int {
        let minPeerCount = 4
        let sendsPerPeer = 10
        let sendsPerValue = sendsPerPeer * max(minPeerCount, peerCount) + nodeCount
        return baseSends + valueCount * sendsPerValue + nodeCount
    }
}
