import JSON

/// A parser for graphs in JSON. Programs write them in many forms, which fall into three families:
///
///     {"nodes": ["a", "b"], "links": [{"source": "a", "target": "b"}]}    nodes and links
///     {"a": ["b"], "b": ["a"]}                                            lists of neighbours
///     [[0, 1], [1, 0]]                                                    rows
///
/// This file finds the graph in the document and recognizes its form. The extensions `+Links`,
/// `+Lists` and `+Rows` each read one family into `builder`.
///
/// A subscript with several keys, as in `graph["links", "edges"]`, returns the first that is there.
struct GraphJSONParser {
    typealias Element = JSONElement

    /// The keys under which a graph or a node has its neighbours.
    static let neighborKeys = [
        "neighbors", "neighbours", "adjacency", "adjacency_list", "adjacencylist", "adjacent",
        "adj", "peers", "connections",
    ]

    /// The keys under which a graph has the number of its nodes.
    private static let countKeys = [
        "n", "num_nodes", "numnodes", "n_nodes", "node_count", "nodecount", "num_vertices", "nodes",
        "vertices",
    ]

    private let bytes: [UInt8]
    /// The offset of the JSON value that is being read. A file may contain several.
    private var documentStart: Int
    /// The format that the user has given with `--topology-format`, if it is a format of rows.
    let rowFormat: GraphFormat?
    var builder = GraphBuilder()
    /// The direction that the file declares; nil if it declares none.
    private(set) var isDirected: Bool?

    /// True if a link in a list of neighbours or in a matrix goes one way, which is the default.
    var areListedLinksDirected: Bool { isDirected ?? true }

    /// Parses the JSON in `bytes`, which may begin with comments.
    static func parse(
        _ bytes: [UInt8], rowFormat: GraphFormat? = nil
    ) throws(GraphFileError) -> GraphBuilder {
        // The comments have the same forms as in DOT: `# note`, `// note` and `/* note */`.
        var scanner = DOTScanner(bytes)
        try scanner.skipBlanks()

        var parser = GraphJSONParser(bytes: bytes, start: scanner.position, rowFormat: rowFormat)
        let document = try parser.readDocument()
        let graph = parser.findGraph(in: document)
        try parser.readGraph(graph)
        return parser.builder
    }

    private init(bytes: [UInt8], start: Int, rowFormat: GraphFormat?) {
        self.bytes = bytes
        self.documentStart = start
        self.rowFormat = rowFormat
    }

    // MARK: Finding the graph

    /// Returns the only value of the file, or the first topology message among several values:
    ///
    ///     {"body": {"type": "init"}} {"body": {"topology": {"n0": ["n1"], "n1": ["n0"]}}}
    private mutating func readDocument() throws(GraphFileError) -> Element {
        var parsed = try parseValue()
        if parsed.rest.isEmpty { return parsed.value }

        let secondValueStart = parsed.rest.startIndex
        while parsed.value["body"]?["topology"] == nil {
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
            isDirected = Self.declaredDirection(of: current) ?? isDirected
            if current["links", "edges", "nodes"] != nil { return current }

            if let content = Self.contentOfKnownWrapper(current) {
                current = content
                continue
            }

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
        guard let content = wrapper["body", "topology", "elements", "graph", "graphs", "network"]
        else { return nil }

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

            // The child may also be a node, as in {"a": {"links": ["b"]}}. But a node has no
            // 'nodes', and its 'links' do not name both ends.
            if candidate["nodes", "vertices"] != nil { return true }
            return candidates.count == 1 && beginsWithLink(links)
        }
    }

    private static func beginsWithLink(_ list: Element) -> Bool {
        guard let first = list.children.first else { return false }
        return isLink(first)
    }

    // MARK: Recognizing the form

    /// Reads `graph` in the first form that it has.
    private mutating func readGraph(_ graph: Element) throws(GraphFileError) {
        builder.isDeclaredDirected = isDirected ?? false
        let nodes = graph["nodes", "vertices"]
        let links = try findLinks(in: graph)
        // Only networkx has this key, and its y grows upwards.
        let isYUpwards = graph["multigraph"] != nil

        if let links, !Self.isKeyedByNode(links) {
            // {"nodes": ["a", "b"], "links": [["a", "b"]]}
            try readNodeLinkGraph(
                nodes: nodes?.children ?? [], nodeNames: nodes?.keys, links: links.children,
                isYUpwards: isYUpwards)
            if let count = graph[Self.countKeys] { try addUnlinkedNodes(upTo: count) }
        } else if let rows = graph["matrix", "adjacency_matrix", "adjacencymatrix"], rows.isTable {
            // {"labels": ["a", "b"], "matrix": [[0, 1], [1, 0]]}
            try readRows(rows, of: nodes ?? graph["labels", "names"], as: [.matrix])
        } else if let rows = graph[Self.neighborKeys], rows.isTable {
            // {"nodes": ["a", "b"], "adjacency": [["b"], ["a"]]}
            try readRows(rows, of: nodes, as: [.neighborList, .matrix], isYUpwards: isYUpwards)
        } else if let lists = links ?? graph[Self.neighborKeys], lists.hasNestedContainer {
            // {"nodes": ["a", "b"], "edges": {"a": ["b"], "b": ["a"]}}
            if let nodes { try readNodes(nodes.children, names: nodes.keys) }
            try readNeighborLists(lists)
        } else if let nodes, nodes.hasNestedContainer {
            // {"nodes": [{"id": "a", "peers": ["b"]}, {"id": "b", "peers": ["a"]}]}
            try checkSomeNodeHasNeighbors(nodes)
            try readNeighborLists(nodes)
        } else if graph.isObject {
            // {"a": ["b"], "b": ["a"]}
            try readNeighborLists(graph)
        } else {
            try readArray(graph)
        }
    }

