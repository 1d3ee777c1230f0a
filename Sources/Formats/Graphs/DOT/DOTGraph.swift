/// The nodes, edges and subgraphs that the statements of a DOT file create, by Graphviz's rules.
///
/// A node or an edge gets the default attributes of the subgraph in which it is created. A subgraph
/// can be opened again in the same parent, and then has its earlier members and defaults. So in
/// `digraph { subgraph s { a } x -> subgraph s { b } }`, `x` has edges to both `a` and `b`.
///
/// A *mention* is one occurrence of a node's name in the file. The members of a subgraph are ranges
/// of mentions, which also cover the subgraphs inside it.
///
/// A short statement can apply to many nodes or edges, through subgraphs and defaults. So the graph
/// counts its *work*, in units such as one attribute or member copied, and throws at a limit.
///
/// Nodes go into `builder` at once. Their attributes and the edges wait until `finish()`, because
/// later statements can change them.
struct DOTGraph {
    typealias Token = DOTScanner.Token
    typealias Attributes = [String: Token]

    /// One side of an edge statement, such as `a, b` or `{ c d }` in `a, b -- { c d }`.
    enum End {
        /// A range of `mentions`.
        case nodes(Range<Int>)
        /// An index of `subgraphs`.
        case subgraph(Int)
    }

    private struct Node {
        /// The name at its first mention, with its escapes.
        let spelling: String
        var attributes: Attributes
    }

    private struct Edge {
        let source: Int
        let target: Int
        var attributes: Attributes
    }

    /// The identity of an edge that a later statement can change, as the second statement does in
    /// `a -- b [key=x]; a -- b [key=x, delay=5]`.
    private struct EdgeKey: Hashable {
        let source: Int
        let target: Int
        /// The attribute `key`; empty in a strict graph, which has one edge for each pair of nodes.
        let name: [UInt8]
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

    private struct SubgraphKey: Hashable {
        /// The index in `subgraphs` of the subgraph around it.
        let parent: Int
        let name: [UInt8]
    }

    /// A subgraph whose closing brace is still to come.
    private struct Scope {
        let subgraph: Int
        /// The number of mentions before its opening brace.
        let firstMention: Int
        /// Its own defaults, on top of those around it.
        var defaults: Defaults
    }

    private static var maximumWork: Int { 4 * GraphBuilder.maximumLinkCount }
    /// The number of bytes of a node's attribute values that count as one unit of work.
    private static var bytesPerUnitOfWork: Int { 4 }
    /// The number of bytes of the attribute `key` that identify an edge.
    private static var maximumEdgeNameLength: Int { 100 }

    var name = ""
    var isDirected = false
    /// True if a second edge between two nodes only changes the attributes of the first.
    var isStrict = false
    var builder = GraphBuilder()
    /// True if two names differ only in their escapes, as `"a\\b"` and `"a\b"` do, and so have
    /// become one node. The parser then reads the file again with `keepsEscapes`.
    private(set) var hasMergedNames = false
    /// The node of each mention, in the order of the file.
    private(set) var mentions: [Int] = []

    private let keepsEscapes: Bool
    /// The nodes, with the same indices as in `builder`.
    private var nodes: [Node] = []
    private var edges: [Edge] = []
    private var edgeIndices: [EdgeKey: Int] = [:]

    /// The first is the graph itself.
    private var subgraphs = [Subgraph()]
    private var subgraphIndices: [SubgraphKey: Int] = [:]
    /// The newest subgraph with each name, in any parent.
    private var newestSubgraphs: [[UInt8]: Int] = [:]
    /// The innermost open subgraph.
    private var scope = Scope(subgraph: 0, firstMention: 0, defaults: Defaults())
    private var outerScopes: [Scope] = []

    private var work = 0

    /// With `keepsEscapes`, nodes have their names as they are written.
    init(keepsEscapes: Bool) { self.keepsEscapes = keepsEscapes }

    /// The number of open subgraphs.
    var depth: Int { outerScopes.count }

    private mutating func countWork(_ amount: Int) throws(GraphFileError) {
        work += amount
        if work > Self.maximumWork {
            throw GraphFileError(
                "the subgraphs and default attributes apply to too many nodes and links",
                line: builder.line)
        }
    }

    /// Returns `attributes` with `changes` on top of them.
    private mutating func applying(
        _ changes: Attributes, to attributes: Attributes
    ) throws(GraphFileError) -> Attributes {
        guard !changes.isEmpty else { return attributes }
        try countWork(attributes.count + changes.count)
        return attributes.merging(changes) { _, new in new }
    }

    // MARK: Subgraphs

