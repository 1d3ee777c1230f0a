package import Engine
import Text

/// A histogram of latencies, with the challenge's limits as vertical lines.
///
/// ```
///  values           ┊3d median limit
///  80┤      ▂▅█▇▅▂  ┊      ┊3d max limit
///    │  ▁▄████████▃▁┊      ┊
///   0┼──────┬──────┬──────┬─────
///    0     200    400    600 ms
/// ```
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
    /// The name of the samples.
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

            var (end, isPowerOfTwo) = (expectedLatency.microseconds, true)
            while end + end / 60 < maximum.microseconds {
                end = isPowerOfTwo ? end * 3 / 2 : end * 4 / 3
                isPowerOfTwo.toggle()
            }
            return .microseconds(end)
        }

        /// Returns the number of samples once the values that are spreading have arrived.
        func total(after count: Int) -> Int {
            max(1, (count + samplesPerValue - 1) / samplesPerValue) * samplesPerValue
        }
    }

    package init(
        latencies: LatencyHistogram, hasLimits: Bool = false, scale: LatencyScale = .linear,
        comparison: LatencyHistogram? = nil, drawsComparison: Bool = true
    ) {
        (self.latencies, self.hasLimits, self.scale) = (latencies, hasLimits, scale)
        (self.comparison, self.drawsComparison) = (comparison, drawsComparison)
    }

    /// The smallest size of a readable chart.
    package static let smallest = (columns: 20, rows: 5)

    /// The smallest size of a live chart, which omits its heading and its base line if necessary.
    package static let smallestLive = (columns: 20, rows: 3)

    package func draw(on canvas: inout Canvas, in area: Rect) {
        let isCompact = growth != nil && area.rows < 8
        let top = !isCompact || hasLimits && area.rows >= 5 ? 1 : 0
        let rough = axis(columns: max(1, area.columns - 3))
        let countColumns =
            growth == nil ? max(2, (rough.bars(of: latencies).max() ?? 0).grouped.columns) : 3
        // In a small chart, gaps between the bars matter more than a vertical axis.
        let margin = isCompact && area.columns < 34 ? 0 : countColumns + 1
        let plot = Rect(
            column: area.column + margin, row: area.row + top,
            columns: max(1, area.columns - margin),
            rows: max(0, area.rows - top - (isCompact ? 1 : 2)))
        let axis = axis(columns: plot.columns)
        let bars = axis.bars(of: latencies)
        let comparisonBars = comparisonBars(on: axis)
        let peak = max(
            bars.max() ?? 0, Int((comparisonBars.max() ?? 0).rounded(.up)),
            ((growth?.samplesPerValue ?? 0) + 2) / 3)

        let ticks = axis.ticks.compactMap { tick in
            axis.column(at: tick).map { ($0, tick.grouped) }
        }
        let peakLabel = growth == nil ? peak.grouped : Self.abbreviated(peak)
        if margin == 0 {
            ChartAxes.drawLabels(ticks, ending: .label(axis.unit), on: &canvas, in: area.lowest(1))
        } else {
            ChartAxes(plot: plot, hasBaseLine: !isCompact).draw(
                vertical: [(0, peakLabel)] + (isCompact ? [] : [(plot.rows, "0")]),
                horizontal: ticks,
                unit: axis.unit, on: &canvas)
        }
        if drawsComparison {
            StepOutline(heights: comparisonBars, peak: peak, barColumns: axis.barColumns)
                .draw(on: &canvas, in: plot)
        }
        // The outline shows in the gaps between the bars.
        let gap = growth != nil && axis.barColumns > (comparison == nil ? 2 : 1) ? 1 : 0
        ColumnChart(heights: bars, peak: peak, barColumns: axis.barColumns, gap: gap)
            .draw(on: &canvas, in: plot, style: .bar)
        guard top > 0 else { return }
        let heading = isCompact ? "" : noun
        canvas.write(heading, column: area.column, row: area.row, style: .label)
        if hasLimits { LimitLines(latencies: latencies, axis: axis, plot: plot).draw(on: &canvas) }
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
