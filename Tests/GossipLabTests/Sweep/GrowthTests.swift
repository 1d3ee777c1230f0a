import Engine
import Files
import Formats
import Testing

@testable import Charts
@testable import GossipLab

/// Sweeps over the number of nodes, and goals.
struct GrowthTests {
    private static func report(_ arguments: [String]) throws -> SweepReport {
        let plan = try SweepPlan(arguments: ["--time-limit", "2"] + arguments, seedCount: 2)
        var sweep = Sweep(runs: plan.runs)
        try sweep.runMissing(while: { _ in true }, keep: { _, _ in })
        return sweep.report
    }

    @Test func `a sweep over node counts shows how a cluster grows`() throws {
        let report = try Self.report(["--node-count", "4,16,64", "--network", "ideal"])
        let goal = try GoalText.parse("max <= 700ms")[0]
        let text = report.text(columns: 80, goals: [goal], isUTF8: false)
        // A grid of 16 nodes needs six hops, and one of 64 fourteen.
        #expect(text.contains("       16       600 #########"), "\(text)")
        #expect(text.contains("       64      1400 ####################"))
        #expect(text.contains("size         met up to 16 nodes, missed with 64"))
        #expect(!text.contains("Pareto front"))
    }

    @Test func `the time for exchanges follows from the number of nodes`() throws {
        let report = try Self.report([
            "--preset", "memberlist-lan", "--node-count", "10,40", "--rate", "10",
        ])
        #expect(CombinationNames(report).variedOptions == ["node-count"])
        let chart = try #require(GrowthChart(report, CombinationNames(report)))
        #expect(chart.series.map(\.points.count) == [2])
        #expect(FileKind(prefix: TradeOffChart.svgStart).matchesPrefix(Array(chart.svg.utf8)))
        #expect(chart.svg.contains(">max latency, ms</text>"))
    }
}
