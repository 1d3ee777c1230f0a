/// Finding out what the `edits` of a topology amount to.
///
/// An edit adds or removes a link or a node of the `base`, the unedited topology, whose links come
/// from the `source`: a built-in topology, a generator or a given graph.
///
/// An edit refers to nodes by *edit numbers*: their numbers in the base, with added nodes numbered
/// after those. Removing a node changes no edit number.
extension Overlay {
    /// The edits that remain in effect, for a summary such as `grid + 2 links`. A node that was
    /// added and then removed does not appear.
    var netEdits: [TopologyEdit] {
        let removed = removedEditNumbers
        // `baseNodeCount` is set as soon as an edit adds or removes a node. If it is nil, `removed`
        // is therefore empty, and any number will do.
        let firstAddedNumber = baseNodeCount ?? 0
        let removedFromBase = removed.filter { $0 < firstAddedNumber }
        let addedAndRemovedCount = removed.count - removedFromBase.count
        let addedCount = edits.count { $0 == .addNode } - addedAndRemovedCount

        let additions = [TopologyEdit](repeating: .addNode, count: max(0, addedCount))
        let removals = removedFromBase.map(TopologyEdit.removeNode)
        return additions + removals + netLinkEdits(withoutNodes: removed)
    }

    /// Returns the edits of links, without those of `removed` nodes, repetitions, and pairs that
    /// undo each other.
    private func netLinkEdits(withoutNodes removed: [Int]) -> [TopologyEdit] {
        var net: [TopologyEdit] = []
        // Normalizing puts the lower node of a two-way link first, so that 3-1 equals 1-3.
        for edit in edits.map(\.normalized) where !edit.changesNodes {
            if edit.editNumbers.contains(where: removed.contains) { continue }

            if let undone = editUndone(by: edit), let index = net.firstIndex(of: undone) {
                net.remove(at: index)
            } else if !net.contains(edit) {
                net.append(edit)
            }
        }
        return net
    }

    /// Returns the earlier edit that `edit` would undo; nil if there can be none.
    private func editUndone(by edit: TopologyEdit) -> TopologyEdit? {
        // In a directed graph, a removed link may have led only one way. Adding it again in both
        // directions then does not restore the graph.
        let addsBothDirections = edit.addsLink && !edit.isOneWay
        let isBaseDirected = !source.isUndirected
        if addsBothDirections && isBaseDirected { return nil }
        return edit.inverse
    }

    /// Returns the edits that change nothing in a cluster of `nodeCount` nodes, because they add a
    /// link that exists, or remove a link that does not. O(links).
    ///
    /// For an edit of the link from a to b, `neighbors` has the edit numbers of the nodes to which
    /// a sends at that point.
    package func ineffectiveEdits(nodeCount: Int) -> [(edit: TopologyEdit, neighbors: [Int])] {
        guard !edits.isEmpty else { return [] }

        // Replay the edits one by one on the unedited graph.
        var graph = base.graph(nodeCount: baseNodeCount ?? nodeCount)
        var ineffective: [(edit: TopologyEdit, neighbors: [Int])] = []
        for edit in edits {
            switch edit {
            case .addNode: graph.apply([edit])
            case .removeNode:
                // The node stays, so that the indices in `graph` remain edit numbers.
                continue
            case .link(let one, let other, _), .unlink(let one, let other, _):
                guard edit.namesOnlyNodes(below: graph.nodeCount) else { continue }
                let oldOfOne = graph.neighbors[one]
                let oldOfOther = graph.neighbors[other]
                graph.apply([edit])
                if graph.neighbors[one] == oldOfOne && graph.neighbors[other] == oldOfOther {
                    ineffective.append((edit, oldOfOne.map(\.index)))
                }
            }
        }
        return ineffective
    }
}
