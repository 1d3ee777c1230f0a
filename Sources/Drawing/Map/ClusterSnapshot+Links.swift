package import Engine

/// The links that the map draws for a snapshot.
///
/// An `Overlay` is a topology. The user sets one in the scenario. But a "protocol file", a protocol
/// that the user has written, may send wherever it likes. So may real nodes, which are external
/// programs. The engine therefore watches the links that they use. If these form another topology
/// that it knows, such as a star, that is the `observedOverlay`.
///
/// ```
/// topology       its adjacency lists   meaning
/// overlay        neighbors             the observed topology, or else the user's
/// drawnOverlay   drawnLinks            the same, unless the protocol reports a hub or links
/// ```
///
/// The flags with similar names answer different questions:
///
/// ```
/// hasChosenLinks     Does a protocol file report its own links?
/// hasVolatileLinks   Does it report links that form no known topology?
/// ignoresTopology    Do the nodes disregard the neighbours that they were given?
/// ignoresLinks       Would the links of `overlay` mislead, if the map drew them?
/// showsLinks         Does the map draw any links?
/// isTopologyUnused   Is the topology in the settings without effect?
/// ```
extension ClusterSnapshot {
    /// True if the topology is a complete graph so large that `neighbors` has only empty lists.
    package var hasImplicitLinks: Bool {
        overlay.isImplicitCompleteGraph(nodeCount: neighbors.count)
    }

    /// True if a file defines the protocol. Its nodes may send to any node, at any time.
    package var runsProtocolFile: Bool { scenario.broadcastProtocol.traits.file != nil }

    /// True if the nodes of a protocol file report the peers that they have chosen.
    package var hasChosenLinks: Bool { runsProtocolFile && protocolState.links != nil }

    /// Returns true if `node` is down in a cluster whose nodes choose their own peers. Any node
    /// that still lists it as a peer then has a dead link.
    func isCrashedPeer(_ node: NodeID) -> Bool { hasChosenLinks && nodeStates[node.index] == .down }

    /// True if the map must leave out the links of `overlay`, because values do not follow them.
    /// False if reported or observed links of a protocol file replace them anyway.
    package var ignoresLinks: Bool {
        switch scenario.broadcastProtocol.routing {
        case .scenarioTopology:
            // The protocol is given the user's topology, and a built-in protocol follows it. Real
            // nodes may not, but their `neighbors` then hold the links that they do use.
            guard runsProtocolFile else { return false }

            // A file may never read the neighbours that it is given. That misleads only if the map
            // has no better links to put in their place: neither reported nor observed ones.
            let neverReadsNeighbors = ignoresTopology
            return neverReadsNeighbors && !hasChosenLinks && observedOverlay == nil
        case .fixedTopology(let protocolsTopology):
            // For example, `hub` always sends over a star. Its values follow `overlay` if the user
            // happens to have set a star too, but not if the user has set a grid.
            return overlay != protocolsTopology
        case .random:
            return true
        }
    }

    /// True if changing the topology in the settings would have no effect on simulated nodes.
    package var isTopologyUnused: Bool { !scenario.broadcastProtocol.usesTopology }

    /// True if the nodes of a protocol file choose their links, and these do not form any known
    /// topology. The map then expects them to change at any time.
    package var hasVolatileLinks: Bool { hasChosenLinks && observedOverlay == nil }

    /// True if the protocol has named a node, such as its hub, around which to draw a star.
    private var isDrawnAroundHub: Bool { protocolState.center != nil }

    /// The topology whose layout the map has.
    package var drawnOverlay: Overlay { isDrawnAroundHub ? .star : overlay }

    /// The adjacency lists of the links on the map: those that the protocol reports, if any. For
    /// `hub` on a grid, these are the links of its star, while `neighbors` has those of the grid.
    var drawnLinks: [[NodeID]] { protocolState.links ?? neighbors }

    /// True if the map has links. `hub` on a grid ignores the grid's links, but still shows links,
    /// because the map draws the hub's star in place of the grid.
    package var showsLinks: Bool { !ignoresLinks || isDrawnAroundHub }
}
