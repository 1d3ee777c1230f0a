/// A matrix of latencies between groups of nodes, without the groups' names, as programs print it.
/// It is given labels, so that it can be read like any other table:
///
///                                from;group-1;group-2;group-3
///     0   45  116     becomes    group-1;0;45;116
///     45  0   78                 group-2;45;0;78
///     116 78  0                  group-3;116;78;0
enum UnlabeledMatrix {
    /// Returns true if `line` has only numbers, from 2 to 1,000 of them, such as `0 45 116`.
    static func canBegin(with line: LatencyMapLine) -> Bool {
        (2...LatencyMapParser.maximumGroupCount).contains(line.words.count)
            && line.words.allSatisfy(\.isLatencyCell)
    }

    /// Returns `lines` with the row and column labels `group-1`, `group-2` …; nil if they are not
    /// such a matrix.
    static func addingLabels(_ lines: [LatencyMapLine]) -> [LatencyMapLine]? {
        let filledLines = lines.filter { !$0.words.isEmpty }
        let rows = filledLines.map { LatencyTableRow(cells: $0.filledCells, line: $0.number) }
        guard let firstRow = rows.first, isMatrix(rows) else { return nil }

        let labels = rows.indices.map { "group-\($0 + 1)" }
        var labeledLines = [makeLine(["from"] + labels, number: firstRow.line - 1)]
        for (label, row) in zip(labels, rows) {
            labeledLines.append(makeLine([label] + row.cells.map(String.init), number: row.line))
        }
        return labeledLines
    }

    private static func makeLine(_ fields: [String], number: Int) -> LatencyMapLine {
        LatencyMapLine(TableRow(fields: fields, line: number, separator: ";"), number: number)
    }

    /// Returns true if `rows` are a square of latencies, with the lowest ones on the diagonal.
    private static func isMatrix(_ rows: [LatencyTableRow]) -> Bool {
        for (index, row) in rows.enumerated() {
            guard row.cells.count <= rows.count,
                row.cells.allSatisfy({ $0.isLatencyCell || $0.isEmptyCell }),
                isDiagonalLowest(in: row.cells, at: index)
            else { return false }
        }

        // Empty cells at the end of a row may be missing, so one full row is enough.
        return rows.contains { $0.cells.count == rows.count }
    }

    /// Returns true if the diagonal entry is the lowest in its row, or is empty. This rejects pairs
    /// of numbered groups, such as `1 2 80` above `1 3 90`.
    private static func isDiagonalLowest(in cells: [Substring], at index: Int) -> Bool {
        // A row that ends before the diagonal has an empty cell there.
        guard index < cells.count else { return true }

        let latencies = cells.map { try? LatencyNumber($0).milliseconds }
        guard let diagonal = latencies[index] else { return cells[index].isEmptyCell }
        return latencies.allSatisfy { latency in
            guard let latency else { return true }
            return diagonal <= latency
        }
    }
}
