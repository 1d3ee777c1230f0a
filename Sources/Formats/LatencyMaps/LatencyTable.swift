/// A table with latencies, as cloud providers and spreadsheets write it.
///
/// It may be a matrix, with receivers in its first row and a sender at the start of every other
/// row, or have two groups and a latency in each row:
///
///     ms;fra;iad;nrt          from,to,ms
///     fra;1;45;116            fra,iad,45
///     iad;;1;78               fra,nrt,116
///     nrt;;;1                 iad,nrt,78
///
/// A title may precede the table, and one of the first rows may hold units.
struct LatencyTable {
    /// A latency from one group to another, with the line that gives it.
    struct Entry {
        let from: Substring
        let to: Substring
        let latency: Substring
        let line: Int
    }

    /// The groups in the order of the table; empty if it only has pairs of them.
    private(set) var groups: [Substring] = []
    private(set) var entries: [Entry] = []

    /// Reads the table in `lines`, of which there is at least one.
    init(_ lines: [LatencyMapLine]) throws {
        let rows = Self.withPairsFirst(LatencyTableRow.rows(in: lines))
        // If there is no latency at all, the second row still shows the table's shape.
        guard let start = rows.firstIndex(where: \.hasLatency) ?? rows.indices.dropFirst().first
        else { throw LatencyMapError.unrecognizedLine(line: lines[0].number) }
        let heads = rows[..<start].enumerated()
            .filter { $0 == 0 || !$1.hasOnlyUnits && !$1.isWithoutLatencies }.map(\.element)
        let names = rows[start].leadingNames
        let known = Set(heads.flatMap(\.cells).map { $0.lowercased() })
        if names.count == 2, let wrong = Self.firstPairWithoutLatency(in: rows, before: start) {
            try readPairs(in: rows[wrong...], below: heads.filter { $0.line < rows[wrong].line })
        } else if names.count == 2, known.isDisjoint(with: names.map { $0.lowercased() }) {
            try readPairs(in: rows[start...], below: heads)
        } else {
            // Text in a latency cell is not a second name.
            let nameCount = rows[start...].filter(\.hasLatency).map(\.leadingNames.count).min()
            let matrix = try LatencyMatrix(
                rows, below: heads, nameCount: max(1, nameCount ?? names.count))
            (groups, entries) = (matrix.groups, matrix.entries)
        }
    }

    /// Moves the columns that a header calls source and target to the front, in this order.
    private static func withPairsFirst(_ rows: [LatencyTableRow]) -> [LatencyTableRow] {
        let linkColumns = { (row: LatencyTableRow) in
            TableRow(fields: row.cells.map { String($0) }, line: row.line).linkColumns
        }
        guard let start = rows.firstIndex(where: \.hasLatency),
            let header = rows[..<start].lastIndex(where: { linkColumns($0) != nil }),
            let (source, target) = linkColumns(rows[header]), (source, target) != (0, 1),
            rows[start...].allSatisfy({ $0.cells.count > max(source, target) }),
            rows[start].cells[source].isNameCell, rows[start].cells[target].isNameCell
        else { return rows }
        return rows[header...].map { row in
            guard row.cells.count > max(source, target) else { return row }
            let others = row.cells.indices.filter { $0 != source && $0 != target }
            return LatencyTableRow(
                cells: ([source, target] + others).map { row.cells[$0] }, line: row.line)
        }
    }

    /// Returns the index of the first row before `start` that has two groups, and text in place of
    /// their latency. The first row of a matrix would have another group there.
    private static func firstPairWithoutLatency(in rows: [LatencyTableRow], before start: Int)
        -> Int?
    {
        let names = Set(rows[start...].flatMap(\.leadingNames).map { $0.lowercased() })
        return rows[..<start].indices.first { index in
            let cells = rows[index].cells
            guard cells.countToLastFilledCell > 2, cells[0].isNameCell, cells[1].isNameCell,
                !cells[2].isEmptyCell,
                !names.contains(cells[2].lowercased())
            else { return false }
            return cells[..<2].contains { names.contains($0.lowercased()) }
                || index > 0 && cells.countToLastFilledCell == 3
                    && cells[2].contains(where: \.isNumber)
        }
    }

