import Drawing
import Engine
import Text

/// The matrix of the status that each node gives each other node, and a sentence about it.
struct MembershipPane: Pane {
    let matrix: MembershipMatrix
    let snapshot: ClusterSnapshot
    let glyphs: GlyphSet
    var selectedNode: NodeID?

    var title: String { title(within: .max) }

    func title(within columns: Int) -> String {
        let order = Array(sides.joined())
        let sorting = order == order.sorted() ? "" : ", by side"
        let notes = [
            "observers in rows, subjects in columns\(sorting)", "observers in rows\(sorting)",
            sorting.isEmpty ? "views by row" : "by side",
        ]
        return notes.map { "membership ── \($0)" }.first { $0.columns <= columns } ?? "membership"
    }

    func summary(within columns: Int) -> StyledText {
        let (text, style) = matrix.finding(in: snapshot)
        return StyledText(text.abridged(to: columns), style)
    }

    /// The nodes by their side of a split brain or a partition, so that each side is a block.
    private var sides: [[NodeID]] {
        var sides = snapshot.sides
        for (side, nodes) in matrix.sides.enumerated() {
            for node in nodes { sides[node.index] = side }
        }
        let groups = Dictionary(grouping: matrix.rows.indices.map(NodeID.init)) { sides[$0.index] }
        return groups.values.sorted { $0[0] < $1[0] }
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        let (text, style) = matrix.finding(in: snapshot)
        let sentence = text.wrapped(to: area.columns, style: style)
        // The rows are reserved, so that the matrix keeps its size when the sentence changes.
        var textRows = area.columns >= 56 ? 1 : 2
        let count = matrix.rows.count
        // The legend takes a row only if the matrix loses no detail by it.
        let rows = max(1, area.rows - textRows - 1)
        let hasLegend = rows > 1 && (count + rows - 1) / rows == (count + rows - 2) / (rows - 1)
        if hasLegend { textRows += 1 }
        let chart = MembershipChart(
            matrix, sides: sides, names: snapshot.names, glyphs: glyphs,
            in: area.highest(area.rows - textRows))
        chart.draw(on: &canvas, selected: selectedNode)
        let legend = hasLegend ? [StyledText.joining(chart.legend, within: area.columns)] : []
        let top = max(0, min(chart.rowCount, area.rows - textRows))
        canvas.write(legend + sentence, in: area.droppingRows(top))
    }
}

extension MembershipPane {
    /// Creates the pane; nil if the nodes run no failure detector.
    init?(_ cluster: ClusterState, _ selection: Selection, glyphs: GlyphSet) {
        guard let matrix = cluster.details.membership,
            matrix.rows.count == cluster.snapshot.sides.count
        else { return nil }
        self.init(
            matrix: matrix, snapshot: cluster.snapshot, glyphs: glyphs,
            selectedNode: selection.markedNode)
    }
}
