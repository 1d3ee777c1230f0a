/// A row of a table with latencies, such as `fra,1,45,-`.
///
/// The shape of a table is guessed from the kinds of its cells: a *name* such as `fra`, a *latency*
/// such as `45`, or an *empty* cell such as `-`. The extension of `Substring` below defines them.
struct LatencyTableRow {
    /// All cells, which may be empty.
    let cells: [Substring]
    /// The number of the row's line, counted from 1.
    let line: Int

    /// The names at the start of the row, before the first latency or empty cell.
    var leadingNames: ArraySlice<Substring> { cells.prefix(while: \.isNameCell) }

    /// The number of names anywhere in the row.
    var nameCount: Int { cells.count(where: \.isNameCell) }

    var hasLatency: Bool { cells.contains(where: \.isLatencyCell) }

    /// True if the row has one or two names, and only empty cells after them: `fra,fra,`.
    var hasNamesThenBlanks: Bool {
        let names = leadingNames
        let rest = cells[names.endIndex...]
        return (1...2).contains(names.count) && !rest.isEmpty && rest.allSatisfy(\.isEmptyCell)
    }

    /// True if the row has nothing but units in all cells but the first: `unit,ms,ms,%`.
    var hasOnlyUnits: Bool {
        guard cells.count > 1 else { return false }
        return cells.dropFirst().allSatisfy { cell in
            cell.isEmptyCell || cell == "%" || OptionText.Unit(ofLatency: cell) != nil
        }
    }

    // MARK: Rows from lines

    /// Returns the rows of the table in `lines`, without empty rows and columns.
    static func rows(in lines: [LatencyMapLine]) -> [LatencyTableRow] {
        var grid = grid(of: lines)
        removeEmptyColumns(from: &grid)

        let rows = zip(lines, grid).map { line, cells in
            LatencyTableRow(cells: cells, line: line.number)
        }
        return rows.filter { row in !row.cells.allSatisfy(\.isEmptyCell) }
    }

    /// Returns the cells of each line, as the table as a whole suggests.
    private static func grid(of lines: [LatencyMapLine]) -> [[Substring]] {
        // Among rows with separators, a line without one is a title: `Latency of our regions`.
        // It becomes a single cell, with hyphens for spaces as in any other cell.
        let hasSeparators = lines.contains { $0.separator != nil }
        let grid = lines.map { line in
            let isTitle = hasSeparators && line.separator == nil
            return isTitle ? [Substring(line.words.joined(separator: "-"))] : line.cells
        }

        // Tabs may just align columns, as in `fra⇥⇥iad⇥45` above `frankfurt⇥nrt⇥116`. Then all
        // lines have the same number of words, but not of cells.
        guard lines.contains(where: { $0.separator == "\t" }) else { return grid }
        let cellCounts = Set(grid.map(\.countToLastFilledCell))
        let tabsOnlyAlign = cellCounts.count > 1 && Set(lines.map(\.words.count)).count == 1
        return tabsOnlyAlign ? lines.map(\.words) : grid
    }

    private static func removeEmptyColumns(from grid: inout [[Substring]]) {
        let width = grid.map(\.count).max() ?? 0
        let emptyColumns = (0..<width).filter { column in
            grid.allSatisfy { cells in cells.count <= column || cells[column].isEmpty }
        }

        for column in emptyColumns.reversed() {
            for row in grid.indices where grid[row].count > column {
                grid[row].remove(at: column)
            }
        }
    }
}

extension [Substring] {
    /// The number of cells up to the last one that is not empty: 3 for `a,,c,,`.
    var countToLastFilledCell: Int {
        guard let lastFilled = lastIndex(where: { !$0.isEmpty }) else { return 0 }
        return lastFilled + 1
    }
}

/// The kinds of cells in a table with latencies, and the units that cells name.
extension Substring {
    /// True for a cell without content: a dash, Markdown's `:---:`, `n/a`, or nothing at all.
    var isEmptyCell: Bool {
        if beginsWithDigit { return false }
        return allSatisfy { "-–—:".contains($0) } || lowercased() == "n/a"
    }

    /// True for a cell with a number that is not a percentage. The number may be invalid, like `-1`
    /// or `NaN`.
    var isLatencyCell: Bool {
        guard utf8.last != UInt8(ascii: "%") else { return false }
        return beginsWithDigit || looksNumeric || isFailedNumber
    }

    /// True for a cell with text, such as `fra` or `Dallas-1`.
    var isNameCell: Bool { beginsWithLetter && lowercased() != "n/a" && !isFailedNumber }

    /// True for text with a digit that does not begin with a letter: `45ms` or `.5`, but not `x2`.
    var looksNumeric: Bool { !beginsWithLetter && contains(where: \.isNumber) }

    var beginsWithLetter: Bool { first?.isLetter ?? false }

    /// A shortcut for plain numbers, of which a table may have a million.
    private var beginsWithDigit: Bool {
        guard let byte = utf8.first else { return false }
        return byte >= UInt8(ascii: "0") && byte <= UInt8(ascii: "9")
    }

    /// True for NaN or infinity. In capitals, `NAN` and `INF` are airport codes.
    private var isFailedNumber: Bool { ["NaN", "nan", "Inf", "inf", "Infinity"].contains(self) }

    /// The unit that the cell names; nil for none. The unit may be:
    ///
    /// - The whole cell: `seconds`.
    /// - A word after a bracket or an underscore: `Latency (ms)`, `rtt_ms`.
    /// - A word of more than two bytes after a hyphen, which also stands for a space in a cell:
    ///   `Latency-in-seconds`. A shorter word may be part of a name, like the `us` in `east-us`.
    var latencyUnit: OptionText.Unit? {
        if let unit = OptionText.Unit(ofLatency: self) { return unit }

        let words = split { !$0.isLetter }
        for word in words.dropFirst() {
            let preceding = self[index(before: word.startIndex)]
            let mayBeUnit = "([_".contains(preceding) || (preceding == "-" && word.utf8.count > 2)
            if mayBeUnit, let unit = OptionText.Unit(ofLatency: word) { return unit }
        }
        return nil
    }

    /// Returns the latency with `unit` appended, unless it already has a unit: `0.045s` for
    /// `0.045`. Milliseconds are the default, and are left out.
    func appendingUnit(_ unit: OptionText.Unit?) -> Substring {
        guard let unit, unit != .milliseconds else { return self }
        guard let last, last.isNumber else { return self }
        return self + unit.rawValue
    }
}

extension OptionText.Unit {
    /// Creates the unit that is written as `name`, up to seconds: in a table, `min` is a minimum.
    init?(ofLatency name: Substring) {
        guard let unit = Self(name: name), unit.nanosecondCount <= Self.seconds.nanosecondCount
        else { return nil }
        self = unit
    }
}
