/// A recursive-descent parser for Graphviz's DOT language, such as `graph { a -- b [delay=5] }`.
///
/// An *end* is one side of an edge operator: the statement `a -- { b c }` has the ends `a` and `{ b
/// c }`.
struct DOTParser {
    private typealias Token = DOTScanner.Token

    /// The limit of nested subgraphs, which bounds the recursion.
    private static let maximumDepth = 64

    private var scanner: DOTScanner
    /// The next token, which has not been consumed yet.
    private var token: Token
    private var graph: DOTGraph

    /// Returns the nodes and links of the first graph in `bytes`.
    static func parse(_ bytes: [UInt8]) throws(GraphFileError) -> GraphBuilder {
        var parser = try DOTParser(bytes, keepsEscapes: false)
        try parser.readGraph()

        // The first pass decodes the escapes in names, so "a\\b" and "a\b" both become a\b. But to
        // Graphviz, they are two nodes. If nodes were merged in that way, read the file again with
        // the names as they are written.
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
        self.scanner = scanner
        graph = DOTGraph(keepsEscapes: keepsEscapes)
    }

    // MARK: Tokens

    @discardableResult
    private mutating func advance() throws(GraphFileError) -> Token {
        let current = token
        graph.builder.line = current.line
        token = try scanner.next()
        return current
    }

    /// Consumes `symbol` if it comes next. Returns true if it did.
    private mutating func take(_ symbol: Unicode.Scalar) throws(GraphFileError) -> Bool {
        guard token.kind == .symbol(symbol) else { return false }
        try advance()
        return true
    }

    /// Consumes `,` or `;` if it comes next. Returns true if it did.
    private mutating func takeSeparator() throws(GraphFileError) -> Bool {
        guard token.kind == .symbol(",") || token.kind == .symbol(";") else { return false }
        try advance()
        return true
    }

