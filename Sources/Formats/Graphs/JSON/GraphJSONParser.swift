import JSON

/// A parser for graphs in JSON. Programs write them in many forms, which fall into three families:
///
///     {"nodes": ["a", "b"], "links": [{"source": "a", "target": "b"}]}    nodes and links
///     {"a": ["b"], "b": ["a"]}                                            lists of neighbours
///     [[0, 1], [1, 0]]                                                    rows
///
/// This file finds the graph in the document, and has the steps that change the `builder`. The
/// extension `+Forms` recognizes the form, `+Nodes` reads the nodes, and `+Links`, `+Lists` and
/// `+Rows` each read one family.
///
/// A *table* is an array of arrays. `isYUpwards` is true if the y of the nodes' positions grows
/// upwards in the file, as in networkx.
struct GraphJSONParser {
    typealias Element = JSONElement

    /// The keys under which a graph or a node has its neighbours.
    static let neighborKeys = [
        "neighbors", "neighbours", "adjacency", "adjacency_list", "adjacencylist", "adjacent",
        "adj", "peers", "connections",
    ]

    /// The keys under which a document often has its graph.
    private static let wrapperKeys = ["body", "topology", "elements", "graph", "graphs", "network"]

    private let bytes: [UInt8]
    /// The offset of the JSON value that is being read. A file may contain several.
    private var documentStart: Int
    /// The format that the user has given with `--topology-format`, if it is a format of rows.
    let rowFormat: GraphFormat?
    private(set) var builder = GraphBuilder()
    /// True or false if the file says whether the graph is directed; nil if it does not say.
    private(set) var declaredIsDirected: Bool?

    /// Parses the JSON in `bytes`, which may begin with comments.
    static func parse(
        _ bytes: [UInt8], rowFormat: GraphFormat? = nil
    ) throws(GraphFileError) -> GraphBuilder {
        // DOT's scanner is borrowed to skip the leading comments.
        var scanner = DOTScanner(bytes)
        try scanner.skipBlanks()

        var parser = GraphJSONParser(bytes: bytes, start: scanner.position, rowFormat: rowFormat)
        let document = try parser.readDocument()
        let graph = parser.findGraph(in: document)
        parser.builder.isDeclaredDirected = parser.declaredIsDirected ?? false
        if areKeysNodes(in: graph) {
            try parser.readNeighborLists(graph)
        } else {
            try parser.readGraph(graph)
        }
        return parser.builder
    }

    private init(bytes: [UInt8], start: Int, rowFormat: GraphFormat?) {
        self.bytes = bytes
        self.documentStart = start
        self.rowFormat = rowFormat
    }

    // MARK: Finding the graph

    /// Returns the only value of the file, or else the first of several values that is a topology
    /// message of Maelstrom, like the second value here:
    ///
    ///     {"body": {"type": "init"}} {"body": {"topology": {"n0": ["n1"], "n1": ["n0"]}}}
    private mutating func readDocument() throws(GraphFileError) -> Element {
        func isTopologyMessage(_ value: Element) -> Bool { value["body"]?["topology"] != nil }

        var parsed = try parseValue()
        if parsed.rest.isEmpty { return parsed.value }

        let secondValueStart = parsed.rest.startIndex
        while !isTopologyMessage(parsed.value) {
            guard !parsed.rest.isEmpty else {
                throw GraphFileError(
                    "a second JSON value begins here, and none is a topology message: keep one "
                        + "graph", line: bytes.line(at: secondValueStart))
            }
            documentStart = parsed.rest.startIndex
            parsed = try parseValue()
        }
        return parsed.value
    }

    /// Returns the value at `documentStart`, and the bytes after it.
    private func parseValue() throws(GraphFileError) -> (value: Element, rest: ArraySlice<UInt8>) {
        do {
            let (value, rest) = try JSONValue.first(in: bytes[documentStart...])
            return (Element(value: value), rest)
        } catch {
            throw GraphFileError(
                "it is not valid JSON: expected \(error.expected), found \(error.found)",
                line: bytes.line(at: documentStart + error.offset))
        }
    }

