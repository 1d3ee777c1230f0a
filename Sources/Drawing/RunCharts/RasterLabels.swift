import Engine
import Text

/// The text around the dots of a `ValueRaster`: the names of the nodes, the numbers of the values,
/// and a legend that also names the node which is furthest behind.
struct RasterLabels {
    let grid: RasterGrid
    let values: RasterValues
    @Indirect var snapshot: ClusterSnapshot
    let glyphs: ClusterGlyphs
    let selectedNode: NodeID?
    /// The node that lacks the most values, and their number; nil if none lacks any.
    let slowest: (node: NodeID, lackingCount: Int)?
    /// The nodes that get the `olderSign`.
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

    /// Marks round numbers below each block: `#180 #200 #220`. The marks move with the values.
    private func drawAxes(on canvas: inout Canvas) {
        guard grid.linesPerBlock < grid.area.rows, let last = values.numbers.last else { return }
        let perCell = grid.shape.valueCount
        let labelCells = "\(last)".count + 2
        let distance = RasterValues.roundNumber(atLeast: labelCells * perCell * values.stride)
        let row = grid.area.row + grid.linesPerBlock

        for (index, number) in values.numbers.enumerated() where number % distance < values.stride {
            let cell = index / perCell
            let label = StyledText.label("#\(number)")
            guard cell + label.columns <= grid.cellCount else { continue }
            for block in 0..<grid.blockCount {
                let column = grid.place(ofCell: cell, inLine: block * grid.linesPerBlock).column
                canvas.write(label, column: column, row: row, width: label.columns)
            }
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
            let number = "#\(values.numbers[index])"
            let fitting = number.count <= margin.columns ? number : "…\(number.suffix(3))"
            return .label(fitting.rightAligned(to: margin.columns - 1))
        }
        canvas.write(labels, in: margin.droppingRows(1))
    }

    // MARK: The legend

    private func legend(_ name: (NodeID) -> String) -> StyledText {
        let filled = grid.shape.glyph(dots: grid.shape.allDots)
        let lacks = grid.shape == .square ? "  \(glyphs.missingValue) lacks it" : ""

        // The choice allows for a long last entry, so that the first stays in place.
        let roomForSlowest = "  n24 lacks most: 100".count
        let meanings = [
            "\(filled) has the value\(lacks)", "\(filled) has the value", "\(filled) has it",
        ]
        let meaning = meanings.first { $0.displayWidth + roomForSlowest <= grid.area.columns }

        var entries = [StyledText.label(meaning ?? "\(filled) has it")]
        if let slowest {
            let count = slowest.lackingCount.grouped
            entries.append(StyledText("\(name(slowest.node)) lacks most: \(count)", .lagging))
        }
        return .joining(entries, within: grid.area.columns)
    }
}
