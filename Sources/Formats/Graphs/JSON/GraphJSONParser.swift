import JSON

/// A parser for graphs in JSON. This file finds the form of the document, and the extensions read
/// nodes with links, lists of neighbours, and arrays of arrays.
struct GraphJSONParser {
    typealias Element = JSONElement

    /// The keys under which a graph or a node has its neighbours.
    static let neighborKeys = [
        "neighbors", "neighbours", "adjacency", "adjacency_list", "adjacencylist", "adjacent",
        "adj",
        "peers", "connections",
    ]

    /// The keys under which a graph has the number of its nodes.
    private static let countKeys = [
        "n", "num_nodes", "numnodes", "n_nodes", "node_count", "nodecount", "num_vertices", "nodes",
        "vertices",
    ]

    private let bytes: [UInt8]
    /// The offset of the document.
    private var start: Int
    /// The meaning of an array of arrays, if the user has given it.
    let rowFormat: GraphFormat?
    var builder = GraphBuilder()
    /// The direction that the file declares; nil if it declares none.
    private(set) var isDirected: Bool?

    /// Parses the JSON in `bytes`, which may begin with comments.
    static func parse(
        _ bytes: [UInt8], rowFormat: GraphFormat? = nil
    ) throws(GraphFileError) -> GraphBuilder {
        var scanner = DOTScanner(bytes)
        try scanner.skipBlanks()
        var parser = GraphJSONParser(bytes: bytes, start: scanner.position, rowFormat: rowFormat)
        try parser.read(try parser.readDocument())
        return parser.builder
    }

    private init(bytes: [UInt8], start: Int, rowFormat: GraphFormat?) {
        (self.bytes, self.start, self.rowFormat) = (bytes, start, rowFormat)
    }

    /// Returns the only value of the file, or the first topology message among several values.
    private mutating func readDocument() throws(GraphFileError) -> Element {
        var second: Int?
        while true {
            let value: JSONValue
            let rest: ArraySlice<UInt8>
            do {
                (value, rest) = try JSONValue.first(in: bytes[start...])
            } catch {
                throw GraphFileError(
                    "it is not valid JSON: expected \(error.expected), found \(error.found)",
                    line: bytes.line(at: start + error.offset))
            }
            let document = Element(value: value)
            if rest.isEmpty && second == nil || document["body"]?["topology"] != nil {
                return document
            }
            second = second ?? rest.startIndex
            guard !rest.isEmpty else {
                throw GraphFileError(
                    "a second JSON value begins here, and none is a topology message: keep one "
                        + "graph", line: bytes.line(at: second ?? 0))
            }
            start = rest.startIndex
        }
    }

    func line(of element: Element) -> Int { element.line(in: bytes, from: start) }

    /// Returns an error in the line where `element` begins.
    func makeError(_ problem: String, at element: Element) -> GraphFileError {
        GraphFileError(problem, line: line(of: element))
    }

