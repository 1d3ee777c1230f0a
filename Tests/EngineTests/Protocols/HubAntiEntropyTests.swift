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
        return SimulatedCluster(scenario, isMeasured: true)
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

    @Test func `A node that cannot reply gets more values than one push holds`() {
        var cluster = cluster()
        cluster.apply(.strike(.cut(.way(.some(3), .everyone))))
        cluster.apply(.strike(.cut(.way(.some(0), .some(3)))))
        for _ in 0..<1_000 { cluster.apply(.broadcast(at: NodeID(1))) }
        cluster.run(until: .zero + .seconds(20))

        #expect(cluster.simulation.holdings.values(at: NodeID(3)).count == 1_000)
    }

    @Test(arguments: [false, true])
    func `Idle traffic does not grow with the number of values`(hasDeadNode: Bool) {
        func idleBytes(valueCount: Int) -> Double {
            var cluster = cluster()
            if hasDeadNode { cluster.apply(.strike(.kill(.nodes(.some(4))))) }
            for value in 0..<valueCount { cluster.apply(.broadcast(at: NodeID(value % 4))) }
            func bytes(until seconds: Int64) -> Double {
                cluster.run(until: .zero + .seconds(seconds))
                let traffic = cluster.report.traffic
                return (traffic.bytesPerMessage ?? 0) * Double(traffic.serverSendCount)
            }
            let before = bytes(until: 20)
            return bytes(until: 80) - before
        }
        #expect(idleBytes(valueCount: 8_000) < 1.05 * idleBytes(valueCount: 400))
    }

    @Test(arguments: [2.0, 10, 100])
    func `Without faults, exchanges cause no failover`(rate: Double) {
        for seed in 0..<(LongTests.areWanted ? 40 : 2) {
            var scenario = NamedScenario.defaultNode.scenario.seeded(UInt64(seed))
            scenario.workload.rate = rate
            var cluster = SimulatedCluster(scenario, isMeasured: true)
            cluster.run(until: .distantFuture)

            let terms = cluster.nodes.all.map { $0.strategy(as: HubNode.self)?.leadership.term }
            #expect(Set(terms) == [0], "seed \(seed)")
        }
    }

    @Test func `The default node stays within its budget in challenge 3d`() throws {
        let challenge = try #require(BroadcastChallenge.named("3d"))
        for seed in 0..<(LongTests.areWanted ? 20 : 2) {
            let report = Experiment(NamedScenario.defaultNode.scenario.seeded(UInt64(seed))).run()
            #expect(challenge.result(of: [ChallengeEvidence(report)]).verdict == .passed)
            #expect(try #require(report.traffic.messagesPerOperation) < 4.5, "seed \(seed)")
        }
    }
}
