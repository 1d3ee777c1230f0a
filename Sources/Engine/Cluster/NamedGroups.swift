/// All nodes of a cluster, divided into groups with names, such as data centres.
///
/// Each node is in exactly one group. A `LatencyMap` gives latencies by these groups, and users may
/// write the name of a group, such as `eu`, in place of its nodes.
package struct NamedGroups: Hashable, Sendable {
    package let names: [String]
    /// The number of nodes in each group.
    let sizes: [Int]
    /// `groupOfNode[i]` is the index in `names` of node i's group.
    private let groupOfNode: [UInt16]

    init(_ names: [String], groupOfNode: [Int]) {
        precondition(
            groupOfNode.allSatisfy(names.indices.contains),
            "every node needs one of the \(names.count) groups")
        self.names = names
        self.groupOfNode = groupOfNode.map(UInt16.init)
        sizes = groupOfNode.reduce(into: Array(repeating: 0, count: names.count)) { $0[$1] += 1 }
    }

    /// Returns the group index of each node when `nodeCount` nodes are split evenly, in order, into
    /// `count` groups. Five nodes in two groups give `[0, 0, 0, 1, 1]`.
    static func evenSplit(_ count: Int, among nodeCount: Int) -> [Int] {
        (0..<nodeCount).map { $0 * count / nodeCount }
    }

    package var nodeCount: Int { groupOfNode.count }

    /// True if the nodes are split evenly among the groups, in order.
    var areEven: Bool {
        groupOfNode.map(Int.init) == Self.evenSplit(names.count, among: nodeCount)
    }

    @inline(__always)
    func group(of node: NodeID) -> Int { Int(groupOfNode[node.index]) }

    /// Returns the nodes of the group with this index in `names`. O(nodes).
    func nodes(of group: Int) -> NodeSet {
        NodeSet(groupOfNode.indices.lazy.filter { groupOfNode[$0] == group }.map { NodeID($0) })
    }

    /// Returns the nodes of the group called `name`; nil if there is none. O(nodes).
    package func nodes(of name: some StringProtocol) -> NodeSet? {
        names.firstIndex { $0 == name }.map(nodes)
    }
}

// MARK: Names in texts

extension NamedGroups {
    /// Returns `text` with each node list, such as `n0-n8`, replaced by the name of the group that
    /// has exactly those nodes. Single nodes keep their names.
    ///
    /// Two lists joined by `|` (both ways) or `>` (one way) stand for the links between them. If
    /// `eu` is `n0-n8` of 25 nodes, and `n9-n24` is not a group:
    ///
    ///     text            result     remark
    ///     n0-n8           eu
    ///     n0-n8|n9-n24    eu|*       beside a group's name, `*` means all other nodes
    ///     n0-n8|*         n0-n8|*    beside a list, `*` means all nodes, so `eu|*` would differ
    func replacingNodeListsWithNames(in text: String) -> String {
        // Links are recognized by their node lists, so they must be named before the lists are.
        namingLists(in: namingLinksToRest(in: text))
    }

    /// Replaces links between a group and all other nodes by the group's name and a star.
    private func namingLinksToRest(in text: String) -> String {
        let linksBetweenLists =
            #/
            \b (n[-,n\d]*\d)     # a node list, such as n0-n3,n8
            ([|>])               # the direction
            (n[-,n\d]*\d) \b     # another node list
            /#
        return text.replacing(linksBetweenLists) { match in
            let (whole, left, sign, right) = match.output
            // If both sides are groups, `namingLists` will name both, and no star is needed.
            switch (wholeGroup(listedIn: left), wholeGroup(listedIn: right)) {
            case (let group?, nil) where isRest(right, without: group):
                return "\(names[group])\(sign)*"
            case (nil, let group?) where isRest(left, without: group):
                return "*\(sign)\(names[group])"
            default: return String(whole)
            }
        }
    }

    /// Replaces each node list that is a group by the group's name, unless it is linked to a star.
    private func namingLists(in text: String) -> String {
        let listWithStars =
            #/
            (\*[|>])?            # perhaps a link from a star
            \b (n[-,n\d]*\d) \b  # a node list
            ([|>]\*)?            # perhaps a link to a star
            /#
        return text.replacing(listWithStars) { match in
            let (whole, starBefore, list, starAfter) = match.output
            let isLinkedToStar = starBefore != nil || starAfter != nil
            guard !isLinkedToStar, let group = wholeGroup(listedIn: list) else {
                return String(whole)
            }
            return names[group]
        }
    }

    /// Returns the group that consists of exactly the nodes in `list`; nil if there is no such
    /// group, or if the list has a single node.
    private func wholeGroup(listedIn list: Substring) -> Int? {
        guard let nodes = nodeNumbers(in: list), nodes.count > 1, let first = nodes.first else {
            return nil
        }
        let group = Int(groupOfNode[first])
        let isWholeGroup =
            nodes.count == sizes[group] && nodes.allSatisfy { groupOfNode[$0] == group }
        return isWholeGroup ? group : nil
    }

    private func isRest(_ list: Substring, without group: Int) -> Bool {
        guard let nodes = nodeNumbers(in: list) else { return false }
        return nodes.count == nodeCount - sizes[group]
            && nodes.allSatisfy { groupOfNode[$0] != group }
    }

    /// Returns the numbers of the nodes in a list such as `n0-n3,n8`; nil if the list is malformed,
    /// or names a node outside the cluster.
    private func nodeNumbers(in list: Substring) -> [Int]? {
        var numbers: [Int] = []
        for range in list.split(separator: ",", omittingEmptySubsequences: false) {
            // A single node is both the first and the last of its range.
            let ends = range.split(separator: "-")
            guard ends.count <= 2, let first = ends.first.flatMap(Self.number(ofNode:)),
                let last = ends.last.flatMap(Self.number(ofNode:)), first <= last, last < nodeCount
            else { return nil }
            numbers += first...last
        }
        return numbers
    }

    /// Returns 7 for `n7`; nil for a text of another form.
    private static func number(ofNode name: Substring) -> Int? {
        name.first == "n" ? Int(name.dropFirst()) : nil
    }
}
