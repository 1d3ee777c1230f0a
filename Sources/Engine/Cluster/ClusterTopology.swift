/// A topology: the overlay network along which nodes forward values.
///
/// It consists of a source of links, and any number of edits (`TopologyEdit`). Its name shows both:
///
///     grid                  a built-in topology
///     small-world:4:0.1     a generator with its arguments
///     net.dot               a given graph, usually from a file
///     grid+n0-n24           the grid with one more link
///     grid=25~n7            the grid of 25 nodes, without n7
///
/// A topology only describes its links: `graph(nodeCount:)` builds them on each call. A sweep over
/// thousands of scenarios thus does not hold thousands of graphs.
///
/// An edited topology keeps its `base` and its `edits` apart, so that it has a short name, and
/// edits of links keep the base's layout. Editing a link of a running cluster is an ordinary change
/// of topology.
///
/// Although it is a class, it is immutable and compared by value.
///
/// `BuiltInTopology.swift` defines the built-in topologies. `ClusterTopology+Edits` adds and
/// examines edits, `ClusterTopology+Name` writes and looks up names, and
/// `ClusterTopology+Recognition` finds the topology that given links form.
public final class ClusterTopology: Hashable, Sendable, CustomStringConvertible {
    /// The layout in which the nodes are drawn.
    package enum Outline: Hashable, Sendable {
        /// Rows of ceil(sqrt n) nodes.
        case square
        /// One node after the other.
        case line
        case circle
        /// The first node in the middle, and all others around it.
        case star
        /// A tree that is filled level by level, with this number of children per node.
        case tree(Int)
        /// No fixed picture: the layout follows from the links, or from the graph's positions.
        case free
    }

    enum Source: Hashable, Sendable {
        case builtIn(BuiltInTopology)
        case generator(GraphGenerator, arguments: [Double])
        case graph(GivenGraph)
    }

    /// The seed of a random topology that belongs to no scenario yet.
    static let defaultSeed: UInt64 = 42

    let source: Source
    /// The changes to the links and nodes of `base`, in order.
    package let edits: [TopologyEdit]
    /// The number of nodes before the edits; nil if the links are built for a cluster of any size.
    /// It is set for a given graph, and if edits add or remove nodes.
    package let baseNodeCount: Int?
    /// The seed of a random generator. A scenario sets it to its own seed.
    let seed: UInt64
    /// The cluster sizes that the topology supports.
    public let nodeCounts: ClosedRange<Int>
    /// Entry i is the unique name that identifies node i; empty if the nodes are called `n0`,
    /// `n1` ….
    package let names: [String]
    /// The names that are shown to the user. They differ from `names` where a graph's file gives a
    /// node a unique label.
    package let nodeNames: NodeNames

    init(
        source: Source, edits: [TopologyEdit] = [], baseNodeCount: Int? = nil,
        seed: UInt64 = defaultSeed
    ) {
        self.source = source
        self.edits = edits
        self.seed = seed
        let given = source.given
        self.baseNodeCount = given?.graph.nodeCount ?? baseNodeCount

        if let count = self.baseNodeCount {
            // The size is fixed. It and the names depend only on the edits of nodes.
            var nodes = given?.graph ?? TopologyGraph(neighbors: Array(repeating: [], count: count))
            nodes.apply(edits.filter(\.changesNodes))
            nodeCounts = nodes.nodeCount...nodes.nodeCount
            names = nodes.names
            nodeNames = NodeNames(nodes.displayNames)
        } else {
            // The cluster may have any size that the source allows, but must be large enough to
            // contain every node that an edit names.
            let neededByEdits = edits.reduce(0) { max($0, $1.neededNodeCount) }
            let allowed = source.nodeCounts
            let smallest = min(max(neededByEdits, allowed.lowerBound), allowed.upperBound)
            nodeCounts = smallest...allowed.upperBound
            names = []
            nodeNames = NodeNames()
        }
    }

    /// Creates the topology of a graph with at least one node. `name` is usually a file's path.
    package convenience init(
        _ graph: TopologyGraph, name: String, metadata: GraphMetadata = .init()
    ) {
        self.init(source: .graph(GivenGraph(graph, name: name, metadata: metadata)))
    }

    public static func == (left: ClusterTopology, right: ClusterTopology) -> Bool {
        if left === right { return true }
        return left.seed == right.seed && left.baseNodeCount == right.baseNodeCount
            && left.edits == right.edits && left.source == right.source
    }

    public func hash(into hasher: inout Hasher) { hasher.combine(name) }

    /// The topology without its edits.
    package var base: ClusterTopology {
        edits.isEmpty ? self : ClusterTopology(source: source, seed: seed)
    }

    /// The graph from which the topology was created, with its name; nil for built-in and generated
    /// topologies.
    package var givenGraph: (graph: TopologyGraph, name: String)? {
        source.given.map { ($0.graph, $0.name) }
    }

    /// Facts about the graph's file, such as its format; empty without a file.
    package var metadata: GraphMetadata { source.given?.metadata ?? GraphMetadata() }

    var hasFixedSize: Bool { baseNodeCount != nil }

    /// The size of the cluster, after the edits, if the topology `hasFixedSize`; otherwise nil.
    package var requiredNodeCount: Int? { hasFixedSize ? nodeCounts.lowerBound : nil }

    /// True if the links depend on the seed.
    package var isRandom: Bool {
        if case .generator(let generator, _) = source { generator.isRandom } else { false }
    }

    package func seeded(_ seed: UInt64) -> ClusterTopology {
        guard isRandom, seed != self.seed else { return self }
        return ClusterTopology(
            source: source, edits: edits, baseNodeCount: baseNodeCount, seed: seed)
    }

