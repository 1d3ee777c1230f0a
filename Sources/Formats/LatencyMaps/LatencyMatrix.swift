/// A matrix of latencies between groups, with receivers in its header and a sender at the start of
/// each further row.
///
///     whole                   upper triangle          lower triangle
///
///     ms,fra,iad,nrt          ms,fra,iad,nrt          ms,fra,iad,nrt
///     fra,1,45,116            fra,1,45,116            fra,1
///     iad,45,1,78             iad,1,78                iad,45,1
///     nrt,116,78,1            nrt,1                   nrt,116,78,1
///
/// The short rows of an upper triangle lack their first cells, so `iad,1,78` has the latencies to
/// `iad` and `nrt`.
///
/// A group may have two names. If the first two columns both name the groups, as in
/// `Tokyo,nrt,116,78,1`, the name that also occurs in the header is used. An *alias row*, such as
/// `,Frankfurt,Virginia,Tokyo`, gives other names by which a row may call its sender.
struct LatencyMatrix {
    private struct Sender {
        /// The index of the group in `groups`.
        let index: Int
        let latencies: ArraySlice<Substring>
        let line: Int
    }

    /// The groups in the header.
    let groups: [Substring]
    private(set) var entries: [LatencyTable.Entry] = []
    /// The units that the table names, in the order of their precedence.
    private(set) var unitMentions: [UnitMention] = []

    private let header: LatencyTableRow
    /// The number of columns with names of senders.
    private let nameColumnCount: Int
    private let indexByName: [Substring: Int]

    /// Reads the matrix in `rows`, which begin with those of `head`.
    init(_ rows: [LatencyTableRow], head: LatencyTable.Head, nameColumnCount: Int) throws {
        let topRows = head.topRows

        // The header is the top row with the most names, since a title has few.
        // But between spaces, each word of `Latency in s` is a name.
        let candidates = topRows.filter { $0.line == topRows.last?.line || !$0.isSentenceWithUnit }
        guard let header = candidates.max(by: { $0.nameCount < $1.nameCount }) else {
            throw LatencyMapError.unrecognizedLine(line: rows[0].line)
        }
        // Another top row is an alias row if it has more names than the senders' columns could
        // hold. Otherwise it is a title.
        let aliasRows = topRows.filter { $0.line != header.line && $0.nameCount > nameColumnCount }
        let body = rows.filter { row in
            row.line > header.line && !aliasRows.contains { $0.line == row.line }
        }

        let start = Self.firstReceiverColumn(
            of: header, above: body, nameColumnCount: nameColumnCount)
        let receivers = header.cells[..<header.cells.countToLastFilledCell].dropFirst(start)
        let areDistinct = Set(receivers).count == receivers.count
        guard !receivers.isEmpty, receivers.allSatisfy(\.isNameCell), areDistinct else {
            throw LatencyMapError.unrecognizedLine(line: header.line)
        }
        let aliases = aliasRows.map { $0.cells.dropFirst(start).prefix(receivers.count) }

        self.header = header
        self.nameColumnCount = nameColumnCount
        groups = Array(receivers)
        indexByName = Self.indexByName(in: [receivers] + aliases)

        let senders = try body.compactMap(sender(in:))
        let units = readUnits(in: head)
        try addEntries(of: senders, units: units)
        try checkForMissingRows(among: senders)

        let notes = body.filter { !$0.hasLatency && !isRowOfGroup($0) }
        unitMentions += notes.compactMap { $0.unitAsTitle?.doubtful }
        unitMentions += head.unitsInColumnOfUnits(of: body)
    }

    // MARK: Header