    /// Returns the graph inside any number of wrappers, such as a message, and notes the innermost
    /// direction that is declared on the way.
    private mutating func findGraph(in document: Element) -> Element {
        var current = document
        while true {
            if Self.areKeysNodes(in: current) { return current }

            declaredIsDirected = Self.declaredDirection(of: current) ?? declaredIsDirected
            let isGraph = current["links", "edges", "nodes"] != nil
            if isGraph { return current }

            if let content = Self.contentOfKnownWrapper(current) {
                current = content
                continue
            }

            // If no child is a graph either, `current` may be one of the other forms: {"a": ["b"]}.
            let graphs = Self.nodeLinkGraphs(in: current)
            guard let first = graphs.first else { return current }
            if graphs.count > 1 { builder.warnings.append(.secondGraph(line: line(of: graphs[1]))) }
            current = first
        }
    }

    /// Returns true for `{"directed": true}`, `{"options": {"directed": true}}` or
    /// `{"options": {"type": "directed"}}`; nil if `graph` declares no direction.
    private static func declaredDirection(of graph: Element) -> Bool? {
        if let isDirected = graph["directed"]?.booleanValue { return isDirected }

        guard let options = graph["options"] else { return nil }
        if let isDirected = options["directed"]?.booleanValue { return isDirected }

        // In graphology's mixed graphs, a link is directed unless it says otherwise.
        guard let type = options["type"]?.scalarText else { return nil }
        return type == "directed" || type == "mixed"
    }

    /// Returns the value under a key that usually wraps a graph: `{"topology": {"a": ["b"]}}`.
    private static func contentOfKnownWrapper(_ wrapper: Element) -> Element? {
        guard let content = wrapper[wrapperKeys] else { return nil }

        // The key may also be a node's name, as in {"network": ["a"], "a": ["network"]}.
        let mayHoldGraph =
            content.hasNestedContainer || content["nodes"] != nil || content["topology"] != nil
        return mayHoldGraph ? content : nil
    }

    /// Returns the children of `wrapper` that are graphs with links, whatever their keys are:
    /// `{"result": {"nodes": ["a", "b"], "links": [["a", "b"]]}}`.
    private static func nodeLinkGraphs(in wrapper: Element) -> [Element] {
        let candidates = wrapper.children.filter(\.isContainer)
        return candidates.filter { candidate in
            guard let links = candidate["links", "edges"] else { return false }

            if candidate["nodes", "vertices"] != nil { return true }

            // Without 'nodes', the child may be a node, as in {"a": {"links": ["b"]}}. It counts as
            // a graph only if it is the sole candidate, and its first link has two ends.
            return candidates.count == 1 && beginsWithLink(links)
        }
    }

    /// Returns true if the first item of `list` has two ends, like `["a", "b"]` or
    /// `{"source": "a", "target": "b"}`.
    static func beginsWithLink(_ list: Element) -> Bool {
        guard let first = list.children.first else { return false }
        return isLink(first)
    }

    // MARK: Errors and warnings

    private func line(of element: Element) -> Int { element.line(in: bytes, from: documentStart) }

    func makeError(_ problem: String, at element: Element) -> GraphFileError {
        GraphFileError(problem, line: line(of: element))
    }

    mutating func doubt(_ problem: String, at element: Element) {
        builder.warnings.append(.doubt(problem, line: line(of: element)))
    }

    /// Warns that links name more nodes than the `listedCount` that the file lists. `firstEnd` is
    /// the first value in a link that names an unlisted node.
    mutating func warnOfUnlistedNodes(after listedCount: Int, at firstEnd: Element) {
        let names = Array(builder.nodeNames[listedCount...])
        builder.warnings.append(.unlistedNodes(names, line: line(of: firstEnd)))
    }

    mutating func warnOfFrames(count: Int, at firstFrame: Element) {
        builder.warnings.append(.unlinkedGroups(count, line: line(of: firstFrame)))
    }

    // MARK: Adding nodes

    func isNode(_ name: String?) -> Bool {
        guard let name else { return false }
        return builder.existingNode(name) != nil
    }

