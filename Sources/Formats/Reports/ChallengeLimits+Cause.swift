package import Engine
import Text

extension ChallengeLimits.Excess {
    /// Returns the cause of the excess in a run of `scenario`, or advice, in a sentence or two.
    package func cause(in scenario: Scenario) -> String {
        metric == .messagesPerOperation
            ? Self.causeOfMessages(in: scenario) : Self.causeOfLatency(in: scenario)
    }

    private static func causeOfMessages(in scenario: Scenario) -> String {
        let spreading = scenario.broadcastProtocol
        if let interval = spreading.batching.interval {
            return "Every \(interval.spaced), each node sends a batch over each of its links."
        }
        guard spreading.rule.floods, spreading.antiEntropy == nil else {
            return "Batches or fewer receivers need fewer messages."
        }
        let graph = TopologyGraph(
            neighbors: scenario.overlay.neighbors(nodeCount: scenario.nodeCount))
        return scenario.overlay.isUndirected
            ? "Each value crosses each of the \(graph.linkCount) links once or twice."
            : "Each value crosses up to \(graph.linkCount) links, in messages of its own."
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
