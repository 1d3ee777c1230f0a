/// The messages per operation that a well-tuned design needs for a given latency, on the cluster of
/// challenges 3d and 3e: 25 nodes, 100 ms apart, and 100 operations per second.
///
/// It models two designs, and is not a lower bound. Either each node sends its clients' values
/// directly to all others, or all values go through a hub. In both, a sender works in *cycles*: it
/// is idle until it gets a new value, waits for more, and then sends one batch.
///
///     ├──── idle ────┼──── wait ────┤
///                first value      batch
///
/// The curve's latency is the true time until all nodes have a value. The measured runs have
/// Maelstrom's estimate from the clients' reads instead, which favours them by up to one hop.
package enum ReferenceCurve {
    /// The shortest possible latency, one hop.
    package static let shortestLatency = TimeSpan.milliseconds(100)

    private static let nodeCount = 25.0
    private static let operationsPerSecond = 100.0

    // The times below are in seconds.
    private static let oneHop = 0.1
    private static let twoHops = 0.2
    /// The mean time until a node gets a value from a client. Half of the operations are
    /// broadcasts, so each of the 25 nodes gets two values per second.
    private static let idleTimeAtNode = 0.5
    /// The mean time until the hub gets a value. It gets all 50 values per second.
    private static let idleTimeAtHub = 0.02

    /// Returns the messages per operation if every value reaches every node within `latency`; nil
    /// below `shortestLatency`. Never increases with `latency`.
    package static func messagesPerOperation(within latency: TimeSpan) -> Double? {
        guard latency >= shortestLatency else { return nil }
        let seconds = latency.inSeconds
        if seconds < twoHops { return directCost(within: seconds) }

        // With little time beyond two hops, the hub can hardly batch and still costs more than
        // sending directly. The curve stays level until the hub is cheaper.
        return min(directCost(within: twoHops), hubCost(within: seconds))
    }

    /// Returns the cost with one hop: in each cycle, every node sends to all others.
    private static func directCost(within seconds: Double) -> Double {
        let wait = seconds - oneHop
        return cost(ofMessages: nodeCount * (nodeCount - 1), perCycleOf: wait + idleTimeAtNode)
    }

    /// Returns the cost with two hops: every other node sends to the hub, and the hub to all
    /// others.
    private static func hubCost(within seconds: Double) -> Double {
        // The time beyond two hops can be spent waiting, at the other nodes or at the hub. Both
        // hops take the same number of messages per cycle, so the sum of their costs is lowest if
        // the two cycles are as nearly equal as possible.
        let slack = seconds - twoHops
        // The cycles are equal if idleTimeAtNode + wait = idleTimeAtHub + (slack - wait). With
        // little slack, that wait would be negative, and the hub gets all of the slack.
        let waitForEqualCycles = (slack + idleTimeAtHub - idleTimeAtNode) / 2
        let waitAtNodes = min(slack, max(0, waitForEqualCycles))
        let waitAtHub = slack - waitAtNodes

        let costToHub = cost(ofMessages: nodeCount - 1, perCycleOf: idleTimeAtNode + waitAtNodes)
        let costFromHub = cost(ofMessages: nodeCount - 1, perCycleOf: idleTimeAtHub + waitAtHub)
        return costToHub + costFromHub
    }

    private static func cost(ofMessages messageCount: Double, perCycleOf seconds: Double) -> Double
    {
        messageCount / operationsPerSecond / seconds
    }
}
