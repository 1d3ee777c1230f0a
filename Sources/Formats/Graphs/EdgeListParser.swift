import Text

/// A parser for files with one link per line: `a b`, `a,b,1.5`, `a -> b`, or a sheet saved as CSV.
///
/// Links are undirected unless an arrow or a column says otherwise. Weights are ignored.
struct EdgeListParser {
    /// The signs between two nodes, and whether the link goes forwards and backwards.
    private static let arrows: [String: (forward: Bool, backward: Bool)] = [
        "->": (true, false), "-->": (true, false), "→": (true, false), "=>": (true, false),
        "<-": (false, true), "←": (false, true), "<->": (true, true), "↔": (true, true),
        "--": (true, true), "---": (true, true), "-": (true, true), "–": (true, true),
        "—": (true, true),
    ]

    private var rows: [TableRow] = []
    private let separator: Unicode.Scalar?
    private var builder = GraphBuilder()

    static func parse(_ bytes: [UInt8]) throws(GraphFileError) -> GraphBuilder {
        var reader = TableReader(edgeList: bytes)
        var parser = EdgeListParser(separator: reader.separator)
        while var row = reader.next() {
            if let line = row.lineOfOpenQuote {
                throw GraphFileError("the quotation mark is not closed", line: line)
            }
            row.removePadding()
            // The rule below the header of a Markdown table, or below a title.
            let isRule = row.fields.allSatisfy { $0.utf8.allSatisfy("-:=+".utf8.contains) }
            if !isRule { parser.rows.append(row) }
        }
        try parser.read()
        return parser.builder
    }

    private init(separator: Unicode.Scalar?) { self.separator = separator }

    private mutating func read() throws(GraphFileError) {
        guard !rows.isEmpty else { return }
        splitSingleFields()
        if rows.prefix(3).contains(where: { $0.fields.count > 2 && Self.arrows[$0[1]] != nil }),
            rows.last.map({ Self.arrows[$0[1]] != nil || separator == nil }) == true
        {
            return try readArrows()
        }
        try refuseOtherTables()
        let columns = EdgeListColumns(of: rows, hasSeparator: separator != nil)
        if columns.header == nil { try checkTitles(count: columns.start) }
        rows.removeFirst(columns.start)
        if let header = columns.header {
            rows.removeAll { $0.fields == header.fields }
        } else {
            removeCounts()
        }
        if separator == nil { try checkWidths(hasHeader: columns.header != nil) }
        try readLinks(in: columns)
        warnAboutSimilarNames()
    }

    private mutating func warn(_ problem: String, line: Int = 0) {
        builder.warnings.append(GraphFileError(problem, line: line))
    }

    // MARK: Links

    private mutating func readLinks(in columns: EdgeListColumns) throws(GraphFileError) {
        // numpy and pandas write whole numbers as 1.0 or 1.000e+00.
        let areWhole = rows.allSatisfy { row in
            [columns.source, columns.target].allSatisfy { Self.wholeNumber(row[$0]) != nil }
        }
        for row in rows {
            var names = [row[columns.source], row[columns.target]]
            // Tabs may just align the columns, or alternate with spaces.
            if separator == "\t", names.contains(""), columns.target == 1 {
                let words =
                    row.fields.count == 1
                    ? row[0].split(separator: " ").map(String.init) : row.fields
                if columns.header == nil || words.count == 2 {
                    names = words.filter { !$0.isEmpty }
                }
            }
            // A sheet may have notes beside its links, and a sum below them.
            if names == ["", ""] || names == ["Total", ""] { continue }
            guard names.count > 1, !names.contains("") else { throw missingNode(in: row) }
            if let error = names.first(where: TableRow.spreadsheetErrors.contains) {
                throw GraphFileError(
                    "'\(error)' is an error of the spreadsheet: correct the cell there",
                    line: row.line)
            }
            if areWhole { names = names.map { Self.wholeNumber($0) ?? $0 } }
            let type = columns.type.map { row[$0].lowercased() }
            builder.line = row.line
            let (source, target) = (try builder.node(names[0]), try builder.node(names[1]))
            try builder.link(source, target, isDirected: type == "directed" || type == "true")
        }
    }

