import Text

/// Finding the topology for a name that the user has typed.
extension Overlay {
    /// Returns the built-in or generated topology called `name`, such as `small-world:4:0.1`. The
    /// name may also be one of the `synonyms`, in upper or lower case, and with or without hyphens.
    package static func named(_ name: some StringProtocol) -> Overlay? {
        let key = name.normalizedName
        if let builtIn = all.first(where: { $0.name == key }) { return builtIn }
        if let synonym = synonyms[key] { return synonym }
        if let tree = tree(named: key) { return tree }
        return try? generated(String(name))
    }

    /// The possible numbers of children per node in a tree.
    package static let treeArities = 1...999_999

    /// Returns the tree that a name such as `tree10` or `tree:10` stands for; nil for other names.
    private static func tree(named key: String) -> Overlay? {
        guard key.hasPrefix("tree") else { return nil }
        let prefix = key.hasPrefix("tree:") ? "tree:" : "tree"
        let digits = key.dropFirst(prefix.count)
        // `Int` alone would also accept a sign, as in `tree+3`.
        guard digits.allSatisfy(\.isNumber), let arity = Int(digits), treeArities.contains(arity)
        else { return nil }
        return tree(arity: arity)
    }

    /// Other names, each written as its `normalizedName`: in lower case, and without hyphens.
    /// `tree` is Maelstrom's name.
    private static let synonyms = [
        "tree": tree2, "binarytree": tree2, "full": total, "fullmesh": total, "complete": total,
        "fullnetwork": total, "fullyconnected": total, "alltoall": total, "chain": line,
        "cycle": ring, "2d": grid, "2dgrid": grid, "grid2d": grid,
    ]
}
