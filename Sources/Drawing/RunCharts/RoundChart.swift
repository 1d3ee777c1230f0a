package import Engine
import Platform
import Text

/// The picture of a `ProtocolChart`: a quantity that a protocol samples in each round, against
/// time, with a horizontal line at the quantity's target.
///
/// A column shows one sample, in one of three ways: a bar from its lowest to its highest value; its
/// mean, with that range as a stipple behind it; or, if it has `parts`, a stacked bar.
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
    /// The columns left of the plot, for the vertical axis and its labels.
    private static let labelColumns = 7

    package init(_ chart: ProtocolChart) { self.chart = chart }

    /// The mapping from values to heights in the plot. Half blocks (`▄`, `▀`) give each row two
    /// heights.
    private struct VerticalScale {
        let axis: ProtocolChart.Axis
        /// The least and the greatest of all samples and the target; the ends of a linear axis.
        let low: Double
        let high: Double
        let rows: Int

        /// Returns the half row of `value`, counted from the bottom.
        func halfRow(of value: Double) -> Int {
            let share =
                axis == .linear
                ? (value - low) / max(high - low, .leastNormalMagnitude)
                : 1 - log10(max(value, 1e-9)) / RoundChart.lowestExponent
            return min(2 * rows - 1, max(0, Int(share * Double(2 * rows))))
        }

        /// Returns the row of `value`, counted from the top.
        func row(of value: Double) -> Int { rows - 1 - halfRow(of: value) / 2 }
    }

    /// Draws the chart with its axes, or nothing if the area is too small or no sample has a value.
    package func draw(on canvas: inout Canvas, in area: Rect) {
        let hasTimeAxis = area.rows >= 6
        let plot = area.droppingColumns(Self.labelColumns).highest(
            area.rows - (hasTimeAxis ? 2 : 0))
        guard plot.columns >= 4, plot.rows >= 2, samples.contains(where: { $0.range != nil }) else {
            return
        }

        // A column shows every `stride`-th sample. The stride doubles when the chart is full, so
        // that the picture stands still in between.
        var stride = 1
        while samples.count > stride * plot.columns { stride *= 2 }
        let low = samples.reduce(chart.target) { min($0, $1.range?.lowerBound ?? $0) }
        let high = samples.reduce(chart.target) { max($0, $1.range?.upperBound ?? $0) }
        let scale = VerticalScale(axis: chart.axis, low: low, high: high, rows: plot.rows)

        canvas.fill(plot.line(scale.row(of: chart.target)), with: Cell(glyph: "─", style: .label))
        for offset in 0..<plot.columns where offset * stride < samples.count {
            let strip = Rect(
                column: plot.column + offset, row: plot.row, columns: 1, rows: plot.rows)
            draw(samples[offset * stride], scale, in: strip, on: &canvas)
        }

        let axisColumn = plot.column - 1
        for row in plot.rowRange { canvas[axisColumn, row] = Cell(glyph: "│", style: .frame) }
        if hasTimeAxis { drawTimeAxis(below: plot, stride: stride, on: &canvas) }
        for (value, text) in verticalLabels(of: scale) {
            let row = plot.row + scale.row(of: value)
            canvas.write(
                text.rightAligned(to: Self.labelColumns - 1), column: area.column, row: row,
                style: .label)
            canvas[axisColumn, row] = Cell(glyph: "┤", style: .frame)
        }
    }

    // MARK: Samples

    /// Draws a sample in `strip`, its column of the plot.
    private func draw(
        _ sample: ProtocolChart.Sample, _ scale: VerticalScale, in strip: Rect,
        on canvas: inout Canvas
    ) {
        guard let range = sample.range else { return }
        if let parts = sample.parts {
            return drawStack(parts, of: scale.high, in: strip, on: &canvas)
        }

        var solidHalves = scale.halfRow(of: range.lowerBound)...scale.halfRow(of: range.upperBound)
        if let mean = sample.mean {
            for row in scale.row(of: range.upperBound)...scale.row(of: range.lowerBound) {
                canvas[strip.column, strip.row + row] = Cell(glyph: "░", style: .faint)
            }
            solidHalves = scale.halfRow(of: mean)...scale.halfRow(of: mean)
        }

        // A level is a row, counted from the bottom.
        let style: Style = sample.isOnTarget ? .pass : .bar
        for level in solidHalves.lowerBound / 2...solidHalves.upperBound / 2 {
            let hasLowerHalf = solidHalves.contains(2 * level)
            let hasUpperHalf = solidHalves.contains(2 * level + 1)
            let glyph: Unicode.Scalar =
                if hasLowerHalf && hasUpperHalf { "█" } else if hasLowerHalf { "▄" } else { "▀" }
            canvas[strip.column, strip.endRow - 1 - level] = Cell(glyph: glyph, style: style)
        }
    }

    /// Draws a stacked bar from the bottom up. Each part counts the nodes with one mark, such as a
    /// role, and is drawn with the mark's symbol. A count of `total` fills the strip.
    private func drawStack(
        _ parts: [ProtocolChart.Part], of total: Double, in strip: Rect, on canvas: inout Canvas
    ) {
        var filledRows = 0
        var sum = 0
        for part in parts {
            sum += part.count
            let proportionalEnd = Int((Double(sum * strip.rows) / total).rounded())
            // A rare mark, such as a leader's, still gets a cell: the top cell, if all are filled.
            let end = min(strip.rows, max(filledRows + 1, proportionalEnd))
            for level in min(filledRows, end - 1)..<end {
                canvas[strip.column, strip.endRow - 1 - level] = Cell(
                    glyph: part.symbol, style: MarkingOverlay.style(ofShade: part.shade))
            }
            filledRows = end
        }
    }

    // MARK: Axes

    /// Returns the labels of the vertical axis. The target is last, so that it covers another label
    /// in the same row.
    private func verticalLabels(of scale: VerticalScale) -> [(value: Double, text: String)] {
        if chart.axis == .linear {
            return [scale.low, scale.high, chart.target].map { ($0, Self.label(of: $0)) }
        }
        let percent = (chart.target * 100_000).rounded() / 1_000
        return [(1, "100 %"), (chart.target, "\(percent.plain) %")]
    }

    /// Returns `value` with three significant digits, or fewer if those do not fit beside the axis.
    private static func label(of value: Double) -> String {
        [3, 2].lazy.map(value.significant).first { $0.count < labelColumns } ?? value.significant(1)
    }

    /// Draws the time axis, with a label in seconds at every eighth column that has a sample.
    private func drawTimeAxis(below plot: Rect, stride: Int, on canvas: inout Canvas) {
        let columns = Swift.stride(from: 0, to: plot.columns, by: 8)
            .filter { $0 * stride < samples.count }
        let times = columns.map { samples[$0 * stride].instant.sinceStart.inSeconds }

        // Labels get the fewest decimals with which none is off by much more than a column. The
        // index of a power of ten is its number of decimals.
        let tolerance = times.count > 1 ? (times[1] - times[0]) / 7 : 0.5
        let decimals = [1.0, 10, 100].firstIndex { power in
            times.allSatisfy { abs(($0 * power).rounded() / power - $0) <= tolerance }
        }

        let ticks = zip(columns, times).map { (column: $0, label: $1.fixed(decimals ?? 3)) }
        ChartAxes(plot: plot).draw(vertical: [], horizontal: ticks, unit: "s", on: &canvas)
    }
}
