import Text

/// A parser for files with one link per line: `a b`, `a,b,1.5`, `a -> b`, or a sheet saved as CSV.
///
/// Links are undirected unless an arrow or a column says otherwise. Further columns are
/// attributes of the links.
struct EdgeListParser {
    /// The signs between two nodes, and whether the link goes forwards and backwards.
    static let arrows: [String: (forward: Bool, backward: Bool)] = [
        "->": (true, false), "-->": (true, false), "→": (true, false), "=>": (true, false),
        "<-": (false, true), "←": (false, true), "<->": (true, true), "↔": (true, true),
        "--": (true, true), "---": (true, true), "-": (true, true), "–": (true, true),
        "—": (true, true),
    ]

    private var rows: [TableRow]
    private var builder: GraphBuilder
    /// True if the user has said that the rows are an edge list, whatever they look like.
    private let isFormatGiven: Bool
    private let separator: Unicode.Scalar?

    /// Returns `builder` with the links in `rows`, of which there must be at least one.
    static func parse(
        _ rows: [TableRow], into builder: GraphBuilder, isFormatGiven: Bool
    ) throws(GraphFileError) -> GraphBuilder {
        var parser = EdgeListParser(
            rows: rows, builder: builder, isFormatGiven: isFormatGiven,
            separator: rows[0].separator)
        try parser.read()
        return parser.builder
    }

    private mutating func read() throws(GraphFileError) {
        splitSingleFields()
        splitCoordinates()
        if rows.prefix(3).contains(where: { $0.fields.count > 2 && Self.arrows[$0[1]] != nil }),
            rows.last.map({ Self.arrows[$0[1]] != nil || separator == nil }) == true
        {
            return try readArrows()
        }
        try removeKeywords()
        if !isFormatGiven { try refuseOtherTables() }
        let columns = EdgeListColumns(of: rows)
        if columns.header == nil { try checkTitles(count: columns.firstLinkRowIndex) }
        rows.removeFirst(columns.firstLinkRowIndex)
        if let header = columns.header {
            rows.removeAll { $0.fields == header.fields }
        } else {
            try removeCounts()
        }
        if separator == nil && !isFormatGiven { try checkWidths(hasHeader: columns.header != nil) }
        if separator != nil && !isFormatGiven && columns.header == nil { warnAboutLists(columns) }
        if !isFormatGiven { warnAboutNodeTable(columns) }
        try readLinks(in: columns)
        warnAboutSimilarNames()
    }

    private mutating func warn(_ problem: String, line: Int = 0) {
        builder.warnings.append(GraphFileError(problem, line: line))
    }

    // MARK: Links

    private mutating func readLinks(in columns: EdgeListColumns) throws(GraphFileError) {
        let areWhole = rows.allSatisfy { row in
            [columns.source, columns.target].allSatisfy { row[$0].wholeNumberText != nil }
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
            if areWhole { names = names.map { $0.wholeNumberText ?? $0 } }
            let type = columns.directionColumn.map { row[$0].lowercased() }
            builder.line = row.line
            let (source, target) = (
                try builder.findOrAddNode(names[0]), try builder.findOrAddNode(names[1])
            )
            try builder.addLink(source, target, isDirected: type == "directed" || type == "true")
            for (name, text) in columns.attributes(in: row) {
                builder.setLinkAttribute(name, to: text)
            }
        }
    }

    private func missingNode(in row: TableRow) -> GraphFileError {
        let between = separator.map { String($0) } ?? " "
        return GraphFileError(
            "a link needs two nodes, as in 'a\(between)b'", line: row.line)
    }

