import Text

/// The texts for a topology. Both its `name` and its `title` begin with the unedited topology, and
/// end with the edits.
extension ClusterTopology {
    /// The name on a command line, such as `small-world:4:0.1` or `grid+n0-n24`.
    public var name: String { baseName + editSuffix }

    public var description: String { name }

    /// The end of `name` that has the edits, such as `+n0-n24` (one more link) or `=25~n7`
    /// (25 nodes, less `n7`).
    package var editSuffix: String {
        let editTexts = edits.map(\.description).joined()

        // A fixed size comes before the edits, except for a given graph, which implies its size.
        let isGivenGraph = source.given != nil
        guard let baseNodeCount, !isGivenGraph else { return editTexts }
        return "=\(baseNodeCount)" + editTexts
    }

    private var baseName: String {
        switch source {
        case .builtIn(let topology): topology.name
        case .generator(let generator, let arguments): generator.name(with: arguments)
        case .graph(let given): given.name
        }
    }

    /// The name on the screen and in reports, such as `grid + 2 links`.
    package var title: String {
        let baseTitle =
            if source == ClusterTopology.total.source {
                "everyone to everyone"
            } else {
                source.given?.title ?? baseName
            }
        return baseTitle + TopologyEdit.summary(of: netEdits)
    }
}

// MARK: Finding the topology for a typed name

extension ClusterTopology {
    /// Returns the built-in or generated topology called `name`, such as `small-world:4:0.1`. The
    /// name may also be one of the `synonyms`, in upper or lower case, and with or without hyphens.
    package static func named(_ name: some StringProtocol) -> ClusterTopology? {
        let key = name.normalizedName
        if let builtIn = all.first(where: { $0.name == key }) { return builtIn }
        if let synonym = synonyms[key] { return synonym }
        if let tree = tree(named: key) { return tree }
        return try? generated(String(name))
    }

    /// The possible numbers of children per node in a tree.
    package static let treeArities = 1...999_999

    /// Returns the tree that a name such as `tree10` or `tree:10` stands for; nil for other names.
    private static func tree(named key: String) -> ClusterTopology? {
        guard key.hasPrefix("tree") else { return nil }
        let prefix = key.hasPrefix("tree:") ? "tree:" : "tree"
        let digits = key.dropFirst(prefix.count)
        // `Int` alone would also accept a sign, as in `tree+3`.
        guard digits.allSatisfy(\.isNumber), let arity = Int(digits), treeArities.contains(arity)
        else { return nil }
        return tree(arity: arity)
    }

    /// Other names, each written as its `normalizedName`. `tree` is Maelstrom's name.
    private static let synonyms = [
        "tree": tree2, "binarytree": tree2, "full": total, "fullmesh": total, "complete": total,
        "fullnetwork": total, "fullyconnected": total, "alltoall": total, "chain": line,
        "cycle": ring, "2d": grid, "2dgrid": grid, "grid2d": grid,
    ]
}
