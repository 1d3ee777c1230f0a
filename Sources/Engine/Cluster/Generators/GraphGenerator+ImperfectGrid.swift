extension GraphGenerator {
    /// The grid with one more, random neighbour per node: a random matching of nodes that are not
    /// linked yet. One or two nodes may be left without a partner.
    static let imperfectGrid = GraphGenerator(
        name: "imperfect-grid", synonyms: ["imperfect", "imp2d", "imp2D", "imperfect-2d"],
        isRandom: true, outline: .square
    ) { nodeCount, _, random in
        var builder = UndirectedGraph(neighbors: Overlay.grid.neighbors(nodeCount: nodeCount))
        var single = Array(0..<nodeCount)
        random.shuffle(&single)
        while let node = single.popLast() {
            // A node has at most four neighbours, so the search ends within five steps.
            if let partner = single.lastIndex(where: { builder.canLink(node, $0) }) {
                builder.link(node, single.remove(at: partner))
            }
        }
        return builder.graph
    }
}
