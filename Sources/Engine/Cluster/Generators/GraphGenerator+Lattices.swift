/// Regular arrangements. With a number of nodes that does not fill them, the last nodes are absent.
extension GraphGenerator {
    /// The grid, with the ends of each row and of each column linked.
    static let torus = GraphGenerator(
        name: "torus", synonyms: ["torus2d", "2d-torus"], outline: .square
    ) {
        nodeCount, _, _ in
        let side = Overlay.gridSide(nodeCount: nodeCount)
        var builder = UndirectedGraph(nodeCount: nodeCount)
        for node in 0..<nodeCount {
            let column = node % side
            let endsRow = column == side - 1 || node == nodeCount - 1
            builder.linkIfPossible(node, endsRow ? node - column : node + 1)
            builder.linkIfPossible(node, node + side < nodeCount ? node + side : column)
        }
        return builder.graph
    }

    /// Layers of square grids in the smallest cube that holds the nodes; up to six neighbours each.
    static let grid3D = GraphGenerator(
        name: "grid3d", synonyms: ["3d", "3D", "3d-grid", "grid-3d", "grid3D"]
    ) { nodeCount, _, _ in
        var side = 1
        while side * side * side < nodeCount { side += 1 }
        let steps = [1, side, side * side]
        var builder = UndirectedGraph(nodeCount: nodeCount)
        for node in 0..<nodeCount {
            for step in steps where (node / step) % side < side - 1 && node + step < nodeCount {
                builder.link(node, node + step)
            }
        }
        return builder.graph
    }

    /// Nodes are linked if their numbers differ in one bit.
    static let hypercube = GraphGenerator(name: "hypercube", synonyms: ["hyper-cube", "n-cube"]) {
        nodeCount, _, _ in
        var builder = UndirectedGraph(nodeCount: nodeCount)
        for node in 0..<nodeCount {
            var bit = 1
            while bit <= node {
                if node & bit != 0 { builder.link(node, node ^ bit) }
                bit <<= 1
            }
        }
        return builder.graph
    }
}
