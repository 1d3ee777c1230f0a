package import Engine
import Text

/// Two histograms of latencies on one axis, which show the effect of a change, such as a cut in the
/// network. The baseline is in grey above the changed side.
///
/// ```
///  before the cut       max 400 ms
///     ▂▂ ▄▄ ▇▇ ██
///  since the cut        10 missing
///     ▂▂ ▄▄ ▇▇                  ██
///  0    200   400      ms  missing
/// ```
///
/// A bar is a share of its own histogram, so a side with many values does not dwarf one with few.
/// Samples that are late or missing, as after a fault, get a separate bar at the right end, so that
/// they do not stretch the axis.
package struct HistogramPair {
    /// The samples of one side of the comparison.
    package struct Histogram {
        let heading: StyledText
        let latencies: LatencyHistogram
        /// The number of samples that are late or missing. They are not in `latencies`.
        let lateOrMissingCount: Int
        /// The number of samples that counts as 100 %: those so far, or the expected number if that
        /// is higher.
        let total: Int
        /// A text that stands in place of the bars, and says why there are none; empty for no text.
        package var placeholder = ""

        package init(
            heading: StyledText, latencies: LatencyHistogram, lateOrMissingCount: Int,
            expectedCount: Int
        ) {
            self.heading = heading
            self.latencies = latencies
            self.lateOrMissingCount = lateOrMissingCount
            total = max(1, expectedCount, latencies.count + lateOrMissingCount)
        }

        /// Returns `count` in millionths of the total, rounded up so that one sample is visible.
        fileprivate func share(of count: Int) -> Int { (count * 1_000_000 + total - 1) / total }
    }

    /// The smallest size of a readable chart.
    package static let minSize = (columns: 20, rows: 5)

    private let histograms: Pair<Histogram>
    /// A chart of both sides that is never drawn. It only supplies the horizontal axis.
    private let axisSource: LatencyChart
    /// The number of samples that one broadcast value adds, such as one for each node it reaches.
    private let samplesPerValue: Int
    /// The wordings of the label of the bar for the samples that are late or missing.
    package var lateOrMissingLabels: [String] = []
    /// True to draw the `LimitLines` on the changed side.
    package var hasLimits = false
    /// False if nothing came before the change, so that the changed side gets all rows.
    package var showsBaseline = true

    package init(
        _ histograms: Pair<Histogram>, scale: LatencyScale,
        expectations: LatencyChart.Expectations
    ) {
        self.histograms = histograms
        var chart = LatencyChart(
            latencies: histograms.changed.latencies, scale: scale,
            comparison: histograms.baseline.latencies)
        chart.expectations = expectations
        axisSource = chart
        samplesPerValue = expectations.samplesPerValue
    }

    private struct Scales {
        let axis: any LatencyAxis
        /// The share that fills a histogram's height.
        let peak: Int
    }

    private static let lateOrMissingColumns = 3
    /// The least height of a *tall* histogram, with its heading. A tall histogram spends one row on
    /// a base line, and one on the text above its bars.
    private static let minTallRows = 7
    /// The least width at which a bar gives up a column for a gap to the next bar.
    private static let minColumnsForGap = 3

    package func draw(on canvas: inout Canvas, in area: Rect) {
        let axis = axisSource.axis(columns: area.columns - Self.lateOrMissingColumns)
        let peaks = histograms.map { histogram in
            let highestBar = axis.countsPerBar(of: histogram.latencies).max() ?? 0
            return histogram.share(of: max(highestBar, histogram.lateOrMissingCount))
        }
        let scales = Scales(axis: axis, peak: max(1, peaks.baseline, peaks.changed))

        // The last row is for the labels of the axis; the histograms share the others.
        // A spare row goes between the two.
        let rows = (area.rows - 1) / (showsBaseline ? 2 : 1)
        let changedWithLabels = area.bottomRows(rows + 1)
        if showsBaseline { draw(.baseline, on: &canvas, in: area.topRows(rows), scales) }
        draw(.changed, on: &canvas, in: changedWithLabels.topRows(rows), scales)
        drawLabels(of: axis, on: &canvas, in: area.bottomRows(1))
    }

    private func draw(
        _ side: ComparisonSide, on canvas: inout Canvas, in area: Rect, _ scales: Scales
    ) {
        let histogram = histograms[side]
        canvas.writeLine(histogram.heading, in: area)

        // Below its heading, a tall histogram has a free row, then the plot, then the base line.
        let isTall = area.rows >= Self.minTallRows
        let plot = area.droppingRows(1).inset(columns: 0, rows: isTall ? 1 : 0)
        if isTall { canvas.fill(area.bottomRows(1), with: Cell(glyph: "▔", style: .frame)) }

        canvas.write(histogram.placeholder, wrappedIn: plot, style: .label)

        // The free row serves either the counts above the bars, or the labels of the limits.
        let barColumns = scales.axis.barColumns
        let showsCounts = isTall && !hasLimits && suitsCounts(histogram, barColumns: barColumns)
        let painter = BarPainter(histogram: histogram, peak: scales.peak, showsCounts: showsCounts)

        let gap = barColumns >= Self.minColumnsForGap ? 1 : 0
        let style: Style = side == .baseline ? .faint : .bar
        for (bar, count) in scales.axis.countsPerBar(of: histogram.latencies).enumerated() {
            let place = plot.droppingColumns(bar * barColumns).leftColumns(barColumns - gap)
            painter.drawBar(of: count, style: style, on: &canvas, in: place)
        }
        let rightEnd = plot.droppingColumns(plot.columns - Self.lateOrMissingColumns)
        painter.drawBar(
            of: histogram.lateOrMissingCount, style: .lagging, on: &canvas, in: rightEnd)

        if hasLimits, isTall, side == .changed, histogram.placeholder.isEmpty {
            let limits = LimitLines(latencies: histogram.latencies, axis: scales.axis, plot: plot)
            limits.draw(on: &canvas)
        }
    }

    private struct BarPainter {
        let histogram: Histogram
        let peak: Int
        /// True to write the number of samples above each bar.
        let showsCounts: Bool

        func drawBar(of count: Int, style: Style, on canvas: inout Canvas, in place: Rect) {
            guard count > 0 else { return }
            let share = histogram.share(of: count)
            let chart = ColumnChart(heights: [share], peak: peak, barColumns: place.columns)
            chart.draw(on: &canvas, in: place, style: style)

            guard showsCounts else { return }
            let bar = place.bottomRows(chart.rowCount(ofHeight: share, in: place))
            let lineAboveBar = bar.line(-1)
            canvas.write(.label("\(count)"), centeredIn: lineAboveBar)
        }
    }

    /// Returns true if the bars of `histogram` can be labelled with their numbers of samples.
    ///
    /// Only the histogram of a single broadcast value is labelled. The bars are shares, so if the
    /// sides have different numbers of values, equal counts can have different heights.
    private func suitsCounts(_ histogram: Histogram, barColumns: Int) -> Bool {
        let isOfSingleValue = histogram.total == samplesPerValue
        guard isOfSingleValue else { return false }

        // No count exceeds the total. It must fit above any bar, and not touch the next count.
        let digitCount = "\(histogram.total)".count
        return digitCount < barColumns && digitCount <= Self.lateOrMissingColumns
    }

    private func drawLabels(of axis: any LatencyAxis, on canvas: inout Canvas, in line: Rect) {
        let hasLateOrMissing = histograms.both.contains { $0.lateOrMissingCount > 0 }
        let unit = StyledText.label(axis.unit)
        let endings = (hasLateOrMissing ? lateOrMissingLabels : []).map {
            StyledText.joining([unit, StyledText($0, .lagging)])
        }

        // The ending takes less than half of the line, and spares the tick that gives the scale.
        let secondTick = axis.tickLabels.dropFirst().first?.column ?? 0
        let freeColumns = min(line.columns / 2 - 1, line.columns - secondTick - 2)
        let ending = endings.first { $0.columns <= freeColumns } ?? endings.last ?? unit
        ChartAxes.drawLabels(axis.tickLabels, ending: ending, on: &canvas, in: line)
    }
}
