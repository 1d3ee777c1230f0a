/// A parser for graph files that consist of rows: edge lists, neighbour lists and matrices.
///
/// The same rows may fit several of these formats: `0 1 4` could be a weighted link, a node with
/// two neighbours, or part of a matrix. Unless the format is given, the parser therefore looks for
/// evidence in the whole file:
///
/// - A matrix is square. It also has matching labels, only zeros and ones, a zero diagonal,
///   symmetry, or rows that sum to 1.
/// - In neighbour lists, each node has one row, and each link is listed at both ends. A colon or a
///   fitting header is evidence too.
/// - An edge list has a header such as `source,target`, a node that begins several rows, or numbers
///   that are not nodes.
///
/// Without evidence for another format, the rows are an edge list. Almost any table is a valid edge
/// list, whereas lists that agree at both ends of every link hardly arise by chance.
///
/// A *reading* of the rows as lists is a `NeighborListInterpretation`. `RowFileParser+Recognition`
/// has the rules for lines such as `a: b, c`, and for matrices.
///
/// If two formats remain possible, the file is refused: the error names both, and
/// `--topology-format` chooses one.
struct RowFileParser {
    /// The most *titles*: rows such as `Adjacency list:` or `5 4` above lists or a matrix.
    static let maximumTitleRowCount = 3

    let bytes: [UInt8]
    /// The format that the user has named; nil to recognize it.
    let givenFormat: GraphFormat?
    private var builder = GraphBuilder()
    /// The rows of a table that was read as an edge list; otherwise empty.
    private var linkRows: [TableRow] = []

    static func parse(
        _ bytes: [UInt8], as givenFormat: GraphFormat?
    ) throws(GraphFileError) -> (builder: GraphBuilder, format: GraphFormat) {
        var parser = RowFileParser(bytes: bytes.withPlainTypography, givenFormat: givenFormat)
        let detector = StrayTextDetector(parser.bytes)
        do {
            let format = try parser.read()
            // Almost any text splits into rows, so check that it was no log or other output.
            if givenFormat == nil {
                let warnings = try detector.checkNodeNames(
                    parser.builder.nodeNames, linkRows: parser.linkRows)
                parser.builder.warnings += warnings
            }
            return (parser.builder, format)
        } catch {
            throw detector.quotingLine(of: error)
        }
    }

    private init(bytes: [UInt8], givenFormat: GraphFormat?) {
        self.bytes = bytes
        self.givenFormat = givenFormat
    }

    private var isGuessing: Bool { givenFormat == nil }

    func allows(_ format: GraphFormat) -> Bool { isGuessing || givenFormat == format }

    // MARK: Choosing the format

    /// Fills `builder`, and returns the format. The forms of a file are tried in this order:
    ///
    /// 1. *Keyed* lines, which have a symbol after each node: `a: b, c` or `a -> b, 5`.
    /// 2. A table that is evidently a matrix.
    /// 3. A table of links or of neighbour lists, perhaps with a table of nodes.
    private mutating func read() throws(GraphFileError) -> GraphFormat {
        // Step 1 sets this for a line such as 'a -> b c', so that step 3 decides what 'c' is.
        var undecidedLists: NeighborListInterpretation?

        // 1. Keyed lines. They may also be the rows of a matrix, with labels: 'a: 0 1 1'.
        if givenFormat != .edgeList, let keyed = try KeyedLists(bytes) {
            if let matrix = evidentMatrix(in: keyed.titleRows + keyed.lists.map(\.row)) {
                return try add(matrix)
            }
            let lists = NeighborListInterpretation(of: keyed)
            if let format = try addKeyedLinesIfEvident(keyed, lists: lists) { return format }

            // 'a -> b c' has one arrow, and no comma or bracket that shows a list. So 'c' may be a
            // second neighbour, or belong to a single link.
            let mayBeSingleLinks = !keyed.hasChainedArrows && !keyed.hasListNotation
            if mayBeSingleLinks && lists.graph.maximumDegree > 1 { undecidedLists = lists }
        }

        let rows = try tableRows()
        guard !rows.isEmpty else { return givenFormat ?? .edgeList }
        builder.hasSemicolons = rows[0].separator == ";"

        // 2. A matrix: in the rows as they are, or split at spaces instead.
        if let matrix = evidentMatrix(in: rows) { return try add(matrix) }
        if let matrix = evidentMatrix(withSpaces: rows) { return try add(matrix) }
        try checkHasNoMatrixAboveText(rows)
        if givenFormat == .matrix { throw AdjacencyMatrix.formatError(in: rows) }

        // 3. Links or lists.
        if let undecidedLists { return try readLinks(rows, or: undecidedLists) }
        return try readNodesAndLinks(rows)
    }

