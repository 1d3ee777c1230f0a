import ArgumentParser
package import Engine
import Files
import Text

/// Topologies as the value of `--topology`: a name, an inline graph or a file, then any edits.
extension Overlay {
    /// The built-in topologies by name, including Maelstrom's `tree`.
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

    /// The text that gives the topology without any file.
    package var text: String {
        givenGraph.map { InlineGraph.text(of: $0.graph, called: $0.name) + editSuffix } ?? name
    }

    /// The value of `--topology` that repeats the topology here: its file if that exists, and
    /// otherwise the graph itself.
    var argument: String {
        givenGraph.map { InlineFile.isNeeded(for: $0.name) } == true ? text : name
    }

    /// Returns true if `word` names a topology without a file, although its parameters or edits may
    /// be wrong.
    package static func isFilelessTopology(_ word: String) -> Bool {
        let stem = word.prefix { !":=+~".contains($0) }
        return word.hasPrefix(InlineGraph.prefix) || named(stem) != nil
    }

    /// Returns the topology that `text` describes, reading a file if it names one.
    ///
    /// Throws a `GraphFileError` for a mistake in the file, and otherwise a `ValidationError`.
    static func read(_ text: String, format: GraphFormat? = nil) throws -> Overlay {
        if let overlay = named(text), !overlay.isCustomTree { return overlay }
        let text = text.hasPrefix("%") ? text.percentDecoded : text
        if !text.hasPrefix(InlineGraph.prefix) {
            if text == "-" || FileScope.current.contains(text) { return try file(text, format) }
            let stem = String(text.prefix { $0 != "+" && $0 != "~" })
            let isShadowed = named(stem)?.isCustomTree == true && FileScope.current.contains(stem)
            if !isFilelessTopology(text) || isShadowed { return try editedFile(text, format) }
        }
        return try parse(text)
    }

    /// True for a tree outside the menu. A file with its name takes precedence over it.
    private var isCustomTree: Bool { isTree && !Self.all.contains(self) }

    /// Returns the topology that `text` describes without a file.
    static func parse(_ text: String) throws -> Overlay {
        guard isFilelessTopology(text) else { throw unknown(text) }
        let isInline = text.hasPrefix(InlineGraph.prefix)
        let stem = text.prefix { $0 != "+" && $0 != "~" && (isInline || $0 != "=") }
        let base: Overlay
        do {
            base =
                try isInline
                ? InlineGraph.overlay(in: stem) : named(stem) ?? generated(String(stem))
        } catch let failure as GraphGenerator.Failure {
            let name = stem.prefix { $0 != ":" }
            if name == "tree" { throw unknown(text) }
            throw ValidationError(
                GraphGenerator.named(name) == nil ? "\(name) has no parameters" : "\(failure)")
        }
        return try base.withEdits(in: text[stem.endIndex...])
    }

    private static func file(_ name: String, _ format: GraphFormat?) throws -> Overlay {
        let path = try FileScope.current.path(of: name)
        let (graph, metadata) = try TopologyGraph.read(file: path, format: format)
        return Overlay(graph, name: name, metadata: metadata)
    }

    private static func editedFile(_ text: String, _ format: GraphFormat?) throws -> Overlay {
        if let edits = text.firstRange(of: #/([+~](node|n\d+([->]n\d+)?))+$/#),
            case let path = String(text[..<edits.lowerBound]), FileScope.current.contains(path)
        {
            return try file(path, format).withEdits(in: text[edits])
        }
        guard text.contains("/") || text.contains(".") && !text.contains(":") else {
            throw unknown(text)
        }
        return try file(text, format)
    }

    private static func unknown(_ text: String) -> ValidationError {
        if text.wholeMatch(of: #/tree(:.*|\d+|N)/#) != nil {
            return ValidationError(
                "a tree has 1 to \(treeArities.upperBound) children per node, as in tree10")
        }
        let names = builtInNames + generatorNames
        return ValidationError(
            "it must be one of \(names.joined(separator: ", ")), or a file with a graph"
                + String(text.prefix { !":=+~".contains($0) }).didYouMeanSuffix(among: names))
    }

    // MARK: Edits

    /// Returns the unedited topology with the edits in `text`, such as `+n0-n24` or `=25+node`.
    private func withEdits(in text: Substring) throws -> Overlay {
        let size = text.prefix { $0 != "+" && $0 != "~" }
        let edits = try text[size.endIndex...].matches(of: #/[+~][^+~]*/#).map {
            try TopologyEdit(word: $0.output)
        }
        let largest = min(nodeCounts.upperBound, NodeRangeText.maxNodeIndex + 1)
        let hasSize = requiredNodeCount == nil && edits.contains(where: \.changesNodes)
        guard hasSize != size.isEmpty else {
            throw ValidationError(
                hasSize
                    ? "give the number of nodes before the edits, as in \(name)=25\(text)"
                    : "'\(size)' is only for added or removed nodes: use '--node-count'")
        }
        let baseCount =
            hasSize
            ? try OptionText.wholeNumber(
                String(size.dropFirst()), in: nodeCounts.lowerBound...largest) : largest
        var (count, removed) = (baseCount, Set<Int>())
        for edit in edits {
            if let absent = edit.editNumbers.first(where: { $0 >= count || removed.contains($0) }) {
                throw ValidationError("'\(edit)' names n\(absent), which is not in the graph")
            }
            if edit == .addNode { count += 1 }
            if case .removeNode(let node) = edit { removed.insert(node) }
        }
        guard (1...NodeRangeText.maxNodeIndex + 1).contains(count - removed.count) else {
            throw ValidationError(
                "the edits must leave 1 to \(NodeRangeText.maxNodeIndex + 1) nodes")
        }
        return edits.isEmpty ? self : appending(edits, nodeCount: baseCount)
    }
}

extension TopologyEdit {
    /// Creates the edit from its `description`.
    fileprivate init(word: Substring) throws {
        let (isAdded, isOneWay) = (word.first == "+", word.contains(">"))
        let nodes = word.dropFirst().split(separator: isOneWay ? ">" : "-")
            .map { $0.first == "n" ? Int(digits: $0.dropFirst()) : nil }
        if word == "+node" {
            self = .addNode
        } else if nodes.count == 1, let node = nodes[0], word == "~n\(node)" {
            self = .removeNode(node)
        } else if nodes.count == 2, let one = nodes[0], let other = nodes[1],
            one != other || !isAdded
        {
            self.init(adding: isAdded, one, other, isOneWay: isOneWay)
        } else {
            throw ValidationError(
                "'\(word.prefix(40))' is not an edit: +n0-n24 links two nodes, ~n0-n1 removes a "
                    + "link, +node adds a node, and ~n7 removes one")
        }
    }

    /// Creates the edit of a link, with the ends of an undirected link in ascending order.
    init(adding isAdded: Bool, _ one: Int, _ other: Int, isOneWay: Bool) {
        let (one, other) = isOneWay || one < other ? (one, other) : (other, one)
        self =
            isAdded
            ? .link(one, other, isOneWay: isOneWay) : .unlink(one, other, isOneWay: isOneWay)
    }
}
