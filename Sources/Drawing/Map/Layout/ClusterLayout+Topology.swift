package import Engine
import Text

/// The search for the largest nodes with which a topology fits into a picture.
///
/// For each size of node, from large to small, the unedited topology, `topology.base`, is laid out,
/// and an `EditApplier` then tries to add the edits to that layout. The first success is the
/// result.
extension ClusterLayout {
    /// The text that nodes should have room for.
    package struct NodeContent {
        /// The width of the longest custom name; 0 if the nodes have their default names.
        private var nameColumns = 0
        /// True if nodes hold values, which they can show as a set such as `{0-4}`.
        private var hasValues = true
        /// True if nodes take a single row, however much room there is.
        private var hasOnlyNames = false

        /// The width beyond which names are shortened.
        private static let maxNameColumns = 15

        package init() {}

        package init(_ snapshot: ClusterSnapshot, hasOnlyNames: Bool = false) {
            self.hasOnlyNames = hasOnlyNames
            nameColumns = min(
                Self.maxNameColumns, snapshot.names.list.map(\.displayWidth).max() ?? 0)
            hasValues = snapshot.hasSpreadingWorkload
        }

        /// Returns the possible sizes of the nodes, best first.
        fileprivate func sizes(nodeCount: Int, in area: Rect) -> [NodeSize] {
            // The default names are `n0`, `n1` and so on, of which the last is the longest.
            let defaultNameColumns = NodeID(nodeCount - 1).description.displayWidth
            let widestName = max(defaultNameColumns, nameColumns)

            let withValueSets =
                hasValues ? NodeSize.withValueSet(widestName, nodeCount: nodeCount, in: area) : []

            // If custom names are longer than the default ones, try sizes that hold them in full.
            let hasLongNames = nameColumns > defaultNameColumns
            let forLongNames = hasLongNames ? sizesForWholeNames : []

            // A longer name is cut short in these sizes.
            let forDefaultNames = NodeSize.sizesForNameColumns(defaultNameColumns)

            let sizes = withValueSets + forLongNames + forDefaultNames
            return hasOnlyNames ? sizes.filter { $0.rows == 1 } : sizes
        }

        private var sizesForWholeNames: [NodeSize] {
            NodeSize.sizesForNameColumns(nameColumns).filter { $0 != .number }
        }
    }

    /// The largest grid that is drawn with names.
    private static let maxNamedGridNodeCount = 15 * 15

    /// Lays out `nodeCount` nodes in a picture of `columns` by `rows` cells, at least one each. If
    /// no size fits, the result is a territory.
    ///
    /// Positions depend on nothing that changes during a run, so that nodes do not jump.
    package init(
        topology: ClusterTopology, nodeCount: Int, columns: Int, rows: Int,
        content: NodeContent = NodeContent()
    ) {
        let area = Rect(columns: max(1, columns), rows: max(1, rows))
        // A topology may require a certain number of nodes, while a real cluster has another
        // number. Those nodes are drawn as a ring.
        let matchesTopology = (topology.requiredNodeCount ?? nodeCount) == nodeCount
        let topology = matchesTopology ? topology : .ring

        let layout = Self.largestFitting(topology, nodeCount: nodeCount, content: content, in: area)
        self = layout ?? ClusterLayout(territoryOf: nodeCount, in: area)
    }

    private static func largestFitting(
        _ topology: ClusterTopology, nodeCount: Int, content: NodeContent, in area: Rect
    ) -> ClusterLayout? {
        // `baseNodeCount` is nil if the topology takes the size of the cluster.
        let uneditedCount = topology.baseNodeCount ?? nodeCount
        let sizes = content.sizes(nodeCount: uneditedCount, in: area)
        if topology.base.outline == .free {
            return largestFree(topology, uneditedCount: uneditedCount, sizes: sizes, in: area)
        }
        return largestFixed(topology, uneditedCount: uneditedCount, sizes: sizes, in: area)
    }

    /// Lays out a topology with a free outline, whose nodes can differ in width.
    private static func largestFree(
        _ topology: ClusterTopology, uneditedCount: Int, sizes: [NodeSize], in area: Rect
    ) -> ClusterLayout? {
        let uneditedGraph = GraphPlacement.Key(topology: topology.base, nodeCount: uneditedCount)
        var applier = EditApplier(topology: topology, area: area)
        for form in NodeForm.all(sizes: sizes, graph: uneditedGraph) {
            let uneditedLayout = withFreeOutline(uneditedGraph, as: form, in: area)
            guard let uneditedLayout else { continue }
            if let layout = applier.tryEdits(on: uneditedLayout, form: form) { return layout }
        }
        return nil
    }

    /// Lays out a topology with a fixed outline, whose nodes have one size. The last resort is a
    /// dot, except in a grid, which becomes a territory instead.
    private static func largestFixed(
        _ topology: ClusterTopology, uneditedCount: Int, sizes: [NodeSize], in area: Rect
    ) -> ClusterLayout? {
        let uneditedTopology = topology.base
        let isGrid = uneditedTopology.outline == .square
        if isGrid, uneditedCount > maxNamedGridNodeCount { return nil }

        var applier = EditApplier(topology: topology, area: area)
        for size in isGrid ? sizes : sizes + [.dot] {
            let uneditedLayout = withFixedOutline(
                uneditedTopology, nodeCount: uneditedCount, size: size, in: area)
            guard let uneditedLayout else { continue }
            if let layout = applier.tryEdits(on: uneditedLayout, form: nil) { return layout }
        }
        return nil
    }
}
