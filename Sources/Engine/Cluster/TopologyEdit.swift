/// A change to the links or nodes of a topology.
///
/// Nodes have the numbers that they have in the unedited topology, and added nodes follow them.
/// Removing a node changes no number, so each node keeps its name.
package enum TopologyEdit: Hashable, Sendable, CustomStringConvertible {
    /// Adds a link, in both directions unless `isOneWay`; no effect if it exists.
    case link(Int, Int, isOneWay: Bool = false)
    /// Removes a link, in both directions unless `isOneWay`; no effect if it does not exist.
    case unlink(Int, Int, isOneWay: Bool = false)
    /// Adds a node without links.
    case addNode
    /// Removes a node with its links.
    case removeNode(Int)

    /// The edit as part of a topology's name: `+n0-n24`, `~n0>n1`, `+node`, `~n7`.
    package var description: String {
        switch self {
        case .link(let one, let other, _): "+n\(one)\(isOneWay ? ">" : "-")n\(other)"
        case .unlink(let one, let other, _): "~n\(one)\(isOneWay ? ">" : "-")n\(other)"
        case .addNode: "+node"
        case .removeNode(let node): "~n\(node)"
        }
    }

    /// The numbers of the nodes that the edit names.
    package var numbers: [Int] {
        switch self {
        case .link(let one, let other, _), .unlink(let one, let other, _): [one, other]
        case .addNode: []
        case .removeNode(let node): [node]
        }
    }

    var highestNumber: Int { numbers.max() ?? -1 }

    /// True if the edit changes the size of the cluster.
    package var changesNodes: Bool { numbers.count < 2 }

    package var addsLink: Bool { if case .link = self { true } else { false } }

    package var isOneWay: Bool {
        switch self {
        case .link(_, _, let isOneWay), .unlink(_, _, let isOneWay): isOneWay
        case .addNode, .removeNode: false
        }
    }

    /// The edit of a link that undoes this one; nil for an edit of nodes.
    package var inverse: TopologyEdit? {
        switch self {
        case .link(let one, let other, let isOneWay): .unlink(one, other, isOneWay: isOneWay)
        case .unlink(let one, let other, let isOneWay): .link(one, other, isOneWay: isOneWay)
        case .addNode, .removeNode: nil
        }
    }

    /// The same edit, with the lower number first if the order does not matter.
    fileprivate var ordered: TopologyEdit {
        switch self {
        case .link(let one, let other, false): .link(min(one, other), max(one, other))
        case .unlink(let one, let other, false): .unlink(min(one, other), max(one, other))
        default: self
        }
    }

    /// Returns the end of a title, such as ` + 2 links - 1 node`; empty without edits.
    static func summary(of edits: [TopologyEdit]) -> String {
        var counts = [0, 0, 0, 0]
        for edit in edits {
            switch edit {
            case .addNode: counts[0] += 1
            case .removeNode: counts[1] += 1
            case .link: counts[2] += 1
            case .unlink: counts[3] += 1
            }
        }
        return counts.enumerated().filter { $0.element > 0 }.map { kind, count in
            let (sign, noun) = (kind % 2 == 0 ? "+" : "-", kind < 2 ? "node" : "link")
            return " \(sign) \(count) \(noun)\(count == 1 ? "" : "s")"
        }.joined()
    }
}

extension Overlay {
    /// Returns the topology with further edits, whose nodes must exist. `nodeCount` is the size of
    /// the cluster before them.
    package func appending(_ new: [TopologyEdit], nodeCount: Int) -> Overlay {
        let count = baseNodeCount ?? (new.contains(where: \.changesNodes) ? nodeCount : nil)
        return Overlay(source: source, edits: edits + new, baseNodeCount: count, seed: seed)
    }

    /// Returns the topology after `edit`. An edit that undoes an earlier one cancels it, so that
    /// the name stays short.
    package func editing(_ edit: TopologyEdit, nodeCount: Int) -> Overlay {
        guard isUndirected, let index = edits.lastIndex(where: { $0 == edit.inverse }) else {
            return appending([edit], nodeCount: nodeCount)
        }
        var rest = edits
        rest.remove(at: index)
        let result = Overlay(source: source, edits: rest, baseNodeCount: baseNodeCount, seed: seed)
        // The earlier edit may have had no effect, for example with another seed.
        let appended = appending([edit], nodeCount: nodeCount)
        let areSame = zip(
            result.neighbors(nodeCount: nodeCount), appended.neighbors(nodeCount: nodeCount)
        ).allSatisfy { $0.sorted() == $1.sorted() }
        return areSame ? result : appended
    }

