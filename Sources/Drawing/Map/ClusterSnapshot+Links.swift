package import Engine

/// The links that the map draws for a snapshot.
///
/// The snapshot's `overlay` is a topology, usually the one that the user has set, and `neighbors`
/// has its adjacency lists. But not every protocol sends values over those links. On a grid:
///
/// ```
/// protocol                                 links on the map
/// flood                                    the grid
/// hub, which brings its own topology       its star, which it reports
/// one that picks peers at random           none
/// a file that reports its links            the reported links
/// a file that never reads its neighbours   none, unless its links in use form a known topology
/// ```
///
/// A *file* is a protocol file, which the user has written. If its links form a known topology,
/// such as a ring, that is the `observedOverlay`, and takes the place of the user's in `overlay`.
extension ClusterSnapshot {
    // MARK: The links on the map

    /// The topology whose layout the map has.
    package var drawnOverlay: Overlay { isDrawnAroundHub ? .star : overlay }

    /// The adjacency lists of the links on the map: those that the protocol reports, or else those
    /// of `overlay`.
    var mapLinks: [[NodeID]] { protocolState.links ?? neighbors }

    /// True if the map has links: those of `overlay` if values follow them, or a hub's star.
    package var showsLinks: Bool { !valuesIgnoreOverlayLinks || isDrawnAroundHub }

    /// True if the protocol has named a node, such as its hub, around which to draw a star.
    private var isDrawnAroundHub: Bool { protocolState.center != nil }

    /// True if values do not follow the links of `overlay`.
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

    /// True if the protocol file sends over links of its own that the map knows nothing about.
    private var fileUsesUnknownLinks: Bool {
        let neverReadsNeighbors = ignoresTopology
        let linksFormKnownTopology = observedOverlay != nil
        return neverReadsNeighbors && !protocolFileReportsLinks && !linksFormKnownTopology
    }

    // MARK: Protocol files

    /// True if a file defines the protocol. Its nodes may send to any node, at any time.
    package var runsProtocolFile: Bool { scenario.broadcastProtocol.traits.file != nil }

    /// True if a file defines the protocol, and its nodes report the links that they have chosen.
    package var protocolFileReportsLinks: Bool { runsProtocolFile && protocolState.links != nil }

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

    /// True if the scenario's protocol spreads values in the same way on any topology.
    package var isTopologyUnused: Bool { !scenario.broadcastProtocol.usesTopology }
}
