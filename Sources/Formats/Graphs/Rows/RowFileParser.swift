import JSON

/// A parser for graph files that consist of rows: edge lists, neighbour lists and matrices.
///
/// The same rows may fit several of these formats: `0 1 4` could be a weighted link, a node with
/// two neighbours, or part of a matrix. Unless the format is given, the parser therefore looks for
/// evidence in the whole file:
///
/// - A matrix is square. It also has matching labels, only zeros and ones, a zero diagonal,
///   symmetry, or rows that sum to 1.
/// - In neighbour lists, each node has one row, and each link is listed at both ends. A colon or a
///   fitting header is also enough.
/// - An edge list has a header such as `source,target`, a node that begins several rows, or numbers
///   that are not nodes.
///
/// Without evidence for another format, the rows are an edge list. Almost any table is a valid edge
/// list, whereas lists that agree at both ends of every link hardly arise by chance.
///
/// If two formats remain possible, a warning names both, and `--topology-format` silences it. That
/// is not an error, because small edge lists with small weights often fit two formats, and must
/// stay readable.
struct RowFileParser {
    /// The most rows that may stand above lists or a matrix.
    static let maximumTitleRowCount = 3

    private let bytes: [UInt8]
    /// The format that the user has named; nil to recognize it.
    private let given: GraphFormat?
    private var builder = GraphBuilder()
    /// The rows of an edge list; empty for any other file.
    private var linkRows: [TableRow] = []

    /// Returns the graph, and the format in which it was read.
    static func parse(
        _ bytes: [UInt8], as format: GraphFormat?
    ) throws(GraphFileError) -> (builder: GraphBuilder, format: GraphFormat) {
        var parser = RowFileParser(bytes: bytes.withPlainTypography, given: format)
        let text = StrayTextDetector(parser.bytes)
        do {
            let found = try parser.read()
            if format == nil {
                let doubts = try text.checkNodeNames(
                    parser.builder.nodeNames, linkRows: parser.linkRows)
                parser.builder.warnings += doubts
            }
            return (parser.builder, found)
        } catch {
            throw text.quotingLine(of: error)
        }
    }

    /// Returns true if `bytes`, which begin like JSON, are lists in the notation of a programming
    /// language, and not JSON with or without a mistake.
    static func isNonJSONLiteral(_ bytes: [UInt8]) -> Bool {
        if (try? JSONValue.first(in: bytes[...]))?.rest.isEmpty == true { return false }
        guard bytes.first?.ascii == "{" else { return BracketedRows.rows(in: bytes) != nil }
        let isQuoted = bytes.dropFirst().first { $0 > 0x20 }?.ascii == "\""
        guard let lists = (try? KeyedLists(bytes))?.lists else { return !isQuoted }
        let graph = NeighborListGraph(lists)
        let hasSections = lists.contains { ["nodes", "links", "edges", "body"].contains($0.node) }
        return graph.hasListForEveryNode && graph.linkCount > 0 || !isQuoted && !hasSections
    }

    private init(bytes: [UInt8], given: GraphFormat?) { (self.bytes, self.given) = (bytes, given) }

    private func allows(_ format: GraphFormat) -> Bool { given ?? format == format }

