import JSON

/// Tells a node from a part of a graph that has the same name, such as `peers` or `network`.
extension GraphJSONParser {
    /// The keys by which a wrapper or the form of a graph is recognized.
    private static let keywords =
        wrapperKeys + neighborKeys + [
            "nodes", "vertices", "links", "edges", "arcs", "matrix", "options",
        ]

    /// Returns true if `object` has a keyword among its keys, but its content shows that all keys
    /// are nodes. Each member must be a list of neighbours, and either the lists name only keys, or
    /// two of them name each other:
    ///
    ///     {"peers": {"a": {}}, "a": {}}                        true
    ///     {"links": ["a", "z"], "a": ["links"]}                true
    ///     {"peers": {"a": ["b"], "b": ["a"]}, "meta": {}}      false
    static func areKeysNodes(in object: Element) -> Bool {
        guard object[keywords] != nil, let keys = object.keys, keys.count > 1 else { return false }

        // Names are compared as bytes, because `==` is slow with many combining marks.
        var neighborsByKey: [[UInt8]: Set<[UInt8]>] = [:]
        for member in object.members {
            guard let names = neighborNames(in: member.element) else { return false }
            neighborsByKey[Array(member.key.utf8)] = Set(names.map { Array($0.utf8) })
        }

        let neighbors = neighborsByKey.values.joined()
        if !neighbors.isEmpty && neighbors.allSatisfy(neighborsByKey.keys.contains) { return true }
        return neighborsByKey.contains { key, neighbors in
            neighbors.contains { $0 != key && neighborsByKey[$0]?.contains(key) == true }
        }
    }

    /// Returns the names in a node's entry, such as `["b"]`, `[["b", 2]]`, `{"b": {"ms": 2}}` or
    /// `{"peers": ["b"]}`; nil for any other value.
    private static func neighborNames(in entry: Element) -> [String]? {
        if entry.isNull { return [] }
        if let list = neighborList(in: entry), list.isArray { return neighborNames(in: list) }
        if let keys = entry.keys { return entry.children.contains(where: \.isArray) ? nil : keys }
        guard entry.isArray else { return nil }

        var names: [String] = []
        for item in entry.children {
            let name = item.isArray ? item.children.first : item["id", "node", "name"] ?? item
            guard let text = name?.scalarText else { return nil }
            names.append(text)
        }
        return names
    }
}
