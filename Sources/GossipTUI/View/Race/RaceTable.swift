import Drawing
import Engine
import Text

/// A table that compares the metrics of a race's clusters, ticks the best value in each row, and
/// ends with a verdict that names the winner. `RaceMetrics` shows it. A *side* is the index of a
/// cluster, in `names`, `snapshots` and the values of a row.
///
/// ```
///                           grid      heap    ratio
///  median latency, ms        600       300 ✓   2.00
///  messages per operation  27.81 ✓   45.10     0.62
///  grid needs fewer messages, but heap is faster
/// ```
struct RaceTable {
    let names: [String]
    let snapshots: [ClusterSnapshot]
    var glyphs = GlyphSet.braille

    /// Values that differ by at most this share are equal: the quantiles are no more exact.
    private static let tieTolerance = 0.01

    /// The latencies are quantiles: 0.5 is the median, and 1 the maximum.
    private static let medianLatency = Metric.latency(0.5)
    static let maxLatency = Metric.latency(1)
    /// The median and the maximum of the latencies that are estimated from the clients' reads.
    private static let stableLatencies: [Metric] = [.stable(0.5), .stable(1)]

    /// The columns after each value, for a space and the tick.
    private static let tickColumns = 2
    /// The width of a cluster's name or value: the least, and the usual one if there is room.
    private static let minValueColumns = 6
    private static let usualValueColumns = 12

    /// The metrics that a small table keeps.
    private static let mainMetrics: [Metric] = [
        medianLatency, maxLatency, .missing, .messagesPerOperation,
    ]

    /// One metric for all clusters, with nil for a missing measurement. Lower is better.
    struct Row {
        let title: String
        let values: [Double?]
        var hasDecimals = false
        /// False if no value should be marked as better.
        var isJudged = true
        /// True if the row is kept in a small table.
        var isMain = false

        /// True if the metric was measured in all clusters.
        var isComparable: Bool { !values.contains(nil) }

        /// The sides with the lowest value; empty if all are equal, if a value is missing, or if
        /// the row is not judged.
        var bestSides: [Int] {
            let known = values.compactMap(\.self)
            guard isJudged, isComparable, let lowest = known.min() else { return [] }
            let sides = known.indices.filter {
                known[$0] - lowest <= RaceTable.tieTolerance * known[$0]
            }
            return sides.count == known.count ? [] : sides
        }
    }

    /// True if the last column has the first cluster's value divided by the second's.
    private var hasRatios: Bool { names.count == 2 }
    private var ratioColumns: Int { hasRatios ? 6 : 0 }

    func draw(on canvas: inout Canvas, in area: Rect) {
        var rows = allRows
        let titleColumns = rows.map(\.title.columns).max() ?? 0

        // Each cluster gets the same width.
        let longestName = names.map(\.columns).max() ?? 0
        let columnsPerCluster = (area.columns - titleColumns - ratioColumns) / names.count
        let wanted = max(Self.usualValueColumns, longestName)
        let available = columnsPerCluster - Self.tickColumns
        let valueColumns = max(Self.minValueColumns, min(wanted, available))

        let headingNames = shortNames(within: valueColumns)
        let indent = String(repeating: " ", count: titleColumns)
        let cells = headingNames.map { $0.rightAligned(to: valueColumns) + "  " }
        let heading =
            StyledText(indent + cells.joined(), .title) + .label(hasRatios ? " ratio" : "")

        // The verdict gets its lines first. If the heading and the rows do not fit above it, the
        // minor rows are dropped from the bottom up, and then the table is cut off.
        let verdict = verdict(headingNames).wrapped(to: area.columns, style: .metric)
        let room = max(0, area.rows - verdict.count)
        while rows.count + 1 > room, let lastMinor = rows.lastIndex(where: { !$0.isMain }) {
            rows.remove(at: lastMinor)
        }

        let table =
            [heading]
            + rows.map { line(for: $0, titleColumns: titleColumns, valueColumns: valueColumns) }
        canvas.write(table.prefix(room) + verdict, in: area)
    }

