extension GraphGenerator {
    /// A random graph in which every node has the same degree, or is linked to all others if there
    /// are too few. If the degree and the number of nodes are both odd, the last node has one link
    /// less.
    static let randomRegular = GraphGenerator(
        name: "random-regular", synonyms: ["regular", "random", "expander"],
        parameters: [Parameter(name: "degree", standard: 4, range: 2...100)], isRandom: true,
        largestNodeCount: { maxArcCount / Int($0[0]) },
        generate: { nodeCount, arguments, random in
            let degree = min(Int(arguments[0]), nodeCount - 1)
            var degrees = [Int](repeating: degree, count: nodeCount)
            degrees[nodeCount - 1] -= degree * nodeCount % 2
            // A dense graph has little room for switches, so its complement is drawn.
            let isDense = 2 * degree >= nodeCount
            if isDense { degrees = degrees.map { nodeCount - 1 - $0 } }
            let drawn = graph(withDegrees: degrees, &random)
            guard isDense else { return drawn.graph }
            return TopologyGraph(
                neighbors: degrees.indices.map { node in
                    degrees.indices.filter { drawn.canLink(node, $0) }.map(NodeID.init)
                })
        })

    private static func graph(
        withDegrees degrees: [Int], _ random: inout RandomStream
    ) -> UndirectedGraph {
        while true {
            if let builder = pairing(degrees, &random) { return builder }
        }
    }

    /// Returns a graph with these degrees by the configuration model (Bollobás, 1980): the ends of
    /// all links are paired at random. A pair that would be a self-loop or a parallel link is
    /// switched with a random link. Returns nil if no switch is found, as in some tiny graphs.
    private static func pairing(_ degrees: [Int], _ random: inout RandomStream) -> UndirectedGraph?
    {
        var ends: [Int] = []
        for (node, degree) in degrees.enumerated() { ends += repeatElement(node, count: degree) }
        random.shuffle(&ends)
        var builder = UndirectedGraph(nodeCount: degrees.count)
        var rejected: [(Int, Int)] = []
        for index in stride(from: 0, to: ends.count, by: 2) {
            let (one, other) = (ends[index], ends[index + 1])
            if builder.canLink(one, other) {
                builder.link(one, other)
            } else {
                rejected.append((one, other))
            }
        }
        pairs: for (one, other) in rejected {
            for _ in 0..<200 {
                let third = random.integer(below: degrees.count)
                let count = builder.neighbors[third].count
                guard count > 0 else { continue }
                let fourth = builder.neighbors[third][random.integer(below: count)].index
                guard builder.canLink(one, third), builder.canLink(other, fourth) else { continue }
                builder.unlink(third, fourth)
                builder.link(one, third)
                builder.link(other, fourth)
                continue pairs
            }
            return nil
        }
        return builder
    }
}
