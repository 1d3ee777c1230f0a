/// The columns of an edge list that hold the nodes, and the rows above the first link.
struct EdgeListColumns {
    private(set) var source = 0
    private(set) var target = 1
    /// The column that says `Directed` or `Undirected`, as Gephi's does; nil if there is none.
    private(set) var directionColumn: Int?
    /// The column with the unit of a number; nil if there is none.
    private var unit: Int?
    private(set) var header: TableRow?
    /// The index of the first row with a link.
    private(set) var firstLinkRowIndex = 0

    init(of rows: [TableRow]) {
        let hasSeparator = rows.first?.separator != nil
        let table = Table(rows) { _, below in Self.isNamedHeader(at: below.startIndex - 1, in: rows)
        }
        if let table, let columns = table.header.linkColumns {
            (source, target) = columns
            (header, firstLinkRowIndex) = (table.header, table.body.startIndex)
            directionColumn = table.header.fields.firstIndex {
                ["type", "directed", "direction"].contains($0.lowercased())
            }
            unit = table.header.fields.firstIndex {
                ["unit", "units", "einheit"].contains($0.lowercased())
            }
            return
        }
        // A title fills one cell, or consists of words above numbered nodes.
        firstLinkRowIndex =
            rows.prefix(Table.headerSearchRowCount).firstIndex { $0.nonEmptyIndices.count > 1 } ?? 0
        while firstLinkRowIndex < min(Table.headerSearchRowCount, rows.count - 1),
            rows[firstLinkRowIndex].nonEmptyIndices.count > 1,
            Self.isHeader(rows[firstLinkRowIndex], above: rows[(firstLinkRowIndex + 1)...])
        {
            header = rows[firstLinkRowIndex]
            firstLinkRowIndex += 1
        }
        guard firstLinkRowIndex < rows.count else { return }
        var columns = (hasSeparator ? header ?? rows[firstLinkRowIndex] : rows[firstLinkRowIndex])
            .nonEmptyIndices
        if let header, hasSeparator, columns.count > 2,
            ["id", "#", "no", "nr", "index", "edge", "link", "edge_id", "link_id"].contains(
                header[columns[0]].lowercased())
        {
            columns.removeFirst()
        }
        // A gap in the first row is a missing node, unless the column is empty throughout.
        guard columns.count > 1 else { return }
        let sample = rows[firstLinkRowIndex...].prefix(Table.headerSearchRowCount)
        if header == nil { columns = Set(sample.flatMap(\.nonEmptyIndices)).sorted() }
        (source, target) = (columns[0], columns[1])
    }

    /// Returns the other fields of `row`, named by their heading or else by their number, and the
    /// members of its dictionary.
    func attributes(in row: TableRow) -> [NeighborList.Attribute] {
        guard row.fields.count > 2 || row.pythonDictionary.utf8.count > 2 else { return [] }
        // With a separator, the dictionary has been split like the rest of the line.
        let start = row.fields.dropFirst(2).firstIndex { $0.hasPrefix("{") } ?? row.fields.count
        let dictionary = row.pythonDictionary + row.fields.dropFirst(start).joined(separator: ",")
        var scanner = ListScanner(Array(dictionary.utf8))
        let columns = (0..<start).filter { $0 != source && $0 != target }
        return columns.map { column in
            let heading = header?[column] ?? ""
            return (heading.isEmpty ? "\(column + 1)" : heading, quantity(at: column, in: row))
        } + (scanner.nextLine() ?? [])[...].attributes
    }

    /// Returns a field with the rest of its number, if that is in another field: a unit, or digits
    /// beyond the last heading, which a comma without quotes has cut off.
    private func quantity(at column: Int, in row: TableRow) -> String {
        let (text, next) = (row[column], row[column + 1])
        guard text.utf8.last?.isASCIIDigit == true else { return text }
        let headings = header?.fields ?? []
        if row.separator == ",", column + 1 == headings.count, next.looksLikeNumber {
            return "\(text), \(next)"
        }
        // The column of units follows its numbers, unless it follows the nodes.
        if let unit, column == (unit - 1 == max(source, target) ? unit + 1 : unit - 1) {
            return row[unit].isEmpty ? text : "\(text) \(row[unit])"
        }
        let hasHeading =
            header.map { !$0[column + 1].isEmpty && !$0[column + 1].lowercased().contains("unit") }
            == true
            && (row.separator != nil || row.fields.count <= headings.count)
        let isUnit = !hasHeading && LinkLatencyReader.isUnit(next)
        return isUnit ? "\(text) \(next)" : text
    }

