import JSON

// MARK: - Keyed lists

/// The rules that tell neighbour lists such as `a: b, c` from similar text.
///
/// The notation that `KeyedLists` reads also fits the setting `port: 80`, the single link `a -> b`,
/// and JSON.
extension RowFileParser {
    /// Returns true if `bytes`, which begin like JSON, are lists in the notation of a programming
    /// language, such as `{0: [1], 1: [0]}` or `[(0, 1), (1, 2)]`. Returns false for valid JSON,
    /// and for what seems to be JSON with a mistake.
    static func isNonJSONLiteral(_ bytes: [UInt8]) -> Bool {
        // Valid JSON, with nothing after it: {"0": [1], "1": [0]}
        if let json = try? JSONValue.first(in: bytes[...]), json.rest.isEmpty { return false }

        // Text that is no dictionary must be rows in brackets: [(0, 1), (1, 2)]
        let isDictionary = bytes.first?.ascii == "{"
        if !isDictionary { return BracketedRows.rows(in: bytes) != nil }

        // JSON has its keys in double quotes, whereas Python prints {'a': …} or {0: …}.
        let firstNonBlankAfterBrace = bytes.dropFirst().first { $0 > UInt8(ascii: " ") }
        let hasNonJSONKey = firstNonBlankAfterBrace?.ascii != "\""

        // If the text cannot be read as lists either, it is JSON if its first key looks like JSON.
        guard let keyed = try? KeyedLists(bytes) else { return hasNonJSONKey }

        // If every node has a list, as in {0: [1], 1: [0]}, the text is lists, even if its keys
        // are in double quotes.
        let graph = NeighborListGraph(keyed.lists)
        if graph.hasListForEveryNode && graph.linkCount > 0 { return true }

        // A key such as `nodes` shows JSON that merely lacks its quotes.
        let sectionsOfJSON = ["nodes", "links", "edges", "body"]
        return hasNonJSONKey && !keyed.lists.contains { sectionsOfJSON.contains($0.node) }
    }

    /// Returns true if the `keyed` lines are neighbour lists, and false if the file should be read
    /// as a table, such as one link per row. Throws if it is neither. `graph` is the graph that the
    /// lines give as lists.
    ///
    /// The first rule that applies decides. In the examples, a slash stands for a line break.
    static func areNeighborLists(
        _ keyed: KeyedLists, graph: NeighborListGraph
    ) throws(GraphFileError) -> Bool {
        // 1. Lists, if each link is at both ends and a node has several: `a: b c / b: a / c: a`.
        if graph.isSymmetric && graph.maximumDegree > 1 && !graph.hasRepetitions { return true }

        // 2. A table, if the sign is an arrow, and the lines may be single links (`a -> b`) or
        // paths (`a -> b -> c`). The lines `a -> b, c`, `a -> [b c]` and `a: b` go on to the next
        // rule.
        let mayBeLinksWithArrows = !keyed.hasListNotation
        if mayBeLinksWithArrows { return false }

        // 3. A table, if a line has a chained arrow, and the sign is no colon: `a = b -> c`.
        if keyed.hasChainedArrows && !keyed.hasColonAfterNodes { return false }

        // 4. A table, if a key is `edges` or `links`.
        if hasLinkSection(graph.lists) { return false }

        let hasArrowAfterNodes = keyed.direction != .inferredFromConnectivity

        // 5. Lists, if all names are evidently nodes, because each has a list (`a: b / b: a`) or
        // they are consecutive (`n0: n1, n2`). A chained arrow (`a: b -> c`) is left to rule 7.
        let areAllNodes =
            (graph.hasListForEveryNode && graph.linkCount > 0) || graph.hasConsecutiveNames
        if areAllNodes && !keyed.hasChainedArrows {
            // But lines with arrows and a repetition are a table: `a -> b, c / a -> d`.
            let isTable = hasArrowAfterNodes && graph.hasRepetitions
            return !isTable
        }

        // 6. Lists, if the names may well be nodes: `ams: fra, lon`.
        let hasColonOrArrow = keyed.hasColonAfterNodes || hasArrowAfterNodes
        if hasColonOrArrow && isPlausibleGraph(keyed, graph: graph) { return true }

        // 7. Otherwise a table. But edge lists have no colons after nodes, so `port: 80` is
        //    refused.
        if keyed.hasColonAfterNodes { throw refusal(of: graph.lists) }
        return false
    }

