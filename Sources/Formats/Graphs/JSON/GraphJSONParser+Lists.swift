import JSON

/// Reads lists of neighbours, as in Maelstrom's topology and in networkx's dictionaries and
/// adjacency format. Each node has an *entry*, which is either its list, or a *record* that has the
/// list among other members:
///
///     {"a": ["b"], "b": ["a"]}                                        lists
///     {"a": {"b": 1.5}, "b": {"a": 1.5}}                              lists with weights
///     [{"id": "a", "peers": ["b"]}, {"id": "b", "peers": ["a"]}]      records
extension GraphJSONParser {
    private struct Neighbor {
        /// The value at which errors are reported. In an array, it also gives the node's name.
        let element: Element
        /// The weight or the attributes of the link to the node.
        var linkAttributes: Element?
    }

    private static let formatAdvice =
        #"write {"n0": ["n1"], "n1": ["n0"]}, or an object with "nodes" and "links""#
    /// The keys under which a record, or an item in a list, has the name of its node.
    private static let idKeys = ["id", "node", "node_id", "nodeid", "name", "target", "to"]
    /// The keys under which a record has its list.
    private static let listKeys = neighborKeys + ["links", "edges"]
    /// A length that no key with a special meaning reaches.
    private static var keywordLengthLimit: Int { 20 }

    /// Returns the list in a record such as `{"id": "a", "peers": ["b"]}`; nil if there is none.
    static func neighborList(in entry: Element) -> Element? {
        guard let list = entry[listKeys], list.isContainer else {
            return nil
        }
        return list
    }

    /// Returns true if a graph's member `links` holds lists of neighbours, and not single links:
    ///
    ///     "links": {"a": ["b"], "b": ["a"]}    true: the keys are nodes
    ///     "links": {"e1": ["a", "b"]}          false: the key is the id of a link
    ///     "links": [["a", "b"]]                false: there are no keys
    static func isKeyedByNode(_ links: Element) -> Bool {
        guard let keys = links.keys, !keys.isEmpty else { return false }

        // A key that some list also mentions is probably a node. Names are compared as bytes, here
        // and by `hasSameScalars`, because `==` is slow with many combining marks.
        let entries = links.children
        let lists = entries.map { entry in
            // Both {"b": 1.5} and ["b"] mention the name b.
            entry.keys ?? entry.children.compactMap(\.nodeNameWithinLimit)
        }
        let mentionedNames = Set(lists.joined().map { Array($0.utf8) })
        let mentionedKeyCount = keys.count { mentionedNames.contains(Array($0.utf8)) }

        // If some entry, such as ["b"], cannot be a link, one mentioned key is enough.
        let couldAllBeLinks = entries.allSatisfy(isLink)
        if !couldAllBeLinks { return mentionedKeyCount > 0 }

        // Each entry could be a link whose id happens to equal a node's name. So the keys count as
        // nodes only if each is mentioned, and none would be its own neighbour:
        //
        //     {"0": [1, 2], "1": [0, 2], "2": [0, 1]}    nodes
        //     {"0": [0, 1], "1": [1, 2]}                 links, because 0 is in its own list
        guard mentionedKeyCount == keys.count else { return false }
        let someKeyListsItself = zip(keys, lists).contains { key, list in
            list.contains(where: key.hasSameScalars(as:))
        }
        return !someKeyListsItself
    }

    // MARK: Reading

    /// Reads an object or an array that has an entry for each node.
    mutating func readNeighborLists(_ graph: Element) throws(GraphFileError) {
        let entries = graph.children
        let keys = graph.keys
        let areRecords = Self.areRecords(entries, keys: keys)
        let ownNames = entries.indices.map { index in
            keys?[index] ?? entries[index][Self.idKeys]?.nodeName ?? "\(index)"
        }
        let usedNames = areRecords ? namesInLists(of: entries, unlike: ownNames) : nil
        let nodes = try addNodes(for: entries, names: usedNames ?? ownNames, areRecords: areRecords)

        // With '--topology-format neighbor-list', the user says that every key is a neighbour.
        let isDeclaredByUser = rowFormat == .neighborList
        if !areRecords && !isDeclaredByUser { try checkEntriesAreLists(in: graph) }

        // Even among records, an array is a plain list: [{"id": 0, "peers": [1]}, [0]].
        let lists = entries.map { entry in
            let isRecord = areRecords && !entry.isArray
            return isRecord ? Self.neighborList(in: entry) : entry
        }
        try addLinks(from: nodes, to: lists, warnsOfUnlisted: areRecords)
    }

