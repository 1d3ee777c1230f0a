import Drawing
import Engine
import Text

/// The pane of `NodesView` for protocols with a failure detector. It shows the status (alive,
/// suspect or dead) that each node, the *observer*, gives each other node, the *subject*.
///
/// ```
///     n0      n4
///  n0 ■ ■ ■ ✗ ✗
///  n1 ■ ■ ? ✗ ✗
/// ```
struct MembershipPane: Pane {
    let matrix: MembershipMatrix
    let snapshot: ClusterSnapshot
    let glyphs: GlyphSet
    /// The node that the matrix highlights; nil for none.
    var selectedNode: NodeID?

    /// The least width at which the sentence gets one row instead of two.
    private static let minColumnsForOneSentenceRow = 56

    var title: String { title(within: .max) }

    func title(within columns: Int) -> String {
        let order = Array(nodesBySide.joined())
        let isReordered = order != order.sorted()
        let sorting = isReordered ? ", by side" : ""
        let notesFromLongest = [
            "observers in rows, subjects in columns\(sorting)", "observers in rows\(sorting)",
            isReordered ? "by side" : "views by row",
        ]
        let titles = notesFromLongest.map { "membership ── \($0)" }
        return titles.first { $0.displayWidth <= columns } ?? "membership"
    }

    func summary(within columns: Int) -> StyledText {
        let (text, style) = sentenceAboutMatrix
        return StyledText(text.abridged(to: columns), style)
    }

    private var sentenceAboutMatrix: (text: String, style: Style) { matrix.finding(in: snapshot) }

    /// The nodes, grouped by side, so that each side is a block of the matrix. The groups are in
    /// the order of their first nodes.
    private var nodesBySide: [[NodeID]] {
        // Start from the sides of the network's partition. The groups of a split brain override
        // those under new numbers.
        var sideOfNode = snapshot.sides
        let firstUnusedSide = sideOfNode.count
        for (group, nodes) in matrix.splitBrainSides.enumerated() {
            for node in nodes { sideOfNode[node.index] = firstUnusedSide + group }
        }

        let nodes = matrix.rows.indices.map(NodeID.init)
        let groups = Dictionary(grouping: nodes) { sideOfNode[$0.index] }
        return groups.values.sorted { $0[0] < $1[0] }
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        // These rows are reserved, so that the matrix keeps its size when the sentence changes.
        let sentenceRows = area.columns >= Self.minColumnsForOneSentenceRow ? 1 : 2
        let hasLegend = canSpareRow(ofChartRows: area.rows - sentenceRows)
        let chartRows = area.rows - sentenceRows - (hasLegend ? 1 : 0)

        let chart = MembershipChart(
            matrix, sides: nodesBySide, names: snapshot.names, glyphs: glyphs,
            in: area.topRows(chartRows))
        chart.draw(on: &canvas, selected: selectedNode)

        // The text follows the chart directly, even if the chart leaves some of its rows unused.
        let legend = hasLegend ? [StyledText.joining(chart.legend, within: area.columns)] : []
        let (text, style) = sentenceAboutMatrix
        let sentence = text.wrapped(to: area.columns, style: style)
        let usedRows = max(0, min(chart.rowCount, chartRows))
        canvas.write(legend + sentence, in: area.droppingRows(usedRows))
    }

    /// Returns true if the chart loses no detail with one row less. A chart with too few rows
    /// merges several observers into each row.
    private func canSpareRow(ofChartRows chartRows: Int) -> Bool {
        // One row has the names of the subjects.
        let observerRows = chartRows - 1
        guard observerRows > 1 else { return false }
        let observersPerRow = { (rows: Int) in (matrix.rows.count + rows - 1) / rows }
        return observersPerRow(observerRows) == observersPerRow(observerRows - 1)
    }
}

extension MembershipPane {
    /// Creates the pane; nil if the nodes run no failure detector, or if its matrix is for a
    /// cluster of another size.
    init?(_ cluster: ClusterState, _ selection: Selection, glyphs: GlyphSet) {
        let nodeCount = cluster.snapshot.sides.count
        guard let matrix = cluster.details.membership, matrix.rows.count == nodeCount else {
            return nil
        }
        self.init(
            matrix: matrix, snapshot: cluster.snapshot, glyphs: glyphs,
            selectedNode: selection.highlightedNode)
    }
}
