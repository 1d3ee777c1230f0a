/// The nodes, edges and subgraphs that the statements of a DOT file create, by Graphviz's rules.
///
/// A node or an edge gets the default attributes of the subgraph in which it is created. A subgraph
/// can be opened again in the same parent, and then has its earlier members and defaults.
struct DOTGraph {
    typealias Token = DOTScanner.Token
    typealias Attributes = [String: Token]

    /// One side of an edge statement.
    enum End {
        /// A range of `mentions`.
        case nodes(Range<Int>)
        case subgraph(Int)
    }

    /// The attributes that new nodes and edges get.
    private struct Defaults {
        var node: Attributes = [:]
        var edge: Attributes = [:]
    }

    private struct Subgraph {
        /// The ranges of `mentions` inside its braces.
        var members: [Range<Int>] = []
        /// The defaults that its own statements have set.
        var defaults = Defaults()
    }

    /// A subgraph whose closing brace is still to come.
    private struct Scope {
        let subgraph: Int
        /// The number of mentions before its opening brace.
        let start: Int
        /// Its own defaults, on top of those around it.
        var defaults: Defaults
    }

    /// The identity of a named subgraph, or of an edge that can be stated again.
    private struct Key: Hashable {
        let owners: [Int]
        let name: [UInt8]
    }

    private struct Edge {
        let source: Int
        let target: Int
        var attributes: Attributes
    }

    var name = ""
    var isDirected = false
    /// True if a second edge between two nodes only changes the attributes of the first.
    var isStrict = false
    var builder = GraphBuilder()
    /// True if two names differ only in their escapes, and so have become one node.
    private(set) var hasMergedNames = false
    /// The nodes in the order in which they are named.
    private(set) var mentions: [Int] = []

    private let keepsEscapes: Bool
    private var nodes: [(spelling: String, attributes: Attributes)] = []
    private var edges: [Edge] = []
    private var edgeIndices: [Key: Int] = [:]
    private var subgraphs = [Subgraph()]
    private var subgraphIndices: [Key: Int] = [:]
    private var scope = Scope(subgraph: 0, start: 0, defaults: Defaults())
    private var outerScopes: [Scope] = []
    /// The work on members and attributes, which subgraphs and defaults multiply.
    private var work = 0

    /// Creates an empty graph. With `keepsEscapes`, nodes have their names as they are written.
    init(keepsEscapes: Bool) { self.keepsEscapes = keepsEscapes }

    /// The number of open subgraphs.
    var depth: Int { outerScopes.count }

    private mutating func spend(_ count: Int) throws(GraphFileError) {
        work += count
        guard work > 4 * GraphBuilder.maximumLinkCount else { return }
        throw GraphFileError(
            "the subgraphs and default attributes apply to too many nodes and links",
            line: builder.line)
    }

    /// Returns `attributes` with `changes` on top of them.
    private mutating func merge(
        _ attributes: Attributes, _ changes: Attributes
    ) throws(GraphFileError) -> Attributes {
        guard !changes.isEmpty else { return attributes }
        try spend(attributes.count + changes.count)
        return attributes.merging(changes) { $1 }
    }

    // MARK: Subgraphs

    /// Returns the subgraph called `name` in the open subgraph, adding it if it is new or unnamed.
    mutating func subgraph(named name: String?) -> Int {
        if let name {
            let key = Key(owners: [scope.subgraph], name: Array(name.utf8))
            if let index = subgraphIndices[key] { return index }
            subgraphIndices[key] = subgraphs.count
            subgraphIndices[Key(owners: [], name: key.name)] = subgraphs.count
        }
        subgraphs.append(Subgraph())
        return subgraphs.count - 1
    }

    /// Returns the newest subgraph called `name` anywhere, which early versions of DOT could name
    /// without braces.
    mutating func earlierSubgraph(named name: String) -> Int {
        subgraphIndices[Key(owners: [], name: Array(name.utf8))] ?? subgraph(named: name)
    }

    mutating func open(_ subgraph: Int) throws(GraphFileError) {
        let own = subgraphs[subgraph].defaults
        let defaults = Defaults(
            node: try merge(scope.defaults.node, own.node),
            edge: try merge(scope.defaults.edge, own.edge))
        outerScopes.append(scope)
        scope = Scope(subgraph: subgraph, start: mentions.count, defaults: defaults)
    }

    mutating func close() {
        if mentions.count > scope.start {
            subgraphs[scope.subgraph].members.append(scope.start..<mentions.count)
        }
        scope = outerScopes.removeLast()
    }

    mutating func setNodeDefaults(_ attributes: Attributes) throws(GraphFileError) {
        try setDefaults(Self.ofNodes(attributes), at: \.node)
    }

    mutating func setEdgeDefaults(_ attributes: Attributes) throws(GraphFileError) {
        try setDefaults(attributes, at: \.edge)
    }

