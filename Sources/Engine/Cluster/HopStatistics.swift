/// The lengths of the shortest paths in a connected graph, following the links' directions.
package struct HopStatistics: Hashable, Sendable {
    /// The largest number of hops from one node to another; a lower bound unless `isExact`.
    package let diameter: Int
    /// The smallest number of hops in which some node reaches all others; an upper bound unless
    /// `isExact`.
    package let radius: Int
    /// The lowest node that reaches all others in `radius` hops.
    package let center: NodeID
    /// The mean over all pairs of different nodes; an estimate unless `isExact`.
    package let meanHops: Double
    /// The number of nodes from which paths were measured.
    package let originCount: Int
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
    /// a quarter of the limit; there are at least eight.
    package func hopStatistics(stepLimit: Int = defaultStepLimit) -> HopStatistics? {
        let graph = CompactGraph(self)
        var search = BreadthFirstSearch(graph.reversed)
        guard nodeCount > 0, search.run(from: NodeID(0)).isComplete else { return nil }
        let affordable = stepLimit / (nodeCount + graph.targets.count)
        let count = affordable >= nodeCount ? nodeCount : min(nodeCount, max(8, affordable / 4))
        search = BreadthFirstSearch(graph)
        var (diameter, radius, center, farthest, total) = (0, Int.max, 0, NodeID(0), 0)
        for sample in 0..<count {
            // One node of each stretch; a fixed offset could stay in one column of a grid.
            let (start, end) = (sample * nodeCount / count, (sample + 1) * nodeCount / count)
            let origin = start + (end - start) * ((sample + 1) * 40_503 % 65_536) / 65_536
            let reach = search.run(from: NodeID(origin))
            guard reach.isComplete else { return nil }
            total += reach.totalHopCount
            if reach.hopCount > diameter { (diameter, farthest) = (reach.hopCount, reach.farthest) }
            if reach.hopCount < radius { (radius, center) = (reach.hopCount, origin) }
        }
        // A double sweep: the bound is exact for trees, and close for most other graphs.
        diameter = max(diameter, search.run(from: farthest).hopCount)
        return HopStatistics(
            diameter: diameter, radius: radius, center: NodeID(center),
            meanHops: Double(total) / Double(max(1, count * (nodeCount - 1))), originCount: count,
            isExact: count == nodeCount)
    }
}