    /// Returns the text of a whole number without its point; nil for other text.
    private static func wholeNumber(_ text: String) -> String? {
        if text.utf8.allSatisfy(\.isASCIIDigit) { return text }
        guard text.utf8.contains(0x2E) else { return nil }
        return Double(text).flatMap { Int(exactly: $0) }.map { String($0) }
    }

    private func missingNode(in row: TableRow) -> GraphFileError {
        let between = separator.map { String($0) } ?? " "
        return GraphFileError(
            "a link needs two nodes, as in 'a\(between)b', but the line is "
                + row.fields.joined(separator: between).excerpt, line: row.line)
    }

    /// Reads lines such as `a -> b -> c`, with an optional weight at the end.
    private mutating func readArrows() throws(GraphFileError) {
        for row in rows {
            builder.line = row.line
            var names = [[String]](repeating: [], count: 1)
            var signs: [(forward: Bool, backward: Bool)] = []
            for field in row.fields {
                if let sign = Self.arrows[field] {
                    signs.append(sign)
                    names.append([])
                } else if field.hasPrefix("[") {
                    break
                } else if field != ";" {
                    names[names.count - 1].append(
                        field.hasSuffix(";") ? String(field.dropLast()) : field)
                }
            }
            guard !signs.isEmpty, !names.contains(where: \.isEmpty) else {
                throw GraphFileError(
                    "expected a link, such as 'a -- b' or 'a -> b'", line: row.line)
            }
            let last = names[signs.count]
            let weight = last.indices.dropFirst().first {
                last[$0].looksLikeNumber || last[$0] == ":"
            }
            if names[0].count == 1 || !names[0][1].looksLikeNumber {
                names[signs.count] = Array(last.prefix(weight ?? last.count))
            }
            var nodes: [Int] = []
            for words in names {
                let name = words.joined(separator: " ")
                guard !name.hasSuffix(":"), words.count == 1 || !name.contains(",") else {
                    throw GraphFileError(
                        "write one link per line, such as 'a -> b'", line: row.line)
                }
                nodes.append(try builder.node(name))
            }
            for (index, sign) in signs.enumerated() {
                let (from, to) = sign.forward ? (index, index + 1) : (index + 1, index)
                try builder.link(nodes[from], nodes[to], isDirected: sign.forward != sign.backward)
            }
        }
    }

    // MARK: Shapes of the whole file

    /// Splits the rows if each is one field with a link in it: `a->b`, `a-b`, `(a, b)`, or a whole
    /// line of CSV that a spreadsheet has kept in one cell.
    private mutating func splitSingleFields() {
        guard rows.allSatisfy({ $0.fields.count == 1 }) else { return }
        for sign in ["<->", "-->", "->", "--", "→", ";", ",", "\t", "-", "–"] {
            guard rows.allSatisfy({ $0[0].contains(sign) }) else { continue }
            let parts = rows.map { $0[0].split(separator: sign, omittingEmptySubsequences: false) }
            guard sign != "-" || parts.allSatisfy({ $0.count == 2 }) else { return }
            for index in rows.indices {
                let names = parts[index].map {
                    $0.filter { !"(),\"".contains($0) }.withSingleSpaces
                }
                rows[index].fields =
                    Self.arrows[sign] == nil
                    ? names : Array(names.flatMap { [sign, $0] }.dropFirst())
            }
            return
        }
    }

