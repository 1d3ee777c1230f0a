import ArgumentParser
package import Engine
import Files
import Text

/// Topologies as the value of `--topology`: a name, an inline graph or a file, then any edits.
///
///     grid                    a built-in topology
///     small-world:4:0.1       a generator with its parameters
///     graph:path:3:0-1/1-2    an inline graph: the nodes and links in one word
///     net.dot                 a file
///     grid+n0-n24             an edit: the grid with one more link
///     grid=25~n7              a size and an edit: the grid of 25 nodes, without n7
extension ClusterTopology {
    /// The names of the built-in topologies, and `tree`, which is another name for `tree2`.
    private static let builtInNames = all.flatMap { $0 == .tree2 ? ["tree", $0.name] : [$0.name] }

    /// The names of the built-in topologies and of the generators, for completion.
    package static let choices = all.map(\.name) + generatorNames

    private static let generatorNames = (GraphGenerator.all + GraphGenerator.variants).map(\.name)

    /// The forms of a topology, for the help.
    package static let help = """
        \(builtInNames.joined(separator: ", "))
        A tree may have any number of children per node, as in tree10.
        Generated: torus, grid3d, hypercube, imperfect-grid, random-regular:4, small-world:4:0.1, \
        scale-free:2, geometric:0.25, torus3d, honeycomb, imperfect-line, imperfect-grid3d, \
        imperfect-honeycomb
        As in assignments: full, 2D, 3D, imp2D, imp3D, 3Dtorus, rand2D, impLine, in any case.
        A file: an edge list, neighbour lists, a matrix, DOT, JSON, GML or GraphML; - is \
        standard input. It sets the number of nodes.
        With edits: grid+n0-n24 adds a link, and grid~n0-n1 removes one.
        """

    // MARK: Writing

    /// The text that gives the topology without any file: its name or, if its links were given in a
    /// file or inline, an inline graph.
    package var text: String {
        guard let givenGraph else { return name }
        return InlineGraph.text(of: givenGraph.graph, called: givenGraph.name) + editSuffix
    }

    // MARK: Reading

    /// Returns true if `word` names a topology without a file, although its parameters or edits may
    /// be wrong, as in `small-world:x` or `grid+x`.
    package static func isFilelessTopology(_ word: String) -> Bool {
        word.hasPrefix(InlineGraph.prefix) || named(leadingName(in: word)) != nil
    }

    /// Returns the topology that `text` describes, reading a file if it names one.
    ///
    /// A text may be both a name and a file. A name without edits wins, except for a *custom tree*:
    /// one that is not in the menu, such as `tree10`. Only the files in `FileScope.current` count.
    ///
    /// Throws a `GraphFileError` for a mistake in the file, and otherwise a `ValidationError`.
    static func read(_ text: String, format: GraphFormat? = nil) throws -> ClusterTopology {
        // 1. A name without edits: `grid`.
        if let topology = named(text), !topology.isCustomTree { return topology }

        // A leading `%` marks percent-encoded text: `%6Dy%20net.dot` is `my net.dot`.
        let text = text.hasPrefix("%") ? text.percentDecoded : text

        // 2. An inline graph: `graph:path:3:0-1/1-2`.
        if text.hasPrefix(InlineGraph.prefix) { return try parse(text) }

        // 3. Standard input, or a file whose name is the whole text: `net.dot`.
        if text == "-" || FileScope.current.contains(text) {
            return try readFile(text, format: format)
        }

        // 4. Any other name, with or without edits: `tree10` or `grid+n0-n24`.
        let textBeforeEdits = String(text.prefix { !beginsEdit($0) })
        let namesCustomTree = named(textBeforeEdits)?.isCustomTree ?? false
        let isShadowedByFile = namesCustomTree && FileScope.current.contains(textBeforeEdits)
        if isFilelessTopology(text) && !isShadowedByFile { return try parse(text) }

        // 5. A file with edits: `net.dot+n0-n3`.
        return try readEditedFile(text, format: format)
    }

    private var isCustomTree: Bool { isTree && !Self.all.contains(self) }

