/// The lengths of the shortest paths in a connected graph, following the links' directions.
///
/// They come from one breadth-first search per origin. The origins are all nodes or, in a large
/// graph, a sample of them.
package struct HopStatistics: Hashable, Sendable {
    /// The largest number of hops from one node to another; a lower bound unless `isExact`.
    package var diameter: Int { longest.hopCount }
    /// The smallest number of hops in which some node reaches all others; an upper bound unless
    /// `isExact`.
    package let radius: Int
    /// The first origin that reaches all other nodes in `radius` hops.
    package let center: NodeID
    /// The mean over all pairs of different nodes; an estimate unless `isExact`.
    package let meanHops: Double
    /// The search from each origin, in ascending order of the origins.
    package let searches: [BreadthFirstSearch.Reach]
    /// A search that needs `diameter` hops.
    package let longest: BreadthFirstSearch.Reach
    /// The fewest and the most messages, without acknowledgements, when a value floods from one of
    /// the origins over equal latencies.
    package let floodMessageCounts: ClosedRange<Int>
    /// True if paths were measured from every node.
    package let isExact: Bool
}

extension TopologyGraph {
    /// A few seconds of work: enough for all pairs of 15,000 nodes of degree four.
    package static let defaultStepLimit = 1_200_000_000
    /// The number of origins that are sampled even if their searches exceed the step limit.
    private static let minSampleSize = 8

    /// Returns the lengths of the shortest paths; nil if the graph is not connected.
    ///
    /// A breadth-first search from every node takes n (n + links) steps, of a few nanoseconds each.
    /// If these are more than `stepLimit`, the searches start from a sample of the nodes, which is
    /// no larger than `sampleLimit`.
    package func hopStatistics(stepLimit: Int = defaultStepLimit, sampleLimit: Int = .max)
        -> HopStatistics?
    {
        let graph = CompactGraph(self)
        let backward = graph.reversed

        // The graph is connected if all nodes reach node 0, which is checked here, and each origin
        // reaches all nodes, which is checked in the loop below.
        var backwardSearch = BreadthFirstSearch(backward)
        guard nodeCount > 0, backwardSearch.run(from: NodeID(0)).isComplete else { return nil }

        let stepsPerSearch = nodeCount + graph.targets.count
        let originCount = originCount(
            affordableCount: stepLimit / stepsPerSearch, sampleLimit: sampleLimit)

        var search = BreadthFirstSearch(graph)
        var searches: [BreadthFirstSearch.Reach] = []
        var messageCounts: [Int] = []
        let isDirected = graph.isDirected(reversed: backward)
        for index in 0..<originCount {
            let reach = search.run(from: origin(ofSearch: index, among: originCount))
            guard reach.isComplete else { return nil }
            searches.append(reach)
            // In an undirected graph, a flood costs the same from any origin, so count it once.
            if isDirected || messageCounts.isEmpty {
                messageCounts.append(search.floodMessageCount)
            }
        }

        guard let longest = searches.max(by: { $0.hopCount < $1.hopCount }),
            let shortest = searches.min(by: { $0.hopCount < $1.hopCount }),
            let fewestMessages = messageCounts.min(), let mostMessages = messageCounts.max()
        else { return nil }

        // A sample may miss the longest path, so search once more from the far end of the longest
        // one found (a double sweep). In an undirected tree, this finds the exact diameter. In
        // other graphs, it may still fall short.
        let fromFarEnd = search.run(from: longest.farthest)

        let totalHopCount = searches.reduce(0) { $0 + $1.totalHopCount }
        let pairCount = originCount * (nodeCount - 1)
        // `CompactGraph` has dropped the self-loops, each of which carries one message.
        let loopCount = selfLoopCount
        return HopStatistics(
            radius: shortest.hopCount, center: shortest.origin,
            meanHops: Double(totalHopCount) / Double(max(1, pairCount)), searches: searches,
            longest: fromFarEnd.hopCount > longest.hopCount ? fromFarEnd : longest,
            floodMessageCounts: (fewestMessages + loopCount)...(mostMessages + loopCount),
            isExact: originCount == nodeCount)
    }

    /// Returns the number of searches to run if the step limit allows `affordableCount`: one from
    /// each node if possible, and otherwise a sample that takes a quarter of the limit. The sample
    /// is raised to `minSampleSize`, and then cut to `sampleLimit`.
    private func originCount(affordableCount: Int, sampleLimit: Int) -> Int {
        if affordableCount >= nodeCount { return nodeCount }
        let sampleSize = max(Self.minSampleSize, affordableCount / 4)
        return min(sampleSize, sampleLimit, nodeCount)
    }

    /// Returns the origin of search number `index`: the nodes are divided into `originCount` ranges
    /// of about equal length, and each search starts in its own range.
    private func origin(ofSearch index: Int, among originCount: Int) -> NodeID {
        let start = index * nodeCount / originCount
        let end = (index + 1) * nodeCount / originCount

        // With the same offset into each range, all origins could lie in one column of a grid. So
        // the offset advances by 40,503 / 65,536 = 0.618 of a range each time, and wraps around.
        // Multiples of this number, the inverse of the golden ratio, spread evenly.
        let denominator = 65_536
        let numerator = ((index + 1) * 40_503) % denominator
        return NodeID(start + (end - start) * numerator / denominator)
    }
}
