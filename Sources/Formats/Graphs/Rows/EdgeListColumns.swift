/// The layout of an edge list: the columns that hold the nodes, and the rows above the first link.
///
/// A *named* header, such as `weight,target,source`, says where the two ends of a link are. An
/// *unnamed* header, such as `left,right,km`, is recognized by being unlike the rows below it. The
/// ends are then the first two columns in use.
struct EdgeListColumns {
    /// The number of rows in which a header is looked for.
    static let headerSearchRowCount = 20

    private static let directionHeadings = ["type", "directed", "direction"]
    /// The headings of a first column that only numbers the links.
    private static let linkNumberHeadings = [
        "id", "#", "no", "nr", "index", "edge", "link", "edge_id", "link_id",
    ]

    /// The endings of two headings that are otherwise equal, as in `node1 node2` or `u v`.
    private static let pairedEndings = ["12", "01", "ab", "uv", "ij", "xy"]
    /// All `nodeWords` and `sourceWords` have fewer bytes, so longer text need not be looked up.
    private static var headingLengthLimit: Int { 10 }
    /// The most columns in which a heading is compared with the fields below it.
    private static var comparedColumnCount: Int { 100 }

    /// The columns of the two ends of a link, counted from 0.
    private(set) var source = 0
    private(set) var target = 1
    /// The column that says `Directed` or `Undirected`, as Gephi's does; nil if there is none.
    private(set) var directionColumn: Int?
    /// The column with the unit of a number, such as `ms`; nil if there is none.
    private var unitColumn: Int?
    private(set) var header: TableRow?
    private(set) var firstLinkRowIndex = 0

    init(of rows: [TableRow]) {
        let candidates = rows.indices.prefix(Self.headerSearchRowCount)
        if let index = candidates.first(where: { Self.isNamedHeader(at: $0, in: rows) }),
            let ends = rows[index].linkColumns
        {
            let headings = rows[index].fields
            source = ends.source
            target = ends.target
            directionColumn = headings.firstIndex {
                Self.directionHeadings.contains($0.lowercased())
            }
            unitColumn = headings.firstIndex { UnitMention.isUnitLabel($0[...]) }
            header = rows[index]
            firstLinkRowIndex = index + 1
        } else {
            skipTitlesAndHeader(in: rows)
            findEnds(in: rows)
        }
    }

    /// Advances to the first link. It skips the rows that fill only one cell, and then all rows
    /// that pass for a header, of which it keeps the last:
    ///
    ///     Backbone        skipped: one cell
    ///     Our network     skipped: words above numbered nodes
    ///     left right      the header
    ///     n1 n2           the first of five or more such links
    private mutating func skipTitlesAndHeader(in rows: [TableRow]) {
        let firstRows = rows.prefix(Self.headerSearchRowCount)
        var index = firstRows.firstIndex { $0.nonEmptyIndices.count > 1 } ?? 0

        let limit = min(Self.headerSearchRowCount, rows.count - 1)
        while index < limit, rows[index].nonEmptyIndices.count > 1,
            Self.isUnnamedHeader(rows[index], above: rows[(index + 1)...])
        {
            header = rows[index]
            index += 1

            // A row of units would pass for a header too.
            let ends = rows[index - 1].nonEmptyIndices.prefix(2)
            if Self.isRowOfUnits(rows[index], ends: Array(ends)) { break }
        }
        firstLinkRowIndex = index
    }

    private mutating func findEnds(in rows: [TableRow]) {
        guard firstLinkRowIndex < rows.count else { return }

        let columns = columnsInUse(in: rows)
        guard columns.count > 1 else { return }
        source = columns[0]
        target = columns[1]
    }

