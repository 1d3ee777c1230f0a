/// The size and the connectivity of a graph. Duplicate links between two nodes count once.
///
/// `TopologyGraph.statistics` computes them in nearly linear time. The lengths of paths take
/// longer, and are in `HopStatistics`.
package struct GraphStatistics: Hashable, Sendable {
    /// A link whose loss splits the graph. If the search `followsDirections`, it leads from `first`
    /// to `second`; otherwise `first` has the lower index.
    package struct Bridge: Hashable, Sendable {
        package let first: NodeID
        package let second: NodeID
    }

    /// Two nodes, of which the first cannot reach the second.
    package struct MissingPath: Hashable, Sendable {
        package let source: NodeID
        package let destination: NodeID
    }

    package let nodeCount: Int
    /// The number of links without self-loops. In a directed graph, each direction counts.
    package let linkCount: Int
    package let selfLoopCount: Int
    /// True if some link goes in one direction only.
    package let isDirected: Bool
    /// Entry i is the number of other nodes that node i sends to.
    package let degrees: [Int]
    /// The number of nodes in each connected component, ignoring directions.
    package private(set) var componentSizes: [Int] = []
    /// A pair of nodes without a path from the first to the second; nil if there is none.
    package private(set) var missingPath: MissingPath?
    /// The nodes whose loss leaves two others without a path; ascending.
    package private(set) var cutVertices: [NodeID] = []
    /// The bridges, ascending.
    package private(set) var bridges: [Bridge] = []
    /// The number of messages when a value floods from the first node over equal latencies; nil if
    /// the graph is not connected. Acknowledgements do not count.
    ///
    /// Each node forwards the value to all neighbours but the one from which it got it. In an
    /// undirected graph without self-loops, that takes 2 × links - (nodes - 1) messages.
    package private(set) var floodMessageCount: Int?

    /// For a directed graph, this means strongly connected.
    package var isConnected: Bool { missingPath == nil }

    /// True if the cut vertices and bridges are those of a strongly connected graph with one-way
    /// links. In any other graph, they are those that add a component, ignoring directions.
    package var followsDirections: Bool { isDirected && isConnected }

    /// Computes the statistics without recursion, in O(n + links) for an undirected graph.
    fileprivate init(_ graph: TopologyGraph) {
        let forward = CompactGraph(graph)
        let backward = forward.reversed
        let undirected = forward.merging(backward)

        nodeCount = graph.nodeCount
        // Adding the reverse of each link enlarges the graph only if some link lacks its reverse.
        isDirected = undirected.targets.count != forward.targets.count
        linkCount = forward.linkCount(isDirected: isDirected)
        degrees = (0..<nodeCount).map { forward.indices(of: $0).count }
        selfLoopCount = graph.selfLoopCount
        guard nodeCount > 0 else { return }

        let connectivity = LowPointSearch(undirected)
        componentSizes = connectivity.componentSizes
        cutVertices = connectivity.cutVertices
        bridges = connectivity.bridges

        var search = BreadthFirstSearch(forward)
        search.run(from: NodeID(0))
        missingPath = findMissingPath(after: search, backward: backward)
        if isConnected {
            // `CompactGraph` has dropped the self-loops, each of which carries one message.
            floodMessageCount = search.floodMessageCount + selfLoopCount
        }
        if followsDirections { findWeakPoints(forward: forward, backward: backward) }
    }

    /// Finds the strong articulation points and strong bridges (Italiano, Laura and Santaroni).
    ///
    /// The loss of such a node or link cuts some node off from a root, in one of the two
    /// directions. That does not reveal the root itself, so a second root is needed.
    private mutating func findWeakPoints(forward: CompactGraph, backward: CompactGraph) {
        var isCutVertex = [Bool](repeating: false, count: nodeCount)
        var links: [Bridge] = []
        for root in 0...1 {
            let outward = DominatorTree(forward, reversed: backward, root: root)
            let inward = DominatorTree(backward, reversed: forward, root: root)
            for node in outward.cutVertices + inward.cutVertices { isCutVertex[node.index] = true }
            links += outward.bridges
            links += inward.bridges.map { Bridge(first: $0.second, second: $0.first) }
        }

        cutVertices = isCutVertex.indices.filter { isCutVertex[$0] }.map(NodeID.init)
        links.sort { ($0.first, $0.second) < ($1.first, $1.second) }
        bridges = []
        for link in links where link != bridges.last { bridges.append(link) }
    }

    /// Returns two nodes without a path; nil if there are none. `search` has run from node 0, and
    /// `backward` is the graph with its links turned around.
    ///
    /// Every node reaches every other if node 0 reaches all, and all reach node 0. In an undirected
    /// graph, the second condition follows from the first.
    private func findMissingPath(after search: BreadthFirstSearch, backward: CompactGraph)
        -> MissingPath?
    {
        let origin = NodeID(0)
        if let unreached = search.firstUnreached {
            return MissingPath(source: origin, destination: unreached)
        }
        guard isDirected else { return nil }

        var backwardSearch = BreadthFirstSearch(backward)
        backwardSearch.run(from: origin)
        guard let stranded = backwardSearch.firstUnreached else { return nil }
        return MissingPath(source: stranded, destination: origin)
    }
}

extension TopologyGraph {
    /// The statistics that take little time; see also `hopStatistics`.
    package var statistics: GraphStatistics { GraphStatistics(self) }

    /// The number of links without self-loops. In a directed graph, each direction counts.
    package var linkCount: Int {
        let graph = CompactGraph(self)
        return graph.linkCount(isDirected: graph.isDirected(reversed: graph.reversed))
    }

    /// A self-loop that is listed twice, as in a `heap` of one node, counts twice: each carries a
    /// message.
    package var selfLoopCount: Int {
        neighbors.indices.reduce(0) { sum, node in sum + neighbors[node].count { $0.index == node }
        }
    }
}
