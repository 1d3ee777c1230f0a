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

    /// The mesh of the selected node; nil if there is none.
    var mesh: Mesh? {
        guard snapshot.hasMesh, let node = selectedNode, node.index < snapshot.neighbors.count,
            let peers = chosenLinks
        else { return nil }
        return Mesh(node: node, peers: peers, others: snapshot.neighbors(of: node, outside: peers))
    }

    /// The adjacency lists of the links that get a line.
    var drawnNeighbors: [[NodeID]] {
        guard snapshot.showsOneMesh else { return snapshot.neighbors }
        var lists = [[NodeID]](repeating: [], count: snapshot.neighbors.count)
        guard let mesh else { return lists }
        lists[mesh.node.index] = mesh.peers
        for peer in mesh.peers { lists[peer.index] = [mesh.node] }
        return lists
    }

    /// Returns those of `messages`, which are in order of arrival, that a picture of one mesh has
    /// room for: all of the selected node, and the first new copy for each other node.
    func messagesBesideMesh(_ messages: [InFlightMessage]) -> [InFlightMessage] {
        guard let node = mesh?.node else { return messages.filter { $0.content.valueCount > 0 } }
        var served = NodeSet()
        return messages.filter { message in
            let isFirst = message.role != .redundant && !served.contains(message.destination)
            if isFirst { served.insert(message.destination) }
            return isFirst || message.source == node || message.destination == node
                || message.number == selectedMessage
        }
    }

    /// The titles for a picture of one mesh, longest first; empty for any other picture.
    var meshTitles: [String] {
        guard snapshot.showsOneMesh, let mesh else { return [] }
        let (name, count) = (snapshot.names[mesh.node], mesh.peers.count)
        let share = mesh.others.isEmpty ? "" : " of its \((count + mesh.others.count).grouped)"
        return [
            "\(size); the mesh of \(name) has \(count)\(share) peers",
            "\(nodes); the mesh of \(name) has \(count)\(share) peers",
            "\(nodes); mesh of \(name)",
        ].map { "cluster ── \($0)" }
    }

    /// Returns the explanations of the mesh, longest first; empty if none is drawn.
    func meshSymbols(in layout: ClusterLayout) -> [StyledText] {
        guard let mesh, !layout.isGrouped else { return [] }
        let own = layout.isTerritory ? .sign("m", .title) : StyledText("══", .title)
        let other = layout.isTerritory ? .sign("p", .label) : StyledText("─", .link)
        let name = snapshot.names[mesh.node]
        let start =
            layout.isTerritory ? .sign("+", .selected) + .faint(" \(name)") : StyledText.empty
        let brief = own + .faint(" mesh")
        let long = layout.isTerritory ? brief : own + .faint(" mesh of \(name)")
        guard !mesh.others.isEmpty else { return [.joining([start, long]), brief] }
        return [
            .joining([start, long, other + .faint(" other peer")]),
            .joining([brief, other + .faint(" peer")]), brief,
        ]
    }
}

extension ClusterPicture {
    /// Draws the start of a line from each peer outside the mesh towards the selected node.
    mutating func drawStubs() {
        guard snapshot.showsOneMesh, !layout.isGrouped, let mesh = pane.mesh else { return }
        for peer in mesh.others {
            let steps = plan.direct(from: peer.index, to: mesh.node.index)?.steps ?? []
            for step in steps.prefix(2) where canvas[step.cell] == .blank && !isCovered(step.cell) {
                canvas[step.cell] = Cell(glyph: step.stroke.glyph, style: .link)
            }
        }
    }
}

extension ClusterSnapshot {
    /// True if each node pushes values to a mesh among its neighbours.
    package var hasMesh: Bool { scenario.broadcastProtocol.traits.hasMesh }

    /// True if the map draws the mesh of one node in place of the topology, in which nodes have
    /// more than five links on average. O(nodes).
    package var showsOneMesh: Bool {
        hasMesh
            && (hasImplicitLinks || neighbors.reduce(0) { $0 + $1.count } > 5 * neighbors.count)
    }

    /// Returns the other nodes to which `node` has links, except for those in `mesh`.
    package func neighbors(of node: NodeID, outside mesh: [NodeID]) -> [NodeID] {
        let excluded = NodeSet(mesh + [node])
        return neighbors[node.index].filter { !excluded.contains($0) }
    }
}
