import Engine
import Formats
import JSON

@testable import GossipLab

extension RunReport {
    /// The line that `gossip-lab run --format ndjson` prints.
    var line: String { json.description }
}

extension SweepPlan {
    /// All runs, in order.
    var runs: [Scenario] { indices(in: nil).map { self[$0] } }

    /// Returns a plan for two topologies and two intervals with `seedCount` seeds. Its runs are
    /// short.
    static func example(seedCount: Int) throws -> SweepPlan {
        try SweepPlan(
            arguments: [
                "--topology", "grid,heap", "--batch-interval", "0ms,100ms", "--node-count", "5",
                "--time-limit", "1", "--fault", "cut n0|n1,n4 at 0.2s for 0.3s",
            ], seedCount: seedCount)
    }

    /// Returns a plan for `count` runs in which nothing happens.
    static func empty(count: Int) throws -> SweepPlan {
        try SweepPlan(
            arguments: [
                "--node-count", "1", "--rate", "0", "--time-limit", "0.001", "--recovery", "0ms",
            ], seedCount: count)
    }
}
