/// The format of a graph file, which is told by its content, not by its name. The raw value is that
/// of `--topology-format`.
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
    /// 1. XML is GraphML, and a start such as `graph [ node` is GML.
    /// 2. A format that is known but not read, such as Pajek, is an error.
    /// 3. An object or an array is JSON, unless it is in the notation of a programming language,
    ///    such as `{0: [1], 1: [0]}` or `[(0, 1), (1, 2)]`.
    /// 4. A file that begins like a Graphviz graph is DOT.
    /// 5. Any other file, including the notations of rule 3, gets `edgeList`. That result is
    ///    provisional: `RowFileParser` later tells edge lists, neighbour lists and matrices apart.
    init(of bytes: [UInt8]) throws(GraphFileError) {
        let isBinary = bytes.prefix(Self.binaryCheckLength).contains(0)
        if isBinary { throw GraphFileError("it is not text") }

        // DOT's scanner serves to skip the leading white space and comments of any format.
        var scanner = DOTScanner(bytes)
        try scanner.skipBlanks()
        let content = bytes[scanner.position...]
        let head = String(decoding: content.prefix(Self.headLength), as: UTF8.self).lowercased()

        if XMLScanner.recognizes(head) || GMLParser.recognizes(head) {
            let isXML = head.hasPrefix("<")
            self = isXML ? .graphML : .gml
        } else if let refusal = Self.refusalOfForeignFormat(head: head) {
            throw refusal
        } else if Self.beginsLikeJSON(head) {
            let isProgramNotation = RowFileParser.isNonJSONLiteral(Array(content))
            self = isProgramNotation ? .edgeList : .json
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

        let nextNonBlank = head.utf8.dropFirst().first { $0.ascii > " " }
        guard let nextNonBlank else { return true }

        // The array ends at once, or its first element is a list, an object, a string or a tuple.
        return "[]{\"'(".utf8.contains(nextNonBlank)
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

        // A misspelt header, such as `grpah {`, opens a brace in the first line, and the file ends
        // with a brace. As DOT, the file gets an error that points at the misspelt word.
        guard let openingBrace, openingBrace.line == firstTokens[0].line, endsWithBrace else {
            return false
        }

        // The edge list `a b {}` is not DOT: its brace closes in the same line.
        let firstLine = head.prefix { $0 != "\n" }
        return !firstLine.contains("}")
    }

    // MARK: Formats that are not read

    /// Returns an error that names the format and says how to convert the file, if the format is
    /// known but not read; nil for any other file.
    ///
    /// The comment above each rule shows the start of a file in that format.
    private static func refusalOfForeignFormat(head: String) -> GraphFileError? {
        let words = head.split(maxSplits: 3, whereSeparator: \.isWhitespace).map(String.init)
        let firstWord = words.first ?? ""
        let lines = head.split(whereSeparator: \.isNewline)
        let gephiAdvice = "open it in Gephi, and export the edge table as CSV"

        // version,node-count,topology,…
        if let firstLine = lines.first, isHeaderOfResults(firstLine) {
            return GraphFileError(
                "it is a table of results, not a graph: give a file with one link per line, such "
                    + "as 'a b'")
        }
        // graph TD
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
        // p edge 4 3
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
        // DL n=5, but not the link `dl b` of an edge list
        if firstWord == "dl" && head.prefix(12).contains("=") {
            return unsupportedFormatError("UCINET DL", advice: gephiAdvice)
        }
        return nil
    }

    /// The first headings of the tables that our own programs write: of runs, of the dashboard's
    /// statistics and curves, of a value's spread, of grades, and of a lesson's claims.
    private static let headingsOfResults = [
        "version node-count topology", "start-seconds end-seconds node-count",
        "seconds metric value", "round milliseconds informed", "line student puzzle",
        "student id solved", "chapter line kind",
    ]

    /// Returns true if `line` is the header of such a table. A spreadsheet may have changed its
    /// separators, or put another column before it.
    private static func isHeaderOfResults(_ line: Substring) -> Bool {
        let headings = line.split { !$0.isLetter && $0 != "-" }.prefix(5).joined(separator: " ")
        return headingsOfResults.contains { " \(headings) ".contains(" \($0) ") }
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

    /// Returns an error with a command that converts the file to JSON. `reader` is a function of
    /// Python's library networkx, such as `read_pajek`.
    static func unsupportedFormatError(
        _ format: String, networkxReader reader: String
    ) -> GraphFileError {
        unsupportedFormatError(
            format,
            advice: "convert it with: python3 -c \"import json, sys, networkx as nx; "
                + "print(json.dumps(nx.node_link_data(nx.\(reader)(sys.argv[1]))))\" "
                + "FILE > graph.json")
    }

    /// Returns an error such as `it is GDF, which is not read; open it in Gephi, …`.
    static func unsupportedFormatError(_ format: String, advice: String) -> GraphFileError {
        GraphFileError("it is \(format), which is not read; \(advice)")
    }
}
