/// Adding edits to a topology, and finding out what they amount to.
///
/// Edits refer to nodes by edit numbers, which do not change when a node is removed. The `NodeID`s
/// of the cluster close the gap. After node 1 is removed from four nodes:
///
///     edit number:   0  1  2  3
///     NodeID:        0  -  1  2
extension Overlay {
    /// Returns the topology with further edits, whose nodes must exist. `nodeCount` is the size of
    /// the cluster before them.
    package func appending(_ new: [TopologyEdit], nodeCount: Int) -> Overlay {
        // The first edit that adds or removes a node fixes the size of the base.
        let count = baseNodeCount ?? (new.contains(where: \.changesNodes) ? nodeCount : nil)
        return Overlay(source: source, edits: edits + new, baseNodeCount: count, seed: seed)
    }

    /// Returns the topology after `edit`. An edit that undoes an earlier one cancels it, so that
    /// the name stays short.
    package func editing(_ edit: TopologyEdit, nodeCount: Int) -> Overlay {
        guard isUndirected, let undoneIndex = edits.lastIndex(where: { $0 == edit.inverse }) else {
            return appending([edit], nodeCount: nodeCount)
        }
        var remaining = edits
        remaining.remove(at: undoneIndex)
        let cancelled = Overlay(
            source: source, edits: remaining, baseNodeCount: baseNodeCount, seed: seed)

        // The earlier edit may have had no effect, for example with another seed. Cancelling it
        // would then not give the links that `edit` asks for.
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
        let removedFromBase = removed.filter { $0 < (baseNodeCount ?? 0) }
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

            // In a directed graph, a link that is removed and added again may gain a direction.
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
    /// with the numbers of the nodes to which its first node sends at that point. O(links).
    package func ineffectiveEdits(nodeCount: Int) -> [(edit: TopologyEdit, neighbors: [Int])] {
        guard !edits.isEmpty else { return [] }

        // Replay the edits one by one on the unedited graph.
        var graph = base.graph(nodeCount: baseNodeCount ?? nodeCount)
        return edits.compactMap { edit in
            // Nodes are not removed, so that the others keep their numbers.
            if edit == .addNode { graph.apply([edit]) }
            guard !edit.changesNodes, edit.highestNumber < graph.nodeCount else { return nil }

            // Compare the neighbour lists at the two ends of the link.
            let listsBefore = edit.numbers.map { graph.neighbors[$0] }
            graph.apply([edit])
            let listsAfter = edit.numbers.map { graph.neighbors[$0] }
            guard listsAfter == listsBefore else { return nil }
            return (edit, listsBefore[0].map(\.index))
        }
    }

    /// Returns the number by which edits refer to `node`. Numbers below `baseNodeCount` are the
    /// nodes of `base`.
    package func editNumber(of node: NodeID) -> Int {
        // Skip each removed number on the way up to the node.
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
