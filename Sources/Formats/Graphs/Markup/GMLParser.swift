import Text

/// A parser for the Graph Modelling Language (Himsolt, "GML: A portable graph file format"):
///
///     graph [ node [ id 0 label "Bern" ] node [ id 1 ] edge [ source 0 target 1 ] ]
///
/// A file is a list of *entries*. Each entry is a key with a number, a string, or a further list in
/// brackets. `nextEntry()` opens a list when it returns the list's key, so the caller must then
/// read or skip that list. In the switches below, `("node", nil)` matches a key with a list, and
/// `("id", let text?)` a key with a number or a string.
///
/// Published files often break the specification, so the parser is lenient: ids may be strings, and
/// parallel edges need no `multigraph 1`.
struct GMLParser {
    private struct Entry {
        /// The key in lower case; empty if it is too long to have a meaning here.
        let keyword: String
        let key: String
        /// The number or string; nil for a list, whose entries follow.
        let text: String?
        let line: Int
    }

    /// A length that no keyword reaches.
    private static var keywordLengthLimit: Int { 16 }

    private let bytes: [UInt8]
    private var position = 0
    private var line = 1
    /// The entries whose lists are open, from the outside in.
    private var openLists: [Entry] = []
    private var graph = MarkupGraph()
    /// The program that wrote the file, in lower case, such as `gephi`. The graph editor yEd calls
    /// itself `yfiles`.
    private var creator = ""

    static func parse(_ bytes: [UInt8]) throws(GraphFileError) -> GraphBuilder {
        var parser = GMLParser(bytes: bytes)
        try parser.readFile()
        return try parser.graph.makeBuilder()
    }

    private init(bytes: [UInt8]) { self.bytes = bytes }

    /// Returns true if `head`, the start of a file in lower case, has `graph [` at the start of a
    /// line, or anywhere if it begins with `creator` or `version`.
    static func recognizes(_ head: String) -> Bool {
        // Matches `graph [ node [` and `graph [ directed 1`. In place of the key, there may be `]`,
        // a comment, or the end of the text.
        let graphStart = #/graph\s*\[\s*(?:[\]#]|$|[a-z_]\w*[\s\["])/#

        // creator "igraph" version 1 graph [ directed 0
        let hasPreamble = head.hasPrefix("creator") || head.hasPrefix("version")
        if hasPreamble { return head.contains(graphStart) }

        // The search stops at a brace, because Graphviz has `digraph { graph [ rankdir = LR ] }`.
        let text = head.prefix { $0 != "{" }
        return text.matches(of: graphStart).contains { match in
            let previous = text[..<match.range.lowerBound].last { $0 != " " && $0 != "\t" }
            let beginsLine = previous == nil || previous == "\n"
            return beginsLine
        }
    }

    // MARK: Graph

    /// Reads `Creator "yFiles" graph [ … ]`. Any further graph is skipped with a warning.
    private mutating func readFile() throws(GraphFileError) {
        var graphCount = 0
        while let entry = try nextEntry() {
            switch (entry.keyword, entry.text) {
            case ("creator", let text?): setCreator(text)
            case ("graph", nil):
                graphCount += 1
                if graphCount == 1 {
                    try readGraph()
                } else {
                    if graphCount == 2 { graph.warnings.append(.secondGraph(line: entry.line)) }
                    try skip(entry)
                }
            case ("node", nil), ("edge", nil):
                throw GraphFileError(
                    "this \(entry.keyword) is outside of 'graph [ … ]'", line: entry.line)
            default: try skip(entry)
            }
        }
        guard graphCount > 0 else { throw GraphFileError("there is no 'graph [ … ]'") }
    }

    /// Reads the list in `graph [ directed 1 node [ … ] edge [ … ] ]`. The nodes and edges of a
    /// nested graph become part of the outermost graph.
    private mutating func readGraph() throws(GraphFileError) {
        let isOutermost = openLists.count == 1
        while let entry = try nextEntry() {
            switch (entry.keyword, entry.text) {
            case ("node", nil): try readNode(line: entry.line)
            case ("edge", nil): try readEdge(line: entry.line)
            case ("graph", nil): try readGraph()
            case ("creator", let text?): setCreator(text)
            case ("directed", _?) where isOutermost: graph.isDirected = try Self.boolean(in: entry)
            case ("crs", let text?): graph.isGeographic = text.isGeographicCRS
            default: try skip(entry)
            }
        }
    }

    private mutating func setCreator(_ text: String) {
        creator = text.prefix(Self.keywordLengthLimit).lowercased()
    }