    private mutating func read() throws(GraphFileError) -> GraphFormat {
        var arrowLists:
            (reading: NeighborListInterpretation, direction: NeighborListGraph.Direction)?
        if given != .edgeList, let keyed = try KeyedLists(bytes) {
            if let matrix = evidentMatrix(in: keyed.titleRows + keyed.lists.map(\.row)) {
                return try add(matrix)
            }
            var reading = NeighborListInterpretation(keyed: keyed.lists)
            (reading.titleRows, reading.hasSeparatorAfterNodes) = (keyed.titleRows, true)
            if given == nil, try addWeightedLinks(keyed, reading) { return .edgeList }
            if allows(.neighborList), try accepts(reading, of: keyed) {
                return try add(reading, direction: keyed.direction)
            }
            if !keyed.hasChainedArrows && !keyed.hasListNotation && reading.graph.maximumDegree > 1
            {
                arrowLists = (reading, keyed.direction)
            }
        }
        var rows = BracketedRows.rows(in: bytes) ?? []
        if rows.isEmpty { rows = try TableReader(edgeList: bytes).graphRows() }
        if ["end", "eof"].contains(rows.last?.fields.joined().lowercased()),
            rows.last?.fields.count == 1
        {
            rows.removeLast()
        }
        guard !rows.isEmpty else { return given ?? .edgeList }
        builder.hasSemicolons = rows[0].separator == ";"
        if let matrix = evidentMatrix(in: rows) ?? evidentMatrix(withSpaces: rows) {
            return try add(matrix)
        }
        if let matrix = evidentMatrix(aboveNotes: rows) { return try add(matrix) }
        if given == .matrix { throw AdjacencyMatrix.formatError(in: rows) }
        if let arrowLists { return try read(rows, or: arrowLists.reading, arrowLists.direction) }
        if allows(.edgeList), let tables = StackedTables(in: rows) {
            try tables.addNodes(to: &builder)
            return try read(
                tables.linkRows, or: listReading(of: tables.linkRows), .inferredFromConnectivity)
        }
        var lists = listReading(of: rows)
        if lists?.evidence != .conclusive, let section = NodeSection(in: rows), try add(section) {
            rows = section.remainingRows
            lists = listReading(of: rows)
        }
        if given == nil,
            let title = rows.indices.dropFirst(2).first(where: {
                NodeSection.beginsTable(rows[$0], after: rows[$0 - 1])
            })
        {
            throw GraphFileError(
                "a second table begins here: keep only the links, with two nodes at the start of "
                    + "each line, or below a header such as 'id source target'",
                line: rows[title].line)
        }
        return try read(rows, or: lists, .inferredFromConnectivity)
    }

    // MARK: Evidence

    private func evidentMatrix(in rows: [TableRow]) -> AdjacencyMatrix? {
        guard allows(.matrix), let matrix = AdjacencyMatrix(in: rows) else { return nil }
        return matrix.isUnambiguous || given == .matrix ? matrix : nil
    }

    /// Returns the matrix in rows whose commas or bars do not separate the entries, as in `0,5
    /// 0,5`,
    /// `[1,] 0 1` or `a | 0 1`.
    private func evidentMatrix(withSpaces rows: [TableRow]) -> AdjacencyMatrix? {
        guard rows[0].separator != nil, rows.count <= AdjacencyMatrix.rowLimit else { return nil }
        var reader = TableReader(edgeList: bytes.map { $0.ascii == "|" ? 0x20 : $0 })
        reader.separateAtWhiteSpace()
        return (try? reader.graphRows()).flatMap(evidentMatrix(in:))
    }

    /// Returns the matrix above a few short rows, such as the origin of an exercise, and warns that
    /// they are ignored.
    private mutating func evidentMatrix(aboveNotes rows: [TableRow]) -> AdjacencyMatrix? {
        let notes = rows.suffix(Self.maximumTitleRowCount).reversed().prefix {
            $0.fields.count <= 2
        }
        guard let note = notes.last, let matrix = evidentMatrix(in: rows.dropLast(notes.count)),
            matrix.nodeCount > 3 || matrix.nodeCount == 3 && !matrix.couldBeEdgeList
        else { return nil }
        builder.warnings.append(
            GraphFileError("the text below the matrix is ignored", line: note.line))
        return matrix
    }

    private func listReading(of rows: [TableRow]) -> NeighborListInterpretation? {
        guard given == nil else {
            return given == .neighborList ? NeighborListInterpretation(rows) : nil
        }
        // Most edge lists show at once that they are none: a node opens two rows, and the numbers
        // of the nodes are not those of the rows.
        let sample = rows.dropFirst(Self.maximumTitleRowCount).prefix(1_000).map {
            $0[0].prefix(100)
        }
        let largest = rows.dropFirst(Self.maximumTitleRowCount).lazy.flatMap(\.fields).compactMap {
            Int($0)
        }
        .max()
        guard
            sample.count < 100 || Set(sample).count == sample.count || rows.count / 2 < largest ?? 0
        else { return nil }
        let columns = EdgeListColumns(of: rows)
        guard var reading = NeighborListInterpretation(rows) else { return nil }
        // A header that the lists have no use for says that the columns differ.
        if let header = columns.header,
            reading.evidence < .conclusive
                || header.linkColumns != nil
                    && reading.titleRows.contains(header)
        {
            reading.evidence = .none
        }
        return reading
    }

