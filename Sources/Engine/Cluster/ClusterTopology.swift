/// The graph along which nodes disseminate values: any topology that `--topology` accepts.
///
/// This is a struct, so that later versions can add topologies without breaking a `switch` in your
/// program. The enum ``Topology`` has only nine of them, and will not grow.
public struct ClusterTopology: Hashable, Sendable {
    /// The engine's own description of the topology, which this type wraps for the public API.
    package let overlay: Overlay

    /// Wraps `overlay` without its seed. A random topology gets its seed from the scenario in which
    /// it is used.
    package init(_ overlay: Overlay) { self.overlay = overlay.withDefaultSeed }

    /// The name on the command line, such as `chords`.
    public var name: String { overlay.name }

    /// The cluster sizes that the topology supports.
    public var nodeCounts: ClosedRange<Int> { overlay.nodeCounts }

    /// Returns the nodes that `node` sends to in a cluster of `nodeCount` nodes.
    ///
    /// `nodeCount` must be in ``nodeCounts``, and `node` must be in the cluster. For a
    /// generated topology this builds the whole graph, with the default seed of a ``Scenario``.
    public func neighbors(of node: NodeID, nodeCount: Int) -> [NodeID] {
        precondition(nodeCounts.contains(nodeCount), "\(name) cannot have \(nodeCount) nodes")
        precondition(
            (0..<nodeCount).contains(node.index),
            "\(node) is not in a cluster of \(nodeCount) nodes")
        return overlay.neighbors(of: node.index, nodeCount: nodeCount)
    }

    /// Returns the neighbour lists in a run with this number of nodes and this seed: entry i holds
    /// the nodes that node i sends to. `nodeCount` must be in ``nodeCounts``.
    public func neighbors(nodeCount: Int, seed: UInt64) -> [[NodeID]] {
        precondition(nodeCounts.contains(nodeCount), "\(name) cannot have \(nodeCount) nodes")
        return overlay.seeded(seed).neighbors(nodeCount: nodeCount)
    }
}

extension ClusterTopology {
    /// All built-in topologies of this version.
    public static var all: [ClusterTopology] { Overlay.all.map(ClusterTopology.init) }

    /// Maelstrom's default: rows of ceil(sqrt n) nodes, with up to four neighbours each.
    public static let grid = ClusterTopology(.grid)
    /// A path: each node is linked to the previous node and the next.
    public static let line = ClusterTopology(.line)
    /// A full mesh of at most 1,000 nodes.
    public static let total = ClusterTopology(.total)
    /// A binary tree, which Maelstrom calls `tree`.
    public static let tree2 = ClusterTopology(.tree2)
    /// A tree with three children per node.
    public static let tree3 = ClusterTopology(.tree3)
    /// A tree with four children per node.
    public static let tree4 = ClusterTopology(.tree4)
    /// A line whose ends are linked.
    public static let ring = ClusterTopology(.ring)
    /// A star with `n0` at its centre.
    public static let star = ClusterTopology(.star)
    /// A directed graph in which node i sends to (2i+1) mod n and (2i+2) mod n.
    public static let heap = ClusterTopology(.heap)
    /// A circulant graph with up to four links per node, and the smallest diameter of such graphs.
    public static let chords = ClusterTopology(.chords)
}

/// Generated and given graphs. Random graphs are drawn with the seed of the ``Scenario``.
extension ClusterTopology {
    /// The grid, with the ends of each row and of each column linked.
    public static let torus = ClusterTopology(GraphGenerator.torus.overlay())
    /// A three-dimensional grid, with up to six neighbours per node.
    public static let grid3D = ClusterTopology(GraphGenerator.grid3D.overlay())
    /// A graph in which nodes are linked if their numbers differ in one bit.
    public static let hypercube = ClusterTopology(GraphGenerator.hypercube.overlay())
    /// The grid with one more, random neighbour per node.
    public static let imperfectGrid = ClusterTopology(GraphGenerator.imperfectGrid.overlay())
    /// The three-dimensional grid, with the ends of each row linked in all three directions.
    public static let torus3D = ClusterTopology(GraphGenerator.torus3D.overlay())
    /// A hexagonal lattice, with up to three neighbours per node.
    public static let honeycomb = ClusterTopology(GraphGenerator.honeycomb.overlay())
    /// The line with one more, random neighbour per node.
    public static let imperfectLine = ClusterTopology(GraphGenerator.imperfectLine.overlay())
    /// The three-dimensional grid with one more, random neighbour per node.
    public static let imperfectGrid3D = ClusterTopology(GraphGenerator.imperfectGrid3D.overlay())
    /// The honeycomb with one more, random neighbour per node.
    public static let imperfectHoneycomb = ClusterTopology(
        GraphGenerator.imperfectHoneycomb.overlay())

    /// Returns a random graph in which each node has `degree` neighbours, as far as the number of
    /// nodes allows. `degree` must be in 2...100.
    public static func randomRegular(degree: Int = 4) -> ClusterTopology {
        ClusterTopology(GraphGenerator.randomRegular.overlay([Double(degree)]))
    }

    /// Returns a Watts-Strogatz graph: a ring lattice of an even `degree` in 2...100, each of whose
    /// links is rewired with `probability`.
    public static func smallWorld(degree: Int = 4, probability: Double = 0.1) -> ClusterTopology {
        ClusterTopology(GraphGenerator.smallWorld.overlay([Double(degree), probability]))
    }

    /// Returns a Barabási-Albert graph, in which each new node brings `links` links to earlier
    /// nodes, or links to all of them if there are fewer. `links` must be in 1...50.
    public static func scaleFree(links: Int = 2) -> ClusterTopology {
        ClusterTopology(GraphGenerator.scaleFree.overlay([Double(links)]))
    }

    /// Returns random points in the unit square, linked within `radius`, which is in 0.0001...1.5.
    /// By default the radius depends on the number of nodes, and connects most graphs.
    public static func geometric(radius: Double? = nil) -> ClusterTopology {
        let arguments: [Double] = if let radius { [radius] } else { [] }
        return ClusterTopology(GraphGenerator.geometric.overlay(arguments))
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
        return ClusterTopology(Overlay(TopologyGraph(neighbors: neighbors), name: name))
    }
}
