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

/// The size and the connectivity of a graph. Duplicate links count once.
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
    /// 2E - (n - 1) from any node.
    package private(set) var floodMessageCount: Int?

    /// Two nodes, of which the first cannot reach the second.
    package struct MissingPath: Hashable, Sendable {
        package let source: NodeID
        package let destination: NodeID
    }

    /// True if every node can reach every other: strongly connected, if the graph is directed.
    package var isConnected: Bool { missingPath == nil }

    /// O(n + links), without recursion.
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
        searchDepthFirst(undirected)

        let first = NodeID(0)
        var search = BreadthFirstSearch(forward)
        search.run(from: first)
        missingPath = search.firstUnreached.map { MissingPath(source: first, destination: $0) }
        if isConnected, isDirected {
            var back = BreadthFirstSearch(backward)
            back.run(from: first)
            missingPath = back.firstUnreached.map { MissingPath(source: $0, destination: first) }
        }
        if isConnected { floodMessageCount = search.floodMessageCount + selfLoopCount }
    }

    /// Finds components, cut vertices and bridges by the low points of Hopcroft and Tarjan.
    private mutating func searchDepthFirst(_ graph: CompactGraph) {
        var order = [Int](repeating: -1, count: nodeCount)
        var (low, next, visitedCount) = (order, graph.starts, 0)
        var separatedChildren = [Int](repeating: 0, count: nodeCount)
        for root in 0..<nodeCount where order[root] < 0 {
            var path = [root]
            (order[root], low[root]) = (visitedCount, visitedCount)
            visitedCount += 1
            // A root is a cut vertex only if it has two children.
            separatedChildren[root] = -1
            while let node = path.last {
                let parent = path.count > 1 ? path[path.count - 2] : -1
                if next[node] < graph.starts[node + 1] {
                    let other = Int(graph.targets[next[node]])
                    next[node] += 1
                    if order[other] < 0 {
                        (order[other], low[other]) = (visitedCount, visitedCount)
                        visitedCount += 1
                        path.append(other)
                    } else if other != parent {
                        low[node] = min(low[node], order[other])
                    }
                    continue
                }
                path.removeLast()
                guard parent >= 0 else { continue }
                low[parent] = min(low[parent], low[node])
                if low[node] >= order[parent] { separatedChildren[parent] += 1 }
                if low[node] > order[parent] {
                    bridges.append(
                        Bridge(first: NodeID(min(node, parent)), second: NodeID(max(node, parent))))
                }
            }
            componentSizes.append(visitedCount - order[root])
        }
        cutVertices = (0..<nodeCount).filter { separatedChildren[$0] > 0 }.map(NodeID.init)
        bridges.sort { ($0.first, $0.second) < ($1.first, $1.second) }
    }
}
