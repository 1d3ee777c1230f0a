import Engine

/// The description that `help` prints for a topology, such as "a topology that links n0 to all
/// other nodes" for `star`.
///
/// The description covers only the `base`, without any edits.
extension ClusterTopology {
    /// The words after "a topology that links", for each named topology apart from the trees.
    private static let linksByFamily = [
        "grid": "each node to the nodes above, below and beside it",
        "line": "each node to the one before and the one after it",
        "ring": "each node to the one before and the one after it, and the last to the first",
        "star": "n0 to all other nodes",
        "total": "every pair of nodes",
        "heap": "node i one way to nodes 2i+1 and 2i+2, modulo the number of nodes",
        "chords":
            "each node of a circle to four others, at the distances that need the fewest hops",
        "torus": "the nodes as a grid whose rows and columns wrap around",
        "grid3d": "each node of a cube to up to six neighbours",
        "torus3d": "the nodes as a 3D grid that wraps around in all three directions",
        "honeycomb": "the nodes in hexagons, with up to three neighbours each",
        "hypercube": "the nodes whose numbers differ in one bit",
        "imperfect-grid": "the nodes as a grid, with one extra, random neighbour each",
        "imperfect-line": "the nodes as a line, with one extra, random neighbour each",
        "imperfect-grid3d": "the nodes as a 3D grid, with one extra, random neighbour each",
        "imperfect-honeycomb": "the nodes in hexagons, with one extra, random neighbour each",
        "random-regular": "each node to the same number of random others",
        "small-world": "near nodes of a ring, and rewires some of these links at random",
        "scale-free": "each new node to earlier ones, and prefers those with many links",
        "geometric": "random points in a square if they are close to each other",
    ]

    var summary: String {
        guard let links = linkDescription else { return "a topology" }
        return "a topology that links \(links)" + (edits.isEmpty ? "" : ", before the edits")
    }

    private var linkDescription: String? {
        // The family of 'small-world:4:0.1' is 'small-world'.
        let family = String(base.name.prefix { $0 != ":" })
        if let links = Self.linksByFamily[family] { return links }
        return isTree ? "each node to its parent and its children, with n0 as the root" : nil
    }
}
