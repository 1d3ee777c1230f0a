import Drawing
import Engine
import Text

/// A table that compares the metrics of a race's clusters, ticks the best value in each row, and
/// ends with a verdict that names the winner.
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

    /// The columns after each value, for a space and the tick.
    private static let tickColumns = 2
    /// The width of a cluster's name or value: the least, and the usual one if there is room.
    private static let minValueColumns = 6
    private static let usualValueColumns = 12

    /// True if the last column has the first cluster's value divided by the second's.
    private var hasRatios: Bool { names.count == 2 }
    private var ratioColumns: Int { hasRatios ? 6 : 0 }

    func draw(on canvas: inout Canvas, in area: Rect) {
        var rows = allRows
        let titleColumns = rows.map(\.title.displayWidth).max() ?? 0
        let valueColumns = columnsPerValue(within: area.columns - titleColumns - ratioColumns)

        let headingNames = shortNames(within: valueColumns)
        let indent = String(repeating: " ", count: titleColumns)
        let cells = headingNames.map { $0.rightAligned(to: valueColumns) + "  " }
        let heading =
            StyledText(indent + cells.joined(), .title) + .label(hasRatios ? " ratio" : "")

        // The verdict gets its lines first. If the heading and the rows do not fit above it, the
        // minor rows are dropped from the bottom up, and then the table is cut off.
        let verdict = verdict(headingNames).wrapped(to: area.columns, style: .metric)
        let room = max(0, area.rows - verdict.count)
        let roomBelowHeading = room - 1
        while rows.count > roomBelowHeading, let lastMinor = rows.lastIndex(where: { !$0.isMain }) {
            rows.remove(at: lastMinor)
        }

        let table =
            [heading]
            + rows.map { line(for: $0, titleColumns: titleColumns, valueColumns: valueColumns) }
        canvas.write(table.prefix(room) + verdict, in: area)
    }

    /// Returns the width of each cluster's values, if all clusters together have `columns`.
    private func columnsPerValue(within columns: Int) -> Int {
        let longestName = names.map(\.displayWidth).max() ?? 0
        let wanted = max(Self.usualValueColumns, longestName)
        let available = columns / names.count - Self.tickColumns
        return max(Self.minValueColumns, min(wanted, available))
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
            return areDistinct && choice.allSatisfy { $0.displayWidth <= columns }
        }
        return usable ?? Race.placeholders(count: names.count)
    }

    private func line(for row: Row, titleColumns: Int, valueColumns: Int) -> StyledText {
        var line = StyledText.label(row.title.padded(to: titleColumns))
        let bestSides = row.bestSides
        let usualStyle: Style = bestSides.isEmpty ? .metric : .label
        let tick = glyphs == .ascii ? " *" : " ✓"

        for (side, value) in row.values.enumerated() {
            let isBetter = bestSides.contains(side)
            let style = isBetter ? .best : usualStyle
            let text = value.map { row.hasDecimals ? $0.withTwoDecimals : $0.withNoDecimals } ?? "—"
            let mark = isBetter ? tick : "  "
            line += .sign(" ", .label, count: valueColumns - text.displayWidth)
            line += StyledText(text, style) + StyledText(mark, .best)
        }

        if hasRatios, let first = row.values[0], let second = row.values[1], second > 0 {
            // With two decimals, a ratio of 100 or more would leave no space before it.
            let ratio = first / second
            let text =
                ratio < 100
                ? ratio.withTwoDecimals : ratio.withNoDecimals.shortened(to: ratioColumns)
            line += .label(text.rightAligned(to: ratioColumns))
        }
        return line
    }

    // MARK: The rows

    /// Values that differ by at most this share are equal: the quantiles are no more exact.
    private static let tieTolerance = 0.01

    private static let medianLatency = Metric.latency(0.5)
    private static let maxLatency = Metric.latency(1)
    private static let stableLatencies: [Metric] = [.stableLatency(0.5), .stableLatency(1)]

    private static let mainMetrics: [Metric] = [
        medianLatency, maxLatency, .missing, .messagesPerOperation,
    ]

    /// One metric for all clusters, with nil for a missing measurement. Lower is better.
    private struct Row {
        let title: String
        let values: [Double?]
        var hasDecimals = false
        /// False if no value should be marked as better.
        var marksBest = true
        /// True if the row is kept in a small table.
        var isMain = false

        var isComparable: Bool { !values.contains(nil) }

        /// The sides with the lowest value; empty if all are equal, if a value is missing, or if
        /// `marksBest` is false.
        var bestSides: [Int] {
            let known = values.compactMap(\.self)
            guard marksBest, isComparable, let lowest = known.min() else { return [] }
            let sides = known.indices.filter {
                known[$0] - lowest <= RaceTable.tieTolerance * known[$0]
            }
            return sides.count == known.count ? [] : sides
        }
    }

    private var allRows: [Row] {
        let latencies = ([Self.medianLatency, Self.maxLatency] + Self.stableLatencies).map(row)
        let costs = [row(.messagesPerOperation), messagesPerValueRow, row(.redundantShare)]

        // A cluster looks fast and cheap if its broadcasts reach few nodes. So if any cluster
        // lacks values, only the row of missing values gets a tick.
        let areAllComplete = sidesWithAllValues.count >= names.count
        func markedIfComplete(_ row: Row) -> Row {
            var row = row
            row.marksBest = areAllComplete
            return row
        }
        var rows = latencies.map(markedIfComplete)
        rows.append(row(.missing))
        return rows + costs.map(markedIfComplete)
    }

    /// The row of messages per value. A cluster has no entry until some value has finished
    /// spreading, because the cost is too low before that.
    private var messagesPerValueRow: Row {
        Row(
            title: Metric.messagesPerValue.heading,
            values: snapshots.map { $0.valueOnceSpread(.messagesPerValue) }, hasDecimals: true)
    }

    private func row(_ metric: Metric) -> Row {
        Row(
            title: metric.heading, values: values(of: metric), hasDecimals: metric.unit == .number,
            isMain: Self.mainMetrics.contains(metric))
    }

    /// Returns a metric of each cluster as the table shows it; nil where it was not measured.
    private func values(of metric: Metric) -> [Double?] {
        snapshots.map { snapshot in
            guard let value = snapshot[metric] else { return nil }
            if metric.isTime { return withoutJitter(milliseconds: value, of: metric, in: snapshot) }
            // The factor turns a share into percent, and is 1 for other metrics.
            return value * metric.displayFactor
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
        let rounded = snapshot.scenario.timeWithoutJitter(measured).inMilliseconds

        // A stable latency ends at a client's read, which can come at any time. So 599 ms may be
        // its true value, and it is only rounded down.
        let isMeasuredByReads = Self.stableLatencies.contains(metric)
        return isMeasuredByReads ? min(milliseconds, rounded) : rounded
    }

    private var sidesWithAllValues: [Int] {
        snapshots.indices.filter { snapshots[$0].missingValues.isEmpty }
    }

    // MARK: The verdict
    //
    // Clusters are judged by their messages per operation and by their maximum latency. A cluster
    // that lacks values cannot win.

    /// The words of a verdict that depend on whether the race is over.
    private struct Wording {
        /// The words after the name of the better cluster.
        let wins: String
        let noWinner: String

        static let finished = Wording(wins: "wins", noWinner: "nobody wins")
        static let running = Wording(wins: "is ahead", noWinner: "no leader yet")
    }

    /// Returns the current winner and the reasons. `headingNames` are the clusters' names as the
    /// table's heading has them.
    private func verdict(_ headingNames: [String]) -> String {
        let names = headingNames.map(\.quotedIfSeveralWords)
        let isOver = snapshots.allSatisfy { $0.phase == .finished }
        let wording: Wording = isOver ? .finished : .running

        guard snapshots.allSatisfy({ $0.scenario.modelCaveat == nil }) else {
            return "no verdict: the model is unreliable for values this large"
        }

        // At the start of a run, there are too few samples to tell the messages per operation.
        let canJudge = isOver || snapshots.allSatisfy(hasKnownCost)
        guard canJudge else { return wording.noWinner }

        return names.count == 2 ? verdictOnTwo(names, wording) : verdictOnMany(names, wording)
    }

    private func hasKnownCost(_ snapshot: ClusterSnapshot) -> Bool {
        OperationCost(snapshot) != nil
    }

    private func verdictOnTwo(_ names: [String], _ wording: Wording) -> String {
        let complete = sidesWithAllValues
        guard let firstComplete = complete.first else {
            return "\(wording.noWinner): both lack values"
        }
        if complete.count == 1 {
            let other = 1 - firstComplete
            return "\(names[firstComplete]) \(wording.wins): \(names[other]) lacks values"
        }
        return comparisonOfTwo(names, wording) + remarkOnRepair(names)
    }

    private func comparisonOfTwo(_ names: [String], _ wording: Wording) -> String {
        // `RaceVerdict`, which builds the sentence, calls the two sides a and b.
        func side(_ index: Int) -> RaceReport.Side { index == 0 ? .a : .b }
        let cost = row(.messagesPerOperation)
        let latency = row(Self.maxLatency)
        let verdict = RaceVerdict(
            complete: [.a, .b], cheaper: cost.bestSides.first.map(side),
            faster: latency.bestSides.first.map(side))

        let noneIsFaster =
            latency.isComparable ? "latencies are equal" : "latencies are not known yet"
        let text = verdict.text(
            names: names, verb: wording.wins,
            cost: (better: "needs fewer messages", equal: "messages are equal"),
            speed: (better: "is faster", equal: noneIsFaster))
        // There is no text if neither side is cheaper or faster.
        return text ?? wording.noWinner
    }

    private func verdictOnMany(_ names: [String], _ wording: Wording) -> String {
        let competitors = sidesWithAllValues
        guard !competitors.isEmpty else { return "\(wording.noWinner): all lack values" }
        guard competitors.count > 1 else {
            return "\(names[competitors[0]]) \(wording.wins): the others lack values"
        }

        /// Returns the names of the competitors that are best in `metric`; none if all are equal,
        /// or if a value is unknown.
        func leaders(in metric: Metric) -> [String] {
            let valuesBySide = values(of: metric)
            let competitorNames = competitors.map { names[$0] }
            let rowOfCompetitors = Row(title: "", values: competitors.map { valuesBySide[$0] })
            return rowOfCompetitors.bestSides.map { competitorNames[$0] }
        }
        let cheapest = leaders(in: .messagesPerOperation)
        let fastest = leaders(in: Self.maxLatency)
        let lacking = names.indices.filter { !competitors.contains($0) }.map { names[$0] }

        let isOneBestInBoth = cheapest.count == 1 && cheapest == fastest
        if isOneBestInBoth, lacking.isEmpty {
            return "\(cheapest[0]) \(wording.wins): it needs the fewest messages and is the fastest"
        }

        // Otherwise list the facts: `fewest messages: grid; fastest: heap, star`.
        let groups: [(title: String, names: [String])] = [
            ("fewest messages", cheapest), ("fastest", fastest), ("lacking values", lacking),
        ]
        let facts = groups.filter { !$0.names.isEmpty }.map {
            "\($0.title): \($0.names.joined(separator: ", "))"
        }
        return facts.isEmpty ? wording.noWinner : facts.joined(separator: "; ")
    }

    /// Returns a remark if one of two clusters recovers from a partition, and the other is known
    /// not to; otherwise empty.
    private func remarkOnRepair(_ names: [String]) -> String {
        // An entry is nil if it is not known whether the protocol recovers.
        let survives = snapshots.map(\.scenario.broadcastProtocol.survivesPartitions)
        guard survives.contains(false), let side = survives.firstIndex(of: true) else { return "" }
        return "; only \(names[side]) recovers from a partition"
    }
}
