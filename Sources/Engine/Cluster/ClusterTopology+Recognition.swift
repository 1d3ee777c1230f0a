/// Recognizing a topology from its links.
///
/// Nodes may choose their own links. These functions find a `ClusterTopology` for such links, so
/// that they can be drawn in a fitting layout. `linked[i]` is the set of the other nodes that share
/// a link with node i, in either direction.
extension ClusterTopology {
    /// Returns the built-in topology that has these links, ignoring directions; nil if there is
    /// none.
    static func builtInTopology(by linked: [NodeSet]) -> ClusterTopology? {
        let nodeCount = linked.count

        // `all` lists only the trees with two to four children per node. If the links form another
        // tree, its root `n0` has one link for each child, which tells which tree to try.
        var candidates = all
        if let root = linked.first, let tree = named("tree\(root.count)") {
            candidates.append(tree)
        }

        return candidates.first { topology in
            guard topology.nodeCounts.contains(nodeCount) else { return false }

            // Check node 0 first, which can rule a candidate out without building its whole graph.
            // A self-loop is ignored, since `linked` has none.
            let fitsFirstNode = topology.neighbors(of: 0, nodeCount: nodeCount).allSatisfy {
                $0.index == 0 || linked[0].contains($0)
            }
            return fitsFirstNode && topology.neighbors(nodeCount: nodeCount).undirected == linked
        }
    }

    /// Returns the graph of `linked` if it is a spanning tree; otherwise nil.
    static func spanningTree(_ linked: [NodeSet]) -> ClusterTopology? {
        // A graph is a tree if it has n - 1 links and is connected. `linked` lists each link at
        // both of its ends.
        let linkEndCount = linked.reduce(0) { $0 + $1.count }
        guard linkEndCount == 2 * (linked.count - 1) else { return nil }

        let neighbors = linked.map(Array.init)
        var search = BreadthFirstSearch(neighbors)
        guard search.run(from: NodeID(0)).isComplete else { return nil }
        return ClusterTopology(TopologyGraph(neighbors: neighbors), name: "tree")
    }
}

extension [[NodeID]] {
    /// These neighbour lists without directions and self-loops: entry i holds the other nodes that
    /// node i sends to or receives from.
    var undirected: [NodeSet] {
        var linked = [NodeSet](repeating: NodeSet(), count: count)
        for (index, destinations) in enumerated() {
            for destination in destinations where destination.index != index {
                linked[index].insert(destination)
                linked[destination.index].insert(NodeID(index))
            }
        }
        return linked
    }
}
