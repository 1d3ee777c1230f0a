package import Engine
import Text

/// The two histograms of a comparison on one axis: the baseline in grey, above the changed side.
///
/// ```
///  before the cut       max 400 ms
///     ▂▂ ▄▄ ▇▇ ██
///  since the cut        10 blocked
///     ▂▂ ▄▄ ▇▇                  ██
///  0    200   400   600    blocked
/// ```
///
/// A bar is a share of its own histogram, so a side with many values does not dwarf one with few.
/// Samples that a fault has held up get a separate bar at the right end, so that they do not
/// stretch the axis.
package struct HistogramPair {
    /// The samples of one side of the comparison.
    package struct Histogram {
        let heading: StyledText
        let latencies: LatencyHistogram
        /// The samples that are late, held up or missing.
        let heldUpCount: Int
        /// The number of samples once all values have arrived.
        let total: Int
        /// The reason why there are no bars; empty if it needs none.
        package var placeholder = ""

        package init(
            heading: StyledText, latencies: LatencyHistogram, heldUpCount: Int, expectedCount: Int
        ) {
            self.heading = heading
            self.latencies = latencies
            self.heldUpCount = heldUpCount
            total = max(1, expectedCount, latencies.count + heldUpCount)
        }

        /// Returns `count` in millionths of the total, rounded up so that one sample is visible.
        fileprivate func share(of count: Int) -> Int { (count * 1_000_000 + total - 1) / total }
    }

    /// The smallest size of a readable chart.
    package static let smallest = (columns: 20, rows: 5)

    private let histograms: Pair<Histogram>
    /// The chart of the changed side alone, which supplies the axis.
    private var changed: LatencyChart
    /// The label of the column for samples that are held up.
    package var heldUpLabel = ""
    /// True to mark the challenges' limits on the changed side.
    package var hasLimits = false

    package init(_ histograms: Pair<Histogram>, scale: LatencyScale, growth: LatencyChart.Growth) {
        self.histograms = histograms
        changed = LatencyChart(
            latencies: histograms.changed.latencies, scale: scale,
            comparison: histograms.baseline.latencies)
        changed.growth = growth
    }

    /// The horizontal and the vertical scale of both histograms.
    private struct Scales {
        let axis: any LatencyAxis
        /// The share that fills a histogram's height.
        let peak: Int
    }

    /// The width of the bar for the samples that are held up.
    private static let heldUpColumns = 3

    package func draw(on canvas: inout Canvas, in area: Rect) {
        let axis = changed.axis(columns: area.columns - Self.heldUpColumns)
        let peaks = histograms.map { histogram in
            histogram.share(
                of: max(axis.bars(of: histogram.latencies).max() ?? 0, histogram.heldUpCount))
        }
        let scales = Scales(axis: axis, peak: max(1, peaks.baseline, peaks.changed))

        // The last row is for the labels of the axis; the histograms share the others.
        let rows = (area.rows - 1) / 2
        draw(.baseline, on: &canvas, in: area.highest(rows), scales)
        draw(.changed, on: &canvas, in: area.lowest(rows + 1).highest(rows), scales)
        drawLabels(of: axis, on: &canvas, in: area.lowest(1))
    }

    /// Draws the heading and the bars of one side.
    private func draw(
        _ side: ComparisonSide, on canvas: inout Canvas, in area: Rect, _ scales: Scales
    ) {
        let histogram = histograms[side]
        canvas.writeLine(histogram.heading, in: area)

        // A tall histogram has a base line, and a row for the numbers above its bars.
        let isTall = area.rows >= 7
        let plot = area.droppingRows(1).inset(columns: 0, rows: isTall ? 1 : 0)
        if isTall { canvas.fill(area.lowest(1), with: Cell(glyph: "▔", style: .frame)) }

        canvas.write(histogram.placeholder, wrappedIn: plot, style: .label)

        // Bars show their counts only if the histogram is of a single value, so that they count
        // nodes. Other counts would not match the heights, which are shares.
        let step = scales.axis.barColumns
        let isOfSingleValue = histogram.total == changed.growth?.samplesPerValue
        let hasCounts =
            isTall && !hasLimits && isOfSingleValue
            && "\(histogram.total)".count < min(step, Self.heldUpColumns + 1)

        func drawBar(_ count: Int, in place: Rect, style: Style) {
            guard count > 0 else { return }
            ColumnChart(
                heights: [histogram.share(of: count)], peak: scales.peak, barColumns: place.columns
            )
            .draw(on: &canvas, in: place, style: style)

            guard hasCounts,
                let top = place.rowRange.first(where: { canvas[place.column, $0] != .blank })
            else { return }
            canvas.write(.label("\(count)"), centeredIn: place.line(top - place.row - 1))
        }

        for (bar, count) in scales.axis.bars(of: histogram.latencies).enumerated() {
            let place = plot.droppingColumns(bar * step).leftmost(step > 2 ? step - 1 : step)
            drawBar(count, in: place, style: side == .baseline ? .faint : .bar)
        }
        drawBar(
            histogram.heldUpCount, in: plot.droppingColumns(plot.columns - Self.heldUpColumns),
            style: .lagging)

        // The labels of the limits need the free row above the bars.
        if hasLimits, isTall, side == .changed, histogram.placeholder.isEmpty {
            LimitLines(latencies: histogram.latencies, axis: scales.axis, plot: plot).draw(
                on: &canvas)
        }
    }

    private func drawLabels(of axis: any LatencyAxis, on canvas: inout Canvas, in line: Rect) {
        let isHeldUp = histograms.both.contains { $0.heldUpCount > 0 }
        let heldUp = StyledText(isHeldUp ? heldUpLabel : "", .lagging)
        ChartAxes.drawLabels(
            axis.tickLabels, ending: .joining([.label(axis.unit), heldUp]),
            on: &canvas, in: line)
    }
}
