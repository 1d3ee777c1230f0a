/// A parser for files with one link per line: `a b`, `a,b,1.5`, `a -> b`, or a sheet saved as CSV.
///
/// Links are undirected unless an arrow or a column says otherwise. Further columns are
/// attributes of the links.
///
/// The parser first rewrites unusual notations, such as `a->b`, into one field per node. `ArrowRow`
/// then divides a row with arrows, and `EdgeListColumns` finds the nodes in any other file.
/// `EdgeListParser+Checks` looks for rows that were probably not meant as links.
struct EdgeListParser {
    enum ArrowDirection { case forward, backward, bothWays }

    /// The symbols that may stand between two nodes. All are called arrows, even the plain dashes.
    static let arrows: [String: ArrowDirection] = [
        "->": .forward, "-->": .forward, "→": .forward, "=>": .forward,
        "<-": .backward, "←": .backward,
        "<->": .bothWays, "↔": .bothWays,
        "--": .bothWays, "---": .bothWays, "-": .bothWays, "–": .bothWays, "—": .bothWays,
    ]

    /// The rows of the file. The steps of `read()` remove those that are no links.
    private(set) var rows: [TableRow]
    private var builder: GraphBuilder
    /// True if the user has said that the rows are an edge list, whatever they look like.
    private let isFormatGiven: Bool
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
        splitSingleFields()

        if hasArrows || hasArrowsBetweenLongNames {
            try readArrowRows()
            return
        }

        try refuseOtherNotations()
        if !isFormatGiven { try refuseOtherTables() }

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
    private func missingNodeError(in row: TableRow) -> GraphFileError {
        let between = String(separator ?? " ")
        return GraphFileError("a link needs two nodes, as in 'a\(between)b'", line: row.line)
    }

    // MARK: Unusual notations

    /// The symbols that may divide a single field, in the order in which they are tried. `-->` must
    /// come before `->`, which it contains.
    private static let dividers = ["<->", "-->", "->", "--", "→", ";", ",", "\t"]

    /// Splits the rows if each is one field with a link in it: `a->b`, `(a, b)`, or a whole line of
    /// CSV that a spreadsheet has kept in one cell. An arrow becomes a field of its own.
    private mutating func splitSingleFields() {
        guard rows.allSatisfy({ $0.fields.count == 1 }) else { return }
        let commonDivider = Self.dividers.first { divider in
            rows.allSatisfy { $0[0].contains(divider) }
        }
        guard let divider = commonDivider else { return }
        let isArrow = Self.arrows[divider] != nil
        let parts = rows.map { $0[0].split(separator: divider, omittingEmptySubsequences: false) }

        // Commas are removed below, which would turn the list in `0->1,2` into the name `12`.
        if isArrow && parts.joined().contains(where: { $0.split(separator: ",").count > 1 }) {
            return
        }

        for index in rows.indices {
            var fields: [String] = []
            fields.reserveCapacity(2 * parts[index].count)
            for part in parts[index] {
                if isArrow && !fields.isEmpty { fields.append(divider) }
                // `(a, b)` was cut into `(a` and ` b)`, so remove the punctuation and the padding.
                fields.append(part.filter { !"(),\"".contains($0) }.withSingleSpaces)
            }
            rows[index].fields = fields
        }
    }

    // MARK: Arrows

    /// True if one of the first three rows has an arrow as its second field: `a -> b`.
    private var hasArrows: Bool {
        func hasArrow(_ row: TableRow) -> Bool { Self.arrows[row[1]] != nil }

        let beginsWithArrows = rows.prefix(3).contains { $0.fields.count > 2 && hasArrow($0) }
        guard beginsWithArrows, let last = rows.last else { return false }
        if isSplitAtSpaces { return true }

        // With a separator, as in `a,->,b`, the last row needs an arrow too. If `a,-,5` is followed
        // by a last row `b,c,7`, the file is read as columns.
        return hasArrow(last)
    }

