/// The layout of an edge list: the columns that hold the nodes, and the rows above the first link.
///
/// A *named* header, such as `weight,target,source`, says where the two ends of a link are. Any
/// other header, such as `left,right,km`, is recognized by being unlike the rows below it. The ends
/// are then the first two columns in use.
struct EdgeListColumns {
    private static let directionHeadings = ["type", "directed", "direction"]
    private static let unitHeadings = ["unit", "units", "einheit"]
    /// The headings of a first column that only numbers the links.
    private static let linkNumberHeadings = [
        "id", "#", "no", "nr", "index", "edge", "link", "edge_id", "link_id",
    ]
    /// The endings of two headings that are otherwise equal, as in `node1 node2` or `u v`.
    private static let pairedEndings = ["12", "01", "ab", "uv", "ij", "xy"]
    /// A length in bytes that no word in `TableRow.sourceWords` or `nodeWords` reaches.
    private static var headingLengthLimit: Int { 10 }
    /// The most columns in which a heading is compared with the fields below it.
    private static var comparedColumnCount: Int { 100 }

    private(set) var source = 0
    private(set) var target = 1
    /// The column that says `Directed` or `Undirected`, as Gephi's does; nil if there is none.
    private(set) var directionColumn: Int?
    /// The column with the unit of a number; nil if there is none.
    private var unitColumn: Int?
    private(set) var header: TableRow?
    /// The index of the first row with a link.
    private(set) var firstLinkRowIndex = 0

    init(of rows: [TableRow]) {
        let candidates = rows.indices.prefix(Table.headerSearchRowCount)
        if let index = candidates.first(where: { Self.isNamedHeader(at: $0, in: rows) }),
            let ends = rows[index].linkColumns
        {
            let headings = rows[index].fields
            source = ends.source
            target = ends.target
            directionColumn = headings.firstIndex {
                Self.directionHeadings.contains($0.lowercased())
            }
            unitColumn = headings.firstIndex { Self.unitHeadings.contains($0.lowercased()) }
            header = rows[index]
            firstLinkRowIndex = index + 1
        } else {
            skipTitlesAndHeader(in: rows)
            findEnds(in: rows)
        }
    }

    /// Advances to the first link. A title fills one cell, or consists of words above numbered
    /// nodes. Of the rows that could be a header, the last one is.
    private mutating func skipTitlesAndHeader(in rows: [TableRow]) {
        let firstRows = rows.prefix(Table.headerSearchRowCount)
        var index = firstRows.firstIndex { $0.nonEmptyIndices.count > 1 } ?? 0

        let limit = min(Table.headerSearchRowCount, rows.count - 1)
        while index < limit, rows[index].nonEmptyIndices.count > 1,
            Self.isUnnamedHeader(rows[index], above: rows[(index + 1)...])
        {
            header = rows[index]
            index += 1
        }
        firstLinkRowIndex = index
    }

    /// Takes the first two columns in use for the ends of the links.
    private mutating func findEnds(in rows: [TableRow]) {
        guard firstLinkRowIndex < rows.count else { return }

        var columns = rows[firstLinkRowIndex].nonEmptyIndices
        if let header, rows[0].separator != nil {
            columns = header.nonEmptyIndices
            let beginsWithLinkNumber =
                columns.count > 2
                && Self.linkNumberHeadings.contains(header[columns[0]].lowercased())
            if beginsWithLinkNumber { columns.removeFirst() }
        }
        guard columns.count > 1 else { return }

        // A gap in the first row is a missing node, unless the column is empty throughout.
        if header == nil {
            let sample = rows[firstLinkRowIndex...].prefix(Table.headerSearchRowCount)
            columns = Set(sample.flatMap(\.nonEmptyIndices)).sorted()
        }
        source = columns[0]
        target = columns[1]
    }

    // MARK: Attributes

    /// Returns the other fields of `row`, named by their heading or else by their number, and the
    /// members of its dictionary. `a b 8 {'loss': 1}` has the attributes `3` and `loss`.
    func attributes(in row: TableRow) -> [NeighborList.Attribute] {
        let hasMembers = row.pythonDictionary.utf8.count > "{}".utf8.count
        guard row.fields.count > 2 || hasMembers else { return [] }

        // With a separator, the dictionary has been split like the rest of the line.
        let dictionaryStart =
            row.fields.dropFirst(2).firstIndex { $0.hasPrefix("{") } ?? row.fields.count
        let dictionary =
            row.pythonDictionary + row.fields.dropFirst(dictionaryStart).joined(separator: ",")

        var attributes: [NeighborList.Attribute] = []
        for column in 0..<dictionaryStart where column != source && column != target {
            let heading = header?[column] ?? ""
            let name = heading.isEmpty ? "\(column + 1)" : heading
            attributes.append((name, quantity(at: column, in: row)))
        }
        attributes += ListScanner.attributes(in: dictionary)
        return attributes
    }

