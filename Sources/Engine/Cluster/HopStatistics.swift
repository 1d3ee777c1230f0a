/// The lengths of the shortest paths in a connected graph, following the links' directions.
package struct HopStatistics: Hashable, Sendable {
    /// The largest number of hops from one node to another; a lower bound unless `isExact`.
    package var diameter: Int { longest.hopCount }
    /// The smallest number of hops in which some node reaches all others; an upper bound unless
    /// `isExact`.
    package let radius: Int
    /// The lowest node that reaches all others in `radius` hops.
    package let center: NodeID
    /// The mean over all pairs of different nodes; an estimate unless `isExact`.
    package let meanHops: Double
    /// The searches from the nodes from which paths were measured, ascending.
    package let searches: [BreadthFirstSearch.Reach]
    /// A search that needs `diameter` hops.
    package let longest: BreadthFirstSearch.Reach
    /// The fewest and the most messages for a flood from those nodes, as in `GraphStatistics`.
    package let floodMessageCounts: ClosedRange<Int>
    /// True if paths were measured from every node.
    package let isExact: Bool
}

extension TopologyGraph {
    /// A few seconds of work: enough for all pairs of 15,000 nodes of degree four.
    package static let defaultStepLimit = 1_200_000_000

    /// Returns the lengths of the shortest paths; nil if the graph is not connected.
    ///
    /// A breadth-first search from every node takes n (n + links) steps, of a few nanoseconds each.
    /// If these are more than `stepLimit`, the searches start from a sample of the nodes, and take
    /// a quarter of the limit; there are at least eight, unless `sampleLimit` is lower.
    package func hopStatistics(stepLimit: Int = defaultStepLimit, sampleLimit: Int = .max)
        -> HopStatistics?
    {
        let graph = CompactGraph(self)
        let backward = graph.reversed
        var search = BreadthFirstSearch(backward)
        guard nodeCount > 0, search.run(from: NodeID(0)).isComplete else { return nil }
        let affordable = stepLimit / (nodeCount + graph.targets.count)
        let count =
            affordable >= nodeCount
            ? nodeCount : min(nodeCount, sampleLimit, max(8, affordable / 4))
        search = BreadthFirstSearch(graph)
        var searches: [BreadthFirstSearch.Reach] = []
        var messageCounts: [Int] = []
        // Only in a directed graph does the cost of a flood depend on its origin.
        let isDirected = graph.differs(from: backward)
        for sample in 0..<count {
            // One node of each stretch; a fixed offset could stay in one column of a grid.
            let (start, end) = (sample * nodeCount / count, (sample + 1) * nodeCount / count)
            let origin = start + (end - start) * ((sample + 1) * 40_503 % 65_536) / 65_536
            let reach = search.run(from: NodeID(origin))
            guard reach.isComplete else { return nil }
            searches.append(reach)
            if isDirected || sample == 0 { messageCounts.append(search.floodMessageCount) }
        }
        guard let first = searches.max(by: { $0.hopCount < $1.hopCount }),
            let center = searches.min(by: { $0.hopCount < $1.hopCount }),
            let fewest = messageCounts.min(), let most = messageCounts.max()
        else { return nil }
        // A double sweep: the bound is exact for trees, and close for most other graphs.
        let second = search.run(from: first.farthest)
        let total = searches.reduce(0) { $0 + $1.totalHopCount }
        let loops = selfLoopCount
        return HopStatistics(
            radius: center.hopCount, center: center.origin,
            meanHops: Double(total) / Double(max(1, count * (nodeCount - 1))), searches: searches,
            longest: second.hopCount > first.hopCount ? second : first,
            floodMessageCounts: fewest + loops...most + loops, isExact: count == nodeCount)
    }
}