    /// Returns the node called `name`, adding it if it is new.
    mutating func findOrAddNode(_ name: String?, at element: Element) throws(GraphFileError) -> Int
    {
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

    /// Gives the link that was added last a weight, or the members of an object as attributes.
    mutating func setLinkAttributes(from element: Element) {
        if let weight = element.scalarText { builder.setLinkAttribute("weight", to: weight) }
        let inner = element["data", "attributes", "properties", "metadata", "value"]
        for (name, text) in element.scalarMembers + (inner?.scalarMembers ?? [])
        where !Self.linkIdentityKeys.contains(where: name.equalsASCII) {
            builder.setLinkAttribute(name, to: text)
        }
    }

    // MARK: Forms

    private mutating func read(_ document: Element) throws(GraphFileError) {
        let graph = unwrap(document)
        builder.isDeclaredDirected = isDirected == true
        let nodes = graph["nodes", "vertices"]
        // Only networkx has this key, and its y grows upwards.
        let isYUpwards = graph["multigraph"] != nil
        let links = try links(in: graph)
        if let links, !Self.isKeyedByNode(links) {
            try readNodeLinkGraph(
                nodes: nodes?.children ?? [], nodeNames: nodes?.keys, links: links.children,
                isYUpwards: isYUpwards)
            if let count = graph[Self.countKeys] { try addNodes(upTo: count) }
        } else if let rows = graph["matrix", "adjacency_matrix", "adjacencymatrix"], rows.isTable {
            try readRows(rows, of: nodes ?? graph["labels", "names"], as: [.matrix])
        } else if let rows = graph[Self.neighborKeys], rows.isTable {
            try readRows(rows, of: nodes, as: [.neighborList, .matrix], isYUpwards: isYUpwards)
        } else if let lists = links ?? graph[Self.neighborKeys], lists.isCollection {
            if let nodes { try readNodes(nodes.children, names: nodes.keys) }
            try readNeighborLists(lists)
        } else if let nodes, nodes.isCollection {
            guard nodes.children.contains(where: { $0.isArray || Self.neighbors(in: $0) != nil })
            else {
                throw makeError(
                    "there are 'nodes', but no 'links' or 'edges': add them, as in "
                        + #""links": [{"source": "a", "target": "b"}]"#, at: nodes)
            }
            try readNeighborLists(nodes)
        } else if graph.isObject {
            try readNeighborLists(graph)
        } else {
            try readArray(graph)
        }
    }

    /// Returns the graph inside a message or another wrapper, and notes its direction.
    private mutating func unwrap(_ document: Element) -> Element {
        var graph = document
        while true {
            // In graphology's mixed graphs, a link is directed unless it says otherwise.
            let type = graph["options"]?["type"]?.scalarText
            isDirected =
                graph["directed"]?.booleanValue ?? graph["options"]?["directed"]?.booleanValue
                ?? type.map { $0 == "directed" || $0 == "mixed" } ?? isDirected
            guard graph["links", "edges", "nodes"] == nil else { return graph }
            if let inner = graph["body", "topology", "elements", "graph", "graphs", "network"],
                inner.isCollection || inner["nodes"] != nil || inner["topology"] != nil
            {
                graph = inner
                continue
            }
            // A node may have 'links' as well, but not both ends of one, nor 'nodes'.
            let parts = graph.children.filter { $0.isArray || $0.isObject }
            let inner = parts.filter { part in
                guard let links = part["links", "edges"] else { return false }
                return part["nodes", "vertices"] != nil
                    || parts.count == 1 && links.children.first.flatMap(Self.ends) != nil
            }
            guard let first = inner.first else { return graph }
            if inner.count > 1 { builder.warnings.append(.secondGraph(line: line(of: inner[1]))) }
            graph = first
        }
    }

    /// Returns the links of a graph in the node-link format; nil for any other form.
    private mutating func links(in graph: Element) throws(GraphFileError) -> Element? {
        guard let links = graph["links", "edges"] else {
            guard let others = graph["arcs", "connections"], others.isArray,
                others.children.first.flatMap(Self.ends) != nil
            else { return nil }
            guard others.isTable else { return others }
            return try detectFormat(of: others, among: Self.rowFormats) == .edgeList ? others : nil
        }
        guard links.isArray || links.isObject else {
            throw makeError("the links must be an array, not \(links.value.summary)", at: links)
        }
        if let edges = graph["edges"], edges.path != links.path, edges.value != links.value {
            builder.warnings.append(
                makeError("'edges' differs from 'links', and is ignored: delete one", at: edges))
        }
        return links
    }

    /// Reads a document that is an array: of rows, of nodes with their neighbours, of links, or of
    /// nodes and links in any order, as in Cytoscape.
    private mutating func readArray(_ array: Element) throws(GraphFileError) {
        let entries = array.children
        if array.isTable {
            try readRows(array, of: nil, as: Self.rowFormats)
        } else if entries.contains(where: {
            Self.neighbors(in: $0) != nil && Self.ends(of: $0) == nil
        }) {
            try readNeighborLists(array)
        } else {
            let isNode = { (entry: Element) in
                guard let fields = entry["data"], fields.isObject else { return false }
                return Self.ends(of: entry) == nil && fields["source", "target"] == nil
            }
            try readNodeLinkGraph(
                nodes: entries.filter(isNode), nodeNames: nil,
                links: entries.filter { !isNode($0) },
                isYUpwards: false)
        }
    }
}

extension JSONElement {
    /// True for an array whose first element is an array.
    fileprivate var isTable: Bool {
        if case .array(let rows) = value, case .array = rows.first { true } else { false }
    }

    /// True if the value has an array or an object in it.
    fileprivate var isCollection: Bool { children.contains { $0.isArray || $0.isObject } }
}
