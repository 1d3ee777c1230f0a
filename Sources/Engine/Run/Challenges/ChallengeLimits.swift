/// The limits of one of the two efficiency challenges, 3d and 3e, of the broadcast workload.
///
/// They are for 25 nodes, 100 ms and 100 op/s. The latencies are Maelstrom's stable latencies.
public struct ChallengeLimits: Hashable, Sendable {
    /// A statistic of a run that is not below its limit.
    public struct Excess: Hashable, Sendable {
        package let metric: Metric
        /// The measured value.
        public let value: Double
        /// The limit for the statistic.
        public let limit: Double
    }

    /// The name without the word `challenge`: `3d`.
    public let shortName: String
    /// The exclusive upper limit for messages per operation.
    public let messagesPerOperation: Double
    /// The exclusive upper limit for the median stable latency.
    public let median: TimeSpan
    /// The exclusive upper limit for the maximum stable latency.
    public let maximum: TimeSpan

    /// Challenge 3d, which favours low latency.
    public static let challenge3d = ChallengeLimits(
        shortName: "3d", messagesPerOperation: 30, median: .milliseconds(400),
        maximum: .milliseconds(600))
    /// Challenge 3e, which favours few messages.
    public static let challenge3e = ChallengeLimits(
        shortName: "3e", messagesPerOperation: 20, median: .seconds(1), maximum: .seconds(2))

    /// Both challenges, in order.
    public static let all = [challenge3d, challenge3e]

    /// The name of the challenge, such as `challenge 3d`.
    public var name: String { "challenge \(shortName)" }

    /// Returns the metrics of a finished run that are not below their limits.
    package func excesses(in outcome: RunOutcome) -> [Excess] {
        excesses(measuring: { $0.value(in: outcome) })
    }

    /// The metrics with their exclusive upper limits.
    var bounds: [(metric: Metric, limit: Double)] {
        [
            (.messagesPerOperation, messagesPerOperation), (.stable(0.5), median.inMilliseconds),
            (.stable(1), maximum.inMilliseconds),
        ]
    }

    /// Returns the metrics that are not below their limits. A metric for which `value` returns nil
    /// was not measured, and exceeds no limit.
    @_disfavoredOverload
    package func excesses(measuring value: (Metric) -> Double?) -> [Excess] {
        bounds.compactMap { metric, limit in
            guard let value = value(metric), value >= limit else { return nil }
            return Excess(metric: metric, value: value, limit: limit)
        }
    }

    /// True if `scenario` has the cluster and the load for which the limits are meant.
    public static func areMeant(for scenario: Scenario) -> Bool {
        challenge3d.rules.gapsInLoad(of: scenario).isEmpty
    }
}

/// The messages per operation of an efficient hub on the challenge's cluster: 25 nodes, 100 ms
/// apart, 100 operations per second. It is a model of three ways to use a hub, not a lower bound.
///
/// The curve uses the propagation latency, whereas a sweep on this cluster plots the stable
/// latency, which the challenges limit. That favours the measured points by up to one hop.
public enum ReferenceCurve {
    /// The shortest possible latency, one hop.
    public static let shortestLatency = TimeSpan.milliseconds(100)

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
    private static func direct(within seconds: Double) -> Double { 6 / (seconds - 0.1 + 0.5) }

    /// Returns the cost with two hops, through a hub whose timer starts with the first waiting
    /// value. The other nodes send to it at once or, if that is cheaper, in batches too.
    private static func byHub(within seconds: Double) -> Double {
        let slack = seconds - twoHops
        // The time at which the sum of both costs is lowest.
        let spokes = min(slack, max(0, (2 * slack + 2 * 0.02 - 1) / 4))
        return 0.48 / (1 + 2 * spokes) + 0.24 / (slack - spokes + 0.02)
    }
}