    /// Returns the member of `graph` that holds its links, as in `{"edges": [["a", "b"]]}`; nil if
    /// there is none.
    private mutating func findLinks(in graph: Element) throws(GraphFileError) -> Element? {
        guard let links = graph["links", "edges"] else {
            return try findArcsOrConnections(in: graph)
        }
        guard links.isContainer else {
            throw makeError("the links must be an array, not \(links.value.summary)", at: links)
        }

        if let edges = graph["edges"], edges.path != links.path, edges.value != links.value {
            builder.warnings.append(
                makeError("'edges' differs from 'links', and is ignored: delete one", at: edges))
        }
        return links
    }

    /// Returns the links in `{"connections": [["a", "b"], ["b", "c"]]}`. The key `connections` is
    /// also used for lists of neighbours, so the content must look like links.
    private mutating func findArcsOrConnections(
        in graph: Element
    ) throws(GraphFileError) -> Element? {
        guard let list = graph["arcs", "connections"], list.isArray, Self.beginsWithLink(list)
        else { return nil }
        guard list.isTable else { return list }

        let format = try detectFormat(of: list, among: Self.rowFormats)
        return format == .edgeList ? list : nil
    }

    private func checkSomeNodeHasNeighbors(_ nodes: Element) throws(GraphFileError) {
        let hasLists = nodes.children.contains { $0.isArray || Self.neighborList(in: $0) != nil }
        guard hasLists else {
            throw makeError(
                "there are 'nodes', but no 'links' or 'edges': add them, as in "
                    + #""links": [{"source": "a", "target": "b"}]"#, at: nodes)
        }
    }

    /// Reads a graph that is an array, in the first form that it has.
    private mutating func readArray(_ array: Element) throws(GraphFileError) {
        let entries = array.children
        if array.isTable {
            // [["a", "b"], ["b", "c"]]
            try readRows(array, of: nil, as: Self.rowFormats)
        } else if entries.contains(where: Self.isNodeWithNeighbors) {
            // [{"id": "a", "peers": ["b"]}, {"id": "b", "peers": ["a"]}]
            try readNeighborLists(array)
        } else {
            // [{"source": "a", "target": "b"}], or Cytoscape's nodes and links in any order.
            let nodes = entries.filter(Self.isCytoscapeNode)
            let links = entries.filter { !Self.isCytoscapeNode($0) }
            try readNodeLinkGraph(nodes: nodes, nodeNames: nil, links: links, isYUpwards: false)
        }
    }

    private static func isNodeWithNeighbors(_ entry: Element) -> Bool {
        neighborList(in: entry) != nil && !isLink(entry)
    }

    /// Returns true for `{"data": {"id": "a"}}`, and false if `data` has an end of a link.
    private static func isCytoscapeNode(_ entry: Element) -> Bool {
        guard let fields = entry["data"], fields.isObject else { return false }
        return !isLink(entry) && fields["source", "target"] == nil
    }

    // MARK: Steps that all forms share

    func line(of element: Element) -> Int { element.line(in: bytes, from: documentStart) }

    /// Returns an error in the line where `element` begins.
    func makeError(_ problem: String, at element: Element) -> GraphFileError {
        GraphFileError(problem, line: line(of: element))
    }

    /// Returns true if a node called `name` has been added.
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

    /// Warns that links have added nodes after the first `listedCount`, beginning at `firstEnd`.
    mutating func warnOfUnlistedNodes(after listedCount: Int, at firstEnd: Element) {
        let names = Array(builder.nodeNames[listedCount...])
        builder.warnings.append(.unlistedNodes(names, line: line(of: firstEnd)))
    }

    /// Gives the link that was added last a weight, such as `1.5`, or attributes, such as
    /// `{"rtt": 12.5}` or `{"data": {"rtt": 12.5}}`.
    mutating func setLinkAttributes(from element: Element) {
        if let weight = element.scalarText { builder.setLinkAttribute("weight", to: weight) }

        let nested = element["data", "attributes", "properties", "metadata", "value"]
        for member in element.scalarMembers + (nested?.scalarMembers ?? []) {
            if Self.linkIdentityKeys.contains(where: member.key.equalsASCII) { continue }
            builder.setLinkAttribute(member.key, to: member.text)
        }
    }
}

extension JSONElement {
    /// True for an array whose first element is an array.
    fileprivate var isTable: Bool {
        if case .array(let rows) = value, case .array = rows.first { true } else { false }
    }

    /// True if the value has an array or an object in it.
    fileprivate var hasNestedContainer: Bool { children.contains(where: \.isContainer) }
}
