import TestSupport
import Testing

@testable import Engine

struct ControlledExperimentTests {
    private static let start = Instant.zero + .milliseconds(1_530)

    private func scenario(_ rule: DisseminationRule = .flood, rate: Double = 10) -> Scenario {
        var scenario = Scenario()
        scenario.nodeCount = 9
        scenario.broadcastProtocol.switchRule(rule)
        scenario.workload.rate = rate
        scenario.workload.timeLimit = nil
        return scenario
    }

    /// Returns a run whose grid has become a heap, and its experiment.
    private func rewire(_ scenario: Scenario, for seconds: Int64) -> (
        RunHistory, ControlledExperiment
    ) {
        var history = RunHistory(scenario)
        history.advance(to: Self.start)
        history.apply(ClusterCommand.change(.topology(.heap)))
        history.advance(to: Self.start + .seconds(seconds))
        let change = SettingChange(from: scenario, at: Self.start, commands: 0..<1)
        return (history, ControlledExperiment(of: change, in: history))
    }

    private func deliveries(
        of values: Range<Int>, in scenario: Scenario, rewired: Bool, after seconds: Int64
    )
        -> LatencyHistogram
    {
        var run = WatchedRun(scenario)
        run.run(until: Self.start)
        let first = run.report.traffic.broadcastCount
        if rewired { run.apply(ClusterCommand.change(.topology(.heap))) }
        run.run(until: Self.start + .seconds(seconds))

        var histogram = LatencyHistogram()
        for path in values.compactMap({ run.arrivals(of: ValueID(first + $0)) }) {
            for arrival in path.arrivals.dropFirst() {
                histogram.record(arrival.at - path.acceptedAt)
            }
        }
        return histogram
    }

    /// Checks that the changed side is the run with the heap, and the baseline the run without it.
    /// Returns the number of values that were compared.
    private func checkSides(in scenario: Scenario, after seconds: Int64) -> Int {
        var (history, experiment) = rewire(scenario, for: seconds)
        let result = experiment.result(for: history, countsMessages: false) { true }
        let values = 0..<result.values.count
        let measured = result.sides.map(\.period.deliveries)

        let isLiveRun =
            measured.changed
            == deliveries(of: values, in: scenario, rewired: true, after: seconds + 25)
        #expect(isLiveRun)

        // On Maelstrom's network, a waiting client loses its turn, so a run of its own would have
        // other origins.
        if scenario.network.delivery == .ideal {
            let isOldRun =
                measured.baseline
                == deliveries(of: values, in: scenario, rewired: false, after: seconds + 25)
            #expect(isOldRun)
        }
        return values.count
    }

    @Test(
        .needsOptimizedEngine,
        arguments: DisseminationRule.all.filter { !$0.sendsNothing }.map(\.name))
    func `Under load, the sides are the runs with and without the change`(name: String) throws {
        var scenario = scenario(try #require(DisseminationRule.all.first { $0.name == name }))
        for isIdeal in [false, true] {
            scenario.network.delivery = isIdeal ? .ideal : .maelstrom
            #expect(checkSides(in: scenario, after: 15) > 20)
        }
    }

    @Test func `The sides of a short flood are the runs with and without the change`() {
        var scenario = scenario()
        scenario.network.delivery = .ideal
        #expect(checkSides(in: scenario, after: 2) > 4)
    }

    @Test func `The result does not depend on the steps of a frame`() {
        var (history, experiment) = rewire(scenario(), for: 2)
        var hurried = experiment
        let whole = experiment.result(for: history, countsMessages: false) { true }

        var frameCount = 0
        var result: ControlledResult
        repeat {
            var stepCount = 0
            frameCount += 1
            result = hurried.result(for: history, countsMessages: false) {
                stepCount += 1
                return stepCount <= 3
            }
        } while result.isStillSimulating
        #expect(frameCount > 10 && result == whole)
    }

    @Test(.needsOptimizedEngine)
    func `A full comparison does no further work`() {
        var (history, experiment) = rewire(scenario(rate: 100), for: 60)
        let full = experiment.result(for: history, countsMessages: true) { true }
        #expect(full.takesNoMoreValues && (2_000..<2_020).contains(full.values.count))

        history.apply(ClusterCommand.broadcast(at: NodeID(0)))
        history.advance(to: history.run.now + .seconds(5))
        #expect(experiment.result(for: history, countsMessages: true) { false } == full)
    }

    @Test(arguments: [(50, 100), (100, 50), (200, 500), (500, 200)] as [(Int64, Int64)])
    func `Aligned timers share the next tick of the slower timer`(own: Int64, other: Int64) {
        var random = RandomStream(seed: 1, purpose: .node)
        for _ in 0..<50 {
            var tickers = [own, other].map {
                Ticker(
                    every: .milliseconds($0), clock: .periodic, start: Self.start, random: &random)
            }
            tickers[0].align(with: tickers[1], after: Self.start)
            let gap = tickers[0].deadline - tickers[1].deadline
            #expect(gap.microseconds.isMultiple(of: min(own, other) * 1_000))
            #expect((Self.start...Self.start + .milliseconds(own)).contains(tickers[0].deadline))
        }
    }
}
