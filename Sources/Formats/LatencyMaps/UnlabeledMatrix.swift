/// A matrix of latencies without the names of the groups, as programs print it:
///
///     0   45  116
///     45  0   78
///     116 78  0
enum UnlabeledMatrix {
    /// Returns true if `line` has only numbers.
    static func canBegin(with line: LatencyMapLine) -> Bool {
        (2...1_000).contains(line.words.count) && line.words.allSatisfy(\.isLatencyCell)
    }

    /// Returns `lines` with the row and column labels `group-1`, `group-2` …; nil if they are not
    /// such a matrix.
    static func addingLabels(_ lines: [LatencyMapLine]) -> [LatencyMapLine]? {
        let rows = lines.filter { !$0.words.isEmpty }
            .map { (cells: $0.filledCells, number: $0.number) }
        let isMatrix = rows.enumerated().allSatisfy { index, row in
            row.cells.count <= rows.count
                && row.cells.allSatisfy { $0.isLatencyCell || $0.isEmptyCell }
                && isLowest(index, in: row.cells)
        }
        // Empty cells at the end of a row may be missing.
        guard let first = rows.first, isMatrix,
            rows.contains(where: { $0.cells.count == rows.count })
        else { return nil }
        let names = rows.indices.map { "group-\($0 + 1)" }
        let named = zip(names, rows).map { ([$0] + $1.cells.map(String.init), $1.number) }
        return ([(["ms"] + names, first.number - 1)] + named).map { cells, number in
            LatencyMapLine(TableRow(fields: cells, line: number, separator: ";"), number: number)
        }
    }

    /// Returns true if the diagonal entry is the lowest in its row. This rejects pairs of numbered
    /// groups, such as `1 2 80`.
    private static func isLowest(_ index: Int, in cells: [Substring]) -> Bool {
        let latencies = cells.map { try? LatencyNumber($0).milliseconds }
        guard index < cells.count, let own = latencies[index] else {
            return index >= cells.count || cells[index].isEmptyCell
        }
        return latencies.allSatisfy { own <= $0 ?? own }
    }
}
