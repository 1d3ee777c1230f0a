/// The outline of a histogram, as a line in steps.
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
    let barColumns: Int

    /// Draws the outline; any height above 0 is visible. Steps are in the last column of a bar.
    func draw(on canvas: inout Canvas, in area: Rect) {
        guard area.rows > 0 else { return }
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
            let last = (bar + 1) * barColumns - 1
            for column in bar * barColumns...last { put("─", column, level) }
            let next = bar + 1 < levels.count ? levels[bar + 1] : 0
            guard next != level else { continue }
            for between in min(level, next)...max(level, next) { put("│", last, between) }
            put(next > level ? "╯" : "╮", last, level)
            put(next > level ? "╭" : "╰", last, next)
        }
    }
}
