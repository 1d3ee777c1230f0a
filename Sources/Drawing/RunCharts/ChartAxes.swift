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
        let end = plot.endColumn - unit.columns - 1
        canvas.write(unit, column: end + 1, row: bottom + 1, style: .label)
        var free = line
        for (column, label) in horizontal {
            let start = plot.column + column - (label.columns - 1) / 2
            guard start >= free, start + label.columns <= end else { continue }
            canvas.write(label, column: start, row: bottom + 1, style: .label)
            free = start + label.columns + 1
        }
    }
}
