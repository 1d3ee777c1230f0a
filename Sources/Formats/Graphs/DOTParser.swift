/// A parser for Graphviz's DOT language. Of the attributes, it uses a node's `label` and `pos`, and
/// an edge's `dir`.
struct DOTParser {
    private typealias Token = DOTScanner.Token

    private static let maximumDepth = 64

    private var scanner: DOTScanner
    private var token: Token
    private var builder = GraphBuilder()
    private var isDirected = false
    /// The nodes in the order in which they are named. A subgraph is one or more ranges of them.
    private var mentions: [Int] = []
    private var subgraphs: [[UInt8]: [Range<Int>]] = [:]
    /// The number of mentions that edges have gone through, which reopened subgraphs multiply.
    private var expandedCount = 0
    private var hasBadPosition = false

    static func parse(_ bytes: [UInt8]) throws(GraphFileError) -> GraphBuilder {
        var scanner = DOTScanner(bytes)
        let token = try scanner.next()
        var parser = DOTParser(scanner: scanner, token: token)
        try parser.readGraph()
        return parser.builder
    }

    private init(scanner: DOTScanner, token: Token) {
        (self.scanner, self.token) = (scanner, token)
    }

    // MARK: Tokens

    @discardableResult
    private mutating func advance() throws(GraphFileError) -> Token {
        let current = token
        builder.line = current.line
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
        let found = token.kind == .end ? "the end of the file" : token.text.excerpt
        let hint = token.keyword == nil ? "" : ", which is a keyword: as a name, it needs quotes"
        return GraphFileError("expected \(expected), found \(found)\(hint)", line: token.line)
    }

    // MARK: Statements

    private mutating func readGraph() throws(GraphFileError) {
        if token.keyword == "strict" { try advance() }
        guard token.keyword == "graph" || token.keyword == "digraph" else {
            throw unexpected("'graph' or 'digraph'")
        }
        isDirected = try advance().keyword == "digraph"
        builder.isDeclaredDirected = isDirected
        if token.isID { try advance() }
        try readBlock(direction: isDirected ? "forward" : "none", depth: 0)
        _ = try take(";")
        if ["strict", "graph", "digraph"].contains(token.keyword) {
            builder.warnings.append(
                GraphFileError("only the first graph of the file is read", line: token.line))
        } else if token.kind != .end {
            throw unexpected("nothing after the graph's closing '}'")
        }
    }

    /// Reads statements in braces. `direction` is the default for `dir`.
    private mutating func readBlock(direction: String, depth: Int) throws(GraphFileError) {
        let line = token.line
        guard try take("{") else { throw unexpected("'{'") }
        guard depth <= Self.maximumDepth else {
            throw GraphFileError(
                "subgraphs may be nested at most \(Self.maximumDepth) deep", line: line)
        }
        var direction = direction
        while try !take("}") {
            if token.kind == .end { throw unexpected("'}' to close the '{' of line \(line)") }
            if try takeSeparator() { continue }
            if let keyword = token.keyword, ["graph", "node", "edge"].contains(keyword) {
                try advance()
                guard token.kind == .symbol("[") else {
                    throw unexpected("'[' after the keyword '\(keyword)' (a name needs quotes)")
                }
                let attributes = try readAttributes()
                if keyword == "edge" { direction = attributes["dir"]?.text ?? direction }
            } else {
                try readNodesOrEdges(direction: direction, depth: depth)
            }
        }
    }

    private mutating func readNodesOrEdges(direction: String, depth: Int) throws(GraphFileError) {
        var first: Token?
        if token.isID {
            first = try advance()
            if try take("=") {
                _ = try readID("a value after '='")
                return
            }
        }
        var ends = [try readEnd(first: first, direction: direction, depth: depth)]
        while case .edge(let isArrow) = token.kind {
            guard isArrow == isDirected else {
                throw GraphFileError(
                    isArrow
                        ? "'->' needs a 'digraph': write '--', or begin with 'digraph'"
                        : "'--' needs a 'graph': write '->', or begin with 'graph'",
                    line: token.line)
            }
            try advance()
            ends.append(try readEnd(first: nil, direction: direction, depth: depth))
        }
        let attributes = try readAttributes()
        if ends.count > 1 {
            try link(ends, direction: attributes["dir"]?.text ?? direction)
        } else if first != nil {
            for node in mentions[ends[0][0]] { apply(attributes, to: node) }
        }
    }

