/// A change to the links or nodes of a topology. A `ClusterTopology` keeps a list of them, and
/// `TopologyGraph.apply` carries them out.
///
/// An edit names nodes by their *edit numbers*: their numbers in the unedited topology, with added
/// nodes numbered after them. Unlike `NodeID`s, edit numbers do not change when a node is removed:
/// without `n1`, `n2` still has edit number 2, but its `NodeID` is 1.
package enum TopologyEdit: Hashable, Sendable, CustomStringConvertible {
    /// Adds a link, in both directions unless `isOneWay`; no effect if it exists.
    case link(Int, Int, isOneWay: Bool = false)
    /// Removes a link, in both directions unless `isOneWay`; no effect if it does not exist.
    case unlink(Int, Int, isOneWay: Bool = false)
    /// Adds a node without links.
    case addNode
    /// Removes a node with its links.
    case removeNode(Int)

    /// The edit as part of a topology's name: `+n0-n24`, `~n0>n1`, `+node`, `~n7`. A `+` adds, a
    /// `~` removes, and a `>` marks a one-way link.
    package var description: String {
        switch self {
        case .link(let one, let other, _): "+n\(one)\(isOneWay ? ">" : "-")n\(other)"
        case .unlink(let one, let other, _): "~n\(one)\(isOneWay ? ">" : "-")n\(other)"
        case .addNode: "+node"
        case .removeNode(let node): "~n\(node)"
        }
    }

    /// The edit numbers of the nodes that the edit names.
    package var editNumbers: [Int] {
        switch self {
        case .link(let one, let other, _), .unlink(let one, let other, _): [one, other]
        case .addNode: []
        case .removeNode(let node): [node]
        }
    }

    /// The size of the smallest graph that has the nodes that the edit names; 0 if it names none.
    var neededNodeCount: Int {
        guard let highest = editNumbers.max() else { return 0 }
        return highest + 1
    }

    func namesOnlyNodes(below nodeCount: Int) -> Bool { editNumbers.allSatisfy { $0 < nodeCount } }

    package var changesNodes: Bool {
        switch self {
        case .link, .unlink: false
        case .addNode, .removeNode: true
        }
    }

    package var addsLink: Bool { if case .link = self { true } else { false } }

    package var isOneWay: Bool {
        switch self {
        case .link(_, _, let isOneWay), .unlink(_, _, let isOneWay): isOneWay
        case .addNode, .removeNode: false
        }
    }

    /// The opposite edit of the same link; nil for an edit that adds or removes a node.
    package var inverse: TopologyEdit? {
        switch self {
        case .link(let one, let other, let isOneWay): .unlink(one, other, isOneWay: isOneWay)
        case .unlink(let one, let other, let isOneWay): .link(one, other, isOneWay: isOneWay)
        case .addNode, .removeNode: nil
        }
    }

    /// The same edit in a form that can be compared: a two-way link has its lower number first.
    var normalized: TopologyEdit {
        switch self {
        case .link(let one, let other, isOneWay: false): .link(min(one, other), max(one, other))
        case .unlink(let one, let other, isOneWay: false): .unlink(min(one, other), max(one, other))
        default: self
        }
    }

    /// Returns the text that follows the title of an edited topology, such as
    /// ` - 1 node + 2 links`; empty without edits.
    static func summary(of edits: [TopologyEdit]) -> String {
        var addedNodes = 0
        var removedNodes = 0
        var addedLinks = 0
        var removedLinks = 0
        for edit in edits {
            switch edit {
            case .addNode: addedNodes += 1
            case .removeNode: removedNodes += 1
            case .link: addedLinks += 1
            case .unlink: removedLinks += 1
            }
        }

        func term(_ sign: String, _ count: Int, _ noun: String) -> String {
            guard count > 0 else { return "" }
            return " \(sign) \(count) \(noun)\(count == 1 ? "" : "s")"
        }
        let nodes = term("+", addedNodes, "node") + term("-", removedNodes, "node")
        let links = term("+", addedLinks, "link") + term("-", removedLinks, "link")
        return nodes + links
    }
}
