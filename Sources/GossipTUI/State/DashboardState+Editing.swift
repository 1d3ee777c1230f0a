import Drawing
import Engine
import Formats
import Lessons

/// Editing the topology with keys and the mouse.
extension DashboardState {
    /// Marks the selected node as one end of a link, or adds or removes the link from the marked
    /// node to the selected one.
    mutating func markOrToggleLink() -> Effect? {
        run.selection.isMarked = true
        guard let start = run.selection.linkStart else {
            guard run.cluster.snapshot.neighbors.count > 1 else {
                return refuse(
                    "a link needs two nodes: \(keys.label(for: .cluster(.addNode))) adds one")
            }
            guard whileRunning(.commands([])) != nil else { return nil }
            run.selection.linkStart = run.selection.node
            input.popup = .closed
            run.views.mainPane = .cluster
            return nil
        }
        run.selection.linkStart = nil
        guard start != run.selection.node else { return refuse("no link is changed") }
        return toggleLink(start, run.selection.node)
    }

    /// Removes the link between two nodes, or adds it if there is none in either direction.
    mutating func toggleLink(_ one: NodeID, _ other: NodeID) -> Effect? {
        if let reason = refusal(of: .cluster(.toggleLink)) { return refuse(reason) }
        if run.mode.traits.drag == .drop {
            return .message(.alter(MessageCommand(.drop, .next(from: one, to: other))))
        }
        let isNew = !run.cluster.snapshot.hasLink(between: one, and: other)
        do {
            let edited = try run.cluster.snapshot.scenario.setting(
                link: (one, other), isPresent: isNew)
            let ends = "\(run.cluster.snapshot.names[one]) and \(run.cluster.snapshot.names[other])"
            let words = isNew ? "linked \(ends); do it again to unlink" : "unlinked \(ends)"
            let remark =
                run.cluster.snapshot.isTopologyUnused
                ? "; this protocol does not use the links" : ""
            return change(
                by: [.change(.overlay(edited.overlay))],
                notice: words + remark + topologyWarning(in: edited))
        } catch {
            return refuse(run.cluster.snapshot.names.naming("\(error)"))
        }
    }

    /// Starts a new run with a node that is linked to the selected node, or without the selected
    /// node.
    mutating func addOrRemoveNode(isAdded: Bool) -> Effect? {
        let (node, name) = (run.selection.node, run.cluster.snapshot.names[run.selection.node])
        let edited: Scenario
        do {
            edited =
                try isAdded
                ? run.cluster.snapshot.scenario.addingNode(linkedTo: [node])
                : run.cluster.snapshot.scenario.removingNode(node)
        } catch {
            return refuse(run.cluster.snapshot.names.naming("\(error)"))
        }
        let (last, warning) = (NodeID(edited.nodeCount - 1), topologyWarning(in: edited))
        let neighbor = run.cluster.snapshot.neighbors[node.index].first { $0 != node } ?? node
        run = run.next(edited, isVariation: true)
        let next = NodeID(neighbor.index - (neighbor > node ? 1 : 0))
        run.selection.isMarked = true
        run.selection.node = isAdded ? last : min(next, last)
        let words =
            isAdded
            ? "with \(edited.overlay.nodeNames[last]), linked to \(name)" : "without \(name)"
        notice = "new run \(words); \(keys.label(for: .run(.back))) goes back" + warning
        return .restart(edited)
    }

    /// Returns a note about a new topology that is not connected, or whose file has a flaw.
    func topologyWarning(in scenario: Scenario) -> String {
        guard scenario.overlay != run.cluster.snapshot.scenario.overlay else { return "" }
        let ofFile = scenario.overlay.edits.isEmpty ? scenario.topologyWarnings.first : nil
        return (scenario.connectivityWarning ?? scenario.editWarning ?? ofFile).map { "; \($0)" }
            ?? ""
    }

    /// Returns a note if the running nodes have other names in `overlay`; otherwise nothing.
    func renamingNote(for overlay: Overlay) -> String {
        let (old, new) = (run.cluster.snapshot.overlay.nodeNames, overlay.nodeNames)
        let nodes: [NodeID] = run.cluster.snapshot.neighbors.indices.map { NodeID($0) }
        guard old != new, let node = nodes.first(where: { old[$0] != new[$0] }) else { return "" }
        return "; nodes are renamed: \(old[node]) is now \(new[node])"
    }

    /// Returns the node of the present run that is `node` of an earlier one, if the topologies
    /// differ only by added and removed nodes. For a removed node, it is the next one.
    func counterpart(of node: NodeID, in earlier: Scenario) -> NodeID? {
        let (old, new) = (earlier.overlay, run.cluster.snapshot.scenario.overlay)
        guard new.edits.count > old.edits.count, new.edits.starts(with: old.edits),
            new.base == old.base, new.baseNodeCount == old.baseNodeCount ?? earlier.nodeCount
        else { return nil }
        return min(
            new.node(withEditNumber: old.editNumber(of: node)),
            NodeID(run.cluster.snapshot.scenario.nodeCount - 1))
    }

    /// The instruction while a link is being drawn; nil if none is.
    var linkPrompt: String? {
        let meaning = run.mode.traits.drag
        if meaning == .drop { return dropPrompt }
        if let source = run.selection.drag.node, run.selection.drag.pointer != nil {
            let name = run.cluster.snapshot.names[source]
            guard let node = run.selection.drag.target, node != source else {
                return "drag from \(name) to another node"
                    + (meaning == .cutOrLink ? ", or across links to cut them" : "")
            }
            let ends = "\(name) and \(run.cluster.snapshot.names[node])"
            guard run.cluster.snapshot.hasLink(between: source, and: node) else {
                return "release to link \(ends)"
            }
            return meaning == .link
                || run.cluster.snapshot.overlay.hasAddedLink(between: source, and: node)
                ? "release to unlink \(ends)" : "release to cut or heal the link between \(ends)"
        }
        guard let start = run.selection.linkStart, !input.popup.isOpen else { return nil }
        let (key, name) = (
            keys.label(for: .cluster(.toggleLink)), run.cluster.snapshot.names[start]
        )
        let cancel = "\(keys.label(for: .close)) cancels"
        guard start != run.selection.node else {
            return
                "link from \(name): select the other node with the arrows, then \(key); \(cancel)"
        }
        let verb =
            run.cluster.snapshot.hasLink(between: start, and: run.selection.node)
            ? "unlink" : "link"
        return
            "press \(key) to \(verb) \(name) and \(run.cluster.snapshot.names[run.selection.node]); \(cancel)"
    }

    /// The instruction while a puzzle's message is being chosen; nil if none is.
    private var dropPrompt: String? {
        guard
            let source = run.selection.drag.pointer == nil
                ? run.selection.linkStart : run.selection.drag.node
        else { return nil }
        let target =
            run.selection.drag.pointer == nil
            ? run.selection.node : run.selection.drag.target ?? source
        let start = "the first message from \(run.cluster.snapshot.names[source])"
        guard target != source else { return "\(start): choose its receiver" }
        let verb =
            run.selection.drag.pointer == nil
            ? "press \(keys.label(for: .message(.alter(.drop))))" : "release"
        return "\(verb) to drop or restore \(start) to \(run.cluster.snapshot.names[target])"
    }
}

extension ClusterSnapshot {
    /// Returns true if either node sends to the other.
    func hasLink(between one: NodeID, and other: NodeID) -> Bool {
        neighbors[one.index].contains(other) || neighbors[other.index].contains(one)
    }
}