    /// Returns true if the objects among `entries` are records, as in `{"a": {"peers": ["b"]}}`.
    /// `keys` is nil if the entries are in an array, where the objects are always records.
    private static func areRecords(_ entries: [Element], keys: [String]?) -> Bool {
        guard let keys else { return true }

        // If a node is itself called 'peers', that key in an entry is a neighbour, unless it has an
        // array: {"a": {"peers": {}}, "peers": {"a": 1}}. Only a short name can be such a word.
        let shortKeys = Set(keys.filter { $0.utf8.count < keywordLengthLimit })
        let keysOfNodes = shortKeys.filter { listKeys.contains($0.lowercased()) }
        return entries.contains { entry in
            guard let list = neighborList(in: entry), let index = list.path.last else {
                return false
            }
            return list.isArray || !keysOfNodes.contains(entry.keys?[index] ?? "")
        }
    }

    /// Returns the names of the `records` if their lists do not use the `ownNames`, but another
    /// member of the records, such as `name` here; otherwise nil.
    ///
    ///     [{"id": 0, "name": "a", "peers": ["b"]}, {"id": 1, "name": "b", "peers": ["a"]}]
    private func namesInLists(of records: [Element], unlike ownNames: [String]) -> [String]? {
        // Nodes that the file lists apart from the records have their names already.
        guard builder.nodeNames.isEmpty else { return nil }

        let lists = records.compactMap(Self.neighborList(in:))
        let mentioned = lists.flatMap { list in
            list.keys ?? list.children.compactMap { neighbor(in: $0).element.nodeName }
        }
        // The names are compared as bytes, which are quick to hash.
        let mentionedBytes = Set(mentioned.map { Array($0.utf8) })
        func matchCount(of names: [String]) -> Int {
            let distinct = Set(names.map { Array($0.utf8) })
            return distinct.count == records.count ? distinct.intersection(mentionedBytes).count : 0
        }

        var best: (names: [String]?, matchCount: Int) = (nil, matchCount(of: ownNames))
        for key in (records.first?.keys ?? []).prefix(Self.maximumIDCandidateCount) {
            guard best.matchCount < mentionedBytes.count else { break }
            let lowercaseKey = key.prefix(Self.maximumIDKeyLength).lowercased()
            let names = records.compactMap { $0[lowercaseKey]?.nodeNameWithinLimit }
            let count = matchCount(of: names)
            if count > best.matchCount { best = (names, count) }
        }
        return best.names
    }

    /// Returns the node of each entry, adding it if it is new.
    private mutating func addNodes(
        for entries: [Element], names: [String], areRecords: Bool
    ) throws(GraphFileError) -> [Int] {
        var nodes: [Int] = []
        var seenNodes: Set<Int> = []
        for (name, entry) in zip(names, entries) {
            let node = try findOrAddNode(name, at: entry)
            guard seenNodes.insert(node).inserted else {
                throw makeError("\(name.quotedExcerpt) has a second list: merge the two", at: entry)
            }

            // A null passes as an empty list. Go writes a nil slice that way.
            guard entry.isContainer || entry.isNull else {
                throw makeError(
                    "\(name.quotedExcerpt) is \(entry.value.summary), not a list of neighbours: "
                        + Self.formatAdvice, at: entry)
            }

            if areRecords { setNodeAttributes(node, from: entry, isYUpwards: false) }
            nodes.append(node)
        }
        return nodes
    }

    /// Links each of `nodes` to the neighbours in its list, which is an array, such as
    /// `["b", "c"]`, or an object with the neighbours as keys, such as `{"b": 1.5, "c": 2}`.
    ///
    /// A list is nil for a record that has none. A neighbour that is not a node yet is *unlisted*,
    /// and is added as a node.
    mutating func addLinks(
        from nodes: [Int], to lists: [Element?], warnsOfUnlisted: Bool
    ) throws(GraphFileError) {
        // Nodes are numbered in order, so the unlisted ones get the numbers from here on.
        let listedCount = builder.nodeNames.count

        // pandas writes a matrix as an object for each node, with a number for every node:
        // {"a": {"a": 0, "b": 1}, "b": {"a": 1, "b": 0}}. There, a 0 means that there is no link.
        let isMatrix = listedCount > 1 && lists.allSatisfy { $0?.keys?.count == listedCount }

        var firstUnlisted: Element?
        for (source, list) in zip(nodes, lists) {
            guard let list else { continue }
            let keys = list.keys
            for (index, item) in list.children.enumerated() {
                if isMatrix && item.meansNoLink { continue }

                // In {"b": 1.5}, the key is the name, and the item 1.5 describes only the link. In
                // an array, the item has the name too.
                let neighbor =
                    list.isObject
                    ? Neighbor(element: item, linkAttributes: item) : neighbor(in: item)
                let name = keys?[index] ?? neighbor.element.nodeName
                let target = try findOrAddNode(name, at: neighbor.element)

                let isUnlisted = target >= listedCount
                if isUnlisted && firstUnlisted == nil { firstUnlisted = neighbor.element }

                try addListedLink(source, target, attributes: neighbor.linkAttributes)
            }
        }

        if warnsOfUnlisted, let firstUnlisted {
            warnOfUnlistedNodes(after: listedCount, at: firstUnlisted)
        }
    }

