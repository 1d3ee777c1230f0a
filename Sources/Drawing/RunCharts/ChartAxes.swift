import Text

/// The axes of a chart on a canvas, with ticks and labels. The charts of a run, such as
/// `LatencyChart`, draw their data in `plot`, and let this type draw the axes around it.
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
        let axisColumn = plot.column - 1
        for row in plot.rowRange { canvas[axisColumn, row] = Cell(glyph: "│", style: .frame) }
        if hasBaseLine { canvas.fill(plot.line(plot.rows), with: Cell(glyph: "▔", style: .frame)) }

        for (row, label) in vertical {
            if row < plot.rows {
                canvas[axisColumn, plot.row + row] = Cell(glyph: "┤", style: .frame)
            }
            canvas.write(
                label, column: axisColumn - label.columns, row: plot.row + row, style: .label)
        }

        let labelLine = plot.line(hasBaseLine ? plot.rows + 1 : plot.rows)
        Self.drawLabels(horizontal, ending: .label(unit), on: &canvas, in: labelLine)
    }

    /// Draws the labels of a horizontal axis in `line`, each centred on its column, and `ending`,
    /// such as the unit, at the right end. The columns are relative to `line`, and ascending.
    static func drawLabels(
        _ labels: [(column: Int, label: String)], ending: StyledText, on canvas: inout Canvas,
        in line: Rect
    ) {
        let labelsEnd = line.endColumn - ending.columns - 1
        canvas.write(ending, column: labelsEnd + 1, row: line.row, width: ending.columns)

        var firstFreeColumn = line.column - 1
        for (column, label) in labels {
            // A label moves left to make room for the ending, as long as it stays below its tick.
            let tick = line.column + column
            let start = min(tick - (label.columns - 1) / 2, labelsEnd - label.columns)
            guard start >= firstFreeColumn, tick < labelsEnd else { continue }
            canvas.write(label, column: start, row: line.row, style: .label)
            firstFreeColumn = start + label.columns + 1
        }
    }
}
