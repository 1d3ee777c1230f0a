import Engine

@testable import GossipTUI

extension ParetoSearch {
    /// Returns the front of combinations with these metrics: the latency in milliseconds, and the
    /// messages per operation.
    static func example(
        _ statistics: [(ClusterTopology, batch: Int64, latency: Double, messages: Double)]
    ) -> ParetoSearch {
        let combinations = statistics.map { topology, batch, latency, messages in
            var scenario = Scenario()
            scenario.topology = topology
            if batch > 0 {
                scenario.broadcastProtocol.batching = .every(
                    .milliseconds(batch), sendsEmpty: false)
            }
            let outcome = RunOutcome(seed: 1, digest: 0, isValid: true) { metric in
                switch metric {
                case .messagesPerOperation: messages
                default:
                    Quantiles<Int>.shares.first { metric == .stableLatency($0) }.map {
                        latency * $0
                    }
                }
            }
            return SweepReport.Combination(scenario: scenario, outcomes: [outcome])
        }
        var front = ParetoSearch()
        front.updateFront(SweepReport(combinations))
        return front
    }

    /// Four combinations on the front, of which the third is the best, and two others.
    static let example = example([
        (.total, 0, 100, 290), (.star, 0, 200, 12), (.tree4, 100, 500, 3), (.star, 700, 1_500, 0.7),
        (.grid, 0, 800, 29), (.ring, 100, 2_500, 5),
    ])
}
