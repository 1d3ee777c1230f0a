/// Building the links of a topology: first those of its `source`, which is a built-in topology, a
/// generator or a given graph, and then the changes that its `edits` make.
extension Overlay {
    /// Returns the graph for `nodeCount` nodes, with its names and positions. O(links).
    ///
    /// `nodeCount` is ignored if the topology has a fixed size, its `baseNodeCount`.
    package func graph(nodeCount: Int) -> TopologyGraph {
        precondition(nodeCount > 0, "a cluster needs at least one node, not \(nodeCount)")
        let count = baseNodeCount ?? nodeCount

        var graph: TopologyGraph
        switch source {
        case .builtIn(let topology):
            graph = TopologyGraph(
                neighbors: (0..<count).map { topology.neighbors(of: $0, nodeCount: count) })
        case .generator(let generator, let arguments):
            // The streams from index 0 on belong to the nodes, so the graph takes index -1.
            var random = RandomStream(seed: seed, purpose: .node, index: -1)
            graph = generator.generate(count, arguments, &random)
        case .graph(let given): graph = given.graph
        }

        graph.apply(edits)
        return graph
    }

    /// Returns the neighbour lists for `nodeCount` nodes: entry i holds the nodes that node i sends
    /// to. O(links).
    package func neighbors(nodeCount: Int) -> [[NodeID]] { graph(nodeCount: nodeCount).neighbors }

    /// Returns the nodes that node `index` of `nodeCount` sends to. This builds the whole graph
    /// unless it is an unedited built-in, so use `neighbors(nodeCount:)` for several nodes.
    package func neighbors(of index: Int, nodeCount: Int) -> [NodeID] {
        if let uneditedBuiltIn { return uneditedBuiltIn.neighbors(of: index, nodeCount: nodeCount) }
        return neighbors(nodeCount: nodeCount)[index]
    }

    /// The built-in topology; nil if there are edits, or if the source is of another kind.
    var uneditedBuiltIn: BuiltInTopology? {
        if case .builtIn(let topology) = source, edits.isEmpty { topology } else { nil }
    }

    /// True if neither the source nor an edit is directed, so that every link goes both ways.
    package var isUndirected: Bool { source.isUndirected && !edits.contains(where: \.isOneWay) }

    /// True if this is an unedited line, star or tree, which has exactly one path between any two
    /// nodes. Other topologies are not examined, and count as false.
    package var isTree: Bool {
        // `heap` is drawn as a tree too, but its links are directed, and form cycles.
        switch outline {
        case .line, .star, .tree: isUndirected && edits.isEmpty
        case .square, .circle, .free: false
        }
    }

    /// Returns the largest number of hops from one node to another; nil if some node cannot reach
    /// another. O(n (n + links)).
    package func diameter(nodeCount: Int) -> Int? {
        TopologyGraph(neighbors: neighbors(nodeCount: nodeCount)).hopStatistics(stepLimit: .max)?
            .diameter
    }
}
