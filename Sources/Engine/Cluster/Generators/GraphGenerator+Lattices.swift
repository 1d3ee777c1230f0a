/// The generators of regular lattices. Nodes are numbered row by row. If there are too few nodes to
/// fill the square or cube, the last places stay empty.
extension GraphGenerator {
    /// The grid, with the ends of each row and of each column linked.
    static let torus = GraphGenerator(
        name: "torus", synonyms: ["torus2d", "2dtorus", "sphere", "torusgrid"], outline: .square
    ) {
        nodeCount, _, _ in
        let side = ClusterTopology.gridSide(nodeCount: nodeCount)
        var builder = UndirectedGraph(nodeCount: nodeCount)
        for node in 0..<nodeCount {
            let column = node % side
            let firstInRow = node - column
            let firstInColumn = column
            // The last node ends its row even if the row is not full.
            let endsRow = column == side - 1 || node == nodeCount - 1
            let endsColumn = node + side >= nodeCount

            let right = endsRow ? firstInRow : node + 1
            let below = endsColumn ? firstInColumn : node + side
            builder.linkIfPossible(node, right)
            builder.linkIfPossible(node, below)
        }
        return builder.graph
    }

    /// Layers of square grids in the smallest cube that holds the nodes; up to six neighbours each.
    static let grid3D = GraphGenerator(name: "grid3d", synonyms: ["3d", "3dgrid"]) {
        nodeCount, _, _ in cube(nodeCount: nodeCount, wraps: false)
    }

    /// The three-dimensional grid, with the ends of each line linked in all three directions.
    static let torus3D = GraphGenerator(name: "torus3d", synonyms: ["3dtorus", "3dtorusgrid"]) {
        nodeCount, _, _ in cube(nodeCount: nodeCount, wraps: true)
    }

    /// Returns a three-dimensional grid. If it `wraps`, the last node of each line links to the
    /// first.
    private static func cube(nodeCount: Int, wraps: Bool) -> TopologyGraph {
        var side = 1
        while side * side * side < nodeCount { side += 1 }

        var builder = UndirectedGraph(nodeCount: nodeCount)
        for node in 0..<nodeCount {
            // Three lines run through a node: along its row, along its column, and across the
            // layers. On these lines, the node numbers grow in steps of 1, side and side².
            for step in [1, side, side * side] {
                let positionInLine = (node / step) % side
                let hasNextInLine = positionInLine < side - 1 && node + step < nodeCount
                if hasNextInLine {
                    builder.linkIfPossible(node, node + step)
                } else if wraps {
                    let firstInLine = node - positionInLine * step
                    builder.linkIfPossible(node, firstInLine)
                }
            }
        }
        return builder.graph
    }

    /// Hexagons, laid out like a brick wall: the grid without every second link between its rows.
    /// A node has up to three neighbours.
    ///
    ///     0 ─ 1 ─ 2
    ///     │       │
    ///     3 ─ 4 ─ 5
    ///         │
    ///     6 ─ 7 ─ 8
    static let honeycomb = GraphGenerator(name: "honeycomb", outline: .square) { nodeCount, _, _ in
        let side = ClusterTopology.gridSide(nodeCount: nodeCount)
        var builder = UndirectedGraph(nodeCount: nodeCount)
        for node in 0..<nodeCount {
            let (row, column) = node.quotientAndRemainder(dividingBy: side)
            if column > 0 { builder.link(node - 1, node) }

            // Every second node links upwards, in the pattern of a chessboard. So does a node that
            // is alone in the last row, because it would otherwise have no link.
            let isAloneInRow = column == 0 && node == nodeCount - 1
            let linksUpwards = (row + column) % 2 == 1 || isAloneInRow
            if row > 0 && linksUpwards { builder.link(node - side, node) }
        }
        return builder.graph
    }

    /// Nodes are linked if their numbers differ in one bit.
    static let hypercube = GraphGenerator(name: "hypercube", synonyms: ["ncube"]) {
        nodeCount, _, _ in
        var builder = UndirectedGraph(nodeCount: nodeCount)
        for node in 0..<nodeCount {
            // Clearing a bit gives a lower node, so each link is added once, from its higher end.
            var bit = 1
            while bit <= node {
                if node & bit != 0 { builder.link(node, node ^ bit) }
                bit <<= 1
            }
        }
        return builder.graph
    }
}
