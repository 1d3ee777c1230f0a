/// Vertical bars without axes, drawn to an eighth of a cell. In one row, the heights 1, 4 and 8
/// with a `peak` of 8 are `▁▄█`.
package struct ColumnChart {
    /// One entry per bar, left to right.
    let heights: [Int]
    /// The height that fills the area.
    let peak: Int
    /// The width of a bar, including its `gap`.
    let barColumns: Int
    /// The number of free columns to the right of each bar; less than `barColumns`.
    let gap: Int

    package init(heights: [Int], peak: Int, barColumns: Int = 1, gap: Int = 0) {
        self.heights = heights
        self.peak = peak
        self.barColumns = barColumns
        self.gap = gap
    }

    /// Entry i is the character that fills the lowest i eighths of a cell.
    private static let blocks: [Unicode.Scalar] = [" ", "▁", "▂", "▃", "▄", "▅", "▆", "▇", "█"]

    /// Draws the bars from the left of `area`; any height above 0 is visible. If a `glyph` is
    /// given, it fills each cell that a bar reaches, in place of the block characters.
    package func draw(
        on canvas: inout Canvas, in area: Rect, style: Style, glyph: Unicode.Scalar? = nil
    ) {
        guard area.rows > 0 else { return }
        for (bar, height) in heights.enumerated() where height > 0 {
            let barEighths = eighths(ofHeight: height, in: area)
            let barArea = area.droppingColumns(bar * barColumns).leftColumns(barColumns - gap)

            // Rows count from the bottom here.
            for row in 0..<area.rows where barEighths > row * 8 {
                let cellEighths = min(8, barEighths - row * 8)
                let cell = Cell(glyph: glyph ?? Self.blocks[cellEighths], style: style)
                canvas.fill(barArea.line(area.rows - 1 - row), with: cell)
            }
        }
    }

    /// Returns the number of rows of `area` that a bar of `height`, 1 or more, reaches into.
    func rowCount(ofHeight height: Int, in area: Rect) -> Int {
        (eighths(ofHeight: height, in: area) + 7) / 8
    }

    /// Converts `height`, 1 or more, to eighths of a cell. A height above `peak` is cut off.
    private func eighths(ofHeight height: Int, in area: Rect) -> Int {
        let areaEighths = area.rows * 8
        return max(1, min(height, peak) * areaEighths / max(1, peak))
    }
}
