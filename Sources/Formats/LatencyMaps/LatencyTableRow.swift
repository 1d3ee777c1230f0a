/// A row of a table with latencies.
struct LatencyTableRow {
    /// All cells, which may be empty.
    let cells: [Substring]
    /// The number of the row's line, counted from 1.
    let line: Int

    /// Returns the rows of the table in `lines`, without empty rows and columns.
    static func rows(in lines: [LatencyMapLine]) -> [LatencyTableRow] {
        let hasSeparators = lines.contains { $0.separator != nil }
        var cells = lines.map { line in
            // Among rows with separators, a line without one is a title.
            hasSeparators && line.separator == nil
                ? [Substring(line.words.joined(separator: "-"))] : line.cells
        }
        // Tabs may just align columns. Then all lines have the same number of words, but not of
        // cells.
        let areAligned =
            lines.contains { $0.separator == "\t" }
            && Set(cells.map(\.countToLastFilledCell)).count > 1
            && Set(lines.map(\.words.count)).count == 1
        if areAligned { cells = lines.map(\.words) }
        let width = cells.map(\.count).max() ?? 0
        let empty = (0..<width).filter { column in
            cells.allSatisfy { $0.count <= column || $0[column].isEmpty }
        }
        for column in empty.reversed() {
            for row in cells.indices where cells[row].count > column {
                cells[row].remove(at: column)
            }
        }
        return zip(lines, cells).map { LatencyTableRow(cells: $1, line: $0.number) }
            .filter { row in !row.cells.allSatisfy(\.isEmptyCell) }
    }

    /// The names at the start of the row, before the first latency or empty cell.
    var leadingNames: ArraySlice<Substring> { cells.prefix(while: \.isNameCell) }

    /// The number of names.
    var nameCount: Int { cells.count(where: \.isNameCell) }

    /// True if one of the cells is a latency.
    var hasLatency: Bool { cells.contains(where: \.isLatencyCell) }

    /// True if the row has one or two names, and only empty cells after them.
    var isWithoutLatencies: Bool {
        let names = leadingNames
        return (1...2).contains(names.count) && cells.count > names.count
            && cells[names.endIndex...].allSatisfy(\.isEmptyCell)
    }

    /// True if the row has nothing but units, such as `ms` or `%`, in all cells but the first.
    var hasOnlyUnits: Bool {
        cells.count > 1
            && cells.dropFirst().allSatisfy {
                $0.isEmptyCell || $0 == "%" || OptionText.Unit(ofLatency: $0) != nil
            }
    }
}

extension [Substring] {
    /// The number of cells up to the last one that is not empty.
    var countToLastFilledCell: Int { (lastIndex { !$0.isEmpty } ?? -1) + 1 }
}

extension Substring {
    /// True for a cell without content: a dash, `n/a`, or nothing at all.
    var isEmptyCell: Bool {
        !beginsWithDigit && (allSatisfy { "-–—:".contains($0) } || lowercased() == "n/a")
    }

    /// True for a cell with a number that is not a percentage.
    var isLatencyCell: Bool {
        guard utf8.last != UInt8(ascii: "%") else { return false }
        return beginsWithDigit || first?.isLetter == false && contains(where: \.isNumber)
            || isFailedNumber
    }

    /// True for NaN or infinity. In capitals, `NAN` and `INF` are airport codes.
    private var isFailedNumber: Bool { ["NaN", "nan", "Inf", "inf", "Infinity"].contains(self) }

    /// Most cells are plain numbers, of which a table may have a million.
    private var beginsWithDigit: Bool {
        utf8.first.map { (UInt8(ascii: "0")...UInt8(ascii: "9")).contains($0) } ?? false
    }

    /// True for a cell with text.
    var isNameCell: Bool { first?.isLetter ?? false && lowercased() != "n/a" && !isFailedNumber }

    /// The unit that the cell names, as in `Latency (ms)`, `rtt_ms` or `seconds`; nil for none.
    var latencyUnit: OptionText.Unit? {
        if let unit = OptionText.Unit(ofLatency: self) { return unit }
        return split { !$0.isLetter }.dropFirst().lazy.compactMap { word in
            let mark = self[index(before: word.startIndex)]
            // Elsewhere, 's' and 'us' may be parts of other words.
            return "([_".contains(mark) || mark == "-" && word.utf8.count > 2
                ? OptionText.Unit(ofLatency: word) : nil
        }.first
    }

    /// Returns the latency with `unit` appended, unless it already has a unit.
    func appendingUnit(_ unit: OptionText.Unit?) -> Substring {
        guard let unit, unit != .milliseconds, last?.isNumber ?? false else { return self }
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
