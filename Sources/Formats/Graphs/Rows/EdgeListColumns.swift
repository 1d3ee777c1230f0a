/// The layout of an edge list: the columns that hold the nodes, and the rows above the first link.
///
/// A *named* header, such as `weight,target,source`, says where the two ends of a link are. Any
/// other header, such as `left,right,km`, is recognized by being unlike the rows below it. The ends
/// are then the first two columns in use. `EdgeListColumns+Headers` has the rules for both kinds.
///
/// `row[i]` is field i, or empty if the row is shorter. A row's `separator` is the character
/// between its fields, such as a comma; nil if white space divides them.
struct EdgeListColumns {
    /// The number of rows in which a header is looked for.
    static let headerSearchRowCount = 20

    private static let directionHeadings = ["type", "directed", "direction"]
    /// The headings of a first column that only numbers the links.
    private static let linkNumberHeadings = [
        "id", "#", "no", "nr", "index", "edge", "link", "edge_id", "link_id",
    ]

    /// The columns of the two ends of a link, counted from 0.
    private(set) var source = 0
    private(set) var target = 1
    /// The column that says `Directed` or `Undirected`, as Gephi's does; nil if there is none.
    private(set) var directionColumn: Int?
    /// The column with the unit of a number, such as `ms`; nil if there is none.
    private var unitColumn: Int?
    private(set) var header: TableRow?
    /// The index of the first row with a link.
    private(set) var firstLinkRowIndex = 0

    init(of rows: [TableRow]) {
        let candidates = rows.indices.prefix(Self.headerSearchRowCount)
        if let index = candidates.first(where: { Self.isNamedHeader(at: $0, in: rows) }),
            let ends = rows[index].linkColumns
        {
            // A named header gives all the columns.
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

    /// Takes the first two columns in use for the ends of the links.
    private mutating func findEnds(in rows: [TableRow]) {
        guard firstLinkRowIndex < rows.count else { return }

        let columns = columnsInUse(in: rows)
        guard columns.count > 1 else { return }
        source = columns[0]
        target = columns[1]
    }

    /// Returns the columns in use. They are those that are not empty in:
    ///
    /// 1. The header, if the rows have a separator. A column that only numbers the links is left
    ///    out, so `id,left,right` gives the last two columns.
    /// 2. The first link, if it is below any other header, or fills at most one field.
    /// 3. Otherwise, any of the first links.
    private func columnsInUse(in rows: [TableRow]) -> [Int] {
        // 1. The header.
        if let header, rows[0].separator != nil {
            var columns = header.nonEmptyIndices
            let beginsWithLinkNumber =
                columns.count > 2
                && Self.linkNumberHeadings.contains(header[columns[0]].lowercased())
            if beginsWithLinkNumber { columns.removeFirst() }
            return columns
        }

        // 2. The first link.
        let columnsOfFirstLink = rows[firstLinkRowIndex].nonEmptyIndices
        if header != nil || columnsOfFirstLink.count <= 1 { return columnsOfFirstLink }

        // 3. The first links. So `a,,5` above `b,c,7` lacks a node, whereas `a,,b` above `b,,c` has
        // an unused column.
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

    /// Returns the fields of `row` other than its two nodes, named by their heading or else by
    /// their column number, counted from 1.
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
}
