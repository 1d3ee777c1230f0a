import TestSupport
import Testing

@testable import Engine

struct GraphGeneratorTests {
    private func lists(_ name: String, _ nodeCount: Int, seed: UInt64 = 1) throws -> [[Int]] {
        try ClusterTopology.generated(name).seeded(seed).neighbors(nodeCount: nodeCount)
            .map { $0.map(\.index) }
    }

    @Test(arguments: [
        ("torus3d", 27, 81, 3), ("torus3d", 64, 192, 6), ("honeycomb", 25, 30, 9),
    ])
    func theLatticesOfAssignmentsHaveTheirSizes(
        name: String, nodes: Int, links: Int, diameter: Int
    ) throws {
        #expect(try lists(name, nodes).joined().count == 2 * links)
        #expect(try ClusterTopology.generated(name).diameter(nodeCount: nodes) == diameter)
    }

    static let names = (GraphGenerator.all + GraphGenerator.variants).map(\.name)

    @Test(arguments: names + ["regular:3", "small-world:6:1"])
    func everySizeGivesASimpleUndirectedGraph(name: String) throws {
        for nodeCount in Array(1...18) + [27, 50] {
            let lists = try lists(name, nodeCount, seed: UInt64(nodeCount))
            let isSimple = lists.enumerated().allSatisfy { node, list in
                list == Set(list).sorted()
                    && list.allSatisfy { $0 != node && lists[$0].contains(node) }
            }
            #expect(lists.count == nodeCount && isSimple, "\(nodeCount) nodes")
        }
    }

    @Test(arguments: [("torus", 25, 50, 4), ("grid3d", 27, 54, 6), ("hypercube", 32, 80, 5)])
    func latticesHaveTheirTextbookSizes(name: String, nodes: Int, links: Int, diameter: Int) throws
    {
        #expect(try lists(name, nodes).joined().count == 2 * links)
        #expect(try ClusterTopology.generated(name).diameter(nodeCount: nodes) == diameter)
    }

    @Test(arguments: [2, 3, 4, 7])
    func aRandomRegularGraphHasItsDegree(degree: Int) throws {
        for nodeCount in 2...24 {
            var expected = Array(repeating: min(degree, nodeCount - 1), count: nodeCount)
            expected[nodeCount - 1] -= expected[0] * nodeCount % 2
            for seed: UInt64 in 0..<5 {
                let degrees = try lists("regular:\(degree)", nodeCount, seed: seed).map(\.count)
                #expect(degrees == expected, "seed \(seed)")
            }
        }
    }

    @Test func anImperfectGridAddsOneNeighborToTheGrid() throws {
        let grid = ClusterTopology.grid.neighbors(nodeCount: 100).map { Set($0.map(\.index)) }
        let added = zip(try lists("imperfect-grid", 100), grid).map { $1.symmetricDifference($0) }
        #expect(added.allSatisfy { $0.count <= 1 } && added.count(where: \.isEmpty) <= 2)
    }

    @Test func aSmallWorldRewiresItsShareOfLinks() throws {
        let lists = try lists("small-world:4:0.1", 1_000)
        let far = lists.enumerated().flatMap { node, list in
            list.filter { (3...997).contains($0 - node) }
        }
        // Binomial with a mean of 200 and a standard deviation of 13.
        #expect(lists.joined().count == 4_000 && (150...250).contains(far.count))
    }

    @Test func halfOfAScaleFreeGraphHasTheSmallestDegree() throws {
        let degrees = try lists("scale-free:2", 2_000).map(\.count)
        // In theory, P(k) = 12 / (k (k + 1) (k + 2)).
        #expect((900...1_100).contains(degrees.count { $0 == 2 }))
        #expect(degrees.reduce(0, +) == 2 * (3 + 2 * 1_997) && degrees.contains { $0 > 40 })
    }

    @Test(arguments: [0.07, 0.25, 0.6])
    func aGeometricGraphLinksExactlyTheNearPoints(radius: Double) throws {
        let graph = try ClusterTopology.generated("geometric:\(radius)").graph(nodeCount: 80)
        let points = graph.positions.compactMap(\.self)
        for (node, point) in points.enumerated() {
            let near = points.indices.filter { other in
                let (x, y) = (points[other].x - point.x, points[other].y - point.y)
                let square: Double = x * x + y * y
                return other != node && square <= radius * radius
            }
            #expect(graph.neighbors[node].map(\.index) == near)
        }
        #expect(points.count == 80)
    }

    @Test func theGraphFollowsTheSeedOfTheScenario() throws {
        var (one, other) = (Scenario(), Scenario().seeded(7))
        one.topology = try ClusterTopology.generated("regular")
        other.topology = try ClusterTopology.generated("random-regular:4")
        #expect(one.seeded(7) == other)
        #expect(one.topology.neighbors(nodeCount: 25) != other.topology.neighbors(nodeCount: 25))
        #expect(
            WatchedRun(other).snapshot(newest: 0).neighbors
                == other.topology.neighbors(nodeCount: 25))
    }

    @Test func aFloodOverAnyGraphTakesTheFastPath() throws {
        var scenario = Scenario.idle
        scenario.network.delivery = .ideal
        scenario.topology = try ClusterTopology.generated("scale-free").editing(
            .link(23, 24), nodeCount: 25)
        var cluster = SimulatedCluster(scenario, isTraceMeasured: true)
        cluster.apply(.broadcast(at: NodeID(3)))
        #expect(cluster.simulation.canDeliverBatchInBulk)
        cluster.run(until: .distantFuture)
        let arcCount = scenario.topology.neighbors(nodeCount: 25).joined().count
        #expect(cluster.simulation.trace.measurements.traffic.serverReceiveCount == arcCount - 24)
    }
}