    /// Returns the topology that `text` describes without a file, such as `grid=25~n7`.
    static func parse(_ text: String) throws -> ClusterTopology {
        guard isFilelessTopology(text) else { throw unknownTopologyError(text) }

        // The base ends at the first edit or, after a name, at the `=` that begins the size. In an
        // inline graph, `=` belongs to the nodes.
        let isInline = text.hasPrefix(InlineGraph.prefix)
        let baseText = text.prefix { character in
            let beginsSize = !isInline && character == "="
            return !beginsEdit(character) && !beginsSize
        }
        let base =
            if isInline {
                try InlineGraph.topology(in: baseText)
            } else {
                try parseName(baseText, in: text)
            }
        return try base.withEdits(in: text[baseText.endIndex...])
    }

    /// Parses the `baseText` with which `text` begins: `grid` or `small-world:4:0.1`.
    private static func parseName(_ baseText: Substring, in text: String) throws -> ClusterTopology
    {
        if let topology = named(baseText) { return topology }
        do {
            return try generated(String(baseText))
        } catch {
            // The parameters are wrong: those of a tree (`tree:x`), of a generator
            // (`small-world:x`), or of a topology that has none (`grid:3`).
            let name = baseText.prefix { $0 != ":" }
            if name == "tree" { throw unknownTopologyError(text) }
            let isGenerator = GraphGenerator.named(name) != nil
            throw ValidationError(isGenerator ? "\(error)" : "\(name) has no parameters")
        }
    }

    private static func readFile(_ name: String, format: GraphFormat?) throws -> ClusterTopology {
        let path = try FileScope.current.path(of: name)
        let (graph, metadata) = try TopologyGraph.read(file: path, format: format)
        return ClusterTopology(graph, name: name, metadata: metadata)
    }

    /// Reads a file with edits, such as `net.dot+n0-n3~n7`.
    private static func readEditedFile(_ text: String, format: GraphFormat?) throws
        -> ClusterTopology
    {
        // The edits at the end: `+n0-n3~n7`.
        if let edits = text.firstRange(of: #/([+~](node|n\d+([->]n\d+)?))+$/#) {
            let path = String(text[..<edits.lowerBound])
            if FileScope.current.contains(path) {
                return try readFile(path, format: format).withEdits(in: text[edits])
            }
        }

        // There is no such file. A path (`net.dot`) gets the error of reading it. Any other word
        // gets the list of names, even with a dot in a parameter (`smal-world:4:0.1`).
        let looksLikePath = text.contains("/") || (text.contains(".") && !text.contains(":"))
        guard looksLikePath else { throw unknownTopologyError(text) }
        return try readFile(text, format: format)
    }

    /// Returns the name before any parameters, size or edits: `grid` for `grid=25~n7`.
    private static func leadingName(in text: String) -> Substring {
        text.prefix { !":=+~".contains($0) }
    }

    private static func unknownTopologyError(_ text: String) -> ValidationError {
        // A failed attempt at a tree: `tree:x`, `tree0` or `treeN`.
        if text.wholeMatch(of: #/tree(:.*|\d+|N)/#) != nil {
            return ValidationError(
                "a tree has 1 to \(treeArities.upperBound) children per node, as in tree10")
        }

        let names = builtInNames + generatorNames
        return ValidationError(
            "it must be one of \(names.joined(separator: ", ")), or a file with a graph"
                + String(leadingName(in: text)).didYouMeanSuffix(among: names))
    }

    // MARK: Edits

    private static var maxEditedNodeCount: Int { NodeRangeText.maxNodeIndex + 1 }

    /// Returns true for `+`, which adds something, and for `~`, which removes something.
    private static func beginsEdit(_ character: Character) -> Bool {
        character == "+" || character == "~"
    }

    /// Returns this unedited topology with the edits in `text`:
    ///
    /// - `+n0-n24` adds a link.
    /// - `~n0>n1` removes a one-way link.
    /// - `=25+node~n7` starts with 25 nodes, adds a node, and removes n7.
    private func withEdits(in text: Substring) throws -> ClusterTopology {
        // In `=25+node~n7`, the size is `=25`, and the matches are `+node` and `~n7`. Without a
        // size, `sizeText` is empty.
        let sizeText = text.prefix { !Self.beginsEdit($0) }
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