    /// Returns true if the lists with a sign are no edge list. Throws if they are no graph either.
    private func accepts(_ reading: NeighborListInterpretation, of keyed: KeyedLists)
        throws(GraphFileError)
        -> Bool
    {
        let graph = reading.graph
        let isSymmetric = graph.isSymmetric && graph.maximumDegree > 1 && !graph.hasRepetitions
        if given == .neighborList || isSymmetric { return true }
        let hasSection = graph.lists.contains { ["edges", "links"].contains($0.node.lowercased()) }
        guard keyed.hasListNotation, !keyed.hasChainedArrows || keyed.hasColonAfterNodes,
            !hasSection
        else {
            return false
        }
        let areNodes = graph.hasListForEveryNode && graph.linkCount > 0 || graph.hasConsecutiveNames
        if areNodes && !keyed.hasChainedArrows {
            return keyed.direction == .inferredFromConnectivity || !graph.hasRepetitions
        }
        // Words or numbers that are no nodes, such as 'port: 80', must not become nodes.
        let isNumber = { (list: NeighborList) in list.node.looksLikeNumber }
        let areAlike = graph.lists.allSatisfy { list in
            list.neighbors.allSatisfy { $0.name.looksLikeNumber == isNumber(list) }
        }
        let isPlain =
            areAlike && !keyed.hasNestedKeys && !keyed.hasChainedArrows && !graph.hasRepetitions
        if isPlain && graph.isWeaklyConnected
            && (keyed.hasColonAfterNodes || keyed.direction != .inferredFromConnectivity)
        {
            return true
        }
        guard keyed.hasColonAfterNodes else { return false }
        let nodes = Set(graph.lists.map(\.node))
        let stranger = graph.lists.lazy.flatMap { list in list.neighbors.map { ($0.name, list) } }
            .first { $0.0.utf8.count > GraphBuilder.maximumNameLength || !nodes.contains($0.0) }
        let problem = stranger.map { name, list in
            "\(list.node.quotedExcerpt) lists \(name.quotedExcerpt), which has no list and may be no node"
        }
        throw GraphFileError(
            (problem ?? "expected neighbours after a colon")
                + ": write each node with only its neighbours, as in 'a: b, c'",
            line: stranger?.1.line ?? graph.lists[0].line)
    }

    /// Reads the rows as an edge list, unless the evidence is for `lists` or for a matrix.
    private mutating func read(
        _ rows: [TableRow], or lists: NeighborListInterpretation?,
        _ direction: NeighborListGraph.Direction
    ) throws(GraphFileError) -> GraphFormat {
        if let lists, lists.evidence == .conclusive || given == .neighborList {
            return try add(lists, direction: direction)
        }
        let matrix = given == nil ? AdjacencyMatrix(in: rows) : nil
        if let lists, lists.evidence == .likely {
            warn(readAs: .neighborList, not: .edgeList)
            return try add(lists, direction: direction)
        }
        if let matrix, !matrix.couldBeEdgeList, matrix.nodeCount > 3 {
            warn(readAs: .matrix, not: .edgeList)
            return try add(matrix)
        }
        if given == nil && matrix == nil && AdjacencyMatrix.looksLikeMatrix(rows) {
            throw AdjacencyMatrix.formatError(in: rows)
        }
        let mayBeLists = lists?.evidence == .possible
        do {
            builder = try EdgeListParser.parse(rows, into: builder, isFormatGiven: given != nil)
        } catch {
            guard let lists, mayBeLists, lists.firstImplicitNodeNumber == nil else { throw error }
            warn(readAs: .neighborList, not: .edgeList)
            return try add(lists, direction: direction)
        }
        linkRows = rows
        if mayBeLists {
            warn(readAs: .edgeList, not: .neighborList)
        } else if let matrix,
            matrix.nodeCount > 3 || matrix.nodeCount == 3 && !matrix.couldBeEdgeList
        {
            warn(readAs: .edgeList, not: .matrix)
        }
        return .edgeList
    }

    // MARK: Result

    private mutating func warn(readAs format: GraphFormat, not other: GraphFormat) {
        let doubt = GraphFileError.ambiguousFormat(readAs: format, not: other)
        if !builder.warnings.contains(doubt) { builder.warnings.append(doubt) }
    }

