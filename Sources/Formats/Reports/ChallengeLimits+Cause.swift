package import Engine
import Text

/// Explains why a run has exceeded a challenge's limit on messages or on latency: `The farthest
/// nodes are 8 hops of 100 ms apart.`
///
/// The explanation follows from the scenario's settings, and not from measurements.
extension ChallengeLimits.Excess {
    /// Returns the cause of the excess in a run of `scenario`, or advice, in a sentence or two.
    package func cause(in scenario: Scenario) -> String {
        metric == .messagesPerOperation
            ? Self.causeOfMessages(in: scenario) : Self.causeOfLatency(in: scenario)
    }

    /// Explains too many messages by the batch interval, if there is one. A flood without
    /// anti-entropy is explained by its number of links. Any other protocol gets general advice.
    private static func causeOfMessages(in scenario: Scenario) -> String {
        let broadcastProtocol = scenario.broadcastProtocol
        if let interval = broadcastProtocol.batching.interval {
            return "Every \(interval.spaced), each node sends a batch over each of its links."
        }

        let isPlainFlood = broadcastProtocol.rule.floods && broadcastProtocol.antiEntropy == nil
        guard isPlainFlood else { return "Batches or fewer receivers need fewer messages." }

        let neighbors = scenario.topology.neighbors(nodeCount: scenario.nodeCount)
        let linkCount = TopologyGraph(neighbors: neighbors).linkCount
        // A two-way link counts as one link, although both of its ends may send the value.
        return scenario.topology.isUndirected
            ? "Each value crosses each of the \(linkCount) links once or twice."
            : "Each value crosses up to \(linkCount) links, in messages of its own."
    }

    /// Explains the high latency of a flood by the topology's diameter and the time per hop. Any
    /// other protocol gets a general explanation.
    private static func causeOfLatency(in scenario: Scenario) -> String {
        let broadcastProtocol = scenario.broadcastProtocol
        guard broadcastProtocol.rule.floods else {
            return "Values take too many hops, or wait too long at each."
        }
        guard let diameter = scenario.topology.diameter(nodeCount: scenario.nodeCount) else {
            return "Some nodes cannot reach each other over the links."
        }

        let linkLatency = scenario.network.latencyPhrase
        var cause = "The farthest nodes are \(diameter) hops of \(linkLatency) apart"
        if let interval = broadcastProtocol.batching.interval {
            // With exponentially distributed gaps between batches, the interval is no upper limit.
            let wait =
                broadcastProtocol.hasPoissonBatches
                ? "\(interval.spaced) on average" : "up to \(interval.spaced)"
            cause += ", and a value waits \(wait) at each"
        }
        cause += "."

        if scenario.network.hasBandwidthLimit { cause += " Each hop adds its time in an uplink." }
        return cause
    }
}
