/// A parser for files with one link per line: `a b`, `a,b,1.5`, `a -> b`, or a sheet saved as CSV.
///
/// Links are undirected unless an arrow or a column says otherwise. Further columns are
/// attributes of the links.
///
/// The parser first rewrites unusual notations, such as `a->b`, into one field per node. `ArrowRow`
/// then divides a row with arrows, and `EdgeListColumns` finds the nodes in any other file.
struct EdgeListParser {
    /// The way in which a link goes between the nodes to the left and to the right of a sign.
    enum ArrowDirection { case forward, backward, bothWays }

    /// The signs between two nodes.
    static let arrows: [String: ArrowDirection] = [
        "->": .forward, "-->": .forward, "→": .forward, "=>": .forward,
        "<-": .backward, "←": .backward,
        "<->": .bothWays, "↔": .bothWays,
        "--": .bothWays, "---": .bothWays, "-": .bothWays, "–": .bothWays, "—": .bothWays,
    ]

    /// The signs that may divide a single field, each before any sign that it contains.
    private static let signsWithinField = ["<->", "-->", "->", "--", "→", ";", ",", "\t", "-", "–"]
    /// The words that may stand before the two nodes of a link.
    private static let linkKeywords = ["link", "edge", "connect"]

    /// The rows of the file. The steps of `read()` remove those that are no links.
    private(set) var rows: [TableRow]
    private var builder: GraphBuilder
    /// True if the user has said that the rows are an edge list, whatever they look like.
    private let isFormatGiven: Bool
    /// The character between the fields; nil for white space.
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
        if hasArrows || hasArrowsBetweenLongNames {
            try readArrowRows()
            return
        }

        try removeKeywords()
        if !isFormatGiven { try refuseOtherTables() }

        let columns = EdgeListColumns(of: rows)
        try removeRowsWithoutLinks(columns)
        if !isFormatGiven { builder.warnings += try checkLinkRows(columns, separator: separator) }

