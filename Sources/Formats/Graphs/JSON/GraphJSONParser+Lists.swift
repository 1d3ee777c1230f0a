import JSON

/// Lists of neighbours: Maelstrom's topology, networkx's dictionaries and adjacency format, and
/// nodes that have their neighbours among other members.
extension GraphJSONParser {
    /// A neighbour in a list, with the weight or the attributes of the link to it.
    private typealias Neighbor = (node: Element, link: Element?)

    private static let advice =
        #"write {"n0": ["n1"], "n1": ["n0"]}, or an object with "nodes" and "links""#
    private static let idKeys = ["id", "node", "node_id", "nodeid", "name", "target", "to"]

    /// Returns the member of a node's entry that holds its neighbours; nil if there is none.
    static func neighbors(in entry: Element) -> Element? {
        entry[neighborKeys + ["links", "edges"]].flatMap { $0.isArray || $0.isObject ? $0 : nil }
    }

    /// Returns true if the keys of `links` are nodes with their neighbours, and not ids of links.
    static func isKeyedByNode(_ links: Element) -> Bool {
        guard let keys = links.keys, !keys.isEmpty else { return false }
        let entries = links.children
        let lists = entries.map { $0.keys ?? $0.children.compactMap(\.nodeNameWithinLimit) }
        let named = Set(lists.joined().map { Array($0.utf8) })
        let count = keys.count { named.contains(Array($0.utf8)) }
        guard entries.allSatisfy({ ends(of: $0) != nil }) else { return count > 0 }
        return count == keys.count
            && !zip(keys, lists).contains { $1.contains(where: $0.hasSameScalars(as:)) }
    }

    /// Reads an object or an array that has a list of neighbours, or an entry with one, for each
    /// node.
    mutating func readNeighborLists(_ all: Element) throws(GraphFileError) {
        let (entries, keys) = (all.children, all.keys)
        // In a dictionary of dictionaries, a node may be called 'peers'.
        let nodeKeys = Set((keys ?? []).filter { $0.utf8.count < 20 })
        let areRecords =
            keys == nil
            || nodeKeys.isDisjoint(with: Self.neighborKeys)
                && entries.contains { Self.neighbors(in: $0) != nil }
        var (nodes, seen): ([Int], Set<Int>) = ([], [])
        for (index, entry) in entries.enumerated() {
            let name = keys?[index] ?? entry[Self.idKeys]?.nodeName ?? "\(index)"
            nodes.append(try findOrAddNode(name, at: entry))
            guard seen.insert(nodes[index]).inserted else {
                throw makeError("\(name.quotedExcerpt) has a second list: merge the two", at: entry)
            }
            // Go writes an empty list as null.
            guard entry.isArray || entry.isObject || entry.value == .null else {
                throw makeError(
                    "\(name.quotedExcerpt) is \(entry.value.summary), not a list of neighbours: "
                        + Self.advice, at: entry)
            }
            if areRecords { setNodeAttributes(nodes[index], from: entry, isYUpwards: false) }
        }
        let lists = entries.map { areRecords && !$0.isArray ? Self.neighbors(in: $0) : $0 }
        if !areRecords && rowFormat != .neighborList { try checkNames(in: all) }
        try link(nodes, to: lists, warnsOfUnlisted: areRecords)
    }

    private func unknownKey(_ key: String, in name: String, at entry: Element) -> GraphFileError {
        makeError(
            "\(name.quotedExcerpt) has \(key.quotedExcerpt), which is not among the nodes: put each node's "
                + "neighbours under 'neighbors', or give '--topology-format neighbor-list' if "
                + "every key is a neighbour", at: entry)
    }

    /// Throws if the members of `all`, whose keys have become nodes, hold something other than
    /// neighbours, such as the settings of each node.
    private func checkNames(in all: Element) throws(GraphFileError) {
        let members = Array(zip(all.keys ?? [], all.children))
        let isListed = { (name: String?) in name.flatMap(builder.existingNode) != nil }
        let objects = members.filter(\.1.isObject)
        let namesANode = members.contains { _, list in
            list.keys?.contains(where: isListed)
                ?? list.children.contains {
                    isListed(Self.neighbor($0, isListed: isListed).node.nodeName)
                }
        }
        for (name, object) in objects {
            let stranger = zip(object.keys ?? [], object.children).first { key, value in
                !isListed(key) && (!namesANode || !value.isObject && value.number == nil)
            }
            if let (key, value) = stranger {
                throw unknownKey(key, in: name, at: value)
            }
        }
        if objects.count > 1, let (name, object) = objects.first,
            let key = object.keys?.filter({ !isListed($0) }).prefix(30).first(where: { key in
                objects.allSatisfy { $0.1.keys?.contains(where: key.hasSameScalars(as:)) == true }
            })
        {
            throw unknownKey(key, in: name, at: object)
        }
        guard !namesANode else { return }
        for (name, list) in members
        where ["nodes", "vertices", "source", "from", "src"].contains(name.prefix(20).lowercased())
            || list.children.contains(where: { $0.scalarText == nil })
        {
            throw makeError(
                "\(name.quotedExcerpt) is neither a node with its neighbours nor a known key: "
                    + Self.advice, at: list)
        }
    }

    /// Returns the neighbour in an element of a list: a name, a name and a weight, or an object.
    private static func neighbor(_ element: Element, isListed: (String?) -> Bool) -> Neighbor {
        if let id = element[idKeys] { return (id, element) }
        guard element.isArray, !isListed(element.nodeName), case let pair = element.children,
            pair.count == 2, pair[1].number != nil || pair[1].isObject
        else { return (element, nil) }
        return (pair[0], pair[1])
    }

    /// Links each of `nodes` to the neighbours in its list, which is an array, or an object with
    /// the neighbours as keys.
    mutating func link(
        _ nodes: [Int], to lists: [Element?], warnsOfUnlisted: Bool
    ) throws(GraphFileError) {
        let count = builder.nodeNames.count
        // pandas writes a matrix as an object for each node, with a number for every node.
        let isMatrix = lists.allSatisfy { $0?.keys?.count == count } && count > 1
        var unlisted: Element?
        for (source, list) in zip(nodes, lists) {
            let keys = list?.keys
            for (index, child) in (list?.children ?? []).enumerated() {
                if isMatrix && Self.meansNoLink(child) { continue }
                let (end, link) =
                    keys == nil
                    ? Self.neighbor(child) { $0.flatMap(builder.existingNode) != nil }
                    : (child, child)
                let target = try findOrAddNode(keys?[index] ?? end.nodeName, at: end)
                if target >= count { unlisted = unlisted ?? end }
                try builder.addLink(source, target, isDirected: isDirected != false)
                if let link { setLinkAttributes(from: link) }
            }
        }
        guard warnsOfUnlisted, let unlisted else { return }
        let names = Array(builder.nodeNames[count...])
        builder.warnings.append(.unlistedNodes(names, line: line(of: unlisted)))
    }
}
