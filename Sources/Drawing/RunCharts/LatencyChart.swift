package import Engine
import Text

/// A histogram of latencies. Each *sample* is a latency of a broadcast value: either one for the
/// value as a whole, or one for each delivery of the value to a node.
///
/// ```
///  values           ┊3d median limit
///  80┤      ▂▅█▇▅▂  ┊      ┊3d max limit
///    │  ▁▄████████▃▁┊      ┊
///   0 ▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔
///     0     200    400    600 ms
/// ```
///
/// A chart with `expectations` is *live*: its samples are still coming in, so its axes are chosen
/// to stay steady. A live chart with few rows is *compact*: it has no heading and no base line.
package struct LatencyChart {
    let latencies: LatencyHistogram
    let hasLimits: Bool
    let scale: LatencyScale
    /// Latencies to compare with, drawn as an outline; nil for none.
    let comparison: LatencyHistogram?
    /// True to draw the `comparison`; false if it has its own chart, and only affects the axes.
    let drawsComparison: Bool

    /// The expected size of a live histogram; nil to fit the axes to the latencies.
    package var expectations: Expectations?
    /// The heading of the vertical axis, which says what the bars count.
    package var sampleNoun = "values"

    package init(
        latencies: LatencyHistogram, hasLimits: Bool = false, scale: LatencyScale = .linear,
        comparison: LatencyHistogram? = nil, drawsComparison: Bool = true
    ) {
        self.latencies = latencies
        self.hasLimits = hasLimits
        self.scale = scale
        self.comparison = comparison
        self.drawsComparison = drawsComparison
    }

    /// The smallest size of a readable chart.
    package static let minSize = (columns: 20, rows: 5)

    /// The smallest size of a live chart.
    package static let minLiveSize = (columns: 20, rows: 3)

    /// The least height at which a live chart is not compact.
    private static let minFullRows = 8
    /// The least height at which a compact chart spends a row on the labels of the limits.
    private static let minRowsForLimits = 5
    /// The least width at which a compact chart has a vertical axis. A narrower chart gives those
    /// columns to the bars, since gaps between the bars matter more than the axis.
    private static let minColumnsForVerticalAxis = 34
    /// The width of a count that `abbreviated` has shortened.
    private static let abbreviatedColumns = 3
    /// The least room for the counts beside the vertical axis.
    private static let minCountColumns = 2

    private var isLive: Bool { expectations != nil }

    private struct Layout {
        let isCompact: Bool
        /// True if there is a row above the plot, for the heading and the labels of the limits.
        let hasTopRow: Bool
        let hasVerticalAxis: Bool
        /// The area of the bars.
        let plot: Rect
    }

    package func draw(on canvas: inout Canvas, in area: Rect) {
        let layout = layout(in: area)
        let plot = layout.plot
        let axis = axis(columns: plot.columns)
        let bars = axis.countsPerBar(of: latencies)
        let comparisonBars = comparisonBars(on: axis)
        let peak = peak(of: bars, and: comparisonBars)

        drawAxes(axis, peak: peak, layout: layout, on: &canvas, in: area)

        // The outline is drawn first, and shows in the gaps between the bars.
        if drawsComparison {
            StepOutline(heights: comparisonBars, peak: peak, barColumns: axis.barColumns)
                .draw(on: &canvas, in: plot)
        }
        let gap = hasGaps(barColumns: axis.barColumns) ? 1 : 0
        ColumnChart(heights: bars, peak: peak, barColumns: axis.barColumns, gap: gap)
            .draw(on: &canvas, in: plot, style: .bar)

        guard layout.hasTopRow else { return }
        let heading = layout.isCompact ? "" : sampleNoun
        canvas.write(heading, column: area.column, row: area.row, style: .label)
        if hasLimits { LimitLines(latencies: latencies, axis: axis, plot: plot).draw(on: &canvas) }
    }

    /// Returns the count at the top of the vertical axis.
    private func peak(of bars: [Int], and comparisonBars: [Double]) -> Int {
        // The first few samples of a live chart should not fill the height. If a value will add 24
        // samples, one per delivery, the axis reaches at least to a third of that, 8.
        let samplesPerValue = expectations?.samplesPerValue ?? 0
        let leastPeak = (samplesPerValue + 2) / 3

        let comparisonPeak = Int((comparisonBars.max() ?? 0).rounded(.up))
        return max(bars.max() ?? 0, comparisonPeak, leastPeak)
    }

    private func drawAxes(
        _ axis: any LatencyAxis, peak: Int, layout: Layout, on canvas: inout Canvas, in area: Rect
    ) {
        let plot = layout.plot
        if layout.hasVerticalAxis {
            let peakLabel = isLive ? Self.abbreviated(peak) : peak.grouped
            var countLabels = [(row: 0, label: peakLabel)]
            if !layout.isCompact { countLabels.append((row: plot.rows, label: "0")) }
            ChartAxes(plot: plot, hasBaseLine: !layout.isCompact).draw(
                vertical: countLabels, horizontal: axis.tickLabels, unit: axis.unit, on: &canvas)
        } else {
            ChartAxes.drawLabels(
                axis.tickLabels, ending: .label(axis.unit), on: &canvas, in: area.bottomRows(1))
        }
    }

    /// Returns true if each bar leaves its last column free. Only live charts have such gaps.
    private func hasGaps(barColumns: Int) -> Bool {
        guard isLive else { return false }

        // A bar keeps at least two columns. But the outline of a comparison shows in the gaps, so
        // with a comparison, one column is enough.
        let hasComparison = comparison != nil
        let leastSolidColumns = hasComparison ? 1 : 2
        return barColumns > leastSolidColumns
    }

    private func layout(in area: Rect) -> Layout {
        let isCompact = isLive && area.rows < Self.minFullRows
        let hasTopRow = !isCompact || (hasLimits && area.rows >= Self.minRowsForLimits)
        let rowsAbove = hasTopRow ? 1 : 0
        // Below the plot are the labels and, unless the chart is compact, the base line.
        let rowsBelow = isCompact ? 1 : 2

        // Left of the plot are the counts, and one column for the line of the vertical axis.
        let hasVerticalAxis = !isCompact || area.columns >= Self.minColumnsForVerticalAxis
        let margin = hasVerticalAxis ? countColumns(in: area) + 1 : 0

        let plot = Rect(
            column: area.column + margin, row: area.row + rowsAbove,
            columns: max(1, area.columns - margin), rows: max(0, area.rows - rowsAbove - rowsBelow))
        return Layout(
            isCompact: isCompact, hasTopRow: hasTopRow, hasVerticalAxis: hasVerticalAxis, plot: plot
        )
    }

    private func countColumns(in area: Rect) -> Int {
        if isLive { return Self.abbreviatedColumns }

        // The highest count depends on the number of bars, which depends on the room that the
        // counts leave. To break this circle, the count is estimated with the narrowest margin.
        let narrowestMargin = Self.minCountColumns + 1
        let provisionalAxis = axis(columns: max(1, area.columns - narrowestMargin))
        let highestCount = provisionalAxis.countsPerBar(of: latencies).max() ?? 0
        return max(Self.minCountColumns, highestCount.grouped.displayWidth)
    }

    /// Returns a count in three cells: `840`, `12k`, `.4M`. Each case ends where rounding
    /// would need a fourth cell.
    private static func abbreviated(_ count: Int) -> String {
        switch count {
        case ..<1_000: "\(count)"
        case ..<99_500: "\((count + 500) / 1_000)k"
        case ..<950_000: ".\((count + 50_000) / 100_000)M"
        default: "\(min(99, (count + 500_000) / 1_000_000))M"
        }
    }

    /// Returns an axis that covers the latencies and the comparison.
    func axis(columns: Int) -> any LatencyAxis {
        let both = [latencies, comparison]
        let longest = both.compactMap { $0?.maximum }.max() ?? .zero
        let maximum = expectations?.axisEnd(covering: longest) ?? longest

        let hopTime = expectations?.hopTime ?? .zero
        guard scale == .logarithmic else {
            return LinearLatencyAxis(upTo: maximum, columns: columns, constantHopTime: hopTime)
        }
        let minimum = both.compactMap { $0?.minimum }.min() ?? .zero
        return LogarithmicLatencyAxis(
            from: minimum, upTo: maximum, columns: columns, constantHopTime: hopTime)
    }

    /// Returns the bar heights of the comparison, scaled so that it has as many samples as this
    /// histogram has or, if it is live, expects. Empty if there is nothing to compare with.
    private func comparisonBars(on axis: some LatencyAxis) -> [Double] {
        guard let comparison, comparison.count > 0 else { return [] }
        let total = expectations?.expectedSampleCount(after: latencies.count) ?? latencies.count
        let factor = Double(total) / Double(comparison.count)
        return axis.countsPerBar(of: comparison).map { factor * Double($0) }
    }

    // MARK: Expectations

    package struct Expectations {
        /// The latency that the axis covers even while all latencies are shorter.
        package var expectedLatency: TimeSpan
        /// The number of samples that a value adds on its way through the cluster.
        let samplesPerValue: Int
        /// The time that a message takes over one link, if the bars should be aligned with its
        /// multiples; otherwise zero.
        package var hopTime = TimeSpan.zero

        package init(expectedLatency: TimeSpan, samplesPerValue: Int) {
            self.expectedLatency = max(.milliseconds(1), expectedLatency)
            self.samplesPerValue = max(1, samplesPerValue)
        }

        /// Returns the end of an axis that covers `maximum`.
        ///
        /// So that the axis seldom changes, it starts at the expected latency and grows in four
        /// steps, by a half and by a third in turn: from 800 ms to 1,200, 1,600, 2,400 and 3,200.
        /// For a still longer `maximum`, as after a partition, it ends exactly there.
        func axisEnd(covering maximum: TimeSpan) -> TimeSpan {
            guard maximum <= expectedLatency * 4 else { return maximum }

            var end = expectedLatency.microseconds
            for step in 1...4 {
                // A near miss, such as 803 ms on an axis of 800, is no reason to grow: the last bar
                // also counts the latencies beyond the axis.
                let margin = end / 60
                if maximum.microseconds <= end + margin { break }

                let growsByHalf = step == 1 || step == 3
                end += growsByHalf ? end / 2 : end / 3
            }
            return .microseconds(end)
        }

        /// Returns the number of samples that a histogram with `count` samples will have once the
        /// present value has arrived. With 25 samples per value, 60 samples will become 75.
        ///
        /// This assumes that values spread one at a time. If several do, the result can be too low.
        func expectedSampleCount(after count: Int) -> Int {
            max(1, (count + samplesPerValue - 1) / samplesPerValue) * samplesPerValue
        }
    }
}
