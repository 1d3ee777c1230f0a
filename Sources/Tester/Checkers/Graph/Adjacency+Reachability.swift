/// Finding out which of many anti-dependencies lie on a cycle, without a separate search for each.
/// An edge lies on a cycle if a *path back* leads from its target to its source.
extension Adjacency {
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

        // Targets with close numbers share a batch, which then crosses only a part of the graph.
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
        // Going backwards, the first node of a component is the last to be written.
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

        // All paths back lie between the highest target and the lowest source of the batch.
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

    /// Passes the bits of each component on along its edges, within this range of components.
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
