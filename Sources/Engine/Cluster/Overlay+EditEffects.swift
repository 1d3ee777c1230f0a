/// Finding out which `edits` of a topology have an effect.
///
/// Edits refer to nodes by *edit numbers*: their numbers in `base`, the unedited topology, with
/// added nodes numbered after those. Removing a node changes no edit number.
extension Overlay {
    /// The edits that remain in effect, for a summary such as `grid + 2 links`. A node that was
    /// added and then removed does not appear.
    var netEdits: [TopologyEdit] {
        let removed = removedEditNumbers
        // `baseNodeCount` is nil only if no edit adds or removes a node.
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

    /// Returns the earlier edit that `edit` would undo; nil if there is none, or it is uncertain.
    private func editUndone(by edit: TopologyEdit) -> TopologyEdit? {
        // In a directed graph, a removed link may have led only one way. Adding it again in both
        // directions then does not restore the graph.
        let addsBothDirections = edit.addsLink && !edit.isOneWay
        if addsBothDirections && !source.isUndirected { return nil }
        return edit.inverse
    }

    /// Returns the edits that change nothing in a cluster of `nodeCount` nodes, because they add a
    /// link that exists, or remove a link that does not. O(links).
    ///
    /// Each edit comes with the `neighbors` that its first node has at that point, as edit numbers.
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
                let before = (one: graph.neighbors[one], other: graph.neighbors[other])
                graph.apply([edit])
                if graph.neighbors[one] == before.one && graph.neighbors[other] == before.other {
                    ineffective.append((edit, before.one.map(\.index)))
                }
            }
        }
        return ineffective
    }
}
