package import Engine

/// The search for the largest nodes with which a topology fits into a picture.
///
/// A topology is an `Overlay`: an unedited `base`, and the user's edits, such as added nodes. For
/// each size of node, from large to small, the unedited topology is laid out, and an `EditApplier`
/// then tries to add the edits to that layout. The first success is the result.
extension ClusterLayout {
    /// The largest grid that is drawn with names.
    private static let maxNamedGridNodeCount = 15 * 15

    /// Lays out `nodeCount` nodes in a picture of `columns` by `rows` cells, at least one each.
    /// `content` says what the nodes should have room for, such as long names or a row of values.
    /// If no size fits, the result is a "territory": a patch of cells for each node, without links.
    ///
    /// Positions depend on nothing that changes during a run, so that nodes do not jump.
    package init(
        overlay: Overlay, nodeCount: Int, columns: Int, rows: Int,
        content: NodeContent = NodeContent()
    ) {
        let area = Rect(columns: max(1, columns), rows: max(1, rows))
        // A topology may require a certain number of nodes, while a real cluster has another
        // number. Those nodes are drawn as a ring.
        let matchesTopology = (overlay.requiredNodeCount ?? nodeCount) == nodeCount
        let overlay = matchesTopology ? overlay : .ring

        let layout = Self.largestFitting(overlay, nodeCount: nodeCount, content: content, in: area)
        self = layout ?? ClusterLayout(territoryOf: nodeCount, in: area)
    }

    /// Returns the layout with the largest nodes that fit; nil if none do.
    private static func largestFitting(
        _ overlay: Overlay, nodeCount: Int, content: NodeContent, in area: Rect
    ) -> ClusterLayout? {
        // `baseNodeCount` is nil if the topology takes the size of the cluster.
        let uneditedCount = overlay.baseNodeCount ?? nodeCount
        let sizes = content.sizes(nodeCount: uneditedCount, in: area)
        if overlay.base.outline == .free {
            return largestFree(overlay, uneditedCount: uneditedCount, sizes: sizes, in: area)
        }
        return largestFixed(overlay, uneditedCount: uneditedCount, sizes: sizes, in: area)
    }

    /// Lays out a topology with a "free" outline, whose positions follow from its links. Its
    /// nodes can differ in width, so the search goes through `NodeForm`s: each is a least size,
    /// with a rule for how a node grows to hold its label.
    private static func largestFree(
        _ overlay: Overlay, uneditedCount: Int, sizes: [NodeSize], in area: Rect
    ) -> ClusterLayout? {
        let uneditedGraph = GraphPlacement.Key(overlay: overlay.base, nodeCount: uneditedCount)
        var applier = EditApplier(overlay: overlay, area: area)
        for form in NodeForm.all(sizes: sizes, graph: uneditedGraph) {
            let uneditedLayout = withFreeOutline(uneditedGraph, as: form, in: area)
            guard let uneditedLayout else { continue }
            if let layout = applier.tryEdits(on: uneditedLayout, form: form) { return layout }
        }
        return nil
    }

    /// Lays out a topology with a "fixed" outline, such as a tree, whose nodes have one size.
    /// The last resort is a dot of one cell, except in a grid, which becomes a territory instead.
    private static func largestFixed(
        _ overlay: Overlay, uneditedCount: Int, sizes: [NodeSize], in area: Rect
    ) -> ClusterLayout? {
        let uneditedOverlay = overlay.base
        let isGrid = uneditedOverlay.outline == .square
        if isGrid, uneditedCount > maxNamedGridNodeCount { return nil }

        var applier = EditApplier(overlay: overlay, area: area)
        for size in isGrid ? sizes : sizes + [.dot] {
            let uneditedLayout = withFixedOutline(
                uneditedOverlay, nodeCount: uneditedCount, size: size, in: area)
            guard let uneditedLayout else { continue }
            if let layout = applier.tryEdits(on: uneditedLayout, form: nil) { return layout }
        }
        return nil
    }
}
