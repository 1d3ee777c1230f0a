import JSON

/// Reads the nodes of a graph in JSON, with their names, labels and positions:
///
///     "nodes": [{"id": "a", "label": "Bern", "x": 1, "y": 2}, {"id": "b"}]
///
/// Links refer to a node by its *id*, which becomes its name, or else by its index.
extension GraphJSONParser {
    // MARK: Identifying the nodes

    /// Finds out which `entries` of an array are nodes, and which key holds their ids, and then
    /// adds them. The evidence is in `ends`, the sources and targets of all links.
    mutating func identifyAndReadNodes(
        _ entries: [Element], referredToBy ends: [Element], isYUpwards: Bool
    ) throws(GraphFileError) {
        let linkedNames = Set(ends.compactMap(\.nodeNameWithinLimit))
        let nodes = removingFrames(from: entries, linkedNames: linkedNames)
        let ids = Self.customIDs(of: nodes, ends: ends, linkedNames: linkedNames)
        try readNodes(nodes, names: ids, isYUpwards: isYUpwards)
    }

    /// Returns `nodes` without Cytoscape's frames, and warns if there are any. A frame is drawn
    /// around other nodes, and has no links: `rack` in `{"data": {"id": "a", "parent": "rack"}}`.
    private mutating func removingFrames(
        from nodes: [Element], linkedNames: Set<String>
    ) -> [Element] {
        let parentIDs = Set(nodes.compactMap { $0["data"]?["parent"]?.nodeNameWithinLimit })
        let frameIDs = parentIDs.subtracting(linkedNames)
        func isFrame(_ node: Element) -> Bool {
            frameIDs.contains(node["data"]?["id"]?.nodeNameWithinLimit ?? "")
        }

        guard !frameIDs.isEmpty, let firstFrame = nodes.first(where: isFrame) else { return nodes }
        let realNodes = nodes.filter { !isFrame($0) }
        warnOfFrames(count: nodes.count - realNodes.count, at: firstFrame)
        return realNodes
    }

    /// The most keys of a node that are tried as the key of the ids.
    static var maximumIDCandidateCount: Int { 30 }
    /// The most characters in the key of the ids.
    static var maximumIDKeyLength: Int { 40 }

    /// Returns the ids of the nodes if they are under a key of the program's own, such as `node_id`
    /// or `mac`; nil if they are not:
    ///
    ///     {"nodes": [{"mac": "a"}, {"mac": "b"}], "links": [{"src": "a", "dst": "b"}]}
    ///
    /// The candidates are `name`, `label` and the keys of the first node. A candidate must have a
    /// different value for each node. The winner is the first with the most values in
    /// `linkedNames`, which are the names in `ends`.
    ///
    /// If all `ends` could be indices, as in `{"source": 0, "target": 1}`, a number such as d3's
    /// `group` may match them by chance. The key must then sound like an id, and match all ends.
    private static func customIDs(
        of nodes: [Element], ends: [Element], linkedNames: Set<String>
    ) -> [String]? {
        guard let first = nodes.first else { return nil }
        let hasUsualID = first["id", "key"] != nil || first["data"]?["id"] != nil
        if hasUsualID { return nil }

        let couldEndsBeIndices = ends.allSatisfy { end in
            guard let index = end.value.integer else { return false }
            return nodes.indices.contains(index)
        }
        let ownKeys = (first.keys ?? []).prefix(maximumIDCandidateCount)
            .map { $0.prefix(maximumIDKeyLength).lowercased() }

        var bestIDs: [String]?
        var bestMatchCount = 0
        for key in ["name", "label"] + ownKeys {
            let ids = nodes.compactMap { $0[key]?.nodeNameWithinLimit }
            let matchCount = ids.count(where: linkedNames.contains)
            let hasEachNodeUniqueID = Set(ids).count == nodes.count
            guard hasEachNodeUniqueID, matchCount > bestMatchCount else { continue }

            if couldEndsBeIndices {
                let soundsLikeID =
                    key.hasSuffix("id") || ["name", "label", "node", "v"].contains(key)
                guard soundsLikeID, matchCount == linkedNames.count else { continue }
            }
            bestIDs = ids
            bestMatchCount = matchCount
        }
        return bestIDs
    }

    // MARK: Adding nodes

    /// Adds nodes with their labels and positions. An entry is a name, such as `"a"`, or an object,
    /// such as `{"id": "a", "x": 1}` or `{"data": {"id": "a"}}`. `names`, if given, has a name for
    /// each entry, which overrides the entry's own.
    mutating func readNodes(
        _ entries: [Element], names: [String]?, isYUpwards: Bool = false
    ) throws(GraphFileError) {
        // A node without an id is named by its *title*, the member 'name' or 'label', if every node
        // has a different title. Otherwise it is named by its index, as d3's links refer to it.
        let titles = entries.compactMap { $0["name", "label"]?.nodeNameWithinLimit }
        let areTitlesUnique = Set(titles).count == entries.count && !titles.contains("")

        func ownName(of entry: Element, at index: Int) -> String? {
            guard entry.isObject else { return entry.nodeName }
            let id = entry["id", "key"] ?? entry.attributeObject["id"]
            if let name = id?.nodeName { return name }
            return areTitlesUnique ? titles[index] : "\(index)"
        }

        for (index, entry) in entries.enumerated() {
            let name = names?[index] ?? ownName(of: entry, at: index)
            let node = try findOrAddNode(name, at: entry)
            // Nodes are numbered as they are added, so a repeated name gives an earlier number.
            let isNew = node == index
            guard isNew else {
                throw makeError(
                    "two nodes are called \((name ?? "").quotedExcerpt): rename one", at: entry)
            }
            setNodeAttributes(node, from: entry, isYUpwards: isYUpwards)
        }
    }

    /// Adds the nodes that a graph only counts, such as node 2 in `{"n": 3, "edges": [[0, 1]]}`.
    /// `count` is the value of `n`. The missing names are known only if the nodes are numbered from
    /// 0 or 1; otherwise nothing is added, with a doubt.
    mutating func addUnlinkedNodes(upTo count: Element) throws(GraphFileError) {
        let namedCount = builder.nodeNames.count
        guard let total = count.value.integer, total > namedCount else { return }

        let numbers = builder.nodeNames.compactMap { Int($0) }
        let firstNumber = (numbers.isEmpty || numbers.contains(0)) ? 0 : 1
        let areNumbered =
            numbers.count == namedCount
            && numbers.allSatisfy { $0 >= firstNumber && $0 - firstNumber < total }
        guard areNumbered else {
            doubt(
                "the graph has \(total) nodes, but names \(namedCount): list all of them", at: count
            )
            return
        }

        for index in 0..<total { _ = try findOrAddNode("\(firstNumber + index)", at: count) }
    }
}