    /// Returns the neighbour in an item of an array: `"b"`, `["b", 1.5]`, `["b", {"rtt": 2}]` or
    /// `{"id": "b", "rtt": 2}`.
    private func neighbor(in item: Element) -> Neighbor {
        if let id = item[Self.idKeys] { return Neighbor(element: id, linkAttributes: item) }

        // [0, 1] is the node 0 with the weight 1, unless some node has that pair as its name.
        if item.isArray && !isNode(item.nodeName) {
            let parts = item.children
            let isNameWithAttributes =
                parts.count == 2 && (parts[1].number != nil || parts[1].isObject)
            if isNameWithAttributes { return Neighbor(element: parts[0], linkAttributes: parts[1]) }
        }
        return Neighbor(element: item)
    }

    // MARK: Refusing other data

    /// Throws if the members of `graph`, whose keys have become nodes, hold something other than
    /// neighbours. Without this check, unrelated JSON such as `{"db": {"host": "x"}}` would be read
    /// as a graph.
    private func checkEntriesAreLists(in graph: Element) throws(GraphFileError) {
        let entries = graph.members
        let objects = entries.filter(\.element.isObject)
        // True for {"a": ["b"], "b": []}, where a list names the key `b`. False for {"db": ["x"]}.
        let someListNamesNode = entries.contains { namesSomeNode($0.element) }

        // In {"db": {"host": "x"}}, `host` is an *inner* key. Such keys must be neighbours.
        try checkInnerKeysAreNeighbors(in: objects, someListNamesNode: someListNamesNode)
        try checkNoSettingIsShared(by: objects)

        // The *outer* keys, such as `db`, must be nodes. If a list names one, all are trusted.
        if !someListNamesNode { try checkOuterKeysAreNodes(in: entries) }
    }

    private func namesSomeNode(_ list: Element) -> Bool {
        if let keys = list.keys { return keys.contains(where: isNode) }
        return list.children.contains { isNode(neighbor(in: $0).element.nodeName) }
    }

    /// Refuses a key that is not a node, such as `host` in `{"a": {"host": "x"}}`. The exception is
    /// a key with a weight or attributes, such as `c` in `{"a": {"b": 1, "c": 2}, "b": {}}`. It is
    /// a new neighbour, provided that some list names a known node, here `b`.
    private func checkInnerKeysAreNeighbors(
        in objects: [Element.Member], someListNamesNode: Bool
    ) throws(GraphFileError) {
        for object in objects {
            for member in object.element.members where !isNode(member.key) {
                let describesLink = member.element.isObject || member.element.number != nil
                if describesLink && someListNamesNode { continue }
                throw unknownKeyError(member.key, ofNode: object.key, at: member.element)
            }
        }
    }

    /// The most keys that `checkNoSettingIsShared` looks for in all objects.
    private static var maximumSettingCandidateCount: Int { 30 }

    /// Refuses a *setting*: a key that is not a node and occurs in each of several objects, such as
    /// `port` in `{"a": {"b": 1, "port": 80}, "b": {"a": 1, "port": 81}}`.
    private func checkNoSettingIsShared(by objects: [Element.Member]) throws(GraphFileError) {
        guard objects.count > 1, let first = objects.first else { return }

        let unknownKeys = (first.element.keys ?? []).filter { !isNode($0) }
        for key in unknownKeys.prefix(Self.maximumSettingCandidateCount) {
            let isInEveryObject = objects.allSatisfy { object in
                (object.element.keys ?? []).contains(where: key.hasSameScalars(as:))
            }
            if isInEveryObject { throw unknownKeyError(key, ofNode: first.key, at: first.element) }
        }
    }

    /// Refuses a key that seems to name a part of a graph, and not a node:
    ///
    ///     {"source": ["a"], "target": ["b"]}     the key is a word for a part of a graph
    ///     {"cables": [["a", "b"]]}               the list has more than strings and numbers
    private func checkOuterKeysAreNodes(in entries: [Element.Member]) throws(GraphFileError) {
        for entry in entries {
            let keyword = entry.key.prefix(Self.keywordLengthLimit).lowercased()
            let isGraphTerm = ["nodes", "vertices", "source", "from", "src"].contains(keyword)
            let hasOnlyScalars = entry.element.children.allSatisfy { $0.scalarText != nil }
            if isGraphTerm || !hasOnlyScalars {
                throw makeError(
                    "\(entry.key.quotedExcerpt) is neither a node with its neighbours nor a known "
                        + "key: \(Self.formatAdvice)", at: entry.element)
            }
        }
    }

    /// Returns an error such as `'a' has 'port', which is not among the nodes: …`.
    private func unknownKeyError(
        _ key: String, ofNode name: String, at element: Element
    ) -> GraphFileError {
        makeError(
            "\(name.quotedExcerpt) has \(key.quotedExcerpt), which is not among the nodes: put "
                + "each node's neighbours under 'neighbors', or give "
                + "'--topology-format neighbor-list' if every key is a neighbour", at: element)
    }
}