    /// Returns the columns that are not empty in:
    ///
    /// 1. The header, if the rows have a separator. A column that only numbers the links is left
    ///    out, so `id,left,right` gives the last two columns.
    /// 2. The first link, if it is below any other header, or fills at most one field.
    /// 3. Otherwise, any of the first links.
    private func columnsInUse(in rows: [TableRow]) -> [Int] {
        if let header, rows[0].separator != nil {
            var columns = header.nonEmptyIndices
            let beginsWithLinkNumber =
                columns.count > 2
                && Self.linkNumberHeadings.contains(header[columns[0]].lowercased())
            if beginsWithLinkNumber { columns.removeFirst() }
            return columns
        }

        let columnsOfFirstLink = rows[firstLinkRowIndex].nonEmptyIndices
        if header != nil || columnsOfFirstLink.count <= 1 { return columnsOfFirstLink }

        // By rule 3, `a,,5` above `b,c,7` lacks a node, whereas `a,,b` above `b,,c` has an unused
        // column.
        let sample = rows[firstLinkRowIndex...].prefix(Self.headerSearchRowCount)
        return Set(sample.flatMap(\.nonEmptyIndices)).sorted()
    }

    // MARK: Units

    /// Returns true for a row such as `,,s`, `-,-,s` or `unit,s,s`, which has units and no link.
    func isRowOfUnits(_ row: TableRow) -> Bool {
        Self.isRowOfUnits(row, ends: [source, target])
    }

    private static func isRowOfUnits(_ row: TableRow, ends: [Int]) -> Bool {
        let names = ends.map { row[$0][...] }
        // A header may have a second row that describes the columns: `name,name,s`.
        let areDescriptions =
            names.allSatisfy { isNodeHeading(String($0)) } && Set(names).count == 1
        let hasLabel = UnitMention.isUnitLabel(row[0][...])
        let areVacant = names.allSatisfy {
            $0.isEmptyCell || UnitMention.isUnitLabel($0)
                || (hasLabel && UnitMention.isUnitName($0))
        }
        guard areDescriptions || areVacant, !row.fields.contains(where: \.looksLikeNumber) else {
            return false
        }
        return row.fields.indices.contains {
            !ends.contains($0) && unit(inColumn: $0, of: row) != nil
        }
    }

    /// Returns the unit that a row of units has in `column`; nil if there is none.
    static func unit(inColumn column: Int, of row: TableRow) -> UnitMention? {
        let label = UnitMention.isUnitLabel(row[0][...]) ? row[0] : ""
        return UnitMention(inCells: [label[...], row[column][...]], line: row.line)
    }

    // MARK: Attributes

    /// Returns the heading of `column`, or else its number, counted from 1.
    func name(ofColumn column: Int) -> String {
        let heading = header?[column] ?? ""
        return heading.isEmpty ? "\(column + 1)" : heading
    }

    /// Returns the fields of `row` other than its two nodes, each under `name(ofColumn:)`.
    ///
    /// networkx ends a row with a Python dictionary, whose members are attributes too. The row
    /// `a b 8 {'loss': 1}` has the attribute `3` with the value 8, and `loss` with the value 1.
    func attributes(in row: TableRow) -> [NeighborList.Attribute] {
        let hasDictionaryMembers = row.pythonDictionary.utf8.count > "{}".utf8.count
        guard row.fields.count > 2 || hasDictionaryMembers else { return [] }

        // The dictionary comes in one of two ways. In `a b {'loss': 1}`, it is kept apart from the
        // fields, in `pythonDictionary`. In `a,b,{'loss': 1, 'km': 5}`, the commas have split it
        // into the last fields, which are joined again.
        let dictionaryStart =
            row.fields.dropFirst(2).firstIndex { $0.hasPrefix("{") } ?? row.fields.count
        let rejoinedDictionary = row.fields.dropFirst(dictionaryStart).joined(separator: ",")
        let dictionary = row.pythonDictionary + rejoinedDictionary

        var attributes: [NeighborList.Attribute] = []
        for column in 0..<dictionaryStart where column != source && column != target {
            attributes.append((name(ofColumn: column), valueWithUnit(at: column, in: row)))
        }
        attributes += ListScanner.attributes(in: dictionary)
        return attributes
    }

