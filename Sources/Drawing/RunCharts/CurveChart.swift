import Charts
import Text

/// Up to four rising curves of a share, each with its own mark and colour.
///
/// ```
/// 100%┤          ○○○○  ●●●●
///     │      ○○●●●●●●●●
///   0%┤●●●●●●●●
///      0    2    4    6  rounds
/// ```
package struct CurveChart {
    package struct Point: Hashable {
        package let x: Double
        /// The height, 0...1.
        package let share: Double

        package init(x: Double, share: Double) { (self.x, self.share) = (x, share) }
    }

    package struct Curve: Hashable {
        package let name: String
        /// The corners of the line, from left to right.
        package let points: [Point]

        package init(name: String, points: [Point]) { (self.name, self.points) = (name, points) }
    }

    private let curves: [Curve]
    private let unit: String
    /// The end of the horizontal axis.
    private let end: Double
    private let marks: [Cell]

    /// Creates a chart whose horizontal axis reaches at least to `leastEnd`.
    package init(curves: [Curve], unit: String, leastEnd: Double, glyphs: GlyphSet) {
        (self.curves, self.unit) = (Array(curves.prefix(4)), unit)
        let last = curves.compactMap { $0.points.last?.x }.reduce(1, max)
        // The axis grows in steps, so that it does not move in every frame.
        var end = max(4, leastEnd)
        while end < last { end = (end * 1.5).rounded(.up) }
        self.end = end
        let symbols: [Unicode.Scalar] =
            glyphs == .ascii ? ["#", "o", "+", "x"] : ["●", "○", "+", "x"]
        let styles: [Style] = [.bar, .repair, .metric, .partlyInformed]
        marks = zip(symbols, styles).map { Cell(glyph: $0, style: $1) }
    }

    /// Returns the names of the curves with their marks.
    package func legend(gap: String) -> StyledText {
        let entries: [StyledText] = zip(curves, marks).map { curve, mark in
            StyledText.sign(mark.glyph, mark.style) + StyledText.label(" \(curve.name)")
        }
        return .joining(entries, by: gap)
    }

    package func draw(on canvas: inout Canvas, in area: Rect) {
        let plot = area.droppingColumns(5).highest(area.rows - 2)
        guard plot.columns >= 8, plot.rows >= 2 else { return }
        for offset in 0..<plot.columns {
            // Curves that share a cell take turns from column to column.
            for turn in curves.indices {
                let index = (turn + offset) % curves.count
                for height in heights(of: curves[index], atColumn: offset, in: plot) {
                    canvas[plot.column + offset, plot.endRow - 1 - height] = marks[index]
                }
            }
        }
        let axis = AxisScale(.linear, range: 0...end)
        let ticks = axis.ticks(atMost: max(2, plot.columns / 8)).filter { $0 == $0.rounded() }
        let scale = Double(plot.columns - 1) / end
        ChartAxes(plot: plot).draw(
            vertical: [(0, "100%"), (plot.rows - 1, "0%")],
            horizontal: ticks.map { (Int(($0 * scale).rounded()), $0.grouped) }, unit: unit,
            on: &canvas)
    }

    /// Returns the rows, from the bottom, that `curve` takes in a column of `plot`.
    private func heights(of curve: Curve, atColumn offset: Int, in plot: Rect) -> Range<Int> {
        let step = end / Double(plot.columns - 1)
        let x = Double(offset) * step
        guard let last = curve.points.last, x - step < last.x else { return 0..<0 }
        let heights: [Int] = [x - step, x].map { x in
            let share = curve.share(at: x)
            // Only a curve that is complete touches the top row.
            let height = Int((share * Double(plot.rows - 1)).rounded())
            return share >= 1 ? height : min(height, plot.rows - 2)
        }
        return min(heights[0] + 1, heights[1])..<heights[1] + 1
    }
}

extension CurveChart.Curve {
    /// Returns the height of the line at `x`, which is constant beyond its ends.
    fileprivate func share(at x: Double) -> Double {
        guard let next = points.firstIndex(where: { $0.x > x }) else {
            return points.last?.share ?? 0
        }
        guard next > 0 else { return points[0].share }
        let (left, right) = (points[next - 1], points[next])
        let progress = (x - left.x) / (right.x - left.x)
        return left.share + (right.share - left.share) * progress
    }
}
