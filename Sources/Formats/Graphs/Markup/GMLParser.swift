import Text

/// A parser for the Graph Modelling Language (Himsolt, "GML: A portable graph file format"), in
/// which a file is a list of keys, each with a number, a string, or a list in brackets.
///
/// Published files often break the specification, so the parser is lenient: ids may be strings, and
/// parallel edges need no `multigraph 1`.
struct GMLParser {
    /// A key with its value.
    private struct Entry {
        /// The key in lower case, if it is short enough to have a meaning here.
        let keyword: String
        let key: String
        /// The number or string; nil for a list, whose entries follow.
        let text: String?
        let line: Int
    }

    private let bytes: [UInt8]
    private var position = 0
    private var line = 1
    /// The entries whose lists are open, from the outside in.
    private var open: [Entry] = []
    private var graph = MarkupGraph()
    /// The program that wrote the file, in lower case.
    private var creator = ""

    static func parse(_ bytes: [UInt8]) throws(GraphFileError) -> GraphBuilder {
        var parser = GMLParser(bytes: bytes)
        try parser.readFile()
        return try parser.graph.makeBuilder()
    }

    private init(bytes: [UInt8]) { self.bytes = bytes }

    /// Returns true if a file that begins with `head`, in lower case, has `graph [` and then a key.
    /// After a brace, these are the attributes of a graph in DOT.
    static func recognizes(_ head: String) -> Bool {
        let hasPreamble = head.hasPrefix("creator") || head.hasPrefix("version")
        let text = hasPreamble ? head[...] : head.prefix { $0 != "{" }
        return text.matches(of: #/graph\s*\[\s*(?:[\]#]|$|[a-z_]\w*[\s\["])/#).contains { match in
            hasPreamble
                || text[..<match.range.lowerBound].last { $0 != " " && $0 != "\t" } ?? "\n" == "\n"
        }
    }

    // MARK: Graph

    private mutating func readFile() throws(GraphFileError) {
        var graphCount = 0
        while let entry = try next() {
            switch (entry.keyword, entry.text) {
            case ("creator", let text?): creator = text.prefix(20).lowercased()
            case ("graph", nil):
                graphCount += 1
                if graphCount == 2 { graph.warnings.append(.secondGraph(line: entry.line)) }
                if graphCount == 1 { try readGraph() } else { try skip(entry) }
            case ("node", nil), ("edge", nil):
                throw GraphFileError(
                    "this \(entry.keyword) is outside of 'graph [ … ]'", line: entry.line)
            default: try skip(entry)
            }
        }
        guard graphCount > 0 else { throw GraphFileError("there is no 'graph [ … ]'") }
    }

    private mutating func readGraph() throws(GraphFileError) {
        let isOutermost = open.count == 1
        while let entry = try next() {
            switch (entry.keyword, entry.text) {
            case ("node", nil): try readNode(line: entry.line)
            case ("edge", nil): try readEdge(line: entry.line)
            case ("graph", nil): try readGraph()
            case ("creator", let text?): creator = text.prefix(20).lowercased()
            case ("directed", _?) where isOutermost: graph.isDirected = try flag(entry)
            case ("crs", let text?): graph.isGeographic = text.isGeographicCRS
            default: try skip(entry)
            }
        }
    }

    private mutating func readNode(line: Int) throws(GraphFileError) {
        let index = graph.nodes.count
        var node = MarkupGraph.Node(line: line)
        graph.nodes.append(node)
        while let entry = try next() {
            switch (entry.keyword, entry.text) {
            case ("id", let text?): node.id = node.id ?? Self.id(text)
            case ("isgroup", _?): node.isGroup = try flag(entry)
            case ("graph", nil):
                node.isGroup = true
                try readGraph()
            case ("graphics", nil):
                let point = try readAttributes()
                // The y of a drawing grows downwards, except in Gephi.
                node.attributes.center = (point.x, point.y.map { creator == "gephi" ? $0 : -$0 })
            case ("pos", nil), ("position", nil), ("location", nil):
                node.attributes = try readAttributes(addingTo: node.attributes)
            case (_, let text?): node.attributes.set(entry.key, to: text)
            default: try skip(entry)
            }
        }
        node.id = node.id ?? node.attributes.label
        graph.nodes[index] = node
    }

    /// Reads a list with the coordinates of a node, which may be in an inner list `center`.
    private mutating func readAttributes(
        addingTo attributes: NodeAttributes = NodeAttributes()
    ) throws(GraphFileError) -> NodeAttributes {
        var attributes = attributes
        while let entry = try next() {
            switch (entry.keyword, entry.text) {
            case ("center", nil): attributes = try readAttributes(addingTo: attributes)
            case (_, let text?): attributes.set(entry.key, to: text)
            default: try skip(entry)
            }
        }
        return attributes
    }