    private mutating func setDefaults(
        _ attributes: Attributes, at kind: WritableKeyPath<Defaults, Attributes>
    ) throws(GraphFileError) {
        subgraphs[scope.subgraph].defaults[keyPath: kind].merge(attributes) { $1 }
        let merged = try merge(scope.defaults[keyPath: kind], attributes)
        scope.defaults[keyPath: kind] = merged
    }

    // MARK: Nodes and edges

    /// Adds a node to the open subgraph, creating it if it is new.
    mutating func mention(_ name: Token) throws(GraphFileError) {
        let node = try builder.findOrAddNode(keepsEscapes ? name.text : name.name)
        if node == nodes.count { nodes.append((name.text, scope.defaults.node)) }
        if nodes[node].spelling != name.text { hasMergedNames = true }
        mentions.append(node)
    }

    /// Changes the attributes of the nodes in a range of `mentions`.
    mutating func setAttributes(_ attributes: Attributes, of range: Range<Int>)
        throws(GraphFileError)
    {
        let attributes = Self.ofNodes(attributes)
        for node in mentions[range] {
            let merged = try merge(nodes[node].attributes, attributes)
            nodes[node].attributes = merged
        }
    }

    /// Returns the attributes that have a meaning for a node.
    private static func ofNodes(_ attributes: Attributes) -> Attributes {
        attributes.filter { name, _ in
            ["label", "shape", "pos"].contains(name) || NodeAttributes.isCoordinate(name)
        }
    }

    /// Adds an edge from each node of one end to each node of the next.
    mutating func addEdges(_ ends: [End], attributes: Attributes) throws(GraphFileError) {
        let all = try merge(scope.defaults.edge, attributes)
        let name = isStrict ? [] : attributes["key"].map { Array($0.text.utf8.prefix(100)) }
        var sources: [Int] = []
        for end in ends {
            let targets = try members(of: end)
            try builder.checkRoom(forLinks: edges.count + sources.count * targets.count)
            try spend(2 * sources.count * targets.count * all.count)
            for source in sources {
                for target in targets {
                    let edge = Edge(source: source, target: target, attributes: all)
                    if let name, let index = earlierEdge(like: edge, named: name) {
                        let merged = try merge(edges[index].attributes, attributes)
                        edges[index].attributes = merged
                    } else {
                        edges.append(edge)
                    }
                }
            }
            sources = targets
        }
    }

    /// Returns the edge with the same ends and name; nil if there is none, and `edge` comes next.
    private mutating func earlierEdge(like edge: Edge, named name: [UInt8]) -> Int? {
        let ends = [edge.source, edge.target]
        let key = Key(owners: isDirected ? ends : ends.sorted(), name: name)
        if let index = edgeIndices[key] { return index }
        edgeIndices[key] = edges.count
        return nil
    }

    private mutating func members(of end: End) throws(GraphFileError) -> [Int] {
        let ranges =
            switch end {
            case .nodes(let range): [range]
            case .subgraph(let index): subgraphs[index].members
            }
        try spend(ranges.reduce(0) { $0 + $1.count })
        let members = ranges.flatMap { mentions[$0] }
        guard members.count > 1 else { return members }
        var seen: Set<Int> = []
        return members.filter { seen.insert($0).inserted }
    }

    // MARK: Result

    /// Gives the labels, positions and links to `builder`.
    mutating func finish() throws(GraphFileError) {
        builder.isDeclaredDirected = isDirected
        var badPosition: Token?
        for (node, (_, attributes)) in nodes.enumerated() {
            // A default label counts for every node.
            try spend(attributes.values.reduce(0) { $0 + $1.text.utf8.count } / 4)
            if let label = attributes["label"] {
                let isRecord = ["record", "Mrecord"].contains(attributes["shape"]?.text)
                let text = label.label(
                    node: builder.nodeNames[node], graph: name, isRecord: isRecord)
                builder.setLabel(text, of: node)
            }
            var place = NodeAttributes()
            for name in attributes.keys.sorted() where name != "label" {
                place.set(name, to: attributes[name]?.text ?? "")
            }
            if !place.applyPosition(node, in: &builder), attributes["pos"]?.text.isEmpty == false {
                badPosition = badPosition ?? attributes["pos"]
            }
        }
        if let badPosition {
            let problem =
                "the position \(badPosition.text.quotedExcerpt) is ignored: write it as pos=\"3,4.5\""
            builder.warnings.append(GraphFileError(problem, line: badPosition.line))
        }
        for edge in edges {
            switch edge.attributes["dir"]?.text {
            case "forward": try builder.addLink(edge.source, edge.target, isDirected: true)
            case "back": try builder.addLink(edge.target, edge.source, isDirected: true)
            case "both", "none": try builder.addLink(edge.source, edge.target, isDirected: false)
            default: try builder.addLink(edge.source, edge.target, isDirected: isDirected)
            }
            // An edge's position is the spline that Graphviz has drawn.
            for name in edge.attributes.keys.sorted() where name != "pos" && name != "lp" {
                builder.setLinkAttribute(name, to: edge.attributes[name]?.text ?? "")
            }
        }
    }
}