    /// Returns the index of the header's first receiver. The header may lack cells above the names
    /// of the senders:
    ///
    ///     header         a row of the body      result
    ///     fra,iad        fra,1,45               0, because the header begins with a sender
    ///     ms,fra,iad     fra,1,45               1, the number of columns with names
    ///     ms,fra,iad     Frankfurt,fra,1,45     1: 2 name columns, but the header lacks a cell
    private static func firstReceiverColumn(
        of header: LatencyTableRow, above body: [LatencyTableRow], nameColumnCount: Int
    ) -> Int {
        let beginsWithSender = body.contains { row in
            row.cells.prefix(nameColumnCount).contains(header.cells[0])
        }
        // A blank corner is no sender, although a unit row such as `,s,s` begins with it too.
        if beginsWithSender && !header.cells[0].isEmpty { return 0 }

        // The cells that a short header lacks are those at its start.
        let bodyWidth = body.filter(\.hasLatency).map(\.cells.countToLastFilledCell).max() ?? 0
        let missingCellCount = max(0, bodyWidth - header.cells.countToLastFilledCell)
        return max(0, nameColumnCount - missingCellCount)
    }

    /// Returns the position of each name within its row. Names also match in lowercase, but an
    /// exact spelling takes precedence.
    private static func indexByName(in nameRows: [ArraySlice<Substring>]) -> [Substring: Int] {
        let lowercaseRows = nameRows.map { names in
            ArraySlice(names.map { Substring($0.lowercased()) })
        }

        var indexByName: [Substring: Int] = [:]
        for names in nameRows + lowercaseRows {
            for (index, name) in names.enumerated() where name.isNameCell {
                if indexByName[name] == nil { indexByName[name] = index }
            }
        }
        return indexByName
    }

    // MARK: Units

    /// Fills `unitMentions` from `head`, and returns the unit of each receiver's column.
    private mutating func readUnits(in head: LatencyTable.Head) -> [OptionText.Unit?] {
        // The name of a group, such as `us`, is not a unit.
        let corner = header.cells.filter { indexByName[$0] == nil }
        let inHeader = corner.compactMap { UnitMention(heading: $0, line: header.line) }
        let inUnitRows = head.unitRows.compactMap(units(inUnitRow:))
        let titles = (head.topRows + head.notes).filter {
            $0.line != header.line && !isRowOfGroup($0)
        }
        unitMentions = inHeader + inUnitRows + titles.compactMap(unit(inTitle:))

        // A row may give each column a unit of its own: `unit,s,ms`.
        let fullRow = inUnitRows.first { $0.isCertain && $0.names.count >= groups.count }
        if inHeader.timeUnit == nil, let fullRow {
            return fullRow.names.suffix(groups.count).map(OptionText.Unit.init(ofLatency:))
        }
        return Array(repeating: unitMentions.timeUnit, count: groups.count)
    }

    /// Returns the unit in a title. Above a matrix, the title is also the heading of all latencies,
    /// so it may have any subject: `Our regions (s)`.
    private func unit(inTitle row: LatencyTableRow) -> UnitMention? {
        guard let cell = row.cells.first(where: { $0.latencyUnit != nil }),
            let unit = cell.latencyUnit
        else { return row.unitAsTitle }

        if let mention = UnitMention(inCells: row.cells, line: row.line), mention.isCertain {
            return mention
        }

        // `Lag(s)` and `Latency (US)` have their unit where a heading would. But so do the plural
        // `Region(s)` and the country in `Sites (US)`.
        guard cell.contains(where: "([_".contains) else { return row.unitAsTitle }
        return UnitMention(names: [unit.rawValue[...]], isCertain: false, line: row.line)
    }

    /// Returns the units in a row such as `unit,s,s`. If the row lacks some, they count for all
    /// columns, but only after a label: `,us,,` may name the region of the first column.
    private func units(inUnitRow row: LatencyTableRow) -> UnitMention? {
        guard !isRowOfGroup(row), let mention = UnitMention(rowOfUnits: row.cells, line: row.line)
        else { return nil }
        let isComplete = mention.names.count >= groups.count
        return isComplete || row.cells[0].isNameCell ? mention : mention.doubtful
    }

    /// Returns true for a row such as `us,-,-`, which begins with one of the `groups`.
    private func isRowOfGroup(_ row: LatencyTableRow) -> Bool {
        groups.contains(row.cells[0])
    }

