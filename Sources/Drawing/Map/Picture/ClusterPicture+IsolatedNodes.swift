import Engine

/// The nodes that a cut separates from most of their group or, without groups, from the largest
/// part of the cluster.
///
/// A *cut* is a set of blocked links, such as a partition. A *side* is one of the parts into which
/// it divides the cluster. A *group* is a set of nodes in one frame, such as a data centre.
extension ClusterPicture {
    /// Returns the nodes that get a mark because a cut isolates them.
    static func isolatedNodes(
        in snapshot: ClusterSnapshot, _ layout: ClusterLayout, _ plan: LinkPlan
    ) -> NodeSet {
        // Entry i is the number of node i's side. In an undivided cluster, all are 0.
        let sides = snapshot.sides
        let isDivided = sides.contains { $0 > 0 }
        guard isDivided else { return NodeSet() }

        if let groups = layout.groups?.groups { return minorities(in: groups, sides: sides) }

        // If all links are drawn, the cut links are marked instead of the nodes.
        let drawsAllLinks =
            snapshot.showsLinks && !snapshot.showsLinksOfOneNodeOnly && !plan.omitsLinks
        return drawsAllLinks ? NodeSet() : nodesOutsideLargestSide(sides)
    }

    /// Returns the nodes that are on the same side as less than half of their group. If a cut
    /// splits a group of five into three and two, those are the two.
    private static func minorities(in groups: [GroupLayout.Group], sides: [Int]) -> NodeSet {
        let nodes = groups.flatMap { group in
            let parts = Dictionary(grouping: group.nodes) { sides[$0.index] }.values
            return parts.filter { 2 * $0.count < group.nodes.count }.joined()
        }
        return NodeSet(nodes)
    }

    private static func nodesOutsideLargestSide(_ sides: [Int]) -> NodeSet {
        // Among sides of equal size, the one with the lowest number counts as the largest.
        let sizeOfSide = Dictionary(grouping: sides) { $0 }.mapValues(\.count)
        let largest = sizeOfSide.max { one, other in
            one.value == other.value ? one.key > other.key : one.value < other.value
        }
        return NodeSet(sides.indices.filter { sides[$0] != largest?.key }.map(NodeID.init))
    }
}
