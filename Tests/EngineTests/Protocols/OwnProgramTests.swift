import Engine
import Testing

/// A program that runs nodes in a cluster of its own, with nothing but the public functions.
struct OwnProgramTests {
    @Test func itsNodesSpreadValuesAndAnswerWithThem() {
        var cluster = OwnCluster(
            BroadcastProtocol(
                batching: .every(.milliseconds(20), sendsEmpty: false),
                antiEntropy: .push(every: .seconds(1), fanout: 2, relays: true)))
        cluster.give(.broadcast(ValueID(0), RequestID(1)), to: 0)
        cluster.run(until: Instant(microseconds: 500_000))
        cluster.give(.protocolChanged(BroadcastProtocol()), to: 3)
        cluster.give(.topologyChanged([NodeID(0)]), to: 3)
        cluster.give(.broadcast(ValueID(1), RequestID(2)), to: 3)
        cluster.run(until: Instant(microseconds: 2_000_000))
        for node in 0..<4 { cluster.give(.read(RequestID(10 + node)), to: node) }
        let both = [ValueID(0), ValueID(1)]
        #expect(
            cluster.replies == ["1", "2"] + (0..<4).map { "\(10 + $0): \(both)" })
        #expect(cluster.learnedCount == 8 && cluster.cancelledCount == 2)
        #expect(cluster.nodes.allSatisfy { Array($0.values) == both })
        #expect(cluster.nodes[3].neighbors == [NodeID(0)] && cluster.nodes[3].id == NodeID(3))
    }
}

/// A line of four nodes whose messages arrive at once.
private struct OwnCluster {
    private(set) var nodes: [BroadcastNode] = []
    private(set) var replies: [String] = []
    private(set) var learnedCount = 0
    private(set) var cancelledCount = 0
    private var deadlines: [[NodeTimer: Instant]]
    private var now = Instant.zero

    init(_ broadcastProtocol: BroadcastProtocol) {
        deadlines = Array(repeating: [:], count: 4)
        for node in 0..<4 {
            nodes.append(
                BroadcastNode(
                    id: NodeID(node), nodeCount: 4,
                    neighbors: ClusterTopology.line.neighbors(of: node, nodeCount: 4),
                    protocol: broadcastProtocol,
                    random: RandomStream(seed: 5, purpose: .node, index: node)))
        }
        for node in 0..<4 { give(.started, to: node) }
    }

    mutating func run(until instant: Instant) {
        while let next = deadlines.flatMap(\.values).min(), next <= instant {
            now = next
            for node in 0..<4 {
                for timer in NodeTimer.allCases where deadlines[node][timer] == next {
                    deadlines[node][timer] = nil
                    give(.timerFired(timer), to: node)
                }
            }
        }
        now = instant
    }

    mutating func give(_ input: NodeInput, to node: Int) {
        var outputs: [NodeOutput] = []
        nodes[node].handle(input, at: now, into: &outputs)
        for output in outputs {
            switch output {
            case .send(let content, let receiver):
                give(.received(content, from: NodeID(node)), to: receiver.index)
            case .setTimer(let timer, let deadline): deadlines[node][timer] = deadline
            case .cancelTimer(let timer):
                deadlines[node][timer] = nil
                cancelledCount += 1
            case .acknowledgeBroadcast(let request): replies.append("\(request.rawValue)")
            case .answerRead(let request, let values):
                replies.append("\(request.rawValue): \(Array(values))")
            case .learned: learnedCount += 1
            }
        }
    }
}
