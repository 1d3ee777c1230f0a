import Engine

/// The parts of the map that show the selected node's *mesh*: the peers that it has chosen to send
/// values to. Nodes choose peers in GossipSub, and in some protocol files. This code calls the
/// choice a mesh in both cases, but the screen does so only for GossipSub.
///
/// Dense links would be a tangle, so the picture depends on their number:
///
/// ```
///                 sparse links                  dense links
/// GossipSub       all links, mesh highlighted   only the selected node's links
/// protocol file   all links, none highlighted   only the selected node's links
/// ```
///
/// With dense links (`showsLinksOfOneNodeOnly`), the node's mesh gets whole lines, and each of its
/// other peers gets a *stub*, the first cells of a line.
///
/// A grouped layout has no stubs, letters or legend for a mesh.
extension ClusterPane {
    /// The links of one node.
    struct Mesh {
        let node: NodeID
        let meshPeers: [NodeID]
        /// Its peers outside the mesh, which the legend calls `other peer`, or briefly `peer`.
        let otherPeers: [NodeID]
    }

    /// The largest cluster in which a picture of dense links also shows messages between other
    /// nodes. In a larger cluster, those messages would hide the mesh.
    private static let maxNodesWithOtherMessages = 200

    private var isGossipSub: Bool { snapshot.hasMesh }

    /// The mesh of the selected node; nil if the picture shows none.
    var mesh: Mesh? {
        // GossipSub shows a mesh at any density, and a protocol file only if its links are dense.
        guard isGossipSub || snapshot.showsLinksOfOneNodeOnly else { return nil }
        guard let node = selectedNode, node.index < snapshot.neighbors.count else { return nil }
        guard let peers = peersOfSelectedNode else { return nil }
        return Mesh(
            node: node, meshPeers: peers, otherPeers: snapshot.neighbors(of: node, outside: peers))
    }

    /// The adjacency lists of the links that get a line.
    var drawnNeighbors: [[NodeID]] {
        guard snapshot.showsLinksOfOneNodeOnly else { return snapshot.mapLinks }
        var lists = [[NodeID]](repeating: [], count: snapshot.neighbors.count)
        guard let mesh else { return lists }
        lists[mesh.node.index] = mesh.meshPeers
        for peer in mesh.meshPeers { lists[peer.index] = [mesh.node] }
        return lists
    }

    /// Returns the `messages`, which must be in order of arrival, that a picture of dense links
    /// shows:
    ///
    /// - those from and to the selected node, and the selected message;
    /// - in a small cluster, also the first non-redundant message to each node.
    ///
    /// Without a mesh to show, it returns all messages that carry values.
    func messagesShownWithMesh(_ messages: [InFlightMessage]) -> [InFlightMessage] {
        guard let node = mesh?.node else { return messages.filter { $0.content.valueCount > 0 } }

        let isSmall = snapshot.neighbors.count <= Self.maxNodesWithOtherMessages
        var receivers = NodeSet()
        return messages.filter { message in
            let isFirstUseful =
                isSmall && message.role != .redundant && !receivers.contains(message.destination)
            if isFirstUseful { receivers.insert(message.destination) }
            return isFirstUseful || message.source == node || message.destination == node
                || message.number == selectedMessageNumber
        }
    }

    /// Shows the mesh in a picture whose nodes are single cells: the selected node becomes `+`, its
    /// mesh `m`, and its other peers `p`.
    func drawMeshLetters(on canvas: inout Canvas, layout: ClusterLayout) {
        guard let mesh, isGossipSub, layout.hasUngroupedDots else { return }

        // A letter replaces the cell that shows whether the node has the value. So the `p`s are
        // left out if they would cover a quarter of the cluster or more.
        let areOthersFew = 4 * mesh.otherPeers.count < layout.positions.count
        let others = areOthersFew ? mesh.otherPeers : []
        let groups: [([NodeID], Cell)] = [
            (others, Cell(glyph: "p", style: .label)),
            (mesh.meshPeers, Cell(glyph: "m", style: .title)),
            ([mesh.node], Cell(glyph: "+", style: .selected)),
        ]
        for (nodes, cell) in groups {
            for node in nodes where snapshot.nodeStates[node.index] == .running {
                canvas[layout.positions[node.index]] = cell
            }
        }
    }
}

extension ClusterLayout {
    /// True if nodes are drawn as dots, outside any group. A dot has no name, and a line cannot
    /// show clearly at which dot it ends.
    package var hasUngroupedDots: Bool { nodeSize == .dot && !isGrouped }
}
