/// A table in which each row has two groups, and the latency from the first to the second:
///
///     source;destination;loss;rtt_ms
///     fra;iad;0,1%;45
///     fra;nrt;0%;116
///
/// One column has the latencies. Their unit may be above them, or in the cell after each
/// latency. A row with an empty cell in that column is skipped.
struct LatencyPairList {
    private struct LatencyColumn {
        let index: Int
        /// The unit that is named above the column; nil for none.
        let unit: OptionText.Unit?
        /// The unit for each text in the next column that is one.
        let unitsOfNextCells: [Substring: OptionText.Unit]
    }

    private(set) var entries: [LatencyTable.Entry] = []
    /// The units that may be meant for the latencies, in the order of their precedence.
    private(set) var unitMentions: [UnitMention] = []
    /// The headings of all columns, and that of the latencies; empty if there is no header.
    private(set) var header = LatencyTable.Header()

    init(_ rows: ArraySlice<LatencyTableRow>, head: LatencyTable.Head) throws {
        let topRows = head.topRows

        // One row, if possible with a latency, shows which column has the latencies.
        guard let sample = rows.first(where: \.hasLatency) ?? rows.first else { return }
        let index = try Self.indexOfLatencies(in: sample, topRows: topRows)
        let groups = Set(rows.flatMap(\.leadingNames))

        let headerRow = topRows.last { $0.linkColumns != nil } ?? topRows.last
        if let headerRow, Self.hasHeading(headerRow, ofColumn: index, above: sample) {
            header.names = headerRow.cells.map { String($0) }
            header.ofLatencies = header.names[index]
        }

        unitMentions = Self.unitsOfColumn(index, in: head, above: sample)
        let notes = head.notes.filter { groups.isDisjoint(with: $0.cells) }
        unitMentions += notes.compactMap(\.unitAsTitle)
        let nextCells = Self.units(inColumn: index + 1, of: rows, head: head)
        let column = LatencyColumn(
            index: index, unit: unitMentions.timeUnit,
            unitsOfNextCells: nextCells.compactMapValues { [$0].timeUnit })
        unitMentions += nextCells.values.sorted { ($0.line, $0.names[0]) < ($1.line, $1.names[0]) }

        // A top row that names a group, such as `nrt,iad` without a latency, is a malformed pair.
        // It must not pass as a title.
        if let malformed = topRows.first(where: { !groups.isDisjoint(with: $0.cells) }) {
            throw LatencyMapError.unrecognizedLine(line: malformed.line)
        }

        // The table is as wide as its widest header, or else as the sample. A top row that ends
        // before the column of latencies, such as a title, is no header.
        let headerWidths = topRows.map(\.cells.countToLastFilledCell).filter { $0 > column.index }
        let tableWidth = headerWidths.max() ?? sample.cells.countToLastFilledCell

        for row in rows {
            guard row.cells.count > column.index, !row.cells[column.index].isEmptyCell else {
                // A note below the table has no latency either.
                if row.cells.countToLastFilledCell == 1, let note = row.unitAsTitle {
                    unitMentions.append(note.doubtful)
                }
                continue
            }
            entries.append(try Self.entry(in: row, column: column, tableWidth: tableWidth))
        }
        unitMentions += head.unitsInColumnOfUnits(of: rows)
    }

    /// Returns the units that `head` names for the column at `index`: those in its headings, in the
    /// unit rows, and in the titles. `sample` is a row of the body.
    private static func unitsOfColumn(
        _ index: Int, in head: LatencyTable.Head, above sample: LatencyTableRow
    ) -> [UnitMention] {
        var inHeadings: [UnitMention?] = []
        var inTitles: [UnitMention?] = []
        for row in head.topRows {
            let hasHeading = hasHeading(row, ofColumn: index, above: sample)
            if hasHeading {
                inHeadings.append(UnitMention(heading: row.cells[index], line: row.line))
            }

            // The other cells of a header have the units of other columns.
            let isHeader =
                hasHeading && (row.linkColumns != nil || row.cells == head.topRows.last?.cells)
            if !isHeader { inTitles.append(row.unitAsTitle) }
        }

        // A row with an unknown unit, such as `,,min`, is among the top rows.
        let inUnitRows = (head.unitRows + head.topRows.dropFirst()).map { row in
            let cells = row.cells.count > index ? [row.cells[0], row.cells[index]] : row.cells
            return row.linkColumns == nil ? UnitMention(rowOfUnits: cells, line: row.line) : nil
        }
        return [inHeadings, inUnitRows, inTitles].joined().compactMap(\.self)
    }

