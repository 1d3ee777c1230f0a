package import Engine
import Platform
import Text

/// The course of push-sum: the range of the estimates, or their largest error, in each round.
///
/// ```
/// 25.0┤██▄
///     │█████▄▄▄▄────────
///  1.0┤█▀▀
/// ```
package struct AveragingChart {
    /// The quantity on the vertical axis.
    package enum Measure: Sendable {
        /// The range of the estimates, around a line for the true mean.
        case estimates
        /// The largest relative error on a logarithmic axis, with a line for the tolerance.
        case error
    }

    private let samples: [Averaging.Sample]
    private let measure: Measure

    /// The errors at the ends of the axis, as powers of ten: 0.001 % and 100 %.
    private static let exponents = (lowest: -5.0, highest: 0.0)
    private static let labelColumns = 7

    package init(_ samples: [Averaging.Sample], of measure: Measure) {
        (self.samples, self.measure) = (samples, measure)
    }

    /// Draws the chart with its axes. It needs at least three rows.
    package func draw(on canvas: inout Canvas, in area: Rect) {
        let hasAxis = area.rows >= 6
        let plot = area.droppingColumns(Self.labelColumns).highest(area.rows - (hasAxis ? 2 : 0))
        guard plot.columns >= 4, plot.rows >= 2, let last = samples.last else { return }
        // The scale doubles when the chart is full, so that the picture stands still in between.
        var stride = 1
        while samples.count > stride * plot.columns { stride *= 2 }
        let low = samples.reduce(last.mean) { min($0, $1.estimates.lowerBound) }
        let high = samples.reduce(last.mean) { max($0, $1.estimates.upperBound) }
        func height(of value: Double) -> Int {
            let share =
                measure == .estimates
                ? (value - low) / max(high - low, 1e-9)
                : 1 - log10(max(value, 1e-9)) / Self.exponents.lowest
            return min(2 * plot.rows - 1, max(0, Int(share * Double(2 * plot.rows))))
        }
        func row(of value: Double) -> Int { plot.rows - 1 - height(of: value) / 2 }
        let target = measure == .estimates ? last.mean : Averaging.tolerance
        canvas.fill(plot.line(row(of: target)), with: Cell(glyph: "─", style: .label))
        for column in 0..<plot.columns where column * stride < samples.count {
            let sample = samples[column * stride]
            let halves =
                measure == .estimates
                ? height(of: sample.estimates.lowerBound)...height(of: sample.estimates.upperBound)
                : 0...height(of: sample.error)
            let style: Style = sample.error <= Averaging.tolerance ? .pass : .bar
            for line in halves.lowerBound / 2...halves.upperBound / 2 {
                let (lower, upper) = (halves.contains(2 * line), halves.contains(2 * line + 1))
                canvas[plot.column + column, plot.endRow - 1 - line] = Cell(
                    glyph: lower && upper ? "█" : lower ? "▄" : "▀", style: style)
            }
        }
        let labels: [(value: Double, text: String)] =
            measure == .estimates
            ? [low, high, last.mean].map { ($0, $0.fixed($0 < 9_999 ? 1 : 0)) }
            : [(1, "100 %"), (Averaging.tolerance, "0.1 %")]
        for line in plot.rowRange {
            canvas[plot.column - 1, line] = Cell(glyph: "│", style: .frame)
        }
        if hasAxis { drawTimeAxis(below: plot, stride: stride, on: &canvas) }
        for (value, text) in labels {
            canvas.write(
                text.rightAligned(to: Self.labelColumns - 1), column: area.column,
                row: plot.row + row(of: value), style: .label)
            canvas[plot.column - 1, plot.row + row(of: value)] = Cell(glyph: "┤", style: .frame)
        }
    }

    private func drawTimeAxis(below plot: Rect, stride: Int, on canvas: inout Canvas) {
        let columns = Swift.stride(from: 0, to: plot.columns, by: 8)
            .filter { $0 * stride < samples.count }
        let times = columns.map { samples[$0 * stride].instant.sinceStart.inSeconds }
        // Labels get the fewest decimals with which none is off by much more than a column.
        let limit = times.count > 1 ? (times[1] - times[0]) / 7 : 0.5
        let digits = [1.0, 10, 100].firstIndex { scale in
            times.allSatisfy { abs(($0 * scale).rounded() / scale - $0) <= limit }
        }
        let ticks = zip(columns, times).map { (column: $0, label: $1.fixed(digits ?? 3)) }
        ChartAxes(plot: plot).draw(vertical: [], horizontal: ticks, unit: "s", on: &canvas)
    }
}
