/// A topology as data: adjacency lists, and optionally names, labels and positions.
package struct TopologyGraph: Hashable, Sendable {
    /// A position in any unit, with y growing upwards, as in Graphviz and on a map.
    package struct Position: Hashable, Sendable {
        package var x: Double
        package var y: Double

        package init(x: Double, y: Double) {
            self.x = x
            self.y = y
        }
    }

    /// Entry i holds the nodes that node i sends to. An undirected link is in both lists.
    package var neighbors: [[NodeID]]
    /// Entry i is the unique name of node i; empty if the nodes are called `n0`, `n1` ….
    package var names: [String]
    /// Entry i is the label of node i, which need not be unique; empty if no node has a label.
    package var labels: [String?]
    /// Entry i is the position of node i; empty if no node has a position.
    package var positions: [Position?]

    package init(
        neighbors: [[NodeID]], names: [String] = [], labels: [String?] = [],
        positions: [Position?] = []
    ) {
        self.neighbors = neighbors
        self.names = names
        self.labels = labels
        self.positions = positions
    }

    package var nodeCount: Int { neighbors.count }
}

// MARK: Edits

extension TopologyGraph {
    /// Applies `edits` in order. An edit that names a node beyond the last node is ignored.
    ///
    /// The removal of nodes is put off until all other edits are done, because it renumbers the
    /// remaining nodes, and the edits refer to nodes by numbers that do not change.
    mutating func apply(_ edits: [TopologyEdit]) {
        var removed = NodeSet()
        for edit in edits {
            guard edit.namesOnlyNodes(below: nodeCount) else { continue }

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

    /// Adds a node without links. If the nodes have names, the new node 7 is called `n7` or, if
    /// that name is taken, `n8`, and so on.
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

    /// Removes nodes with their links, and renumbers the others without gaps. The remaining nodes
    /// keep their names: once `n1` is removed, the node at index 1 is called `n2`.
    private mutating func remove(_ removed: NodeSet) {
        let keptIndices = neighbors.indices.filter { !removed.contains(NodeID($0)) }
        // Entry i is the new identifier of node i; nil if the node is removed.
        var newIDs = [NodeID?](repeating: nil, count: nodeCount)
        for (newIndex, oldIndex) in keptIndices.enumerated() { newIDs[oldIndex] = NodeID(newIndex) }

        let old = self
        neighbors = keptIndices.map { old.neighbors[$0].compactMap { newIDs[$0.index] } }
        names = keptIndices.map { old.names.isEmpty ? "n\($0)" : old.names[$0] }
        if !labels.isEmpty { labels = keptIndices.map { old.labels[$0] } }
        if !positions.isEmpty { positions = keptIndices.map { old.positions[$0] } }

        // `names`, `labels` and `positions` must be empty if only defaults are left in them.
        removeDefaults()
    }
}