    /// Throws if the rows are not links, but a matrix, neighbour lists or a table of nodes.
    private func refuseOtherTables() throws(GraphFileError) {
        let (first, last) = (rows[0], rows[rows.count - 1])
        let isSquare =
            rows.count > 2
            && rows.indices.allSatisfy {
                rows[$0].fields.count == rows.count && Double(rows[$0][$0]) == 0
            }
        let body = rows.dropFirst()
        let isLabeled =
            body.count > 2 && first.fields.count <= rows.count && last.fields.count > 1
            && first.fields.suffix(body.count).elementsEqual(body.lazy.map { $0[0] })
        let isBinary =
            rows.count > 3
            && rows.allSatisfy {
                $0.fields.count == rows.count && $0.fields.allSatisfy { $0 == "0" || $0 == "1" }
            }
        if isSquare || isLabeled || isBinary {
            throw GraphFormat.refusal(
                "an adjacency matrix",
                advice: "write one link per line, or convert it with networkx: "
                    + "write_edgelist(from_numpy_array(matrix), 'graph.txt')")
        }
        let haveKeys = rows.suffix(10).allSatisfy { row in
            row[0] == "-" || row[0].prefix(while: { $0 != " " }).hasSuffix(":")
        }
        if haveKeys && last[0].utf8.count(where: { $0.ascii == ":" }) < 2 {
            throw GraphFormat.refusal(
                "YAML or an adjacency list",
                advice: #"write one link per line, or JSON such as {"a": ["b"], "b": ["a"]}"#)
        }
        if first.fields.prefix(2).map({ $0.lowercased() }) == ["id", "label"],
            !first.fields.contains(where: { $0.lowercased() == "source" })
        {
            throw GraphFormat.refusal("a table of nodes", advice: "export the table of edges")
        }
    }

    /// Removes a first line with the numbers of nodes and links, as in programming contests.
    private mutating func removeCounts() {
        guard let first = rows.first, first.fields.count == 2, let nodeCount = Int(first[0]),
            Int(first[1]) == rows.count - 1, rows.count > 3,
            Set(rows.dropFirst().flatMap { $0.fields.prefix(2) }).count == nodeCount
        else { return }
        rows.removeFirst()
        warn(
            "the line is taken for the numbers of nodes and links, not for a link", line: first.line
        )
    }

    /// Throws if white space does not tell the nodes from the rest of a line.
    private func checkWidths(hasHeader: Bool) throws(GraphFileError) {
        let widths = Set(rows.map(\.fields.count))
        let isRagged =
            widths.count > 2 && widths.contains(1) || widths.count > 1 && widths.contains { $0 > 3 }
        if isRagged,
            rows.allSatisfy({ $0.fields.allSatisfy { $0.utf8.allSatisfy(\.isASCIIDigit) } })
        {
            throw GraphFormat.refusal("an adjacency list", reader: "read_adjlist")
        }
        let isWordy = { (row: TableRow) in row.fields.count > 2 && !row[2].looksLikeNumber }
        guard let row = rows.first(where: isWordy) else { return }
        // A third column of text is an attribute, unless it has the names of nodes.
        let nodes = Set(rows.flatMap { $0.fields.prefix(2) })
        let isAttribute = hasHeader || !rows.contains { nodes.contains($0[2]) }
        let areNumbered = rows.allSatisfy { $0[0].looksLikeNumber && $0[1].looksLikeNumber }
        if areNumbered || widths.count == 1 && isAttribute && (hasHeader || rows.count > 3) {
            return
        }
        throw GraphFileError(
            "expected two nodes and perhaps a weight, found "
                + "\(row.fields.joined(separator: " ").excerpt): write one link per line, and put "
                + "names with spaces in quotes", line: row.line)
    }

    /// Throws if one of the first rows, which have one field each, is a link that lacks a node.
    private mutating func checkTitles(count: Int) throws(GraphFileError) {
        guard count > 0 else { return }
        let nodes = Set(rows[count...].flatMap { $0.fields.prefix(2) })
        for row in rows[..<count] {
            let title = row.fields.joined()
            if title == "\(nodes.count)" || title == "\(rows.count - count)" { continue }
            if nodes.contains(title) { throw missingNode(in: row) }
            warn("\(title.excerpt) is taken for a title, and ignored", line: row.line)
        }
    }

    /// Warns of a likely slip in a list that was typed: names that differ only in case, spaces, a
    /// final period or the width of their letters.
    private mutating func warnAboutSimilarNames() {
        var spellings: [String: String] = [:]
        for name in builder.names.prefix(10_000) {
            var key = String.UnicodeScalarView()
            for scalar in name.unicodeScalars.dropLast(name.hasSuffix(".") ? 1 : 0)
            where scalar != " " {
                let isWide = (0xFF01...0xFF5E).contains(scalar.value)
                key.append(isWide ? UInt8(scalar.value - 0xFEE0).ascii : scalar)
            }
            if let other = spellings.updateValue(name, forKey: String(key).lowercased()) {
                return warn("\(other.excerpt) and \(name.excerpt) look alike, but are two nodes")
            }
        }
    }
}