    /// Returns the node called `name`, adding it if it is new. Throws if `name` is nil, which
    /// means that `element` is not a name.
    mutating func findOrAddNode(
        _ name: String?, at element: Element
    ) throws(GraphFileError) -> Int {
        guard let name else {
            throw makeError(
                "expected the name of a node, found \(element.value.summary)", at: element)
        }
        do {
            return try builder.findOrAddNode(name)
        } catch {
            throw makeError(error.problem, at: element)
        }
    }

    /// Sets the label and the position of a node from an entry such as
    /// `{"label": "Bern", "location": {"latitude": 47, "longitude": 7}}` or `{"pos": [1, 2]}`.
    mutating func setNodeAttributes(_ node: Int, from entry: Element, isYUpwards: Bool) {
        guard entry.isObject else { return }
        let attributeObject = entry.attributeObject

        let labelKeys = ["label", "name", "hostname"]
        if let label = entry[labelKeys]?.nodeName ?? attributeObject[labelKeys]?.nodeName {
            builder.setLabel(label, of: node)
        }

        // If several of these objects give the same coordinate, the last one counts.
        var attributes = NodeAttributes()
        let position = entry["pos", "position"]
        for object in [attributeObject, entry, entry["location", "coordinates"], position] {
            for member in object?.scalarMembers ?? [] {
                attributes.set(member.key, to: member.text)
            }
        }

        // In the finished graph, y grows upwards. A pair such as "pos": [1, 2] is taken as it is.
        if !isYUpwards { attributes.y?.negate() }
        if let position, position.isArray {
            attributes.coordinates = position.children.prefix(2).compactMap(\.number)
        }
        attributes.applyPosition(node, in: &builder)
    }

    // MARK: Adding links

    mutating func addLink(
        _ source: Int, _ target: Int, isDirected: Bool, attributes: Element?
    ) throws(GraphFileError) {
        try builder.addLink(source, target, isDirected: isDirected)
        if let attributes { setLinkAttributes(from: attributes) }
    }

    /// Adds a link from a list of neighbours or a matrix. It goes one way, unless the file declares
    /// the graph undirected.
    mutating func addListedLink(
        _ source: Int, _ target: Int, attributes: Element?
    ) throws(GraphFileError) {
        try addLink(source, target, isDirected: declaredIsDirected ?? true, attributes: attributes)
    }

    /// Gives the link that was added last a weight, such as `1.5`, or attributes, such as
    /// `{"rtt": 12.5}` or `{"data": {"rtt": 12.5}}`.
    private mutating func setLinkAttributes(from element: Element) {
        if let weight = element.scalarText { builder.setLinkAttribute("weight", to: weight) }

        let nested = element["data", "attributes", "properties", "metadata", "value"]
        for member in element.scalarMembers + (nested?.scalarMembers ?? []) {
            if Self.linkIdentityKeys.contains(where: member.key.equalsASCII) { continue }
            builder.setLinkAttribute(member.key, to: member.text)
        }
    }

    // MARK: Nodes that are named like keywords

    /// The keys by which a wrapper or the form of a graph is recognized.
    private static let keywords =
        wrapperKeys + neighborKeys + [
            "nodes", "vertices", "links", "edges", "arcs", "matrix", "options",
        ]

    /// Tells a node from a part of a graph that has the same name, such as `peers` or `network`.
    ///
    /// Returns true if `object` has a keyword among its keys, but its content shows that all keys
    /// are nodes. Each member must be a list of neighbours, and either the lists name only keys, or
    /// two of them name each other:
    ///
    ///     {"peers": {"a": {}}, "a": {}}                        true
    ///     {"links": ["a", "z"], "a": ["links"]}                true
    ///     {"peers": {"a": ["b"], "b": ["a"]}, "meta": {}}      false
    private static func areKeysNodes(in object: Element) -> Bool {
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

extension JSONElement {
    /// True if the value has an array or an object in it.
    var hasNestedContainer: Bool { children.contains(where: \.isContainer) }

    /// The object with a node's attributes: a member such as `data`, or else the entry itself.
    var attributeObject: JSONElement {
        guard let nested = self["data", "attributes", "properties"], nested.isObject else {
            return self
        }
        return nested
    }
}