    /// Returns distinct names for the clusters. It tries the whole names, their first words and
    /// their shortened forms within `columns`, and falls back on `left` and `right`, or letters.
    func shortNames(within columns: Int) -> [String] {
        let firstWords = names.map { String($0.prefix { $0 != " " }) }
        let areWords = firstWords.allSatisfy { $0.first?.isLetter ?? false }
        var choices = [names]
        if areWords { choices.append(firstWords) }
        choices.append(names.map { $0.shortened(to: columns) })

        let usable = choices.first { choice in
            let areDistinct = Set(choice).count == choice.count
            return areDistinct && choice.allSatisfy { $0.columns <= columns }
        }
        return usable ?? Race.placeholders(count: names.count)
    }

    private func line(for row: Row, titleColumns: Int, valueColumns: Int) -> StyledText {
        var line = StyledText.label(row.title.padded(to: titleColumns))
        let bestSides = row.bestSides
        // Beside a best value, the other values get the quieter style of labels.
        let usualStyle: Style = bestSides.isEmpty ? .metric : .label
        let tick = glyphs == .ascii ? " *" : " ✓"

        for (side, value) in row.values.enumerated() {
            let isBetter = bestSides.contains(side)
            let style = isBetter ? .best : usualStyle
            let text = value.map { row.hasDecimals ? $0.withTwoDecimals : $0.whole } ?? "—"
            let mark = isBetter ? tick : "  "
            line += .sign(" ", .label, count: valueColumns - text.columns)
            line += StyledText(text, style) + StyledText(mark, .best)
        }

        if hasRatios, let first = row.values[0], let second = row.values[1], second > 0 {
            // With two decimals, a ratio of 100 or more would leave no space before it.
            let ratio = first / second
            let text = ratio < 100 ? ratio.withTwoDecimals : ratio.whole.shortened(to: ratioColumns)
            line += .label(text.rightAligned(to: ratioColumns))
        }
        return line
    }

    // MARK: Metrics

    /// The rows of a table that has room for all of them.
    private var allRows: [Row] {
        var metrics: [Metric] = [Self.medianLatency, Self.maxLatency]
        metrics += Self.stableLatencies
        metrics += [.missing, .messagesPerOperation]
        // This cost is `settled`, which leaves it out while the first value is still spreading.
        let perValue = Row(
            title: Metric.messagesPerValue.heading,
            values: snapshots.map { $0.settled(.messagesPerValue) }, hasDecimals: true)
        var rows: [Row] = metrics.map(row) + [perValue, row(.redundantShare)]

        // A cluster looks fast and cheap if its values reach few nodes. So if any cluster lacks
        // values, only the row of missing values gets a tick.
        if completeSides.count < names.count {
            let rowOfMissingValues = metrics.firstIndex(of: .missing)
            for index in rows.indices { rows[index].isJudged = index == rowOfMissingValues }
        }
        return rows
    }

    func row(_ metric: Metric) -> Row {
        Row(
            title: metric.heading, values: values(of: metric), hasDecimals: metric.unit == .number,
            isMain: Self.mainMetrics.contains(metric))
    }

    /// Returns a metric of each cluster as the table shows it; nil where it was not measured.
    func values(of metric: Metric) -> [Double?] {
        snapshots.map { snapshot in
            guard let value = snapshot[metric] else { return nil }
            return metric.isTime
                ? withoutJitter(milliseconds: value, of: metric, in: snapshot)
                : value * metric.scale
        }
    }

    /// Rounds a time that is close to a whole number of hops. Messages arrive slightly early or
    /// late, so six hops of 100 ms may take 599 ms in one cluster and 603 ms in another, which
    /// would suggest a winner where there is none.
    private func withoutJitter(
        milliseconds: Double, of metric: Metric, in snapshot: ClusterSnapshot
    )
        -> Double
    {
        // After a fault, the time may be that of a repair, which is no whole number of hops.
        guard !snapshot.disturbances.hasFaults else { return milliseconds }

        let measured = TimeSpan.microseconds(Int64((milliseconds * 1_000).rounded()))
        let rounded = snapshot.scenario.nominalTime(measured).inMilliseconds

        // A stable latency ends at a client's read, which can come at any time. So 599 ms may be
        // its true value, and it is only rounded down.
        let isMeasuredByReads = Self.stableLatencies.contains(metric)
        return isMeasuredByReads ? min(milliseconds, rounded) : rounded
    }

    /// The sides that have no missing values.
    var completeSides: [Int] {
        snapshots.indices.filter { snapshots[$0].missingValues.isEmpty }
    }
}
