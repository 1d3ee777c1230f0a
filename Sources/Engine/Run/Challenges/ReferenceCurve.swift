/// The messages per operation of an efficient hub on the challenge's cluster: 25 nodes, 100 ms
/// apart, 100 operations per second. It is a model of three ways to use a hub, not a lower bound.
///
/// The curve uses the propagation latency, whereas a sweep on this cluster plots the stable
/// latency, which the challenges limit. That favours the measured points by up to one hop.
public enum ReferenceCurve {
    /// The shortest possible latency, one hop.
    public static let shortestLatency = TimeSpan.milliseconds(100)

    /// The time of two hops, in seconds.
    private static let twoHops = 0.2

    /// Returns the messages per operation if every value reaches every node within `latency`; nil
    /// below `shortestLatency`. Never increases with `latency`.
    public static func messagesPerOperation(within latency: TimeSpan) -> Double? {
        guard latency >= shortestLatency else { return nil }
        let seconds = latency.inSeconds
        let direct = direct(within: min(seconds, twoHops))
        return seconds < twoHops ? direct : min(direct, byHub(within: seconds))
    }

    /// Returns the cost with one hop: the origin sends to all nodes when its timer fires.
    ///
    /// Half of the operations are broadcasts, so a node gets a new value after 0.5 s on average. It
    /// then waits for `seconds - 0.1`, and sends 24 messages. The cost is 25 nodes × 24 messages
    /// per such cycle / 100 operations per second.
    private static func direct(within seconds: Double) -> Double { 6 / (seconds - 0.1 + 0.5) }

    /// Returns the cost with two hops, through a hub whose timer starts with the first waiting
    /// value. The other nodes send to it at once or, if that is cheaper, in batches too.
    ///
    /// Each cost is 24 messages per cycle / 100 operations per second. A cycle is a wait plus the
    /// mean time until the next value comes: 0.5 s at another node, and 0.02 s at the hub.
    private static func byHub(within seconds: Double) -> Double {
        // The time beyond two hops can be spent waiting, at the other nodes or at the hub. This
        // split minimizes the sum of both costs.
        let slack = seconds - twoHops
        let waitAtNodes = min(slack, max(0, (2 * slack + 2 * 0.02 - 1) / 4))
        let waitAtHub = slack - waitAtNodes

        let costToHub = 0.48 / (1 + 2 * waitAtNodes)  // 0.24 / (0.5 + waitAtNodes)
        let costFromHub = 0.24 / (waitAtHub + 0.02)
        return costToHub + costFromHub
    }
}