    /// Returns a field, together with the rest of its number if that is in another field.
    private func quantity(at column: Int, in row: TableRow) -> String {
        let text = row[column]
        guard let lastByte = text.utf8.last, lastByte.isASCIIDigit else { return text }
        let next = row[column + 1]

        // `a,b,5,570` below `source,target,km`: a comma without quotes has cut off some digits.
        let isLastHeading = column + 1 == header?.fields.count
        if row.separator == ",", isLastHeading, next.looksLikeNumber { return "\(text), \(next)" }

        // `a,b,0.01,s` below `source,target,delay,unit`. The column of units follows its numbers,
        // unless it follows the nodes.
        if let unitColumn {
            let followsNodes = unitColumn - 1 == max(source, target)
            let numberColumn = followsNodes ? unitColumn + 1 : unitColumn - 1
            if column == numberColumn {
                return row[unitColumn].isEmpty ? text : "\(text) \(row[unitColumn])"
            }
        }

        // `a b 2000 km`
        let isNextUnit = !hasOwnHeading(column + 1, in: row) && LinkLatencyReader.isUnit(next)
        return isNextUnit ? "\(text) \(next)" : text
    }

    /// Returns true if the field in `column` is below a heading that does not speak of units.
    private func hasOwnHeading(_ column: Int, in row: TableRow) -> Bool {
        guard let header else { return false }
        let heading = header[column]
        guard !heading.isEmpty, !heading.lowercased().contains("unit") else { return false }

        // Between spaces, a unit is an extra field, which shifts the later fields.
        return row.separator != nil || row.fields.count <= header.fields.count
    }

    // MARK: Named headers

    /// Returns the index of the header that names the two ends of a link; nil if there is none.
    /// Unless it `isExpected`, a header far down must have a plain heading, such as `source`.
    static func headerIndex(in rows: [TableRow], isExpected: Bool) -> Int? {
        var rejectedCount = 0
        for index in rows.indices {
            let isCandidate =
                isExpected || index < Table.headerSearchRowCount
                || rows[index].fields.contains(where: isPlainSourceHeading)
            guard isCandidate, rows[index].linkColumns != nil else { continue }
            if isNamedHeader(at: index, in: rows) { return index }

            // Each test may read the whole file, so their number is limited.
            rejectedCount += 1
            if rejectedCount == Table.headerSearchRowCount { break }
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

        // A title such as 'Links from A to B' is much wider than the links.
        let linkWidth = rows[rows.count - 1].fields.count
        if row.separator == nil && row.fields.count > linkWidth + 2 { return false }

        // The rows above count only if they have both names.
        let names = [row[ends.source], row[ends.target]]
        let areBothAbove = names.allSatisfy { name in
            rows[..<index].contains { $0.fields.contains(name) }
        }
        return !areNodes(names, in: areBothAbove ? rows[...] : rows[(index + 1)...])
    }

    /// Returns true if one of the two `names` occurs in a row without the other: it is a node then,
    /// and not part of a repeated header.
    private static func areNodes(_ names: [String], in rows: ArraySlice<TableRow>) -> Bool {
        rows.contains { $0.fields.contains(names[0]) != $0.fields.contains(names[1]) }
    }

    // MARK: Other headers

    /// Returns true if `row`, which fills two fields or more, is unlike the rows below it, and
    /// names none of their nodes.
    private static func isUnnamedHeader(_ row: TableRow, above rows: ArraySlice<TableRow>) -> Bool {
        // pandas numbers its rows, and its columns too unless they have names.
        if row.fields.starts(with: ["", "0", "1"]) && rows.first?[0] == "0" { return true }

        let columns = row.nonEmptyIndices
        let names = [row[columns[0]], row[columns[1]]]
        if names.allSatisfy(\.looksLikeNumber) { return false }
        let sample = sampleOfLinks(in: rows)

        // `left,right,km` above `a,b,1`
        let isAboveNumbers = columns.prefix(comparedColumnCount).contains { column in
            !row[column].looksLikeNumber && sample.allSatisfy { $0[column].looksLikeNumber }
        }
        // `left right` above `n1 n2`
        let isAboveNumberedNodes =
            !names.contains(where: hasDigit) && sample.count > 1
            && sample.allSatisfy { hasDigit($0[0]) && hasDigit($0[1]) }
        let isPair = arePairedHeadings(names, above: sample.map { $0[columns[0]] })

        return (isAboveNumbers || isAboveNumberedNodes || isPair) && !areNodes(names, in: rows)
    }

    /// Returns up to 20 early rows. If there are enough rows, it leaves out at least the first
    /// three, which may still be titles or headers.
    private static func sampleOfLinks(in rows: ArraySlice<TableRow>) -> ArraySlice<TableRow> {
        let sampleSize = min(Table.headerSearchRowCount, max(1, rows.count - 3))
        return rows.prefix(2 * Table.headerSearchRowCount).suffix(sampleSize)
    }

    /// Returns true for `node1 node2`, `City A, City B` or `u v`, above `nodes` of another kind.
    private static func arePairedHeadings(_ names: [String], above nodes: [String]) -> Bool {
        let stem = names[0].dropLast()
        let endings = names.map { $0.suffix(1).lowercased() }.joined()
        guard stem == names[1].dropLast(), pairedEndings.contains(endings) else { return false }

        let hasSimilarNode = nodes.contains { stem.isEmpty ? $0.count == 1 : $0.hasPrefix(stem) }
        return !hasSimilarNode
    }

    private static func hasDigit(_ text: String) -> Bool {
        text.utf8.contains(where: \.isASCIIDigit)
    }
}