    /// Returns the subgraph called `name` in the open subgraph, adding it if it is new or unnamed.
    mutating func findOrAddSubgraph(named name: String?) -> Int {
        let newIndex = subgraphs.count
        if let name {
            let key = SubgraphKey(parent: scope.subgraph, name: Array(name.utf8))
            if let index = subgraphIndices[key] { return index }
            subgraphIndices[key] = newIndex
            newestSubgraphs[key.name] = newIndex
        }
        subgraphs.append(Subgraph())
        return newIndex
    }

    /// Returns the subgraph that a name without braces refers to, as in `x -> subgraph s`, which
    /// early versions of DOT allowed. That is the newest subgraph called `name` in any parent, or
    /// else a new, empty one.
    mutating func earlierSubgraph(named name: String) -> Int {
        newestSubgraphs[Array(name.utf8)] ?? findOrAddSubgraph(named: name)
    }

    mutating func openSubgraph(_ subgraph: Int) throws(GraphFileError) {
        let ownDefaults = subgraphs[subgraph].defaults
        let defaults = Defaults(
            node: try applying(ownDefaults.node, to: scope.defaults.node),
            edge: try applying(ownDefaults.edge, to: scope.defaults.edge))

        outerScopes.append(scope)
        scope = Scope(subgraph: subgraph, firstMention: mentions.count, defaults: defaults)
    }

    mutating func closeSubgraph() {
        let newMembers = scope.firstMention..<mentions.count
        if !newMembers.isEmpty { subgraphs[scope.subgraph].members.append(newMembers) }
        scope = outerScopes.removeLast()
    }

    /// Applies a statement such as `node [shape=record]`.
    mutating func setNodeDefaults(_ attributes: Attributes) throws(GraphFileError) {
        try setDefaults(Self.relevantToNodes(attributes), of: \.node)
    }

    /// Applies a statement such as `edge [dir=both]`.
    mutating func setEdgeDefaults(_ attributes: Attributes) throws(GraphFileError) {
        try setDefaults(attributes, of: \.edge)
    }

    private mutating func setDefaults(
        _ attributes: Attributes, of kind: WritableKeyPath<Defaults, Attributes>
    ) throws(GraphFileError) {
        // The subgraph keeps them in case it is opened again.
        subgraphs[scope.subgraph].defaults[keyPath: kind].merge(attributes) { _, new in new }

        let merged = try applying(attributes, to: scope.defaults[keyPath: kind])
        scope.defaults[keyPath: kind] = merged
    }

    // MARK: Nodes

    /// Adds a node to the open subgraph, creating it if it is new.
    mutating func mentionNode(_ name: Token) throws(GraphFileError) {
        let node = try builder.findOrAddNode(keepsEscapes ? name.text : name.nodeName)
        let isNew = node == nodes.count
        if isNew { nodes.append(Node(spelling: name.text, attributes: scope.defaults.node)) }

        if nodes[node].spelling != name.text { hasMergedNames = true }
        mentions.append(node)
    }

    /// Applies a statement such as `a, b [label=hub]`, whose nodes are a range of `mentions`.
    mutating func setAttributes(
        _ attributes: Attributes, ofNodesIn range: Range<Int>
    ) throws(GraphFileError) {
        let changes = Self.relevantToNodes(attributes)
        for node in mentions[range] {
            let merged = try applying(changes, to: nodes[node].attributes)
            nodes[node].attributes = merged
        }
    }

    private static func relevantToNodes(_ attributes: Attributes) -> Attributes {
        attributes.filter { name, _ in
            ["label", "shape", "pos"].contains(name) || NodeAttributes.isCoordinate(name)
        }
    }

    // MARK: Edges

    /// Applies a statement such as `a -- { b c } -- d [delay=5]`: adds an edge from each node of
    /// one end to each node of the next.
    mutating func addEdges(between ends: [End], attributes: Attributes) throws(GraphFileError) {
        let withDefaults = try applying(attributes, to: scope.defaults.edge)
        let edgeName = edgeName(in: attributes)

        // The targets of one pass are the sources of the next. The first pass has no sources, and
        // so adds no edges.
        var sources: [Int] = []
        for end in ends {
            let targets = try members(of: end)
            let pairCount = sources.count * targets.count
            // The builder gets the links only in `finish()`, so it has not counted the earlier
            // edges either.
            try builder.checkRoom(forLinks: edges.count + pairCount)
            // Each new edge gets all the attributes, at two units of work for each.
            try countWork(2 * pairCount * withDefaults.count)

            for source in sources {
                for target in targets {
                    let edge = Edge(source: source, target: target, attributes: withDefaults)
                    if let edgeName {
                        try addOrUpdate(edge, named: edgeName, changes: attributes)
                    } else {
                        edges.append(edge)
                    }
                }
            }
            sources = targets
        }
    }

