package import Engine
import Text

extension ChallengeLimits.Excess {
    /// Returns the cause of the excess in a run of `scenario`, with advice, in a sentence or two.
    /// `messagesPerBroadcast` is the measured value; nil if unknown.
    package func cause(in scenario: Scenario, messagesPerBroadcast: Double?) -> String {
        metric == .messagesPerOperation
            ? causeOfMessages(in: scenario, messagesPerBroadcast)
            : Self.causeOfLatency(in: scenario)
    }

    private func causeOfMessages(in scenario: Scenario, _ perBroadcast: Double?) -> String {
        let spreading = scenario.broadcastProtocol
        let perValue = perBroadcast.map { "\(Int($0.rounded())) messages per value" }
        if let interval = spreading.batching.interval {
            return "Every \(interval.spaced), each node sends a batch over each of its links."
        }
        guard let perValue, spreading.rule.floods, spreading.antiEntropy == nil else {
            return "Batches or fewer receivers need fewer messages."
        }
        let graph = TopologyGraph(
            neighbors: scenario.overlay.neighbors(nodeCount: scenario.nodeCount))
        let loops =
            graph.selfLoopCount > 0 ? " and \(graph.selfLoopCount.grouped("self-loop"))" : ""
        let sum =
            scenario.overlay.isUndirected
            ? "links, each used up to twice: \(perValue)"
            : "one-way links\(loops): up to \(graph.linkCount + graph.selfLoopCount) messages per value"
        return "\(graph.linkCount) \(sum). Half of the operations are reads."
    }

    private static func causeOfLatency(in scenario: Scenario) -> String {
        let hop = scenario.network.latencyPhrase
        guard scenario.broadcastProtocol.rule.floods else {
            return "Values take too many hops, or wait too long at each."
        }
        guard let hops = scenario.overlay.diameter(nodeCount: scenario.nodeCount) else {
            return "Some nodes cannot reach each other over the links."
        }
        let spreading = scenario.broadcastProtocol
        let wait = spreading.batching.interval.map {
            spreading.hasPoissonBatches ? "\($0.spaced) on average" : "up to \($0.spaced)"
        }
        return "The farthest nodes are \(hops) hops of \(hop) apart"
            + (wait.map { ", and a value waits \($0) at each" } ?? "") + "."
            + (scenario.network.hasBandwidthLimit ? " Each hop adds its time in an uplink." : "")
    }
}
