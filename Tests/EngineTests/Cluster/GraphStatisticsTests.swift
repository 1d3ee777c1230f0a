import Engine
import Testing

@Suite struct GraphStatisticsTests {
    /// Returns the hops between all pairs by Floyd and Warshall; 99 where there is no path.
    private static func distances(_ count: Int, _ arcs: [(Int, Int)]) -> [[Int]] {
        var table: [[Int]] = (0..<count).map { row in (0..<count).map { $0 == row ? 0 : 99 } }
        for (from, to) in arcs where from != to { table[from][to] = 1 }
        for via in 0..<count {
            for from in 0..<count {
                for to in 0..<count {
                    table[from][to] = min(table[from][to], table[from][via] + table[via][to])
                }
            }
        }
        return table
    }

    private static func componentCount(_ count: Int, _ arcs: [(Int, Int)]) -> Int {
        let table = distances(count, arcs + arcs.map { ($1, $0) })
        return (0..<count).count { node in table[node][..<node].allSatisfy { $0 == 99 } }
    }

    @Test func aSearchFollowsTheLinksAndForgetsTheSearchBefore() {
        let arcs = [(0, 1), (1, 2), (2, 2), (1, 0), (3, 0), (0, 4), (4, 2)]
        let table = Self.distances(5, arcs)
        var search = BreadthFirstSearch(
            (0..<5).map { node in arcs.filter { $0.0 == node }.map { NodeID($0.1) } })
        for origin in [3, 2, 0, 4, 1] {
            let reach = search.run(from: NodeID(origin))
            let hops = table[origin].filter { $0 < 99 }
            #expect((0..<5).map { search.hopCount(to: NodeID($0)) ?? 99 } == table[origin])
            #expect(reach.hopCount == hops.max() && reach.totalHopCount == hops.reduce(0, +))
            #expect(table[origin][reach.farthest.index] == reach.hopCount)
            #expect(reach.isComplete == (origin == 3))
        }
        // All arcs but the one from n3, which is not reached, and the one back from n0 to n1.
        #expect(search.floodMessageCount == 5)
    }

    @Test(arguments: UInt64(0)..<60)
    func theWeakPointsOfADirectedGraphAgreeWithTheDefinitions(seed: UInt64) throws {
        var random = RandomStream(seed: seed, purpose: .node)
        let count = Int.random(in: 3...9, using: &random)
        // A cycle connects the graph. Its first link has none back, so the graph is directed.
        let cycle = Array(0..<count).shuffled(using: &random)
        var links = cycle.indices.map { [cycle[$0], cycle[($0 + 1) % count]] }
        for _ in 0..<Int.random(in: 0...(2 * count), using: &random) {
            let link = (0..<2).map { _ in Int.random(in: 0..<count, using: &random) }
            if !links.contains(link), link != links[0].reversed() { links.append(link) }
        }

        func splits(_ rest: [[Int]], without lost: Int? = nil) -> Bool {
            let table = Self.distances(count, rest.map { ($0[0], $0[1]) })
            let nodes = (0..<count).filter { $0 != lost }
            return nodes.contains { from in nodes.contains { table[from][$0] == 99 } }
        }
        let cuts = (0..<count).filter { node in
            splits(links.filter { !$0.contains(node) }, without: node)
        }
        let bridges = links.filter { link in splits(links.filter { $0 != link }) }

        let lists = (0..<count).map { node in links.filter { $0[0] == node }.map { NodeID($0[1]) } }
        let statistics = TopologyGraph(neighbors: lists).statistics
        try #require(statistics.followsDirections)
        #expect(statistics.cutVertices.map(\.index) == cuts)
        #expect(
            statistics.bridges.map { [$0.first.index, $0.second.index] }
                == bridges.sorted { $0.lexicographicallyPrecedes($1) })
    }

    @Test func smallGraphsAgreeWithTheDefinitions() {
        for seed: UInt64 in 0..<80 {
            var random = RandomStream(seed: seed, purpose: .node)
            let count = Int.random(in: 2...7, using: &random)
            var arcs: [(Int, Int)] = (0..<Int.random(in: 0...14, using: &random)).map { _ in
                (
                    Int.random(in: 0..<count, using: &random),
                    Int.random(in: 0..<count, using: &random)
                )
            }
            if seed % 2 == 0 { arcs += arcs.map { ($1, $0) } }
            let graph = TopologyGraph(
                neighbors: (0..<count).map { node in
                    arcs.filter { $0.0 == node }.map { NodeID($0.1) }
                })
            let (statistics, parts) = (graph.statistics, Self.componentCount(count, arcs))
            #expect(statistics.componentSizes.count == parts, "seed \(seed)")
            let cuts = (0..<count).filter { node in
                Self.componentCount(count, arcs.filter { $0.0 != node && $0.1 != node }) > parts + 1
            }
            let ends: [[Int]] = arcs.map { [min($0.0, $0.1), max($0.0, $0.1)] }
            let bridges = Set(ends).filter { link in
                Self.componentCount(count, zip(arcs, ends).filter { $0.1 != link }.map(\.0)) > parts
            }
            if !statistics.followsDirections {
                #expect(statistics.cutVertices.map(\.index) == cuts, "seed \(seed)")
                #expect(
                    Set(statistics.bridges.map { [$0.first.index, $0.second.index] }) == bridges,
                    "seed \(seed)")
            }

            let all = Array(Self.distances(count, arcs).joined())
            let hops = graph.hopStatistics()
            #expect(statistics.isConnected == !all.contains(99), "seed \(seed)")
            #expect(hops?.diameter == (all.contains(99) ? nil : all.max()), "seed \(seed)")
            let mean = Double(all.reduce(0, +)) / Double(count * (count - 1))
            #expect(hops == nil || hops?.meanHops == mean, "seed \(seed)")
        }
    }

    @Test func theGridHasItsKnownNumbers() {
        let graph = ClusterTopology.grid.graph(nodeCount: 25)
        #expect(graph.statistics.linkCount == 40 && graph.statistics.floodMessageCount == 56)
        let hops = graph.hopStatistics()
        #expect(hops?.diameter == 8 && hops?.radius == 4 && hops?.center == NodeID(12))
    }

    @Test func aLongLineNeedsNoDeepStackAndIsSampled() throws {
        let graph = ClusterTopology.line.graph(nodeCount: 30_000)
        #expect(graph.statistics.bridges.count == 29_999)
        let hops = try #require(graph.hopStatistics(stepLimit: 1_000))
        #expect(!hops.isExact && hops.searches.count == 8 && hops.diameter == 29_999)
        #expect(abs(hops.meanHops - 10_000) < 500)
    }
}