        try readLinks(in: columns)
        if let warning = Self.similarNamesWarning(for: builder.nodeNames) {
            builder.warnings.append(warning)
        }
    }

    // MARK: Unusual notations

    /// Splits the rows if each is one field with a link in it: `a->b`, `a-b`, `(a, b)`, or a whole
    /// line of CSV that a spreadsheet has kept in one cell. An arrow becomes a field of its own.
    private mutating func splitSingleFields() {
        guard rows.allSatisfy({ $0.fields.count == 1 }) else { return }
        let commonSign = Self.signsWithinField.first { sign in
            rows.allSatisfy { $0[0].contains(sign) }
        }
        guard let sign = commonSign else { return }
        let isArrow = Self.arrows[sign] != nil
        let parts = rows.map { $0[0].split(separator: sign, omittingEmptySubsequences: false) }

        // With several hyphens in a row, some may belong to the names.
        if sign == "-" && parts.contains(where: { $0.count != 2 }) { return }
        // Commas are removed below, which would turn the list in `0->1,2` into the name `12`.
        if isArrow && parts.joined().contains(where: { $0.split(separator: ",").count > 1 }) {
            return
        }

        for index in rows.indices {
            var fields: [String] = []
            fields.reserveCapacity(2 * parts[index].count)
            for part in parts[index] {
                if isArrow && !fields.isEmpty { fields.append(sign) }
                fields.append(part.filter { !"(),\"".contains($0) }.withSingleSpaces)
            }
            rows[index].fields = fields
        }
    }

    /// Splits rows such as `(0, 1)  2.5`, in which SciPy prints a sparse matrix. It works upwards
    /// from the last row until a row has another form, so any headings above stay as they are.
    private mutating func splitCoordinates() {
        for index in rows.indices.reversed() {
            let row = rows[index]
            guard row.fields.count == 2, let tuple = row[0].tupleComponents, tuple.prefix.isEmpty,
                tuple.parts.count == 2, Double(row[1]) != nil
            else { return }
            rows[index].fields = tuple.parts + [row[1]]
        }
    }

    /// Removes the word before the nodes in rows such as `link a b`.
    private mutating func removeKeywords() throws(GraphFileError) {
        func hasKeyword(_ row: TableRow) -> Bool {
            row.fields.count > 2 && Self.linkKeywords.contains(row[0].lowercased())
        }
        guard rows.count(where: hasKeyword) > 1, let first = rows.first(where: hasKeyword) else {
            return
        }
        let isKeywordANode = rows.contains { $0[1] == first[0] }
        if isKeywordANode { return }

        if let row = rows.first(where: { !hasKeyword($0) }) {
            throw GraphFileError(
                "the links begin with a keyword, but this line is no link: keep only the links",
                line: row.line)
        }
        for index in rows.indices { rows[index].fields.removeFirst() }
    }

    // MARK: Rows with arrows

    /// True if one of the first three rows has an arrow as its second field: `a -> b`. In a file
    /// with a separator, as in `a,->,b`, the last row needs an arrow there too.
    private var hasArrows: Bool {
        func hasArrow(_ row: TableRow) -> Bool { Self.arrows[row[1]] != nil }

        let beginsWithArrows = rows.prefix(3).contains { $0.fields.count > 2 && hasArrow($0) }
        guard beginsWithArrows, let last = rows.last else { return false }
        return separator == nil || hasArrow(last)
    }

    /// True for rows such as `Node 1 -> Node 2`, whose names have several words.
    ///
    /// The sign could also be a column, as in `a b - 5`, or follow other text, as in `INFO a -> b`.
    /// So each of the first rows needs an arrow, and one *target*, the words after an arrow, must
    /// be recognizable as a name of several words. There are two ways:
    ///
    /// - It has the same first word and word count as its source: `Node 1 -> Node 2`.
    /// - It is also a source: `New York -> Los Angeles` and `Los Angeles -> Boston`.
    private var hasArrowsBetweenLongNames: Bool {
        guard separator == nil else { return false }

        let sampleRowCount = 100
        var sources: [ArraySlice<String>] = []
        var targets: [ArraySlice<String>] = []
        for row in rows.prefix(sampleRowCount) {
            let names = row.fields.split { Self.arrows[$0] != nil }
            guard names.count > 1 else { return false }
            sources.append(names[0])
            targets.append(names[1])
        }

        // A name may be followed by further neighbours, as in `Node 1 -> Node 2 Node 3`.
        let mayBeLists = targets.contains { target in
            !sources.contains(target)
                && sources.contains { $0.count > 1 && target.starts(with: $0) }
        }
        if mayBeLists { return false }

        return zip(sources, targets).contains { source, target in
            guard target.count > 1, let word = target.first, !word.looksLikeNumber else {
                return false
            }
            let isLikeSource = word == source.first && target.count == source.count
            return isLikeSource || sources.contains(target)
        }
    }

    /// Reads rows such as `a -> b -> c`, with an optional weight at the end.
    private mutating func readArrowRows() throws(GraphFileError) {
        for row in rows {
            builder.line = row.line
            let path = try ArrowRow(row)

            var nodes: [Int] = []
            for index in 0..<path.nodeCount {
                nodes.append(try builder.findOrAddNode(path.name(ofNode: index)))
            }

            let attributes = path.attributes
            for (index, arrow) in path.arrows.enumerated() {
                let left = nodes[index]
                let right = nodes[index + 1]
                switch arrow {
                case .forward: try builder.addLink(left, right, isDirected: true)
                case .backward: try builder.addLink(right, left, isDirected: true)
                case .bothWays: try builder.addLink(left, right, isDirected: false)
                }
                for (name, text) in attributes { builder.setLinkAttribute(name, to: text) }
            }
        }
    }

    // MARK: Rows above the links

    /// Removes the titles above the links. Then removes the header with all its repetitions or, in
    /// a file without a header, a line with counts.
    private mutating func removeRowsWithoutLinks(
        _ columns: EdgeListColumns
    ) throws(GraphFileError) {
        if let header = columns.header {
            rows.removeFirst(columns.firstLinkRowIndex)
            rows.removeAll { $0.fields == header.fields }
        } else {
            try removeTitles(count: columns.firstLinkRowIndex)
            try removeCounts()
        }
    }

    /// Removes the first rows, which have one field each, with a warning unless that is the number
    /// of nodes or of links. Throws if it is a node, since the row is then half of a link.
    private mutating func removeTitles(count: Int) throws(GraphFileError) {
        guard count > 0 else { return }
        let nodes = Set(rows[count...].flatMap { $0.fields.prefix(2) })
        let linkCount = rows.count - count

        for row in rows[..<count] {
            let title = row.fields.joined()
            if title == "\(nodes.count)" || title == "\(linkCount)" { continue }
            if nodes.contains(title) { throw missingNodeError(in: row) }
            builder.warnings.append(.ignoredTitle(row))
        }
        rows.removeFirst(count)
    }

    /// Removes a first line with the numbers of nodes and links, as in programming contests: `4 3`
    /// above three links among four nodes.
    ///
    /// The line could also be a link. It is taken for counts if its second number is the number of
    /// links below it, and one of these holds:
    ///
    /// 1. The links have as many names as its first number says, and are at least three.
    /// 2. The names are numbers that fit that many nodes, and each link has a further field, so the
    ///    line looks unlike them: `5 2` above `1 2 0.5` and `2 4 1.5`.
    ///
    /// If the names fit, but the links are too few (rule 1) or lack the further field (rule 2), the
    /// line stays a link. It then gets a warning, unless the format is given.
    private mutating func removeCounts() throws(GraphFileError) {
        let links = rows.dropFirst()
        guard let first = rows.first, first.fields.count == 2, let nodeCount = Int(first[0]),
            Int(first[1]) == links.count, links.count > 1
        else { return }

        // Rule 1.
        let names = Set(links.flatMap { $0.fields.prefix(2) })
        let isNumberOfNames = names.count == nodeCount
        let hasEnoughLinks = links.count > 2

        // Rule 2. The nodes are numbered from 0 or from 1, and some may have no link.
        let numbers = names.compactMap { Int($0) }
        let firstNumber = numbers.contains(0) ? 0 : 1
        let areNamesInRange =
            numbers.count == names.count && nodeCount <= GraphBuilder.maximumNodeCount
            && numbers.allSatisfy { $0 >= firstNumber && $0 - firstNumber < nodeCount }
        let hasFurtherFields = links.allSatisfy { $0.fields.count > 2 }

        if (isNumberOfNames && hasEnoughLinks) || (areNamesInRange && hasFurtherFields) {
            rows.removeFirst()
            warn(
                "the line is taken for the numbers of nodes and links, not for a link", about: first
            )

            let hasUnlinkedNodes = names.count < nodeCount
            if hasUnlinkedNodes { try addNodes(numbered: firstNumber..<(firstNumber + nodeCount)) }
        } else if (isNumberOfNames || areNamesInRange) && !isFormatGiven {
            warn(
                "the line is taken for a link: delete it if it has the numbers of nodes and "
                    + "links", about: first)
        }
    }

    private mutating func addNodes(numbered numbers: Range<Int>) throws(GraphFileError) {
        for number in numbers { _ = try builder.findOrAddNode("\(number)") }
    }

    private mutating func warn(_ problem: String, about row: TableRow) {
        builder.warnings.append(GraphFileError(problem, line: row.line))
    }

    // MARK: Rows with columns

    /// Reads rows such as `a b` or `a,b,1.5`.
    private mutating func readLinks(in columns: EdgeListColumns) throws(GraphFileError) {
        // `1.0` is the node 1, but only if all nodes are whole numbers.
        let areWholeNumbers = rows.allSatisfy { row in
            row[columns.source].wholeNumberText != nil && row[columns.target].wholeNumberText != nil
        }

        for row in rows {
            var names = [row[columns.source], row[columns.target]]
            if separator == "\t" && names.contains("") {
                names = alignedWords(in: row, columns: columns) ?? names
            }
            // A sheet may have notes beside its links, and a sum below them.
            if names == ["", ""] || names == ["Total", ""] { continue }

            // `alignedWords` may have found fewer than two names.
            guard names.count > 1, !names.contains("") else { throw missingNodeError(in: row) }
            if let error = names.first(where: TableRow.spreadsheetErrors.contains) {
                throw GraphFileError(
                    "'\(error)' is an error of the spreadsheet: correct the cell there",
                    line: row.line)
            }
            if areWholeNumbers { names = names.map { $0.wholeNumberText ?? $0 } }

            builder.line = row.line
            let source = try builder.findOrAddNode(names[0])
            let target = try builder.findOrAddNode(names[1])
            let direction = columns.directionColumn.map { row[$0].lowercased() }
            let isDirected = direction == "directed" || direction == "true"
            try builder.addLink(source, target, isDirected: isDirected)
            for (name, text) in columns.attributes(in: row) {
                builder.setLinkAttribute(name, to: text)
            }
        }
    }

    /// Returns the words of a row in which a node seems to be missing, in a file with tabs. Its
    /// tabs may just align the columns, as in `a\t\tb`, or it may have a space instead: `a b`.
    /// Returns nil if the fields must be taken as they are.
    private func alignedWords(in row: TableRow, columns: EdgeListColumns) -> [String]? {
        let isTargetInSecondColumn = columns.target == 1
        guard isTargetInSecondColumn else { return nil }

        let hasNoTab = row.fields.count == 1
        let words = hasNoTab ? row[0].split(separator: " ").map(String.init) : row.fields

        // Below a header, `a\t\tb` has three columns, of which the second is empty.
        guard columns.header == nil || words.count == 2 else { return nil }
        return words.filter { !$0.isEmpty }
    }

    /// Returns an error such as `a link needs two nodes, as in 'a,b'`.
    private func missingNodeError(in row: TableRow) -> GraphFileError {
        let between = String(separator ?? " ")
        return GraphFileError("a link needs two nodes, as in 'a\(between)b'", line: row.line)
    }
}
