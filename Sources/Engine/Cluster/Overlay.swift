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
/// An overlay only describes its links: `graph(nodeCount:)` builds them on each call. A sweep over
/// thousands of scenarios thus does not hold thousands of graphs.
///
/// An edited topology keeps its `base` and its `edits` apart, so that it has a short name, and
/// edits of links keep the base's layout. Editing a link of a running cluster is an ordinary change
/// of topology.
///
/// Although it is a class, it is immutable and compared by value.
package final class Overlay: Hashable, Sendable, CustomStringConvertible {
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

    /// The origin of the links before any edit.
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
    /// The possible sizes of a cluster.
    package let nodeCounts: ClosedRange<Int>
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

    package static func == (left: Overlay, right: Overlay) -> Bool {
        if left === right { return true }
        return left.seed == right.seed && left.baseNodeCount == right.baseNodeCount
            && left.edits == right.edits && left.source == right.source
    }

    package func hash(into hasher: inout Hasher) { hasher.combine(name) }

    /// The topology without its edits.
    package var base: Overlay { edits.isEmpty ? self : Overlay(source: source, seed: seed) }

    /// The graph from which the topology was created, with its name; nil for built-in and generated
    /// topologies.
    package var givenGraph: (graph: TopologyGraph, name: String)? {
        source.given.map { ($0.graph, $0.name) }
    }

    /// Facts about the graph's file, such as its format; empty without a file.
    package var metadata: GraphMetadata { source.given?.metadata ?? GraphMetadata() }

    /// True if the topology dictates the size of the cluster.
    var hasFixedSize: Bool { baseNodeCount != nil }

    /// The size of the cluster, after the edits, if the topology `hasFixedSize`; otherwise nil.
    package var requiredNodeCount: Int? { hasFixedSize ? nodeCounts.lowerBound : nil }

    /// True if the links depend on the seed.
    package var isRandom: Bool {
        if case .generator(let generator, _) = source { generator.isRandom } else { false }
    }

    /// Returns the topology whose random links are drawn with `seed`.
    package func seeded(_ seed: UInt64) -> Overlay {
        guard isRandom, seed != self.seed else { return self }
        return Overlay(source: source, edits: edits, baseNodeCount: baseNodeCount, seed: seed)
    }

    /// The topology with `defaultSeed` in place of the seed of a scenario.
    package var withDefaultSeed: Overlay { seeded(Self.defaultSeed) }
}

// MARK: Source

extension Overlay.Source {
    /// The given graph; nil for a built-in or generated topology.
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
