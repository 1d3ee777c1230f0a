import JSON

/// The rules that tell *keyed lists*, which have a sign after each node, from similar text.
///
/// `a: b, c` lists the neighbours of `a`. But the same notation also fits the setting `port: 80`,
/// the single link `a -> b`, and JSON.
extension RowFileParser {
    /// Returns true if `bytes`, which begin like JSON, are lists in the notation of a programming
    /// language, such as `{0: [1], 1: [0]}` or `[(0, 1), (1, 2)]`. Returns false for JSON, with or
    /// without a mistake.
    static func isNonJSONLiteral(_ bytes: [UInt8]) -> Bool {
        if let json = try? JSONValue.first(in: bytes[...]), json.rest.isEmpty { return false }

        // [(0, 1), (1, 2)]
        guard bytes.first?.ascii == "{" else { return BracketedRows.rows(in: bytes) != nil }

        // If the text cannot be read as lists either, a first key in double quotes suggests JSON.
        let firstAfterBrace = bytes.dropFirst().first { $0 > UInt8(ascii: " ") }
        let hasJSONKey = firstAfterBrace?.ascii == "\""
        guard let keyed = try? KeyedLists(bytes) else { return !hasJSONKey }

        // {0: [1], 1: [0]} has a list for every node, which decides whatever the keys look like.
        let graph = NeighborListGraph(keyed.lists)
        if graph.hasListForEveryNode && graph.linkCount > 0 { return true }

        // A key such as `nodes` shows JSON that merely lacks its quotes.
        let sectionsOfJSON = ["nodes", "links", "edges", "body"]
        return !hasJSONKey && !keyed.lists.contains { sectionsOfJSON.contains($0.node) }
    }

    /// Returns true if `keyed`, whose best reading is `graph`, are neighbour lists, and false if
    /// the file should be read as a table instead. Throws if it is neither.
    ///
    /// The first rule that applies decides. In the examples, a slash stands for a line break.
    static func areNeighborLists(
        _ keyed: KeyedLists, graph: NeighborListGraph
    ) throws(GraphFileError) -> Bool {
        // 1. Lists, if each link is at both ends and a node has several: `a: b c / b: a / c: a`.
        if graph.isSymmetric && graph.maximumDegree > 1 && !graph.hasRepetitions { return true }

        // 2. A table, if the lines may be single links (`a -> b`) or paths (`a -> b -> c`), or if a
        // key is `edges` or `links`.
        let mayBeSingleLinks = !keyed.hasListNotation
        let mayBePaths = keyed.hasChainedArrows && !keyed.hasColonAfterNodes
        if mayBeSingleLinks || mayBePaths || hasLinkSection(graph.lists) { return false }

        // An arrow states the direction of the links. With any other sign, it has to be inferred.
        let hasArrowAfterNodes = keyed.direction != .inferredFromConnectivity

        // 3. Lists, if all names are evidently nodes: `a: b / b: c / c: a`, or `n0: n1, n2`. But
        // lines with arrows that repeat a node are a table: `a -> b, c / a -> d`.
        let areAllNodes =
            (graph.hasListForEveryNode && graph.linkCount > 0) || graph.hasConsecutiveNames
        if areAllNodes && !keyed.hasChainedArrows {
            let isTableWithArrows = hasArrowAfterNodes && graph.hasRepetitions
            return !isTableWithArrows
        }

        // 4. Lists, if the names may well be nodes: `ams: fra, lon`.
        let hasColonOrArrow = keyed.hasColonAfterNodes || hasArrowAfterNodes
        if hasColonOrArrow && isPlausibleGraph(keyed, graph: graph) { return true }

        // 5. Otherwise a table. But no edge list has colons after its nodes: `port: 80` is refused.
        if keyed.hasColonAfterNodes { throw refusal(of: graph.lists) }
        return false
    }

    private static func hasLinkSection(_ lists: [NeighborList]) -> Bool {
        lists.contains { ["edges", "links"].contains($0.node.lowercased()) }
    }

    /// Returns true if the lists are plain and connected, and link numbers only to numbers and
    /// words only to words. Settings such as `port: 80` must not become nodes.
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
        let hasList = { (name: String) in
            name.utf8.count <= GraphBuilder.maximumNameLength && nodes.contains(name)
        }

        for list in lists {
            guard let stranger = list.neighbors.first(where: { !hasList($0.name) }) else {
                continue
            }
            return GraphFileError(
                "\(list.node.quotedExcerpt) lists \(stranger.name.quotedExcerpt), which has no "
                    + "list and may be no node: \(advice)",
                line: list.line)
        }
        return GraphFileError("expected neighbours after a colon: \(advice)", line: lists[0].line)
    }
}
