import JSON

/// Reads the node-link format of networkx and d3, and its relatives in Cytoscape and graphology:
///
///     {"nodes": [{"id": "a"}, {"id": "b"}], "links": [{"source": "a", "target": "b"}]}
///
/// The *ends* of a link are the two values that refer to its nodes, by name or by index.
extension GraphJSONParser {
    private struct LinkEnds {
        let source: Element
        let target: Element
    }

    private static let sourceKeys = ["source", "from", "src", "source_id", "sourceid"]
    private static let targetKeys = ["target", "to", "dst", "dest", "target_id", "targetid"]
    /// Rarer pairs of source keys and target keys, tried in order: `{"u": "a", "v": "b"}`.
    private static let otherEndKeys = [
        (["u"], ["v"]), (["v"], ["w"]), (["a"], ["b"]), (["node1"], ["node2"]),
        (sourceKeys, ["destination"]),
    ]
    /// The usual keys that identify a link or its ends. They are not read as attributes.
    static let linkIdentityKeys = sourceKeys + targetKeys + ["id", "key", "u", "v"]

    /// Reads nodes and the links between them. `nodeNames` are the keys in `"nodes": {"a": {…},
    /// "b": {…}}`; nil if the nodes are an array.
    mutating func readNodeLinkGraph(
        nodes: [Element], nodeNames: [String]?, links: [Element], isYUpwards: Bool
    ) throws(GraphFileError) {
        // The ends are read before the nodes, because they show which key of a node holds its id.
        let ends = try allEnds(of: links)

        if let nodeNames {
            try readNodes(nodes, names: nodeNames, isYUpwards: isYUpwards)
        } else {
            try identifyAndReadNodes(nodes, referredToBy: ends, isYUpwards: isYUpwards)
        }

        let endNodes = try resolveEnds(ends)
        for (index, link) in links.enumerated() {
            let source = endNodes[2 * index]
            let target = endNodes[2 * index + 1]

            // An array has its weight or its attributes after the ends: ["a", "b", 1.5].
            let attributes = link.isArray ? link.children.dropFirst(2).first : link
            try addLink(source, target, isDirected: isOneWay(link), attributes: attributes)
        }
    }

    // MARK: Reading a link

    static func isLink(_ element: Element) -> Bool { ends(of: element) != nil }

    /// Returns the ends of `["a", "b"]`, `["a", "b", 1.5]`, `{"from": "a", "to": "b"}` or
    /// `{"data": {"source": "a", "target": "b"}}`; nil if `link` is not a link.
    private static func ends(of link: Element) -> LinkEnds? {
        if link.isArray {
            let children = link.children
            guard (2...3).contains(children.count) else { return nil }
            return LinkEnds(source: children[0], target: children[1])
        }

        if let usual = ends(in: link, under: sourceKeys, and: targetKeys) { return usual }
        if let data = link["data"], let nested = ends(in: data, under: sourceKeys, and: targetKeys)
        {
            return nested
        }
        for (firstKeys, secondKeys) in otherEndKeys {
            if let other = ends(in: link, under: firstKeys, and: secondKeys) { return other }
        }
        return nil
    }

    private static func ends(
        in object: Element, under sourceKeys: [String], and targetKeys: [String]
    ) -> LinkEnds? {
        guard let source = object[sourceKeys], let target = object[targetKeys] else { return nil }
        return LinkEnds(source: source, target: target)
    }

    /// Returns the source and the target of the first link, then of the second link, and so on.
    private func allEnds(of links: [Element]) throws(GraphFileError) -> [Element] {
        // d3's force layout replaces each id with the whole node: "source": {"id": "a", "x": 1}.
        func id(in end: Element) -> Element { end["id", "index", "name"] ?? end }

        var result: [Element] = []
        for link in links {
            guard let ends = Self.ends(of: link) else { throw missingEndsError(link) }
            result.append(id(in: ends.source))
            result.append(id(in: ends.target))
        }
        return result
    }

    /// Returns an error such as `a link needs two nodes, as in …, but this one has 'x', 'y'`.
    private func missingEndsError(_ link: Element) -> GraphFileError {
        var problem = #"a link needs two nodes, as in {"source": "a", "target": "b"}"#
        if let keys = link.keys, !keys.isEmpty {
            let shownKeys = keys.prefix(6).map(\.quotedExcerpt)
            problem += ", but this one has \(shownKeys.joined(separator: ", "))"
        }
        return makeError(problem, at: link)
    }

    /// Returns the link's own direction, as in `"directed": true`, or else that of the graph.
    /// If neither declares a direction, the link goes both ways.
    private func isOneWay(_ link: Element) -> Bool {
        if let isOneWay = link["directed"]?.booleanValue { return isOneWay }
        if let isTwoWay = link["undirected", "bidirectional"]?.booleanValue { return !isTwoWay }
        return declaredIsDirected ?? false
    }

    // MARK: Finding the nodes of the ends

    /// Returns the node at each end, by the first rule that applies. A node is *listed* if the
    /// file's list of nodes has it. The examples are for `"nodes": ["a", "b"]`.
    ///
    /// 1. No node is listed, or every end names a listed node, as in `["a", "b"]`: the named nodes.
    /// 2. Every end is the index of a listed node, as in `[0, 1]`: the nodes at those indices.
    /// 3. No end names a listed node, as in `["x", "y"]`: an error.
    /// 4. Only some ends name listed nodes, as in `["a", "c"]`: the rest are added, with a doubt.
    private mutating func resolveEnds(_ ends: [Element]) throws(GraphFileError) -> [Int] {
        let listedCount = builder.nodeNames.count
        // An entry is nil if no listed node has that end as its name.
        let listedNodes = ends.map { $0.nodeName.flatMap(builder.existingNode) }

        // Rule 1.
        guard listedCount > 0, let firstUnlisted = listedNodes.firstIndex(of: nil) else {
            return try findOrAddNodes(namedBy: ends, listedNodes: listedNodes)
        }

        // Rule 2.
        let indices = ends.compactMap(\.value.integer)
        let areAllIntegers = indices.count == ends.count
        let firstOutOfRange =
            areAllIntegers ? indices.firstIndex { !(0..<listedCount).contains($0) } : nil
        if areAllIntegers && firstOutOfRange == nil { return indices }

        // Rule 3. The error quotes the first end, unless the ends look like indices: for `[0, 5]`,
        // it quotes the 5, since 0 is a valid index.
        let wrongEnd = ends[firstOutOfRange ?? 0]
        let namesNoNode = listedNodes.allSatisfy { $0 == nil }
        // An end without a `nodeName`, such as `true`, gets its own error from `findOrAddNodes`.
        if namesNoNode, let name = wrongEnd.nodeName {
            throw makeError(
                "a link names \(name.quotedExcerpt), which is neither the 'id' nor "
                    + "the index of a node, and no link names an 'id'", at: wrongEnd)
        }

        // Rule 4.
        let nodes = try findOrAddNodes(namedBy: ends, listedNodes: listedNodes)
        warnOfUnlistedNodes(after: listedCount, at: ends[firstUnlisted])
        return nodes
    }

    /// Returns the node that each end names. `listedNodes` has the nodes that are already known,
    /// and nil for each end whose node may have to be added.
    private mutating func findOrAddNodes(
        namedBy ends: [Element], listedNodes: [Int?]
    ) throws(GraphFileError) -> [Int] {
        var nodes: [Int] = []
        for (end, listed) in zip(ends, listedNodes) {
            let node = if let listed { listed } else { try findOrAddNode(end.nodeName, at: end) }
            nodes.append(node)
        }
        return nodes
    }
}
