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
    /// The keys of the two ends that are tried after `sourceKeys` and `targetKeys`, in order.
    private static let otherEndKeys = [
        (["u"], ["v"]), (["v"], ["w"]), (["a"], ["b"]), (["node1"], ["node2"]),
        (sourceKeys, ["destination"]),
    ]
    /// The keys that identify a link or its ends, and so are not attributes.
    static let linkIdentityKeys = sourceKeys + targetKeys + ["id", "key", "u", "v"]

    /// Reads nodes and the links between them. `nodeNames` are the keys of the nodes, if the nodes
    /// are the members of an object.
    mutating func readNodeLinkGraph(
        nodes: [Element], nodeNames: [String]?, links: [Element], isYUpwards: Bool
    ) throws(GraphFileError) {
        // The ends come first, because they tell which nodes are frames and which key is the id.
        let ends = try allEnds(of: links)

        if let nodeNames {
            try readNodes(nodes, names: nodeNames, isYUpwards: isYUpwards)
        } else {
            let linkedNames = Set(ends.compactMap(\.nodeNameWithinLimit))
            let realNodes = removingFrames(from: nodes, linkedNames: linkedNames)
            let ids = Self.customIDs(of: realNodes, ends: ends, linkedNames: linkedNames)
            try readNodes(realNodes, names: ids, isYUpwards: isYUpwards)
        }

        let endNodes = try resolveEnds(ends)
        for (index, link) in links.enumerated() {
            let source = endNodes[2 * index]
            let target = endNodes[2 * index + 1]
            try builder.addLink(source, target, isDirected: isOneWay(link))

            // An array has its weight or its attributes after the ends: ["a", "b", 1.5].
            let attributes = link.isArray ? link.children.dropFirst(2).first : link
            if let attributes { setLinkAttributes(from: attributes) }
        }
    }

    // MARK: Links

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
        // After a simulation, d3 has replaced the ids with the nodes themselves.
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
    private func isOneWay(_ link: Element) -> Bool {
        if let isOneWay = link["directed"]?.booleanValue { return isOneWay }
        if let isTwoWay = link["undirected", "bidirectional"]?.booleanValue { return !isTwoWay }
        return isDirected ?? false
    }

    /// Returns the node at each end, by the first rule that applies:
    ///
    /// 1. Every end is the name of a listed node: those nodes.
    /// 2. Every end is the index of a listed node: those nodes.
    /// 3. There are listed nodes, but no end names any of them: an error.
    /// 4. The ends are names, and a name that is not listed adds a node.
    private mutating func resolveEnds(_ ends: [Element]) throws(GraphFileError) -> [Int] {
        let listedCount = builder.nodeNames.count
        let listedNodes = ends.map { $0.nodeName.flatMap(builder.existingNode) }
        // Without a list of nodes, it is normal that the links introduce them.
        let firstUnlisted = listedCount > 0 ? listedNodes.firstIndex(of: nil) : nil

        if let firstUnlisted {
            let indices = ends.compactMap(\.value.integer)
            var wrongEnd = ends[firstUnlisted]
            if indices.count == ends.count {
                let outOfRange = indices.firstIndex { !(0..<listedCount).contains($0) }
                guard let outOfRange else { return indices }
                wrongEnd = ends[outOfRange]
            }

            let namesNoNode = listedNodes.allSatisfy { $0 == nil }
            if namesNoNode, let name = wrongEnd.nodeName {
                throw makeError(
                    "a link names \(name.quotedExcerpt), which is neither the 'id' nor "
                        + "the index of a node, and no link names an 'id'", at: wrongEnd)
            }
        }

        var nodes: [Int] = []
        for (end, listed) in zip(ends, listedNodes) {
            let node = if let listed { listed } else { try findOrAddNode(end.nodeName, at: end) }
            nodes.append(node)
        }
        if let firstUnlisted { warnOfUnlistedNodes(after: listedCount, at: ends[firstUnlisted]) }
        return nodes
    }

    // MARK: Nodes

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
        builder.warnings.append(
            .unlinkedGroups(nodes.count - realNodes.count, line: line(of: firstFrame)))
        return realNodes
    }

    /// The number of the first node's keys that `customIDs` tries.
    private static var maximumIDCandidateCount: Int { 30 }
    /// The number of characters to which `customIDs` cuts a key.
    private static var maximumIDKeyLength: Int { 40 }

    /// Returns the ids of the nodes if they are under a key of the program's own, such as `node_id`
    /// or `mac`; nil if they are not:
    ///
    ///     {"nodes": [{"mac": "a"}, {"mac": "b"}], "links": [{"src": "a", "dst": "b"}]}
    ///
    /// The key must have a different value for each node. Among such keys, the winner has the most
    /// values in `linkedNames`, which are the names in `ends`.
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
            guard Set(ids).count == nodes.count, matchCount > bestMatchCount else { continue }

            // A number such as d3's `group` may match an index by chance.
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

    /// Adds nodes with their labels and positions. An entry is a name, such as `"a"`, or an object,
    /// such as `{"id": "a", "x": 1, "y": 2}`. If there are `names`, they override the entries' own.
    mutating func readNodes(
        _ entries: [Element], names: [String]?, isYUpwards: Bool = false
    ) throws(GraphFileError) {
        // Without an id, d3 refers to nodes by index, and their titles may repeat.
        let titles = entries.compactMap { $0["name", "label"]?.nodeNameWithinLimit }
        let areTitlesUnique = Set(titles).count == entries.count && !titles.contains("")

        func ownName(of entry: Element, at index: Int) -> String? {
            guard entry.isObject else { return entry.nodeName }
            let id = entry["id", "key"] ?? entry.fields["id"]
            if let name = id?.nodeName { return name }
            return areTitlesUnique ? titles[index] : "\(index)"
        }

        for (index, entry) in entries.enumerated() {
            let name = names?[index] ?? ownName(of: entry, at: index)
            let node = try findOrAddNode(name, at: entry)
            guard node == index else {
                throw makeError(
                    "two nodes are called \((name ?? "").quotedExcerpt): rename one", at: entry)
            }
            setNodeAttributes(node, from: entry, isYUpwards: isYUpwards)
        }
    }

    /// Sets the label and the position of a node from an entry such as
    /// `{"label": "Bern", "location": {"latitude": 47, "longitude": 7}}` or `{"pos": [1, 2]}`.
    mutating func setNodeAttributes(_ node: Int, from entry: Element, isYUpwards: Bool) {
        guard entry.isObject else { return }
        let fields = entry.fields

        let labelKeys = ["label", "name", "hostname"]
        if let label = entry[labelKeys]?.nodeName ?? fields[labelKeys]?.nodeName {
            builder.setLabel(label, of: node)
        }

        // A later object overrides the coordinates of an earlier object.
        var attributes = NodeAttributes()
        let position = entry["pos", "position"]
        for object in [fields, entry, entry["location", "coordinates"], position] {
            for member in object?.scalarMembers ?? [] {
                attributes.set(member.key, to: member.text)
            }
        }
        if !isYUpwards { attributes.y?.negate() }
        if let position, position.isArray {
            attributes.coordinates = position.children.prefix(2).compactMap(\.number)
        }
        attributes.applyPosition(node, in: &builder)
    }

    /// Adds the nodes that a graph only counts, such as node 2 in `{"n": 3, "edges": [[0, 1]]}`.
    /// Their names are known only if the nodes are numbered from 0 or 1; otherwise it warns.
    mutating func addUnlinkedNodes(upTo count: Element) throws(GraphFileError) {
        let namedCount = builder.nodeNames.count
        guard let total = count.value.integer, total > namedCount else { return }

        let numbers = builder.nodeNames.compactMap { Int($0) }
        let firstNumber = (numbers.isEmpty || numbers.contains(0)) ? 0 : 1
        let areNumbered =
            numbers.count == namedCount
            && numbers.allSatisfy { $0 >= firstNumber && $0 - firstNumber < total }
        guard areNumbered else {
            let problem = "the graph has \(total) nodes, but only \(namedCount) are named"
            builder.warnings.append(makeError(problem, at: count))
            return
        }

        for index in 0..<total { _ = try findOrAddNode("\(firstNumber + index)", at: count) }
    }
}

extension JSONElement {
    /// The object with a node's attributes: a member such as `data`, or else the entry itself.
    fileprivate var fields: JSONElement {
        guard let nested = self["data", "attributes", "properties"], nested.isObject else {
            return self
        }
        return nested
    }
}
