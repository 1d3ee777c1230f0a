/// The limits of one of the two efficiency challenges, 3d and 3e.
///
/// They are for 25 nodes, links of 100 ms and 100 operations per second. The latencies are stable
/// latencies.
package struct ChallengeLimits: Hashable, Sendable {
    /// A statistic of a run that is not below its limit.
    package struct Excess: Hashable, Sendable {
        package let metric: Metric
        /// The measured value.
        package let value: Double
        /// The limit for the statistic.
        package let limit: Double
    }

    /// The name without the word `challenge`: `3d`.
    package let shortName: String
    /// The exclusive upper limit for messages per operation.
    package let messagesPerOperation: Double
    /// The exclusive upper limit for the median stable latency.
    package let median: TimeSpan
    /// The exclusive upper limit for the maximum stable latency.
    package let maximum: TimeSpan

    /// Challenge 3d, which favours low latency.
    package static let challenge3d = ChallengeLimits(
        shortName: "3d", messagesPerOperation: 30, median: .milliseconds(400),
        maximum: .milliseconds(600))
    /// Challenge 3e, which favours few messages.
    package static let challenge3e = ChallengeLimits(
        shortName: "3e", messagesPerOperation: 20, median: .seconds(1), maximum: .seconds(2))

    /// Both challenges, in order.
    package static let all = [challenge3d, challenge3e]

    /// The name of the challenge, such as `challenge 3d`.
    package var name: String { "challenge \(shortName)" }

    /// Returns the metrics of a finished run that are not below their limits.
    package func excesses(in outcome: RunOutcome) -> [Excess] {
        excesses(measuring: { $0.value(in: outcome) })
    }

    /// The metrics with their exclusive upper limits.
    var bounds: [(metric: Metric, limit: Double)] {
        [
            (.messagesPerOperation, messagesPerOperation),
            (.medianStableLatency, median.inMilliseconds),
            (.maxStableLatency, maximum.inMilliseconds),
        ]
    }

    /// Returns the metrics that are not below their limits. A metric for which `value` returns nil
    /// was not measured, and exceeds no limit.
    package func excesses(measuring value: (Metric) -> Double?) -> [Excess] {
        bounds.compactMap { metric, limit in
            guard let value = value(metric), value >= limit else { return nil }
            return Excess(metric: metric, value: value, limit: limit)
        }
    }

    /// True if `scenario` has the cluster and the load for which the limits are meant.
    package static func areMeant(for scenario: Scenario) -> Bool {
        // Both challenges prescribe the same cluster and load, so the rules of either will do.
        let differences = challenge3d.rules.gapsInClusterAndLoad(of: scenario)
        return differences.isEmpty
    }
}