    private mutating func readEdge(line: Int) throws(GraphFileError) {
        var link = MarkupGraph.Link(line: line)
        while let entry = try next() {
            switch (entry.keyword, entry.text) {
            case ("source", let text?) where link.source == nil: link.source = Self.id(text)
            case ("target", let text?) where link.target == nil: link.target = Self.id(text)
            case ("directed", _?): link.isDirected = try flag(entry)
            case ("graphics", nil) where creator == "yfiles": link.arrowheads = try readArrowheads()
            case (_, let text?): link.setAttribute(entry.key, to: text)
            default: try skip(entry)
            }
        }
        graph.links.append(link)
    }

    private mutating func readArrowheads() throws(GraphFileError) -> (Bool, Bool) {
        var (atSource, atTarget) = (false, false)
        while let entry = try next() {
            switch (entry.keyword, entry.text) {
            case ("sourcearrow", let shape?): atSource = shape != "none"
            case ("targetarrow", let shape?): atTarget = shape != "none"
            case ("arrow", let ends?):
                (atSource, atTarget) = (
                    ends == "first" || ends == "both", ends == "last" || ends == "both"
                )
            default: try skip(entry)
            }
        }
        return (atSource, atTarget)
    }

    private func flag(_ entry: Entry) throws(GraphFileError) -> Bool {
        guard let flag = entry.text?.booleanValue else {
            throw GraphFileError("'\(entry.key)' must be 0 or 1", line: entry.line)
        }
        return flag
    }

    /// Returns an id in one spelling, since `7`, `07` and `7.0` are the same number.
    private static func id(_ text: String) -> String {
        Int(text.hasSuffix(".0") ? String(text.dropLast(2)) : text).map(String.init) ?? text
    }

    // MARK: Entries

    /// Returns the next entry of the innermost open list; nil at its end, which closes it.
    private mutating func next() throws(GraphFileError) -> Entry? {
        guard let first = skipBlanks() else {
            guard let list = open.last else { return nil }
            throw GraphFileError(
                "'\(list.key.prefix(40)) [' is not closed: add ']'", line: list.line)
        }
        let line = line
        if first == "]" {
            guard open.popLast() != nil else {
                throw GraphFileError("this ']' closes no list", line: line)
            }
            position += 1
            return nil
        }
        let key = readWord()
        guard first.properties.isAlphabetic || first == "_" || !first.isASCII else {
            let found = key.isEmpty ? String(first) : key
            throw GraphFileError(
                "expected a key, found \(found.quotedExcerpt): write a key and one value, as in "
                    + "label \"New York\"", line: line)
        }
        let keyword = key.utf8.count < 16 ? key.lowercased() : ""
        switch skipBlanks() {
        case nil, "]": throw GraphFileError("the key \(key.quotedExcerpt) has no value", line: line)
        case "[":
            guard open.count < MarkupGraph.maximumDepth else {
                throw GraphFileError(
                    "lists may be nested at most \(MarkupGraph.maximumDepth) deep", line: line)
            }
            position += 1
            open.append(Entry(keyword: keyword, key: key.terminalEscaped, text: nil, line: line))
            return open.last
        case "\"": return Entry(keyword: keyword, key: key, text: try readString(), line: line)
        default: return Entry(keyword: keyword, key: key, text: readWord(), line: line)
        }
    }

    /// Skips the list of `entry`, if it has one.
    private mutating func skip(_ entry: Entry) throws(GraphFileError) {
        guard entry.text == nil else { return }
        let depth = open.count
        while open.count >= depth { _ = try next() }
    }

    /// Skips white space and comments, and returns the character after them; nil at the end.
    private mutating func skipBlanks() -> Unicode.Scalar? {
        var isInComment = false
        while position < bytes.count {
            let character = bytes[position].ascii
            if character == "\n" { (line, isInComment) = (line + 1, false) }
            if character == "#" { isInComment = true }
            if isAtNoBreakSpace {
                position += 1
            } else if character > " " && !isInComment {
                return character
            }
            position += 1
        }
        return nil
    }

    private var isAtNoBreakSpace: Bool {
        bytes[position] == 0xC2 && bytes[position...].starts(with: [0xC2, 0xA0])
    }

    private mutating func readWord() -> String {
        let start = position
        while position < bytes.count, case let character = bytes[position].ascii,
            character > " " && character != "[" && character != "]" && character != "\"",
            !isAtNoBreakSpace
        {
            position += 1
        }
        return String(decoding: bytes[start..<position], as: UTF8.self)
    }

    private mutating func readString() throws(GraphFileError) -> String {
        let startLine = line
        var text: [UInt8] = []
        for index in bytes.indices[(position + 1)...] {
            let character = bytes[index].ascii
            if character == "\n" { line += 1 }
            if character == "\"" {
                // GML has no backslash escapes, but some programs write \" inside a string.
                let following = bytes[(index + 1)...].first { $0 != 0x20 }?.ascii ?? "\n"
                guard text.last?.ascii == "\\", following != "\n", following != "]" else {
                    position = index + 1
                    return String(decoding: text, as: UTF8.self).decodingCharacterReferences
                }
                text.removeLast()
            }
            text.append(bytes[index])
        }
        throw GraphFileError("the string is not closed: add '\"'", line: startLine)
    }
}
