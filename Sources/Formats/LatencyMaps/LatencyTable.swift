/// A table with the latencies between groups, as cloud providers and spreadsheets write it.
///
/// It may be a `LatencyMatrix`, with receivers in its first row and a sender at the start of each
/// further row, or a `LatencyPairList`, with two groups and a latency in each row. This type
/// guesses which of the two it is.
///
///     ms;fra;iad;nrt          from,to,ms
///     fra;1;45;116            fra,iad,45
///     iad;;1;78               fra,nrt,116
///     nrt;;;1                 iad,nrt,78
///
/// The *body* begins at the first row with a latency. The titles and headers above it are the *top
/// rows*. A *unit row*, also above the body, has the unit of each column, such as `s` for seconds:
///
///     Our regions             a top row: the title
///     site,fra,iad            a top row: the header
///     unit,s,s                a unit row
///     fra,0.001,0.045         the body
///     iad,0.045,0.001
///
/// The latencies take their unit from the header, or else from a unit row, or else from a title.
struct LatencyTable {
    struct Entry {
        let from: Substring
        let to: Substring
        let latency: Substring
        let line: Int
    }

    /// The headings of a list of pairs.
    struct Header {
        var names: [String] = []
        var ofLatencies = ""
    }

    /// The rows above the body.
    struct Head {
        var topRows: [LatencyTableRow] = []
        var unitRows: [LatencyTableRow] = []
        /// The rows that have no part in the table's shape, but may name a unit.
        var notes: [LatencyTableRow]

        /// Divides `rows`. The first is always a top row. A later row with one or two names and
        /// then no values is a note: it may be a pair whose latency is empty, such as `fra,fra,`.
        init(_ rows: ArraySlice<LatencyTableRow>, below titles: ArraySlice<LatencyTableRow>) {
            notes = Array(titles)
            topRows = Array(rows.prefix(1))
            for row in rows.dropFirst() {
                if row.hasOnlyUnits && row.cells.dropFirst().contains(where: { !$0.isEmptyCell }) {
                    unitRows.append(row)
                } else if row.hasOnlyUnits || row.hasNamesThenBlanks {
                    notes.append(row)
                } else {
                    topRows.append(row)
                }
            }
        }

        /// Returns the units that `rows` have below a heading such as `unit`, as doubtful mentions.
        func unitsInColumnOfUnits(of rows: some Sequence<LatencyTableRow>) -> [UnitMention] {
            let columns = topRows.compactMap { $0.cells.firstIndex(where: UnitMention.isUnitLabel) }
            guard let column = columns.last else { return [] }

            var seenCells: Set<Substring> = []
            return rows.compactMap { row in
                guard let cell = row.cells.dropFirst(column).first, column > 0,
                    seenCells.insert(cell).inserted, UnitMention.isUnitName(cell)
                else { return nil }
                return UnitMention(names: [cell], isCertain: false, line: row.line)
            }
        }
    }

    /// The groups in the order of a matrix's header; empty for a list of pairs.
    private(set) var groups: [Substring] = []
    private(set) var header = Header()
    let entries: [Entry]
    /// The units that the table names, whether or not they were applied to the `entries`.
    let unitMentions: [UnitMention]

    /// Reads the table in `lines`, of which there is at least one.
    init(_ lines: [LatencyMapLine]) throws {
        let allRows = LatencyTableRow.rows(in: lines)
        let rows = Self.movingPairsToFront(allRows)
        let droppedTitles = allRows.dropLast(rows.count)

        // The body begins with the first latency. If there is no latency at all, the second row
        // still shows the table's shape.
        let secondRow = rows.indices.dropFirst().first
        guard let bodyStart = rows.firstIndex(where: \.hasLatency) ?? secondRow else {
            throw LatencyMapError.unrecognizedLine(line: lines[0].number)
        }
        let head = Head(rows[..<bodyStart], below: droppedTitles)

        if let list = try Self.pairList(in: rows, bodyStart: bodyStart, head: head) {
            header = list.header
            entries = list.entries
            unitMentions = list.unitMentions
            return
        }

        let nameColumnCount = Self.nameColumnCount(ofMatrixBody: rows[bodyStart...])
        let matrix = try LatencyMatrix(rows, head: head, nameColumnCount: nameColumnCount)
        groups = matrix.groups
        entries = matrix.entries
        unitMentions = matrix.unitMentions
    }

    /// Returns the number of columns with the names of senders: 1 for `fra,1,45`, and 2 for
    /// `Frankfurt,fra,1,45`.
    private static func nameColumnCount(ofMatrixBody body: ArraySlice<LatencyTableRow>) -> Int {
        // The row with the fewest names counts, because the `slow` in `fra,slow,45,116` is a wrong
        // latency, not a second name. If no row has a latency, the first row counts.
        let fewestNames = body.filter(\.hasLatency).map(\.leadingNames.count).min()
        return max(1, fewestNames ?? body[body.startIndex].leadingNames.count)
    }