    /// Adds rows such as `a -> b, 5` as links with weights, and returns true, unless the numbers
    /// are better taken for neighbours.
    private mutating func addWeightedLinks(
        _ keyed: KeyedLists, _ reading: NeighborListInterpretation
    ) throws(GraphFileError) -> Bool {
        guard keyed.direction != .inferredFromConnectivity, keyed.hasListNotation,
            keyed.lists.allSatisfy({ $0.neighbors.count == 2 }),
            let links = keyed.lists.withAlternatingWeights.map(NeighborListGraph.init),
            case let graph = NeighborListGraph(keyed.lists),
            !graph.hasListForEveryNode || graph.hasRepetitions
        else { return false }
        if reading.evidence >= .likely && graph.hasConsecutiveNames && !graph.hasRepetitions {
            return false
        }
        if graph.hasConsecutiveNames && !graph.hasRepetitions {
            warn(readAs: .edgeList, not: .neighborList)
        }
        warn(about: keyed.titleRows, above: links)
        _ = try links.add(to: &builder, direction: keyed.direction)
        return true
    }

    /// Adds the nodes, and returns true, unless the rows are better taken for links.
    private mutating func add(_ section: NodeSection) throws(GraphFileError) -> Bool {
        let isTaken = section.evidence == .conclusive || section.evidence == .likely && given == nil
        if isTaken { try NodeSection.add(section.nodeRows, to: &builder) }
        guard section.evidence != .conclusive, given == nil else { return isTaken }
        builder.warnings.append(
            GraphFileError(
                isTaken
                    ? "the rows in \(section.lineRangeDescription) are read as nodes: if they are links, give "
                        + "'--topology-format edge-list'"
                    : "the rows in \(section.lineRangeDescription) are read as links: if they are nodes, delete "
                        + "them, and otherwise give '--topology-format edge-list'"))
        return isTaken
    }

    private mutating func add(_ matrix: AdjacencyMatrix) throws(GraphFileError) -> GraphFormat {
        let (graph, doubt) = matrix.graph(isFormatGiven: given != nil)
        warn(about: matrix.titleRows, above: graph)
        let direction = try graph.add(to: &builder, direction: .bothWaysIfTriangular)
        builder.warnings += [doubt, given == nil ? direction : nil].compactMap(\.self)
        return .matrix
    }

    private mutating func add(
        _ lists: NeighborListInterpretation, direction: NeighborListGraph.Direction
    ) throws(GraphFileError) -> GraphFormat {
        let graph = lists.graph
        warn(about: lists.titleRows, above: graph)
        if let first = lists.firstImplicitNodeNumber, !graph.isSymmetric {
            builder.warnings.append(
                GraphFileError(
                    "the rows are taken for the neighbours of the nodes \(first), \(first + 1) and "
                        + "so on: if they begin with their node, put a colon after it"))
        }
        // networkx lists each link once, at the node that comes first.
        let isNetworkX =
            !lists.hasSeparatorAfterNodes && graph.hasListForEveryNode && graph.isTriangular
        if let doubt = try graph.add(to: &builder, direction: direction), given == nil, !isNetworkX
        {
            builder.warnings.append(doubt)
        }
        return .neighborList
    }

    private mutating func warn(about titles: [TableRow], above graph: NeighborListGraph) {
        for row in titles where !graph.matchesCounts(row) && row.fields.last?.hasSuffix(":") != true
        {
            builder.warnings.append(.ignoredTitle(row))
        }
    }
}

extension GraphFormat {
    /// The format in a sentence.
    fileprivate var phrase: String {
        self == .matrix
            ? "an adjacency matrix" : self == .edgeList ? "an edge list" : "neighbour lists"
    }
}

extension GraphFileError {
    static func ambiguousFormat(readAs format: GraphFormat, not other: GraphFormat)
        -> GraphFileError
    {
        GraphFileError(
            "the rows are read as \(format.phrase), but may be \(other.phrase): say which with "
                + "'--topology-format \(format.rawValue)' or '\(other.rawValue)'")
    }

    static func ignoredTitle(_ row: TableRow) -> GraphFileError {
        let title = row.nonEmptyIndices.map { row[$0] }.joined(separator: " ")
        return GraphFileError(
            "\(title.quotedExcerpt) is taken for a title, and ignored", line: row.line)
    }
}
