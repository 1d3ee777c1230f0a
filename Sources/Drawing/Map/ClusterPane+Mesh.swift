import Engine
import Text

/// The parts of the map that show the peers which the selected node has chosen to send values to.
///
/// The nodes of two kinds of protocol choose peers: those of GossipSub, and those of some protocol
/// files, which the user writes. In this file, a node's *mesh* is its chosen peers, in either kind.
/// The word comes from GossipSub, and the screen uses it only for that protocol.
///
/// Dense links would be a tangle, so the picture depends on their number:
///
/// ```
///                 sparse links                  dense links
/// GossipSub       all links, mesh highlighted   only the selected node's links
/// protocol file   all links, no mesh            only the selected node's links
/// ```
///
/// With dense links, the node's mesh gets whole lines, and each of its other neighbours gets a
/// *stub*, the first cells of a line.
///
/// `isGossipSub` picks the row of the table, and `hasDenseChosenLinks` the column. Both are local
/// names for properties of the snapshot, and are defined near the end of this file.
extension ClusterPane {
    /// The links of one node.
    struct Mesh {
        let node: NodeID
        /// Its neighbours in the mesh.
        let peers: [NodeID]
        /// Its neighbours outside the mesh.
        let others: [NodeID]
    }

    /// The largest cluster in which a picture of dense links also shows messages between other
    /// nodes. In a larger cluster, those messages would hide the mesh.
    private static let maxNodesWithOtherMessages = 200

    /// The mesh of the selected node; nil if the picture shows none.
    var mesh: Mesh? {
        // GossipSub shows a mesh at any density, and a protocol file only if its links are dense.
        guard snapshot.isGossipSub || snapshot.hasDenseChosenLinks else { return nil }
        guard let node = selectedNode, node.index < snapshot.neighbors.count else { return nil }
        // `peersOfSelectedNode` is the selected node's own report of its peers, in either kind of protocol.
        guard let peers = peersOfSelectedNode else { return nil }
        return Mesh(node: node, peers: peers, others: snapshot.neighbors(of: node, outside: peers))
    }