    /// Reads `rows` as a list of pairs; nil if they are a matrix. `bodyStart` is the index of the
    /// first row with a latency.
    ///
    /// A row of a list begins with two names. So does a row of a matrix with two columns of names,
    /// but the matrix repeats one of the two in its header, here `fra`:
    ///
    ///     a list          a matrix
    ///     from,to,ms      city,code,fra,iad
    ///     fra,iad,45      Frankfurt,fra,1,45
    private static func pairList(
        in rows: [LatencyTableRow], bodyStart: Int, head: Head
    ) throws -> LatencyPairList? {
        let names = rows[bodyStart].leadingNames
        guard names.count == 2 else { return nil }

        // If a list begins with a mistake such as `fra,iad,slow`, that row has no latency, and so
        // is above the body. Read the list from that row on, so that the mistake is reported.
        if let wrongPair = firstPairWithoutLatency(in: rows, before: bodyStart) {
            var headAbove = head
            headAbove.topRows.removeAll { $0.line >= rows[wrongPair].line }
            return try LatencyPairList(rows[wrongPair...], head: headAbove)
        }

        let topCells = Set(head.topRows.flatMap(\.cells).map { $0.lowercased() })
        let isMatrix = names.contains { topCells.contains($0.lowercased()) }
        if isMatrix { return nil }
        return try LatencyPairList(rows[bodyStart...], head: head)
    }

    /// Returns the index of the first row before `bodyStart` that has two groups, and text in place
    /// of their latency: `fra,iad,slow` or `fra,iad,about 45`.
    private static func firstPairWithoutLatency(
        in rows: [LatencyTableRow], before bodyStart: Int
    ) -> Int? {
        let groups = Set(rows[bodyStart...].flatMap(\.leadingNames).map { $0.lowercased() })
        func isGroup(_ cell: Substring) -> Bool { groups.contains(cell.lowercased()) }

        return rows[..<bodyStart].indices.first { index in
            let cells = rows[index].cells
            let width = cells.countToLastFilledCell
            guard width >= 3, cells[0].isNameCell, cells[1].isNameCell else { return false }

            // A third group, as in `fra,iad,nrt`, would make the row the header of a matrix.
            let thirdCell = cells[2]
            guard !thirdCell.isEmptyCell, !isGroup(thirdCell) else { return false }

            // The row may still be a header such as `from,to,ms`. It is a pair if it names a group
            // of the rows below, or if it is not the first row and ends in text such as `about 45`.
            let namesGroup = isGroup(cells[0]) || isGroup(cells[1])
            let isFirstRow = index == 0
            let endsInTextWithDigit = width == 3 && thirdCell.contains(where: \.isNumber)
            return namesGroup || (!isFirstRow && endsInTextWithDigit)
        }
    }

    /// Moves the columns that a header calls source and target, or `from` and `to`, to the front,
    /// in this order, and drops the rows above that header. Returns `rows` if there is nothing to
    /// move.
    ///
    ///     ms,to,from     becomes     from,to,ms
    ///     45,iad,fra                 fra,iad,45
    private static func movingPairsToFront(_ rows: [LatencyTableRow]) -> [LatencyTableRow] {
        guard let bodyStart = rows.firstIndex(where: \.hasLatency),
            let headerIndex = rows[..<bodyStart].lastIndex(where: { $0.linkColumns != nil }),
            let (source, target) = rows[headerIndex].linkColumns
        else { return rows }

        let areInFront = source == 0 && target == 1
        guard !areInFront else { return rows }

        // Trust the header only if the rows with latencies fit it.
        func hasBothColumns(_ row: LatencyTableRow) -> Bool {
            row.cells.count > max(source, target)
        }
        guard rows[bodyStart...].allSatisfy(hasBothColumns),
            rows[bodyStart].cells[source].isNameCell, rows[bodyStart].cells[target].isNameCell
        else { return rows }

        return rows[headerIndex...].map { row in
            guard hasBothColumns(row) else { return row }

            let otherColumns = row.cells.indices.filter { $0 != source && $0 != target }
            let order = [source, target] + otherColumns
            return LatencyTableRow(
                cells: order.map { row.cells[$0] }, line: row.line,
                isSplitAtSpaces: row.isSplitAtSpaces)
        }
    }
}

extension LatencyTableRow {
    /// The columns with headings such as `from` and `to` in this row; nil unless it has both.
    var linkColumns: (source: Int, target: Int)? {
        TableRow(fields: cells.map { String($0) }, line: line).linkColumns
    }
}