    private static func hasHeading(
        _ row: LatencyTableRow, ofColumn index: Int, above sample: LatencyTableRow
    ) -> Bool {
        // Between spaces, the words of a title stand above the columns only by chance.
        let width = row.cells.countToLastFilledCell
        return row.isSplitAtSpaces ? width == sample.cells.countToLastFilledCell : width > index
    }

    /// Returns the units in the column at `index`, by their cells. Its heading is their label, so
    /// `US` below `country` is no unit.
    private static func units(
        inColumn index: Int, of rows: ArraySlice<LatencyTableRow>, head: LatencyTable.Head
    ) -> [Substring: UnitMention] {
        let header = head.topRows.last { $0.linkColumns != nil } ?? head.topRows.last
        let heading = header?.isSplitAtSpaces == true ? nil : header?.cells.dropFirst(index).first
        let isForUnits = heading.map { $0.isEmpty || $0.lowercased().contains("unit") } ?? true

        var mentions: [Substring: UnitMention] = [:]
        for row in rows where row.cells.count > index {
            let cell = row.cells[index]
            guard mentions[cell] == nil, UnitMention.isUnitName(cell.withoutBrackets) else {
                continue
            }
            let label = isForUnits && cell != "US" ? "unit" : heading ?? ""
            mentions[cell] = UnitMention(rowOfUnits: [label, cell], line: row.line)
        }
        return mentions
    }

    /// Returns the only column in which `row` has a number. Among several, returns the only one
    /// whose heading names a unit of time: the third in `from,to,milliseconds,gbps`.
    private static func indexOfLatencies(
        in row: LatencyTableRow, topRows: [LatencyTableRow]
    ) throws -> Int {
        let candidates = row.cells.indices.filter { row.cells[$0].isLatencyCell }
        if candidates.count == 1 { return candidates[0] }

        let candidatesWithUnit = candidates.filter { index in
            topRows.contains { $0.cells.dropFirst(index).first?.latencyUnit != nil }
        }
        if candidatesWithUnit.count == 1 { return candidatesWithUnit[0] }

        throw LatencyMapError(
            "there are \(candidates.count) numbers: leave only the column with latencies",
            line: row.line)
    }

    /// Reads a row such as `fra,iad,45` or `fra,iad,0.045,s`.
    private static func entry(
        in row: LatencyTableRow, column: LatencyColumn, tableWidth: Int
    ) throws -> LatencyTable.Entry {
        guard row.leadingNames.count >= 2 else {
            throw LatencyMapError.unrecognizedLine(line: row.line)
        }
        let latency = row.cells[column.index]
        let nextCell = row.cells.dropFirst(column.index + 1).first ?? ""

        // An unquoted comma splits a number into two cells: `fra,iad,1,160`.
        let isTooWide = row.cells.countToLastFilledCell > tableWidth
        if isTooWide && nextCell.isLatencyCell {
            throw LatencyMapError(
                "'\(latency)' and '\(nextCell)' are two cells, one more than the table has "
                    + "columns: write one number, such as 45.5 or 1160", line: row.line)
        }

        let unit = column.unitsOfNextCells[nextCell] ?? column.unit
        return LatencyTable.Entry(
            from: row.cells[0], to: row.cells[1], latency: latency.appendingUnit(unit),
            line: row.line)
    }
}