    /// Reads a table with two groups and a latency in each row.
    private mutating func readPairs(
        in rows: ArraySlice<LatencyTableRow>, below heads: [LatencyTableRow]
    ) throws {
        guard let first = rows.first(where: \.hasLatency) ?? rows.first else { return }
        let numbers = first.cells.indices.filter { first.cells[$0].isLatencyCell }
        let units = numbers.map { column in
            heads.lazy.compactMap { $0.cells.dropFirst(column).first?.latencyUnit }.first
        }
        let named = zip(numbers, units).filter { $1 != nil }
        guard let (column, unit) = numbers.count == 1 ? (numbers[0], units[0]) : named.first,
            numbers.count == 1 || named.count == 1
        else {
            throw LatencyMapError(
                "there are \(numbers.count) numbers: leave only the column with latencies",
                line: first.line)
        }
        let names = Set(rows.flatMap(\.leadingNames))
        // A malformed row must not pass as a title.
        if let wrong = heads.first(where: { !names.isDisjoint(with: $0.cells) }) {
            throw LatencyMapError.unrecognizedLine(line: wrong.line)
        }
        let width = heads.map(\.cells.countToLastFilledCell).filter { $0 > column }.max()
        for row in rows where row.cells.count > column && !row.cells[column].isEmptyCell {
            guard row.leadingNames.count >= 2 else {
                throw LatencyMapError.unrecognizedLine(line: row.line)
            }
            let next = row.cells.dropFirst(column + 1).first ?? ""
            // An unquoted comma splits a number into two cells.
            guard
                row.cells.countToLastFilledCell <= width ?? first.cells.countToLastFilledCell
                    || !next.isLatencyCell
            else {
                throw LatencyMapError(
                    "'\(row.cells[column])' and '\(next)' are two cells, one more than the table has "
                        + "columns: write one number, such as 45.5 or 1160", line: row.line)
            }
            let latency = row.cells[column].appendingUnit(OptionText.Unit(ofLatency: next) ?? unit)
            entries.append(
                Entry(from: row.cells[0], to: row.cells[1], latency: latency, line: row.line))
        }
    }
}

/// A matrix of latencies, with receivers in its first row and a sender at the start of every other
/// row.
///
/// The upper or lower triangle is enough. If the first two columns both name the groups, the name
/// that also occurs in the first row is used.
private struct LatencyMatrix {
    /// A row with the latencies from one group.
    private struct Sender {
        /// The index of the group in `groups`.
        let index: Int
        let latencies: ArraySlice<Substring>
        let line: Int
    }

    /// The groups in the first row.
    let groups: [Substring]
    private(set) var entries: [LatencyTable.Entry] = []

    private let head: LatencyTableRow
    /// The number of columns with names of senders.
    private let nameCount: Int
    /// The index in `groups` for each name of a group.
    private let indexByName: [Substring: Int]

    /// Reads the matrix in `rows`, of which `heads` are above the latencies.
    init(_ rows: [LatencyTableRow], below heads: [LatencyTableRow], nameCount: Int) throws {
        // The header row has more names than a title.
        guard let head = heads.max(by: { $0.nameCount < $1.nameCount }) else {
            throw LatencyMapError.unrecognizedLine(line: rows[0].line)
        }
        let others = heads.filter { $0.line != head.line && $0.nameCount > nameCount }
        let body = rows.filter { row in
            row.line > head.line && !others.contains { $0.line == row.line }
        }
        let start = Self.firstColumn(of: head, above: body, nameCount)
        let receivers = head.cells[..<head.cells.countToLastFilledCell].dropFirst(start)
        guard !receivers.isEmpty, receivers.allSatisfy(\.isNameCell),
            Set(receivers).count == receivers.count
        else { throw LatencyMapError.unrecognizedLine(line: head.line) }
        let names =
            [receivers] + others.map { $0.cells.dropFirst(start).prefix(receivers.count) }
        groups = Array(receivers)
        // Names also match in lowercase.
        indexByName = Dictionary(
            (names + names.map { $0.map { Substring($0.lowercased()) }[...] })
                .flatMap { zip($0, 0...) }.filter { $0.0.isNameCell },
            uniquingKeysWith: { first, _ in first })
        self.head = head
        self.nameCount = nameCount
        let unit = heads.lazy.flatMap(\.cells).filter { [indexByName] in indexByName[$0] == nil }
            .compactMap(\.latencyUnit).first
        try read(body, in: unit)
    }

