import Engine
import Testing

@testable import Search

/// The search for the smallest scenario that still fails.
struct ShrinkingTests {
    private static var large: Scenario {
        var scenario = Scenario()
        scenario.nodeCount = 25
        scenario.workload.rate = 100
        scenario.workload.timeLimit = .seconds(20)
        scenario.nemesis.families = [.partition, .kill]
        return scenario
    }

    /// Returns the smallest scenario for which `fails` returns true.
    private func smallest(_ scenario: Scenario, _ fails: (Scenario) -> Bool) -> Scenario {
        scenario.shrunk(while: { true }, firstFailing: { $0.first(where: fails) })
    }

    @Test func `what is not needed for the failure goes`() {
        let smallest = smallest(Self.large) { _ in true }
        #expect(smallest.nodeCount == 1)
        #expect(smallest.faults.isEmpty && smallest.nemesis.families.isEmpty)
        #expect(smallest.network.latency.meanMilliseconds == 0)
        #expect(smallest.workload.timeLimit == .milliseconds(100))
    }

    @Test func `a schedule of values shrinks with the time limit, and keeps its rate`() {
        var scenario = Self.large
        (scenario.workload.warmUp, scenario.workload.valueInterval) = (.seconds(4), .seconds(2))
        let workload = smallest(scenario) { _ in true }.workload
        #expect(workload.timeLimit == .milliseconds(100) && workload.rate == 100)
        #expect(workload.warmUp == .milliseconds(20) && workload.valueInterval == .milliseconds(10))
    }

    @Test func `what is needed stays`() {
        let smallest = smallest(Self.large) { scenario in
            let hasCut =
                scenario.nemesis.families.contains(.partition)
                || scenario.faults.contains { if case .cut = $0.fault { true } else { false } }
            return hasCut && scenario.nodeCount >= 3
                && scenario.network.latency.meanMilliseconds >= 10
                && scenario.workload.timeLimit ?? .zero >= .seconds(2)
        }
        #expect(smallest.nodeCount == 3)
        #expect(smallest.nemesis.families.isEmpty && smallest.faults.count == 1)
        #expect(smallest.network.latency.meanMilliseconds == 10)
        #expect(smallest.workload.timeLimit == .seconds(2))
        // The fault lies within the run.
        #expect(smallest.faults.allSatisfy { ($0.end ?? .zero) <= .seconds(2) })
    }

    @Test func `a simulated flood that a cut stops becomes a run that fails each time`() throws {
        var scenario = Self.large
        scenario.nemesis.families = [.partition]
        scenario.workload.rate = 10
        let smallest = try #require(scenario.smallestFailing { true })
        #expect(!Experiment(smallest).run().isValid)
        #expect(smallest.nodeCount <= 3)
        #expect(smallest.nemesis.families.isEmpty && smallest.faults.count == 1)
        #expect(smallest.smallestFailing { false } == nil)
    }

    @Test func `a run that repairs itself has nothing to shorten`() {
        var scenario = Scenario()
        scenario.nodeCount = 3
        scenario.workload.timeLimit = .seconds(1)
        #expect(scenario.smallestFailing { true } == nil)
    }
}