    // MARK: Rows

    /// Reads a row such as `fra,1,45,116`; nil for a row that has neither a known group nor a
    /// latency, such as a row of units or a note.
    private func sender(in row: LatencyTableRow) throws -> Sender? {
        let names = row.cells.prefix(nameColumnCount)
        guard let index = names.lazy.compactMap(index(ofGroup:)).first else {
            guard row.hasLatency else { return nil }
            guard let name = names.first, name.isNameCell else {
                throw incompleteRow(line: row.line)
            }
            throw LatencyMapError(
                "'\(name)' is not one of the groups in line \(header.line): add it there, or "
                    + "delete this line", line: row.line)
        }

        let cells = row.cells.dropFirst(nameColumnCount)
        guard cells.dropFirst(groups.count).allSatisfy(\.isEmpty) else {
            throw incompleteRow(line: row.line)
        }
        return Sender(index: index, latencies: cells.prefix(groups.count), line: row.line)
    }

    private func index(ofGroup name: Substring) -> Int? {
        indexByName[name] ?? indexByName[Substring(name.lowercased())]
    }

    private mutating func addEntries(of senders: [Sender], units: [OptionText.Unit?]) throws {
        let isUpperTriangle = try isUpperTriangle(senders)
        for sender in senders {
            let firstReceiver = isUpperTriangle ? groups.count - sender.latencies.count : 0
            for (receiver, cell) in zip(firstReceiver..., sender.latencies) where !cell.isEmptyCell
            {
                entries.append(
                    LatencyTable.Entry(
                        from: groups[sender.index], to: groups[receiver],
                        latency: cell.appendingUnit(units[receiver]), line: sender.line))
            }
        }
    }

    /// Returns true if short rows end with the last receiver, and false if they begin with the
    /// first. Throws if they may be either, or form no triangle.
    private func isUpperTriangle(_ senders: [Sender]) throws -> Bool {
        let shortRows = senders.filter { $0.latencies.count < groups.count }
        guard let firstShortRow = shortRows.first else { return false }

        // A row has the cells on one side of the diagonal, with or without the diagonal. Of
        // four groups, the first has 3 or 4 cells in an upper triangle, and 0 or 1 in a lower one.
        let fitsUpper = shortRows.allSatisfy { row in
            let countAfterDiagonal = groups.count - row.index - 1
            return row.latencies.count == countAfterDiagonal
                || row.latencies.count == countAfterDiagonal + 1
        }
        let fitsLower = shortRows.allSatisfy { row in
            row.latencies.count == row.index || row.latencies.count == row.index + 1
        }
        let fitsExactlyOne = fitsUpper != fitsLower
        guard fitsExactlyOne else { throw incompleteRow(line: firstShortRow.line) }
        return fitsUpper
    }

    /// Throws if a group of the header has no row. Call it after `addEntries`.
    private func checkForMissingRows(among senders: [Sender]) throws {
        let groupsWithRow = Set(senders.map(\.index))
        let missing = groups.indices.filter { !groupsWithRow.contains($0) }
        guard let firstMissing = missing.first else { return }

        // A triangle without a diagonal may lack one row, which would be empty: `ms,fra,iad,nrt`
        // with the rows `iad,45` and `nrt,116,78` needs no row for `fra`.
        let mayLackRow = missing.count == 1 && !hasDiagonal
        guard mayLackRow else {
            throw LatencyMapError(
                "'\(groups[firstMissing])' needs a line of its own with latencies: add it below, "
                    + "or delete the column", line: header.line)
        }
    }

    private var hasDiagonal: Bool { entries.contains { $0.from == $0.to } }

    /// Returns an error such as
    /// `the line below 'ms eu us' must have a group and a latency for each of these`.
    private func incompleteRow(line: Int) -> LatencyMapError {
        LatencyMapError(
            "the line below '\(header.cells.joined(separator: " "))' must have a group and a "
                + "latency for each of these", line: line)
    }
}