    /// Returns the column of the first receiver. The first row may have no cells above the names of
    /// senders.
    private static func firstColumn(
        of head: LatencyTableRow, above body: [LatencyTableRow], _ nameCount: Int
    ) -> Int {
        if body.contains(where: { $0.cells.prefix(nameCount).contains(head.cells[0]) }) { return 0 }
        let width = body.filter(\.hasLatency).map(\.cells.countToLastFilledCell).max() ?? 0
        return max(0, nameCount - max(0, width - head.cells.countToLastFilledCell))
    }

    private mutating func read(_ body: [LatencyTableRow], in unit: OptionText.Unit?) throws {
        let senders = try body.compactMap(sender)
        let isUpperHalf = try isUpperHalf(senders)
        for sender in senders {
            let start = isUpperHalf ? groups.count - sender.latencies.count : 0
            for (index, cell) in zip(start..., sender.latencies) where !cell.isEmptyCell {
                entries.append(
                    LatencyTable.Entry(
                        from: groups[sender.index], to: groups[index],
                        latency: cell.appendingUnit(unit),
                        line: sender.line))
            }
        }
        // A triangular matrix without a diagonal may lack one row, which would be empty.
        let present = Set(senders.map(\.index))
        let missing = groups.indices.filter { !present.contains($0) }
        if let first = missing.first,
            missing.count > 1 || entries.contains(where: { $0.from == $0.to })
        {
            throw LatencyMapError(
                "'\(groups[first])' needs a line of its own with latencies: add it below, "
                    + "or delete the column", line: head.line)
        }
    }

    /// Returns the latencies in `row`; nil if it has units or a note in place of them.
    private func sender(in row: LatencyTableRow) throws -> Sender? {
        let names = row.cells.prefix(nameCount)
        let known = names.lazy.compactMap {
            indexByName[$0] ?? indexByName[Substring($0.lowercased())]
        }
        guard let index = known.first else {
            guard row.hasLatency else { return nil }
            guard let name = names.first, name.isNameCell else { throw incomplete(row.line) }
            throw LatencyMapError(
                "'\(name)' is not one of the groups in line \(head.line): add it there, or "
                    + "delete this line", line: row.line)
        }
        var latencies = row.cells.dropFirst(nameCount)
        while latencies.count > groups.count, latencies.last?.isEmpty ?? false {
            latencies.removeLast()
        }
        guard latencies.count <= groups.count else { throw incomplete(row.line) }
        return Sender(index: index, latencies: latencies, line: row.line)
    }

    /// Returns true if short rows end with the last receiver, and false if they begin with the
    /// first. Throws if they may be either.
    private func isUpperHalf(_ senders: [Sender]) throws -> Bool {
        let short = senders.filter { $0.latencies.count < groups.count }
        guard let first = short.first else { return false }
        // With or without the diagonal.
        let isUpper = short.allSatisfy {
            (0...1).contains(groups.count - $0.index - $0.latencies.count)
        }
        let isLower = short.allSatisfy { (0...1).contains($0.latencies.count - $0.index) }
        guard isUpper != isLower else { throw incomplete(first.line) }
        return isUpper
    }

    private func incomplete(_ line: Int) -> LatencyMapError {
        LatencyMapError(
            "the line below '\(head.cells.joined(separator: " "))' must have a group and a "
                + "latency for each of these", line: line)
    }
}
