/// A table in which each row has two groups of nodes, such as data centres, and the latency from
/// the first to the second:
///
///     source;destination;loss;rtt_ms
///     fra;iad;0,1%;45
///     fra;nrt;0%;116
///
/// One column has the latencies. Their unit may be in its heading, in a row below that, or in the
/// cell after each latency. A row with an empty cell in that column is skipped.
///
/// A *latency cell* has a number that is not a percentage. A row's `leadingNames` are its cells of
/// text before the first number or empty cell, and its width is `countToLastFilledCell`.
struct LatencyPairList {
    private struct LatencyColumn {
        let index: Int
        /// The unit that is named above the column; nil for none.
        var unit: OptionText.Unit?
    }

    private(set) var entries: [LatencyTable.Entry] = []

    /// Reads the pairs in `rows`. `topRows` are the titles and headers above them, and `unitRows`
    /// are rows such as `,,s`.
    init(
        _ rows: ArraySlice<LatencyTableRow>, topRows: [LatencyTableRow], unitRows: [LatencyTableRow]
    ) throws {
        // One row, if possible with a latency, shows which column has the latencies.
        guard let sample = rows.first(where: \.hasLatency) ?? rows.first else { return }
        var column = try Self.latencyColumn(in: sample, topRows: topRows)

        // If no heading names a unit, the first unit row with one in that column does.
        for row in unitRows where column.unit == nil && row.cells.count > column.index {
            column.unit = OptionText.Unit(ofLatency: row.cells[column.index])
        }

        // A top row that names a group, such as `nrt,iad` without a latency, is a malformed pair.
        // It must not pass as a title.
        let groups = Set(rows.flatMap(\.leadingNames))
        if let malformed = topRows.first(where: { !groups.isDisjoint(with: $0.cells) }) {
            throw LatencyMapError.unrecognizedLine(line: malformed.line)
        }

        // The table is as wide as its widest header, or else as the sample. A top row that ends
        // before the column of latencies, such as a title, is no header.
        let headerWidths = topRows.map(\.cells.countToLastFilledCell).filter { $0 > column.index }
        let tableWidth = headerWidths.max() ?? sample.cells.countToLastFilledCell

        for row in rows {
            guard row.cells.count > column.index, !row.cells[column.index].isEmptyCell else {
                continue
            }
            entries.append(try Self.entry(in: row, column: column, tableWidth: tableWidth))
        }
    }

    /// Returns the only column in which `row` has a number. Among several, returns the only one
    /// whose heading names a unit of time: the third in `from,to,milliseconds,gbps`.
    private static func latencyColumn(
        in row: LatencyTableRow, topRows: [LatencyTableRow]
    ) throws -> LatencyColumn {
        var candidates: [LatencyColumn] = []
        for index in row.cells.indices where row.cells[index].isLatencyCell {
            let headings = topRows.compactMap { $0.cells.dropFirst(index).first }
            let unit = headings.lazy.compactMap(\.latencyUnit).first
            candidates.append(LatencyColumn(index: index, unit: unit))
        }
        if candidates.count == 1 { return candidates[0] }

        let candidatesWithUnit = candidates.filter { $0.unit != nil }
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

        let unit = OptionText.Unit(ofLatency: nextCell) ?? column.unit
        return LatencyTable.Entry(
            from: row.cells[0], to: row.cells[1], latency: latency.appendingUnit(unit),
            line: row.line)
    }
}
