/// A CSV file (RFC 4180) with a header, whose cells are separated by commas, semicolons or tabs.
struct CSVTable {
    struct Row {
        /// The number of the row's first line, from 1.
        let line: Int
        var cells: [String]
    }

    let header: [String]
    /// The rows that are not empty.
    let rows: [Row]

    /// Creates the table; nil unless most rows have as many cells as the first, and at least two.
    init?(_ lines: [String]) {
        let start = lines.firstIndex { !$0.trimmed.isEmpty && !$0.hasPrefix("sep=") } ?? lines.count
        for separator: Unicode.Scalar in ["\t", ";", ","] {
            let all = Self.rows(in: lines, from: start, separator: separator)
            guard let first = all.first, first.cells.count > 1,
                2 * all.dropFirst().count(where: { $0.cells.count == first.cells.count })
                    >= all.count
            else { continue }
            (header, rows) = (first.cells, Array(all.dropFirst()))
            return
        }
        return nil
    }

    private static func rows(
        in lines: [String], from start: Int, separator: Unicode.Scalar
    ) -> [Row] {
        var (rows, isQuoted) = ([Row](), false)
        for index in start..<lines.count {
            var row = isQuoted ? rows.removeLast() : Row(line: index + 1, cells: [""])
            var cell = row.cells.removeLast()
            if isQuoted { cell += "\n" }
            var rest = lines[index].unicodeScalars[...]
            while let character = rest.popFirst() {
                if character == "\"", isQuoted, rest.first == "\"" {
                    cell.unicodeScalars.append(rest.removeFirst())
                } else if character == "\"", isQuoted || cell.isEmpty {
                    isQuoted.toggle()
                } else if character == separator, !isQuoted {
                    row.cells.append(cell.trimmed)
                    cell = ""
                } else {
                    cell.unicodeScalars.append(character)
                }
            }
            row.cells.append(isQuoted ? cell : cell.trimmed)
            rows.append(row)
        }
        return rows.filter { !$0.cells.allSatisfy(\.isEmpty) }
    }
}
