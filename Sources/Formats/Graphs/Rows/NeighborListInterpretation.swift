/// A way to read rows as neighbour lists, with the strength of the evidence for it.
///
/// A row may begin with its node, or stand for the node with its number. It may then have the
/// number of neighbours, and a weight after each neighbour.
struct NeighborListInterpretation {
    enum Evidence: Comparable {
        /// The rows are valid lists, and nothing more.
        case none
        /// The rows fit, but an edge list fits as well.
        case possible
        /// An edge list would be a strange one.
        case likely
        case conclusive
    }

    let graph: NeighborListGraph
    var evidence: Evidence
    /// The rows above the first list, without a header.
    var titleRows: [TableRow] = []
    /// True if a sign, such as a colon, follows each node.
    var hasSeparatorAfterNodes = false
    /// The number of the first node if the rows do not begin with their nodes.
    private(set) var firstImplicitNodeNumber: Int?

    private static let headingStems = [
        "neighbo", "adjacen", "peers", "targets", "nachbar", "voisin", "vecin", "vizinh",
    ]

    /// Creates the best reading of lists that begin with their nodes.
    init(keyed lists: [NeighborList]) {
        let plain = NeighborListGraph(lists)
        let hasWeights = lists.contains { $0.neighbors.contains { !$0.attributes.isEmpty } }
        // A weighted list is known as such, and one neighbour per row says nothing of the layout.
        let layouts = hasWeights ? [] : [lists.withoutDegrees, lists.withAlternatingWeights]
        let others = layouts.compactMap(\.self).map(NeighborListGraph.init).filter {
            $0.maximumDegree > 1
        }
        if let symmetric = ([plain] + others).first(where: { $0.isSymmetric && !$0.hasRepetitions })
        {
            self.init(symmetric, .conclusive)
            return
        }
        // Numbers that match the lengths of unequal rows are no neighbours.
        let isRagged = lists.contains { $0.neighbors.count != lists[0].neighbors.count }
        let hasDegrees = isRagged && !hasWeights && lists.withoutDegrees != nil
        let ordered = hasDegrees ? others + [plain] : [plain] + others
        let graph = ordered.first {
            !$0.hasRepetitions && ($0.hasListForEveryNode || $0.hasConsecutiveNames)
        }
        self.init(graph ?? plain, graph.map(Self.evidence) ?? .none)
    }

    /// Creates the best reading of the rows of a table; nil if there are none.
    init?(_ rows: [TableRow]) {
        var best: NeighborListInterpretation?
        let titleCount = Self.titleCount(in: rows)
        for start in (0...titleCount).reversed() {
            guard best?.evidence != .conclusive,
                let reading = NeighborListInterpretation(
                    rows[start...], below: Array(rows[..<start])),
                best.map({ reading.evidence > $0.evidence }) ?? true
            else { continue }
            best = reading
        }
        guard let best else { return nil }
        self = best
    }

    private init(_ graph: NeighborListGraph, _ evidence: Evidence, firstNumber: Int? = nil) {
        (self.graph, self.evidence, self.firstImplicitNodeNumber) = (graph, evidence, firstNumber)
    }

    private init?(_ rows: ArraySlice<TableRow>, below titles: [TableRow]) {
        let header = titles.last.flatMap { Self.isHeader($0) ? $0 : nil }
        let table = rows.map { row in header.map { Self.cells(of: row, below: $0) } ?? row.fields }
        var best: NeighborListInterpretation?
        for (rank, marks) in ["", ",;|[]{}()'", ",;|[]{}()' "].enumerated() {
            let split = table.map { Self.split($0, at: marks) }
            guard rank == 0 || split != table, best?.evidence != .conclusive else { continue }
            let lists = zip(split, rows).map { NeighborList($0, line: $1.line) }
            var reading = Self.reading(of: lists)
            // No edge list has a list of nodes in its second column.
            let isDeclared =
                header != nil
                || rank > 0
                    && zip(split, table).contains { new, old in
                        new.prefix(2) != old.prefix(2)
                    }
            if isDeclared, reading.evidence > .none, reading.firstImplicitNodeNumber == nil {
                reading.evidence = .conclusive
            }
            if best.map({ reading.evidence > $0.evidence }) ?? true
                || header != nil && rank == 1 && best?.evidence == Evidence.none
            {
                best = reading
            }
        }
        guard var best, !rows.isEmpty else { return nil }
        if header != nil && best.graph.maximumDegree > 1 && best.firstImplicitNodeNumber == nil {
            best.evidence = .conclusive
        }
        best.titleRows = titles.dropLast(header == nil ? 0 : 1)
        let counts = titles.first { $0.declaredCounts != nil }
        guard counts.map(best.graph.matchesCounts) ?? true else { return nil }
        self = best
    }

    // MARK: Evidence