    private static func hasLinkSection(_ lists: [NeighborList]) -> Bool {
        lists.contains { ["edges", "links"].contains($0.node.lowercased()) }
    }

    /// Returns true if the lists link numbers only to numbers and words only to words, have plain
    /// names as neighbours, and form one connected graph. Settings such as `port: 80` must not
    /// become nodes.
    private static func isPlausibleGraph(_ keyed: KeyedLists, graph: NeighborListGraph) -> Bool {
        let areNamesAlike = graph.lists.allSatisfy { list in
            list.neighbors.allSatisfy { $0.name.looksLikeNumber == list.node.looksLikeNumber }
        }
        let isPlain = !keyed.hasNestedKeys && !keyed.hasChainedArrows && !graph.hasRepetitions
        return areNamesAlike && isPlain && graph.isWeaklyConnected
    }

    /// Returns an error such as `'host' lists 'localhost', which has no list and may be no node`.
    private static func refusal(of lists: [NeighborList]) -> GraphFileError {
        let advice = "write each node with only its neighbours, as in 'a: b, c'"
        let nodes = Set(lists.map(\.node))
        // Text that is too long for a name has no list, and is not even looked up.
        let hasList = { (name: String) in
            name.utf8.count <= GraphBuilder.maximumNameLength && nodes.contains(name)
        }

        for list in lists {
            guard let unlisted = list.neighbors.first(where: { !hasList($0.name) }) else {
                continue
            }
            return GraphFileError(
                "\(list.node.quotedExcerpt) lists \(unlisted.name.quotedExcerpt), which has no "
                    + "list and may be no node: \(advice)",
                line: list.line)
        }
        return GraphFileError("expected neighbours after a colon: \(advice)", line: lists[0].line)
    }
}

// MARK: - Matrices

/// The search for an adjacency matrix in the rows of a graph file.
///
/// Three links with weights are a square table too. So a matrix is only *evident* if its rows
/// cannot well be anything else, or if the user has named the format.
extension RowFileParser {
    func evidentMatrix(in rows: [TableRow]) -> AdjacencyMatrix? {
        guard allows(.matrix), let matrix = AdjacencyMatrix(in: rows) else { return nil }
        return matrix.isUnambiguous || givenFormat == .matrix ? matrix : nil
    }

    /// Splits the file again, at white space, and returns the matrix in it. This is for `rows` that
    /// were split at commas or bars which do not separate entries: `0,5 0,5`, `[1,] 0 1`,
    /// `a | 0 1`.
    func evidentMatrix(withSpaces rows: [TableRow]) -> AdjacencyMatrix? {
        let isSplitAtWhiteSpace = rows[0].separator == nil
        guard !isSplitAtWhiteSpace, rows.count <= AdjacencyMatrix.rowLimit else { return nil }

        let withoutBars = bytes.map { $0.ascii == "|" ? UInt8(ascii: " ") : $0 }
        var reader = TableReader(edgeList: withoutBars)
        reader.separateAtWhiteSpace()
        guard let spacedRows = try? reader.graphRows() else { return nil }
        return evidentMatrix(in: spacedRows)
    }

    /// Returns false if the square shape may be chance: two links, or three links with weights,
    /// are square too.
    static func isMoreThanSmallEdgeList(_ matrix: AdjacencyMatrix) -> Bool {
        matrix.nodeCount > 3 || (matrix.nodeCount == 3 && !matrix.couldBeEdgeList)
    }
}