    /// Returns the file as a table.
    private func tableRows() throws(GraphFileError) -> [TableRow] {
        // Rows in brackets, such as '[[0, 1], [1, 2]]', or else one row per line.
        var rows = BracketedRows.rows(in: bytes) ?? []
        if rows.isEmpty { rows = try TableReader(edgeList: bytes).graphRows() }

        // A last row such as `END` would pass for a node without neighbours.
        if let last = rows.last, last.fields.count == 1,
            ["end", "eof"].contains(last[0].lowercased()),
            !rows.dropLast().contains(where: { $0.fields.contains(last[0]) })
        {
            throw GraphFileError("expected only the graph: delete this line", line: last.line)
        }
        return rows
    }

    /// Adds the nodes if the file lists them apart from the links, and then reads the links.
    private mutating func readNodesAndLinks(
        _ table: [TableRow]
    ) throws(GraphFileError) -> GraphFormat {
        // Tables under headers of their own: 'id,lat,lon' and 'source,target'.
        if allows(.edgeList), let tables = StackedTables(in: table) {
            try tables.addNodes(to: &builder)
            return try readLinks(tables.linkRows, or: listReading(of: tables.linkRows))
        }

        // A row for each node above the links, as after '3 2' for three nodes and two links.
        var rows = table
        var lists = listReading(of: rows)
        let areCertainlyLists = lists?.evidence == .conclusive
        if !areCertainlyLists, let section = NodeSection(in: rows), try addNodesIfEvident(section) {
            rows = section.remainingRows
            lists = listReading(of: rows)
        }

        if isGuessing { try Self.checkIsOneTable(rows) }
        return try readLinks(rows, or: lists)
    }

    /// Throws if a title such as `Links: ( 2 )` interrupts the rows.
    private static func checkIsOneTable(_ rows: [TableRow]) throws(GraphFileError) {
        for index in rows.indices.dropFirst(2)
        where rows[index].beginsSecondTable(after: rows[index - 1]) {
            throw GraphFileError(
                "a second table begins here: keep only the links, with two nodes at the start of "
                    + "each line, or below a header such as 'id source target'",
                line: rows[index].line)
        }
    }

    /// Reads the rows as neighbour lists or an edge list, and returns the format. Throws if they
    /// could be two different graphs. `lists` are the same rows read as neighbour lists; nil if
    /// that is ruled out.
    private mutating func readLinks(
        _ rows: [TableRow], or lists: NeighborListInterpretation?
    ) throws(GraphFileError) -> GraphFormat {
        if let lists, lists.evidence == .conclusive || givenFormat == .neighborList {
            return try add(lists)
        }
        let areLikelyLists = lists?.evidence == .likely
        if isGuessing && !areLikelyLists { try Self.checkIsNoMatrix(rows) }

        let ambiguity = GraphFileError.ambiguousRows([.edgeList, .neighborList])
        do {
            builder = try EdgeListParser.parse(rows, into: builder, isFormatGiven: !isGuessing)
        } catch {
            // Rows such as `a b c` are no edge list, so only one reading is left.
            guard let lists, lists.areUnlikeLinks, error != ambiguity else { throw error }
            return try add(lists)
        }

        if let lists, lists.rivalsEdgeList { throw ambiguity }
        linkRows = rows
        return .edgeList
    }

    // MARK: Matrices

    /// Throws if rows that are not evidently a matrix may still be meant as one.
    private static func checkIsNoMatrix(_ rows: [TableRow]) throws(GraphFileError) {
        guard let matrix = AdjacencyMatrix(in: rows) else {
            // A matrix with a mistake, such as a missing entry, must not pass for an edge list.
            if AdjacencyMatrix.looksLikeMatrix(rows) { throw AdjacencyMatrix.formatError(in: rows) }
            return
        }

        let hasHeaderOfLinks = EdgeListColumns(of: rows).header?.linkColumns != nil
        if isMoreThanSmallEdgeList(matrix) && !hasHeaderOfLinks {
            throw GraphFileError.ambiguousRows([.edgeList, .matrix])
        }
    }