    /// Reads the list in `node [ id 1 label "a" graphics [ x 15.0 y 30.0 ] ]`.
    ///
    /// Of several ids, the first counts; without any, the label serves as the id.
    private mutating func readNode(line: Int) throws(GraphFileError) {
        // The node takes its place now, so that it precedes the nodes of a graph inside it.
        let index = graph.nodes.count
        var node = MarkupGraph.Node(line: line)
        graph.nodes.append(node)

        while let entry = try nextEntry() {
            switch (entry.keyword, entry.text) {
            case ("id", let text?): node.id = node.id ?? Self.normalizedID(text)
            case ("isgroup", _?): node.isGroup = try Self.boolean(in: entry)
            case ("graph", nil):
                node.isGroup = true
                try readGraph()
            case ("graphics", nil):
                var drawing = try readCoordinates(addingTo: NodeAttributes())
                // In `attributes.center`, y grows upwards. The file's y is taken to grow downwards,
                // unless Gephi has written it.
                if creator != "gephi" { drawing.y?.negate() }
                node.attributes.center = (x: drawing.x, y: drawing.y)
            case ("pos", nil), ("position", nil), ("location", nil):
                node.attributes = try readCoordinates(addingTo: node.attributes)
            case (_, let text?): node.attributes.set(entry.key, to: text)
            default: try skip(entry)
            }
        }

        node.id = node.id ?? node.attributes.label
        graph.nodes[index] = node
    }

    /// Reads the list in `position [ x 1 y 2 ]` or `graphics [ center [ x 1 y 2 ] ]`, and returns
    /// `attributes` with the coordinates added.
    private mutating func readCoordinates(
        addingTo attributes: NodeAttributes
    ) throws(GraphFileError) -> NodeAttributes {
        var attributes = attributes
        while let entry = try nextEntry() {
            switch (entry.keyword, entry.text) {
            case ("center", nil): attributes = try readCoordinates(addingTo: attributes)
            case (_, let text?): attributes.set(entry.key, to: text)
            default: try skip(entry)
            }
        }
        return attributes
    }

    /// Reads the list in `edge [ source 0 target 1 delay 1.5 ]`. A second `source` or `target` is
    /// an ordinary attribute, like `delay`.
    private mutating func readEdge(line: Int) throws(GraphFileError) {
        var link = MarkupGraph.Link(line: line)
        while let entry = try nextEntry() {
            switch (entry.keyword, entry.text) {
            case ("source", let text?) where link.source == nil:
                link.source = Self.normalizedID(text)
            case ("target", let text?) where link.target == nil:
                link.target = Self.normalizedID(text)
            case ("directed", _?): link.isDirected = try Self.boolean(in: entry)
            case ("graphics", nil) where creator == "yfiles": link.arrowheads = try readArrowheads()
            case (_, let text?): link.setAttribute(entry.key, to: text)
            default: try skip(entry)
            }
        }
        graph.links.append(link)
    }

    /// Reads the list in `graphics [ targetArrow "standard" ]` or `graphics [ arrow "last" ]`,
    /// where `first` is the edge's source and `last` is its target.
    private mutating func readArrowheads() throws(GraphFileError) -> MarkupGraph.Arrowheads {
        var arrowheads = MarkupGraph.Arrowheads()
        while let entry = try nextEntry() {
            switch (entry.keyword, entry.text) {
            case ("sourcearrow", let shape?): arrowheads.isAtSource = shape != "none"
            case ("targetarrow", let shape?): arrowheads.isAtTarget = shape != "none"
            case ("arrow", let ends?):
                arrowheads.isAtSource = ends == "first" || ends == "both"
                arrowheads.isAtTarget = ends == "last" || ends == "both"
            default: try skip(entry)
            }
        }
        return arrowheads
    }

    /// Returns the value of an entry such as `directed 1`.
    private static func boolean(in entry: Entry) throws(GraphFileError) -> Bool {
        guard let value = entry.text?.booleanValue else {
            throw GraphFileError("'\(entry.key)' must be 0 or 1", line: entry.line)
        }
        return value
    }

    /// Returns an id in one spelling, since `7`, `07` and `7.0` are the same number.
    private static func normalizedID(_ text: String) -> String {
        let wholePart = text.hasSuffix(".0") ? String(text.dropLast(2)) : text
        guard let number = Int(wholePart) else { return text }
        return String(number)
    }

    // MARK: Entries

