/// The texts for a topology. Both its `name` and its `title` begin with the unedited topology, and
/// end with the edits, which add or remove links and nodes.
extension Overlay {
    /// The name on a command line, such as `small-world:4:0.1` or `grid+n0-n24`.
    package var name: String { baseName + editSuffix }

    package var description: String { name }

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
            if source == Overlay.total.source {
                "everyone to everyone"
            } else {
                source.given?.title ?? baseName
            }
        return baseTitle + TopologyEdit.summary(of: netEdits)
    }
}
