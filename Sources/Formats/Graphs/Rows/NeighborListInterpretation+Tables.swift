/// The search for neighbour lists in the rows of a table, such as a spreadsheet:
///
///     My graph
///     node,neighbors
///     a,b c
///     b,a
///     c,a
///
/// Two things are unknown: how many of the first rows are titles, and whether one cell holds
/// several neighbours. Each possibility gives a *reading*. The reading with the best evidence wins,
/// and conclusive evidence ends the search.
///
/// Here, `My graph` is a *title*, and `node,neighbors` is the *header*, which has a *heading* for
/// each column.
extension NeighborListInterpretation {
    /// A way to split a cell into names, in the order in which they are tried.
    private enum CellSplitting: CaseIterable {
        case never
        /// `1,2` or `[b, c]`.
        case atPunctuation
        /// `b c`.
        case atPunctuationAndSpaces

        var marks: String {
            switch self {
            case .never: ""
            case .atPunctuation: ",;|[]{}()'"
            case .atPunctuationAndSpaces: ",;|[]{}()' "
            }
        }
    }

    /// The beginnings of the headings of a column with neighbours, in several languages.
    private static let listHeadingStems = [
        "neighbo", "adjacen", "peers", "targets", "nachbar", "voisin", "vecin", "vizinh",
    ]

    /// Creates the best reading of the rows of a table; nil if there is none. Among readings with
    /// equal evidence, the one with the most titles wins.
    init?(_ rows: [TableRow]) {
        var best: Self?
        for titleCount in (0...Self.possibleTitleCount(in: rows)).reversed() {
            let titles = Array(rows[..<titleCount])
            let body = rows[titleCount...]
            guard let reading = Self.reading(of: body, below: titles) else { continue }
            if reading.hasMoreEvidence(than: best) { best = reading }
            if reading.evidence == .conclusive { break }
        }
        guard let best else { return nil }
        self = best
    }

    /// False if the rows have only neighbours, and their nodes are numbered by position.
    private var rowsBeginWithNodes: Bool { firstImplicitNodeNumber == nil }

    private func hasMoreEvidence(than other: Self?) -> Bool {
        guard let other else { return true }
        return evidence > other.evidence
    }

    /// Returns the best reading of `rows`; nil if there are no rows, or if the titles give numbers
    /// of nodes and links that the lists do not have. The last title may be a header.
    private static func reading(of rows: ArraySlice<TableRow>, below titles: [TableRow]) -> Self? {
        let header = titles.last.flatMap { isHeader($0) ? $0 : nil }
        guard !rows.isEmpty, var best = bestSplitting(of: rows, below: header) else { return nil }

        // A header such as `node,neighbors` is conclusive by itself if the rows begin with their
        // nodes, and some node has several neighbours.
        let hasHeader = header != nil
        if hasHeader && best.graph.maximumDegree > 1 && best.rowsBeginWithNodes {
            best.evidence = .conclusive
        }
        best.titleRows = hasHeader ? titles.dropLast() : titles

        // A title such as `5 4` declares five nodes and four links, which the lists must have.
        let rowWithCounts = titles.first { $0.declaredCounts != nil }
        if let rowWithCounts, !best.graph.matchesCounts(rowWithCounts) { return nil }
        return best
    }

    // MARK: Cells

    private static func bestSplitting(
        of rows: ArraySlice<TableRow>, below header: TableRow?
    ) -> Self? {
        let hasHeader = header != nil
        let wholeCells = rows.map { cells(of: $0, below: header) }
        var best: Self?
        for splitting in CellSplitting.allCases {
            let splitCells = wholeCells.map { split($0, at: splitting.marks) }
            let isNewReading = splitting == .never || splitCells != wholeCells
            guard isNewReading else { continue }

            let lists = zip(splitCells, rows).map { names, row in
                NeighborList(names, line: row.line)
            }
            var reading = bestLayout(of: lists)

            // Two marks make any evidence conclusive, if the rows begin with their nodes:
            //
            // - A header.
            // - Several names in one of the first two cells, as in `a,"b c"`. An edge list has a
            //   single node in each of those cells.
            let isMarkedAsLists =
                hasHeader
                || (splitting != .never && differInFirstTwoColumns(splitCells, wholeCells))
            if isMarkedAsLists, reading.evidence > .none, reading.rowsBeginWithNodes {
                reading.evidence = .conclusive
            }

            // In a tie, the earlier splitting stays, with one exception. Below a header, the cell
            // `b,c` is two neighbours and not one name, even if neither reading has evidence.
            let lacksEvidenceSoFar = best?.evidence == Evidence.none
            let isPreferredInTie = hasHeader && splitting == .atPunctuation && lacksEvidenceSoFar
            if reading.hasMoreEvidence(than: best) || isPreferredInTie { best = reading }
            if reading.evidence == .conclusive { break }
        }
        return best
    }

    private static func differInFirstTwoColumns(_ first: [[String]], _ second: [[String]]) -> Bool {
        zip(first, second).contains { $0.prefix(2) != $1.prefix(2) }
    }