    /// Returns the field in `column`. If it is a number whose unit or further digits are in another
    /// field, returns both fields, as in `2000 km`.
    private func valueWithUnit(at column: Int, in row: TableRow) -> String {
        let text = row[column]
        guard let lastByte = text.utf8.last, lastByte.isASCIIDigit else { return text }
        let next = row[column + 1]

        // `a,b,5,570` below `source,target,km`: an unquoted comma has split the number 5,570.
        // The result `5, 570` is deliberately no valid number, so that the user gets an error
        // instead of a link of 5 km.
        let isLastHeading = column + 1 == header?.fields.count
        if row.separator == ",", isLastHeading, next.looksLikeNumber { return "\(text), \(next)" }

        // A unit belongs to the column before it (`source,target,delay,unit`). Directly after the
        // nodes, it belongs to the column after it (`source,target,unit,delay`).
        if let unitColumn {
            let followsNodes = unitColumn - 1 == max(source, target)
            let numberColumn = followsNodes ? unitColumn + 1 : unitColumn - 1
            if column == numberColumn {
                return row[unitColumn].isEmpty ? text : "\(text) \(row[unitColumn])"
            }
        }

        // A unit without a column of its own follows its number: `a b 2000 km`.
        let isNextUnit = !hasOwnHeading(column + 1, in: row) && LatencyUnit.isUnit(next)
        return isNextUnit ? "\(text) \(next)" : text
    }

    /// Returns true if the field in `column` belongs to a heading, other than one with the word
    /// `unit`. Such a field is an attribute of its own, even if it looks like a unit.
    private func hasOwnHeading(_ column: Int, in row: TableRow) -> Bool {
        guard let header else { return false }
        let heading = header[column]
        guard !heading.isEmpty, !heading.lowercased().contains("unit") else { return false }

        // Between spaces, a unit is an extra field, which shifts the later fields. In
        // `a b 5 ms 0.1` below `source target delay loss`, the heading `loss` is not that of `ms`.
        let isShifted = row.separator == nil && row.fields.count > header.fields.count
        return !isShifted
    }

    // MARK: Named headers

    /// Returns the index of the header that names the two ends of a link; nil if there is none.
    ///
    /// Each of the first 20 rows is tested. A later row is tested only if it has a plain heading,
    /// such as `source`. But if `isExpected` is true, any row may be tested: the caller passes
    /// true if the file begins with a table of nodes, which a table of links should follow.
    static func headerIndex(in rows: [TableRow], isExpected: Bool) -> Int? {
        var rejectedCount = 0
        for index in rows.indices {
            let isCandidate =
                isExpected || index < Self.headerSearchRowCount
                || rows[index].fields.contains(where: isPlainSourceHeading)
            guard isCandidate, rows[index].linkColumns != nil else { continue }
            if isNamedHeader(at: index, in: rows) { return index }

            // Each test may read the whole file, so their number is limited.
            rejectedCount += 1
            if rejectedCount == Self.headerSearchRowCount { break }
        }
        return nil
    }

    /// Returns true for a heading such as `id` or `Name`.
    static func isNodeHeading(_ text: String) -> Bool {
        text.utf8.count < headingLengthLimit && TableRow.nodeWords.contains(text.lowercased())
    }

    /// Returns true for `source` or `From`, but not for `from_node`.
    private static func isPlainSourceHeading(_ text: String) -> Bool {
        text.utf8.count < headingLengthLimit && !text.looksLikeNumber
            && TableRow.sourceWords.contains(text.lowercased())
    }

