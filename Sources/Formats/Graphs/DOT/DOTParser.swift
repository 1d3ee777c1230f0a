/// A parser for Graphviz's DOT language. `DOTGraph` gives the statements their effects.
struct DOTParser {
    private typealias Token = DOTScanner.Token

    private static let maximumDepth = 64

    private var scanner: DOTScanner
    private var token: Token
    private var graph: DOTGraph

    static func parse(_ bytes: [UInt8]) throws(GraphFileError) -> GraphBuilder {
        var parser = try DOTParser(bytes, keepsEscapes: false)
        try parser.readGraph()
        // Graphviz shows "a\\b" as a\b, but "a\b" is another node.
        if parser.graph.hasMergedNames {
            parser = try DOTParser(bytes, keepsEscapes: true)
            try parser.readGraph()
        }
        try parser.graph.finish()
        return parser.graph.builder
    }

    private init(_ bytes: [UInt8], keepsEscapes: Bool) throws(GraphFileError) {
        var scanner = DOTScanner(bytes)
        token = try scanner.next()
        (self.scanner, graph) = (scanner, DOTGraph(keepsEscapes: keepsEscapes))
    }

    // MARK: Tokens

    @discardableResult
    private mutating func advance() throws(GraphFileError) -> Token {
        let current = token
        graph.builder.line = current.line
        token = try scanner.next()
        return current
    }

    private mutating func take(_ symbol: Unicode.Scalar) throws(GraphFileError) -> Bool {
        guard token.kind == .symbol(symbol) else { return false }
        try advance()
        return true
    }

    private mutating func takeSeparator() throws(GraphFileError) -> Bool {
        try take(token.kind == .symbol(",") ? "," : ";")
    }

    private mutating func readID(_ expected: String) throws(GraphFileError) -> Token {
        guard token.isID else { throw unexpected(expected) }
        return try advance()
    }

    private func unexpected(_ expected: String) -> GraphFileError {
        let found = token.kind == .end ? "the end of the file" : token.text.quotedExcerpt
        let hint = token.keyword == nil ? "" : ", which is a keyword: as a name, it needs quotes"
        return GraphFileError("expected \(expected), found \(found)\(hint)", line: token.line)
    }

    // MARK: Statements

    private mutating func readGraph() throws(GraphFileError) {
        graph.isStrict = token.keyword == "strict"
        if graph.isStrict { try advance() }
        guard token.keyword == "graph" || token.keyword == "digraph" else {
            throw unexpected("'graph' or 'digraph'")
        }
        graph.isDirected = token.keyword == "digraph"
        try advance()
        if token.isID { graph.name = try advance().text }
        try readBlock()
        _ = try take(";")
        if ["strict", "graph", "digraph"].contains(token.keyword) {
            graph.builder.warnings.append(.secondGraph(line: token.line))
        } else if token.kind != .end {
            throw unexpected("nothing after the graph's closing '}'")
        }
    }

    // The next four functions recurse for each subgraph. They leave all other work to functions
    // that do not, because in a debug build, each call that may throw enlarges a stack frame.

    /// Reads statements in braces.
    private mutating func readBlock() throws(GraphFileError) {
        let line = try openBlock()
        while try skipToNodesOrEdges(inBlockOf: line) { try readNodesOrEdges() }
    }

    private mutating func readNodesOrEdges() throws(GraphFileError) {
        var ends: [DOTGraph.End] = []
        repeat {
            guard let end = try readEnd(isFirst: ends.isEmpty) else { return }
            ends.append(end)
        } while try takeEdge()
        try finishStatement(about: ends)
    }

    /// Reads one side of an edge: a subgraph, or nodes with commas between them. Returns nil if the
    /// statement turns out to be an assignment, such as `rankdir = LR`.
    private mutating func readEnd(isFirst: Bool) throws(GraphFileError) -> DOTGraph.End? {
        guard isAtSubgraph else { return try readNodes(mayBeAssignment: isFirst) }
        return try readSubgraph()
    }

    private mutating func readSubgraph() throws(GraphFileError) -> DOTGraph.End {
        let (end, isOpen) = try openSubgraph()
        if isOpen {
            try readBlock()
            graph.close()
        }
        return end
    }

    // MARK: Parts of statements

