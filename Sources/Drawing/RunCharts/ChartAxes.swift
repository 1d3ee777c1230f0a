import Text

/// The axes of a chart, with ticks and labels.
///
/// ```
///  80┤
///    │
///   0 ▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔
///    0     200    400    600 ms
/// ```
struct ChartAxes {
    /// The area of the data; the axes are to the left and below.
    let plot: Rect
    /// False to save a row by putting the labels directly below the data.
    var hasBaseLine = true

    /// Draws the axes. Rows and columns are relative to the plot. A label that would touch the
    /// previous label is omitted.
    func draw(
        vertical: [(row: Int, label: String)], horizontal: [(column: Int, label: String)],
        unit: String, on canvas: inout Canvas
    ) {
        let (line, bottom) = (plot.column - 1, plot.endRow - (hasBaseLine ? 0 : 1))
        for row in plot.rowRange { canvas[line, row] = Cell(glyph: "│", style: .frame) }
        if hasBaseLine { canvas.fill(plot.line(plot.rows), with: Cell(glyph: "▔", style: .frame)) }
        for (row, label) in vertical {
            if row < plot.rows { canvas[line, plot.row + row] = Cell(glyph: "┤", style: .frame) }
            canvas.write(label, column: line - label.columns, row: plot.row + row, style: .label)
        }
        Self.drawLabels(
            horizontal, ending: .label(unit), on: &canvas, in: plot.line(bottom + 1 - plot.row))
    }

    /// Draws the labels of a horizontal axis in `line`, and `ending` at its right end.
    static func drawLabels(
        _ labels: [(column: Int, label: String)], ending: StyledText, on canvas: inout Canvas,
        in line: Rect
    ) {
        let end = line.endColumn - ending.columns - 1
        canvas.write(ending, column: end + 1, row: line.row, width: ending.columns)

        var free = line.column - 1
        for (column, label) in labels {
            // The last label may give way to the ending, as long as it stays below its tick.
            let tick = line.column + column
            let start = min(tick - (label.columns - 1) / 2, end - label.columns)
            guard start >= free, tick < end else { continue }
            canvas.write(label, column: start, row: line.row, style: .label)
            free = start + label.columns + 1
        }
    }
}
