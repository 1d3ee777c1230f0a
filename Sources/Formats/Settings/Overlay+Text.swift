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
///
/// An `Overlay` is a topology. `Overlay.all` lists the built-in ones that the menu offers, and
/// `givenGraph` holds the nodes and links of a topology that came from a file or an inline graph.
extension Overlay {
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

    /// The value of `--topology` that gives the same topology again on this machine: its name or
    /// path, or an inline graph if the file cannot be read again.
    var argument: String {
        guard let givenGraph else { return name }
        let isFileUnreadable = InlineFile.isNeeded(for: givenGraph.name)
        return isFileUnreadable ? text : name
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
    static func read(_ text: String, format: GraphFormat? = nil) throws -> Overlay {
        // 1. A name without edits: `grid`.
        if let overlay = named(text), !overlay.isCustomTree { return overlay }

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
    static func parse(_ text: String) throws -> Overlay {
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
                try InlineGraph.overlay(in: baseText)
            } else {
                try parseName(baseText, in: text)
            }
        return try base.withEdits(in: text[baseText.endIndex...])
    }

    /// Parses the `baseText` with which `text` begins: `grid` or `small-world:4:0.1`.
    private static func parseName(_ baseText: Substring, in text: String) throws -> Overlay {
        if let overlay = named(baseText) { return overlay }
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

    private static func readFile(_ name: String, format: GraphFormat?) throws -> Overlay {
        let path = try FileScope.current.path(of: name)
        let (graph, metadata) = try TopologyGraph.read(file: path, format: format)
        return Overlay(graph, name: name, metadata: metadata)
    }

    /// Reads a file with edits, such as `net.dot+n0-n3~n7`.
    private static func readEditedFile(_ text: String, format: GraphFormat?) throws -> Overlay {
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
}
