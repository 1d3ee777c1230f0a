/// Vertical bars, in eighths of a cell.
package struct ColumnChart {
    /// One entry per bar, left to right.
    let heights: [Int]
    /// The height that fills the area.
    let peak: Int
    let barColumns: Int
    /// The number of free columns to the right of each bar; less than `barColumns`.
    let gap: Int

    package init(heights: [Int], peak: Int, barColumns: Int = 1, gap: Int = 0) {
        (self.heights, self.peak, self.barColumns, self.gap) = (heights, peak, barColumns, gap)
    }

    private static let eighths: [Unicode.Scalar] = [" ", "▁", "▂", "▃", "▄", "▅", "▆", "▇", "█"]

    /// Draws the bars from the left of `area`; any height above 0 is visible. With `glyph`, bars
    /// consist of whole cells.
    package func draw(
        on canvas: inout Canvas, in area: Rect, style: Style, glyph: Unicode.Scalar? = nil
    ) {
        guard area.rows > 0 else { return }
        for (bar, height) in heights.enumerated() where height > 0 {
            let level = max(1, min(height, peak) * area.rows * 8 / max(1, peak))
            let barArea = area.droppingColumns(bar * barColumns).leftmost(barColumns - gap)
            for row in 0..<area.rows where level > row * 8 {
                let cell = Cell(glyph: glyph ?? Self.eighths[min(8, level - row * 8)], style: style)
                canvas.fill(barArea.line(area.rows - 1 - row), with: cell)
            }
        }
    }
}
