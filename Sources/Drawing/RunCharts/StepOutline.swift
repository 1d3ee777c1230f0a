/// The outline of a histogram, as a line in steps.
///
/// ```
///    ╭─────╮
///  ╭─╯     ╰──╮
/// ```
struct StepOutline {
    /// The height of each bar, left to right, in the same unit as `peak`.
    let heights: [Double]
    /// The height that fills the area.
    let peak: Int
    let barColumns: Int

    /// Draws a horizontal line at the top of each bar, and joins it to the next bar's line in the
    /// bar's last column.
    func draw(on canvas: inout Canvas, in area: Rect) {
        guard area.rows > 0 else { return }

        let levels = heights.map { level(ofHeight: $0, rowCount: area.rows) }

        func put(_ glyph: Unicode.Scalar, column: Int, level: Int) {
            guard level > 0, column < area.columns else { return }
            canvas[area.column + column, area.endRow - level] = Cell(
                glyph: glyph, style: .comparison)
        }

        for (bar, level) in levels.enumerated() {
            let firstColumn = bar * barColumns
            let lastColumn = firstColumn + barColumns - 1
            for column in firstColumn...lastColumn { put("─", column: column, level: level) }

            // The step up or down to the next bar: a vertical line with a corner at each end.
            // After the last bar, the outline steps down to level 0.
            let nextLevel = bar + 1 < levels.count ? levels[bar + 1] : 0
            guard nextLevel != level else { continue }
            for between in min(level, nextLevel)...max(level, nextLevel) {
                put("│", column: lastColumn, level: between)
            }
            let isStepUp = nextLevel > level
            put(isStepUp ? "╯" : "╮", column: lastColumn, level: level)
            put(isStepUp ? "╭" : "╰", column: lastColumn, level: nextLevel)
        }
    }

    /// Returns the *level* of a bar: its height in whole rows. Level 1 is the lowest row of the
    /// area, and level 0 is not drawn. Any height above 0 gets at least level 1, and so is visible.
    private func level(ofHeight height: Double, rowCount: Int) -> Int {
        guard height > 0 else { return 0 }
        let rows = height / Double(max(1, peak)) * Double(rowCount)
        return min(rowCount, max(1, Int(rows.rounded())))
    }
}
