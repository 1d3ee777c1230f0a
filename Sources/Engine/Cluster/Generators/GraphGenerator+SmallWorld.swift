extension GraphGenerator {
    /// A ring in which each node is linked to its nearest nodes, after which the far end of each
    /// link moves to a random node with the given probability (Watts and Strogatz, "Collective
    /// dynamics of 'small-world' networks", 1998).
    static let smallWorld = GraphGenerator(
        name: "small-world", synonyms: ["wattsstrogatz"],
        parameters: [
            Parameter(name: "degree", defaultValue: 4, range: 2...100, kind: .even),
            Parameter(name: "probability", defaultValue: 0.1, range: 0...1, kind: .fractional),
        ], isRandom: true, outline: .circle,
        largestNodeCount: { arguments in
            let degree = Int(arguments[0])
            return maxArcCount / degree
        },
        generate: { nodeCount, arguments, random in
            let degree = Int(arguments[0])
            let rewiringProbability = Probability(arguments[1])
            // Half of a node's neighbours are on each side of it.
            let distances = 1...(degree / 2)

            // Link each node to the next nodes around the ring. The previous nodes link to it.
            var builder = UndirectedGraph(nodeCount: nodeCount)
            for node in 0..<nodeCount {
                for distance in distances {
                    builder.linkIfPossible(node, (node + distance) % nodeCount)
                }
            }

            let isComplete = nodeCount <= degree + 1
            if isComplete { return builder.graph }

            // Rewire the links, the shortest first.
            for distance in distances {
                for node in 0..<nodeCount {
                    guard rewiringProbability.happens(using: &random) else { continue }
                    let isLinkedToAll = builder.neighbors[node].count >= nodeCount - 1
                    if isLinkedToAll { continue }

                    var target: Int
                    repeat {
                        target = random.integer(below: nodeCount)
                    } while !builder.canLink(node, target)

                    builder.unlink(node, (node + distance) % nodeCount)
                    builder.link(node, target)
                }
            }
            return builder.graph
        })
}
