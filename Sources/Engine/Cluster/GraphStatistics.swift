/// The size and the connectivity of a graph. Duplicate links count once.
///
/// `TopologyGraph.statistics` computes them in linear time. The lengths of paths take longer, and
/// are in `HopStatistics`.
package struct GraphStatistics: Hashable, Sendable {
    /// A link without which the graph has more components; `first` has the lower index.
    package struct Bridge: Hashable, Sendable {
        package let first: NodeID
        package let second: NodeID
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
    /// The nodes without which the graph has more components, ignoring directions; ascending.
    package private(set) var cutVertices: [NodeID] = []
    /// The bridges, ignoring directions; ascending.
    package private(set) var bridges: [Bridge] = []
    /// The number of messages, without acknowledgements, when a value floods from the first node
    /// over equal latencies; nil if the graph is not connected. In an undirected graph, it is
    /// 2E - (n - 1) from any node, for E links and n nodes.
    package private(set) var floodMessageCount: Int?

    /// Two nodes, of which the first cannot reach the second.
    package struct MissingPath: Hashable, Sendable {
        package let source: NodeID
        package let destination: NodeID
    }

    /// True if every node can reach every other: strongly connected, if the graph is directed.
    package var isConnected: Bool { missingPath == nil }

    /// Computes the statistics in O(n + links), without recursion.
    fileprivate init(_ graph: TopologyGraph) {
        let forward = CompactGraph(graph)
        let backward = forward.reversed
        let undirected = forward.merging(backward)

        nodeCount = graph.nodeCount
        isDirected = undirected.targets.count != forward.targets.count
        linkCount = forward.linkCount(isDirected: isDirected)
        degrees = (0..<nodeCount).map { forward.indices(of: $0).count }
        selfLoopCount = graph.selfLoopCount
        guard nodeCount > 0 else { return }

        let connectivity = LowPointSearch(undirected)
        componentSizes = connectivity.componentSizes
        cutVertices = connectivity.cutVertices
        bridges = connectivity.bridges

        // Every node reaches every other if the first node reaches all, and all reach the first.
        let first = NodeID(0)
        var search = BreadthFirstSearch(forward)
        search.run(from: first)
        missingPath = search.firstUnreached.map { MissingPath(source: first, destination: $0) }
        if isConnected, isDirected {
            var back = BreadthFirstSearch(backward)
            back.run(from: first)
            missingPath = back.firstUnreached.map { MissingPath(source: $0, destination: first) }
        }

        // `CompactGraph` has dropped the self-loops, each of which carries one message.
        if isConnected { floodMessageCount = search.floodMessageCount + selfLoopCount }
    }
}

extension TopologyGraph {
    /// The statistics that take linear time; see also `hopStatistics`.
    package var statistics: GraphStatistics { GraphStatistics(self) }

    /// The number of links without self-loops. In a directed graph, each direction counts.
    package var linkCount: Int {
        let graph = CompactGraph(self)
        return graph.linkCount(isDirected: graph.differs(from: graph.reversed))
    }

    package var selfLoopCount: Int {
        neighbors.indices.count { neighbors[$0].contains(NodeID($0)) }
    }
}
