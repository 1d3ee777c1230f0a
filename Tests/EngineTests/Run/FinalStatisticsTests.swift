import TestSupport
import Testing

@testable import Engine

struct FinalStatisticsTests {
    /// A scenario that loses values: a tenth of all messages is lost, and nothing is repaired.
    private static var lossy: Scenario {
        var scenario = NamedScenario.maelstromGrid.scenario
        scenario.topology = .tree4
        scenario.network.loss = 0.1
        return scenario
    }

    @Test(.needsOptimizedEngine)
    func stableLatenciesOfAFinishedRunAreThoseOfTheReport() throws {
        var run = WatchedRun(Self.lossy)
        run.run(until: .zero + .seconds(60))
        #expect(run.phase == .finished)
        let shown = run.snapshot(newest: 0).statistics.stable
        let reported = run.report.workload.stableLatencies
        #expect(shown.count == reported.count)
        #expect(shown.maximum == .milliseconds(Int64(try #require(reported.last))))
        let median = reported[reported.count / 2]
        #expect(shown.quantile(0.5) == .milliseconds(Int64(median)))
        #expect(median > 5_000)
    }

    /// A rounded median could seem to be below a limit that the exact one only reaches.
    @Test(.needsOptimizedEngine, arguments: 1...5 as ClosedRange<UInt64>)
    func theFinalMedianIsExactToTheMillisecond(seed: UInt64) {
        var scenario = NamedScenario.maelstromGrid.scenario
        scenario.topology = .heap
        scenario.seed = seed
        var run = WatchedRun(scenario)
        run.run(until: .zero + .seconds(60))
        let reported = run.report.workload.stableLatencies
        let median = TimeSpan.milliseconds(Int64(reported[reported.count / 2]))
        #expect(run.snapshot(newest: 0).statistics.stable.quantile(0.5) == median)
    }
}
