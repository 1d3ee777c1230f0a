import JSON

/// The node-link format of networkx and d3, and its relatives in Cytoscape and graphology.
extension GraphJSONParser {
    private static let sourceKeys = ["source", "from", "src", "source_id", "sourceid"]
    private static let targetKeys = ["target", "to", "dst", "dest", "target_id", "targetid"]
    private static let otherPairs = [
        (["u"], ["v"]), (["v"], ["w"]), (["a"], ["b"]), (["node1"], ["node2"]),
        (sourceKeys, ["destination"]),
    ]
    /// The keys that identify a link or its ends, and so are no attributes.
    static let linkIdentityKeys = sourceKeys + targetKeys + ["id", "key", "u", "v"]

    /// Returns the two ends of a link; nil if `link` is none.
    static func ends(of link: Element) -> [Element]? {
        if link.isArray {
            let children = link.children
            return (2...3).contains(children.count) ? Array(children.prefix(2)) : nil
        }
        for fields in [link, link["data"]].compactMap(\.self) {
            if let source = fields[sourceKeys], let target = fields[targetKeys] {
                return [source, target]
            }
        }
        return otherPairs.lazy.map { [link[$0], link[$1]].compactMap(\.self) }.first {
            $0.count == 2
        }
    }

    /// Reads nodes and the links between them. `keys` are the names of the nodes, if they are the
    /// members of an object.
    mutating func readNodeLinkGraph(
        nodes: [Element], nodeNames keys: [String]?, links: [Element], isYUpwards: Bool
    ) throws(GraphFileError) {
        var ends: [Element] = []
        for link in links {
            guard let pair = Self.ends(of: link) else {
                let keys = link.keys?.prefix(6).map(\.quotedExcerpt).joined(separator: ", ") ?? ""
                throw makeError(
                    #"a link needs two nodes, as in {"source": "a", "target": "b"}"#
                        + (keys.isEmpty ? "" : ", but this one has \(keys)"), at: link)
            }
            // After a simulation, d3 has replaced the ids with the nodes themselves.
            ends += pair.map { $0["id", "index", "name"] ?? $0 }
        }
        let linked = Set(ends.compactMap(\.nodeNameWithinLimit))
        var nodes = nodes
        // In Cytoscape, the parent of other nodes is a frame around them.
        let groups = Set(nodes.compactMap { $0["data"]?["parent"]?.nodeNameWithinLimit })
            .subtracting(linked)
        if keys == nil, !groups.isEmpty {
            let isFrame = { (node: Element) in
                groups.contains(node["data"]?["id"]?.nodeNameWithinLimit ?? "")
            }
            if let first = nodes.first(where: isFrame) {
                builder.warnings.append(
                    .unlinkedGroups(nodes.count(where: isFrame), line: line(of: first)))
            }
            nodes.removeAll(where: isFrame)
        }
        try readNodes(
            nodes, names: keys ?? Self.otherIDs(of: nodes, for: ends), isYUpwards: isYUpwards)
        let indices = try resolveLinkEnds(ends)
        for (index, link) in links.enumerated() {
            let isOneWay =
                link["directed"]?.booleanValue ?? link["undirected", "bidirectional"]?.booleanValue
                .map(!)
                ?? isDirected
            try builder.addLink(
                indices[2 * index], indices[2 * index + 1], isDirected: isOneWay == true)
            guard link.isArray else {
                setLinkAttributes(from: link)
                continue
            }
            if let third = link.children.dropFirst(2).first { setLinkAttributes(from: third) }
        }
    }

    // MARK: Nodes

    /// Adds the nodes that have no link, if `count` is a number and the nodes are numbered.
    mutating func addNodes(upTo count: Element) throws(GraphFileError) {
        guard let total = count.value.integer, total > builder.nodeNames.count else { return }
        let numbers = builder.nodeNames.compactMap { Int($0) }
        let first = numbers.isEmpty || numbers.contains(0) ? 0 : 1
        guard numbers.count == builder.nodeNames.count,
            numbers.allSatisfy({ $0 >= first && $0 - first < total })
        else {
            let problem =
                "the graph has \(total) nodes, but only \(builder.nodeNames.count) are named"
            return builder.warnings.append(makeError(problem, at: count))
        }
        for index in 0..<total { _ = try findOrAddNode("\(first + index)", at: count) }
    }

