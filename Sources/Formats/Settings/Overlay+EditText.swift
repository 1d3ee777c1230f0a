import ArgumentParser
import Engine
import Text

/// Reads the edits that may follow a topology in the value of `--topology`:
///
///     +n0-n24       adds a link
///     ~n0>n1        removes a one-way link
///     =25+node~n7   starts with 25 nodes, adds a node, and removes n7
///
/// An `Overlay` is a topology. Its `nodeCounts` are the cluster sizes that it allows.
extension Overlay {
    private static var maxEditedNodeCount: Int { NodeRangeText.maxNodeIndex + 1 }

    /// Returns true for `+`, which adds something, and for `~`, which removes something.
    static func beginsEdit(_ character: Character) -> Bool {
        character == "+" || character == "~"
    }

    /// Returns this unedited topology with the edits in `text`, such as `+n0-n24` or `=25+node`.
    func withEdits(in text: Substring) throws -> Overlay {
        // The size with its sign: `=25` in `=25+node`. Empty if there is no size.
        let sizeText = text.prefix { !Self.beginsEdit($0) }
        // Each match is one edit: `+node` and `~n7` in `+node~n7`.
        let matches = text[sizeText.endIndex...].matches(of: #/[+~][^+~]*/#)
        let edits = try matches.map { try TopologyEdit(word: $0.output) }

        // To add or remove nodes, a topology that can have any size must be given one.
        let canHaveAnySize = requiredNodeCount == nil
        let needsSize = canHaveAnySize && edits.contains(where: \.changesNodes)
        if needsSize && sizeText.isEmpty {
            throw ValidationError(
                "give the number of nodes before the edits, as in \(name)=25\(text)")
        }
        if !needsSize && !sizeText.isEmpty {
            throw ValidationError(
                "'\(sizeText)' is only for added or removed nodes: use '--node-count'")
        }

        // Without a size, the edits may name any node of the largest possible cluster.
        let largest = min(nodeCounts.upperBound, Self.maxEditedNodeCount)
        var nodeCount = largest
        if needsSize {
            let digits = String(sizeText.dropFirst())
            nodeCount = try OptionText.wholeNumber(digits, in: nodeCounts.lowerBound...largest)
        }

        try Self.checkNodes(of: edits, startingWith: nodeCount)
        return edits.isEmpty ? self : appending(edits, nodeCount: nodeCount)
    }

    /// Throws unless each edit names nodes that exist at its turn, and a valid number of nodes
    /// remains.
    private static func checkNodes(of edits: [TopologyEdit], startingWith nodeCount: Int) throws {
        // In edits, nodes keep their numbers when another is removed: after `~n7`, n8 is still n8.
        var countWithRemoved = nodeCount
        var removed: Set<Int> = []
        for edit in edits {
            // The numbers of the nodes in the edit: 0 and 24 for `+n0-n24`.
            let namedNodes = edit.editNumbers
            for node in namedNodes where node >= countWithRemoved || removed.contains(node) {
                throw ValidationError("'\(edit)' names n\(node), which is not in the graph")
            }
            if edit == .addNode { countWithRemoved += 1 }
            if case .removeNode(let node) = edit { removed.insert(node) }
        }

        let remainingCount = countWithRemoved - removed.count
        guard (1...maxEditedNodeCount).contains(remainingCount) else {
            throw ValidationError("the edits must leave 1 to \(maxEditedNodeCount) nodes")
        }
    }
}

extension TopologyEdit {
    /// The number of characters of a bad edit that its error quotes.
    private static var excerptLength: Int { 40 }

    /// Creates the edit from its `description`: `+node`, `~n7`, `+n0-n24`, or `~n0>n1` for a
    /// one-way link.
    fileprivate init(word: Substring) throws {
        if word == "+node" {
            self = .addNode
            return
        }

        let isAdded = word.first == "+"
        let isOneWay = word.contains(">")
        let nodes = word.dropFirst().split(separator: isOneWay ? ">" : "-").map(Self.nodeNumber)
        if nodes.count == 1, let node = nodes[0], word == "~n\(node)" {
            self = .removeNode(node)
            return
        }

        // Any other edit is a link. One from a node to itself may be removed, but not added.
        guard nodes.count == 2, let one = nodes[0], let other = nodes[1], one != other || !isAdded
        else {
            throw ValidationError(
                "'\(word.prefix(Self.excerptLength))' is not an edit: +n0-n24 links two nodes, "
                    + "~n0-n1 removes a link, +node adds a node, and ~n7 removes one")
        }
        self.init(adding: isAdded, one, other, isOneWay: isOneWay)
    }

    /// Parses a node such as `n24`.
    private static func nodeNumber(in word: Substring) -> Int? {
        word.first == "n" ? Int(digits: word.dropFirst()) : nil
    }

    /// Creates the edit of a link, with the ends of an undirected link in ascending order.
    init(adding isAdded: Bool, _ one: Int, _ other: Int, isOneWay: Bool) {
        let source = isOneWay ? one : min(one, other)
        let target = isOneWay ? other : max(one, other)
        if isAdded {
            self = .link(source, target, isOneWay: isOneWay)
        } else {
            self = .unlink(source, target, isOneWay: isOneWay)
        }
    }
}