    /// Reads one side of an edge: a subgraph, or nodes with commas between them. `first` is a name
    /// that has been read already. Returns ranges of `mentions`.
    private mutating func readEnd(
        first: Token?, direction: String, depth: Int
    ) throws(GraphFileError) -> [Range<Int>] {
        let start = mentions.count
        if first == nil && (token.keyword == "subgraph" || token.kind == .symbol("{")) {
            var name: [UInt8]?
            if token.keyword == "subgraph" {
                try advance()
                if token.isID { name = Array(try advance().text.utf8) }
            }
            if name == nil || token.kind == .symbol("{") {
                try readBlock(direction: direction, depth: depth + 1)
            }
            guard let name else { return [start..<mentions.count] }
            if mentions.count > start {
                subgraphs[name, default: []].append(start..<mentions.count)
            }
            return subgraphs[name] ?? []
        }
        var next = first
        repeat {
            let name = if let next { next } else { try readID("the name of a node") }
            mentions.append(try builder.node(name.name))
            next = nil
            while try take(":") { _ = try readID("a port after ':'") }
        } while try take(",") && token.isID
        return [start..<mentions.count]
    }

    /// Reads any lists in brackets, and returns the attributes that have a meaning here.
    private mutating func readAttributes() throws(GraphFileError) -> [String: Token] {
        var attributes: [String: Token] = [:]
        while case let line = token.line, try take("[") {
            while try !take("]") {
                if try takeSeparator() { continue }
                let key = try readID("an attribute, or ']' to close the '[' of line \(line)").text
                guard try take("=") else { continue }
                guard token.isID || token.keyword != nil else {
                    throw unexpected("a value for \(key.excerpt)")
                }
                let value = try advance()
                if key == "label" || key == "pos" || key == "dir" { attributes[key] = value }
            }
        }
        return attributes
    }

    // MARK: Effects

    private mutating func link(_ ends: [[Range<Int>]], direction: String) throws(GraphFileError) {
        var sources: [Int] = []
        let isOneWay = direction == "forward" || direction == "back"
        for end in ends {
            expandedCount += end.reduce(0) { $0 + $1.count }
            guard expandedCount <= 4 * GraphBuilder.maximumLinkCount else {
                throw GraphFileError(
                    "the links between subgraphs name too many nodes", line: builder.line)
            }
            var targets = end.flatMap { mentions[$0] }
            if targets.count > 1 {
                var seen: Set<Int> = []
                targets = targets.filter { seen.insert($0).inserted }
            }
            try builder.checkRoom(forLinks: sources.count * targets.count)
            for source in sources {
                for target in targets {
                    let (from, to) = direction == "back" ? (target, source) : (source, target)
                    try builder.link(from, to, isDirected: isOneWay)
                }
            }
            sources = targets
        }
    }

    private mutating func apply(_ attributes: [String: Token], to node: Int) {
        if let label = attributes["label"] {
            builder.setLabel(label.label(ofNode: builder.names[node]), of: node)
        }
        guard let position = attributes["pos"], !position.text.isEmpty else { return }
        // Python's libraries write a tuple or an array as they print it.
        let numbers = position.text.utf8.prefix(200).split { ", !()[]\"".utf8.contains($0) }
            .map { Double(String(decoding: $0, as: UTF8.self)) }
        if numbers.count > 1, builder.setPosition(x: numbers[0], y: numbers[1], of: node) { return }
        guard !hasBadPosition else { return }
        hasBadPosition = true
        builder.warnings.append(
            GraphFileError(
                "the position \(position.text.excerpt) is ignored: write it as pos=\"3,4.5\"",
                line: position.line))
    }
}
