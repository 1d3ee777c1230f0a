import TestSupport
import Testing

@testable import Engine

/// The statistics of the groups of a latency map, such as data centres.
@Suite struct GroupMeasurementsTests {
    /// Two groups of three nodes: 1 ms within `eu`, 2 ms within `us`, and 80 ms between them.
    private static let map = LatencyMap(
        name: "two.map", groups: ["eu", "us"], groupOfNode: [0, 0, 0, 1, 1, 1],
        means: [[1, 80], [80, 2]])

    /// A line of six nodes without clients.
    private static var scenario: Scenario {
        var scenario = Scenario()
        scenario.nodeCount = 6
        scenario.topology = .line
        scenario.workload.rate = 0
        scenario.workload.timeLimit = nil
        scenario.network.latencyMap = map
        scenario.network.delivery = .ideal
        return scenario
    }

    private static func simulator(_ scenario: Scenario) -> Simulator<GroupMeasurements> {
        Simulator(scenario, sink: GroupMeasurements(scenario, in: map.namedGroups))
    }

    @Test func aFloodAlongALineReachesOneGroupAfterTheOther() {
        var simulator = Self.simulator(Self.scenario)
        simulator.apply(.broadcast(at: NodeID(0)))
        simulator.apply(.broadcast(at: NodeID(5)))
        while simulator.step() {}
        let report = simulator.sink.report
        #expect(report.sharesNodesEvenly && report.groups.map(\.nodeCount) == [3, 3])
        // From n0 they are complete after 2 ms and 86 ms, from n5 after 86 ms and 4 ms.
        let latencies = report.groups.map { [$0.latencies.minimum, $0.latencies.maximum] }
        #expect(
            latencies == [
                [.milliseconds(2), .milliseconds(86)], [.milliseconds(4), .milliseconds(86)],
            ])
        #expect(report.traffic(from: 0, to: 0).messageCount == 4)
        #expect(report.traffic(from: 0, to: 1).messageCount == 1)
        #expect(report.traffic(from: 1, to: 0).messageCount == 1)
        let all = [(0, 0), (0, 1), (1, 0), (1, 1)].map(report.traffic)
        let traffic = simulator.sink.measurements.traffic
        #expect(all.map(\.messageCount).reduce(0, +) == traffic.serverSendCount)
        #expect(all.map(\.byteCount).reduce(0, +) == traffic.sentBytes)
    }

    @Test func aGroupWaitsForWhatItMissedWhenACutEnded() throws {
        var scenario = Self.scenario
        scenario.broadcastProtocol.antiEntropy = .push(every: .seconds(5), fanout: 5, relays: true)
        var simulator = Self.simulator(scenario)
        let (eu, us) = (NodeSet((0..<3).map(NodeID.init)), NodeSet((3..<6).map(NodeID.init)))
        simulator.apply(
            .strike(.cut(LinkGroup(from: .nodes(eu), to: .nodes(us), isMutual: true))))
        for second in 1...4 {
            simulator.run(until: .zero + .seconds(Int64(second)))
            simulator.apply(.broadcast(at: NodeID(1)))
        }
        let healed = Instant.zero + .seconds(7)
        simulator.run(until: healed)
        simulator.apply(.heal)
        while simulator.sink.report.groups[1].longestCatchUpTime == nil {
            let hasStepped = simulator.step()
            try #require(hasStepped && simulator.now < healed + .seconds(60), "no repair")
        }
        let groups = simulator.sink.report.groups
        #expect(groups.map(\.missedCount) == [0, 4])
        #expect(groups[0].longestCatchUpTime == nil)
        #expect(groups[1].longestCatchUpTime == simulator.now - healed)
        #expect(groups.map(\.incompleteCount) == [0, 0])
    }

    /// Compares random runs with crashes and cuts with a count over their traces.
    @Test(.needsOptimizedEngine, arguments: UInt64(1)..<(LongTests.areWanted ? 7 : 3))
    func theStatisticsMatchTheTrace(seed: UInt64) throws {
        var scenario = Scenario()
        scenario.seed = seed
        scenario.nodeCount = 6
        scenario.workload.timeLimit = .seconds(10)
        scenario.network.latencyMap = Self.map
        scenario.nemesis.families = [.partition, .kill, .pause]
        scenario.nemesis.interval = .seconds(1)
        scenario.broadcastProtocol.antiEntropy = .push(every: .seconds(1), fanout: 2, relays: true)
        let (report, groups) = Experiment(scenario).runByGroups()
        let statistics = try #require(groups).groups
        #expect(report.digest == Experiment(scenario).run().digest)
        var simulator = Simulator(scenario, sink: RecordedTrace())
        simulator.runToEnd()
        let expected = Self.latencies(in: simulator.sink)
        for group in 0..<2 {
            #expect(statistics[group].latencies.count == expected[group].count)
            #expect(statistics[group].latencies.maximum == expected[group].max())
            #expect(statistics[group].latencies.minimum == expected[group].min())
        }
        #expect(statistics.map(\.incompleteCount).max() ?? 0 <= report.propagation.incomplete.count)
    }

    /// Returns the latencies to each group by going through all nodes after every event.
    private static func latencies(in trace: RecordedTrace) -> [[TimeSpan]] {
        var holdings = [Set<ValueID>](repeating: [], count: 6)
        var isDown = [Bool](repeating: false, count: 6)
        var acceptedAt: [ValueID: Instant] = [:]
        var latencies: [[ValueID: TimeSpan]] = [[:], [:]]
        for entry in trace.entries {
            switch entry.event {
            case .learned(let node, let value, let source):
                if source == nil { acceptedAt[value] = acceptedAt[value] ?? entry.instant }
                holdings[node.index].insert(value)
            case .nodes(let nodes, .killed):
                for node in nodes { (holdings[node.index], isDown[node.index]) = ([], true) }
            case .nodes(let nodes, .restarted):
                for node in nodes { isDown[node.index] = false }
                continue
            default: continue
            }
            for group in 0..<2 {
                let live = (3 * group..<3 * group + 3).filter { !isDown[$0] }
                for (value, instant) in acceptedAt
                where latencies[group][value] == nil && !live.isEmpty
                    && live.allSatisfy({ holdings[$0].contains(value) })
                {
                    latencies[group][value] = entry.instant - instant
                }
            }
        }
        return latencies.map { Array($0.values) }
    }
}

extension GroupMeasurements: TraceSink {
    mutating func record(_ event: TraceEvent, at instant: Instant) {
        fold(event, at: instant)
    }
}
