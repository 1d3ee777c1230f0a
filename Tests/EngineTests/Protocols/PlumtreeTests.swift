import TestSupport
import Testing

@testable import Engine

/// Broadcasts along trees that grow out of floods (Leitao, Pereira and Rodrigues, 2007).
struct PlumtreeTests {
    struct TopologyCase: CustomTestStringConvertible, Sendable {
        let topology: ClusterTopology
        let nodeCount: Int
        /// The number of links.
        let linkCount: Int
        /// A node without which the others stay connected.
        let dispensable: Int

        var testDescription: String { "\(topology) of \(nodeCount)" }
    }

    static let topologies = [
        TopologyCase(topology: .grid, nodeCount: 25, linkCount: 40, dispensable: 12),
        TopologyCase(topology: .grid, nodeCount: 7, linkCount: 8, dispensable: 1),
        TopologyCase(topology: .total, nodeCount: 10, linkCount: 45, dispensable: 4),
        TopologyCase(topology: .ring, nodeCount: 9, linkCount: 9, dispensable: 7),
    ]

    private static func cluster(_ topology: TopologyCase) -> Simulator<Payloads> {
        var scenario = Scenario.idle
        scenario.nodeCount = topology.nodeCount
        scenario.topology = topology.topology
        scenario.network.delivery = .ideal
        scenario.broadcastProtocol.rule = .antiEntropyOnly
        scenario.broadcastProtocol.rule = .plumtree(graftTimeout: .seconds(1))
        return Simulator(scenario, sink: Payloads())
    }

    /// Lets `node` broadcast, and returns the payloads sent and the nodes that got the value.
    private static func broadcast(
        at node: Int, in cluster: inout Simulator<Payloads>
    ) -> Payloads {
        let before = cluster.sink
        cluster.apply(.broadcast(at: NodeID(node)))
        cluster.run(until: cluster.now + .seconds(30))
        return cluster.sink.since(before)
    }

    @Test(arguments: topologies)
    func `the first broadcast floods, and later ones of its node follow the tree`(
        topology: TopologyCase
    ) {
        var cluster = Self.cluster(topology)
        let (nodes, links) = (topology.nodeCount, topology.linkCount)
        for source in 0..<nodes {
            let first = Self.broadcast(at: source, in: &cluster)
            #expect(first.sentCount == 2 * links - (nodes - 1))
            #expect(first.learnedCount == nodes - 1)
        }
        for source in 0..<nodes {
            let later = Self.broadcast(at: source, in: &cluster)
            #expect(later.sentCount == nodes - 1)
            #expect(later.learnedCount == nodes - 1)
        }
    }

    @Test(arguments: topologies)
    func `after a crash the others mend the tree, and nothing is redundant again`(
        topology: TopologyCase
    ) {
        var cluster = Self.cluster(topology)
        _ = Self.broadcast(at: 0, in: &cluster)
        cluster.apply(.strike(.kill(.nodes(.some(topology.dispensable)))))
        let liveCount = topology.nodeCount - 1
        #expect(Self.broadcast(at: 0, in: &cluster).learnedCount == liveCount - 1)
        _ = Self.broadcast(at: 0, in: &cluster)
        let later = Self.broadcast(at: 0, in: &cluster)
        #expect(later.learnedCount == liveCount - 1)
        #expect(later.arrivedCount == liveCount - 1)
    }

    @Test(.needsOptimizedEngine)
    func `the values of all nodes arrive under a load, with hardly any redundant`() {
        var scenario = Scenario()
        scenario.broadcastProtocol.rule = .antiEntropyOnly
        scenario.broadcastProtocol.rule = .plumtree(graftTimeout: .seconds(1))
        scenario.workload.timeLimit = .seconds(20)
        let report = Experiment(scenario).run()
        #expect(report.isValid)
        // Each value needs 24; a flood sends 56.
        #expect(report.traffic.sentCopies < 30 * report.traffic.broadcastCount)
    }
}

/// Counts the values in messages, each message having one.
private struct Payloads: TraceSink {
    private(set) var sentCount = 0
    private(set) var arrivedCount = 0
    /// The number of times a node learned a value from another.
    private(set) var learnedCount = 0

    mutating func record(_ event: TraceEvent, at instant: Instant) {
        switch event {
        case .sent(let message): sentCount += message.content.valueCount
        case .delivered(let message): arrivedCount += message.content.valueCount
        case .learned(_, _, from: .some): learnedCount += 1
        default: break
        }
    }

    func since(_ previous: Payloads) -> Payloads {
        var difference = self
        difference.sentCount -= previous.sentCount
        difference.arrivedCount -= previous.arrivedCount
        difference.learnedCount -= previous.learnedCount
        return difference
    }
}
