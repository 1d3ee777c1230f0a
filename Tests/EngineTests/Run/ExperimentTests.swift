import Engine
import TestSupport
import Testing

struct ExperimentTests {
    @Test(.needsOptimizedEngine)
    func theGridOfTheChallengeCostsFiftySixMessagesPerBroadcast() throws {
        let report = Experiment(NamedScenario.maelstromGrid.scenario).run()
        #expect(report.traffic.messagesPerBroadcast == 56)
        // Eight hops of 99 ms or slightly more.
        let longest = try #require(report.propagation.latencies[1]).inMilliseconds
        #expect((792...825).contains(longest))
        #expect(report.propagation.incomplete.isEmpty)
        #expect(report.workload.validity == .valid)
        #expect(report.workload.attemptCount == report.traffic.broadcastCount)
        #expect(report.isValid)
    }

    @Test(.needsOptimizedEngine, arguments: NamedScenario.ofArticle)
    func everyPresetSpreadsEverything(preset: NamedScenario) {
        let report = Experiment(preset.scenario).run()
        #expect(report.isValid)
        #expect(report.propagation.completeCount == report.traffic.broadcastCount)
    }

    @Test func aPartitionLosesValuesWhenNothingRepairs() {
        var scenario = Scenario()
        scenario.nemesis.families = [.partition]
        let report = Experiment(scenario).run()
        #expect(!report.propagation.incomplete.isEmpty)
        #expect(!report.isValid)
    }

    @Test(.needsOptimizedEngine)
    func stableLatencyNeverExceedsTheTruth() throws {
        for preset in NamedScenario.ofArticle {
            let report = Experiment(preset.scenario).run()
            let stable = try #require(report.workload.stableLatencies.last)
            let truth = try #require(report.propagation.latencies[1])
            #expect(Double(stable) <= truth.inMilliseconds)
        }
    }

    @Test func askingWhetherToGoOnDoesNotChangeTheRun() {
        let scenario = NamedScenario.blogFaultTolerant.scenario
        var simulator = Simulator(scenario, sink: NoTrace())
        while simulator.step() {}
        var progress: [RunProgress] = []
        let report = Experiment(scenario).run {
            progress.append($0)
            return true
        }
        #expect(report.digest == simulator.digest)
        #expect(report.duration == simulator.now.sinceStart)
        #expect(!report.isPartial)
        #expect(progress.count > 100)
        #expect(progress.map(\.share) == progress.map(\.share).sorted())
        #expect(progress.last?.share == 1)
        #expect(progress.last?.eventCount == simulator.eventCount)
    }

    @Test(.needsOptimizedEngine)
    func aRunThatIsNotWantedAnyMoreReportsWhatItHas() throws {
        let report = Experiment(NamedScenario.maelstromGrid.scenario).run { $0.share < 0.5 }
        #expect(report.isPartial)
        // The run has 20 s of operations and 10 s of recovery, so half of it is 15 s, with about 95
        // operations per second.
        #expect((15.0...15.2).contains(report.duration.inSeconds))
        #expect((1_300...1_550).contains(report.traffic.operationCount))
        // A flood takes little more than 800 ms, so only values accepted in the last 800 ms are
        // incomplete.
        #expect(report.propagation.incomplete.count < 80)
    }
}

extension NamedScenario {
    fileprivate static let ofArticle = [
        maelstromGrid, blogFaultTolerant, blogHeap, blogHeapBatched,
    ]
}