    /// The edits that remain in effect, for counting: without nodes that were added and removed,
    /// the links of removed nodes, repetitions, and edits of links that undo each other.
    var netEdits: [TopologyEdit] {
        let removed = removedNumbers
        var links: [TopologyEdit] = []
        for edit in edits.map(\.ordered)
        where !edit.changesNodes && !edit.numbers.contains(where: removed.contains) {
            // In a directed graph, a link that is removed and added again may gain a direction.
            let mayUndo = edit.isOneWay || source.isUndirected || !edit.addsLink
            if mayUndo, let index = edit.inverse.flatMap(links.firstIndex) {
                links.remove(at: index)
            } else if !links.contains(edit) {
                links.append(edit)
            }
        }
        let original = removed.filter { $0 < baseNodeCount ?? 0 }
        let addedCount = edits.count { $0 == .addNode } - (removed.count - original.count)
        return Array(repeating: .addNode, count: max(0, addedCount))
            + original.map(TopologyEdit.removeNode) + links
    }

    /// Returns the edits of links that change nothing in a cluster of `nodeCount` nodes. Each comes
    /// with the numbers of the nodes to which its first node sends at that point. O(links).
    package func ineffectiveEdits(nodeCount: Int) -> [(edit: TopologyEdit, neighbors: [Int])] {
        guard !edits.isEmpty else { return [] }
        var graph = base.graph(nodeCount: baseNodeCount ?? nodeCount)
        return edits.compactMap { edit in
            // Nodes are not removed, so that the others keep their numbers.
            if edit == .addNode { graph.apply([edit]) }
            guard !edit.changesNodes, edit.highestNumber < graph.nodeCount else { return nil }
            let before = edit.numbers.map { graph.neighbors[$0] }
            graph.apply([edit])
            let isSame = edit.numbers.map { graph.neighbors[$0] } == before
            return isSame ? (edit, before[0].map(\.index)) : nil
        }
    }

    /// Returns the number by which edits refer to `node`. Numbers below `baseNodeCount` are the
    /// nodes of `base`.
    package func editNumber(of node: NodeID) -> Int {
        removedNumbers.reduce(node.index) { $1 <= $0 ? $0 + 1 : $0 }
    }

    /// Returns the node to which edits refer by `number`, which must not have been removed.
    package func node(withEditNumber number: Int) -> NodeID {
        NodeID(number - removedNumbers.count { $0 < number })
    }

    private var removedNumbers: [Int] {
        edits.compactMap { if case .removeNode(let node) = $0 { node } else { nil } }.sorted()
    }
}

extension TopologyGraph {
    /// Applies `edits`. Edits of nodes that do not exist are ignored.
    mutating func apply(_ edits: [TopologyEdit]) {
        var removed = NodeSet()
        for edit in edits where edit.highestNumber < nodeCount {
            switch edit {
            case .link(let one, let other, let isOneWay):
                insertArc(from: one, to: NodeID(other))
                if !isOneWay { insertArc(from: other, to: NodeID(one)) }
            case .unlink(let one, let other, let isOneWay):
                neighbors[one].removeAll { $0.index == other }
                if !isOneWay { neighbors[other].removeAll { $0.index == one } }
            case .addNode: appendNode()
            case .removeNode(let node): removed.insert(NodeID(node))
            }
        }
        if !removed.isEmpty { remove(removed) }
    }

    private mutating func insertArc(from index: Int, to node: NodeID) {
        guard !neighbors[index].contains(node) else { return }
        let position = neighbors[index].firstIndex { $0 > node } ?? neighbors[index].count
        neighbors[index].insert(node, at: position)
    }

    private mutating func appendNode() {
        if !names.isEmpty {
            var number = nodeCount
            while names.contains("n\(number)") { number += 1 }
            names.append("n\(number)")
        }
        if !labels.isEmpty { labels.append(nil) }
        if !positions.isEmpty { positions.append(nil) }
        neighbors.append([])
    }

    private mutating func remove(_ removed: NodeSet) {
        let kept = neighbors.indices.filter { !removed.contains(NodeID($0)) }
        var renumbered = [NodeID?](repeating: nil, count: nodeCount)
        for (new, old) in kept.enumerated() { renumbered[old] = NodeID(new) }
        let old = self
        neighbors = kept.map { old.neighbors[$0].compactMap { renumbered[$0.index] } }
        names = kept.map { old.names.isEmpty ? "n\($0)" : old.names[$0] }
        if !labels.isEmpty { labels = kept.map { old.labels[$0] } }
        if !positions.isEmpty { positions = kept.map { old.positions[$0] } }
        removeDefaults()
    }
}