    /// Consumes `--` or `->` if it comes next. Returns true if it did.
    private mutating func takeEdgeOperator() throws(GraphFileError) -> Bool {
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

    /// Reads a name or a value, such as `a` or `"New York"`. `expected` describes it for the error.
    @discardableResult
    private mutating func readID(expected: String) throws(GraphFileError) -> Token {
        guard token.isID else { throw syntaxError(expected: expected) }
        return try advance()
    }

    /// Returns an error such as `expected the name of a node, found '}'`.
    private func syntaxError(expected: String) -> GraphFileError {
        let found = token.kind == .end ? "the end of the file" : token.text.quotedExcerpt
        let hint = token.keyword == nil ? "" : ", which is a keyword: as a name, it needs quotes"
        return GraphFileError("expected \(expected), found \(found)\(hint)", line: token.line)
    }

    // MARK: Statements

    /// Reads a whole file, such as `strict digraph net { a -> b }`.
    private mutating func readGraph() throws(GraphFileError) {
        try readHeader()
        try readBlock()
        _ = try take(";")

        let isAtSecondGraph = ["strict", "graph", "digraph"].contains(token.keyword)
        if isAtSecondGraph {
            graph.builder.warnings.append(.secondGraph(line: token.line))
        } else if token.kind != .end {
            throw syntaxError(expected: "nothing after the graph's closing '}'")
        }
    }

    /// Reads the words before the graph's opening brace: `graph`, or `strict digraph net`.
    private mutating func readHeader() throws(GraphFileError) {
        graph.isStrict = token.keyword == "strict"
        if graph.isStrict { try advance() }

        guard token.keyword == "graph" || token.keyword == "digraph" else {
            throw syntaxError(expected: "'graph' or 'digraph'")
        }
        graph.isDirected = token.keyword == "digraph"
        try advance()

        if token.isID { graph.name = try advance().text }
    }

    // The next four functions call each other once more for each nested subgraph, so their stack
    // frames must be small. In a debug build, each call that may throw enlarges the caller's frame.
    // They therefore leave all other work to the functions under "Parts of statements".

    /// Reads statements in braces: `{ node [shape=box]; a -- b }`.
    private mutating func readBlock() throws(GraphFileError) {
        let openingLine = try openBlock()
        while try advanceToNodesOrEdges(inBlockFrom: openingLine) { try readNodesOrEdges() }
    }

    /// Reads a statement such as `a [label=hub]`, `a -- b -- { c d }` or `rankdir = LR`.
    private mutating func readNodesOrEdges() throws(GraphFileError) {
        var ends: [DOTGraph.End] = []
        repeat {
            guard let end = try readEnd(isFirst: ends.isEmpty) else {
                return
            }
            ends.append(end)
        } while try takeEdgeOperator()
        try finishStatement(about: ends)
    }

    /// Reads one side of an edge: a subgraph such as `{ a b }`, or nodes such as `a, b`. Returns
    /// nil if the statement turns out to be an assignment, such as `rankdir = LR`.
    private mutating func readEnd(isFirst: Bool) throws(GraphFileError) -> DOTGraph.End? {
        guard isAtSubgraph else { return try readNodes(mayBeAssignment: isFirst) }
        return try readSubgraph()
    }

    /// Reads `subgraph s { a b }`, `{ a b }` or `subgraph s`.
    private mutating func readSubgraph() throws(GraphFileError) -> DOTGraph.End {
        let (end, hasBlock) = try openSubgraph()
        if hasBlock {
            try readBlock()
            graph.closeSubgraph()
        }
        return end
    }

    // MARK: Parts of statements

    private var isAtSubgraph: Bool { token.keyword == "subgraph" || token.kind == .symbol("{") }

    /// Reads the opening brace of a block, and returns its line.
    private mutating func openBlock() throws(GraphFileError) -> Int {
        let line = token.line
        guard try take("{") else { throw syntaxError(expected: "'{'") }
        guard graph.depth <= Self.maximumDepth else {
            throw GraphFileError(
                "subgraphs may be nested at most \(Self.maximumDepth) deep", line: line)
        }
        return line
    }

    /// Reads separators and default attributes, such as `; node [shape=box];`. Returns true before
    /// any other statement, and false after the closing brace of the block.
    private mutating func advanceToNodesOrEdges(
        inBlockFrom openingLine: Int
    ) throws(GraphFileError) -> Bool {
        while try !take("}") {
            if token.kind == .end {
                throw syntaxError(expected: "'}' to close the '{' of line \(openingLine)")
            }
            if try takeSeparator() { continue }

            guard let keyword = token.keyword, ["graph", "node", "edge"].contains(keyword) else {
                return true
            }
            try readDefaults(for: keyword)
        }
        return false
    }

    /// Reads `node [shape=box]` or `edge [dir=both]`, or `graph [rankdir=LR]`, which has no effect.
    private mutating func readDefaults(for keyword: String) throws(GraphFileError) {
        try advance()
        guard token.kind == .symbol("[") else {
            throw syntaxError(expected: "'[' after the keyword '\(keyword)' (a name needs quotes)")
        }

        let attributes = try readAttributeLists()
        if keyword == "node" { try graph.setNodeDefaults(attributes) }
        if keyword == "edge" { try graph.setEdgeDefaults(attributes) }
    }

    /// Reads a subgraph up to its block, such as `subgraph s` before `{`, and opens it. A name
    /// without a block means an earlier subgraph, which stays closed.
    private mutating func openSubgraph() throws(GraphFileError) -> (DOTGraph.End, hasBlock: Bool) {
        var name: String?
        if token.keyword == "subgraph" {
            try advance()
            if token.isID { name = try advance().text }
        }

        if let name, token.kind != .symbol("{") {
            return (.subgraph(graph.earlierSubgraph(named: name)), hasBlock: false)
        }

        let subgraph = graph.findOrAddSubgraph(named: name)
        try graph.openSubgraph(subgraph)
        return (.subgraph(subgraph), hasBlock: true)
    }

    /// Reads nodes with commas between them: `a, b:port:n`. Returns nil if it has read an
    /// assignment instead, such as `rankdir = LR`.
    ///
    /// A *port*, after a colon, says where an edge touches the node in a drawing. Ports and
    /// assignments have no effect.
    private mutating func readNodes(mayBeAssignment: Bool) throws(GraphFileError) -> DOTGraph.End? {
        var name = try readID(expected: "the name of a node")
        if mayBeAssignment, try take("=") {
            try readID(expected: "a value after '='")
            return nil
        }

        let firstMention = graph.mentions.count
        while true {
            try graph.mentionNode(name)
            while try take(":") { try readID(expected: "a port after ':'") }

            guard try take(","), token.isID else { break }
            name = try advance()
        }
        return .nodes(firstMention..<graph.mentions.count)
    }

    /// Reads the attributes at the end of a statement, such as `[delay=5]`, and gives the statement
    /// its effect. Attributes after a lone subgraph are ignored.
    private mutating func finishStatement(about ends: [DOTGraph.End]) throws(GraphFileError) {
        let attributes = try readAttributeLists()
        if ends.count > 1 {
            try graph.addEdges(between: ends, attributes: attributes)
        } else if case .nodes(let range) = ends[0] {
            try graph.setAttributes(attributes, ofNodesIn: range)
        }
    }

    /// Reads any number of lists in brackets: `[x=1, y=2][label="hub"]`.
    private mutating func readAttributeLists() throws(GraphFileError) -> DOTGraph.Attributes {
        var attributes: DOTGraph.Attributes = [:]
        while token.kind == .symbol("[") {
            let openingLine = try advance().line
            while try !take("]") {
                if try takeSeparator() { continue }
                try readAttribute(into: &attributes, inListFrom: openingLine)
            }
        }
        return attributes
    }

    /// Reads an attribute such as `label="hub"`. A key without `=`, or a key that is too long, is
    /// ignored.
    private mutating func readAttribute(
        into attributes: inout DOTGraph.Attributes, inListFrom openingLine: Int
    ) throws(GraphFileError) {
        let expected = "an attribute, or ']' to close the '[' of line \(openingLine)"
        let key = try readID(expected: expected).text
        guard try take("=") else { return }

        // Unlike a name, a value may be a keyword without quotes, as in `label=node`.
        guard token.isID || token.keyword != nil else {
            throw syntaxError(expected: "a value for \(key.quotedExcerpt)")
        }
        let value = try advance()
        if key.utf8.count <= GraphBuilder.maximumNameLength { attributes[key] = value }
    }
}
