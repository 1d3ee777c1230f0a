package import Engine
import Text

/// The picture of a protocol with a mesh. The links of a dense topology would be a tangle, so only
/// the selected node has any: lines to its mesh, and stubs at its other peers.
extension ClusterPane {
    /// The links of one node.
    struct Mesh {
        let node: NodeID
        let peers: [NodeID]
        /// Its neighbours outside the mesh.
        let others: [NodeID]
    }

    /// The largest cluster in which the copies of other nodes leave a mesh visible.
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
        var served = NodeSet()
        return messages.filter { message in
            let isFirst =
                isSmall && message.role != .redundant && !served.contains(message.destination)
            if isFirst { served.insert(message.destination) }
            return isFirst || message.source == node || message.destination == node
                || message.number == selectedMessage
        }
    }

    /// The titles for a picture of one mesh, longest first; empty for any other picture.
    var meshTitles: [String] {
        guard snapshot.showsOneMesh, let mesh else { return [] }
        let (name, count) = (snapshot.names[mesh.node], mesh.peers.count)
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
        // Slanted lines consist of dots.
        let isDotted = glyphs == .braille && snapshot.showsOneMesh
        var own = StyledText(isDotted ? "⠶⠶" : "══", .title)
        var other = StyledText(isDotted ? "⠒" : "─", .link)
        let name = snapshot.names[mesh.node]
        var start = StyledText.empty
        if layout.hasSingleCells {
            (own, other) = (.sign("m", .title), .sign("p", .label))
            start = .sign("+", .selected) + .faint(" \(name)")
        }
        let brief = own + .faint(" mesh")
        let long = start.columns > 0 ? brief : own + .faint(" mesh of \(name)")
        guard !mesh.others.isEmpty else { return [.joining([start, long]), brief] }
        return [
            .joining([start, long, other + .faint(" other peer")]),
            .joining([brief, other + .faint(" peer")]), brief,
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
        return hasMesh && hasImplicitLinks
            || neighbors.reduce(0) { $0 + $1.count } > maxMeanDegree * neighbors.count
    }

    /// Returns the other nodes to which `node` has links, except for those in `mesh`.
    package func neighbors(of node: NodeID, outside mesh: [NodeID]) -> [NodeID] {
        let excluded = NodeSet(mesh + [node])
        return neighbors[node.index].filter { !excluded.contains($0) }
    }
}
