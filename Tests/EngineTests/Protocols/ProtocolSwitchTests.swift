import TestSupport
import Testing

@testable import Engine

/// Every protocol survives the messages and the timers of every other protocol.
struct ProtocolSwitchTests {
    private static let protocols: [BroadcastProtocol] = {
        let all = (DisseminationRule.all + [.memberlist(probes: false)]).map { rule in
            var spreading = BroadcastProtocol(
                .flood,
                antiEntropy: AntiEntropy(.pushPullDigest, every: .milliseconds(200), fanout: 1))
            spreading.switchRule(rule)
            return spreading
        }
        var vectors = BroadcastProtocol(.direct, antiEntropy: all[0].antiEntropy)
        vectors.antiEntropy?.usesVectors = true
        return all + [vectors]
    }()

    private static func cluster(of spreading: BroadcastProtocol, seed: UInt64) -> SimulatedCluster {
        var scenario = Scenario().seeded(seed)
        scenario.nodeCount = 6
        scenario.workload.rate = 20
        scenario.workload.timeLimit = .seconds(3)
        scenario.recovery = .seconds(3)
        scenario.broadcastProtocol = spreading
        return SimulatedCluster(scenario, isTraceMeasured: true, isObserved: true)
    }

    @Test(.needsOptimizedEngine, arguments: protocols.indices, protocols.indices)
    func `A run goes on after a switch with messages in flight`(from: Int, to: Int) {
        for seed: UInt64 in 0..<(LongTests.areWanted ? 8 : 1) {
            var random = RandomStream(seed: seed, purpose: .workload, index: 100 * from + to)
            var cluster = Self.cluster(of: Self.protocols[from], seed: seed)
            cluster.run(until: .zero + .milliseconds(500) + random.span(below: .seconds(1)))
            while cluster.simulation.messagesInFlight().messages.isEmpty,
                cluster.step(until: .distantFuture)
            {}
            #expect(cluster.phase == .operating, "seed \(seed)")

            cluster.apply(.change(.broadcastProtocol(Self.protocols[to])))
            #expect(cluster.snapshot(newest: 5).valueCount > 0, "seed \(seed)")
            cluster.run(until: .distantFuture)
            #expect(!cluster.report.isPartial, "seed \(seed)")
        }
    }

    /// A protocol file or another program may use a built-in verb with any numbers.
    @Test(.needsOptimizedEngine, arguments: protocols.indices)
    func `A node survives known verbs with foreign numbers`(index: Int) {
        let verbs =
            "push graft prune report batch answer hello tell compare news ping ack ask refuse list share feedback PRUNE IWANT"
            .split(separator: " ")
        let numbers = [0, 0, 1, 1, 2, 5, 6, -1, 1 << 31, 1 << 52, .min, .max]
        var random = RandomStream(seed: 1, purpose: .workload, index: index)
        var cluster = Self.cluster(of: Self.protocols[index], seed: 1)
        cluster.run(until: .zero + .seconds(1))
        var simulation = cluster.simulation
        var nodes = cluster.nodes

        for _ in 0..<2_000 {
            let message = ControlMessage(
                String(verbs[random.integer(below: verbs.count)]), naming: [ValueID(0)],
                numbers: (0..<random.integer(below: 7)).map { _ in
                    numbers[random.integer(below: numbers.count)]
                })
            simulation.makeActingNode(NodeID(1), of: &nodes)
            nodes.receive(
                Message.Content(.repair, carrying: [], message), number: 0, from: NodeID(0),
                by: NodeID(1), on: &simulation)
        }
        while simulation.phase != .finished, simulation.step(until: .distantFuture, &nodes) {}
        #expect(simulation.phase == .finished)
    }
}
