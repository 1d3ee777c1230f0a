/// The way in which a topology is drawn.
extension Overlay {
    /// The layout of the nodes. Edits of links keep the layout of `base`, the unedited topology. A
    /// given graph, and a topology with added or removed nodes, has a free layout.
    package var outline: Outline {
        guard !hasFixedSize else { return .free }
        return switch source {
        case .builtIn(let topology): topology.outline
        case .generator(let generator, _): generator.outline
        case .graph: .free
        }
    }

    /// True if the nodes are drawn as a tree, but the links of `base` do not form that tree. This
    /// is the case for `heap`, whose directed links also lead from the leaves back up.
    package var hasLinksOutsideTree: Bool {
        if case .tree = outline { !source.isUndirected } else { false }
    }

    /// Returns true if the link is *minor*: the topology `hasLinksOutsideTree`, and this link does
    /// not lead from a parent to its child in the drawn tree. The map shows such a link as a label
    /// instead of a line.
    package func isMinor(from source: NodeID, to destination: NodeID) -> Bool {
        guard hasLinksOutsideTree, case .tree(let arity) = outline else { return false }
        // The nodes are numbered level by level, so the first child of node i is `arity * i + 1`.
        let parent = (destination.index - 1) / arity
        return parent != source.index
    }
}
