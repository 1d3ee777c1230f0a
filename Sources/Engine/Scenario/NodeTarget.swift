/// The nodes that a crash or a pause affects: named nodes, or a number of random nodes.
///
/// The random targets are those of Jepsen. Their nodes are drawn when the fault starts. Below, n is
/// the number of nodes in the cluster.
public enum NodeTarget: Hashable, Sendable {
    /// These nodes.
    case nodes(NodeGroup)
    /// A random non-empty subset; every size from 1 to n is equally likely.
    case subset
    /// One random node.
    case one
    /// Random nodes: as many as possible, but fewer than a third.
    case minorityThird
    /// floor(n/2) random nodes.
    case minority
    /// floor(n/2) + 1 random nodes.
    case majority

    /// The targets among which the `Nemesis` chooses for a random fault, as in Jepsen.
    static let nemesisChoices: [NodeTarget] = [
        .subset, .one, .minorityThird, .minority, .majority, .nodes(.everyone),
    ]
}

extension NodeTarget: CustomStringConvertible {
    /// The target as users write it: the nodes, or `subset`, `one`, `minority-third`, `minority`,
    /// `majority`.
    public var description: String {
        switch self {
        case .nodes(let group): "\(group)"
        case .subset: "subset"
        case .one: "one"
        case .minorityThird: "minority-third"
        case .minority: "minority"
        case .majority: "majority"
        }
    }
}

extension NodeTarget {
    /// Returns the affected nodes in a cluster of `nodeCount`. Named nodes need no random numbers.
    ///
    /// The counts follow Jepsen's `db-nodes`, which takes the nodes from the shuffled cluster. The
    /// result is empty for `minority` with one node, and for `minorityThird` with up to three.
    func draw(nodeCount: Int, random: inout RandomStream) -> NodeGroup {
        if case .nodes(let group) = self { return group }

        var nodes = (0..<nodeCount).map(NodeID.init)
        random.shuffle(&nodes)

        let count =
            switch self {
            case .nodes: nodeCount  // Not reached: named nodes were returned above.
            case .subset: 1 + random.integer(below: nodeCount)
            case .one: 1
            case .minorityThird: (nodeCount - 1) / 3
            case .minority: nodeCount / 2
            case .majority: nodeCount / 2 + 1
            }
        return .nodes(NodeSet(nodes.prefix(count)))
    }
}
