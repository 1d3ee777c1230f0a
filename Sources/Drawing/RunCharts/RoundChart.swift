package import Engine
import Platform
import Text

/// The picture of a `ProtocolChart`: a quantity that a protocol samples in each round, against
/// time, with a horizontal line at the quantity's target.
///
/// A column shows one sample, which has a range from its lowest to its highest value, in one of
/// three ways:
///
/// - If the sample has `parts`, as a stacked bar.
/// - If it has a `mean`, as a half block at the mean, with the range as a stipple (`░`) behind it.
/// - Otherwise as a bar over the range. Here, the nodes' estimates close in on their target:
///
/// ```
/// 25.0┤██▄
/// 13.0┤█████▄▄▄▄────────
/// 1.00┤█▀▀
/// ```
package struct RoundChart {
    private let chart: ProtocolChart
    private var samples: [ProtocolChart.Sample] { chart.samples }

    /// The share at the bottom of a logarithmic axis, as a power of ten: 0.001 %.
    private static let lowestExponent = -5.0
    /// The columns left of the plot, for the vertical axis and its labels.
    private static let labelColumns = 7
    /// The rows below the plot, for the time axis and its labels.
    private static let timeAxisRows = 2
    /// The least height at which the chart has a time axis.
    private static let minRowsForTimeAxis = 6
    /// The size below which a plot is not drawn.
    private static let smallestPlot = (columns: 4, rows: 2)
    /// The distance between the labels of the time axis.
    private static let columnsPerTick = 8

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
            let halfRowCount = 2 * rows
            let halfRow = Int(height(of: value) * Double(halfRowCount))
            return min(halfRowCount - 1, max(0, halfRow))
        }

        /// Returns the height of `value`, which is 0 at the bottom of the axis and 1 at its top.
        private func height(of value: Double) -> Double {
            switch axis {
            case .linear:
                // `max` avoids a division by zero if all values are equal.
                return (value - low) / max(high - low, .leastNormalMagnitude)
            case .logarithmicShare:
                // Zero has no logarithm, so it counts as a share far below the bottom of the axis.
                let exponent = log10(max(value, 1e-9))
                return 1 - exponent / RoundChart.lowestExponent
            }
        }

        /// Returns the row of `value`, counted from the top.
        func row(of value: Double) -> Int { rows - 1 - halfRow(of: value) / 2 }
    }

    /// Draws the chart with its axes, or nothing if the area is too small or no sample has a value.
    package func draw(on canvas: inout Canvas, in area: Rect) {
        let hasTimeAxis = area.rows >= Self.minRowsForTimeAxis
        let plotRows = area.rows - (hasTimeAxis ? Self.timeAxisRows : 0)
        let plot = area.droppingColumns(Self.labelColumns).topRows(plotRows)
        guard plot.columns >= Self.smallestPlot.columns, plot.rows >= Self.smallestPlot.rows,
            samples.contains(where: { $0.range != nil })
        else { return }

        // If there are more samples than columns, only every second sample is shown, or every
        // fourth, and so on. So the picture does not shift, unless the protocol drops old samples.
        var sampleStep = 1
        while samples.count > sampleStep * plot.columns { sampleStep *= 2 }

        let low = samples.reduce(chart.target) { min($0, $1.range?.lowerBound ?? $0) }
        let high = samples.reduce(chart.target) { max($0, $1.range?.upperBound ?? $0) }
        let scale = VerticalScale(axis: chart.axis, low: low, high: high, rows: plot.rows)

        canvas.fill(plot.line(scale.row(of: chart.target)), with: Cell(glyph: "─", style: .label))
        for offset in 0..<plot.columns where offset * sampleStep < samples.count {
            let strip = Rect(
                column: plot.column + offset, row: plot.row, columns: 1, rows: plot.rows)
            draw(samples[offset * sampleStep], scale, in: strip, on: &canvas)
        }

        if hasTimeAxis { drawTimeAxis(below: plot, sampleStep: sampleStep, on: &canvas) }
        drawVerticalAxis(scale, beside: plot, on: &canvas, in: area)
    }

    private func drawVerticalAxis(
        _ scale: VerticalScale, beside plot: Rect, on canvas: inout Canvas, in area: Rect
    ) {
        let axisColumn = plot.column - 1
        for row in plot.rowRange { canvas[axisColumn, row] = Cell(glyph: "│", style: .frame) }
        for (value, text) in verticalLabels(of: scale) {
            let row = plot.row + scale.row(of: value)
            canvas.write(
                text.rightAligned(to: Self.labelColumns - 1), column: area.column, row: row,
                style: .label)
            canvas[axisColumn, row] = Cell(glyph: "┤", style: .frame)
        }
    }

    // MARK: Samples

    private func draw(
        _ sample: ProtocolChart.Sample, _ scale: VerticalScale, in strip: Rect,
        on canvas: inout Canvas
    ) {
        guard let range = sample.range else { return }
        if let parts = sample.parts {
            return drawStack(parts, of: scale.high, in: strip, on: &canvas)
        }

        let style: Style = sample.isOnTarget ? .pass : .bar
        if let mean = sample.mean {
            for row in scale.row(of: range.upperBound)...scale.row(of: range.lowerBound) {
                canvas[strip.column, strip.row + row] = Cell(glyph: "░", style: .faint)
            }
            let halfRow = scale.halfRow(of: mean)
            fill(halfRow...halfRow, style: style, in: strip, on: &canvas)
        } else {
            let halfRows = scale.halfRow(of: range.lowerBound)...scale.halfRow(of: range.upperBound)
            fill(halfRows, style: style, in: strip, on: &canvas)
        }
    }

    /// Fills the `halfRows` of `strip`, which count from the bottom, with blocks.
    private func fill(
        _ halfRows: ClosedRange<Int>, style: Style, in strip: Rect, on canvas: inout Canvas
    ) {
        // A level is a row, counted from the bottom. Level n has the half rows 2n and 2n + 1.
        for level in halfRows.lowerBound / 2...halfRows.upperBound / 2 {
            let hasLowerHalf = halfRows.contains(2 * level)
            let hasUpperHalf = halfRows.contains(2 * level + 1)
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
        var countSoFar = 0
        for part in parts {
            countSoFar += part.count
            let proportionalEnd = Int((Double(countSoFar * strip.rows) / total).rounded())

            // Each part gets at least one cell, so that a rare mark, such as a leader's, usually
            // shows. If the strip is full, the part overwrites the top cell, and may hide another.
            let endLevel = min(strip.rows, max(filledRows + 1, proportionalEnd))
            let startLevel = min(filledRows, endLevel - 1)
            for level in startLevel..<endLevel {
                canvas[strip.column, strip.endRow - 1 - level] = Cell(
                    glyph: part.symbol, style: MarkingOverlay.style(ofShade: part.shade))
            }
            filledRows = endLevel
        }
    }

    // MARK: Axes

    /// Returns the labels of the vertical axis. The target is last, so that it covers another label
    /// in the same row.
    private func verticalLabels(of scale: VerticalScale) -> [(value: Double, text: String)] {
        if chart.axis == .linear {
            return [scale.low, scale.high, chart.target].map { ($0, Self.label(of: $0)) }
        }

        // The target is a share; its label is in percent, rounded to three decimals. For example,
        // 0.000123456 becomes `0.012 %`.
        let percent = (chart.target * 100_000).rounded() / 1_000
        return [(1, "100 %"), (chart.target, "\(percent.compactText) %")]
    }

    /// Returns `value` with three significant digits, or fewer if those do not fit beside the axis.
    private static func label(of value: Double) -> String {
        [3, 2].lazy.map(value.significant).first { $0.count < labelColumns } ?? value.significant(1)
    }

    /// Draws the time axis, with labels in seconds as far as there are samples.
    private func drawTimeAxis(below plot: Rect, sampleStep: Int, on canvas: inout Canvas) {
        let columns = stride(from: 0, to: plot.columns, by: Self.columnsPerTick)
            .filter { $0 * sampleStep < samples.count }
        let times = columns.map { samples[$0 * sampleStep].instant.sinceStart.inSeconds }

        let decimalCount = Self.decimalCount(forTicksAt: times)
        let ticks = zip(columns, times).map { (column: $0, label: $1.fixed(decimalCount)) }
        ChartAxes(plot: plot).draw(vertical: [], horizontal: ticks, unit: "s", on: &canvas)
    }

    /// Returns the fewest decimals, 3 at most, with which no label of `times` is off by much more
    /// than the time of one column. A single label gets no decimals.
    private static func decimalCount(forTicksAt times: [Double]) -> Int {
        guard times.count > 1 else { return 0 }

        let timeBetweenTicks = times[1] - times[0]
        let tolerance = timeBetweenTicks / Double(columnsPerTick - 1)
        for (decimalCount, factor) in [(0, 1.0), (1, 10.0), (2, 100.0)] {
            let isCloseEnough = times.allSatisfy { time in
                let rounded = (time * factor).rounded() / factor
                return abs(rounded - time) <= tolerance
            }
            if isCloseEnough { return decimalCount }
        }
        return 3
    }
}
