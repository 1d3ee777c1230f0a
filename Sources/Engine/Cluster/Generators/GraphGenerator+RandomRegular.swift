extension GraphGenerator {
    /// A random graph in which every node has the same number of links, its *degree*. If there are
    /// too few nodes for that degree, each is linked to all others. If the degree and the number of
    /// nodes are both odd, the last node has one link less.
    static let randomRegular = GraphGenerator(
        name: "random-regular", synonyms: ["regular", "random", "expander"],
        parameters: [Parameter(name: "degree", defaultValue: 4, range: 2...100)], isRandom: true,
        largestNodeCount: { arguments in
            let degree = Int(arguments[0])
            return maxArcCount / degree
        },
        generate: { nodeCount, arguments, random in
            let degree = min(Int(arguments[0]), nodeCount - 1)
            var degrees = [Int](repeating: degree, count: nodeCount)
            // Each link has two ends, so the sum of the degrees must be even.
            let isSumOdd = !(degree * nodeCount).isMultiple(of: 2)
            if isSumOdd { degrees[nodeCount - 1] -= 1 }

            let isDense = 2 * degree >= nodeCount
            guard isDense else { return draw(withDegrees: degrees, &random).graph }

            // In a dense graph, few pairs of nodes remain free to be linked. So draw the
            // complement, which is sparse, and link the nodes that have no link there.
            let complement = draw(withDegrees: degrees.map { nodeCount - 1 - $0 }, &random)
            return TopologyGraph(
                neighbors: degrees.indices.map { node in
                    degrees.indices.filter { complement.canLink(node, $0) }.map(NodeID.init)
                })
        })

    private static let maxSwitchAttemptCount = 200

    /// Returns a random graph in which node i has `degrees[i]` links, trying until it finds one.
    private static func draw(
        withDegrees degrees: [Int], _ random: inout RandomStream
    ) -> UndirectedGraph {
        while true {
            if let builder = pairLinkEnds(degrees, &random) { return builder }
        }
    }

    /// Returns a graph with these degrees by the configuration model (Bollobás, 1980): the ends of
    /// all links are paired at random. A pair that would be a self-loop or a parallel link is
    /// repaired by `addLinkBySwitching`. Returns nil if that fails, as it can in a tiny graph.
    private static func pairLinkEnds(_ degrees: [Int], _ random: inout RandomStream)
        -> UndirectedGraph?
    {
        // List each node once per link that it needs. After the shuffle, take the list in pairs.
        var ends: [Int] = []
        for (node, degree) in degrees.enumerated() { ends += repeatElement(node, count: degree) }
        random.shuffle(&ends)

        var builder = UndirectedGraph(nodeCount: degrees.count)
        var rejected: [(one: Int, other: Int)] = []
        for index in stride(from: 0, to: ends.count, by: 2) {
            let one = ends[index]
            let other = ends[index + 1]
            if builder.canLink(one, other) {
                builder.link(one, other)
            } else {
                rejected.append((one, other))
            }
        }

        for (one, other) in rejected {
            guard addLinkBySwitching(one, other, in: &builder, &random) else { return nil }
        }
        return builder
    }

    /// Gives `one` and `other`, which cannot be linked to each other, one more link each. Returns
    /// false if it finds no suitable link to switch with. The other nodes keep their degrees:
    ///
    ///     one     other          one     other
    ///                      →      │        │
    ///     third ─ fourth        third    fourth
    private static func addLinkBySwitching(
        _ one: Int, _ other: Int, in builder: inout UndirectedGraph, _ random: inout RandomStream
    ) -> Bool {
        for _ in 0..<maxSwitchAttemptCount {
            // Draw a link: a random node, and one of its neighbours.
            let third = random.integer(below: builder.neighbors.count)
            let degree = builder.neighbors[third].count
            guard degree > 0 else { continue }
            let fourth = builder.neighbors[third][random.integer(below: degree)].index
            guard builder.canLink(one, third), builder.canLink(other, fourth) else { continue }

            builder.unlink(third, fourth)
            builder.link(one, third)
            builder.link(other, fourth)
            return true
        }
        return false
    }
}
