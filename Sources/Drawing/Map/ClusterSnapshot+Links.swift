package import Engine

/// The links that the map draws for a snapshot.
///
/// The snapshot's `overlay` is a topology, usually the one that the user has set, and `neighbors`
/// has its adjacency lists. But a protocol may send values over other links, and may *report* those
/// in its `protocolState`.
///
/// If the links that a protocol file uses form a known topology, such as a ring, that
/// `observedOverlay` replaces the user's in `overlay`.
extension ClusterSnapshot {
    // MARK: The links on the map

    /// The topology whose layout the map has.
    package var drawnOverlay: Overlay { isDrawnAroundHub ? .star : overlay }

    /// The adjacency lists of the links on the map: those that the protocol reports, or else those
    /// of `overlay`.
    var mapLinks: [[NodeID]] { protocolState.links ?? neighbors }

    /// True if the protocol has named a node, such as its hub, around which to draw a star.
    private var isDrawnAroundHub: Bool { protocolState.center != nil }

    /// True if the map draws links. It draws none for a protocol that picks peers at random, for
    /// example.
    package var showsLinks: Bool { isDrawnAroundHub || valuesFollowKnownLinks }

    /// True if values follow the links of `overlay`, or those that a protocol file reports.
    private var valuesFollowKnownLinks: Bool {
        switch scenario.broadcastProtocol.routing {
        case .scenarioTopology:
            // A built-in protocol such as flood keeps to `overlay`, but a file need not.
            return runsProtocolFile ? areLinksOfFileKnown : true
        case .fixedTopology(let protocolsTopology):
            // For example, `hub` sends over a star, even if the user has set a grid.
            return overlay == protocolsTopology
        case .random:
            return false
        }
    }

    /// True if values follow neither the links of `overlay` nor any that a protocol file reports.
    package var valuesIgnoreOverlayLinks: Bool { !valuesFollowKnownLinks }

    // MARK: Protocol files

    /// True if a file defines the protocol. Its nodes may send to any node, at any time.
    package var runsProtocolFile: Bool { scenario.broadcastProtocol.traits.file != nil }

    /// True if a file defines the protocol, and its nodes report the links that they have chosen.
    package var protocolFileReportsLinks: Bool { runsProtocolFile && protocolState.links != nil }

    /// True if the map can tell which links the protocol file uses.
    private var areLinksOfFileKnown: Bool {
        let readsItsNeighbors = !ignoresTopology
        let linksFormKnownTopology = observedOverlay != nil
        return readsItsNeighbors || protocolFileReportsLinks || linksFormKnownTopology
    }

    /// True if a protocol file reports links that do not form any known topology. The map then
    /// expects them to change at any time.
    package var hasVolatileLinks: Bool { protocolFileReportsLinks && observedOverlay == nil }

    /// Returns true if a protocol file reports its links and `node` is down, so that any reported
    /// link to that node is dead.
    func isCrashedPeer(_ node: NodeID) -> Bool {
        protocolFileReportsLinks && nodeStates[node.index] == .down
    }

    // MARK: The topology

    /// True if the topology is a complete graph so large that `neighbors` has only empty lists.
    package var hasImplicitLinks: Bool {
        overlay.isImplicitCompleteGraph(nodeCount: neighbors.count)
    }

    /// True if setting another topology cannot change how values spread. Values may still follow
    /// the present one: plain `hub` follows a star that the user has set, but would keep to its
    /// star on a grid too.
    package var isTopologyUnused: Bool { !scenario.broadcastProtocol.usesTopology }
}
