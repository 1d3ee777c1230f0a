/// Removes the rows above the links of an edge list: titles such as `Backbone`, a header such as
/// `source,target`, or the numbers of nodes and links, such as `4 3`.
extension EdgeListParser {
    /// Removes the titles above the links. Then removes the header with all its repetitions or, in
    /// a file without a header, a line with counts. Notes the units that these rows name.
    mutating func removeRowsWithoutLinks(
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

        // 3. A link. It gets a warning if the names fit the counts, as with `5 2` above `1 2` and
        // `2 4`, unless the user has said that the file is an edge list.
        if (isNumberOfNames || areNamesInRange) && !isFormatGiven {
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
}
