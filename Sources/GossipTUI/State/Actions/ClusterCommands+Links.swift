import Drawing
import Engine
import Formats
import Text

/// Adding, removing, cutting and healing single links.
extension ClusterCommands {
    /// Removes the link between two nodes, or adds it if there is none in either direction.
    func toggleLink(_ one: NodeID, _ other: NodeID) -> ActionResult {
        if let reason = context.refusal(of: .cluster(.toggleLink)) { return .notice(reason) }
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

    /// Handles a drag between two nodes. It adds a link if there is none, and removes an added
    /// link. Any other link is cut in both directions, or healed.
    func join(_ source: NodeID, _ destination: NodeID) -> ActionResult {
        guard max(source, destination).index < snapshot.neighbors.count else { return .done }
        if let reason = context.refusal(of: .clusterSettings) { return .notice(reason) }

        let isOriginal =
            context.mode.traits.drag == .cutOrLink
            && snapshot.hasLink(between: source, and: destination)
            && !snapshot.overlay.hasAddedLink(between: source, and: destination)
        return isOriginal
            ? cutOrHeal([LinkGroup(between: source, and: destination)])
            : toggleLink(source, destination)
    }

    /// Cuts the links, or heals them if all were cut that way.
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
    /// It has the partition that the user may have meant.
    func adviceOnPartialCut(by commands: [LiveCommand]) -> String? {
        var cuts: [LinkGroup] = []
        for case .strike(.cut(let links)) in commands { cuts.append(links) }
        // Real nodes may not have got the commands yet.
        guard let cut = cuts.first, cut.isMutual, snapshot.faults.contains(.cut(cut)),
            !snapshot.sides.contains(1)
        else { return nil }

        let nodeCount = snapshot.scenario.nodeCount
        let ends = cut.sources.nodes(nodeCount: nodeCount).union(
            cut.destinations.nodes(nodeCount: nodeCount))
        guard let side = snapshot.nodesBehindCutLinks ?? (cuts.count == 1 ? ends : nil),
            side.count < nodeCount, case let line = context.typingPartition(of: side),
            line.count <= Self.maxAdviceLength
        else { return nil }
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

        let wantsReached = 2 * search.reachedCount <= neighbors.count
        return NodeSet(
            neighbors.indices.map(NodeID.init).filter { search.hasReached($0) == wantsReached })
    }

    /// Returns true if either node sends to the other.
    func hasLink(between one: NodeID, and other: NodeID) -> Bool {
        neighbors[one.index].contains(other) || neighbors[other.index].contains(one)
    }

    /// Returns a note about a new topology that is not connected, or whose file has a flaw.
    func topologyWarning(in scenario: Scenario) -> String {
        guard scenario.overlay != self.scenario.overlay else { return "" }
        let ofFile = scenario.overlay.edits.isEmpty ? scenario.topologyWarnings.first : nil
        return (scenario.connectivityWarning ?? scenario.editWarning ?? ofFile).map { "; \($0)" }
            ?? ""
    }

    /// Returns a note if the running nodes have other names in `overlay`; otherwise nothing.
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
