package import Engine

/// The links that the map draws for a snapshot.
///
/// An `Overlay` is a topology. The snapshot's `overlay`, whose adjacency lists are `neighbors`, is
/// usually the one that the user has set, and the map draws it. But values may take other ways:
///
/// - A built-in protocol may bring its own topology, as `hub` does, or pick peers at random.
/// - A *protocol file*, which the user has written, may send anywhere, and may report its links.
///   If the links in use form a known topology, this `observedOverlay` becomes the `overlay`.
///
/// The properties here decide whether the map then draws other links, or none.
extension ClusterSnapshot {
    /// True if the topology is a complete graph so large that `neighbors` has only empty lists.
    package var hasImplicitLinks: Bool {
        overlay.isImplicitCompleteGraph(nodeCount: neighbors.count)
    }

    /// True if changing the topology in the settings would have no effect on simulated nodes.
    package var isTopologyUnused: Bool { !scenario.broadcastProtocol.usesTopology }

    // MARK: Protocol files

    /// True if a file defines the protocol. Its nodes may send to any node, at any time.
    package var runsProtocolFile: Bool { scenario.broadcastProtocol.traits.file != nil }

    /// True if the nodes of a protocol file report the peers that they have chosen.
    package var protocolFileReportsLinks: Bool { runsProtocolFile && protocolState.links != nil }

    /// True if the nodes of a protocol file choose their links, and these do not form any known
    /// topology. The map then expects them to change at any time.
    package var hasVolatileLinks: Bool { protocolFileReportsLinks && observedOverlay == nil }

    /// Returns true if `node` is down in a cluster whose nodes choose their own peers. Any node
    /// that still lists it as a peer then has a dead link.
    func isCrashedPeer(_ node: NodeID) -> Bool {
        protocolFileReportsLinks && nodeStates[node.index] == .down
    }

    // MARK: The links on the map

    /// True if the map must leave out the links of `overlay`, because values do not follow them.
    package var valuesIgnoreOverlayLinks: Bool {
        switch scenario.broadcastProtocol.routing {
        case .scenarioTopology:
            return runsProtocolFile && fileUsesUnknownLinks
        case .fixedTopology(let protocolsTopology):
            // For example, `hub` sends over a star, even if the user has set a grid.
            return overlay != protocolsTopology
        case .random:
            return true
        }
    }

    /// True if the protocol file never reads its neighbours, and the links that it uses instead are
    /// neither reported nor observed.
    private var fileUsesUnknownLinks: Bool {
        ignoresTopology && !protocolFileReportsLinks && observedOverlay == nil
    }

    /// True if the protocol has named a node, such as its hub, around which to draw a star.
    private var isDrawnAroundHub: Bool { protocolState.center != nil }

    /// The topology whose layout the map has.
    package var drawnOverlay: Overlay { isDrawnAroundHub ? .star : overlay }

    /// The adjacency lists of the links on the map: those that the protocol reports, if any. For
    /// `hub` on a grid, these are the links of its star, while `neighbors` has those of the grid.
    var mapLinks: [[NodeID]] { protocolState.links ?? neighbors }

    /// True if the map has links. `hub` on a grid ignores the grid's links, but still shows links,
    /// because the map draws the hub's star in place of the grid.
    package var showsLinks: Bool { !valuesIgnoreOverlayLinks || isDrawnAroundHub }
}