    private var isAtSubgraph: Bool { token.keyword == "subgraph" || token.kind == .symbol("{") }

    /// Reads the opening brace of a block, and returns its line.
    private mutating func openBlock() throws(GraphFileError) -> Int {
        let line = token.line
        guard try take("{") else { throw unexpected("'{'") }
        guard graph.depth <= Self.maximumDepth else {
            throw GraphFileError(
                "subgraphs may be nested at most \(Self.maximumDepth) deep", line: line)
        }
        return line
    }

    /// Reads separators and default attributes. Returns true before any other statement, and false
    /// after the closing brace of the block that began in `line`.
    private mutating func skipToNodesOrEdges(inBlockOf line: Int) throws(GraphFileError) -> Bool {
        while try !take("}") {
            if token.kind == .end { throw unexpected("'}' to close the '{' of line \(line)") }
            if try takeSeparator() { continue }
            guard let keyword = token.keyword, ["graph", "node", "edge"].contains(keyword) else {
                return true
            }

            try advance()
            guard token.kind == .symbol("[") else {
                throw unexpected("'[' after the keyword '\(keyword)' (a name needs quotes)")
            }
            let attributes = try readAttributes()
            if keyword == "node" { try graph.setNodeDefaults(attributes) }
            if keyword == "edge" { try graph.setEdgeDefaults(attributes) }
        }
        return false
    }

    /// Reads a subgraph up to its block, and opens it. A name without a block means an earlier
    /// subgraph, which stays closed.
    private mutating func openSubgraph() throws(GraphFileError) -> (DOTGraph.End, isOpen: Bool) {
        var name: String?
        if token.keyword == "subgraph" {
            try advance()
            if token.isID { name = try advance().text }
        }
        if let name, token.kind != .symbol("{") {
            return (.subgraph(graph.earlierSubgraph(named: name)), isOpen: false)
        }

        let subgraph = graph.subgraph(named: name)
        try graph.open(subgraph)
        return (.subgraph(subgraph), isOpen: true)
    }

    /// Reads nodes with commas between them. Returns nil if it has read an assignment instead.
    private mutating func readNodes(mayBeAssignment: Bool) throws(GraphFileError) -> DOTGraph.End? {
        var name = try readID("the name of a node")
        if mayBeAssignment, try take("=") {
            _ = try readID("a value after '='")
            return nil
        }

        let start = graph.mentions.count
        while true {
            try graph.mention(name)
            while try take(":") { _ = try readID("a port after ':'") }
            guard try take(","), token.isID else { return .nodes(start..<graph.mentions.count) }
            name = try advance()
        }
    }

    /// Skips `--` or `->` if it comes next. Returns true if it did.
    private mutating func takeEdge() throws(GraphFileError) -> Bool {
        guard case .edge(let isArrow) = token.kind else { return false }
        guard isArrow == graph.isDirected else {
            throw GraphFileError(
                isArrow
                    ? "'->' needs a 'digraph': write '--', or begin with 'digraph'"
                    : "'--' needs a 'graph': write '->', or begin with 'graph'",
                line: token.line)
        }
        try advance()
        return true
    }

    /// Reads the attributes at the end of a statement, and gives the statement its effect.
    private mutating func finishStatement(about ends: [DOTGraph.End]) throws(GraphFileError) {
        let attributes = try readAttributes()
        if ends.count > 1 {
            try graph.addEdges(ends, attributes: attributes)
        } else if case .nodes(let range) = ends[0] {
            try graph.setAttributes(attributes, of: range)
        }
    }

    /// Reads any lists in brackets.
    private mutating func readAttributes() throws(GraphFileError) -> DOTGraph.Attributes {
        var attributes: DOTGraph.Attributes = [:]
        while case let line = token.line, try take("[") {
            while try !take("]") {
                if try takeSeparator() { continue }
                let key = try readID("an attribute, or ']' to close the '[' of line \(line)").text
                guard try take("=") else { continue }
                guard token.isID || token.keyword != nil else {
                    throw unexpected("a value for \(key.quotedExcerpt)")
                }
                let value = try advance()
                if key.utf8.count <= GraphBuilder.maximumNameLength { attributes[key] = value }
            }
        }
        return attributes
    }
}
