/// Finding the topology that some links form.
extension Overlay {
    /// Returns the built-in topology in which node i is linked to `linked[i]`, in either direction;
    /// nil if there is none.
    static func formed(by linked: [NodeSet]) -> Overlay? {
        let nodeCount = linked.count
        let widerTree = linked.first.flatMap { named("tree\($0.count)") }
        return (all + [widerTree].compactMap(\.self)).first { overlay in
            guard overlay.nodeCounts.contains(nodeCount) else { return false }
            // Most candidates fail at the first node, without their graph being built.
            let fitsFirstNode = overlay.neighbors(of: 0, nodeCount: nodeCount).allSatisfy {
                $0.index == 0 || linked[0].contains($0)
            }
            return fitsFirstNode && overlay.neighbors(nodeCount: nodeCount).undirected == linked
        }
    }

    /// Returns the graph of `linked` if it is a spanning tree; otherwise nil.
    static func spanningTree(_ linked: [NodeSet]) -> Overlay? {
        guard linked.reduce(0, { $0 + $1.count }) == 2 * (linked.count - 1) else { return nil }
        let neighbors = linked.map(Array.init)
        var search = BreadthFirstSearch(neighbors)
        guard search.run(from: NodeID(0)).isComplete else { return nil }
        return Overlay(TopologyGraph(neighbors: neighbors), name: "tree")
    }
}

extension [[NodeID]] {
    /// For adjacency lists, the other nodes to which each node is linked in either direction.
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