    /// Throws if a few short rows follow a matrix. With them, it would pass for an edge list.
    private func checkHasNoMatrixAboveText(_ rows: [TableRow]) throws(GraphFileError) {
        let shortRows = rows.suffix(Self.maximumTitleRowCount).reversed()
            .prefix { $0.fields.count <= 2 }
        guard let firstShortRow = shortRows.last,
            let matrix = evidentMatrix(in: rows.dropLast(shortRows.count)),
            Self.isMoreThanSmallEdgeList(matrix)
        else { return }

        throw GraphFileError(
            "expected nothing below the matrix: delete the text, or begin its lines with '#'",
            line: firstShortRow.line)
    }

    private mutating func add(_ matrix: AdjacencyMatrix) throws(GraphFileError) -> GraphFormat {
        let (graph, entryWarning) = try matrix.graph(isFormatGiven: !isGuessing)
        builder.units.mayNumbersEndInUnits = false
        for mention in matrix.unitMentions { builder.units.add(mention) }
        warn(about: matrix.titleRows, above: graph)

        let directionWarning = try graph.add(to: &builder, direction: .bothWaysIfTriangular)
        if let entryWarning { builder.warnings.append(entryWarning) }
        if let directionWarning, isGuessing { builder.warnings.append(directionWarning) }
        return .matrix
    }

    // MARK: Neighbour lists

    /// Returns the best reading of a table as neighbour lists; nil if they are ruled out.
    private func listReading(of rows: [TableRow]) -> NeighborListInterpretation? {
        if givenFormat == .neighborList { return NeighborListInterpretation(rows) }
        guard isGuessing, !Self.isClearlyEdgeList(rows),
            var reading = NeighborListInterpretation(rows)
        else { return nil }

        if let header = EdgeListColumns(of: rows).header {
            // Any header, such as 'left,right,km', suggests an edge list.
            if reading.evidence < .conclusive { reading.evidence = .none }

            // A header that names the ends of a link, such as 'source,target', outweighs even
            // conclusive evidence if the lists have skipped the header as a title.
            let ignoresLinkHeader = header.linkColumns != nil && reading.titleRows.contains(header)
            if ignoresLinkHeader { reading.evidence = .none }
        }
        return reading
    }

    /// Returns true if a long table shows at once that it has no lists.
    private static func isClearlyEdgeList(_ rows: [TableRow]) -> Bool {
        let body = rows.dropFirst(maximumTitleRowCount)

        // A name that begins two rows rules out lists that begin with their nodes.
        let firstNames = body.prefix(1_000).map { $0[0].prefix(100) }
        let isLong = firstNames.count >= 100
        guard isLong, Set(firstNames).count < firstNames.count else { return false }

        // Lists of implicit nodes have one node per row, so 1,000 rows have numbers up to about
        // 1,000. They are ruled out if the numbers stop at 500 or less.
        let largestNumber = body.lazy.flatMap(\.fields).compactMap { Int($0) }.max() ?? 0
        return largestNumber <= rows.count / 2
    }

    /// Adds keyed lines as weighted links or as neighbour lists, and returns the format; nil if the
    /// evidence is for neither.
    private mutating func addKeyedLinesIfEvident(
        _ keyed: KeyedLists, lists: NeighborListInterpretation
    ) throws(GraphFileError) -> GraphFormat? {
        if givenFormat == .neighborList { return try add(lists) }
        guard isGuessing else { return nil }

        if try addWeightedLinks(keyed, evidenceForLists: lists.evidence) { return .edgeList }

        if try Self.areNeighborLists(keyed, graph: lists.graph) { return try add(lists) }
        return nil
    }