    /// Returns the index of the header that names the two ends of a link; nil if there is none.
    /// Unless it `isExpected`, a header far down must have a plain heading, such as `source`.
    static func headerIndex(in rows: [TableRow], isExpected: Bool) -> Int? {
        let isPlain = { (text: String) in
            text.utf8.count < 10 && !text.looksLikeNumber
                && TableRow.sourceWords.contains(text.lowercased())
        }
        let candidates = rows.indices.lazy.filter { index in
            (isExpected || index < Table.headerSearchRowCount
                || rows[index].fields.contains(where: isPlain))
                && rows[index].linkColumns != nil
        }
        var count = 0
        for index in candidates {
            if isNamedHeader(at: index, in: rows) { return index }
            count += 1
            if count == Table.headerSearchRowCount { break }
        }
        return nil
    }

    private static func isNamedHeader(at index: Int, in rows: [TableRow]) -> Bool {
        let row = rows[index]
        guard let (source, target) = row.linkColumns else { return false }
        let names = [row[source], row[target]]
        let areAbove = names.allSatisfy { name in
            rows[..<index].contains { $0.fields.contains(name) }
        }
        // A title such as 'Links from A to B' is not a header.
        return (row.separator != nil || row.fields.count <= rows[rows.count - 1].fields.count + 2)
            && !areNodes(names, in: areAbove ? rows[...] : rows[(index + 1)...])
    }

    /// Returns true for a heading such as `id` or `Name`.
    static func isNodeHeading(_ text: String) -> Bool {
        text.utf8.count < 10 && TableRow.nodeWords.contains(text.lowercased())
    }

    /// Returns true if one of `names` occurs in a row without the other: it is a node then, and not
    /// part of a repeated header.
    private static func areNodes(_ names: [String], in rows: ArraySlice<TableRow>) -> Bool {
        rows.contains { $0.fields.contains(names[0]) != $0.fields.contains(names[1]) }
    }

    /// Returns true if `row` is unlike the rows below it, and names none of their nodes.
    private static func isHeader(_ row: TableRow, above rows: ArraySlice<TableRow>) -> Bool {
        let (columns, sample) = (
            row.nonEmptyIndices,
            rows.prefix(2 * Table.headerSearchRowCount).suffix(Table.headerSearchRowCount).suffix(
                max(1, rows.count - 3))
        )
        let names = [row[columns[0]], row[columns[1]]]
        // pandas numbers its rows, and its columns too unless they have names.
        if row.fields.starts(with: ["", "0", "1"]) && rows.first?[0] == "0" { return true }
        guard !names.allSatisfy(\.looksLikeNumber) else { return false }
        let hasDigit = { (text: String) in text.utf8.contains(where: \.isASCIIDigit) }
        let isAboveNumbers = columns.prefix(100).contains { column in
            !row[column].looksLikeNumber && sample.allSatisfy { $0[column].looksLikeNumber }
        }
        let isAboveNumbered =
            !names.contains(where: hasDigit) && sample.count > 1
            && sample.allSatisfy { hasDigit($0[0]) && hasDigit($0[1]) }
        // 'node1 node2', 'City A, City B' or 'u v', above names of another kind.
        let stem = names[0].dropLast()
        let endings = names.map { $0.suffix(1).lowercased() }.joined()
        let isPair =
            stem == names[1].dropLast() && ["12", "01", "ab", "uv", "ij", "xy"].contains(endings)
            && !sample.contains { other in
                let name = other[columns[0]]
                return stem.isEmpty ? name.count == 1 : name.hasPrefix(stem)
            }
        return (isAboveNumbers || isAboveNumbered || isPair) && !areNodes(names, in: rows)
    }
}
