/// Recognizes the formats of graph files that the program does not read, such as Pajek and Mermaid.
///
/// Such a file gets a *refusal*: an error that names the format and says how to convert the file.
extension GraphFormat {
    /// Returns the refusal of a file in a format that is known but not read; otherwise nil.
    ///
    /// `head` is the start of the file in lower case, without leading white space and comments. The
    /// comment above each rule shows the start of a file in that format.
    static func refusalOfForeignFormat(head: String) -> GraphFileError? {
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

    /// Returns the refusal of a format that Python's library networkx reads, with a function such
    /// as `read_pajek`. The refusal contains a command that converts the file to JSON.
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