    /// Reads lines such as `a -> b -> c`, with an optional weight at the end.
    private mutating func readArrows() throws(GraphFileError) {
        for row in rows {
            builder.line = row.line
            var names = [[String]](repeating: [], count: 1)
            var signs: [(forward: Bool, backward: Bool)] = []
            var hasEnded = false
            for field in row.fields {
                defer { hasEnded = hasEnded || field.hasSuffix(";") }
                if let sign = Self.arrows[field] {
                    guard !hasEnded else { throw Self.severalArrows(in: row) }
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
            let attributes = Self.attributes(
                in: row, after: last.dropFirst(names[signs.count].count))
            var nodes: [Int] = []
            for words in names {
                var name = words.joined(separator: " ")
                // A comma or a colon may stand before the weight.
                if nodes.count == signs.count, words.count < last.count,
                    name.hasSuffix(",") || name.hasSuffix(":")
                {
                    name.removeLast()
                }
                guard !name.hasSuffix(":"), words.count == 1 || !name.contains(",") else {
                    throw Self.severalArrows(in: row)
                }
                nodes.append(try builder.findOrAddNode(name))
            }
            for (index, sign) in signs.enumerated() {
                let (from, to) = sign.forward ? (index, index + 1) : (index + 1, index)
                try builder.addLink(
                    nodes[from], nodes[to], isDirected: sign.forward != sign.backward)
                for (name, text) in attributes { builder.setLinkAttribute(name, to: text) }
            }
        }
    }

    private static func severalArrows(in row: TableRow) -> GraphFileError {
        GraphFileError("write one link per line, such as 'a -> b'", line: row.line)
    }

    /// Returns the weight in the `words` after an arrow's target, and pairs such as `[delay=5]`.
    private static func attributes(
        in row: TableRow, after words: ArraySlice<String>
    ) -> [NeighborList.Attribute] {
        let weight = words.drop { $0 == ":" }.joined()
        let pairs =
            row.fields.drop { !$0.hasPrefix("[") }.joined(separator: " ") + row.pythonDictionary
        var scanner = ListScanner(Array(pairs.utf8))
        return [("weight", weight)] + (scanner.nextLine() ?? [])[...].attributes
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
            // Without its comma, a list such as '1,2' would be one name.
            let isList = { (part: Substring) in part.split(separator: ",").count > 1 }
            if Self.arrows[sign] != nil && parts.joined().contains(where: isList) { return }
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

    /// Splits rows such as `(0, 1)  2.5`, in which SciPy prints a sparse matrix.
    private mutating func splitCoordinates() {
        for (index, row) in rows.enumerated().reversed() {
            guard row.fields.count == 2, let tuple = row[0].tupleComponents, tuple.prefix.isEmpty,
                tuple.parts.count == 2, Double(row[1]) != nil
            else { return }
            rows[index].fields = tuple.parts + [row[1]]
        }
    }

    /// Removes the word before the nodes in rows such as `link a b`.
    private mutating func removeKeywords() throws(GraphFileError) {
        let isStatement = { (row: TableRow) in
            row.fields.count > 2 && ["link", "edge", "connect"].contains(row[0].lowercased())
        }
        guard rows.count(where: isStatement) > 1, let keyword = rows.first(where: isStatement)?[0],
            !rows.contains(where: { $0[1] == keyword })
        else { return }
        if let row = rows.first(where: { !isStatement($0) }) {
            throw GraphFileError(
                "the links begin with a keyword, but this line is no link: keep only the links",
                line: row.line)
        }
        for index in rows.indices { rows[index].fields.removeFirst() }
    }

    /// Throws if the rows are not links, but broken lists or a table of nodes.
    private func refuseOtherTables() throws(GraphFileError) {
        let first = rows[0]
        let hasKey = { (row: TableRow) in
            let word = row[0].utf8.prefix { $0 != 0x20 }
            return row[0] == "-" || word.last?.ascii == ":" && word.count { $0.ascii == ":" } == 1
        }
        let areCutLiterals = rows.allSatisfy { row in
            row[0].utf8.first.map("[{".utf8.contains) == true
                && !row[0].utf8.contains(where: "]}".utf8.contains)
        }
        if 2 * rows.count(where: hasKey) > rows.count || rows.suffix(10).allSatisfy(hasKey)
            || areCutLiterals
        {
            throw GraphFileError(
                "expected only links, as in 'a b', or only neighbour lists, as in 'a: b, c'",
                line: (rows.dropFirst().first { !hasKey($0) } ?? first).line)
        }
        if rows.allSatisfy({ $0[1].contains(" -> ") || $0[1].contains(" -- ") }) {
            throw GraphFileError("put names with commas in quotes", line: first.line)
        }
        let isWide = { [count = rows.count] (row: TableRow) in
            row.fields.allSatisfy(\.looksLikeNumber)
                && (row.fields.count > count + 2 || AdjacencyMatrix.entryValue(row[2]) == nil)
        }
        if rows.count <= 2 && rows.allSatisfy(isWide) {
            throw GraphFileError(
                "the line seems to have several links: write one per line, as in 'a b', or give "
                    + "'--topology-format edge-list' to read only its first two fields",
                line: first.line)
        }
        if rows.contains(where: { $0[1] == "{}" || $0[1].hasPrefix("{'") }) {
            throw GraphFormat.unsupportedFormatError(
                "a multiline adjacency list", networkxReader: "read_multiline_adjlist")
        }
        if first.fields.prefix(2).map({ $0.lowercased() }) == ["id", "label"],
            !first.fields.contains(where: { $0.lowercased() == "source" })
        {
            throw GraphFormat.unsupportedFormatError(
                "a table of nodes", advice: "export the table of edges")
        }
    }

    /// Removes a first line with the numbers of nodes and links, as in programming contests.
    private mutating func removeCounts() throws(GraphFileError) {
        let links = rows.dropFirst()
        guard let first = rows.first, first.fields.count == 2, let nodeCount = Int(first[0]),
            Int(first[1]) == links.count, links.count > 1
        else { return }
        let names = Set(links.flatMap { $0.fields.prefix(2) })
        let numbers = names.compactMap { Int($0) }
        let start = numbers.contains(0) ? 0 : 1
        // Some nodes may have no link.
        let isInRange =
            numbers.count == names.count && nodeCount <= GraphBuilder.maximumNodeCount
            && numbers.allSatisfy { $0 >= start && $0 - start < nodeCount }
        let isNarrower = links.allSatisfy { $0.fields.count > 2 }
        guard names.count == nodeCount && links.count > 2 || isNarrower && isInRange else {
            guard isInRange || names.count == nodeCount, !isFormatGiven else { return }
            return warn(
                "the line is taken for a link: delete it if it has the numbers of nodes and links",
                line: first.line)
        }
        rows.removeFirst()
        warn(
            "the line is taken for the numbers of nodes and links, not for a link", line: first.line
        )
        guard names.count < nodeCount else { return }
        for number in start..<(start + nodeCount) { _ = try builder.findOrAddNode("\(number)") }
    }

    /// Throws if white space does not tell the nodes from the rest of a line.
    private func checkWidths(hasHeader: Bool) throws(GraphFileError) {
        let widths = Set(rows.map(\.fields.count))
        let isRagged =
            widths.count > 2 && widths.contains(1) || widths.count > 1 && widths.contains { $0 > 3 }
        if isRagged,
            rows.allSatisfy({ $0.fields.allSatisfy { $0.utf8.allSatisfy(\.isASCIIDigit) } })
        {
            throw GraphFileError(
                "the rows differ in length, but do not agree as neighbour lists: say what they are "
                    + "with '--topology-format neighbor-list' or 'edge-list'")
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
            "expected two nodes and perhaps a weight: write one link per line, as in "
                + "'a b', and put names with spaces in quotes, or give "
                + "'--topology-format neighbor-list'",
            line: row.line)
    }

    /// Warns if a further column has a node, or if the lengths of the rows vary as those of lists.
    private mutating func warnAboutLists(_ columns: EdgeListColumns) {
        let sample = rows.prefix(1_000)
        let nodes = Set(
            sample.flatMap { [$0[columns.source], $0[columns.target]] }.map { Array($0.utf8) })
        let extras = sample.map { $0.fields.filter { !$0.isEmpty }.dropFirst(2) }
        let areNodes = extras.joined().map { nodes.contains(Array($0.utf8)) }
        let hasName = zip(extras.joined(), areNodes).contains { $1 && !$0.looksLikeNumber }
        guard hasName || Set(extras.map(\.count)).count > 2 && !areNodes.contains(false) else {
            return
        }
        builder.warnings.append(.ambiguousFormat(readAs: .edgeList, not: .neighborList))
    }

    /// Warns of rows such as `0 localhost 5000`, which describe one node each.
    private mutating func warnAboutNodeTable(_ columns: EdgeListColumns) {
        let sample = rows.prefix(1_000)
        guard sample.count > 1, columns.header?.linkColumns == nil,
            sample.allSatisfy({
                ($0[columns.source].wholeNumberText == nil)
                    != ($0[columns.target].wholeNumberText == nil)
            }),
            case let sources = Set(sample.map { Array($0[columns.source].utf8) }),
            sources.count == sample.count,
            sources.isDisjoint(with: sample.map { Array($0[columns.target].utf8) })
        else { return }
        warn(
            "the rows are read as links, but look like a table of nodes: if they are links, give "
                + "'--topology-format edge-list'")
    }

    /// Throws if one of the first rows, which have one field each, is a link that lacks a node.
    private mutating func checkTitles(count: Int) throws(GraphFileError) {
        guard count > 0 else { return }
        let nodes = Set(rows[count...].flatMap { $0.fields.prefix(2) })
        for row in rows[..<count] {
            let title = row.fields.joined()
            if title == "\(nodes.count)" || title == "\(rows.count - count)" { continue }
            if nodes.contains(title) { throw missingNode(in: row) }
            builder.warnings.append(.ignoredTitle(row))
        }
    }

    /// Warns of a likely slip in a list that was typed: names that differ only in case, spaces, a
    /// final period or the width of their letters.
    private mutating func warnAboutSimilarNames() {
        var spellings: [String: String] = [:]
        for name in builder.nodeNames.prefix(10_000) {
            var key = String.UnicodeScalarView()
            for scalar in name.unicodeScalars.dropLast(name.hasSuffix(".") ? 1 : 0)
            where scalar != " " {
                let isWide = (0xFF01...0xFF5E).contains(scalar.value)
                key.append(isWide ? UInt8(scalar.value - 0xFEE0).ascii : scalar)
            }
            if let other = spellings.updateValue(name, forKey: String(key).lowercased()) {
                return warn(
                    "\(other.quotedExcerpt) and \(name.quotedExcerpt) look alike, but are two nodes"
                )
            }
        }
    }
}