    /// Returns the node and the cells with neighbours, without other columns of a sheet: `a` and
    /// `b c` for `a,red,b c` below `node,colour,neighbors`.
    private static func cells(of row: TableRow, below header: TableRow?) -> [String] {
        // Without a separator such as a comma, each neighbour is a field, and there are no columns.
        let isSplitAtWhiteSpace = row.separator == nil
        guard let header, !isSplitAtWhiteSpace else { return row.fields }

        let nodeColumn = nodeColumn(in: header)
        // The last heading also applies to the cells beyond it.
        let listColumns = row.fields.indices.filter { column in
            column != nodeColumn && isListHeading(header[min(column, header.fields.count - 1)])
        }
        return [row[nodeColumn]] + listColumns.map { row[$0] }
    }

    /// Returns the column with the nodes:
    ///
    ///     node,neighbors     0
    ///     ,neighbors         0
    ///     neighbors,node     1
    ///     ,node,neighbors    1, because pandas numbers its rows in a column without a heading
    private static func nodeColumn(in header: TableRow) -> Int {
        let lacksNodeHeading = header[0].isEmpty && isListHeading(header[1])
        if lacksNodeHeading { return 0 }

        return header.nonEmptyIndices.prefix(2).first { !isListHeading(header[$0]) } ?? 0
    }

    /// Splits the cells at `marks`, for rows such as `0<TAB>1,2` or `a,"[b, c]"`.
    private static func split(_ cells: [String], at marks: String) -> [String] {
        guard !marks.isEmpty else { return cells }
        return cells.flatMap { cell in
            cell.utf8.split(whereSeparator: marks.utf8.contains).map {
                String(decoding: $0, as: UTF8.self).withSingleSpaces
            }
        }
    }

    // MARK: Titles and headers

    /// Returns the number of first rows that may be titles, a header, or counts such as `5 4`.
    private static func possibleTitleCount(in rows: [TableRow]) -> Int {
        // The last row is never a title, so that at least one list remains.
        let top = rows.dropLast().prefix(RowFileParser.maximumTitleRowCount)

        // 1. Titles that fill one cell each, and then a header: `My graph` above `node,neighbors`.
        // A row that begins with a number is not taken for the header.
        if let headerIndex = top.dropFirst().firstIndex(where: isHeader),
            !top[headerIndex][0].looksLikeNumber,
            top[..<headerIndex].allSatisfy({ $0.nonEmptyIndices.count == 1 })
        {
            return headerIndex + 1
        }

        // 2. Otherwise, count rows for as long as they look like titles. A row of counts such as
        // `5 4` is the last title, except that a header may follow it.
        for index in top.indices {
            let below = rows[(index + 1)...]
            let isRowOfCounts = rows[index].declaredCounts != nil
            if isRowOfCounts {
                let isAboveHeader = below.count > 1 && isHeader(rows[index + 1])
                return isAboveHeader ? index + 2 : index + 1
            }
            guard isTitle(rows[index], above: below) else { return index }
        }
        return top.count
    }

    /// Returns true for a header, for a row such as `Adjacency list:` or `id links`, or for words
    /// above numbered nodes. If the first field occurs again below, it is a node, and the row is no
    /// title.
    private static func isTitle(_ row: TableRow, above below: ArraySlice<TableRow>) -> Bool {
        let isMentioned = below.contains { $0.fields.contains(row[0]) }
        guard !isMentioned else { return false }

        let isTextAboveNumbers =
            !row.fields.allSatisfy(\.looksLikeNumber)
            && below.suffix(3).allSatisfy { $0[0].looksLikeNumber }
        let beginsWithNodeHeading = ["node", "id"].contains(row[0].lowercased())
        let endsWithColon = row.fields.last?.hasSuffix(":") ?? false
        return isTextAboveNumbers || isHeader(row) || beginsWithNodeHeading || endsWithColon
    }

    /// Returns true for a row such as `node,neighbours` or `id,neighbor1,neighbor2`.
    private static func isHeader(_ row: TableRow) -> Bool {
        // In a row that is split at white space, ignore the first field. Otherwise the title
        // `Adjacency list` would pass for a header.
        let isSplitAtWhiteSpace = row.separator == nil
        let headings = row.fields.dropFirst(isSplitAtWhiteSpace ? 1 : 0)
        guard row.fields.count > 1, headings.contains(where: isListHeading) else { return false }

        // Headings for the two ends of a link show an edge list, as in `source,target,neighbors`,
        // unless the target's heading names a list.
        guard let linkColumns = row.linkColumns else { return true }
        return isListHeading(row[linkColumns.target])
    }

    /// Returns true for the heading of a column with neighbours, such as `Neighbors` or `peers`.
    private static func isListHeading(_ text: String) -> Bool {
        let start = String(decoding: text.utf8.prefix(20), as: UTF8.self).lowercased()
        return listHeadingStems.contains(where: start.hasPrefix)
    }
}
