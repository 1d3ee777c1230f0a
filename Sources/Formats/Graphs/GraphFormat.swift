/// The format of a graph file. The raw value is that of `--topology-format`.
///
/// Students write neighbour lists and matrices, whereas real networks are published as GML or
/// GraphML. The formats are told apart by their content, because most file names end in `.txt`.
///
/// The *head* of a file is its start in lower case, without leading white space and comments.
package enum GraphFormat: String, CaseIterable, Sendable {
    /// One link per line: `a b`.
    case edgeList = "edge-list"
    /// One node and its neighbours per line: `a: b, c`.
    case neighborList = "neighbor-list"
    /// An adjacency matrix, with rows such as `0 1 0`.
    case matrix
    /// Graphviz's language: `graph { a -- b }`.
    case dot
    /// For example, `{"n0": ["n1"], "n1": ["n0"]}`.
    case json
    /// The Graph Modelling Language: `graph [ node [ id 0 ] ]`.
    case gml
    /// XML with the root element `<graphml>`.
    case graphML = "graphml"

    /// The number of bytes that are searched for a zero byte, which marks a binary file.
    private static var binaryCheckLength: Int { 4_096 }
    /// The length of the head in bytes.
    private static var headLength: Int { 2_048 }

    /// Recognizes the format by the content, by the first rule that applies:
    ///
    /// 1. XML is GraphML, and `graph [` with a key is GML.
    /// 2. A format that is known but not read, such as Pajek, is an error.
    /// 3. An object or an array is JSON, unless it is in the notation of a programming language,
    ///    such as `{0: [1], 1: [0]}` or `[(0, 1), (1, 2)]`.
    /// 4. A file that begins like a Graphviz graph is DOT.
    /// 5. Any other file consists of rows. It is `edgeList` here, and `RowFileParser` looks closer.
    init(of bytes: [UInt8]) throws(GraphFileError) {
        let isBinary = bytes.prefix(Self.binaryCheckLength).contains(0)
        if isBinary { throw GraphFileError("it is not text") }

        // DOT's scanner serves to skip the leading white space and comments of any format.
        var scanner = DOTScanner(bytes)
        try scanner.skipBlanks()
        let content = bytes[scanner.position...]
        let head = String(decoding: content.prefix(Self.headLength), as: UTF8.self).lowercased()

        if XMLScanner.recognizes(head) || GMLParser.recognizes(head) {
            self = head.hasPrefix("<") ? .graphML : .gml
        } else if let refusal = Self.refusalOfForeignFormat(head: head) {
            throw refusal
        } else if Self.beginsLikeJSON(head) {
            self = RowFileParser.isNonJSONLiteral(Array(content)) ? .edgeList : .json
        } else {
            // Four tokens reach the brace in `strict digraph net {`.
            let firstTokens = (0..<4).compactMap { _ in try? scanner.next() }
            self = Self.isDOT(bytes, head: head, firstTokens: firstTokens) ? .dot : .edgeList
        }
    }

    /// Returns true for a start such as `{"a":` or `[[0, 1]`, but not if the bracket is part of a
    /// name, as in `[::1]:80`.
    private static func beginsLikeJSON(_ head: String) -> Bool {
        let first = head.utf8.first?.ascii
        guard first == "[" else { return first == "{" }

        guard let next = head.utf8.dropFirst().first(where: { $0.ascii > " " }) else { return true }
        return "[]{\"'(".utf8.contains(next)
    }

    /// Returns true if the file is meant to be DOT, even if it has mistakes.
    private static func isDOT(
        _ bytes: [UInt8], head: String, firstTokens: [DOTScanner.Token]
    ) -> Bool {
        // `graph = {0: [1]}` assigns a dictionary of neighbour lists.
        let isAssignment = firstTokens.dropFirst().first?.kind == .symbol("=")
        if isAssignment { return false }

        // `digraph { a -> b }` or `strict graph { a -- b }`.
        let keywords = firstTokens.map { $0.keyword ?? "" }
        let headers = [["digraph"], ["strict", "graph"], ["strict", "digraph"]]
        if headers.contains(where: { keywords.starts(with: $0) }) { return true }

        // `graph { a -- b }`. Without braces, `graph tree` is a link between two nodes.
        let openingBrace = firstTokens.first { $0.kind == .symbol("{") }
        let endsWithBrace = bytes.last { $0.ascii > " " }?.ascii == "}"
        if keywords.first == "graph" && (openingBrace != nil || endsWithBrace) { return true }

        // `grpah {` opens a block that ends with the file. The parser then names the word that
        // should have been 'graph'. In the edge list `a b {}`, the brace closes in the same line.
        guard let openingBrace, openingBrace.line == firstTokens[0].line, endsWithBrace else {
            return false
        }
        let firstLine = head.prefix { $0 != "\n" }
        return !firstLine.contains("}")
    }

    // MARK: Formats that are not read

    /// Returns the refusal of a file in a format that is known but not read; otherwise nil.
    private static func refusalOfForeignFormat(head: String) -> GraphFileError? {
        let words = head.split(maxSplits: 3, whereSeparator: \.isWhitespace).map(String.init)
        let firstWord = words.first ?? ""
        let lines = head.split(whereSeparator: \.isNewline)
        let gephiAdvice = "open it in Gephi, and export the edge table as CSV"

        if isMermaid(firstWords: words) {
            return unsupportedFormatError(
                "Mermaid", advice: "keep only the links, one per line, as in 'a -> b'")
        }
        // %%MatrixMarket matrix coordinate real general
        if firstWord == "%%matrixmarket" {
            return unsupportedFormatError(
                "Matrix Market",
                advice: "delete the lines with '%' and the line with the sizes, which leaves an "
                    + "edge list if the matrix is in coordinate format")
        }
        // *Vertices 2
        if lines.contains(where: { $0.hasPrefix("*vertices") }) {
            return unsupportedFormatError("Pajek", networkxReader: "read_pajek")
        }
        if lines.contains(where: isDIMACSProblemLine) {
            return unsupportedFormatError(
                "DIMACS", advice: "convert it with: awk '/^[ae] / {print $2, $3}' FILE")
        }
        // >>graph6<<A_
        if firstWord.hasPrefix(">>graph6") {
            return unsupportedFormatError("graph6", networkxReader: "read_graph6")
        }
        // >>sparse6<<:An
        if firstWord.hasPrefix(">>sparse6") {
            return unsupportedFormatError("sparse6", networkxReader: "read_sparse6")
        }
        // LEDA.GRAPH
        if firstWord == "leda.graph" {
            return unsupportedFormatError("LEDA", networkxReader: "read_leda")
        }
        // nodedef>name VARCHAR
        if firstWord.hasPrefix("nodedef>") {
            return unsupportedFormatError("GDF", advice: gephiAdvice)
        }
        // DL n=5
        if firstWord == "dl" && head.prefix(12).contains("=") {
            return unsupportedFormatError("UCINET DL", advice: gephiAdvice)
        }
        return nil
    }

    /// Returns true for the start of a flowchart, such as `graph td` or `flowchart lr;`. With a
    /// brace, `graph td {` begins a DOT graph called `td`.
    private static func isMermaid(firstWords words: [String]) -> Bool {
        guard words.count >= 2, ["graph", "flowchart"].contains(words[0]) else { return false }

        let direction = String(words[1].prefix { $0 != ";" })
        let isBeforeBrace = words.count > 2 && words[2].hasPrefix("{")
        return ["td", "tb", "bt", "lr", "rl"].contains(direction) && !isBeforeBrace
    }

    /// Returns true for a line such as `p edge 4 3`, which gives the numbers of nodes and links.
    private static func isDIMACSProblemLine(_ line: Substring) -> Bool {
        ["p edge ", "p sp ", "p col "].contains { line.hasPrefix($0) }
    }

    /// Returns the refusal of a format that a function of networkx reads, such as `read_pajek`. It
    /// contains a command that converts the file to JSON.
    static func unsupportedFormatError(
        _ format: String, networkxReader reader: String
    ) -> GraphFileError {
        unsupportedFormatError(
            format,
            advice: "convert it with: python3 -c \"import json, sys, networkx as nx; "
                + "print(json.dumps(nx.node_link_data(nx.\(reader)(sys.argv[1]))))\" "
                + "FILE > graph.json")
    }

    /// Returns a refusal such as `it is GDF, which is not read; open it in Gephi, …`.
    static func unsupportedFormatError(_ format: String, advice: String) -> GraphFileError {
        GraphFileError("it is \(format), which is not read; \(advice)")
    }
}
