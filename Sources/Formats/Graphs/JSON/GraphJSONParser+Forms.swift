import JSON

/// Recognizes the form of a graph in JSON, and passes its parts to the reader for that form.
extension GraphJSONParser {
    /// The keys under which a graph has the number of its nodes.
    private static let countKeys = [
        "n", "num_nodes", "numnodes", "n_nodes", "node_count", "nodecount", "num_vertices", "nodes",
        "vertices",
    ]

    mutating func readGraph(_ graph: Element) throws(GraphFileError) {
        let nodes = graph["nodes", "vertices"]
        let links = try findLinks(in: graph)
        // This key marks networkx's format, in which the y of the nodes' positions grows upwards.
        let isYUpwards = graph["multigraph"] != nil

        if let links, !Self.isKeyedByNode(links) {
            // {"nodes": ["a", "b"], "links": [["a", "b"]]}, but not "links": {"a": ["b"], …}
            try readNodeLinkGraph(
                nodes: nodes?.children ?? [], nodeNames: nodes?.keys, links: links.children,
                isYUpwards: isYUpwards)
            // {"n": 3, "edges": [[0, 1]]} has a third node without links.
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

        // If the graph has both keys, 'links' wins. Equal paths mean that there is only 'edges'.
        if let edges = graph["edges"], edges.path != links.path, edges.value != links.value {
            doubt("'edges' differs from 'links', which counts: delete one", at: edges)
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

        // An object such as {"from": "a", "to": "b"} is a link beyond doubt.
        guard list.isTable else { return list }

        // Rows such as [1, 2] may also be lists of neighbours, or a matrix.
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

    /// Returns true for a node of Cytoscape, such as `{"data": {"id": "a"}}`, and
    /// false if `data` has an end of a link.
    private static func isCytoscapeNode(_ entry: Element) -> Bool {
        guard let fields = entry["data"], fields.isObject else { return false }
        return !isLink(entry) && fields["source", "target"] == nil
    }
}

extension JSONElement {
    /// True for an array whose first element is an array.
    fileprivate var isTable: Bool {
        if case .array(let rows) = value, case .array = rows.first { true } else { false }
    }
}
