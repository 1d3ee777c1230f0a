/// Generated and given graphs. Random graphs are drawn with the seed of the ``Scenario``.
extension ClusterTopology {
    /// The grid, with the ends of each row and of each column linked.
    public static let torus = GraphGenerator.torus.topology()
    /// A three-dimensional grid, with up to six neighbours per node.
    public static let grid3D = GraphGenerator.grid3D.topology()
    /// A graph in which nodes are linked if their numbers differ in one bit.
    public static let hypercube = GraphGenerator.hypercube.topology()
    /// The grid with one more, random neighbour per node.
    public static let imperfectGrid = GraphGenerator.imperfectGrid.topology()
    /// The three-dimensional grid, with the ends of each row linked in all three directions.
    public static let torus3D = GraphGenerator.torus3D.topology()
    /// A hexagonal lattice, with up to three neighbours per node.
    public static let honeycomb = GraphGenerator.honeycomb.topology()
    /// The line with one more, random neighbour per node.
    public static let imperfectLine = GraphGenerator.imperfectLine.topology()
    /// The three-dimensional grid with one more, random neighbour per node.
    public static let imperfectGrid3D = GraphGenerator.imperfectGrid3D.topology()
    /// The honeycomb with one more, random neighbour per node.
    public static let imperfectHoneycomb = GraphGenerator.imperfectHoneycomb.topology()

    /// Returns a random graph in which each node has `degree` neighbours, as far as the number of
    /// nodes allows. `degree` must be in 2...100.
    public static func randomRegular(degree: Int = 4) -> ClusterTopology {
        GraphGenerator.randomRegular.topology([Double(degree)])
    }

    /// Returns a Watts-Strogatz graph: a ring lattice of an even `degree` in 2...100, each of whose
    /// links is rewired with `probability`.
    public static func smallWorld(degree: Int = 4, probability: Double = 0.1) -> ClusterTopology {
        GraphGenerator.smallWorld.topology([Double(degree), probability])
    }

    /// Returns a Barabási-Albert graph, in which each new node brings `links` links to earlier
    /// nodes, or links to all of them if there are fewer. `links` must be in 1...50.
    public static func scaleFree(links: Int = 2) -> ClusterTopology {
        GraphGenerator.scaleFree.topology([Double(links)])
    }

    /// Returns random points in the unit square, linked within `radius`, which is in 0.0001...1.5.
    /// By default the radius depends on the number of nodes, and connects most graphs.
    public static func geometric(radius: Double? = nil) -> ClusterTopology {
        let arguments: [Double] = if let radius { [radius] } else { [] }
        return GraphGenerator.geometric.topology(arguments)
    }

    /// Returns the topology in which node i sends to `neighbors[i]`. An undirected link is in both
    /// lists.
    ///
    /// There must be at least one list, and a list may name only nodes of the graph, each at
    /// most once.
    public static func graph(neighbors: [[NodeID]], name: String = "graph") -> ClusterTopology {
        for (index, list) in neighbors.enumerated() {
            let sorted = list.sorted()
            let areInGraph = sorted.allSatisfy { neighbors.indices.contains($0.index) }
            let areDistinct = zip(sorted, sorted.dropFirst()).allSatisfy { $0 != $1 }
            precondition(
                areInGraph && areDistinct,
                "n\(index) must send to different nodes below \(neighbors.count), not to \(list)")
        }
        return ClusterTopology(TopologyGraph(neighbors: neighbors), name: name)
    }
}