    /// Returns the next entry of the innermost open list: `id 7`, `label "Bern"`, or `node [`,
    /// which opens a list. At the end of the list, closes it and returns nil.
    private mutating func nextEntry() throws(GraphFileError) -> Entry? {
        guard let first = skipBlanks() else {
            // The file has ended, which is right only outside of all lists.
            guard let list = openLists.last else { return nil }
            throw GraphFileError(
                "'\(list.key.prefix(40)) [' is not closed: add ']'", line: list.line)
        }

        if first == "]" {
            guard openLists.popLast() != nil else {
                throw GraphFileError("this ']' closes no list", line: line)
            }
            position += 1
            return nil
        }

        let key = readWord()
        let isKey = first.properties.isAlphabetic || first == "_" || !first.isASCII
        guard isKey else {
            let found = key.isEmpty ? String(first) : key
            throw GraphFileError(
                "expected a key, found \(found.quotedExcerpt): write a key and one value, as in "
                    + "label \"New York\"", line: line)
        }
        return try readValue(of: key)
    }

    /// Reads the `7`, `"Bern"` or `[` after a key, and returns the whole entry.
    private mutating func readValue(of key: String) throws(GraphFileError) -> Entry {
        let keyLine = line
        let keyword = key.utf8.count < Self.keywordLengthLimit ? key.lowercased() : ""

        switch skipBlanks() {
        case nil, "]":
            throw GraphFileError("the key \(key.quotedExcerpt) has no value", line: keyLine)
        case "[":
            guard openLists.count < MarkupGraph.maximumDepth else {
                throw GraphFileError(
                    "lists may be nested at most \(MarkupGraph.maximumDepth) deep", line: keyLine)
            }
            position += 1
            // The key is escaped, because an error prints it if the list is never closed.
            let list = Entry(keyword: keyword, key: key.terminalEscaped, text: nil, line: keyLine)
            openLists.append(list)
            return list
        case "\"":
            return Entry(keyword: keyword, key: key, text: try readString(), line: keyLine)
        default:
            return Entry(keyword: keyword, key: key, text: readWord(), line: keyLine)
        }
    }

    private mutating func skip(_ entry: Entry) throws(GraphFileError) {
        let hasList = entry.text == nil
        guard hasList else { return }

        // The entry's list is the innermost open list. Read until it is closed.
        let depth = openLists.count
        while openLists.count >= depth { _ = try nextEntry() }
    }

    // MARK: Characters

    /// Skips white space and `# comments`, and returns the character after them; nil at the end.
    private mutating func skipBlanks() -> Unicode.Scalar? {
        var isInComment = false
        while position < bytes.count {
            let character = bytes[position].ascii
            if character == "\n" {
                line += 1
                isInComment = false
            } else if character == "#" {
                isInComment = true
            } else if isAtNoBreakSpace {
                // A no-break space has two bytes. The other is skipped below.
                position += 1
            } else if character > " " && !isInComment {
                return character
            }
            position += 1
        }
        return nil
    }

    /// True at U+00A0, which is C2 A0 in UTF-8.
    private var isAtNoBreakSpace: Bool {
        bytes[position] == 0xC2 && bytes[position...].starts(with: [0xC2, 0xA0])
    }

    /// Reads a key or a value without quotes, such as `label` or `-1.5`.
    private mutating func readWord() -> String {
        let start = position
        while position < bytes.count {
            let character = bytes[position].ascii
            let isDelimiter =
                character <= " " || character == "[" || character == "]" || character == "\""
            if isDelimiter || isAtNoBreakSpace { break }
            position += 1
        }
        return String(decoding: bytes[start..<position], as: UTF8.self)
    }

    /// Reads a string such as `"Z&#252;rich"` from its opening quote, and returns `Zürich`.
    private mutating func readString() throws(GraphFileError) -> String {
        let startLine = line
        var text: [UInt8] = []
        for index in bytes.indices[(position + 1)...] {
            let character = bytes[index].ascii
            if character == "\n" { line += 1 }
            if character == "\"" {
                // GML has no backslash escapes, but some programs write \" inside a string. At the
                // end of a line or a list, the quote still closes the string, as in "C:\".
                let isEscaped = text.last?.ascii == "\\" && !endsLineOrList(at: index)
                guard isEscaped else {
                    position = index + 1
                    return String(decoding: text, as: UTF8.self).decodingCharacterReferences
                }

                // The quote replaces the backslash.
                text.removeLast()
            }
            text.append(bytes[index])
        }
        throw GraphFileError("the string is not closed: add '\"'", line: startLine)
    }

    /// Returns true if only spaces are between `index` and the end of its line or list.
    private func endsLineOrList(at index: Int) -> Bool {
        let following = bytes[(index + 1)...].first { $0.ascii != " " }
        guard let following else { return true }
        return following.ascii == "\n" || following.ascii == "]"
    }
}
