extension GraphGenerator {
    /// Random points in the unit square, linked if they are within the radius of each other
    /// (Gilbert, "Random plane networks", 1961). A small radius leaves the graph disconnected.
    ///
    /// The default radius for n nodes is sqrt((log2 n + 2) / 2n), which connects most graphs.
    static let geometric = GraphGenerator(
        name: "geometric",
        synonyms: [
            "randomgeometric", "unitdisk", "rand2d", "random2d", "2drand", "rand2dgrid",
            "random2dgrid",
        ],
        parameters: [
            Parameter(name: "radius", defaultValue: nil, range: 0.0001...1.5, kind: .fractional)
        ],
        isRandom: true,
        largestNodeCount: { arguments in
            guard let radius = arguments.first else { return .max }
            // Two points are linked if one lies in the circle around the other. So the neighbour
            // lists have about n² × `linkProbability` entries (arcs), or fewer if many circles
            // reach beyond the square.
            let linkProbability = min(1, Double.pi * radius * radius)
            return Int((Double(maxArcCount) / linkProbability).squareRoot())
        },
        generate: { nodeCount, arguments, random in
            let radius = arguments.first ?? defaultRadius(nodeCount: nodeCount)
            let points = (0..<nodeCount).map { _ in
                (x: random.integer(below: unitsPerSide), y: random.integer(below: unitsPerSide))
            }

            var graph = linkingNearPoints(points, within: Int(radius * Double(unitsPerSide)))
            graph.positions = points.map {
                TopologyGraph.Position(
                    x: Double($0.x) / Double(unitsPerSide), y: Double($0.y) / Double(unitsPerSide))
            }
            return graph
        })

    /// The side of the square in the units of the points. Their coordinates are whole numbers, so
    /// that distances are compared without rounding.
    private static let unitsPerSide = 1_000_000

    private static func defaultRadius(nodeCount: Int) -> Double {
        // The number of binary digits of n approximates log2 n.
        let bitCount = Int.bitWidth - nodeCount.leadingZeroBitCount
        return (Double(bitCount + 2) / Double(2 * nodeCount)).squareRoot()
    }

    /// Returns the graph that links all points at most `radius` apart.
    ///
    /// To avoid comparing all pairs, it divides the square into cells that are at least `radius`
    /// wide. The neighbours of a point can then be only in its own cell and the eight around it.
    private static func linkingNearPoints(_ points: [(x: Int, y: Int)], within radius: Int)
        -> TopologyGraph
    {
        // A tiny radius would allow far more cells than points, so use at most about one per point.
        let maxCellsPerSide = ClusterTopology.gridSide(nodeCount: points.count)
        let cellsPerSide = max(1, min(unitsPerSide / radius, maxCellsPerSide))

        // The nodes so far in each cell, row by row. A node meets only earlier nodes, so each pair
        // is compared once.
        var cells = [[Int]](repeating: [], count: cellsPerSide * cellsPerSide)
        var builder = UndirectedGraph(nodeCount: points.count)

        for (node, point) in points.enumerated() {
            let column = point.x * cellsPerSide / unitsPerSide
            let row = point.y * cellsPerSide / unitsPerSide
            let nearRows = max(0, row - 1)...min(cellsPerSide - 1, row + 1)
            let nearColumns = max(0, column - 1)...min(cellsPerSide - 1, column + 1)
            for nearRow in nearRows {
                for nearColumn in nearColumns {
                    for other in cells[nearRow * cellsPerSide + nearColumn] {
                        let dx = points[other].x - point.x
                        let dy = points[other].y - point.y
                        let squaredDistance: Int = dx * dx + dy * dy
                        if squaredDistance <= radius * radius { builder.link(node, other) }
                    }
                }
            }
            cells[row * cellsPerSide + column].append(node)
        }
        return builder.graph
    }
}