    /// True for rows such as `Node 1 -> Node 2`, whose names have several words.
    ///
    /// An arrow that is not the second field could also be a column, as in `a b - 5`, or follow
    /// other text, as in `INFO a -> b`. So each of the first rows needs an arrow, and at least one
    /// target must be recognizable as a name of several words.
    private var hasArrowsBetweenLongNames: Bool {
        guard isSplitAtSpaces else { return false }

        let sampleRowCount = 100
        var sources: [ArraySlice<String>] = []
        var targets: [ArraySlice<String>] = []
        for row in rows.prefix(sampleRowCount) {
            let names = row.fields.split { Self.arrows[$0] != nil }
            guard names.count > 1 else { return false }
            sources.append(names[0])
            targets.append(names[1])
        }

        // A target that begins with a whole source may be several neighbours, as in
        // `Node 1 -> Node 2 Node 3` above `Node 2 -> Node 1`. Such rows are no single links.
        let mayBeLists = targets.contains { target in
            !sources.contains(target)
                && sources.contains { $0.count > 1 && target.starts(with: $0) }
        }
        if mayBeLists { return false }

        return zip(sources, targets).contains { source, target in
            guard target.count > 1, let word = target.first, !word.looksLikeNumber else {
                return false
            }

            // The target has the first word and the word count of its source (`Node 1 -> Node 2`),
            // or is a source itself (`New York -> Los Angeles` and `Los Angeles -> Boston`).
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

    // MARK: Titles, headers and counts

    /// Removes the titles above the links, such as `Backbone`. Then removes the header with all its
    /// repetitions or, in a file without a header, a line with counts. Notes the units that these
    /// rows name.
    private mutating func removeRowsWithoutLinks(
        _ columns: EdgeListColumns
    ) throws(GraphFileError) {
        if let header = columns.header {
            let titles = rows.prefix(columns.firstLinkRowIndex - 1)
            for title in titles { builder.units.add(UnitMention(title: title)) }

            rows.removeFirst(columns.firstLinkRowIndex)
            rows.removeAll { $0.fields == header.fields }
            removeRowsOfUnits(columns)
            noteUnit(atEndOf: header)
        } else {
            try removeTitles(count: columns.firstLinkRowIndex)
            try removeCounts()
        }
    }

    private mutating func removeRowsOfUnits(_ columns: EdgeListColumns) {
        let unitRows = rows.prefix(while: columns.isRowOfUnits)
        for row in unitRows {
            for column in row.nonEmptyIndices {
                builder.units.add(
                    EdgeListColumns.unit(inColumn: column, of: row),
                    toColumn: columns.name(ofColumn: column))
            }
        }
        rows.removeFirst(unitRows.count)
    }

    /// Notes the unit in `source target latency (s)`, where a space has split it from its heading.
    private mutating func noteUnit(atEndOf header: TableRow) {
        guard isSplitAtSpaces, let first = rows.first, header.fields.count > first.fields.count
        else { return }
        builder.units.add(UnitMention(inCells: header.fields.map { $0[...] }, line: header.line))
    }

    /// Removes the first `count` rows, each of which fills only one field.
    private mutating func removeTitles(count: Int) throws(GraphFileError) {
        guard count > 0 else { return }
        let nodes = Set(rows[count...].flatMap { $0.fields.prefix(2) })
        let linkCount = rows.count - count

        for row in rows[..<count] {
            let title = row.fields.joined()

            // The number of nodes or of links needs no warning.
            if title == "\(nodes.count)" || title == "\(linkCount)" { continue }

            // A row with only a node is half of a link.
            if nodes.contains(title) { throw missingNodeError(in: row) }
            builder.skipTitle(row)
        }
        rows.removeFirst(count)
    }

    /// Removes a first line with the numbers of nodes and links, as in programming contests: `4 3`
    /// above three links among four nodes.
    ///
    /// The line could also be a link. It is considered only if its second number is the number of
    /// links below it. The first rule that applies then decides.
    private mutating func removeCounts() throws(GraphFileError) {
        let links = rows.dropFirst()
        guard let first = rows.first, first.fields.count == 2, let nodeCount = Int(first[0]),
            Int(first[1]) == links.count, links.count > 1
        else { return }
        let takenForCounts = "the line is taken for the numbers of nodes and links, not for a link"

        // 1. Counts, if three or more links have exactly `nodeCount` names: `4 3` above `a b`,
        // `b c` and `c d`.
        let names = Set(links.flatMap { $0.fields.prefix(2) })
        let isNumberOfNames = names.count == nodeCount
        if isNumberOfNames && links.count > 2 {
            rows.removeFirst()
            warn(takenForCounts, about: first)
            return
        }

        // 2. Counts, if the names are numbers for that many nodes, from 0 or from 1, and each link
        // has a further field, which the line lacks: `5 2` above `1 2 0.5` and `2 4 1.5`.
        let numbers = names.compactMap { Int($0) }
        let firstNumber = numbers.contains(0) ? 0 : 1
        let areNamesInRange =
            numbers.count == names.count && nodeCount <= GraphBuilder.maximumNodeCount
            && numbers.allSatisfy { $0 >= firstNumber && $0 - firstNumber < nodeCount }
        if areNamesInRange && links.allSatisfy({ $0.fields.count > 2 }) {
            rows.removeFirst()
            warn(takenForCounts, about: first)

            let hasUnlinkedNodes = names.count < nodeCount
            if hasUnlinkedNodes { try addNodes(numbered: firstNumber..<(firstNumber + nodeCount)) }
            return
        }

        // 3. Either, if the names fit the counts, as with `5 2` above `1 2` and `2 4`. It is a link
        // if they do not, or if the user has said that the file is an edge list.
        if (isNumberOfNames || areNamesInRange) && !isFormatGiven {
            throw GraphFileError(
                "the line could be the numbers of nodes and links, or a link: delete it, or give "
                    + "'--topology-format edge-list' for a link", line: first.line)
        }
    }

    private mutating func addNodes(numbered numbers: Range<Int>) throws(GraphFileError) {
        for number in numbers { _ = try builder.findOrAddNode("\(number)") }
    }

    private mutating func warn(_ problem: String, about row: TableRow) {
        builder.warnings.append(GraphFileError(problem, line: row.line))
    }
}
