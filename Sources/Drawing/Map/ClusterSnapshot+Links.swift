package import Engine

/// The links that the map draws for a snapshot.
///
/// The snapshot's `topology` is a topology, usually the one that the user has set, and `neighbors`
/// has its adjacency lists. But a protocol may send values over other links, and may *report* those
/// in its `protocolState`.
///
/// If the links that a protocol file uses form a known topology, such as a ring, that
/// `observedTopology` replaces the user's in `topology`.
extension ClusterSnapshot {
    // MARK: The links on the map

    package var drawnTopology: ClusterTopology { isDrawnAroundHub ? .star : topology }

    /// The adjacency lists of the links on the map: those that the protocol reports, or else those
    /// of `topology`.
    var mapLinks: [[NodeID]] { protocolState.links ?? neighbors }

    /// True if the protocol has named a node, such as its hub, around which to draw a star.
    private var isDrawnAroundHub: Bool { protocolState.center != nil }

    /// True if the map draws links. It draws none for a protocol that picks peers at random, for
    /// example.
    package var showsLinks: Bool { isDrawnAroundHub || valuesFollowKnownLinks }

    /// True if values follow the links of `topology`, or those that a protocol file reports.
    private var valuesFollowKnownLinks: Bool {
        switch scenario.broadcastProtocol.routing {
        case .scenarioTopology:
            // A built-in protocol such as flood keeps to `topology`, but a file need not.
            return runsProtocolFile ? areLinksOfFileKnown : true
        case .fixedTopology(let protocolsTopology):
            // For example, `hub` sends over a star, even if the user has set a grid.
            return topology == protocolsTopology
        case .random:
            return false
        }
    }

    /// True if values follow neither the links of `topology` nor any that a protocol file reports.
    package var valuesIgnoreTopology: Bool { !valuesFollowKnownLinks }

    // MARK: Protocol files

    /// True if a file defines the protocol. Its nodes may send to any node, at any time.
    package var runsProtocolFile: Bool { scenario.broadcastProtocol.traits.file != nil }

    /// True if a file defines the protocol, and its nodes report the links that they have chosen.
    package var protocolFileReportsLinks: Bool { runsProtocolFile && protocolState.links != nil }

    /// True if the map can tell which links the protocol file uses.
    private var areLinksOfFileKnown: Bool {
        let readsItsNeighbors = !ignoresTopology
        let linksFormKnownTopology = observedTopology != nil
        return readsItsNeighbors || protocolFileReportsLinks || linksFormKnownTopology
    }

    /// True if a protocol file reports links that do not form any known topology. The map then
    /// expects them to change at any time.
    package var hasVolatileLinks: Bool { protocolFileReportsLinks && observedTopology == nil }

    /// Returns true if a protocol file reports its links and `node` is down, so that any reported
    /// link to that node is dead.
    func isCrashedPeer(_ node: NodeID) -> Bool {
        protocolFileReportsLinks && nodeStates[node.index] == .down
    }

    // MARK: The topology

    /// True if the topology is a complete graph so large that `neighbors` has only empty lists.
    package var hasImplicitLinks: Bool {
        topology.isImplicitCompleteGraph(nodeCount: neighbors.count)
    }

    /// True if setting another topology cannot change how values spread. Values may still follow
    /// the present one: plain `hub` follows a star that the user has set, but would keep to its
    /// star on a grid too.
    package var isTopologyUnused: Bool { !scenario.broadcastProtocol.usesTopology }

    // MARK: Trees

    /// The number of nodes in the smallest tree whose hops are too many to be counted by eye.
    private static let smallestLargeTree = 64

    /// True if values follow the links of a tree, which may be the `heap`, and the user has neither
    /// added nor removed nodes.
    var isTreeTopology: Bool {
        let topology = drawnTopology
        guard case .tree = topology.base.outline, showsLinks else { return false }

        // If the user has added or removed nodes, `baseNodeCount` is the size before that.
        return (topology.baseNodeCount ?? neighbors.count) == neighbors.count
    }

    /// True if values are broadcast over a large tree, and there is no latency map.
    package var isLargeTreeTopology: Bool {
        guard neighbors.count >= Self.smallestLargeTree, isTreeTopology else { return false }
        guard hasSpreadingWorkload, scenario.network.latencyMap == nil else { return false }

        // A protocol with a goal, such as push-sum, computes a result and spreads no values.
        return scenario.broadcastProtocol.traits.goal == nil
    }

    // MARK: Chosen peers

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

    package func neighbors(of node: NodeID, outside mesh: [NodeID]) -> [NodeID] {
        let excluded = NodeSet(mesh + [node])
        return neighbors[node.index].filter { !excluded.contains($0) }
    }
}
