import TestSupport
import Testing

@testable import Engine

/// The hub with version vectors, which is the default node.
struct HubAntiEntropyTests {
    private func cluster(hasAntiEntropy: Bool = true, seed: Int = 42) -> SimulatedCluster {
        var scenario = NamedScenario.defaultNode.scenario.seeded(UInt64(seed))
        scenario.nodeCount = 5
        scenario.workload.rate = 0
        scenario.workload.timeLimit = nil
        if !hasAntiEntropy { scenario.broadcastProtocol.antiEntropy = nil }
        return SimulatedCluster(scenario, isTraceMeasured: true)
    }

    @Test(arguments: [false, true], [false, true])
    func `A node that has lost the hub gets a value only by anti-entropy`(
        hasAntiEntropy: Bool, hubDies: Bool
    ) {
        var cluster = cluster(hasAntiEntropy: hasAntiEntropy)
        cluster.apply(.strike(.cut(.mutual(.some(0), .some(3)))))
        cluster.apply(.broadcast(at: NodeID(1)))
        cluster.run(until: .zero + .milliseconds(300))
        if hubDies {
            cluster.apply(.strike(.kill(.nodes(.some(0)))))
            cluster.apply(.healLinks(.mutual(.some(0), .some(3))))
        }
        cluster.run(until: .zero + .seconds(4))

        #expect(
            cluster.valueStates.state(of: ValueID(0)) == (hasAntiEntropy ? .complete : .unknown))
    }

    @Test func `A node that cannot reply gets all values, also after a restart`() {
        var cluster = cluster()
        cluster.apply(.strike(.cut(.way(.some(3), .everyone))))
        cluster.apply(.strike(.cut(.way(.some(0), .some(3)))))
        for _ in 0..<1_000 { cluster.apply(.broadcast(at: NodeID(1))) }
        cluster.run(until: .zero + .seconds(20))

        #expect(cluster.simulation.holdings.values(at: NodeID(3)).count == 1_000)

        cluster.apply(.strike(.kill(.nodes(.some(3)))))
        cluster.apply(.restart(NodeID(3)))
        cluster.run(until: .zero + .seconds(50))
        #expect(cluster.simulation.holdings.values(at: NodeID(3)).count == 1_000)
    }

    @Test(.needsOptimizedEngine, arguments: [false, true])
    func `Idle traffic does not grow with the number of values`(hasDeadNode: Bool) {
        func idleBytes(valueCount: Int) -> Double {
            var cluster = cluster()
            if hasDeadNode { cluster.apply(.strike(.kill(.nodes(.some(4))))) }
            for value in 0..<valueCount { cluster.apply(.broadcast(at: NodeID(value % 4))) }
            return cluster.idleTraffic(from: 60, to: 120).bytes
        }
        #expect(idleBytes(valueCount: 8_000) < 1.05 * idleBytes(valueCount: 400))
    }

    @Test(.needsOptimizedEngine)
    func `Idle traffic is bounded under any lasting faults`() {
        var design = NamedScenario.defaultNode.scenario
        design.broadcastProtocol.rule[DisseminationRule.handOff] = false
        for seed in 0..<(LongTests.areWanted ? 300 : 10) {
            var run = LivenessRun(
                of: design, faults: LivenessRun.FaultKind.allCases, seed: seed, valuesPerWrite: 500)
            let idle = run.cluster.idleTraffic(from: 200, to: 230)
            #expect(
                idle.messages < 5 && idle.bytes < 3_000, "seed \(seed): \(idle), \(run.summary)")
        }
    }

    /// Hand-offs are lost one by one, and a partition can keep the resulting gaps in the vectors
    /// from closing. With the seed 121, that happens to a burst of which half is lost.
    @Test(.needsOptimizedEngine, arguments: [0, 1, 2, 3, 121])
    func `Lost hand-offs add idle traffic only for the values that were in flight`(seed: Int) {
        let burstSize = 500
        var run = LivenessRun(
            of: NamedScenario.defaultNode.scenario, faults: LivenessRun.FaultKind.allCases,
            seed: seed, valuesPerWrite: burstSize)
        let idle = run.cluster.idleTraffic(from: 200, to: 230)
        #expect(idle.messages < 5 && idle.bytes < Double(3_000 + 10 * burstSize), "\(idle)")
    }

    @Test(.needsOptimizedEngine)
    func `A node that can ask but not receive does not get the backlog again and again`() {
        var cluster = cluster()
        cluster.apply(.strike(.cut(.way(.everyone, .some(0)))))
        cluster.apply(.strike(.cut(.way(.some(1, 2, 4), .some(3)))))
        cluster.run(until: .zero + .seconds(4))
        for _ in 0..<20_000 { cluster.apply(.broadcast(at: NodeID(1))) }
        cluster.apply(.broadcast(at: NodeID(3)))

        #expect(cluster.idleTraffic(from: 30, to: 90).bytes < 1_500)
    }

    @Test(.needsOptimizedEngine, arguments: [0, 3], [1, 200] as [Int64])
    func `A node catches up at once after each restart`(node: Int, secondsDown: Int64) {
        var cluster = cluster()
        for _ in 0..<20_000 { cluster.apply(.broadcast(at: NodeID(1))) }
        cluster.run(for: .seconds(2))

        for _ in 0..<4 {
            cluster.restart(node, after: .seconds(secondsDown))
            // The node sleeps for up to 2 s.
            cluster.run(for: .seconds(3))
            #expect(cluster.simulation.holdings.values(at: NodeID(node)).count == 20_000)
        }
    }

    @Test(arguments: [0, 3])
    func `The restarts of a durable node leave two entries for each value`(node: Int) throws {
        var scenario = cluster().simulation.initialScenario
        scenario.hasDurableNodes = true
        var cluster = SimulatedCluster(scenario, isTraceMeasured: true)

        for _ in 0..<6 {
            for _ in 0..<10 { cluster.apply(.broadcast(at: NodeID(node))) }
            cluster.run(for: .seconds(2))
            cluster.restart(node, after: .seconds(1))
            cluster.run(for: .seconds(6))
        }

        let peer = try #require(cluster.nodes.all[1].strategy(as: HubNode.self))
        #expect(peer.log.entries(missingFrom: VersionVector()).count == 2 * 60)
    }

    @Test(.needsOptimizedEngine)
    func `A large value is not pushed to a dead node again and again`() {
        var scenario = cluster().simulation.initialScenario
        scenario.workload.valueSize = 1_000_000
        var cluster = SimulatedCluster(scenario, isTraceMeasured: true)
        cluster.apply(.strike(.kill(.nodes(.some(4)))))
        cluster.apply(.broadcast(at: NodeID(1)))

        #expect(cluster.idleTraffic(from: 60, to: 600).bytes < 1_000)
    }

    @Test(.needsOptimizedEngine, arguments: [10, 1_000_000])
    func `A node that could only send catches up once it can receive`(valueSize: Int) {
        var scenario = cluster().simulation.initialScenario
        scenario.workload.valueSize = valueSize
        scenario.faults = [
            ScheduledFault(.cut(.mutual(.some(0), .some(3))), from: .zero, to: nil),
            ScheduledFault(.cut(.way(.everyone, .some(3))), from: .zero, to: .seconds(60)),
        ]
        var cluster = SimulatedCluster(scenario, isTraceMeasured: true)
        for _ in 0..<5_000 { cluster.apply(.broadcast(at: NodeID(1))) }
        cluster.run(until: .zero + .seconds(59))
        #expect(cluster.simulation.holdings.values(at: NodeID(3)).isEmpty)

        cluster.run(until: .zero + .seconds(70))
        #expect(cluster.simulation.holdings.values(at: NodeID(3)).count == 5_000)
    }

    @Test(.needsOptimizedEngine)
    func `Over a one-way link, a new value does not wait behind the history`() {
        var cluster = cluster()
        for _ in 0..<20_000 { cluster.apply(.broadcast(at: NodeID(2))) }
        cluster.run(until: .zero + .seconds(20))
        cluster.apply(.strike(.cut(.way(.some(3), .everyone))))
        cluster.apply(.strike(.cut(.way(.some(0, 2, 4), .some(3)))))
        cluster.apply(.broadcast(at: NodeID(2)))
        cluster.run(until: .zero + .seconds(40))

        #expect(cluster.simulation.holdings.values(at: NodeID(3)).count == 20_001)
    }

    @Test(.needsOptimizedEngine, arguments: [2.0, 10, 100])
    func `Without faults, exchanges cause no failover`(rate: Double) {
        for seed in 0..<(LongTests.areWanted ? 40 : 2) {
            var scenario = NamedScenario.defaultNode.scenario.seeded(UInt64(seed))
            scenario.workload.rate = rate
            var cluster = SimulatedCluster(scenario, isTraceMeasured: true)
            cluster.run(until: .distantFuture)

            let terms = cluster.nodes.all.map { $0.strategy(as: HubNode.self)?.leadership.term }
            #expect(Set(terms) == [0], "seed \(seed)")
        }
    }

    @Test(.needsOptimizedEngine)
    func `The default node stays within its budget in challenge 3d`() throws {
        let challenge = try #require(BroadcastChallenge.named("3d"))
        for seed in 0..<(LongTests.areWanted ? 20 : 2) {
            let report = Experiment(NamedScenario.defaultNode.scenario.seeded(UInt64(seed))).run()
            #expect(challenge.result(of: [ChallengeEvidence(report)]).overallVerdict == .passed)
            #expect(try #require(report.traffic.messagesPerOperation) < 4.5, "seed \(seed)")
        }
    }
}

extension SimulatedCluster {
    fileprivate mutating func run(for span: TimeSpan) { run(until: simulation.now + span) }

    fileprivate mutating func restart(_ node: Int, after span: TimeSpan) {
        apply(.strike(.kill(.nodes(.some(node)))))
        run(for: span)
        apply(.restart(NodeID(node)))
    }

    /// Runs until second `end`, and returns the traffic per node and second since `start`.
    mutating func idleTraffic(from start: Int64, to end: Int64)
        -> (messages: Double, bytes: Double)
    {
        let totals = [start, end].map { seconds in
            run(until: .zero + .seconds(seconds))
            let traffic = simulation.trace.measurements.traffic
            let count = Double(traffic.serverSendCount)
            return (messages: count, bytes: count * (traffic.bytesPerMessage ?? 0))
        }
        let divisor = Double(nodes.all.count) * Double(end - start)
        return (
            (totals[1].messages - totals[0].messages) / divisor,
            (totals[1].bytes - totals[0].bytes) / divisor
        )
    }
}