    /// Returns true for a row such as `source,target`, unless it is a title, or a link between two
    /// nodes that are called so.
    private static func isNamedHeader(at index: Int, in rows: [TableRow]) -> Bool {
        let row = rows[index]
        guard let ends = row.linkColumns else { return false }

        // A title such as `Links from A to B` has the words `from` and `to` as well. But it has
        // many more fields than the last row, which is taken to be a link.
        let linkWidth = rows[rows.count - 1].fields.count
        let isSplitAtSpaces = row.separator == nil
        if isSplitAtSpaces && row.fields.count > linkWidth + 2 { return false }

        // The row `source target` may also be a link between two nodes with these names. It is
        // taken for a link if other rows use the names as nodes.
        let names = [row[ends.source], row[ends.target]]

        // Above the row, both names must occur, as in the rows `source a` and `target b`. One name
        // alone may just be a word of a title, such as `data source`.
        let rowsAbove = rows[..<index]
        let areBothAbove = names.allSatisfy { name in
            rowsAbove.contains { $0.fields.contains(name) }
        }
        if areBothAbove && areNodes(names, in: rowsAbove) { return false }

        // Below the row, one name is enough, as in the row `source a`.
        return !areNodes(names, in: rows[(index + 1)...])
    }

    /// Returns true if some row has exactly one of the two `names`, as `source a` has. A row with
    /// both names does not count, because it may be a repeated header.
    private static func areNodes(_ names: [String], in rows: ArraySlice<TableRow>) -> Bool {
        rows.contains { $0.fields.contains(names[0]) != $0.fields.contains(names[1]) }
    }

    // MARK: Unnamed headers

    /// Returns true if `row`, which fills two fields or more, is unlike the rows below it, and
    /// names none of their nodes.
    private static func isUnnamedHeader(_ row: TableRow, above rows: ArraySlice<TableRow>) -> Bool {
        // pandas numbers its rows, and its columns too unless they have names: `,0,1` is the header
        // above `0,a,b`.
        if row.fields.starts(with: ["", "0", "1"]) && rows.first?[0] == "0" { return true }

        // The first two filled fields would head the ends of the links. Two numbers are a link.
        let columns = row.nonEmptyIndices
        let names = [row[columns[0]], row[columns[1]]]
        if names.allSatisfy(\.looksLikeNumber) { return false }

        // Any of the following three differences from the links below suggests a header.
        let sample = sampleOfLinks(in: rows)

        // A word above a column of numbers: `left,right,km` above `a,b,1`.
        let isAboveNumbers = columns.prefix(comparedColumnCount).contains { column in
            !row[column].looksLikeNumber && sample.allSatisfy { $0[column].looksLikeNumber }
        }

        // Words without digits above names with digits: `left right` above `n1 n2`.
        let isAboveNumberedNodes =
            !names.contains(where: hasDigit) && sample.count > 1
            && sample.allSatisfy { hasDigit($0[0]) && hasDigit($0[1]) }

        // Two words that differ only in their ending: `node1 node2` above `a b`.
        let isPair = arePairedHeadings(names, above: sample.map { $0[columns[0]] })

        return (isAboveNumbers || isAboveNumberedNodes || isPair) && !areNodes(names, in: rows)
    }

    /// Returns up to 20 rows that are most likely links: the last ones among the first 40.
    ///
    /// The first three rows may still be titles or headers, so they are left out: of 10 rows, the
    /// sample is the last 7. Of three rows or fewer, it is the last row.
    private static func sampleOfLinks(in rows: ArraySlice<TableRow>) -> ArraySlice<TableRow> {
        let sampleSize = min(Self.headerSearchRowCount, max(1, rows.count - 3))
        return rows.prefix(2 * Self.headerSearchRowCount).suffix(sampleSize)
    }

    /// Returns true for `node1 node2`, `City A, City B` or `u v`, unless one of the `nodes` below
    /// looks like these names.
    private static func arePairedHeadings(_ names: [String], above nodes: [String]) -> Bool {
        let stem = names[0].dropLast()
        let endings = names.map { $0.suffix(1).lowercased() }.joined()
        guard stem == names[1].dropLast(), pairedEndings.contains(endings) else { return false }

        // `node1 node2` above `node3` is a link. So is `u v` above another single letter.
        let hasSimilarNode = nodes.contains { stem.isEmpty ? $0.count == 1 : $0.hasPrefix(stem) }
        return !hasSimilarNode
    }

    private static func hasDigit(_ text: String) -> Bool {
        text.utf8.contains(where: \.isASCIIDigit)
    }
}
