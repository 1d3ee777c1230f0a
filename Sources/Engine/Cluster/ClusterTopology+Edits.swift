/// Adding edits to a topology, finding their effects, and converting their edit numbers (see
/// `TopologyEdit`). After node 1 is removed from four nodes:
///
///     edit number:   0  1  2  3
///     NodeID:        0  -  1  2
extension ClusterTopology {
    /// Returns the topology with further edits, whose nodes must exist. `nodeCount` is the size of
    /// the cluster before them.
    package func appending(_ new: [TopologyEdit], nodeCount: Int) -> ClusterTopology {
        // A base such as the grid serves any number of nodes. The first edit that adds or removes a
        // node fixes that number, as `baseNodeCount`.
        var baseNodeCount = baseNodeCount
        if !hasFixedSize, new.contains(where: \.changesNodes) { baseNodeCount = nodeCount }
        return ClusterTopology(
            source: source, edits: edits + new, baseNodeCount: baseNodeCount, seed: seed)
    }

    /// Returns the topology after `edit`. In an undirected topology, the `inverse` of an earlier
    /// edit usually cancels that edit instead of being appended, so that the name stays short.
    package func editing(_ edit: TopologyEdit, nodeCount: Int) -> ClusterTopology {
        let appended = appending([edit], nodeCount: nodeCount)
        guard isUndirected, let inverse = edit.inverse,
            let undoneIndex = edits.lastIndex(of: inverse)
        else { return appended }

        var remaining = edits
        remaining.remove(at: undoneIndex)
        let cancelled = ClusterTopology(
            source: source, edits: remaining, baseNodeCount: baseNodeCount, seed: seed)

        // Cancelling is wrong if the earlier edit had no effect, as when it added a link that a
        // random graph has anyway. So compare the results.
        let haveSameLinks = zip(
            cancelled.neighbors(nodeCount: nodeCount), appended.neighbors(nodeCount: nodeCount)
        ).allSatisfy { $0.sorted() == $1.sorted() }
        return haveSameLinks ? cancelled : appended
    }

    // MARK: Edit numbers

    /// Returns the number by which edits refer to `node`. Numbers below `baseNodeCount` are the
    /// nodes of `base`.
    package func editNumber(of node: NodeID) -> Int {
        // Each removed node before this one has lowered its index by one, so add one for each. If 1
        // and 2 are removed, index 1 becomes 2, which is removed too, and then 3.
        var number = node.index
        for removed in removedEditNumbers {
            if removed > number { break }
            number += 1
        }
        return number
    }

    /// Returns the node to which edits refer by `number`, which must not have been removed.
    package func node(withEditNumber number: Int) -> NodeID {
        NodeID(number - removedEditNumbers.count { $0 < number })
    }

    /// The edit numbers of the removed nodes, ascending.
    private var removedEditNumbers: [Int] {
        edits.compactMap { if case .removeNode(let node) = $0 { node } else { nil } }.sorted()
    }
}

// MARK: Effects

extension ClusterTopology {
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
