import Engine
import TestSupport
import Testing

/// The number of messages and of hops in a flood over 25 nodes, compared with exact numbers.
@Suite(.longTier)
struct FloodAcceptanceTests {
    /// Messages per broadcast: 2E - (n - 1) for n nodes and E links.
    static let costs: [(ClusterTopology, Int)] = [
        (.grid, 56), (.ring, 26), (.line, 24), (.tree2, 24), (.tree3, 24), (.tree4, 24),
        (.star, 24), (.total, 576),
    ]

    @Test(arguments: costs, LatencyModel.Distribution.allCases)
    func aFloodSendsTwiceTheLinksLessTheNodesItReached(
        cost: (topology: ClusterTopology, messages: Int), distribution: LatencyModel.Distribution
    ) {
        for origin in [0, 7, 12, 24] {
            let run = FloodRun(
                cost.topology, origin: origin,
                latency: LatencyModel(meanMilliseconds: 100, distribution: distribution),
                seed: UInt64(origin))
            #expect(run.measurements.traffic.serverSendCount == cost.messages)
            #expect(run.measurements.ledger.isComplete(ValueID(0)))
        }
    }

    /// The smallest and the largest eccentricity: the number of hops from a node to the farthest
    /// other one.
    static let eccentricities: [(ClusterTopology, ClosedRange<Int>)] = [
        (.line, 12...24), (.ring, 12...12), (.grid, 4...8), (.tree4, 3...5), (.tree2, 4...8),
        (.tree3, 3...6), (.heap, 4...5), (.star, 1...2), (.total, 1...1),
    ]

    @Test(arguments: eccentricities)
    func withConstantLatencyANodeLearnsAtItsHopDistance(
        topology: ClusterTopology, lastHops: ClosedRange<Int>
    ) {
        let neighbors = topology.neighbors(nodeCount: 25).map { $0.map(\.index) }
        var seen: [Int] = []
        for origin in 0..<25 {
            let run = FloodRun(
                topology, origin: origin, latency: LatencyModel(meanMilliseconds: 100))
            let distances = Graph.distances(from: origin, neighbors: neighbors)
            #expect(run.learnedAt == distances.map { $0.map { Int64($0) * 100_000 } })
            seen += [distances.compactMap(\.self).max() ?? 0]
        }
        #expect(seen.min() == lastHops.lowerBound)
        #expect(seen.max() == lastHops.upperBound)
    }

    /// One message to each other node, and one latency for all of them, whatever the topology.
    @Test(arguments: [1, 2, 25, 300])
    func sentDirectlyAValueIsEverywhereAfterOneHop(nodeCount: Int) {
        let origin = nodeCount / 2
        let run = FloodRun(
            .line, origin: origin, nodeCount: nodeCount,
            latency: LatencyModel(meanMilliseconds: 100), dissemination: .direct)
        #expect(run.measurements.traffic.serverSendCount == nodeCount - 1)
        #expect(run.learnedAt == (0..<nodeCount).map { $0 == origin ? 0 : 100_000 })
    }

}
