import TestSupport
import Testing

@testable import Engine

/// A restarted node gets all values back, even if clients send no more.
struct HubRestartTests {
    private static func scenario(seed: Int, _ faults: [ScheduledFault]) -> Scenario {
        var scenario = Scenario().seeded(UInt64(seed))
        scenario.nodeCount = 5
        scenario.workload.rate = 10
        scenario.workload.timeLimit = .seconds(8)
        scenario.broadcastProtocol = BroadcastProtocol(
            .hub, batching: .every(.milliseconds(100), sendsEmpty: false))
        scenario.faults = faults
        return scenario
    }

    /// Returns true if all nodes end with the same values. A crash may erase a value's only copy.
    private func endsInAgreement(_ scenario: Scenario) -> Bool {
        var cluster = SimulatedCluster(scenario, isTraceMeasured: true)
        cluster.run(until: .distantFuture)
        return cluster.valueStates.incomplete.allSatisfy(\.holders.isEmpty)
    }

    /// The pause and the cut make another node the hub. Behind the cut, n0 stays a hub as well.
    private static let preludes: [[ScheduledFault]] = [
        [], [ScheduledFault(.pause(.nodes(.some(0))), 500, 3_000)],
        [
            ScheduledFault(
                .cut(LinkGroup(from: .some(0), to: .some(1, 2, 3, 4), isMutual: true)), 500, 8_000)
        ],
    ]

    @Test(.needsOptimizedEngine, arguments: 0..<5, preludes)
    func `Any node catches up after a kill at any moment`(node: Int, prelude: [ScheduledFault]) {
        for start: Int64 in [0, 700, 2_000, 4_321, 6_000, 7_500, 7_900, 7_950, 7_999] {
            let kill = ScheduledFault(.kill(.nodes(.some(node))), start, min(8_000, start + 1_000))
            #expect(endsInAgreement(Self.scenario(seed: node, prelude + [kill])), "at \(start) ms")
        }
    }

    @Test(.needsOptimizedEngine)
    func `Nodes with few requests agree after random kills and partitions`() {
        for seed in 0..<(LongTests.areWanted ? 2_000 : 100) {
            var scenario = Self.scenario(seed: seed, [])
            scenario.workload.rate = 2
            scenario.nemesis.families = [.partition, .kill]
            scenario.nemesis.interval = .seconds(2)
            #expect(endsInAgreement(scenario), "seed \(seed)")
        }
    }
}
