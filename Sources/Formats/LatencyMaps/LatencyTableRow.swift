/// A row of a table with latencies, such as `fra,1,45,-`.
///
/// The shape of a table is guessed from the kinds of its cells:
///
///     fra             a name       `isNameCell`
///     45              a latency    `isLatencyCell`
///     -, n/a or ""    no value     `isEmptyCell`
///
/// Only "", the cell without any character, is called *blank*.
struct LatencyTableRow {
    let cells: [Substring]
    /// The number of the row's line, counted from 1; 0 for none, as in JSON.
    let line: Int
    /// True if the cells are the words of a line without a separator.
    var isSplitAtSpaces = false

    /// The unit that the row names as a title or a note; nil if there is none.
    var unitAsTitle: UnitMention? { UnitMention(title: cells, line: line) }

    /// True for a line without separators that ends in `in` and a unit: `Latency in s`.
    var isSentenceWithUnit: Bool {
        isSplitAtSpaces && cells.dropLast().last == "in" && unitAsTitle != nil
    }

    var leadingNames: ArraySlice<Substring> { cells.prefix(while: \.isNameCell) }

    var nameCount: Int { cells.count(where: \.isNameCell) }

    var hasLatency: Bool { cells.contains(where: \.isLatencyCell) }

    /// True if the row has one or two names, and then only cells without a value: `fra,fra,` or
    /// `fra,-,-`.
    var hasNamesThenBlanks: Bool {
        let names = leadingNames
        let rest = cells[names.endIndex...]
        return (1...2).contains(names.count) && !rest.isEmpty && rest.allSatisfy(\.isEmptyCell)
    }

    /// True if the row has a unit or no value in each cell after the first: `unit,ms,ms,%`. They
    /// may also be codes that look like units, as in `country,US,US`; `UnitMention` decides.
    var hasOnlyUnits: Bool {
        guard cells.count > 1 else { return false }
        return cells.dropFirst().allSatisfy { cell in
            cell.isEmptyCell || cell == "%" || OptionText.Unit(ofLatency: cell) != nil
        }
    }

    // MARK: Rows from lines

    /// Returns the rows of the table in `lines`. Leaves out the columns that are all blank, and the
    /// rows in which no cell has a value.
    static func rows(in lines: [LatencyMapLine]) -> [LatencyTableRow] {
        var grid = grid(of: lines)
        removeBlankColumns(from: &grid)

        let rows = zip(lines, grid).map { line, cells in
            LatencyTableRow(cells: cells, line: line.number, isSplitAtSpaces: line.separator == nil)
        }
        return rows.filter { row in !row.cells.allSatisfy(\.isEmptyCell) }
    }

    /// Returns the cells of each line. They are the line's own cells, except for titles, and for
    /// tables whose tabs only align the columns.
    private static func grid(of lines: [LatencyMapLine]) -> [[Substring]] {
        // Among rows with separators, a line without one is a title: `Latency of our regions`.
        // It becomes a single cell, `Latency-of-our-regions`, since `LatencyMapLine` also joins the
        // words of any other cell with hyphens.
        let hasSeparators = lines.contains { $0.separator != nil }
        let grid = lines.map { line in
            let isTitle = hasSeparators && line.separator == nil
            return isTitle ? [Substring(line.words.joined(separator: "-"))] : line.cells
        }

        // Tabs (⇥) may just align columns, as in `fra⇥⇥iad⇥45` above `frankfurt⇥nrt⇥116`. These
        // lines have 4 and 3 cells, but 3 words each, so the words serve as the cells.
        guard lines.contains(where: { $0.separator == "\t" }) else { return grid }
        let doCellCountsDiffer = Set(grid.map(\.countToLastFilledCell)).count > 1
        let tabsOnlyAlign = doCellCountsDiffer && Set(lines.map(\.words.count)).count == 1
        return tabsOnlyAlign ? lines.map(\.words) : grid
    }

    private static func removeBlankColumns(from grid: inout [[Substring]]) {
        let width = grid.map(\.count).max() ?? 0
        let blankColumns = (0..<width).filter { column in
            grid.allSatisfy { cells in cells.count <= column || cells[column].isEmpty }
        }

        // Remove from the right, so that the remaining indices stay valid.
        for column in blankColumns.reversed() {
            for row in grid.indices where grid[row].count > column {
                grid[row].remove(at: column)
            }
        }
    }
}

extension [Substring] {
    /// The number of cells up to the last one that is not blank: 3 for `a,,c,,`.
    var countToLastFilledCell: Int {
        guard let lastFilled = lastIndex(where: { !$0.isEmpty }) else { return 0 }
        return lastFilled + 1
    }
}
