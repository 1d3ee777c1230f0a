/// The "imperfect" topologies: a regular lattice, such as the grid or the line, in which each node
/// gets one more neighbour, chosen at random.
extension GraphGenerator {
    static let imperfectGrid = imperfect(
        .grid, name: "imperfect-grid",
        synonyms: ["imperfect", "imp2d", "imperfect2d", "imp2dgrid", "imperfect2dgrid", "impgrid"])

    static let imperfectLine = imperfect(.line, name: "imperfect-line", synonyms: ["impline"])

    static let imperfectGrid3D = imperfect(
        grid3D.topology(), name: "imperfect-grid3d",
        synonyms: ["imp3d", "imp3dgrid", "imperfect3d", "imperfect3dgrid"])

    static let imperfectHoneycomb = imperfect(
        honeycomb.topology(), name: "imperfect-honeycomb",
        synonyms: ["randhoneycomb", "randomhoneycomb", "honeycombrand", "honeycombrandom"])

    /// Returns the generator that adds to `lattice` a random matching: it pairs nodes that are not
    /// linked yet, and links each pair. A few nodes may be left without a partner.
    private static func imperfect(
        _ lattice: ClusterTopology, name: String, synonyms: [String]
    ) -> GraphGenerator {
        // Only a lattice that is drawn as a square, such as the honeycomb, keeps its layout.
        let outline: ClusterTopology.Outline = lattice.outline == .square ? .square : .free
        return GraphGenerator(name: name, synonyms: synonyms, isRandom: true, outline: outline) {
            nodeCount, _, random in
            var builder = UndirectedGraph(neighbors: lattice.neighbors(nodeCount: nodeCount))
            var unpaired = Array(0..<nodeCount)
            random.shuffle(&unpaired)

            while let node = unpaired.popLast() {
                // The search is short: it skips only the node's neighbours, which are at most six.
                if let partnerIndex = unpaired.lastIndex(where: { builder.canLink(node, $0) }) {
                    builder.link(node, unpaired.remove(at: partnerIndex))
                }
            }
            return builder.graph
        }
    }
}
