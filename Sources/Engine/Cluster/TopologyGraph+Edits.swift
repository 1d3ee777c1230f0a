/// Carrying out the edits of a topology on its graph.
extension TopologyGraph {
    /// Applies `edits`. Edits of nodes that do not exist are ignored.
    ///
    /// Nodes are removed only at the end, because that renumbers the others, and the edits refer to
    /// nodes by numbers that do not change.
    mutating func apply(_ edits: [TopologyEdit]) {
        var removed = NodeSet()
        for edit in edits where edit.highestNumber < nodeCount {
            switch edit {
            case .link(let one, let other, let isOneWay):
                insertArc(from: one, to: NodeID(other))
                if !isOneWay { insertArc(from: other, to: NodeID(one)) }
            case .unlink(let one, let other, let isOneWay):
                neighbors[one].removeAll { $0.index == other }
                if !isOneWay { neighbors[other].removeAll { $0.index == one } }
            case .addNode: appendNode()
            case .removeNode(let node): removed.insert(NodeID(node))
            }
        }
        if !removed.isEmpty { remove(removed) }
    }

    /// Adds a link in one direction, unless it exists. An ascending list stays ascending.
    private mutating func insertArc(from index: Int, to node: NodeID) {
        guard !neighbors[index].contains(node) else { return }
        let position = neighbors[index].firstIndex { $0 > node } ?? neighbors[index].count
        neighbors[index].insert(node, at: position)
    }

    /// Adds a node without links. If the nodes have names, it gets the first free default name from
    /// its own number on.
    private mutating func appendNode() {
        if !names.isEmpty {
            var number = nodeCount
            while names.contains("n\(number)") { number += 1 }
            names.append("n\(number)")
        }
        if !labels.isEmpty { labels.append(nil) }
        if !positions.isEmpty { positions.append(nil) }
        neighbors.append([])
    }

    /// Removes nodes with their links, and renumbers the others without gaps. These keep their
    /// names: without `n1`, node 1 is called `n2`.
    private mutating func remove(_ removed: NodeSet) {
        let kept = neighbors.indices.filter { !removed.contains(NodeID($0)) }
        var renumbered = [NodeID?](repeating: nil, count: nodeCount)
        for (new, old) in kept.enumerated() { renumbered[old] = NodeID(new) }

        let old = self
        neighbors = kept.map { old.neighbors[$0].compactMap { renumbered[$0.index] } }
        names = kept.map { old.names.isEmpty ? "n\($0)" : old.names[$0] }
        if !labels.isEmpty { labels = kept.map { old.labels[$0] } }
        if !positions.isEmpty { positions = kept.map { old.positions[$0] } }
        removeDefaults()
    }
}
