/// The format of a graph file. The raw value is that of `--topology-format`.
///
/// Students write neighbour lists and matrices, whereas real networks are published as GML or
/// GraphML. The formats are told apart by their content, because most file names end in `.txt`.
package enum GraphFormat: String, CaseIterable, Sendable {
    case edgeList = "edge-list"
    case neighborList = "neighbor-list"
    case matrix
    case dot
    case json
    case gml
    case graphML = "graphml"

    /// Recognizes the format by the content. Any file of rows is `edgeList`, and `RowFileParser`
    /// looks closer. Throws if the file has a format that is known but not read.
    init(of bytes: [UInt8]) throws(GraphFileError) {
        guard !bytes.prefix(4096).contains(0) else { throw GraphFileError("it is not text") }
        var scanner = DOTScanner(bytes)
        try scanner.skipBlanks()
        let start = scanner.position
        let head = String(decoding: bytes[start...].prefix(2048), as: UTF8.self).lowercased()
        if XMLScanner.recognizes(head) || GMLParser.recognizes(head) {
            self = head.hasPrefix("<") ? .graphML : .gml
            return
        }
        if let format = Self.foreignFormat(head: head) { throw format }
        let tokens = (0..<4).compactMap { _ in try? scanner.next() }
        let words = tokens.map { $0.keyword ?? "" }
        let hasBrace = tokens.contains { $0.kind == .symbol("{") }
        if head.utf8.first?.ascii == "{" || Self.beginsWithArray(head) {
            self = RowFileParser.isNonJSONLiteral(Array(bytes[start...])) ? .edgeList : .json
        } else if tokens.dropFirst().first?.kind == .symbol("=") {
            // An assignment, such as 'graph = {0: [1]}'.
            self = .edgeList
        } else if words.first == "digraph" || words.starts(with: ["strict", "graph"])
            || words.starts(with: ["strict", "digraph"])
            || words.first == "graph" && (hasBrace || bytes.last { $0 > 0x20 }?.ascii == "}")
        {
            self = .dot
        } else if tokens.contains(where: { $0.kind == .symbol("{") && $0.line == tokens[0].line }),
            bytes.last(where: { $0 > 0x20 })?.ascii == "}",
            head.prefix(while: { $0 != "\n" }).contains("}") == false
        {
            // The parser names the word that should have been 'graph'.
            self = .dot
        } else {
            self = .edgeList
        }
    }

    /// Returns true unless the bracket is part of a name, as in `[::1]:80`.
    private static func beginsWithArray(_ head: String) -> Bool {
        head.utf8.first?.ascii == "["
            && head.utf8.dropFirst().first { $0 > 0x20 }.map("[]{\"'(".utf8.contains) ?? true
    }

    /// Returns the refusal of a file that begins with `head`, in lower case; nil if the format is
    /// not a foreign one.
    private static func foreignFormat(head: String) -> GraphFileError? {
        let words = head.split(maxSplits: 3, whereSeparator: \.isWhitespace).map(String.init)
        let (first, second) = (words.first ?? "", words.dropFirst().first ?? "")
        let isFlowchart = ["td", "tb", "bt", "lr", "rl"].contains(
            String(second.prefix { $0 != ";" }))
        if ["graph", "flowchart"].contains(first) && isFlowchart
            && words.dropFirst(2).first?.hasPrefix("{") != true
        {
            return unsupportedFormatError(
                "Mermaid", advice: "keep only the links, one per line, as in 'a -> b'")
        }
        if first == "%%matrixmarket" {
            return unsupportedFormatError(
                "Matrix Market",
                advice: "delete the lines with '%' and the line with the sizes, which leaves an "
                    + "edge list if the matrix is in coordinate format")
        }
        let lines = head.split(whereSeparator: \.isNewline)
        if lines.contains(where: { $0.hasPrefix("*vertices") }) {
            return unsupportedFormatError("Pajek", networkxReader: "read_pajek")
        }
        if lines.contains(where: { line in
            ["p edge ", "p sp ", "p col "].contains { line.hasPrefix($0) }
        }) {
            return unsupportedFormatError(
                "DIMACS", advice: "convert it with: awk '/^[ae] / {print $2, $3}' FILE")
        }
        if first.hasPrefix(">>graph6") {
            return unsupportedFormatError("graph6", networkxReader: "read_graph6")
        }
        if first.hasPrefix(">>sparse6") {
            return unsupportedFormatError("sparse6", networkxReader: "read_sparse6")
        }
        if first == "leda.graph" {
            return unsupportedFormatError("LEDA", networkxReader: "read_leda")
        }
        let gephi = "open it in Gephi, and export the edge table as CSV"
        if first.hasPrefix("nodedef>") { return unsupportedFormatError("GDF", advice: gephi) }
        if first == "dl" && head.prefix(12).contains("=") {
            return unsupportedFormatError("UCINET DL", advice: gephi)
        }
        return nil
    }

    /// Returns the refusal of a format that a function of networkx reads.
    static func unsupportedFormatError(_ format: String, networkxReader reader: String)
        -> GraphFileError
    {
        unsupportedFormatError(
            format,
            advice: "convert it with: python3 -c \"import json, sys, networkx as nx; "
                + "print(json.dumps(nx.node_link_data(nx.\(reader)(sys.argv[1]))))\" "
                + "FILE > graph.json")
    }

    static func unsupportedFormatError(_ format: String, advice: String) -> GraphFileError {
        GraphFileError(
            "it is \(format), which is not read; \(advice)")
    }
}