    private static func reading(of lists: [NeighborList]) -> NeighborListInterpretation {
        var best = NeighborListInterpretation(keyed: lists.withAttachedWeights ?? lists)
        // With one neighbour in every row, the lists are an edge list.
        if lists.allSatisfy({ $0.neighbors.count == 1 }) { best.evidence = .none }
        guard best.evidence < .conclusive else { return best }
        for first in [0, 1] {
            guard let numbered = lists.numbered(from: first) else { break }
            let graph = NeighborListInterpretation(keyed: numbered).graph
            guard graph.hasListForEveryNode, !graph.hasRepetitions, !graph.hasSelfLoops else {
                continue
            }
            let isPairs = lists.allSatisfy { $0.neighbors.count == 1 }
            if graph.isSymmetric && (!isPairs || lists.count > 3) {
                return NeighborListInterpretation(
                    graph, isPairs ? .likely : .conclusive, firstNumber: first)
            }
            if best.evidence == .none && !isPairs {
                best = NeighborListInterpretation(graph, .possible, firstNumber: first)
            }
        }
        return best
    }

    /// Returns the evidence of lists that are not symmetric, but have no strange names.
    private static func evidence(for graph: NeighborListGraph) -> Evidence {
        let lists = graph.lists
        // A weight is a number, so a name in its place is a neighbour.
        if lists.contains(where: { $0.neighbors.dropFirst().contains { !$0.name.looksLikeNumber } })
        {
            return graph.hasListForEveryNode
                ? .conclusive : graph.hasNeighborWithOwnList ? .likely : .possible
        }
        let isRagged = lists.contains { $0.neighbors.count != lists[0].neighbors.count }
        // No edge list has a single node below its first link.
        let hasSingle = lists.drop(while: \.neighbors.isEmpty).contains(where: \.neighbors.isEmpty)
        if graph.hasListForEveryNode && hasSingle { return .conclusive }
        guard graph.maximumDegree > 1, !graph.hasSelfLoops else { return .none }
        if graph.maximumDegree > 2 && (graph.hasListForEveryNode || isRagged)
            || graph.linkCount >= 8 && 4 * graph.reciprocalLinkCount >= 3 * graph.linkCount
        {
            return .likely
        }
        let links = NeighborListGraph(
            lists.map {
                NeighborList([$0.node] + $0.neighbors.prefix(1).map(\.name), line: $0.line)
            })
        let hasGaps = !links.hasConsecutiveNames && !links.isWeaklyConnected
        return hasGaps && graph.hasConsecutiveNames && graph.isWeaklyConnected ? .likely : .possible
    }

    // MARK: Rows

    /// Returns the number of first rows that may be sizes, titles or a header.
    private static func titleCount(in rows: [TableRow]) -> Int {
        let top = rows.dropLast().prefix(RowFileParser.maximumTitleRowCount)
        if let index = top.dropFirst().firstIndex(where: isHeader), !top[index][0].looksLikeNumber,
            top[..<index].allSatisfy({ $0.nonEmptyIndices.count == 1 })
        {
            return index + 1
        }
        var count = 0
        while count < min(RowFileParser.maximumTitleRowCount, rows.count - 1) {
            let (row, below) = (rows[count], rows[(count + 1)...])
            let isSizes = row.declaredCounts != nil
            let isAboveNumbers =
                !row.fields.allSatisfy(\.looksLikeNumber)
                && below.suffix(3).allSatisfy { $0[0].looksLikeNumber }
            let isMentioned = below.contains { $0.fields.contains(row[0]) }
            let isTitle =
                !isMentioned
                && (isAboveNumbers || isHeader(row) || ["node", "id"].contains(row[0].lowercased())
                    || row.fields.last?.hasSuffix(":") == true)
            guard isSizes || isTitle else { break }
            count += 1
            if isSizes { return count + (below.count > 1 && isHeader(rows[count]) ? 1 : 0) }
        }
        return count
    }

    /// Returns true for a row such as `node,neighbours` or `id,neighbor1,neighbor2`.
    private static func isHeader(_ row: TableRow) -> Bool {
        row.fields.count > 1
            && row.fields.dropFirst(row.separator == nil ? 1 : 0).contains(where: isListHeading)
            && row.linkColumns.map { isListHeading(row[$0.target]) } != false
    }

    private static func isListHeading(_ text: String) -> Bool {
        let heading = String(decoding: text.utf8.prefix(20), as: UTF8.self).lowercased()
        return headingStems.contains(where: heading.hasPrefix)
    }

    /// Returns the node and the cells with neighbours, without other columns of a sheet.
    private static func cells(of row: TableRow, below header: TableRow) -> [String] {
        guard row.separator != nil else { return row.fields }
        // pandas numbers its rows in a column without a heading.
        let start = header.nonEmptyIndices.prefix(2).first { !isListHeading(header[$0]) } ?? 0
        let first = header[0].isEmpty && isListHeading(header[1]) ? 0 : start
        let columns = row.fields.indices.filter {
            $0 != first && isListHeading(header[min($0, header.fields.count - 1)])
        }
        return [row[first]] + columns.map { row[$0] }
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
}