    /// Returns the name for the `EdgeKey` of a statement's edges; nil if the statement always adds
    /// new edges.
    private func edgeName(in attributes: Attributes) -> [UInt8]? {
        if isStrict { return [] }
        guard let key = attributes["key"] else { return nil }
        return Array(key.text.utf8.prefix(Self.maximumEdgeNameLength))
    }

    /// Adds `edge`, unless an earlier edge has the same ends and name. That edge then gets
    /// `changes`: the attributes of the statement itself, without the defaults.
    private mutating func addOrUpdate(
        _ edge: Edge, named name: [UInt8], changes: Attributes
    ) throws(GraphFileError) {
        // In an undirected graph, `b -- a` is the same edge as `a -- b`.
        let keepsOrder = isDirected || edge.source <= edge.target
        let key =
            keepsOrder
            ? EdgeKey(source: edge.source, target: edge.target, name: name)
            : EdgeKey(source: edge.target, target: edge.source, name: name)

        if let index = edgeIndices[key] {
            let merged = try applying(changes, to: edges[index].attributes)
            edges[index].attributes = merged
        } else {
            edgeIndices[key] = edges.count
            edges.append(edge)
        }
    }

    /// Returns the nodes of `end` without duplicates, in the order of their first mention in it.
    private mutating func members(of end: End) throws(GraphFileError) -> [Int] {
        let ranges =
            switch end {
            case .nodes(let range): [range]
            case .subgraph(let index): subgraphs[index].members
            }
        let mentionCount = ranges.reduce(0) { $0 + $1.count }
        try countWork(mentionCount)

        let members = ranges.flatMap { mentions[$0] }
        guard members.count > 1 else { return members }
        var seen: Set<Int> = []
        return members.filter { seen.insert($0).inserted }
    }

    // MARK: Result

    /// Gives the labels, positions and links to `builder`.
    mutating func finish() throws(GraphFileError) {
        builder.isDeclaredDirected = isDirected
        try finishNodes()
        for edge in edges { try addLink(for: edge) }
    }

    private mutating func finishNodes() throws(GraphFileError) {
        var firstBadPosition: Token?
        for node in nodes.indices {
            let attributes = nodes[node].attributes

            // One long `node [label=…]` is expanded again for each node, so count its bytes.
            let byteCount = attributes.values.reduce(0) { $0 + $1.text.utf8.count }
            try countWork(byteCount / Self.bytesPerUnitOfWork)

            setLabel(of: node, from: attributes)
            let hasPosition = setPosition(of: node, from: attributes)
            if !hasPosition, let position = attributes["pos"], !position.text.isEmpty {
                firstBadPosition = firstBadPosition ?? position
            }
        }

        if let firstBadPosition {
            let excerpt = firstBadPosition.text.quotedExcerpt
            let problem = "the position \(excerpt) is ignored: write it as pos=\"3,4.5\""
            builder.warnings.append(GraphFileError(problem, line: firstBadPosition.line))
        }
    }

    private mutating func setLabel(of node: Int, from attributes: Attributes) {
        guard let labelToken = attributes["label"] else { return }
        let isRecord = ["record", "Mrecord"].contains(attributes["shape"]?.text)
        let text = labelToken.displayedText(
            node: builder.nodeNames[node], graph: name, isRecord: isRecord)
        builder.setLabel(text, of: node)
    }

    /// Sets the position from attributes such as `pos="3,4.5"` or `lon=8, lat=50`. Returns false if
    /// they give none.
    private mutating func setPosition(of node: Int, from attributes: Attributes) -> Bool {
        var positionAttributes = NodeAttributes()
        for key in attributes.keys.sorted() where key != "label" {
            positionAttributes.set(key, to: attributes[key]?.text ?? "")
        }
        return positionAttributes.applyPosition(node, in: &builder)
    }

    /// Adds the link, whose direction the attribute `dir` can override, and its attributes.
    private mutating func addLink(for edge: Edge) throws(GraphFileError) {
        switch edge.attributes["dir"]?.text {
        case "forward": try builder.addLink(edge.source, edge.target, isDirected: true)
        case "back": try builder.addLink(edge.target, edge.source, isDirected: true)
        case "both", "none": try builder.addLink(edge.source, edge.target, isDirected: false)
        default: try builder.addLink(edge.source, edge.target, isDirected: isDirected)
        }

        // Leave out Graphviz's layout: `pos` is the edge's curve, and `lp` the place of its label.
        for key in edge.attributes.keys.sorted() where key != "pos" && key != "lp" {
            builder.setLinkAttribute(key, to: edge.attributes[key]?.text ?? "")
        }
    }
}
