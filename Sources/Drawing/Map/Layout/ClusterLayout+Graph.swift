import Engine
import GraphLayout
import Text

/// The layout of a graph without a fixed outline, such as a random graph or one from a file.
///
/// `GraphPlacement` finds a point for each node. The code here turns the points into boxes, each as
/// wide as its label.
extension ClusterLayout {
    /// The size of the largest graph that is laid out. Larger graphs are territories.
    private static let maxLaidOutNodeCount = 2_000
    /// The size from which a graph's layout takes long enough to delay the response to a key press.
    private static let minSlowNodeCount = 200

    /// A way to draw the nodes of a graph: a least size, with a rule for how a node grows to hold
    /// its label.
    struct NodeForm: Hashable {
        let size: NodeSize
        /// The width beyond which labels are shortened.
        var labelColumns = 0
        /// The columns that a node adds to its label's width, on both sides together.
        var padding = 0
        /// An estimate of the cells that a node needs for its links, by which to judge crowding.
        let estimatedGap: CellBox.Size
        /// The largest share of the picture that the nodes and their gaps may take.
        let maxCoverage: Double

        func width(of label: String) -> Int { max(size.columns, label.displayWidth + padding) }

        private static let wideGap = CellBox.Size(columns: 5, rows: 2)
        private static let narrowGap = CellBox.Size(columns: 1, rows: 1)
        private static let noGap = CellBox.Size(columns: 0, rows: 0)

        /// Returns the forms, best first. `sizes` are the possible node sizes, from wide to narrow.
        static func all(sizes: [NodeSize], graph: GraphPlacement.Key) -> [NodeForm] {
            var forms = fixedWidthForms(sizes: sizes, nodeCount: graph.nodeCount)
            forms.append(twoRowForm(for: graph))
            forms += oneRowForms
            forms.append(NodeForm(size: .dot, estimatedGap: noGap, maxCoverage: 0.5))
            return forms
        }

        /// Returns the forms whose width suits a *value set*, a second row such as `{0-4}`. Labels
        /// are shortened to leave a blank cell on either side.
        private static func fixedWidthForms(sizes: [NodeSize], nodeCount: Int) -> [NodeForm] {
            // The last size with a value set is made for a bare name, and has no room for blanks.
            let valueSetSizes = sizes.filter(\.hasValueSet)
            let sizesWithRoomForBlanks = valueSetSizes.dropLast()
            let maxCoverage = nodeCount <= maxSmallClusterNodeCount ? 0.5 : 0.35
            return sizesWithRoomForBlanks.map { size in
                NodeForm(
                    size: size, labelColumns: size.columns - 2, estimatedGap: wideGap,
                    maxCoverage: maxCoverage)
            }
        }

        /// Returns the form that has a row for a value set, and grows with its label.
        private static func twoRowForm(for graph: GraphPlacement.Key) -> NodeForm {
            // A small graph with few links needs less room for lines, so its nodes may cover more.
            NodeForm(
                size: NodeSize(columns: 5, rows: 2), labelColumns: 15, padding: 2,
                estimatedGap: wideGap, maxCoverage: isSmallAndSparse(graph) ? 0.45 : 0.35)
        }

        private static func isSmallAndSparse(_ graph: GraphPlacement.Key) -> Bool {
            let maxNodeCount = 199
            let maxMeanDegree = 5

            let nodeCount = graph.nodeCount
            guard nodeCount <= maxNodeCount else { return false }
            let degreeSum = graph.topology.neighbors(nodeCount: nodeCount).joined().count
            return degreeSum <= maxMeanDegree * nodeCount
        }

        /// The forms that show only a label, ever shorter and more crowded.
        private static let oneRowForms = [
            oneRow(labelColumns: 15, padding: 2, maxCoverage: 0.3),
            oneRow(labelColumns: 10, padding: 2, maxCoverage: 0.3),
            oneRow(labelColumns: 10, padding: 0, maxCoverage: 0.45),
            oneRow(labelColumns: 7, padding: 0, maxCoverage: 0.55),
            oneRow(labelColumns: 5, padding: 0, maxCoverage: 0.6),
        ]

        private static func oneRow(labelColumns: Int, padding: Int, maxCoverage: Double) -> Self {
            NodeForm(
                size: NodeSize(columns: 3, rows: 1), labelColumns: labelColumns, padding: padding,
                estimatedGap: narrowGap, maxCoverage: maxCoverage)
        }
    }

    private struct GraphKey: Equatable {
        let placement: GraphPlacement.Key
        let form: NodeForm
        let area: Rect
    }

    private static let graphs = Cache<GraphKey, ClusterLayout?>()

    /// True in a thread that must not wait. A slow graph is then drawn as a territory until another
    /// thread has laid it out.
    @TaskLocal package static var skipsSlowLayouts = false

    /// True if the thread must not wait, and the topology's layout is slow and not yet known.
    static func shouldSkipSlowLayout(_ topology: ClusterTopology, nodeCount: Int) -> Bool {
        guard nodeCount >= minSlowNodeCount, nodeCount <= maxLaidOutNodeCount, skipsSlowLayouts,
            topology.base.outline == .free
        else { return false }
        return !GraphPlacement.cache.contains(
            GraphPlacement.Key(
                topology: topology.base, nodeCount: topology.baseNodeCount ?? nodeCount)
        )
    }

    /// Returns the layout of the graph in `key`; nil if nodes of this form do not fit. It computes
    /// the placement if that is not cached, so ask `shouldSkipSlowLayout` first.
    static func withFreeOutline(_ key: GraphPlacement.Key, as form: NodeForm, in area: Rect)
        -> ClusterLayout?
    {
        // Do not compute a placement, which is slow, for too many nodes. Even dots may cover only
        // half of the picture.
        let maxDotCount = area.columns * area.rows / 2
        guard key.nodeCount <= min(maxLaidOutNodeCount, maxDotCount) else { return nil }

        let placement = GraphPlacement.placement(for: key)
        let labels = form.size == .dot ? [] : placement.labels.abbreviated(to: form.labelColumns)
        let widths = form.size == .dot ? placement.labels.map { _ in 1 } : labels.map(form.width)

        let totalColumns: Int = widths.reduce(0) { $0 + $1 + form.estimatedGap.columns }
        let usedCells = Double(totalColumns * (form.size.rows + form.estimatedGap.rows))
        guard usedCells <= form.maxCoverage * Double(area.columns * area.rows) else { return nil }

        return graphs.value(for: GraphKey(placement: key, form: form, area: area)) {
            let boxes = placement.graph.boxes(
                at: placement.points,
                sizes: widths.map { CellBox.Size(columns: $0, rows: form.size.rows) },
                in: CellBox.Size(columns: area.columns, rows: area.rows))
            guard let boxes else { return nil }
            let layout = ClusterLayout(
                size: form.size,
                positions: boxes.map { Point(column: $0.center.column, row: $0.center.row) },
                labels: labels, widths: widths)

            // Names that touch would read as one.
            let isLegible =
                form.size == .dot || layout.areNodesApart(by: (columns: 1, rows: 0), in: area)
            return isLegible ? layout : nil
        }
    }
}
