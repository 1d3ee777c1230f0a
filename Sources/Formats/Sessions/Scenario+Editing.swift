import ArgumentParser
package import Engine

/// Edits of the topology as commands: `link n0 n24`, `unlink n0>n1`, `add-node n3 n4` and
/// `remove-node n7`.
///
/// A link can change in the running cluster. The number of nodes is fixed for a run, so an edit of
/// nodes gives the scenario of a new run. A `TopologyEdit` names its nodes by edit numbers, which
/// stay the same when another node is removed.
extension Scenario {
    package static let editVerbs = ["link", "unlink", "add-node", "remove-node"]

    /// Returns the edit that adds the link if `isPresent` is true, and otherwise removes it. Throws
    /// if it would link a node to itself, or if the topology is a complete graph too large to edit.
    func linkEdit(
        from source: NodeID, to destination: NodeID, isPresent: Bool, isOneWay: Bool
    ) throws -> TopologyEdit {
        if isPresent, source == destination {
            throw ValidationError("a link needs two different nodes")
        }
        try checkEditable()

        return TopologyEdit(
            adding: isPresent, topology.editNumber(of: source),
            topology.editNumber(of: destination),
            isOneWay: isOneWay)
    }

    /// Returns the scenario with the link added or removed. Throws if that changes nothing.
    package func editing(
        link: (NodeID, NodeID), isPresent: Bool, isOneWay: Bool = false
    ) throws -> Scenario {
        let (one, other) = link
        let edit = try linkEdit(from: one, to: other, isPresent: isPresent, isOneWay: isOneWay)

        let neighbors = topology.neighbors(nodeCount: nodeCount)
        func needsEdit(from source: NodeID, to destination: NodeID) -> Bool {
            let wasPresent = neighbors[source.index].contains(destination)
            return wasPresent != isPresent
        }
        let hasEffect =
            needsEdit(from: one, to: other) || (!isOneWay && needsEdit(from: other, to: one))
        guard hasEffect else {
            throw ValidationError(
                isPresent
                    ? "\(one) has a link to \(other) already" : "\(one) has no link to \(other)")
        }

        var changed = self
        changed.topology = topology.editing(edit, nodeCount: nodeCount)
        return changed
    }

    /// Returns the scenario with one more node, which is the last one.
    package func addingNode(linkedTo nodes: [NodeID]) throws -> Scenario {
        guard nodeCount <= NodeRangeText.maxNodeIndex else {
            throw ValidationError("a cluster has at most \(nodeCount) nodes")
        }

        let newNode = topology.editNumber(of: NodeID(nodeCount))
        let links = NodeSet(nodes).map { TopologyEdit.link(topology.editNumber(of: $0), newNode) }
        return try resized(by: [.addNode] + links)
    }

    /// Returns the scenario without `node`. The other nodes keep their names.
    package func removingNode(_ node: NodeID) throws -> Scenario {
        guard nodeCount > 1 else { throw ValidationError("the last node cannot be removed") }
        guard faults.isEmpty else {
            throw ValidationError(
                "the scheduled faults depend on the nodes: remove nodes in a run without '--fault'")
        }
        return try resized(by: [.removeNode(topology.editNumber(of: node))])
    }

    /// Returns the scenario after `edits` that add or remove a node.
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

        // Apply the topology as `--topology` would: that updates the number of nodes and the
        // settings that depend on it, and checks the limits.
        let edited = GivenSetting(topology.appending(edits, nodeCount: nodeCount))
        return try GivenSettings([edited]).scenario(base: self)
    }

    private func checkEditable() throws {
        guard topology.isImplicitCompleteGraph(nodeCount: nodeCount) else { return }
        throw ValidationError(
            "a complete graph can be edited with at most \(topology.nodeCounts.upperBound) nodes")
    }

    /// Returns the command that changes the topology to `next`: the edit of a link if that is the
    /// only difference, and otherwise the topology's text.
    func commandText(changingTo next: ClusterTopology) -> String {
        // A command such as `unlink n0 n24` either becomes the last edit of `next`, or cancels an
        // earlier `link n0 n24`, which `next` then lacks.
        let cancelledEdits = topology.edits.filter { !next.edits.contains($0) }
        var candidates: [TopologyEdit] = []
        if let appendedEdit = next.edits.last { candidates.append(appendedEdit) }
        if let cancellingEdit = cancelledEdits.compactMap(\.inverse).first {
            candidates.append(cancellingEdit)
        }

        guard let edit = candidates.first(where: { isLinkEdit($0, leadingTo: next) }) else {
            return next.text
        }
        return commandText(for: edit)
    }

    /// Returns true if `edit` adds or removes a link, and so turns the topology into `next`.
    private func isLinkEdit(_ edit: TopologyEdit, leadingTo next: ClusterTopology) -> Bool {
        guard !edit.changesNodes else { return false }

        let ends = edit.editNumbers.map(topology.node(withEditNumber:))
        guard ends.allSatisfy({ $0.index < nodeCount }) else { return false }

        let edited = try? editing(
            link: (ends[0], ends[1]), isPresent: edit.addsLink, isOneWay: edit.isOneWay)
        // Random topologies are equal only if they have the same seed, so give `next` this run's.
        return edited?.topology == next.seeded(seed)
    }

    /// Returns the command for the `edit` of a link: `link n0 n24`, `unlink n0>n1`.
    func commandText(for edit: TopologyEdit) -> String {
        let verb = edit.addsLink ? "link" : "unlink"
        let ends = edit.editNumbers.map { "\(topology.node(withEditNumber: $0))" }
        let link = ends.joined(separator: edit.isOneWay ? ">" : " ")
        return disambiguatingNodeNames("\(verb) \(link)")
    }
}
