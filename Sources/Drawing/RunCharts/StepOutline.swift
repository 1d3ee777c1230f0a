/// The outline of a histogram, as a line in steps. `LatencyChart` draws it behind its bars, to
/// show a second histogram for comparison.
///
/// ```
///    ╭─────╮
///  ╭─╯     ╰──╮
/// ```
struct StepOutline {
    /// One entry per bar, left to right.
    let heights: [Double]
    /// The height that fills the area.
    let peak: Int
    /// The width of a bar.
    let barColumns: Int

    /// Draws the outline; any height above 0 is visible. Steps are in the last column of a bar.
    func draw(on canvas: inout Canvas, in area: Rect) {
        guard area.rows > 0 else { return }

        // A level is a height in whole rows: 1 is the lowest row of the area, and 0 is not drawn.
        let levels = heights.map { height -> Int in
            let rows = height / Double(max(1, peak)) * Double(area.rows)
            return height > 0 ? min(area.rows, max(1, Int(rows.rounded()))) : 0
        }

        func put(_ glyph: Unicode.Scalar, _ column: Int, _ level: Int) {
            guard level > 0, column < area.columns else { return }
            canvas[area.column + column, area.endRow - level] = Cell(
                glyph: glyph, style: .comparison)
        }

        for (bar, level) in levels.enumerated() {
            let lastColumn = (bar + 1) * barColumns - 1
            for column in bar * barColumns...lastColumn { put("─", column, level) }

            // The step up or down to the next bar: a vertical line with a corner at each end.
            let nextLevel = bar + 1 < levels.count ? levels[bar + 1] : 0
            guard nextLevel != level else { continue }
            for between in min(level, nextLevel)...max(level, nextLevel) {
                put("│", lastColumn, between)
            }
            put(nextLevel > level ? "╯" : "╮", lastColumn, level)
            put(nextLevel > level ? "╭" : "╰", lastColumn, nextLevel)
        }
    }
}
