/// Tests for the kinds of cycles that an anti-dependency lies on, without searching for an example.
///
/// An *anti-dependency* is a `readWrite` edge: from a transaction that read a value to the
/// transaction that overwrote it. Consistency models differ in how many of them a forbidden cycle
/// may have, and in whether two may be adjacent.
extension Adjacency {
    /// The strongly connected components of the paths that have no adjacent anti-dependencies.
    struct NonadjacentComponents {
        /// The components of the graph with two vertices per node.
        fileprivate let components: Components

        /// Returns true if the anti-dependency `edge` lies on a cycle without adjacent
        /// anti-dependencies. The edge leads from a plain to a restricted vertex, so a path leads
        /// back exactly if these two are in one component.
        func hasCycleThrough(_ edge: Edge) -> Bool {
            components.component(of: Adjacency.plainVertex(of: edge.source))
                == components.component(of: Adjacency.restrictedVertex(of: edge.target))
        }
    }

    /// Returns the components for cycles without adjacent anti-dependencies, including the edges of
    /// `orderingKinds`, such as `realtime`. O(nodes + edges).
    ///
    /// They are the components of a graph with two vertices per node. The *restricted* vertex is
    /// reached by an anti-dependency and cannot be left by another. The *plain* vertex is reached
    /// by any other edge. An edge from A to B becomes:
    ///
    ///     readWrite       A plain      ──▶ B restricted
    ///     other kinds     A plain      ──▶ B plain
    ///                     A restricted ──▶ B plain
    func nonadjacentComponents(_ orderingKinds: Kinds) -> NonadjacentComponents {
        let kinds = Kinds.data.union(orderingKinds)

        var doubledEdges: [Edge] = []
        for edge in edges where kinds.contains(edge.kind) {
            func add(from source: Int32, to target: Int32) {
                doubledEdges.append(
                    Edge(source: source, target: target, kind: edge.kind, version: Edge.noVersion))
            }
            let plainSource = Self.plainVertex(of: edge.source)
            let plainTarget = Self.plainVertex(of: edge.target)
            let restrictedSource = Self.restrictedVertex(of: edge.source)
            let restrictedTarget = Self.restrictedVertex(of: edge.target)

            switch edge.kind {
            case .readWrite:
                add(from: plainSource, to: restrictedTarget)
            case .continuation:
                // This is the rest of an edge that passes through an auxiliary node, which joins
                // groups of transactions. So it neither imposes nor lifts a restriction.
                add(from: plainSource, to: plainTarget)
                add(from: restrictedSource, to: restrictedTarget)
            default:
                add(from: plainSource, to: plainTarget)
                add(from: restrictedSource, to: plainTarget)
            }
        }

        let doubledGraph = Adjacency(nodeCount: 2 * nodeCount, edges: doubledEdges)
        return NonadjacentComponents(components: doubledGraph.components(kinds))
    }

    private static func plainVertex(of node: Int32) -> Int32 { 2 * node }
    private static func restrictedVertex(of node: Int32) -> Int32 { 2 * node + 1 }

    /// Returns the anti-dependencies whose source is reachable from their target along edges of
    /// `kinds`. `order` has the strongly connected components of those edges, numbered in reverse
    /// topological order.
    func antiDependenciesOnCycles(among antiDependencies: [Edge], kinds: Kinds, order: Components)
        -> [Edge]
    {
        // Along a path, component numbers never rise. So a path back needs a target whose number is
        // at least the source's.
        let candidates =
            antiDependencies
            .filter { order.component(of: $0.source) <= order.component(of: $0.target) }
            .sorted { order.component(of: $0.target) > order.component(of: $1.target) }

        var reachability = Reachability(self, kinds: kinds, order: order)
        var found: [Edge] = []
        for start in stride(from: 0, to: candidates.count, by: Reachability.batchSize) {
            let batch = candidates[start...].prefix(Reachability.batchSize)
            found += reachability.edgesWithPathBack(among: batch)
        }
        return found
    }
}

/// Decides for a batch of edges at once whether a path leads from each target back to its source.
///
/// Each edge of the batch has one bit. The bit is set at the component of the edge's target, and is
/// propagated in topological order, which is the order of descending component numbers.
private struct Reachability {
    typealias Edge = Adjacency.Edge

    static var batchSize: Int { UInt64.bitWidth }

    private let graph: Adjacency
    private let kinds: Adjacency.Kinds
    /// The strongly connected components, whose numbers give the order.
    private let order: Adjacency.Components
    /// All nodes, by descending component number.
    private let sortedNodes: [Int32]
    /// For each component, the index of its first node in `sortedNodes`.
    private let firstNodeIndex: [Int]
    /// For each component, the bits of the edges whose targets reach it; zero between batches.
    private var reachedBy: [UInt64]

    init(_ graph: Adjacency, kinds: Adjacency.Kinds, order: Adjacency.Components) {
        let sortedNodes = (0..<Int32(graph.nodeCount)).sorted {
            order.component(of: $0) > order.component(of: $1)
        }
        var firstNodeIndex = [Int](repeating: 0, count: order.sizes.count)
        for index in sortedNodes.indices.reversed() {
            firstNodeIndex[order.component(of: sortedNodes[index])] = index
        }

        self.graph = graph
        self.kinds = kinds
        self.order = order
        self.sortedNodes = sortedNodes
        self.firstNodeIndex = firstNodeIndex
        reachedBy = Array(repeating: 0, count: order.sizes.count)
    }

    /// Returns the edges whose target reaches their source. `batch` is sorted by descending
    /// component of the target, and no source has a higher component than its target.
    mutating func edgesWithPathBack(among batch: ArraySlice<Edge>) -> [Edge] {
        for (bit, edge) in batch.enumerated() {
            reachedBy[order.component(of: edge.target)] |= 1 << UInt64(bit)
        }

        // All paths back lie between the first target and the last source of the batch.
        let highest = order.component(of: batch[batch.startIndex].target)
        let lowest = batch.map { order.component(of: $0.source) }.min() ?? 0
        propagateBits(from: highest, downTo: lowest)

        var found: [Edge] = []
        for (bit, edge) in batch.enumerated() {
            let bitsAtSource = reachedBy[order.component(of: edge.source)]
            if bitsAtSource & (1 << UInt64(bit)) != 0 { found.append(edge) }
        }

        for component in lowest...highest { reachedBy[component] = 0 }
        return found
    }

    private mutating func propagateBits(from highest: Int, downTo lowest: Int) {
        for node in sortedNodes[firstNodeIndex[highest]...] {
            let component = order.component(of: node)
            guard component >= lowest else { break }
            let bits = reachedBy[component]
            guard bits != 0 else { continue }

            for edge in graph.edges[graph.edgeIndices(from: node)] where kinds.contains(edge.kind) {
                let target = order.component(of: edge.target)
                if target >= lowest { reachedBy[target] |= bits }
            }
        }
    }
}