    /// Adds rows such as `a -> b, 5` as links with weights, and returns true, unless the numbers
    /// are neighbours. Throws if they could be either. With a slash for a line break:
    ///
    ///     a -> b, 5 / b -> c, 7                  weights
    ///     0 -> 1, 2 / 0 -> 2, 1                  weights, because node 0 would have two lists
    ///     0 -> 1, 2 / 1 -> 0, 2 / 2 -> 0, 1      neighbours, because each number has a list
    ///     0 -> 1, 2 / 1 -> 2, 3                  either, because the numbers are consecutive
    private mutating func addWeightedLinks(
        _ keyed: KeyedLists, evidenceForLists: NeighborListInterpretation.Evidence
    ) throws(GraphFileError) -> Bool {
        let hasArrowAfterNodes = keyed.direction != .inferredFromConnectivity

        // Each line must be a node, an arrow, and a list of one name and one number, with a comma
        // or brackets.
        guard hasArrowAfterNodes, keyed.hasListNotation,
            keyed.lists.allSatisfy({ $0.neighbors.count == 2 }),
            let weightedLists = keyed.lists.withAlternatingWeights
        else { return false }

        // Try the numbers as neighbours. That fails if a node has two lists, or is twice in one.
        let unweighted = NeighborListGraph(keyed.lists)
        if !unweighted.hasRepetitions {
            // Each number has a list of its own, so it is a node.
            if unweighted.hasListForEveryNode { return false }

            // The numbers continue the names of the nodes: '0 -> 1, 2' and '1 -> 3, 4'.
            if unweighted.hasConsecutiveNames {
                if evidenceForLists >= .likely { return false }
                throw GraphFileError.ambiguousRows([.edgeList, .neighborList])
            }
        }

        let weighted = NeighborListGraph(weightedLists)
        warn(about: keyed.titleRows, above: weighted)
        // The arrow states the direction, so there is no warning about it.
        _ = try weighted.add(to: &builder, direction: keyed.direction)
        return true
    }

    private mutating func add(
        _ lists: NeighborListInterpretation
    ) throws(GraphFileError) -> GraphFormat {
        let graph = lists.graph
        if let list = graph.lists.first(where: \.hasAlternatingWeights) {
            throw GraphFileError(
                "neighbours and weights seem to alternate: join each weight to its neighbour, as "
                    + "in 'a b:3 c:5'", line: list.line)
        }
        warn(about: lists.titleRows, above: graph)

        // Implicit nodes are a guess, unless each link is listed at both ends.
        if let first = lists.firstImplicitNodeNumber, !graph.isSymmetric {
            builder.warnings.append(
                .doubt(
                    "the rows seem to be the neighbours of the nodes \(first), \(first + 1) and "
                        + "so on: begin each with its node and a colon"))
        }

        let directionWarning = try graph.add(to: &builder, direction: lists.direction)

        // networkx lists each link once, at the node that comes first (`isTriangular`), and writes
        // no colons. Its files need no warning that the links are taken to go both ways.
        let isNetworkX =
            !lists.hasSeparatorAfterNodes && graph.hasListForEveryNode && graph.isTriangular
        if let directionWarning, isGuessing, !isNetworkX {
            builder.warnings.append(directionWarning)
        }
        return .neighborList
    }

    // MARK: Nodes above the links

    /// Adds the nodes, and returns true, unless the rows are links. Throws if they could be either.
    private mutating func addNodesIfEvident(_ section: NodeSection) throws(GraphFileError) -> Bool {
        if section.evidence == .conclusive {
            try NodeSection.add(section.nodeRows, to: &builder)
            return true
        }
        guard isGuessing else { return false }

        let rows = "the rows in \(section.lineRangeDescription)"
        guard section.evidence == .likely else {
            throw GraphFileError(
                "\(rows) could be nodes or links: for nodes, put a header such as 'id x y' above "
                    + "them; for links, give '--topology-format edge-list'")
        }
        try NodeSection.add(section.nodeRows, to: &builder)
        builder.warnings.append(GraphFileError("\(rows) are read as nodes"))
        return true
    }

    // MARK: Warnings

    /// Warns about each title that it is ignored. There is no warning for a caption such as
    /// `Adjacency list:`, nor for `5 4` if `graph` has 5 nodes and 4 links.
    private mutating func warn(about titles: [TableRow], above graph: NeighborListGraph) {
        for row in titles where !graph.matchesCounts(row) {
            let isCaption = row.fields.last?.hasSuffix(":") ?? false
            if isCaption {
                builder.units.add(UnitMention(title: row))
            } else {
                builder.skipTitle(row)
            }
        }
    }
}
