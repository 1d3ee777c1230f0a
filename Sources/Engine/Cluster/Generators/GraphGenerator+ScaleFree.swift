extension GraphGenerator {
    /// Preferential attachment: each new node links to earlier nodes, chosen in proportion to their
    /// degrees (Barabási and Albert, "Emergence of scaling in random networks", 1999). The first
    /// nodes form a complete graph.
    static let scaleFree = GraphGenerator(
        name: "scale-free",
        synonyms: ["barabasialbert", "preferentialattachment", "powerlaw"],
        parameters: [Parameter(name: "links", defaultValue: 2, range: 1...50)], isRandom: true,
        largestNodeCount: { arguments in
            let linksPerNode = Int(arguments[0])
            let arcsPerNode = 2 * linksPerNode
            return maxArcCount / arcsPerNode
        },
        generate: { nodeCount, arguments, random in
            let linksPerNode = Int(arguments[0])
            var builder = UndirectedGraph(nodeCount: nodeCount)
            // Both ends of every link so far. A node occurs here once for each of its links, so a
            // uniform draw from this list picks nodes in proportion to their degrees.
            var ends: [NodeID] = []

            for node in 0..<nodeCount {
                if node <= linksPerNode {
                    for earlier in 0..<node { builder.linkIfPossible(node, earlier) }
                } else {
                    // A node that is drawn twice adds no link, so another is drawn.
                    while builder.neighbors[node].count < linksPerNode {
                        let target = ends[random.integer(below: ends.count)]
                        builder.linkIfPossible(node, target.index)
                    }
                }

                // Record both ends of the new links, which are all links of the node so far.
                ends += builder.neighbors[node]
                ends += repeatElement(NodeID(node), count: builder.neighbors[node].count)
            }
            return builder.graph
        })
}
