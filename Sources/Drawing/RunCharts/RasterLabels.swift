import Engine
import Text

/// The text around the dots of a `ValueRaster`: the names of the nodes, the numbers of the values,
/// and a legend that also names the node which is furthest behind.
///
/// The `grid` gives each node, or a few nodes together, a *line* of cells. That is a row of the
/// screen or, if the grid `hasColumns`, a column. The labels lie before a line's first cell, and so
/// have negative indices.
struct RasterLabels {
    /// The node that lacks the most values.
    struct Laggard {
        let node: NodeID
        let count: Int
        /// True if `count` is the number of values that a fault keeps from the node; false if they
        /// are merely still on their way.
        let isMissing: Bool
    }

    let grid: RasterGrid
    let values: RasterValues
    @Indirect var snapshot: ClusterSnapshot
    let glyphs: ClusterGlyphs
    let selectedNode: NodeID?
    /// Nil if no node lacks a value, or if the raster has not worked out which is furthest behind.
    let slowest: Laggard?
    /// The nodes that lack a value which is older than all that are shown. They get the
    /// `olderSign`.
    let nodesLackingOlderValues: NodeSet

    static func olderSign(in glyphs: ClusterGlyphs) -> Unicode.Scalar {
        glyphs.arrows[Direction.left.rawValue]
    }

    func draw(on canvas: inout Canvas) {
        let names = ShortNames.of(snapshot)
        func name(of node: NodeID) -> String { names?.names[node.index] ?? snapshot.names[node] }

        if grid.hasColumns {
            drawNamesOfColumns(name, on: &canvas)
            drawNumbersOfRows(on: &canvas)
        } else {
            drawNamesOfRows(name, on: &canvas)
            drawAxes(on: &canvas)
        }
        if let row = grid.legendRow {
            canvas.writeLine(legend(name), in: row)
        }
    }

    // MARK: A row for each node

    private func drawNamesOfRows(_ name: (NodeID) -> String, on canvas: inout Canvas) {
        for line in 0..<grid.lineCount {
            let nodes = grid.nodes(inLine: line)
            let start = grid.place(ofCell: -grid.labelColumns, inLine: line)
            canvas.write(
                name(nodes[0]), column: start.column, row: start.row, style: style(of: nodes),
                width: grid.labelColumns - 1)
            if nodes.contains(where: nodesLackingOlderValues.contains) {
                let sign = Cell(glyph: Self.olderSign(in: glyphs), style: .cut)
                canvas[grid.place(ofCell: -1, inLine: line)] = sign
            }
        }
    }

    private func style(of nodes: [NodeID]) -> Style {
        if let selectedNode, nodes.contains(selectedNode) { return .selected }
        if nodes.contains(where: snapshot.outdatedNodes.contains) { return .fail }
        guard nodes.count == 1 else { return .label }
        return snapshot.nodeStates[nodes[0].index].sign(in: glyphs)?.style ?? .label
    }

    /// Numbers some cells below each block, from the first one on: `↑166 ↑186 ↑206`.
    private func drawAxes(on canvas: inout Canvas) {
        guard grid.linesPerBlock < grid.area.rows, let last = values.numbers.last else { return }
        // Ticks are a multiple of five cells apart, so that it is easy to count from them.
        let spacing = "↑\(last) ".count.dividedRoundingUp(by: 5) * 5
        let perCell = grid.shape.valueCount

        var axis = ""
        for cell in stride(
            from: 0, to: values.numbers.count.dividedRoundingUp(by: perCell), by: spacing)
        {
            let tick = "↑\(values.numbers[cell * perCell])"
            if cell + tick.count <= grid.cellCount { axis = axis.padded(to: cell) + tick }
        }

        for block in 0..<grid.blockCount {
            canvas.write(
                axis, column: grid.place(ofCell: 0, inLine: block * grid.linesPerBlock).column,
                row: grid.area.row + grid.linesPerBlock, style: .label, width: grid.cellCount)
        }
    }

    // MARK: A column for each node

    /// Names the first node of each group, and puts a dot above the others, for counting.
    private func drawNamesOfColumns(_ name: (NodeID) -> String, on canvas: inout Canvas) {
        for line in 0..<grid.lineCount {
            canvas[grid.place(ofCell: -1, inLine: line)] = Cell(glyph: "·", style: .frame)
        }
        for line in stride(from: 0, to: grid.lineCount, by: ValueSetChart.groupSize) {
            let start = grid.place(ofCell: -1, inLine: line)
            canvas.write(
                name(NodeID(line)), column: start.column, row: start.row, style: .label,
                width: grid.area.endColumn - start.column)
        }
        if let selectedNode, selectedNode.index < grid.lineCount {
            canvas[grid.place(ofCell: -1, inLine: selectedNode.index)].style = .selected
        }
    }

    /// Writes the number of the first value of each row.
    private func drawNumbersOfRows(on canvas: inout Canvas) {
        let margin = grid.area.leftColumns(grid.labelColumns)
        let firstOfEachCell = stride(from: 0, to: values.numbers.count, by: grid.shape.valueCount)
        let labels = firstOfEachCell.map { index -> StyledText in
            // In ASCII, a `#` would look like a dot.
            let number = "\(values.numbers[index])"
            let forms = (grid.shape == .square ? [] : ["#\(number)"]) + [number]
            let fitting = forms.first { $0.count < margin.columns } ?? "…\(number.suffix(3))"
            return .label(fitting.rightAligned(to: margin.columns - 1))
        }
        canvas.write(labels, in: margin.droppingRows(1))
    }

    // MARK: The legend

    private func legend(_ name: (NodeID) -> String) -> StyledText {
        let has = StyledText.label("\(grid.shape.fullGlyph) has")
        let lacks = grid.shape.emptyGlyph(in: glyphs).map {
            StyledText.sign($0, .faint) + .label(" lacks")
        }
        let dots = StyledText.joining([has, lacks ?? .empty], by: " ")
        guard let slowest else { return dots }

        // Measure a fixed example, so that the wording does not flicker as the name and the number
        // change.
        let hasRoom = grid.area.columns - dots.columns >= "  n24 is missing 99 values".count
        let values = slowest.count.groupedWithNoun("value")
        let words =
            if !slowest.isMissing {
                hasRoom ? " is \(values) behind" : " lacks \(values)"
            } else {
                hasRoom ? " is missing \(values)" : " misses \(values)"
            }
        let fact = StyledText(name(slowest.node) + words, .lagging)
        let fullest = StyledText.joining([dots, fact])
        return fullest.columns <= grid.area.columns ? fullest : .joining([has, fact])
    }
}
