package import Engine

/// Facts about protocols whose nodes choose the peers to which they send values: GossipSub
/// (`hasMesh`), and some protocol files (`protocolFileReportsLinks`).
extension ClusterSnapshot {
    /// True if each node pushes values to a mesh among its neighbours.
    package var hasMesh: Bool { scenario.broadcastProtocol.traits.sending.hasMesh }

    /// True if the nodes choose their peers, and the links are too dense to draw them all, so that
    /// the map has only those of the selected node. O(nodes).
    package var showsLinksOfOneNodeOnly: Bool {
        guard hasMesh || protocolFileReportsLinks else { return false }
        // A huge complete graph is dense, although its links are not listed in `neighbors`.
        if hasMesh && hasImplicitLinks { return true }

        // The mean number of links per node that is still drawn in full: 5 for GossipSub, and 6 for
        // a protocol file. Six links per node among 25 nodes are already unreadable.
        let maxMeanDegree = hasMesh ? 5 : 6
        let degreeSum = neighbors.reduce(0) { $0 + $1.count }
        return degreeSum > maxMeanDegree * neighbors.count
    }

    /// Returns the other nodes to which `node` has links, except for those in `mesh`.
    package func neighbors(of node: NodeID, outside mesh: [NodeID]) -> [NodeID] {
        let excluded = NodeSet(mesh + [node])
        return neighbors[node.index].filter { !excluded.contains($0) }
    }
}
