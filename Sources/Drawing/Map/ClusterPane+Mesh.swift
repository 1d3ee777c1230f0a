package import Engine
import Text

/// The parts of the map for a protocol with a mesh, such as GossipSub. A node's mesh is the subset
/// of its neighbours to which it pushes values.
///
/// The links of a dense topology would be a tangle. In that case (`showsOneMesh`) only the selected
/// node has any: lines to its mesh, and stubs, the first cells of a line, at its other neighbours.
extension ClusterPane {
    /// The links of one node.
    struct Mesh {
        let node: NodeID
        /// Its neighbours in the mesh.
        let peers: [NodeID]
        /// Its neighbours outside the mesh.
        let others: [NodeID]
    }

    /// The largest cluster in which the messages between other nodes leave a mesh visible.
    private static let maxNodesWithCopies = 200

    /// The mesh of the selected node; nil if there is none.
    var mesh: Mesh? {
        guard snapshot.hasMesh || snapshot.showsOneMesh, let node = selectedNode,
            node.index < snapshot.neighbors.count,
            let peers = chosenLinks
        else { return nil }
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

    /// Returns those of `messages`, which are in order of arrival, that a picture of one mesh has
    /// room for: all of the selected node and, in a small cluster, the first new copy for each
    /// other node.
    func messagesBesideMesh(_ messages: [InFlightMessage]) -> [InFlightMessage] {
        guard let node = mesh?.node else { return messages.filter { $0.content.valueCount > 0 } }
        let isSmall = snapshot.neighbors.count <= Self.maxNodesWithCopies
        var servedNodes = NodeSet()
        return messages.filter { message in
            let isFirstNewCopy =
                isSmall && message.role != .redundant && !servedNodes.contains(message.destination)
            if isFirstNewCopy { servedNodes.insert(message.destination) }
            return isFirstNewCopy || message.source == node || message.destination == node
                || message.number == selectedMessage
        }
    }

    /// The titles for a picture of one mesh, longest first; empty for any other picture.
    var meshTitles: [String] {
        guard snapshot.showsOneMesh, let mesh else { return [] }
        let name = snapshot.names[mesh.node]
        let count = mesh.peers.count
        // The links that a protocol file has chosen are not called a mesh.
        guard snapshot.hasMesh else {
            return ["\(size); those of \(name) are drawn", "\(nodes); the links of \(name)"]
                .map { "cluster ── \($0)" }
        }
        let share = mesh.others.isEmpty ? "" : " of its \((count + mesh.others.count).grouped)"
        return [
            "\(size); the mesh of \(name) has \(count)\(share) peers",
            "\(nodes); the mesh of \(name) has \(count)\(share) peers",
            "\(nodes); mesh of \(name)",
        ].map { "cluster ── \($0)" }
    }

    /// Returns the explanations of the mesh, longest first; empty if none is drawn.
    func meshSymbols(in layout: ClusterLayout) -> [StyledText] {
        guard let mesh, snapshot.hasMesh, !layout.isGrouped else { return [] }
        let name = snapshot.names[mesh.node]

        // Slanted lines consist of dots.
        let isDotted = glyphs == .braille && snapshot.showsOneMesh
        var meshSample = StyledText(isDotted ? "⠶⠶" : "══", .title)
        var otherSample = StyledText(isDotted ? "⠒" : "─", .link)
        var selection = StyledText.empty
        if layout.hasSingleCells {
            // These are the letters of `drawMeshLetters`.
            meshSample = .sign("m", .title)
            otherSample = .sign("p", .label)
            selection = .sign("+", .selected) + .faint(" \(name)")
        }

        let brief = meshSample + .faint(" mesh")
        let long = selection.columns > 0 ? brief : meshSample + .faint(" mesh of \(name)")
        guard !mesh.others.isEmpty else { return [.joining([selection, long]), brief] }
        return [
            .joining([selection, long, otherSample + .faint(" other peer")]),
            .joining([brief, otherSample + .faint(" peer")]), brief,
        ]
    }

    /// Marks the selected node and its peers in a picture whose nodes are single cells.
    func drawMeshLetters(on canvas: inout Canvas, layout: ClusterLayout) {
        guard let mesh, snapshot.hasMesh, layout.hasSingleCells else { return }
        // In a nearly complete graph, the other peers would hide the value.
        let others = 4 * mesh.others.count < layout.positions.count ? mesh.others : []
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
    /// Draws the start of a line from each peer outside the mesh towards the selected node.
    mutating func drawStubs() {
        guard snapshot.showsOneMesh, !layout.isGrouped, layout.size != .dot, let mesh = pane.mesh
        else { return }
        for peer in mesh.others {
            let steps = plan.direct(from: peer.index, to: mesh.node.index)?.steps ?? []
            for step in steps.prefix(2) where canvas[step.cell] == .blank && !isCovered(step.cell) {
                canvas[step.cell] = Cell(glyph: step.stroke.glyph, style: .link)
            }
        }
    }
}

extension ClusterLayout {
    /// True if nodes are too small for names, and for a line to be seen to end at one.
    package var hasSingleCells: Bool { size == .dot && !isGrouped }
}

extension ClusterSnapshot {
    /// True if each node pushes values to a mesh among its neighbours.
    package var hasMesh: Bool { scenario.broadcastProtocol.traits.sending.hasMesh }

    /// True if the map draws the mesh of one node in place of a dense topology, or the links of one
    /// node among those that a protocol file has chosen. O(nodes).
    ///
    /// That is the case above five links per node in GossipSub, or six in a protocol file that sets
    /// `links`. Six links per node among 25 nodes are already unreadable.
    package var showsOneMesh: Bool {
        guard hasMesh || hasChosenLinks else { return false }
        let maxMeanDegree = hasMesh ? 5 : 6
        if hasMesh && hasImplicitLinks { return true }
        return neighbors.reduce(0) { $0 + $1.count } > maxMeanDegree * neighbors.count
    }

    /// Returns the other nodes to which `node` has links, except for those in `mesh`.
    package func neighbors(of node: NodeID, outside mesh: [NodeID]) -> [NodeID] {
        let excluded = NodeSet(mesh + [node])
        return neighbors[node.index].filter { !excluded.contains($0) }
    }
}
