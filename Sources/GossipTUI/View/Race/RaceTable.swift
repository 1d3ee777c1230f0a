import Drawing
import Engine
import Text

/// A table that compares the clusters' metrics, marks the best value in each row, and names the
/// winner.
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

    /// The metrics that a small table keeps.
    private static let mainMetrics: [Metric] = [
        .latency(0.5), .latency(1), .missing, .messagesPerOperation,
    ]

    /// One metric for all clusters, with nil for a missing measurement. Lower is better.
    private struct Row {
        let title: String
        let values: [Double?]
        var hasDecimals = false
        /// False if neither value should be marked as better.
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

        /// The better one of two clusters.
        var better: RaceReport.Side? { best.first.map { $0 == 0 ? .a : .b } }
    }

    /// The width of the column of ratios, which only two clusters have.
    private var ratioColumns: Int { names.count == 2 ? 6 : 0 }

    func draw(on canvas: inout Canvas, in area: Rect) {
        var rows = rows
        let titleColumns = rows.map(\.title.columns).max() ?? 0
        let longest = names.map(\.columns).max() ?? 0
        let widest = (area.columns - titleColumns - ratioColumns) / names.count
        let column = max(8, min(max(12, longest) + 2, widest))
        let heads = shortNames(within: column - 2)
        let heading =
            StyledText(
                String(repeating: " ", count: titleColumns)
                    + heads.map { $0.rightAligned(to: column - 2) + "  " }.joined(), .title)
            + .label(ratioColumns > 0 ? " ratio" : "")
        let verdict = verdict(heads).wrapped(to: area.columns, style: .metric)
        // A small screen may omit rows, but never part of the verdict.
        let room = max(0, area.rows - verdict.count)
        while rows.count >= room, let last = rows.lastIndex(where: { !$0.isMain }) {
            rows.remove(at: last)
        }
        let statistics =
            [heading] + rows.map { line(for: $0, titleColumns: titleColumns, column: column) }
        canvas.write(statistics.prefix(room) + verdict, in: area)
    }

    /// Returns distinct names for the clusters, each at most `columns` wide.
    func shortNames(within columns: Int) -> [String] {
        let firstWords = names.map { String($0.prefix { $0 != " " }) }
        let areWords = firstWords.allSatisfy { $0.first?.isLetter ?? false }
        let choices =
            [names] + (areWords ? [firstWords] : []) + [names.map { $0.shortened(to: columns) }]
        return choices.first { choice in
            Set(choice).count == choice.count && choice.allSatisfy { $0.columns <= columns }
        } ?? Race.placeholders(count: names.count)
    }

    private func line(for row: Row, titleColumns: Int, column: Int) -> StyledText {
        var line = StyledText.label(row.title.padded(to: titleColumns))
        let best = row.best
        let usualStyle: Style = best.isEmpty ? .metric : .label
        let tick = glyphs == .ascii ? " *" : " ✓"

        for (side, value) in row.values.enumerated() {
            let isBetter = best.contains(side)
            let style = isBetter ? .best : usualStyle
            let text = value.map { row.hasDecimals ? $0.withTwoDecimals : $0.whole } ?? "—"
            let mark = isBetter ? tick : "  "
            line += .sign(" ", .label, count: column - 2 - text.columns)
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
        let metrics: [Metric] = [
            .latency(0.5), .latency(1), .stable(0.5), .stable(1), .missing, .messagesPerOperation,
        ]
        let perValue = Row(
            title: Metric.messagesPerValue.heading,
            values: snapshots.map { $0.settled(.messagesPerValue) }, hasDecimals: true)
        var rows: [Row] = metrics.map(row) + [perValue, row(.redundantShare)]
        // A cluster looks fast and cheap if its values reach few nodes.
        if complete.count < names.count {
            for index in rows.indices {
                rows[index].isJudged = index == metrics.firstIndex(of: .missing)
            }
        }
        return rows
    }

    private func row(_ metric: Metric) -> Row {
        Row(
            title: metric.heading, values: values(of: metric), hasDecimals: metric.unit == .number,
            isMain: Self.mainMetrics.contains(metric))
    }

    private var cost: Row { row(.messagesPerOperation) }

    private func values(of metric: Metric) -> [Double?] {
        snapshots.map { snapshot in
            guard let value = snapshot[metric] else { return nil }
            guard metric.isTime else { return value * metric.scale }
            let measured = TimeSpan.microseconds(Int64((value * 1_000).rounded()))
            // After a fault, it may be the time of a repair, which is no whole number of hops.
            guard !snapshot.disturbances.hasFaults else { return value }
            let nominal = snapshot.scenario.nominalTime(measured).inMilliseconds
            // Reads come at any time, so a stable latency has only the jitter that exceeds a hop.
            return [.stable(0.5), .stable(1)].contains(metric) ? min(value, nominal) : nominal
        }
    }

    /// The clusters that have no missing values.
    private var complete: [Int] {
        snapshots.indices.filter { snapshots[$0].missingValues.isEmpty }
    }

    /// Returns the current winner and the reasons, judged by messages and maximum latency.
    func verdict(_ names: [String]) -> String {
        let names = names.map(\.inSentence)
        let isOver = snapshots.allSatisfy { $0.phase == .finished }
        let verb = isOver ? "wins" : "is ahead"
        let nobody = isOver ? "nobody wins" : "no leader yet"
        guard isOver || snapshots.allSatisfy({ Cost($0) != nil }) else { return nobody }
        let latency = Row(title: "", values: values(of: .latency(1)))
        guard names.count == 2 else { return ranking(of: names, verb: verb, nobody: nobody) }
        let sides: [RaceReport.Side] = complete.map { $0 == 0 ? .a : .b }
        let verdict = RaceVerdict(complete: sides, cheaper: cost.better, faster: latency.better)
        switch verdict.complete {
        case []: return "\(nobody): both lack values"
        case [.a]: return "\(names[0]) \(verb): \(names[1]) lacks values"
        case [.b]: return "\(names[1]) \(verb): \(names[0]) lacks values"
        default:
            let text = verdict.text(
                names: names, verb: verb, cost: ("needs fewer messages", "messages are equal"),
                speed: (
                    "is faster",
                    latency.isComparable ? "latencies are equal" : "latencies are not known yet"
                ))
            return (text ?? nobody) + repair(names)
        }
    }

    /// Returns the verdict on more than two clusters. Those that lack values do not compete.
    private func ranking(of names: [String], verb: String, nobody: String) -> String {
        let complete = complete
        guard !complete.isEmpty else { return "\(nobody): all lack values" }
        guard complete.count > 1 else {
            return "\(names[complete[0]]) \(verb): the others lack values"
        }
        let leaders: [[String]] = [Metric.messagesPerOperation, .latency(1)].map {
            let all = values(of: $0)
            return Row(title: "", values: complete.map { all[$0] }).best.map { names[complete[$0]] }
        }
        let lacking = names.indices.filter { !complete.contains($0) }.map { names[$0] }
        let facts = zip(["fewest messages", "fastest", "lacking values"], leaders + [lacking])
            .filter { !$0.1.isEmpty }.map { "\($0): \($1.joined(separator: ", "))" }
        if leaders[0].count == 1, leaders[0] == leaders[1], lacking.isEmpty {
            return "\(leaders[0][0]) \(verb): it needs the fewest messages and is the fastest"
        }
        return facts.isEmpty ? nobody : facts.joined(separator: "; ")
    }

    /// Returns a remark if only one of the clusters repairs losses; otherwise empty.
    private func repair(_ names: [String]) -> String {
        let survives = snapshots.map(\.scenario.broadcastProtocol.survivesPartitions)
        guard survives.contains(false), let side = survives.firstIndex(of: true) else { return "" }
        return "; only \(names[side]) recovers from a partition"
    }
}