    /// The adjacency lists of the links that get a line.
    var drawnNeighbors: [[NodeID]] {
        guard snapshot.hasDenseChosenLinks else { return snapshot.drawnLinks }
        var lists = [[NodeID]](repeating: [], count: snapshot.neighbors.count)
        guard let mesh else { return lists }
        lists[mesh.node.index] = mesh.peers
        for peer in mesh.peers { lists[peer.index] = [mesh.node] }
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

    // MARK: Title, legend and letters

    /// The titles for a picture of dense links, longest first; empty for any other picture.
    var meshTitles: [String] {
        guard snapshot.hasDenseChosenLinks, let mesh else { return [] }
        let name = snapshot.names[mesh.node]
        let count = mesh.peers.count
        let nodesAndLinks = sizePhrase  // Such as `25 nodes, 300 links`; `nodesPhrase` is `25 nodes`.

        // The links that a protocol file has chosen are not called a mesh.
        guard snapshot.isGossipSub else {
            return [
                "\(nodesAndLinks); those of \(name) are drawn",
                "\(nodesPhrase); the links of \(name)",
            ]
            .map { "cluster ── \($0)" }
        }
        let ofTotal = mesh.others.isEmpty ? "" : " of its \((count + mesh.others.count).grouped)"
        return [
            "\(nodesAndLinks); the mesh of \(name) has \(count)\(ofTotal) peers",
            "\(nodesPhrase); the mesh of \(name) has \(count)\(ofTotal) peers",
            "\(nodesPhrase); mesh of \(name)",
        ].map { "cluster ── \($0)" }
    }

    /// Returns the wordings of the legend's entry for the mesh, longest first; empty if no mesh is
    /// drawn, or if the links are those of a protocol file. If n3 is selected, they are:
    ///
    /// ```
    /// nodes with names              nodes of one cell
    /// ══ mesh of n3  ─ other peer   + n3  m mesh  p other peer
    /// ══ mesh  ─ peer               m mesh  p peer
    /// ══ mesh                       m mesh
    /// ```
    ///
    /// If n3 has no peers outside its mesh, the parts about them are left out.
    func meshEntries(in layout: ClusterLayout) -> [StyledText] {
        guard let mesh, snapshot.isGossipSub, !layout.isGrouped else { return [] }
        let name = snapshot.names[mesh.node]

        // The samples look like the picture. With dense links, the selected node's lines are
        // slanted, and consist of braille dots if the terminal has those.
        let isDotted = glyphs == .braille && snapshot.hasDenseChosenLinks
        var meshSample = StyledText(isDotted ? "⠶⠶" : "══", .title)
        var otherSample = StyledText(isDotted ? "⠒" : "─", .link)
        var selectedNodeEntry = StyledText.empty
        if layout.hasUngroupedDots {
            // Nodes of one cell show the mesh by the letters of `drawMeshLetters` instead.
            meshSample = .sign("m", .title)
            otherSample = .sign("p", .label)
            selectedNodeEntry = .sign("+", .selected) + .faint(" \(name)")
        }

        let brief = meshSample + .faint(" mesh")
        let isNodeAlreadyNamed = selectedNodeEntry.columns > 0
        let long = isNodeAlreadyNamed ? brief : meshSample + .faint(" mesh of \(name)")
        guard !mesh.others.isEmpty else { return [.joining([selectedNodeEntry, long]), brief] }
        return [
            .joining([selectedNodeEntry, long, otherSample + .faint(" other peer")]),
            .joining([brief, otherSample + .faint(" peer")]), brief,
        ]
    }

    /// Shows the mesh in a picture whose nodes are single cells: the selected node becomes `+`, its
    /// mesh `m`, and its other peers `p`.
    func drawMeshLetters(on canvas: inout Canvas, layout: ClusterLayout) {
        guard let mesh, snapshot.isGossipSub, layout.hasUngroupedDots else { return }

        // A letter replaces the cell that shows whether the node has the value. So the `p`s are
        // left out if they would cover a quarter of the cluster or more.
        let areOthersFew = 4 * mesh.others.count < layout.positions.count
        let others = areOthersFew ? mesh.others : []
        let groups: [([NodeID], Cell)] = [
            (others, Cell(glyph: "p", style: .label)),
            (mesh.peers, Cell(glyph: "m", style: .title)),
            ([mesh.node], Cell(glyph: "+", style: .selected)),
        ]
        for (nodes, cell) in groups {
            for node in nodes where snapshot.nodeStates[node.index] == .running {
                canvas[layout.positions[node.index]] = cell
            }
        }
    }
}

extension ClusterSnapshot {
    /// True if the protocol is GossipSub. The snapshot's `hasMesh` uses the word as the screen
    /// does, so it is false for a protocol file.
    fileprivate var isGossipSub: Bool { hasMesh }

    /// True if the nodes choose their peers, in either kind of protocol, and the links are dense.
    /// The snapshot names this after its effect: the map shows just one mesh, the selected node's.
    fileprivate var hasDenseChosenLinks: Bool { showsLinksOfOneNodeOnly }
}

extension ClusterPicture {
    /// The length of a stub in cells.
    private static let stubLength = 2

    /// Draws the start of a line from each peer outside the mesh towards the selected node.
    mutating func drawStubsOfNonMeshLinks() {
        guard snapshot.hasDenseChosenLinks, !layout.isGrouped, layout.nodeSize != .dot,
            let mesh = pane.mesh
        else { return }
        for peer in mesh.others {
            let steps = plan.directRoute(from: peer.index, to: mesh.node.index)?.steps ?? []
            for step in steps.prefix(Self.stubLength) {
                let isFree = canvas[step.cell] == .blank && !isCovered(step.cell)
                if isFree { canvas[step.cell] = Cell(glyph: step.stroke.glyph, style: .link) }
            }
        }
    }
}

extension ClusterLayout {
    /// True if nodes are drawn as dots, outside any group. A dot has no name, and a line cannot
    /// show clearly at which dot it ends.
    package var hasUngroupedDots: Bool { nodeSize == .dot && !isGrouped }
}
