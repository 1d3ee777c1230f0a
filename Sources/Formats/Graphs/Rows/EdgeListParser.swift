/// A parser for files with one link per line: `a b`, `a,b,1.5`, `a -> b`, or a sheet saved as CSV.
///
/// Links are undirected unless an arrow or a column says otherwise. Further columns are
/// attributes of the links.
///
/// The parser first rewrites unusual notations, such as `a->b`, into one field per node. `ArrowRow`
/// then divides a row with arrows, and `EdgeListColumns` finds the nodes in any other file.
/// `row[i]` is field i of a row, or empty if the row is shorter.
struct EdgeListParser {
    /// The way in which a link goes between the nodes to the left and to the right of an arrow.
    enum ArrowDirection { case forward, backward, bothWays }

    /// The symbols that may stand between two nodes. All are called arrows, even the plain dashes.
    static let arrows: [String: ArrowDirection] = [
        "->": .forward, "-->": .forward, "→": .forward, "=>": .forward,
        "<-": .backward, "←": .backward,
        "<->": .bothWays, "↔": .bothWays,
        "--": .bothWays, "---": .bothWays, "-": .bothWays, "–": .bothWays, "—": .bothWays,
    ]

    /// The rows of the file. The steps of `read()` remove those that are no links.
    var rows: [TableRow]
    var builder: GraphBuilder
    /// True if the user has said that the rows are an edge list, whatever they look like.
    let isFormatGiven: Bool
    /// The character between the fields; nil for white space.
    private let separator: Unicode.Scalar?

    var isSplitAtSpaces: Bool { separator == nil }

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
        // `a->b` becomes `a -> b`, and SciPy's `(0, 1)  2.5` becomes `0 1 2.5`.
        splitSingleFields()
        splitCoordinates()

        if hasArrows || hasArrowsBetweenLongNames {
            try readArrowRows()
            return
        }

        // `link a b` becomes `a b`.
        try removeKeywords()
        if !isFormatGiven { try refuseOtherTables() }

        // Find the columns of the nodes, and drop the titles and the header.
        let columns = EdgeListColumns(of: rows)
        try removeRowsWithoutLinks(columns)
        if !isFormatGiven { builder.warnings += try checkLinkRows(columns) }

        try readLinks(in: columns)
        if let warning = Self.similarNamesWarning(for: builder.nodeNames) {
            builder.warnings.append(warning)
        }
    }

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
            if names == ["", ""] || names == ["Total", ""] {
                builder.units.add(UnitMention(title: row)?.doubtful)
                continue
            }

            // `alignedWords` may have found fewer than two names.
            guard names.count > 1, !names.contains("") else { throw missingNodeError(in: row) }
            // A spreadsheet writes an error such as `#N/A` into a cell whose formula fails.
            if let error = names.first(where: TableRow.spreadsheetErrors.contains) {
                throw GraphFileError(
                    "'\(error)' is an error of the spreadsheet: correct the cell there",
                    line: row.line)
            }
            if areWholeNumbers { names = names.map { $0.wholeNumberText ?? $0 } }

            builder.line = row.line
            let source = try builder.findOrAddNode(names[0])
            let target = try builder.findOrAddNode(names[1])

            // A column such as Gephi's `Type` may say `Directed` or `Undirected`.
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
        // The caller takes the second word for the target, which fits only this layout.
        let isTargetInSecondColumn = columns.target == 1
        guard isTargetInSecondColumn else { return nil }

        let hasNoTab = row.fields.count == 1
        let words = hasNoTab ? row[0].split(separator: " ").map(String.init) : row.fields

        // A header fixes the columns: below it, `a\t\tb` really lacks its second node. Only a row
        // of exactly two words, such as `a b`, is still accepted.
        let hasHeader = columns.header != nil
        if hasHeader && words.count != 2 { return nil }
        return words.filter { !$0.isEmpty }
    }

    /// Returns an error such as `a link needs two nodes, as in 'a,b'`.
    func missingNodeError(in row: TableRow) -> GraphFileError {
        let between = String(separator ?? " ")
        return GraphFileError("a link needs two nodes, as in 'a\(between)b'", line: row.line)
    }
}
