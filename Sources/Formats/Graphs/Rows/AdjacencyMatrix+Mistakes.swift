import Text

/// Recognizes a matrix that has a mistake, and says what the mistake is.
///
/// Almost any table is a valid edge list. Without these checks, a matrix with a missing entry could
/// be read as links between the nodes `0` and `1`.
extension AdjacencyMatrix {
    /// The text that NumPy prints in place of the middle of a large matrix.
    private static var ellipsis: String { "..." }

    // MARK: Recognition

    /// Returns true if the rows are meant as a matrix, although they may have a mistake. It takes
    /// three rows or more, and one of the five clues below.
    static func looksLikeMatrix(_ rows: [TableRow]) -> Bool {
        guard rows.count <= rowLimit else { return false }

        // Titles have fewer than three fields.
        let body = withOneEntryPerField(rows).drop { $0.fields.count < 3 }
        guard body.count > 2 else { return false }

        // 1. The header repeats the labels: `,a,b,c` above rows that begin with `a`, `b` and `c`.
        if hasMatchingLabels(rows) { return true }

        // 2. The entries are from 0 to 1: `0 1 0`. From five rows on, one row is excused, since it
        // may hold the mistake.
        let requiredCount = body.count > 4 ? body.count - 1 : body.count
        if body.count(where: hasEntriesFromZeroToOne) >= requiredCount { return true }

        // 3. Many rows begin with two zeros: `0 0 5 2`. In an edge list, each of these rows would
        // be the same self-loop.
        let zeroPairCount = body.count { row in
            row.fields.count > 3 && entryValue(row[0]) == 0 && entryValue(row[1]) == 0
        }
        if zeroPairCount > max(1, body.count / 4) { return true }

        // 4. Four or more rows have a zero diagonal: `0 5 2 7` above `5 0 3 1`, and so on.
        let hasZeroDiagonal = body.enumerated().allSatisfy { index, row in
            row.fields.count > 3 && entryValue(row[index]) == 0
        }
        if hasZeroDiagonal && body.count > 3 { return true }

        // 5. NumPy has left out the middle: `0 5 ... 2 7`.
        return body.contains { $0.fields.count > 4 && $0.fields.contains(ellipsis) }
    }

    /// Returns true if a header such as `,a,b,c` ends with the first fields of the rows below it,
    /// and the last row is wide enough for a label and an entry per row.
    private static func hasMatchingLabels(_ rows: [TableRow]) -> Bool {
        let labels = rows.dropFirst().map { $0[0] }
        guard labels.count > 2, let header = rows.first, let last = rows.last else { return false }
        return header.fields.suffix(labels.count).elementsEqual(labels)
            && last.fields.count > labels.count
    }

    /// Returns true for a row of three or more entries in 0...1, such as `0 1 0` or `a 0.5 0.5 0`.
    private static func hasEntriesFromZeroToOne(_ row: TableRow) -> Bool {
        func isInRange(_ text: String) -> Bool {
            guard let value = entryValue(text) else { return false }
            return (0...1).contains(value)
        }
        guard row.fields.count > 2, row.fields.dropFirst().allSatisfy(isInRange) else {
            return false
        }

        // The first field is a label before three or more entries, or else an entry itself.
        let hasLabel = !row[0].looksLikeNumber && row.fields.count > 3
        return hasLabel || isInRange(row[0])
    }

    // MARK: Message

    /// Returns the first reason why the rows are no matrix: omitted entries, text among the
    /// entries, or the shape.
    static func formatError(in rows: [TableRow]) -> GraphFileError {
        if let row = rows.first(where: { $0.fields.contains(ellipsis) }) {
            return GraphFileError(
                "the matrix was printed with '...' in place of some entries: save all of it, as "
                    + "numpy.savetxt does", line: row.line)
        }

        let rows = rows.count > rowLimit ? rows : withOneEntryPerField(rows)

        // Skip the titles and the header, which have only text after their first field.
        func isText(_ field: String) -> Bool { entryValue(field) == nil }
        let body = rows.drop { $0.fields.dropFirst().allSatisfy(isText) }
        let hasLabels = body.allSatisfy { isText($0[0]) }

        for row in body {
            let entries = row.fields.dropFirst(hasLabels ? 1 : 0)
            guard let text = entries.first(where: isText) else { continue }
            return GraphFileError(
                "an entry of an adjacency matrix must be a number, not \(text.quotedExcerpt)",
                line: row.line)
        }
        return shapeError(in: body, hasLabels: hasLabels)
    }

    /// Returns an error such as
    /// `an adjacency matrix must be square, but this one has 3 rows and 4 columns`.
    private static func shapeError(
        in body: ArraySlice<TableRow>, hasLabels: Bool
    ) -> GraphFileError {
        func entryCount(of row: TableRow) -> Int { row.fields.count - (hasLabels ? 1 : 0) }
        let widths = body.map(entryCount).sorted()
        let medianWidth = widths.isEmpty ? 0 : widths[widths.count / 2]

        if let row = body.first(where: { entryCount(of: $0) != medianWidth }) {
            let entries = entryCount(of: row).groupedWithNoun("entry", plural: "entries")
            return GraphFileError(
                "this row of the adjacency matrix has \(entries), "
                    + "but most rows have \(medianWidth)", line: row.line)
        }

        // If the entries are numbers and form a square, the mistake is in the labels, as when two
        // rows have the same label.
        if hasLabels && medianWidth == body.count {
            return GraphFileError("each row of an adjacency matrix needs a name of its own")
        }

        let rows = body.count.groupedWithNoun("row")
        let columns = medianWidth.groupedWithNoun("column")
        return GraphFileError(
            "an adjacency matrix must be square, but this one has \(rows) and \(columns)")
    }
}