    package var withDefaultSeed: ClusterTopology { seeded(Self.defaultSeed) }
}

// MARK: Source

extension ClusterTopology.Source {
    var given: GivenGraph? { if case .graph(let given) = self { given } else { nil } }

    var nodeCounts: ClosedRange<Int> {
        switch self {
        case .builtIn(let topology): topology.nodeCounts
        case .generator(let generator, let arguments): 1...generator.largestNodeCount(arguments)
        case .graph(let given): given.graph.nodeCount...given.graph.nodeCount
        }
    }

    var isUndirected: Bool {
        switch self {
        case .builtIn(let topology): topology.isUndirected
        case .generator: true
        case .graph(let given): given.isUndirected
        }
    }
}

// MARK: Links

extension ClusterTopology {
    /// Returns the graph for `nodeCount` nodes, with its names and positions. O(links).
    ///
    /// `nodeCount` is ignored if the topology has a fixed size, its `baseNodeCount`.
    package func graph(nodeCount: Int) -> TopologyGraph {
        precondition(nodeCount > 0, "a cluster needs at least one node, not \(nodeCount)")
        let count = baseNodeCount ?? nodeCount

        var graph: TopologyGraph
        switch source {
        case .builtIn(let topology):
            graph = TopologyGraph(
                neighbors: (0..<count).map { topology.neighbors(of: $0, nodeCount: count) })
        case .generator(let generator, let arguments):
            // The streams from index 0 on belong to the nodes, so the graph takes index -1.
            var random = RandomStream(seed: seed, purpose: .node, index: -1)
            graph = generator.generate(count, arguments, &random)
        case .graph(let given): graph = given.graph
        }

        graph.apply(edits)
        return graph
    }

    /// Returns the neighbour lists for `nodeCount` nodes: entry i holds the nodes that node i sends
    /// to. O(links).
    package func neighbors(nodeCount: Int) -> [[NodeID]] { graph(nodeCount: nodeCount).neighbors }

    /// Returns the nodes that node `index` of `nodeCount` sends to. This builds the whole graph
    /// unless it is an unedited built-in, so use `neighbors(nodeCount:)` for several nodes.
    package func neighbors(of index: Int, nodeCount: Int) -> [NodeID] {
        if let uneditedBuiltIn { return uneditedBuiltIn.neighbors(of: index, nodeCount: nodeCount) }
        return neighbors(nodeCount: nodeCount)[index]
    }

    /// Returns the nodes that `node` sends to in a cluster of `nodeCount` nodes.
    ///
    /// `nodeCount` must be in ``nodeCounts``, and `node` must be in the cluster. For a
    /// generated topology this builds the whole graph, with the default seed of a ``Scenario``.
    public func neighbors(of node: NodeID, nodeCount: Int) -> [NodeID] {
        precondition(nodeCounts.contains(nodeCount), "\(name) cannot have \(nodeCount) nodes")
        precondition(
            (0..<nodeCount).contains(node.index),
            "\(node) is not in a cluster of \(nodeCount) nodes")
        return neighbors(of: node.index, nodeCount: nodeCount)
    }

    /// Returns the neighbour lists in a run with this number of nodes and this seed: entry i holds
    /// the nodes that node i sends to. `nodeCount` must be in ``nodeCounts``.
    public func neighbors(nodeCount: Int, seed: UInt64) -> [[NodeID]] {
        precondition(nodeCounts.contains(nodeCount), "\(name) cannot have \(nodeCount) nodes")
        return seeded(seed).neighbors(nodeCount: nodeCount)
    }

    var uneditedBuiltIn: BuiltInTopology? {
        if case .builtIn(let topology) = source, edits.isEmpty { topology } else { nil }
    }

    /// True if neither the source nor an edit is directed, so that every link goes both ways.
    package var isUndirected: Bool { source.isUndirected && !edits.contains(where: \.isOneWay) }

    /// True if this is an unedited line, star or tree, which has exactly one path between any two
    /// nodes. Other topologies are not examined, and count as false.
    package var isTree: Bool {
        // `heap` is drawn as a tree too, but its links are directed, and form cycles.
        switch outline {
        case .line, .star, .tree: isUndirected && edits.isEmpty
        case .square, .circle, .free: false
        }
    }

    /// Returns the largest number of hops from one node to another; nil if some node cannot reach
    /// another. O(n (n + links)).
    package func diameter(nodeCount: Int) -> Int? {
        TopologyGraph(neighbors: neighbors(nodeCount: nodeCount)).hopStatistics(stepLimit: .max)?
            .diameter
    }
}

// MARK: Drawing

extension ClusterTopology {
    /// The layout of the nodes. Edits of links keep the layout of `base`. A given graph, and a
    /// topology with added or removed nodes, has a free layout.
    package var outline: Outline {
        guard !hasFixedSize else { return .free }
        return switch source {
        case .builtIn(let topology): topology.outline
        case .generator(let generator, _): generator.outline
        case .graph: .free
        }
    }

    /// True if the nodes are drawn as a tree, but the links of `base` do not form that tree. This
    /// is the case for `heap`, whose directed links also lead from the leaves back up.
    package var hasLinksOutsideTree: Bool {
        if case .tree = outline { !source.isUndirected } else { false }
    }

    /// Returns true if the link is *minor*: the topology `hasLinksOutsideTree`, and this link does
    /// not lead from a parent to its child in the drawn tree. The map shows such a link as a label
    /// instead of a line.
    package func isMinor(from source: NodeID, to destination: NodeID) -> Bool {
        guard hasLinksOutsideTree, case .tree(let arity) = outline else { return false }
        // The nodes are numbered level by level, so the first child of node i is `arity * i + 1`.
        let parent = (destination.index - 1) / arity
        return parent != source.index
    }
}
