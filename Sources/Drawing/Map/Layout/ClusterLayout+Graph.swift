import Engine
import GraphLayout
import Text

/// The layout of a graph without a fixed outline, such as a random graph or one from a file.
///
/// `GraphPlacement` finds a point for each node. The code here turns the points into boxes, each as
/// wide as its label. The caller tries the `NodeForm`s in order, until `withFreeOutline` accepts
/// one. If none fits, the cluster becomes a "territory": patches of colour without links.
extension ClusterLayout {
    /// A way to draw the nodes of a graph.
    struct NodeForm: Hashable {
        /// The smallest size of a node.
        let size: NodeSize
        /// The width beyond which labels are shortened.
        var labelColumns = 0
        /// The columns that a node adds to its label's width, on both sides together.
        var padding = 0
        /// An estimate of the cells that a node needs for its links. It serves only to judge
        /// whether the picture would be too crowded; the placement chooses the actual gaps.
        let estimatedGap: CellBox.Size
        /// The largest share of the picture that the nodes and their gaps may take. Raising it
        /// keeps this form in more crowded pictures; lowering it moves on to the next form sooner.
        let maxCoverage: Double

        func width(of label: String) -> Int { max(size.columns, label.columns + padding) }

        /// Returns the forms, best first. `sizes` are the possible node sizes, from wide to narrow.
        /// Group 1 below uses those with a *value set*, a second row such as `{0-4}`.
        static func all(sizes: [NodeSize], graph: GraphPlacement.Key) -> [NodeForm] {
            let wide = CellBox.Size(columns: 5, rows: 2)
            let narrow = CellBox.Size(columns: 1, rows: 1)
            let twoRows = NodeSize(columns: 5, rows: 2)
            let oneRow = NodeSize(columns: 3, rows: 1)
            let count = graph.nodeCount

            // 1. Nodes with value sets. Unlike the next forms, they do not grow with their labels.
            // Their width is fixed, and labels are shortened to leave a blank cell on either side.
            // The narrowest size is left out: it just holds a name, without those two cells.
            let sizesWithRoomForBlanks = sizes.filter(\.hasValueSet).dropLast()
            let valueSetCoverage = count <= largestSmallCluster ? 0.5 : 0.35
            var forms = sizesWithRoomForBlanks.map { size in
                NodeForm(
                    size: size, labelColumns: size.columns - 2, estimatedGap: wide,
                    maxCoverage: valueSetCoverage)
            }

            // 2. Nodes that grow to hold their label and a blank cell on either side. The first of
            //    these forms still has a second row for the value set; the others have none.
            //
            // A graph with few links needs less room for lines, so its nodes may cover more.
            // Counting the links means building the graph. That is skipped from `smallestSlowGraph`
            // nodes on: so large a graph counts as not sparse.
            let maxSparseDegree = 5
            let isSparse =
                count < smallestSlowGraph
                && graph.overlay.neighbors(nodeCount: count).joined().count
                    <= maxSparseDegree * count
            forms += [
                NodeForm(
                    size: twoRows, labelColumns: 15, padding: 2, estimatedGap: wide,
                    maxCoverage: isSparse ? 0.45 : 0.35),
                NodeForm(
                    size: oneRow, labelColumns: 15, padding: 2, estimatedGap: narrow,
                    maxCoverage: 0.3),
                NodeForm(
                    size: oneRow, labelColumns: 10, padding: 2, estimatedGap: narrow,
                    maxCoverage: 0.3),
            ]

            // 3. Bare labels, ever shorter and more crowded.
            forms += [
                NodeForm(size: oneRow, labelColumns: 10, estimatedGap: narrow, maxCoverage: 0.45),
                NodeForm(size: oneRow, labelColumns: 7, estimatedGap: narrow, maxCoverage: 0.55),
                NodeForm(size: oneRow, labelColumns: 5, estimatedGap: narrow, maxCoverage: 0.6),
            ]

            // 4. Dots, in at most every second cell.
            return forms + [
                NodeForm(
                    size: .dot, estimatedGap: CellBox.Size(columns: 0, rows: 0), maxCoverage: 0.5)
            ]
        }
    }

    /// Everything that a cached layout depends on.
    private struct GraphKey: Equatable {
        let placement: GraphPlacement.Key
        let form: NodeForm
        let area: Rect
    }

    /// The largest graph that is laid out. Larger graphs are territories.
    private static let largestLaidOut = 2_000
    /// The number of nodes from which a layout counts as slow, so that the main loop does not wait
    /// for it.
    private static let smallestSlowGraph = 200
    private static let graphs = Cache<GraphKey, ClusterLayout?>()

    /// True in a thread that must not wait. Before it lays out a graph, `ClusterLayout`'s
    /// initializer asks `shouldSkipSlowLayout`, which reads this flag. If the layout is pending, the
    /// initializer makes a territory instead, and does not call `withFreeOutline`.
    @TaskLocal package static var skipsSlowLayouts = false

    /// True if the thread must not wait, and the topology's layout is slow and not yet known.
    static func shouldSkipSlowLayout(_ overlay: Overlay, nodeCount: Int) -> Bool {
        guard nodeCount >= smallestSlowGraph, nodeCount <= largestLaidOut, skipsSlowLayouts,
            overlay.base.outline == .free
        else { return false }
        return !GraphPlacement.cache.contains(
            GraphPlacement.Key(overlay: overlay.base, nodeCount: overlay.baseNodeCount ?? nodeCount)
        )
    }

    /// Returns the layout of the graph in `key`; nil if nodes of this form do not fit. It computes
    /// the placement if that is not cached, however long that takes.
    static func withFreeOutline(_ key: GraphPlacement.Key, as form: NodeForm, in area: Rect)
        -> ClusterLayout?
    {
        // Do not compute a placement, which is slow, if not even dots would fit.
        let maxDotCount = area.columns * area.rows / 2
        guard key.nodeCount <= min(largestLaidOut, maxDotCount) else { return nil }

        let placement = GraphPlacement.placement(for: key)
        let labels = form.size == .dot ? [] : placement.labels.abbreviated(to: form.labelColumns)
        let widths = form.size == .dot ? placement.labels.map { _ in 1 } : labels.map(form.width)

        // Reject a form that would crowd the picture.
        let totalColumns: Int = widths.reduce(0) { $0 + $1 + form.estimatedGap.columns }
        let usedCells = Double(totalColumns * (form.size.rows + form.estimatedGap.rows))
        guard usedCells <= form.maxCoverage * Double(area.columns * area.rows) else { return nil }

        return graphs.value(for: GraphKey(placement: key, form: form, area: area)) {
            let boxes = placement.graph.boxes(
                at: placement.points,
                sizes: widths.map { CellBox.Size(columns: $0, rows: form.size.rows) },
                in: CellBox.Size(columns: area.columns, rows: area.rows))
            guard let boxes else { return nil }
            var layout = ClusterLayout(
                size: form.size,
                positions: boxes.map { Point(column: $0.center.column, row: $0.center.row) })
            layout.labels = labels
            layout.widths = widths
            layout.isInRows = false  // The arrow keys cannot move along rows here.

            // Names that touch would read as one.
            let isLegible =
                form.size == .dot || layout.areNodesApart(by: (columns: 1, rows: 0), in: area)
            return isLegible ? layout : nil
        }
    }
}
