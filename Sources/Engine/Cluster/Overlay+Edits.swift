/// Adding edits to a topology, and finding out what they amount to.
///
/// An edit adds or removes a link or a node of the `base`, the unedited topology. Edits refer to
/// nodes by *edit numbers*, which do not change when a node is removed. The `NodeID`s of the
/// cluster, in contrast, close the gap. After node 1 is removed from four nodes:
///
///     edit number:   0  1  2  3
///     NodeID:        0  -  1  2
extension Overlay {
    /// Returns the topology with further edits, whose nodes must exist. `nodeCount` is the size of
    /// the cluster before them.
    package func appending(_ new: [TopologyEdit], nodeCount: Int) -> Overlay {
        // The first edit that adds or removes a node fixes the size of the base.
        var baseNodeCount = baseNodeCount
        if !hasFixedSize, new.contains(where: \.changesNodes) { baseNodeCount = nodeCount }
        return Overlay(source: source, edits: edits + new, baseNodeCount: baseNodeCount, seed: seed)
    }

    /// Returns the topology after `edit`. In an undirected topology, an edit that undoes an earlier
    /// one cancels it instead of being appended, so that the name stays short.
    package func editing(_ edit: TopologyEdit, nodeCount: Int) -> Overlay {
        guard isUndirected, let undoneIndex = edits.lastIndex(where: { $0 == edit.inverse }) else {
            return appending([edit], nodeCount: nodeCount)
        }
        var remaining = edits
        remaining.remove(at: undoneIndex)
        let cancelled = Overlay(
            source: source, edits: remaining, baseNodeCount: baseNodeCount, seed: seed)

        // The earlier edit may have had no effect: it may add a link that a random graph, with the
        // present seed, has anyway. Cancelling it would then leave the link that `edit` is meant to
        // remove. So cancel only if that gives the same links as appending.
        let appended = appending([edit], nodeCount: nodeCount)
        let haveSameLinks = zip(
            cancelled.neighbors(nodeCount: nodeCount), appended.neighbors(nodeCount: nodeCount)
        ).allSatisfy { $0.sorted() == $1.sorted() }
        return haveSameLinks ? cancelled : appended
    }

    /// The edits that remain in effect, which `title` counts. A node that was added and then
    /// removed does not appear.
    var netEdits: [TopologyEdit] {
        let removed = removedNumbers
        // Added nodes are numbered after those of the base. Without a fixed size, and so without a
        // `baseNodeCount`, no node has been added or removed.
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
            if edit.numbers.contains(where: removed.contains) { continue }

            // In a directed graph, a removed link may have led only one way. Adding it again in
            // both directions then does not restore the graph, so the two edits do not cancel.
            let mayGainDirection = edit.addsLink && !edit.isOneWay && !source.isUndirected
            if !mayGainDirection, let inverse = edit.inverse,
                let index = net.firstIndex(of: inverse)
            {
                net.remove(at: index)
            } else if !net.contains(edit) {
                net.append(edit)
            }
        }
        return net
    }

    /// Returns the edits of links that change nothing in a cluster of `nodeCount` nodes. Each comes
    /// with the edit numbers of the nodes to which the link's first node sends when the edit is
    /// applied. O(links).
    package func ineffectiveEdits(nodeCount: Int) -> [(edit: TopologyEdit, neighbors: [Int])] {
        guard !edits.isEmpty else { return [] }

        // Replay the edits one by one on the unedited graph.
        var graph = base.graph(nodeCount: baseNodeCount ?? nodeCount)
        return edits.compactMap { edit in
            // Additions of nodes are replayed, but removals are skipped, so that the indices in
            // `graph` remain edit numbers.
            if edit == .addNode { graph.apply([edit]) }
            guard !edit.changesNodes, edit.highestNumber < graph.nodeCount else { return nil }

            // Compare the neighbour lists at the two ends of the link.
            let listsBefore = edit.numbers.map { graph.neighbors[$0] }
            graph.apply([edit])
            let listsAfter = edit.numbers.map { graph.neighbors[$0] }
            guard listsAfter == listsBefore else { return nil }
            let neighborsOfFirstNode = listsBefore[0]
            return (edit, neighborsOfFirstNode.map(\.index))
        }
    }

    /// Returns the number by which edits refer to `node`. Numbers below `baseNodeCount` are the
    /// nodes of `base`.
    package func editNumber(of node: NodeID) -> Int {
        // Each removed node before this one has lowered its index by one, so add one for each. The
        // removed numbers are ascending, and each is compared with the number as corrected so far.
        var number = node.index
        for removed in removedNumbers where removed <= number { number += 1 }
        return number
    }

    /// Returns the node to which edits refer by `number`, which must not have been removed.
    package func node(withEditNumber number: Int) -> NodeID {
        NodeID(number - removedNumbers.count { $0 < number })
    }

    /// The edit numbers of the removed nodes, ascending.
    private var removedNumbers: [Int] {
        edits.compactMap { if case .removeNode(let node) = $0 { node } else { nil } }.sorted()
    }
}