    /// Returns the ids of the nodes if they are under a key of the program's own, such as
    /// `node_id`: the key with a different value for each node that the most `ends` name.
    private static func otherIDs(of nodes: [Element], for ends: [Element]) -> [String]? {
        guard let first = nodes.first, first["id", "key"] ?? first["data"]?["id"] == nil
        else { return nil }
        let linked = Set(ends.compactMap(\.nodeNameWithinLimit))
        let areIndices = ends.allSatisfy { $0.value.integer.map(nodes.indices.contains) ?? false }
        var best: (ids: [String], count: Int)?
        for key in ["name", "label"]
            + (first.keys ?? []).prefix(30).map({ $0.prefix(40).lowercased() })
        {
            let ids = nodes.compactMap { $0[key]?.nodeNameWithinLimit }
            let count = ids.count(where: linked.contains)
            guard Set(ids).count == nodes.count, count > best?.count ?? 0 else { continue }
            // A number such as d3's `group` may match an index by chance.
            let isID = key.hasSuffix("id") || ["name", "label", "node", "v"].contains(key)
            if !areIndices || isID && count == linked.count { best = (ids, count) }
        }
        return best?.ids
    }

    /// Adds nodes with their labels and positions. `keys` are their names, unless it is nil.
    mutating func readNodes(
        _ entries: [Element], names keys: [String]?, isYUpwards: Bool = false
    ) throws(GraphFileError) {
        // Without an id, d3 refers to nodes by index, and their names may repeat.
        let titles = entries.compactMap { $0["name", "label"]?.nodeNameWithinLimit }
        let areTitlesUnique = Set(titles).count == entries.count && !titles.contains("")
        for (index, entry) in entries.enumerated() {
            let id = keys?[index] ?? (entry["id", "key"] ?? entry.fields["id"])?.nodeName
            let fallback = areTitlesUnique ? entry["name", "label"]?.nodeName : "\(index)"
            let name = id ?? (entry.isObject ? fallback : entry.nodeName)
            guard try findOrAddNode(name, at: entry) == index else {
                throw makeError(
                    "two nodes are called \((name ?? "").quotedExcerpt): rename one", at: entry)
            }
            setNodeAttributes(index, from: entry, isYUpwards: isYUpwards)
        }
    }

    /// Sets the label and the position of a node from its entry.
    mutating func setNodeAttributes(_ node: Int, from entry: Element, isYUpwards: Bool) {
        guard entry.isObject else { return }
        let keys = ["label", "name", "hostname"]
        if let title = entry[keys]?.nodeName ?? entry.fields[keys]?.nodeName {
            builder.setLabel(title, of: node)
        }
        var attributes = NodeAttributes()
        let position = entry["pos", "position"]
        for part in [entry.fields, entry, entry["location", "coordinates"], position] {
            for (name, text) in part?.scalarMembers ?? [] { attributes.set(name, to: text) }
        }
        if !isYUpwards { attributes.y?.negate() }
        if let position, position.isArray {
            attributes.coordinates = position.children.prefix(2).compactMap(\.number)
        }
        attributes.applyPosition(node, in: &builder)
    }

    /// Returns the nodes at the ends of links, which are all names or all indices. A name that is
    /// not listed adds a node.
    mutating func resolveLinkEnds(_ ends: [Element]) throws(GraphFileError) -> [Int] {
        let count = builder.nodeNames.count
        let known = ends.map { $0.nodeName.flatMap(builder.existingNode) }
        if count > 0, let first = known.firstIndex(of: nil) {
            let indices = ends.compactMap(\.value.integer)
            let stray = indices.firstIndex { !(0..<count).contains($0) }
            if indices.count == ends.count && stray == nil { return indices }
            if known.allSatisfy({ $0 == nil }), ends[first].nodeName != nil {
                let culprit = indices.count == ends.count ? ends[stray ?? 0] : ends[first]
                throw makeError(
                    "a link names \((culprit.nodeName ?? "").quotedExcerpt), which is neither the 'id' nor "
                        + "the index of a node, and no link names an 'id'", at: culprit)
            }
        }
        var nodes: [Int] = []
        for (end, known) in zip(ends, known) {
            let node = if let known { known } else { try findOrAddNode(end.nodeName, at: end) }
            nodes.append(node)
        }
        if count > 0, let first = known.firstIndex(of: nil) {
            let names = Array(builder.nodeNames[count...])
            builder.warnings.append(.unlistedNodes(names, line: line(of: ends[first])))
        }
        return nodes
    }
}

extension JSONElement {
    /// The object with a node's attributes: a member, or the entry itself.
    fileprivate var fields: JSONElement {
        self["data", "attributes", "properties"].flatMap { $0.isObject ? $0 : nil } ?? self
    }

    /// The value as a name; nil if it is too long for one.
    var nodeNameWithinLimit: String? {
        nodeName.flatMap { $0.utf8.count > GraphBuilder.maximumNameLength ? nil : $0 }
    }
}
