import TestSupport
import Testing

@testable import Engine

/// Spreading as HashiCorp's memberlist does it.
struct MemberlistTests {
    private static func scenario(nodeCount: Int, fanout: Int = 3, multiplier: Int = 4) -> Scenario {
        var scenario = Scenario.idle
        scenario.nodeCount = nodeCount
        scenario.network.delivery = .ideal
        scenario.network.latency.meanMilliseconds = 1
        scenario.broadcastProtocol = BroadcastProtocol(
            .antiEntropyOnly, batching: .every(.milliseconds(200), sendsEmpty: false))
        scenario.broadcastProtocol.rule = .memberlist(
            fanout: fanout, multiplier: multiplier, probes: false)
        return scenario
    }

    /// `retransmitLimit` and `pushPullScale` of the library, by its formulas.
    @Test(arguments: [
        (nodeCount: 1, digits: 1, scale: 1), (9, 1, 1), (10, 2, 1), (32, 2, 1), (33, 2, 2),
        (64, 2, 2), (65, 2, 3), (99, 2, 3), (100, 3, 3), (999, 3, 6), (1_000, 4, 6), (1_025, 4, 7),
    ])
    func `a large cluster sends more often, and exchanges less often`(
        nodeCount: Int, digits: Int, scale: Int
    ) {
        #expect(
            GossipSettings(BroadcastProtocol(.memberlist())).retransmitLimit(nodeCount: nodeCount)
                == 4
                * digits)
        #expect(MemberlistNode.exchangeIntervalFactor(nodeCount: nodeCount) == scale)
    }

    @Test(arguments: [2, 25, 120])
    func `every node sends a value as often as the multiplier says`(nodeCount: Int) {
        var cluster = Simulator(Self.scenario(nodeCount: nodeCount), sink: Packets())
        cluster.apply(.broadcast(at: NodeID(0)))
        cluster.run(until: .zero + .seconds(30))
        let packets = cluster.sink
        let count = GossipSettings(BroadcastProtocol(.memberlist())).retransmitLimit(
            nodeCount: nodeCount)
        #expect(packets.sendersOfFirst.count > nodeCount * 9 / 10)
        #expect(packets.sendersOfFirst.values.allSatisfy { $0 == count })
        // Each tick has a packet for each of three nodes.
        #expect(packets.largestBurst == min(3, nodeCount - 1))
    }

    @Test func `what does not fit into a packet waits, the least-sent first`() {
        var scenario = Self.scenario(nodeCount: 10)
        scenario.workload.valueSize = 600
        var cluster = Simulator(scenario, sink: Packets())
        for _ in 0..<20 { cluster.apply(.broadcast(at: NodeID(0))) }
        cluster.run(until: .zero + .seconds(60))
        let packets = cluster.sink
        #expect(packets.largest == 2)
        // Nothing is sent again before everything was sent once.
        #expect(Set(packets.ofFirstNode.prefix(10).joined()) == Set((0..<20).map(ValueID.init)))
        #expect(packets.ofFirstNode.joined().count { $0 == ValueID(7) } == 8)
    }

    @Test func `over connections, packets are large and take three latencies`() {
        var scenario = Self.scenario(nodeCount: 10)
        scenario.workload.valueSize = 600
        scenario.network.latency.meanMilliseconds = 50
        scenario.network.opensConnections = true
        var cluster = Simulator(scenario, sink: Packets())
        for _ in 0..<20 { cluster.apply(.broadcast(at: NodeID(0))) }
        cluster.run(until: .zero + .seconds(60))
        #expect(cluster.sink.largest == 20)
        #expect(cluster.sink.delays == [.milliseconds(150)])
    }

    @Test func `no node gets fewer packets than the others`() {
        // Each node sends a value twice, and so only to two of three nodes.
        var cluster = Simulator(Self.scenario(nodeCount: 12, multiplier: 1), sink: Packets())
        for turn in 0..<300 {
            cluster.apply(.broadcast(at: NodeID(turn % 12)))
            cluster.run(until: .zero + .seconds(Int64(2 * turn + 2)))
        }
        let counts = (0..<12).map { cluster.sink.receivedCounts[NodeID($0), default: 0] }
        let mean = counts.reduce(0, +) / 12
        #expect(counts.allSatisfy { abs($0 - mean) < mean / 6 }, "\(counts)")
    }

    @Test func `a node that comes back gets everything at once`() {
        var scenario = Self.scenario(nodeCount: 25)
        scenario.broadcastProtocol.antiEntropy = AntiEntropy(
            .pushPull, every: .seconds(30), fanout: 1)
        var cluster = Simulator(scenario, sink: Packets())
        for node in 0..<10 { cluster.apply(.broadcast(at: NodeID(node))) }
        cluster.run(until: .zero + .seconds(10))
        cluster.apply(.strike(.kill(.nodes(.some(12)))))
        cluster.run(until: .zero + .seconds(20))
        let before = cluster.sink.learnedCounts[NodeID(12), default: 0]
        cluster.apply(.restart(NodeID(12)))
        // A restarted node begins with the first message that reaches it.
        cluster.apply(.broadcast(at: NodeID(3)))
        cluster.run(until: .zero + .seconds(24))
        #expect(cluster.sink.learnedCounts[NodeID(12), default: 0] - before == 11)
    }

    @Test func `a new multiplier keeps the queue`() {
        var cluster = Simulator(Self.scenario(nodeCount: 25, multiplier: 1), sink: Packets())
        cluster.apply(.broadcast(at: NodeID(0)))
        var other = Self.scenario(nodeCount: 25, multiplier: 4).broadcastProtocol
        other.batching = .every(.milliseconds(100), sendsEmpty: false)
        cluster.apply(.change(.broadcastProtocol(other)))
        cluster.run(until: .zero + .seconds(10))
        #expect(cluster.sink.sendersOfFirst[NodeID(0)] == 8)
    }
}

/// The packets that nodes send, and the values that they learn.
private struct Packets: TraceSink {
    /// The number of packets with the first value, by sender.
    private(set) var sendersOfFirst: [NodeID: Int] = [:]
    /// The values in each packet of the first node.
    private(set) var ofFirstNode: [[ValueID]] = []
    /// The most values in a packet.
    private(set) var largest = 0
    /// The most packets of the first node at one moment.
    private(set) var largestBurst = 0
    private(set) var learnedCounts: [NodeID: Int] = [:]
    /// The number of packets to each node.
    private(set) var receivedCounts: [NodeID: Int] = [:]
    /// The times that messages took.
    private(set) var delays: Set<TimeSpan> = []
    private var burst = (at: Instant.zero, count: 0)

    mutating func record(_ event: TraceEvent, at instant: Instant) {
        if case .learned(let node, _, _) = event { learnedCounts[node, default: 0] += 1 }
        if case .delivered(let message) = event { delays.insert(instant - message.sentAt) }
        guard case .sent(let message) = event, message.content.kind == .dissemination else {
            return
        }
        largest = max(largest, message.content.valueCount)
        receivedCounts[message.destination, default: 0] += 1
        if message.content.carries(ValueID(0)) { sendersOfFirst[message.source, default: 0] += 1 }
        guard message.source == NodeID(0) else { return }
        ofFirstNode.append(message.content.values)
        burst = (instant, burst.at == instant ? burst.count + 1 : 1)
        largestBurst = max(largestBurst, burst.count)
    }
}
