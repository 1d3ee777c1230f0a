/// A group of nodes named by a user: all nodes, or a set of them.
public enum NodeGroup: Hashable, Sendable {
    /// All nodes of the cluster, however large it is.
    case everyone
    /// These nodes.
    case nodes(NodeSet)

    /// True if `node` is in the group.
    public func contains(_ node: NodeID) -> Bool {
        switch self {
        case .everyone: true
        case .nodes(let nodes): nodes.contains(node)
        }
    }

    var isEmpty: Bool {
        if case .nodes(let nodes) = self { nodes.isEmpty } else { false }
    }

    /// Returns the nodes of the group in a cluster of `nodeCount` nodes. The group must not name a
    /// node outside that cluster.
    package func nodes(nodeCount: Int) -> NodeSet {
        switch self {
        case .everyone:
            return NodeSet(BitSet(below: nodeCount))
        case .nodes(let nodes):
            let unknown = nodes.filter { $0.index >= nodeCount }
            precondition(unknown.isEmpty, "\(unknown) are not in a cluster of \(nodeCount) nodes")
            return nodes
        }
    }
}

extension NodeGroup: CustomStringConvertible {
    /// The group as users write it: `n0-n4,n7`, or `*` for all nodes.
    public var description: String {
        guard case .nodes(let nodes) = self else { return "*" }

        var ranges: [(first: NodeID, last: NodeID)] = []
        for node in nodes {
            if let range = ranges.last, range.last.index + 1 == node.index {
                ranges[ranges.count - 1].last = node
            } else {
                ranges.append((node, node))
            }
        }

        return ranges.map { $0.first == $0.last ? "\($0.first)" : "\($0.first)-\($0.last)" }
            .joined(separator: ",")
    }
}
