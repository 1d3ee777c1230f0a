package import Engine
import Text

/// The parts of the map for a protocol with a mesh, such as GossipSub. A node's mesh is the subset
/// of its neighbours to which it pushes values.
///
/// The links of a dense topology would be a tangle. In that case (`showsOneMesh`), only the
/// selected node's links are drawn. Its mesh gets whole lines, and each of its other neighbours
/// gets a "stub", the first cells of a line.
///
/// The same goes for a protocol file, a protocol written by the user, whose nodes choose many
/// links. The `Mesh` then holds the chosen links, but the screen does not call them a mesh.
extension ClusterPane {
    /// The links of one node.
    struct Mesh {
        let node: NodeID
        /// Its neighbours in the mesh.
        let peers: [NodeID]
        /// Its neighbours outside the mesh.
        let others: [NodeID]
    }

    /// The largest cluster in which a picture of one mesh also shows messages between other nodes.
    /// In a larger cluster, those messages would hide the mesh.
    private static let maxNodesWithOtherMessages = 200

    /// The mesh of the selected node; nil if there is none. A protocol with a mesh has one in any
    /// topology, but a protocol file only if its links are dense.
    var mesh: Mesh? {
        guard snapshot.hasMesh || snapshot.showsOneMesh else { return nil }
        guard let node = selectedNode, node.index < snapshot.neighbors.count else { return nil }
        guard let peers = chosenLinks else { return nil }
        return Mesh(node: node, peers: peers, others: snapshot.neighbors(of: node, outside: peers))
    }

    /// The adjacency lists of the links that get a line.
    var drawnNeighbors: [[NodeID]] {
        guard snapshot.showsOneMesh else { return snapshot.drawnLinks }
        var lists = [[NodeID]](repeating: [], count: snapshot.neighbors.count)
        guard let mesh else { return lists }
        lists[mesh.node.index] = mesh.peers
        for peer in mesh.peers { lists[peer.index] = [mesh.node] }
        return lists
    }

    /// Returns the `messages`, which must be in order of arrival, that a picture of one mesh shows:
    ///
    /// - those from and to the selected node, and the selected message;
    /// - in a small cluster, also the first non-redundant message to each node.
    ///
    /// Without a mesh to show, it returns all messages that carry values.
    func messagesBesideMesh(_ messages: [InFlightMessage]) -> [InFlightMessage] {
        guard let node = mesh?.node else { return messages.filter { $0.content.valueCount > 0 } }

        let isSmall = snapshot.neighbors.count <= Self.maxNodesWithOtherMessages
        var receivers = NodeSet()
        return messages.filter { message in
            let isFirstUseful =
                isSmall && message.role != .redundant && !receivers.contains(message.destination)
            if isFirstUseful { receivers.insert(message.destination) }
            return isFirstUseful || message.source == node || message.destination == node
                || message.number == selectedMessage
        }
    }

    // MARK: Title, legend and letters

    /// The titles for a picture of one mesh, longest first; empty for any other picture.
    var meshTitles: [String] {
        guard snapshot.showsOneMesh, let mesh else { return [] }
        let name = snapshot.names[mesh.node]
        let count = mesh.peers.count
        // `size` is a phrase such as `25 nodes, 300 links`, and `nodesPhrase` only `25 nodes`.
        // The links that a protocol file has chosen are not called a mesh.
        guard snapshot.hasMesh else {
            return ["\(size); those of \(name) are drawn", "\(nodesPhrase); the links of \(name)"]
                .map { "cluster ── \($0)" }
        }
        let ofTotal = mesh.others.isEmpty ? "" : " of its \((count + mesh.others.count).grouped)"
        return [
            "\(size); the mesh of \(name) has \(count)\(ofTotal) peers",
            "\(nodesPhrase); the mesh of \(name) has \(count)\(ofTotal) peers",
            "\(nodesPhrase); mesh of \(name)",
        ].map { "cluster ── \($0)" }
    }

    /// Returns the wordings of the legend's entry for the mesh, longest first; empty if no mesh is
    /// drawn, or if the links are those of a protocol file.
    func meshEntries(in layout: ClusterLayout) -> [StyledText] {
        guard let mesh, snapshot.hasMesh, !layout.isGrouped else { return [] }
        let name = snapshot.names[mesh.node]

        // The samples look like the picture. A single mesh has slanted lines, which consist of
        // braille dots if the terminal has those.
        let isDotted = glyphs == .braille && snapshot.showsOneMesh
        var meshSample = StyledText(isDotted ? "⠶⠶" : "══", .title)
        var otherSample = StyledText(isDotted ? "⠒" : "─", .link)
        var selectedNodeEntry = StyledText.empty
        if layout.hasSingleCells {
            // These are the letters of `drawMeshLetters`.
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
        guard let mesh, snapshot.hasMesh, layout.hasSingleCells else { return }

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

extension ClusterPicture {
    /// The length of a stub in cells.
    private static let stubLength = 2

    /// Draws the start of a line from each peer outside the mesh towards the selected node.
    mutating func drawStubs() {
        guard snapshot.showsOneMesh, !layout.isGrouped, layout.size != .dot, let mesh = pane.mesh
        else { return }
        for peer in mesh.others {
            let steps = plan.direct(from: peer.index, to: mesh.node.index)?.steps ?? []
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
    package var hasSingleCells: Bool { size == .dot && !isGrouped }
}

extension ClusterSnapshot {
    /// True if each node pushes values to a mesh among its neighbours.
    package var hasMesh: Bool { scenario.broadcastProtocol.traits.sending.hasMesh }

    /// True if the links are too dense to draw them all, so that the map has only those of the
    /// selected node. O(nodes).
    ///
    /// That is the case above a mean of five links per node in GossipSub, or six in a protocol file
    /// that chooses its links.
    package var showsOneMesh: Bool {
        guard hasMesh || hasChosenLinks else { return false }
        // A huge complete graph is dense, although its links are not listed in `neighbors`.
        if hasMesh && hasImplicitLinks { return true }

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
