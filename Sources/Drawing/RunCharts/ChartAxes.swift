import Text

/// The axes of a chart on a canvas, with ticks and labels.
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
    /// True to draw the horizontal axis as a line (`▔`) below the plot. False saves a row: the
    /// labels then stand directly below the data.
    var hasBaseLine = true

    /// Draws the axes with the labels of each. Rows and columns count from the top left of the
    /// plot, so row `plot.rows` is that of the base line.
    func draw(
        vertical: [(row: Int, label: String)], horizontal: [(column: Int, label: String)],
        unit: String, on canvas: inout Canvas
    ) {
        let axisColumn = plot.column - 1
        for row in plot.rowRange { canvas[axisColumn, row] = Cell(glyph: "│", style: .frame) }
        if hasBaseLine { canvas.fill(plot.line(plot.rows), with: Cell(glyph: "▔", style: .frame)) }

        for (row, label) in vertical {
            let isBesidePlot = row < plot.rows
            if isBesidePlot {
                canvas[axisColumn, plot.row + row] = Cell(glyph: "┤", style: .frame)
            }
            canvas.write(
                label, column: axisColumn - label.displayWidth, row: plot.row + row, style: .label)
        }

        let labelLine = plot.line(hasBaseLine ? plot.rows + 1 : plot.rows)
        Self.drawLabels(horizontal, ending: .label(unit), on: &canvas, in: labelLine)
    }

    /// Draws the labels of a horizontal axis in `line`, each centred on its column, and `ending`,
    /// such as the unit, at the right end. The columns are relative to `line`, and ascending.
    /// A label is omitted if it has no room, for example if it would touch the previous one.
    static func drawLabels(
        _ labels: [(column: Int, label: String)], ending: StyledText, on canvas: inout Canvas,
        in line: Rect
    ) {
        // The labels end one blank column before the ending.
        let labelsEnd = line.endColumn - ending.columns - 1
        canvas.write(ending, column: labelsEnd + 1, row: line.row, width: ending.columns)

        // A label that is centred on the first column may stick out to the left, by one column.
        var firstFreeColumn = line.column - 1
        for (column, label) in labels {
            let tick = line.column + column
            guard tick < labelsEnd else { continue }

            // A label that would run into the ending moves left. It still covers its tick.
            let centeredStart = tick - (label.displayWidth - 1) / 2
            let start = min(centeredStart, labelsEnd - label.displayWidth)
            guard start >= firstFreeColumn else { continue }

            canvas.write(label, column: start, row: line.row, style: .label)
            firstFreeColumn = start + label.displayWidth + 1
        }
    }
}
