import TestSupport
import Testing

@testable import Engine

/// The facts of a snapshot that come from the ledger, compared with the nodes themselves.
struct ClusterSnapshotTests {
    /// Calls `check` every 400 ms in clusters with faults of all kinds.
    private func inFaultyClusters(
        _ delivery: NetworkModel.Delivery,
        _ check: (SimulatedCluster, ClusterSnapshot, String) -> Void
    ) {
        for seed in 1...4 as ClosedRange<UInt64> {
            let scenario = Scenario.faulty(nodeCount: 9, delivery, seed: seed)
            var cluster = SimulatedCluster(scenario, isTraceMeasured: true, isObserved: true)
            for tick in 1...30 as ClosedRange<Int64> {
                cluster.run(until: .zero + .milliseconds(400 * tick))
                check(
                    cluster, cluster.snapshot(newest: .max),
                    "seed \(seed) at \(400 * tick) ms")
            }
        }
    }

    /// Returns the number of values that the receiver would learn from `message` now.
    private func newCount(in message: InFlightMessage, _ cluster: SimulatedCluster) -> Int {
        let held = cluster.values(at: message.destination)
        return ValueSet(message.content.values).subtracting(held).count
    }

    @Test(.needsOptimizedEngine, arguments: NetworkModel.Delivery.allCases)
    func aMessageIsUsefulIfItsReceiverWouldLearnSomethingFromIt(delivery: NetworkModel.Delivery) {
        var counts: [InFlightMessage.Role: Int] = [:]
        inFaultyClusters(delivery) { cluster, snapshot, moment in
            for message in snapshot.messages
            where snapshot.nodeStates[message.destination.index] != .down {
                let isNew = newCount(in: message, cluster) > 0
                let isFlood = message.content.kind == .dissemination
                let role: InFlightMessage.Role =
                    isNew ? isFlood ? .useful : .repair : .redundant
                #expect(message.role == role, "\(moment): \(message.message)")
                counts[role, default: 0] += 1
            }
        }
        #expect(counts.count == 3 && counts.values.allSatisfy { $0 > 20 }, "\(counts)")
    }

    @Test(.needsOptimizedEngine, arguments: NetworkModel.Delivery.allCases)
    func aNodeIsOutdatedIfItLacksAStrandedValue(delivery: NetworkModel.Delivery) {
        var counts: [Int: Int] = [:]
        inFaultyClusters(delivery) { cluster, snapshot, moment in
            let held = (0..<9).map { cluster.values(at: NodeID($0)) }
            // A value is stranded if no message and no pending batch will take it to a new node.
            let stuck = snapshot.recentValues.map(\.value).filter { value in
                let isInFlight = snapshot.messages.contains {
                    $0.fate == .arrives && $0.content.values.contains(value)
                        && !held[$0.destination.index].contains(value)
                }
                let isInBatch = cluster.nodes.all.contains { node in
                    snapshot.nodeStates[node.id.index] == .running
                        && node.batcher.pending.contains { $0.value == value }
                }
                return !isInFlight && !isInBatch
            }
            let expected = held.indices.filter { index in
                snapshot.nodeStates[index] != .down
                    && !stuck.allSatisfy { held[index].contains($0) }
            }
            #expect(snapshot.outdatedNodes == NodeSet(expected.map(NodeID.init)), "\(moment)")
            counts[expected.count, default: 0] += 1
        }
        // Nodes are outdated at some moments and not at others.
        #expect(counts.count > 4 && counts[0, default: 0] > 2, "\(counts)")
    }

    @Test func withoutFaultsNoNodeIsEverOutdated() {
        var scenario = NamedScenario.maelstromGrid.scenario
        scenario.workload.timeLimit = .seconds(5)
        var cluster = SimulatedCluster(scenario, isTraceMeasured: true, isObserved: true)
        for tick in 1...60 as ClosedRange<Int64> {
            cluster.run(until: .zero + .milliseconds(100 * tick))
            #expect(cluster.snapshot(newest: 0).outdatedNodes.isEmpty)
        }
    }

    @Test(
        .needsOptimizedEngine,
        arguments: [
            BroadcastProtocol(.flood), .pushSum(),
            BroadcastProtocol(.flood, batching: .every(.seconds(2), sendsEmpty: false)),
            BroadcastProtocol(.plumtree(), batching: .every(.milliseconds(700), sendsEmpty: false)),
            BroadcastProtocol(.hub, batching: .every(.seconds(3), sendsEmpty: false)),
            .antiEntropyOnly(AntiEntropy(.pull, every: .seconds(1), fanout: 1)),
        ], [100, 1_500])
    func noNodeIsOutdatedWhileASlowValueSpreads(spreading: BroadcastProtocol, latency: Int) {
        var scenario = Scenario.idle
        (scenario.topology, scenario.broadcastProtocol) = (.line, spreading)
        scenario.network.latency.meanMilliseconds = latency
        var cluster = SimulatedCluster(scenario, isTraceMeasured: true, isObserved: true)
        cluster.apply(.broadcast(at: NodeID(3)))
        for tick in 1...80 as ClosedRange<Int64> {
            cluster.run(until: .zero + .milliseconds(230 * tick))
            #expect(cluster.snapshot(newest: 0).outdatedNodes.isEmpty, "at \(cluster.now)")
        }
    }

    /// A value stops at a cut. After the heal, nobody sends it again.
    @Test func nodesBehindACutAreOutdatedASecondLaterAndStaySo() {
        var cluster = SimulatedCluster(.idle, isTraceMeasured: true, isObserved: true)
        let left = NodeSet((0..<25).filter { $0 % 5 < 3 }.map(NodeID.init))
        let right = left.complement(nodeCount: 25)
        cluster.apply(
            .strike(.cut(LinkGroup(from: .nodes(left), to: .nodes(right), isMutual: true))))
        cluster.apply(.broadcast(at: NodeID(0)))
        func outdated(at milliseconds: Int64) -> NodeSet {
            cluster.run(until: .zero + .milliseconds(milliseconds))
            return cluster.snapshot(newest: 1).outdatedNodes
        }
        #expect(outdated(at: 50).isEmpty)
        #expect(outdated(at: 1_000) == right)
        cluster.apply(.heal)
        #expect(outdated(at: 5_000) == right)
    }
}
