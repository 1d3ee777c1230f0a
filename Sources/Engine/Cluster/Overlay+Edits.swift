/// Adding edits to a topology, and converting the numbers by which they refer to nodes.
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
        // A base such as the grid serves any number of nodes. The first edit that adds or removes a
        // node fixes that number, as `baseNodeCount`.
        var baseNodeCount = baseNodeCount
        if !hasFixedSize, new.contains(where: \.changesNodes) { baseNodeCount = nodeCount }
        return Overlay(source: source, edits: edits + new, baseNodeCount: baseNodeCount, seed: seed)
    }

    /// Returns the topology after `edit`. In an undirected topology, the `inverse` of an earlier
    /// edit usually cancels that edit instead of being appended, so that the name stays short.
    package func editing(_ edit: TopologyEdit, nodeCount: Int) -> Overlay {
        let appended = appending([edit], nodeCount: nodeCount)
        guard isUndirected, let inverse = edit.inverse,
            let undoneIndex = edits.lastIndex(of: inverse)
        else { return appended }

        var remaining = edits
        remaining.remove(at: undoneIndex)
        let cancelled = Overlay(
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
    var removedEditNumbers: [Int] {
        edits.compactMap { if case .removeNode(let node) = $0 { node } else { nil } }.sorted()
    }
}
