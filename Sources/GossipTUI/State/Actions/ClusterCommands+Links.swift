import Drawing
import Engine
import Formats

/// The commands and notices for single links, which the user picks with the mouse or with keys.
///
/// *Adding* and *removing* a link edit the topology (`ClusterTopology`). *Cutting* a link is a
/// fault: the link stays in the topology, but loses its messages until it is *healed*.
extension ClusterCommands {
    /// Handles a drag between two nodes. If the mode lets a drag cut links, a link of the original
    /// topology is cut or healed. Any other drag picks the two nodes, as the keys do.
    func drag(from source: NodeID, to destination: NodeID) -> ActionResult {
        let bothNodesExist = max(source, destination).index < snapshot.neighbors.count
        guard bothNodesExist else { return .done }
        // Some modes, such as a race, refuse every drag.
        if let reason = context.refusal(of: .clusterSettings) { return .notice(reason) }

        let isOriginalLink =
            snapshot.hasLink(between: source, and: destination)
            && !snapshot.topology.hasAddedLink(between: source, and: destination)
        if isOriginalLink, context.mode.traits.drag == .cutOrLink {
            return cutOrHeal([LinkGroup(between: source, and: destination)])
        }
        return pickPair(source, destination)
    }

    /// Acts on two nodes that the user has picked. That adds or removes their link, except in some
    /// puzzles, where it drops the next message from `one` to `other`.
    func pickPair(_ one: NodeID, _ other: NodeID) -> ActionResult {
        // This is refused in more cases than a cut, for example if real nodes form their own links.
        if let reason = context.refusal(of: .cluster(.pickLinkEnd)) { return .notice(reason) }

        if context.mode.traits.drag == .drop {
            return .perform(.message(.alter(MessageCommand(.drop, .next(from: one, to: other)))))
        }
        return toggleLink(one, other)
    }

    /// Removes the link between two nodes, or adds it if there is none in either direction.
    private func toggleLink(_ one: NodeID, _ other: NodeID) -> ActionResult {
        let isNew = !snapshot.hasLink(between: one, and: other)
        do {
            let edited = try snapshot.scenario.editing(link: (one, other), isPresent: isNew)
            let ends = "\(snapshot.names[one]) and \(snapshot.names[other])"
            let words = isNew ? "linked \(ends); do it again to unlink" : "unlinked \(ends)"
            let remark = snapshot.isTopologyUnused ? "; this protocol does not use the links" : ""
            return request(
                [.change(.topology(edited.topology))],
                notice: words + remark + snapshot.topologyWarning(in: edited))
        } catch {
            return .notice(substitutingNodeNames(in: "\(error)"))
        }
    }

    /// Cuts the links, or heals them if each of them is cut already. `links` is empty after a drag
    /// across the map that has crossed no link.
    func cutOrHeal(_ links: [LinkGroup]) -> ActionResult {
        guard let first = links.first else { return .notice("no link crossed") }

        let name = links.count == 1 ? substitutingNodeNames(in: "\(first)") : "\(links.count) links"
        let areCut = links.allSatisfy { link in
            snapshot.faults.contains { fault in
                if case .cut(let cut) = fault { link.isSame(as: cut) } else { false }
            }
        }
        if areCut { return request(links.map { .healLinks($0) }, notice: "healed \(name)") }
        return request(links.map { .strike(.cut($0)) }, notice: "cut \(name); do it again to heal")
    }

    /// Returns `text` with the user's names for nodes and groups in place of `n0`, `n1` and so on.
    private func substitutingNodeNames(in text: String) -> String { snapshot.names.naming(text) }
}

extension ClusterSnapshot {
    /// Returns true if either node sends to the other.
    func hasLink(between one: NodeID, and other: NodeID) -> Bool {
        neighbors[one.index].contains(other) || neighbors[other.index].contains(one)
    }

    /// Returns a clause to append to a notice about the new topology of `scenario`, or else an
    /// empty string. It has the first of these warnings: the topology is not connected, an edit has
    /// no effect, or, if there are no edits, the topology's file or the latency map has a flaw.
    func topologyWarning(in scenario: Scenario) -> String {
        let isNewTopology = scenario.topology != self.scenario.topology
        guard isNewTopology else { return "" }

        let isEdited = !scenario.topology.edits.isEmpty
        let fileWarning = isEdited ? nil : scenario.topologyWarnings.first
        guard let warning = scenario.connectivityWarning ?? scenario.editWarning ?? fileWarning
        else { return "" }
        return "; \(warning)"
    }

    /// Returns a clause to append to a notice if the running nodes have other names in `topology`.
    /// Otherwise the result is empty.
    func nodeRenamingNote(for topology: ClusterTopology) -> String {
        let old = self.topology.nodeNames
        let new = topology.nodeNames
        let nodes: [NodeID] = neighbors.indices.map { NodeID($0) }
        guard old != new, let node = nodes.first(where: { old[$0] != new[$0] }) else { return "" }
        return "; nodes are renamed: \(old[node]) is now \(new[node])"
    }
}

extension LinkGroup {
    /// Creates the group of the two links between two nodes, one in each direction.
    init(between one: NodeID, and other: NodeID) {
        self.init(from: .nodes(NodeSet([one])), to: .nodes(NodeSet([other])), isMutual: true)
    }
}
