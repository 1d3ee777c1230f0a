extension GraphGenerator {
    /// Random points in the unit square, linked if they are within the radius of each other
    /// (Gilbert, "Random plane networks", 1961). A small radius leaves the graph disconnected.
    ///
    /// Without a radius, its square is (log2 n + 2) / 2n, which connects most graphs of n nodes.
    static let geometric = GraphGenerator(
        name: "geometric",
        synonyms: [
            "randomgeometric", "unitdisk", "rand2d", "random2d", "2drand", "rand2dgrid",
            "random2dgrid",
        ],
        parameters: [Parameter(name: "radius", defaultValue: nil, range: 0.0001...1.5, step: nil)],
        isRandom: true,
        largestNodeCount: { arguments in
            guard let radius = arguments.first else { return .max }
            // Each of the n² ordered pairs is linked with about this probability.
            let linkProbability = min(1, Double.pi * radius * radius)
            return Int((Double(maxArcCount) / linkProbability).squareRoot())
        },
        generate: { nodeCount, arguments, random in
            let radius = arguments.first ?? defaultRadius(nodeCount: nodeCount)
            let points = (0..<nodeCount).map { _ in
                (x: random.integer(below: resolution), y: random.integer(below: resolution))
            }

            var graph = link(points, within: Int(radius * Double(resolution)))
            graph.positions = points.map {
                TopologyGraph.Position(
                    x: Double($0.x) / Double(resolution), y: Double($0.y) / Double(resolution))
            }
            return graph
        })

    /// The side of the square in whole units, in which distances are exact.
    private static let resolution = 1_000_000

    private static func defaultRadius(nodeCount: Int) -> Double {
        // The number of binary digits stands for log2 n.
        let bitCount = Int.bitWidth - nodeCount.leadingZeroBitCount
        return (Double(bitCount + 2) / Double(2 * nodeCount)).squareRoot()
    }

    /// Returns the graph that links all points at most `radius` apart.
    ///
    /// To avoid comparing all pairs, it divides the square into cells that are at least `radius`
    /// wide. The neighbours of a point can then be only in its own cell and the eight around it.
    private static func link(_ points: [(x: Int, y: Int)], within radius: Int) -> TopologyGraph {
        let cellsPerSide = max(
            1, min(resolution / radius, Overlay.gridSide(nodeCount: points.count)))
        // The nodes so far in each cell, row by row. A node meets only earlier nodes, so each pair
        // is compared once.
        var cells = [[Int]](repeating: [], count: cellsPerSide * cellsPerSide)
        var builder = UndirectedGraph(nodeCount: points.count)

        for (node, point) in points.enumerated() {
            let column = point.x * cellsPerSide / resolution
            let row = point.y * cellsPerSide / resolution
            for nearRow in max(0, row - 1)...min(cellsPerSide - 1, row + 1) {
                for nearColumn in max(0, column - 1)...min(cellsPerSide - 1, column + 1) {
                    for other in cells[nearRow * cellsPerSide + nearColumn] {
                        let x = points[other].x - point.x
                        let y = points[other].y - point.y
                        let squaredDistance: Int = x * x + y * y
                        if squaredDistance <= radius * radius { builder.link(node, other) }
                    }
                }
            }
            cells[row * cellsPerSide + column].append(node)
        }
        return builder.graph
    }
}
