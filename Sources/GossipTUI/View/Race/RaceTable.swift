import Drawing
import Engine
import Text

/// A table that compares the metrics of a race's clusters, marks the best value in each row, and
/// names the winner. `RaceMetrics` shows it. A *side* is the index of a cluster.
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

    /// The smallest relative difference that counts, which matches the precision of the quantiles.
    private static let precision = 0.01

    /// The latencies are quantiles: 0.5 is the median, and 1 the maximum.
    private static let medianLatency = Metric.latency(0.5)
    static let maxLatency = Metric.latency(1)
    /// The median and the maximum of the latencies that are estimated from the clients' reads.
    private static let stableLatencies: [Metric] = [.stable(0.5), .stable(1)]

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

        /// The clusters with the lowest value; empty if all are equal or cannot be compared.
        var best: [Int] {
            let known = values.compactMap(\.self)
            guard isJudged, isComparable, let lowest = known.min() else { return [] }
            let best = known.indices.filter {
                known[$0] - lowest <= RaceTable.precision * known[$0]
            }
            return best.count == known.count ? [] : best
        }
    }

    /// The width of the column of ratios, which only two clusters have.
    private var ratioColumns: Int { names.count == 2 ? 6 : 0 }

    func draw(on canvas: inout Canvas, in area: Rect) {
        var rows = rows
        let titleColumns = rows.map(\.title.columns).max() ?? 0

        // Each cluster gets the same width, which includes two columns for the tick.
        let longestName = names.map(\.columns).max() ?? 0
        let availableColumns = (area.columns - titleColumns - ratioColumns) / names.count
        let cellColumns = max(8, min(max(12, longestName) + 2, availableColumns))
        let heads = shortNames(within: cellColumns - 2)
        let indent = String(repeating: " ", count: titleColumns)
        let cells = heads.map { $0.rightAligned(to: cellColumns - 2) + "  " }
        let heading =
            StyledText(indent + cells.joined(), .title) + .label(ratioColumns > 0 ? " ratio" : "")

        // A small screen may omit rows, but never part of the verdict. The heading takes a row too.
        let verdict = verdict(heads).wrapped(to: area.columns, style: .metric)
        let room = max(0, area.rows - verdict.count)
        while rows.count + 1 > room, let last = rows.lastIndex(where: { !$0.isMain }) {
            rows.remove(at: last)
        }

        let table =
            [heading]
            + rows.map { line(for: $0, titleColumns: titleColumns, cellColumns: cellColumns) }
        canvas.write(table.prefix(room) + verdict, in: area)
    }

    /// Returns distinct names for the clusters, each at most `columns` wide. It tries the whole
    /// names, their first words and their shortened forms, and falls back on placeholders.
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

    private func line(for row: Row, titleColumns: Int, cellColumns: Int) -> StyledText {
        var line = StyledText.label(row.title.padded(to: titleColumns))
        let best = row.best
        let usualStyle: Style = best.isEmpty ? .metric : .label
        let tick = glyphs == .ascii ? " *" : " ✓"

        for (side, value) in row.values.enumerated() {
            let isBetter = best.contains(side)
            let style = isBetter ? .best : usualStyle
            let text = value.map { row.hasDecimals ? $0.withTwoDecimals : $0.whole } ?? "—"
            let mark = isBetter ? tick : "  "
            line += .sign(" ", .label, count: cellColumns - 2 - text.columns)
            line += StyledText(text, style) + StyledText(mark, .best)
        }

        if ratioColumns > 0, let a = row.values[0], let b = row.values[1], b > 0 {
            let ratio = a / b < 100 ? (a / b).withTwoDecimals : (a / b).whole.shortened(to: 6)
            line += .label(ratio.rightAligned(to: 6))
        }
        return line
    }

    // MARK: Metrics

    private var rows: [Row] {
        var metrics: [Metric] = [Self.medianLatency, Self.maxLatency]
        metrics += Self.stableLatencies
        metrics += [.missing, .messagesPerOperation]
        let perValue = Row(
            title: Metric.messagesPerValue.heading,
            values: snapshots.map { $0.settled(.messagesPerValue) }, hasDecimals: true)
        var rows: [Row] = metrics.map(row) + [perValue, row(.redundantShare)]

        // A cluster looks fast and cheap if its values reach few nodes. So if any cluster lacks
        // values, only the row of missing values gets a tick.
        if completeSides.count < names.count {
            for index in rows.indices {
                rows[index].isJudged = index == metrics.firstIndex(of: .missing)
            }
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
            guard metric.isTime else { return value * metric.scale }

            // A time is shown without its jitter. But after a fault, it may be the time of a
            // repair, which is no whole number of hops.
            guard !snapshot.disturbances.hasFaults else { return value }
            let measured = TimeSpan.microseconds(Int64((value * 1_000).rounded()))
            let nominal = snapshot.scenario.nominalTime(measured).inMilliseconds
            // Reads come at any time, so a stable latency has only the jitter that exceeds a hop.
            return Self.stableLatencies.contains(metric) ? min(value, nominal) : nominal
        }
    }

    /// The clusters that have no missing values.
    var completeSides: [Int] {
        snapshots.indices.filter { snapshots[$0].missingValues.isEmpty }
    }
}
