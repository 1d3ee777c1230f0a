package import Engine
import Text

/// A histogram of latencies, with the challenge's limits as vertical lines.
///
/// ```
///  values           ┊3d median limit
///  80┤      ▂▅█▇▅▂  ┊      ┊3d max limit
///    │  ▁▄████████▃▁┊      ┊
///   0 ▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔▔
///     0     200    400    600 ms
/// ```
///
/// A chart with a `growth` is *live*: its samples are still coming in, so its axes are chosen to
/// stay steady. `LatencyAxis` divides the latencies into bars, and `LimitLines` draws the limits.
package struct LatencyChart {
    let latencies: LatencyHistogram
    /// True to mark the challenge's limits.
    let hasLimits: Bool
    let scale: LatencyScale
    /// Latencies to compare with, drawn as an outline; nil for none.
    let comparison: LatencyHistogram?
    /// False if the comparison has its own chart and only determines the shared axes.
    let drawsComparison: Bool

    /// The final size of a histogram that is still growing; nil to fit the axes to the latencies.
    package var growth: Growth?
    /// The name of the samples, which is the heading of the vertical axis.
    package var noun = "values"

    /// The expectations that keep the axes of a live histogram steady.
    package struct Growth {
        /// The latency that the axis covers even while all latencies are shorter.
        package var expectedLatency: TimeSpan
        /// The number of samples that a value adds on its way through the cluster.
        let samplesPerValue: Int
        /// The time of which all latencies are about multiples; zero if there is none.
        package var hop = TimeSpan.zero

        package init(expectedLatency: TimeSpan, samplesPerValue: Int) {
            self.expectedLatency = max(.milliseconds(1), expectedLatency)
            self.samplesPerValue = max(1, samplesPerValue)
        }

        /// Returns the end of an axis that covers `maximum`: the expected latency times 1, 1.5, 2,
        /// 3 or 4. A sixtieth of the axis is tolerance, which the last bar covers.
        func end(covering maximum: TimeSpan) -> TimeSpan {
            // So far beyond the estimate, as after a partition, only the data say what fits.
            guard maximum <= expectedLatency * 4 else { return maximum }

            var end = expectedLatency.microseconds
            var isPowerOfTwo = true
            while end + end / 60 < maximum.microseconds {
                end = isPowerOfTwo ? end * 3 / 2 : end * 4 / 3
                isPowerOfTwo.toggle()
            }
            return .microseconds(end)
        }

        /// Returns the number of samples once the values that are spreading have arrived: `count`
        /// rounded up to a multiple of `samplesPerValue`.
        func total(after count: Int) -> Int {
            max(1, (count + samplesPerValue - 1) / samplesPerValue) * samplesPerValue
        }
    }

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
    package static let smallest = (columns: 20, rows: 5)

    /// The smallest size of a live chart, which omits its heading and its base line if necessary.
    package static let smallestLive = (columns: 20, rows: 3)

    /// The division of the chart's area.
    private struct Layout {
        /// True for a low live chart, which has no base line and no `noun`.
        let isCompact: Bool
        /// True if there is a row above the plot, for the `noun` and the labels of the limits.
        let hasTopRow: Bool
        let hasVerticalAxis: Bool
        /// The area of the bars.
        let plot: Rect
    }

    package func draw(on canvas: inout Canvas, in area: Rect) {
        let layout = layout(in: area)
        let plot = layout.plot
        let axis = axis(columns: plot.columns)
        let bars = axis.bars(of: latencies)
        let comparisonBars = comparisonBars(on: axis)

        // The vertical axis of a live chart covers at least a third of the samples of one value.
        let leastPeak = ((growth?.samplesPerValue ?? 0) + 2) / 3
        let peak = max(bars.max() ?? 0, Int((comparisonBars.max() ?? 0).rounded(.up)), leastPeak)

        if layout.hasVerticalAxis {
            let peakLabel = isLive ? Self.abbreviated(peak) : peak.grouped
            ChartAxes(plot: plot, hasBaseLine: !layout.isCompact).draw(
                vertical: [(0, peakLabel)] + (layout.isCompact ? [] : [(plot.rows, "0")]),
                horizontal: axis.tickLabels, unit: axis.unit, on: &canvas)
        } else {
            ChartAxes.drawLabels(
                axis.tickLabels, ending: .label(axis.unit), on: &canvas, in: area.lowest(1))
        }

        // The outline is drawn first, and shows in the gaps between the bars.
        if drawsComparison {
            StepOutline(heights: comparisonBars, peak: peak, barColumns: axis.barColumns)
                .draw(on: &canvas, in: plot)
        }
        let leastColumnsForGap = comparison == nil ? 3 : 2
        let hasGaps = isLive && axis.barColumns >= leastColumnsForGap
        ColumnChart(heights: bars, peak: peak, barColumns: axis.barColumns, gap: hasGaps ? 1 : 0)
            .draw(on: &canvas, in: plot, style: .bar)

        guard layout.hasTopRow else { return }
        let heading = layout.isCompact ? "" : noun
        canvas.write(heading, column: area.column, row: area.row, style: .label)
        if hasLimits { LimitLines(latencies: latencies, axis: axis, plot: plot).draw(on: &canvas) }
    }

    private var isLive: Bool { growth != nil }

    private func layout(in area: Rect) -> Layout {
        let isCompact = isLive && area.rows < 8
        let hasTopRow = !isCompact || (hasLimits && area.rows >= 5)
        let rowsAbove = hasTopRow ? 1 : 0
        let rowsBelow = isCompact ? 1 : 2

        // The width of the highest count depends on the axis, whose width depends on that of the
        // count. So the count is estimated with a provisional axis.
        let provisionalAxis = axis(columns: max(1, area.columns - 3))
        let countColumns =
            isLive ? 3 : max(2, (provisionalAxis.bars(of: latencies).max() ?? 0).grouped.columns)
        // In a small chart, gaps between the bars matter more than a vertical axis.
        let hasVerticalAxis = !isCompact || area.columns >= 34
        let margin = hasVerticalAxis ? countColumns + 1 : 0

        let plot = Rect(
            column: area.column + margin, row: area.row + rowsAbove,
            columns: max(1, area.columns - margin), rows: max(0, area.rows - rowsAbove - rowsBelow))
        return Layout(
            isCompact: isCompact, hasTopRow: hasTopRow, hasVerticalAxis: hasVerticalAxis, plot: plot
        )
    }

    /// Returns a count in three cells: `840`, `12k`, `.4M`.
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
        let maximum = growth?.end(covering: longest) ?? longest
        guard scale == .logarithmic else {
            return LinearLatencyAxis(upTo: maximum, columns: columns, hop: growth?.hop ?? .zero)
        }
        let minimum = both.compactMap { $0?.minimum }.min() ?? .zero
        return LogarithmicLatencyAxis(
            from: minimum, upTo: maximum, columns: columns, hop: growth?.hop ?? .zero)
    }

    /// Returns the bar heights of the comparison, scaled to the same total; empty if there is no
    /// comparison.
    private func comparisonBars(on axis: some LatencyAxis) -> [Double] {
        guard let comparison, comparison.count > 0 else { return [] }
        let total = growth?.total(after: latencies.count) ?? latencies.count
        let scale = Double(total) / Double(comparison.count)
        return axis.bars(of: comparison).map { scale * Double($0) }
    }
}
