package import Engine

/// The links that the user's edits have added to a topology.
///
/// Removing a node lowers the IDs of the later nodes, so edits name nodes by "edit numbers", which
/// never change. After n1 is removed from four nodes:
///
/// ```
/// edit number   0    1    2    3
/// present ID    n0   -    n1   n2
/// ```
extension ClusterTopology {
    /// The arcs that edits have added, between the nodes' present IDs. The set still includes an
    /// arc whose link a later edit has taken away.
    var addedArcs: Set<LinkPlan.Arc> {
        var arcs: Set<LinkPlan.Arc> = []
        for case .link(let one, let other, let isOneWay) in edits {
            guard let source = presentNode(withEditNumber: one),
                let destination = presentNode(withEditNumber: other)
            else { continue }
            arcs.insert(LinkPlan.Arc(source.index, destination.index))
            if !isOneWay { arcs.insert(LinkPlan.Arc(destination.index, source.index)) }
        }
        return arcs
    }

    /// Returns true if an edit has added a link between the nodes, in either direction.
    package func hasAddedLink(between one: NodeID, and other: NodeID) -> Bool {
        !addedArcs.isDisjoint(with: [
            LinkPlan.Arc(one.index, other.index), LinkPlan.Arc(other.index, one.index),
        ])
    }

    /// Returns the present ID of the node with this edit number; nil if it has been removed.
    private func presentNode(withEditNumber number: Int) -> NodeID? {
        // A removed node yields the ID of its successor: above, 1 yields n1, whose number is 2.
        let candidate = node(withEditNumber: number)
        return editNumber(of: candidate) == number ? candidate : nil
    }
}
