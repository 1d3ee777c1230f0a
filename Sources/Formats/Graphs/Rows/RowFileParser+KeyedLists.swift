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
        guard bytes.first?.ascii == "{" else { return BracketedRows.rows(in: bytes) != nil }

        let firstAfterBrace = bytes.dropFirst().first { $0 > UInt8(ascii: " ") }
        let hasJSONKey = firstAfterBrace?.ascii == "\""
        guard let keyed = try? KeyedLists(bytes) else { return !hasJSONKey }

        let graph = NeighborListGraph(keyed.lists)
        if graph.hasListForEveryNode && graph.linkCount > 0 { return true }

        let sectionsOfJSON = ["nodes", "links", "edges", "body"]
        return !hasJSONKey && !keyed.lists.contains { sectionsOfJSON.contains($0.node) }
    }

    /// Returns true if `keyed`, whose best reading is `graph`, are neighbour lists, and false if
    /// the file should be read as a table instead. The first rule that applies decides:
    ///
    /// 1. Each link is listed at both ends, and some node has several neighbours: lists.
    /// 2. The lines may be links with arrows, or one of the keys is `edges` or `links`: a table.
    /// 3. No line chains arrows, and every neighbour has a list or the names are consecutive:
    ///    lists, but a table if lines with arrows repeat a node.
    /// 4. The lines have a colon or an arrow, and form a plausible graph: lists.
    ///
    /// Otherwise, lines with colons are an error, because no edge list looks like that.
    static func areNeighborLists(
        _ keyed: KeyedLists, graph: NeighborListGraph
    ) throws(GraphFileError) -> Bool {
        if graph.isSymmetric && graph.maximumDegree > 1 && !graph.hasRepetitions { return true }

        let mayBePaths = keyed.hasChainedArrows && !keyed.hasColonAfterNodes
        guard keyed.hasListNotation, !mayBePaths, !hasLinkSection(graph.lists) else { return false }

        let hasArrowAfterNodes = keyed.direction != .inferredFromConnectivity
        let areAllNodes =
            (graph.hasListForEveryNode && graph.linkCount > 0) || graph.hasConsecutiveNames
        if areAllNodes && !keyed.hasChainedArrows {
            return !(hasArrowAfterNodes && graph.hasRepetitions)
        }

        let hasColonOrArrow = keyed.hasColonAfterNodes || hasArrowAfterNodes
        if hasColonOrArrow && isPlausibleGraph(keyed, graph: graph) { return true }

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
