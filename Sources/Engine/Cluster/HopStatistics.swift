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
        guard nodeCount > 0, !graph.reversed.parents(from: 0).contains(-1) else { return nil }
        let affordable = stepLimit / (nodeCount + graph.targets.count)
        let count = affordable >= nodeCount ? nodeCount : min(nodeCount, max(8, affordable / 4))
        var search = BreadthFirstSearch(graph)
        var (diameter, radius, center, farthest, total) = (0, Int.max, 0, 0, 0)
        for sample in 0..<count {
            // One node of each stretch; a fixed offset could stay in one column of a grid.
            let (start, end) = (sample * nodeCount / count, (sample + 1) * nodeCount / count)
            let origin = start + (end - start) * ((sample + 1) * 40_503 % 65_536) / 65_536
            guard let result = search.run(from: origin) else { return nil }
            total += result.totalHops
            if result.hops > diameter { (diameter, farthest) = (result.hops, result.farthest) }
            if result.hops < radius { (radius, center) = (result.hops, origin) }
        }
        // A double sweep: the bound is exact for trees, and close for most other graphs.
        diameter = max(diameter, search.run(from: farthest)?.hops ?? 0)
        return HopStatistics(
            diameter: diameter, radius: radius, center: NodeID(center),
            meanHops: Double(total) / Double(max(1, count * (nodeCount - 1))), originCount: count,
            isExact: count == nodeCount)
    }
}

/// A breadth-first search that reuses its memory.
private struct BreadthFirstSearch {
    private let graph: CompactGraph
    private var queue: [Int32]
    /// Entry i is the number of the last run that reached node i.
    private var lastRun: [Int32]
    private var runCount: Int32 = 0

    init(_ graph: CompactGraph) {
        self.graph = graph
        queue = [Int32](repeating: 0, count: graph.nodeCount)
        lastRun = queue
    }

    /// Returns the farthest node, the hops to it, and the sum of the hops to all nodes; nil if some
    /// node is out of reach.
    mutating func run(from origin: Int) -> (farthest: Int, hops: Int, totalHops: Int)? {
        runCount += 1
        (queue[0], lastRun[origin]) = (Int32(origin), runCount)
        var (head, tail, hops, total) = (0, 1, 0, 0)
        while tail < queue.count {
            let levelEnd = tail
            guard head < levelEnd else { return nil }
            while head < levelEnd {
                var index = graph.starts[Int(queue[head])]
                let end = graph.starts[Int(queue[head]) + 1]
                while index < end {
                    let other = graph.targets[index]
                    index += 1
                    if lastRun[Int(other)] == runCount { continue }
                    lastRun[Int(other)] = runCount
                    queue[tail] = other
                    tail += 1
                }
                head += 1
            }
            hops += 1
            total += hops * (tail - levelEnd)
        }
        return (Int(queue[tail - 1]), hops, total)
    }
}
