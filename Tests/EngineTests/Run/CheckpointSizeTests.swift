import TestSupport
import Testing

@testable import Engine

/// Checkpoints stay within their bound only if their size includes everything that grows.
@Suite struct CheckpointSizeTests {
    @Test(.needsOptimizedEngine, arguments: ["memberlist-lan", "frontier-3d", "low-latency"])
    func theStateOfTheProtocolCounts(preset: String) throws {
        var scenario = try #require(NamedScenario.named(preset))
        (scenario.nodeCount, scenario.workload.rate) = (40, 20)
        scenario.nemesis.families = [.partition]
        var cluster = SimulatedCluster(scenario, isTraceMeasured: true)
        let before = cluster.protocolBytes
        cluster.run(until: .zero + .seconds(19))
        // Every node keeps at least a few bytes about each of many others.
        #expect(cluster.protocolBytes - before > 40 * 20 * 16)
    }

    @Test func onlyTheLatestAlarmsAreKept() {
        var log = SuspicionLog(nodeCount: 4)
        for second in stride(from: Int64(0), to: 500, by: 5) {
            for (delay, status) in [(0, MemberStatus.suspect), (1, .alive)] {
                let instant = Instant.zero + .seconds(second + Int64(delay))
                log.add(StatusChange(at: instant, by: NodeID(0), status: status, node: NodeID(1)))
            }
        }
        #expect(log.alarms.count == 8 && log.alarms.last?.firstSuspectedAt == .zero + .seconds(495))
    }
}
