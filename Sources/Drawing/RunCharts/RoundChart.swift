package import Engine
import Platform
import Text

/// A protocol's chart: the range of a quantity in each round, around a line for its target. If the
/// samples have a mean, that is a curve, and the range is a stipple behind it.
///
/// ```
/// 25.0┤██▄
///     │█████▄▄▄▄────────
///  1.0┤█▀▀
/// ```
package struct RoundChart {
    private let chart: ProtocolChart
    private var samples: [ProtocolChart.Sample] { chart.samples }

    /// The share at the bottom of a logarithmic axis, as a power of ten: 0.001 %.
    private static let lowestExponent = -5.0
    private static let labelColumns = 7

    package init(_ chart: ProtocolChart) { self.chart = chart }

    /// Draws the chart with its axes. It needs at least three rows.
    package func draw(on canvas: inout Canvas, in area: Rect) {
        let hasAxis = area.rows >= 6
        let plot = area.droppingColumns(Self.labelColumns).highest(area.rows - (hasAxis ? 2 : 0))
        guard plot.columns >= 4, plot.rows >= 2, samples.contains(where: { $0.range != nil }) else {
            return
        }
        // The scale doubles when the chart is full, so that the picture stands still in between.
        var stride = 1
        while samples.count > stride * plot.columns { stride *= 2 }
        let low = samples.reduce(chart.target) { min($0, $1.range?.lowerBound ?? $0) }
        let high = samples.reduce(chart.target) { max($0, $1.range?.upperBound ?? $0) }
        func height(of value: Double) -> Int {
            let share =
                chart.axis == .linear
                ? (value - low) / max(high - low, .leastNormalMagnitude)
                : 1 - log10(max(value, 1e-9)) / Self.lowestExponent
            return min(2 * plot.rows - 1, max(0, Int(share * Double(2 * plot.rows))))
        }
        func row(of value: Double) -> Int { plot.rows - 1 - height(of: value) / 2 }
        canvas.fill(plot.line(row(of: chart.target)), with: Cell(glyph: "─", style: .label))
        for column in 0..<plot.columns where column * stride < samples.count {
            let sample = samples[column * stride]
            guard let range = sample.range else { continue }
            if let parts = sample.parts {
                drawStack(parts, of: high, column: plot.column + column, in: plot, on: &canvas)
                continue
            }
            var halves = height(of: range.lowerBound)...height(of: range.upperBound)
            if let mean = sample.mean {
                for line in row(of: range.upperBound)...row(of: range.lowerBound) {
                    canvas[plot.column + column, plot.row + line] = Cell(glyph: "░", style: .faint)
                }
                halves = height(of: mean)...height(of: mean)
            }
            let style: Style = sample.isOnTarget ? .pass : .bar
            for line in halves.lowerBound / 2...halves.upperBound / 2 {
                let (lower, upper) = (halves.contains(2 * line), halves.contains(2 * line + 1))
                canvas[plot.column + column, plot.endRow - 1 - line] = Cell(
                    glyph: lower && upper ? "█" : lower ? "▄" : "▀", style: style)
            }
        }
        let percent = (chart.target * 100_000).rounded() / 1_000
        let labels: [(value: Double, text: String)] =
            chart.axis == .linear
            ? [low, high, chart.target].map { ($0, Self.label(of: $0)) }
            : [(1, "100 %"), (chart.target, "\(percent.plain) %")]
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

    private static func label(of value: Double) -> String {
        [3, 2].lazy.map(value.significant).first { $0.count < labelColumns } ?? value.significant(1)
    }

    /// Draws a stacked bar of marks.
    private func drawStack(
        _ parts: [ProtocolChart.Part], of total: Double, column: Int, in plot: Rect,
        on canvas: inout Canvas
    ) {
        var (line, sum) = (0, 0)
        for part in parts {
            sum += part.count
            // A rare mark, such as a leader's, still gets a cell.
            let end = min(
                plot.rows, max(line + 1, Int((Double(sum * plot.rows) / total).rounded())))
            for line in min(line, end - 1)..<end {
                canvas[column, plot.endRow - 1 - line] = Cell(
                    glyph: part.symbol, style: MarkingOverlay.style(ofShade: part.shade))
            }
            line = end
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
