import Drawing
import Engine
import Formats
import Text

/// The commands and notices for single links, which the user picks with the mouse or with keys.
///
/// *Adding* and *removing* a link edit the topology. *Cutting* a link is a fault: the link stays in
/// the topology, but loses its messages until it is *healed*.
extension ClusterCommands {
    /// Removes the link between two nodes, or adds it if there is none in either direction.
    func toggleLink(_ one: NodeID, _ other: NodeID) -> ActionResult {
        if let reason = context.refusal(of: .cluster(.toggleLink)) { return .notice(reason) }

        // In some puzzles, the same gesture drops a message between the two nodes instead.
        if context.mode.traits.drag == .drop {
            return .perform(.message(.alter(MessageCommand(.drop, .next(from: one, to: other)))))
        }

        let isNew = !snapshot.hasLink(between: one, and: other)
        do {
            let edited = try snapshot.scenario.setting(link: (one, other), isPresent: isNew)
            let ends = "\(snapshot.names[one]) and \(snapshot.names[other])"
            let words = isNew ? "linked \(ends); do it again to unlink" : "unlinked \(ends)"
            let remark = snapshot.isTopologyUnused ? "; this protocol does not use the links" : ""
            return request(
                [.change(.overlay(edited.overlay))],
                notice: words + remark + snapshot.topologyWarning(in: edited))
        } catch {
            return .notice(snapshot.names.naming("\(error)"))
        }
    }

    /// Handles a drag between two nodes. It adds a link if there is none, and removes a link that
    /// the user has added. A link of the original topology is cut in both directions, or healed,
    /// if the mode's `ModeTraits.Drag` is `cutOrLink`.
    func join(_ source: NodeID, _ destination: NodeID) -> ActionResult {
        guard max(source, destination).index < snapshot.neighbors.count else { return .done }
        if let reason = context.refusal(of: .clusterSettings) { return .notice(reason) }

        let cutsOrHeals =
            context.mode.traits.drag == .cutOrLink
            && snapshot.hasLink(between: source, and: destination)
            && !snapshot.overlay.hasAddedLink(between: source, and: destination)
        return cutsOrHeals
            ? cutOrHeal([LinkGroup(between: source, and: destination)])
            : toggleLink(source, destination)
    }

    /// Cuts the links, or heals them if each of them is cut already.
    func cutOrHeal(_ links: [LinkGroup]) -> ActionResult {
        guard let first = links.first else { return .notice("no link crossed") }

        let name = links.count == 1 ? snapshot.names.naming("\(first)") : "\(links.count) links"
        let areCut = links.allSatisfy { link in
            snapshot.faults.contains { fault in
                if case .cut(let cut) = fault { link.isSame(as: cut) } else { false }
            }
        }
        return request(
            links.map { areCut ? .healLinks($0) : .strike(.cut($0)) },
            notice: areCut
                ? "healed \(name)" : "cut \(name); do it again to heal"
        )
    }

    /// Returns advice if `commands` have cut single links, and the cluster is still in one piece.
    /// It suggests the partition that the user may have meant: "to cut 2 nodes off from the rest,
    /// type :partition n3,n4".
    func adviceOnPartialCut(by commands: [LiveCommand]) -> String? {
        var cuts: [LinkGroup] = []
        for case .strike(.cut(let links)) in commands { cuts.append(links) }
        guard let cut = cuts.first, cut.isMutual else { return nil }

        // Real nodes may not have got the commands yet.
        let isInForce = snapshot.faults.contains(.cut(cut))
        let isPartitioned = snapshot.sides.contains(1)
        guard isInForce, !isPartitioned else { return nil }

        // The user may have meant the nodes behind the cut links, or the ends of a single cut.
        let nodeCount = snapshot.scenario.nodeCount
        let ends = cut.sources.nodes(nodeCount: nodeCount).union(
            cut.destinations.nodes(nodeCount: nodeCount))
        guard let side = snapshot.nodesBehindCutLinks ?? (cuts.count == 1 ? ends : nil),
            side.count < nodeCount
        else { return nil }

        let line = context.typingPartition(of: side)
        guard line.count <= Self.maxAdviceLength else { return nil }
        return "to cut \(side.count.grouped("node")) off from the rest, type \(line)"
    }

    /// The length of the longest command that a user would copy from a notice.
    private static let maxAdviceLength = 60
}

extension ClusterSnapshot {
    /// Entry i holds the nodes to which node i has a link that is not cut.
    var openNeighbors: [[NodeID]] {
        neighbors.indices.map { index in
            neighbors[index].filter { !blockedLinks.contains(from: NodeID(index), to: $0) }
        }
    }

    /// The smaller part of a topology that cut links divide; nil if they do not divide it.
    fileprivate var nodesBehindCutLinks: NodeSet? {
        guard !ignoresLinks, !hasImplicitLinks else { return nil }
        var search = BreadthFirstSearch(openNeighbors)
        guard !search.run(from: NodeID(0)).isComplete else { return nil }

        let isReachedPartSmaller = 2 * search.reachedCount <= neighbors.count
        return NodeSet(
            neighbors.indices.map(NodeID.init).filter {
                search.hasReached($0) == isReachedPartSmaller
            })
    }

    /// Returns true if either node sends to the other.
    func hasLink(between one: NodeID, and other: NodeID) -> Bool {
        neighbors[one.index].contains(other) || neighbors[other.index].contains(one)
    }

    /// Returns a clause to append to a notice if the new topology of `scenario` is not connected,
    /// or if an edit or its file has a flaw. Otherwise the result is empty.
    func topologyWarning(in scenario: Scenario) -> String {
        guard scenario.overlay != self.scenario.overlay else { return "" }

        let fileWarning = scenario.overlay.edits.isEmpty ? scenario.topologyWarnings.first : nil
        guard let warning = scenario.connectivityWarning ?? scenario.editWarning ?? fileWarning
        else { return "" }
        return "; \(warning)"
    }

    /// Returns a clause to append to a notice if the running nodes have other names in `overlay`.
    /// Otherwise the result is empty.
    func renamingNote(for overlay: Overlay) -> String {
        let old = self.overlay.nodeNames
        let new = overlay.nodeNames
        let nodes: [NodeID] = neighbors.indices.map { NodeID($0) }
        guard old != new, let node = nodes.first(where: { old[$0] != new[$0] }) else { return "" }
        return "; nodes are renamed: \(old[node]) is now \(new[node])"
    }
}

extension LinkGroup {
    /// Creates both directions between two nodes.
    init(between one: NodeID, and other: NodeID) {
        self.init(from: .nodes(NodeSet([one])), to: .nodes(NodeSet([other])), isMutual: true)
    }
}
