import ArgumentParser
package import Engine

/// Edits of the topology as commands: `link n0 n24`, `unlink n0>n1`, `add-node n3 n4` and
/// `remove-node n7`.
///
/// A link changes in the running cluster. The number of nodes is fixed for a run, so an edit of
/// nodes gives the scenario of a new run.
extension Scenario {
    /// The verbs of edits.
    package static let editVerbs = ["link", "unlink", "add-node", "remove-node"]

    /// Returns the edit that adds or removes the link. Throws if the topology cannot have it.
    func topologyEdit(forLink link: (NodeID, NodeID), isPresent: Bool, isOneWay: Bool) throws
        -> TopologyEdit
    {
        guard link.0 != link.1 || !isPresent else {
            throw ValidationError("a link needs two different nodes")
        }
        try checkEditable()
        return TopologyEdit(
            adding: isPresent, overlay.editNumber(of: link.0), overlay.editNumber(of: link.1),
            isOneWay: isOneWay)
    }

    /// Returns the scenario with the link added or removed. Throws if that changes nothing.
    package func editing(
        link: (NodeID, NodeID), isPresent: Bool, isOneWay: Bool = false
    ) throws -> Scenario {
        let (one, other) = link
        let edit = try topologyEdit(forLink: link, isPresent: isPresent, isOneWay: isOneWay)
        let neighbors = overlay.neighbors(nodeCount: nodeCount)
        let arcs = isOneWay ? [(one, other)] : [(one, other), (other, one)]
        guard arcs.contains(where: { neighbors[$0.0.index].contains($0.1) != isPresent }) else {
            throw ValidationError(
                "\(one) has \(isPresent ? "a" : "no") link to \(other)\(isPresent ? " already" : "")"
            )
        }
        var changed = self
        changed.overlay = overlay.editing(edit, nodeCount: nodeCount)
        return changed
    }

    /// Returns the scenario with one more node, which is the last one.
    package func addingNode(linkedTo nodes: [NodeID]) throws -> Scenario {
        guard nodeCount <= NodeRangeText.maxNodeIndex else {
            throw ValidationError("a cluster has at most \(nodeCount) nodes")
        }
        let new = overlay.editNumber(of: NodeID(nodeCount))
        let links = NodeSet(nodes).map { TopologyEdit.link(overlay.editNumber(of: $0), new) }
        return try resized(by: [.addNode] + links)
    }

    /// Returns the scenario without `node`. The other nodes keep their names.
    package func removingNode(_ node: NodeID) throws -> Scenario {
        guard nodeCount > 1 else { throw ValidationError("the last node cannot be removed") }
        guard faults.isEmpty else {
            throw ValidationError(
                "the scheduled faults depend on the nodes: remove nodes in a run without '--fault'")
        }
        return try resized(by: [.removeNode(overlay.editNumber(of: node))])
    }

    private func resized(by edits: [TopologyEdit]) throws -> Scenario {
        try checkEditable()
        guard network.latencyMap == nil else {
            throw ValidationError(
                "the latency map fixes the nodes: add and remove them in a run without one")
        }
        guard network.linkLatencies == nil else {
            throw ValidationError(
                "the links' latencies fix the nodes: add and remove them after 'link-latency none'")
        }
        let setting = GivenSetting(overlay.appending(edits, nodeCount: nodeCount))
        return try GivenSettings([setting]).scenario(base: self)
    }

    /// Returns the command that changes the topology to `next`: the edit of a link if that is the
    /// only difference, and otherwise the topology's text.
    func commandText(changingTo next: Overlay) -> String {
        let undone = overlay.edits.filter { !next.edits.contains($0) }.compactMap(\.inverse)
        for edit in next.edits.suffix(1) + undone.prefix(1) where !edit.changesNodes {
            let nodes = edit.editNumbers.map(overlay.node(withEditNumber:))
            guard nodes.allSatisfy({ $0.index < nodeCount }) else { continue }
            let edited = try? editing(
                link: (nodes[0], nodes[1]), isPresent: edit.addsLink, isOneWay: edit.isOneWay)
            if edited?.overlay == next.seeded(seed) { return commandText(for: edit) }
        }
        return next.text
    }

    /// Returns the command for the `edit` of a link.
    func commandText(for edit: TopologyEdit) -> String {
        let ends = edit.editNumbers.map { "\(overlay.node(withEditNumber: $0))" }
            .joined(separator: edit.isOneWay ? ">" : " ")
        return disambiguatingNodeNames("\(edit.addsLink ? "link" : "unlink") \(ends)")
    }
}
