import Drawing
import Engine
import Formats
import Text

/// The batch intervals that the user has tried, each with its gain and its price:
///
/// ```
/// batch     messages       max time to
/// interval  per value      reach all nodes
/// unbatched  50 ■■■■■■■■■ 0.5 s ■■■■
/// 50 ms      19 ■■■       0.7 s ■■■■■■
/// ```
///
/// The two latest intervals have the figures of the control run, and so agree with the histograms.
/// Earlier intervals have those of `IntervalTrials`.
struct IntervalTable {
    struct Row {
        /// The interval; nil for no batches.
        let interval: TimeSpan?
        /// The messages per value or per operation; nil if they are not known.
        let cost: Double?
        /// The longest latency; nil if it is not known.
        let time: TimeSpan?
        var isPresent = false
    }

    /// The rows, the shortest interval first.
    let rows: [Row]
    private let isPerOperation: Bool
    private let measure: LatencyMeasure

    private static let maxBarColumns = 16

    /// Creates the table; nil unless the comparison has a control run with values.
    init?(_ comparison: Comparison, by measure: LatencyMeasure, in snapshot: ClusterSnapshot) {
        guard let sides = comparison.measuredSides, let result = comparison.controlRunResult else {
            return nil
        }
        let isPerOperation = ChallengeLimits.areMeant(for: snapshot.scenario)
        self.isPerOperation = isPerOperation
        self.measure = measure

        func figure(of cost: SpreadingCost?) -> Double? {
            isPerOperation ? cost?.messagesPerOperation : cost?.messagesPerValue
        }

        let times = comparison.expectedMaxima(measure, in: snapshot)
        var rows = [ComparisonSide.baseline, .changed].map { side in
            // A challenge is judged by the run's own figure, which is on the screen too.
            let isJudged = isPerOperation && side == .changed
            return Row(
                interval: sides[side].scenario.broadcastProtocol.batching.interval,
                cost: isJudged
                    ? OperationCost(snapshot)?.messagesPerOperation
                    : figure(of: result.costs?[side]),
                time: times?[side], isPresent: side == .changed)
        }

        rows += comparison.earlierIntervals.map { earlier in
            var scenario = snapshot.scenario
            scenario.broadcastProtocol.batching =
                earlier.interval.map { .every($0, sendsEmpty: false) } ?? .eager
            let time =
                measure == .stable
                ? earlier.result?.maxStableLatency
                : earlier.result?.maxLatency.map {
                    snapshot.roundedToWholeHops($0, under: scenario)
                }
            return Row(
                interval: earlier.interval, cost: figure(of: earlier.result?.cost), time: time)
        }
        self.rows = rows.sorted { $0.interval ?? .zero < $1.interval ?? .zero }
    }

    func costText(of row: Row) -> String {
        guard let cost = row.cost else { return "–" }
        return isPerOperation ? OperationCost.text(of: cost) : cost.asMessageCount
    }

    /// Returns a row's time, if possible in tenths of a second. A maximum varies by a few
    /// milliseconds with the values, and those would distract from the trend.
    private func timeText(of row: Row) -> String {
        guard let time = row.time else { return "–" }
        let areTenthsFineEnough = rows.compactMap(\.time).allSatisfy { $0 >= .milliseconds(400) }
        // The limits of the challenges are close to the stable latencies.
        guard areTenthsFineEnough, measure != .stable else { return "\(time.wholeMilliseconds) ms" }
        return "\(time.inSeconds.withOneDecimal) s"
    }

    /// Returns the table in one line, for a screen without room for its pane.
    var summary: String {
        let unit = isPerOperation ? "msgs/op" : "msgs/value"
        return rows.sorted { $0.isPresent && !$1.isPresent }.map { row in
            "\(row.interval?.spaced ?? "unbatched"): \(costText(of: row)) \(unit), \(timeText(of: row))"
        }.joined(separator: "; ")
    }

    // MARK: Lines

    /// The widths of the parts of a line. Each part includes the blank after it.
    private struct Widths {
        let label: Int
        let costText: Int
        let timeText: Int
        let costBar: Int
        let timeBar: Int

        var cost: Int { costText + costBar }
    }

    private func label(of row: Row, within columns: Int) -> String {
        let minColumnsForWord = 38
        return row.interval?.spaced ?? (columns >= minColumnsForWord ? "unbatched" : "none")
    }

    private func widths(within columns: Int) -> Widths {
        func widest(_ text: (Row) -> String, atLeast least: Int) -> Int {
            rows.reduce(least) { max($0, text($1).displayWidth) } + 1
        }
        // The least widths keep the columns in place while rows are added.
        let label = widest({ self.label(of: $0, within: columns) }, atLeast: "500 ms".count)
        let cost = widest(costText, atLeast: " 9.9".count)
        let time = widest(timeText, atLeast: 0)
        let room = max(2, min(2 * Self.maxBarColumns, columns - label - cost - time))
        let timeBar = room / 2
        return Widths(
            label: label, costText: cost, timeText: time, costBar: room - timeBar, timeBar: timeBar)
    }

    /// Returns the headings of the columns in two lines and in one.
    func headings(within columns: Int) -> (high: [StyledText], low: [StyledText]) {
        let widths = widths(within: columns)
        func line(_ label: [String], _ cost: [String], _ time: [String]) -> StyledText {
            let rooms = [widths.label - 1, widths.cost - 1, columns - widths.label - widths.cost]
            var parts = zip([label, cost, time], rooms).map { forms, room in
                (forms.first { $0.displayWidth <= room } ?? "").padded(to: room)
            }
            // With a single blank between them, two headings would read as one.
            if !parts[1].hasSuffix(" "), parts[2].hasSuffix(" ") {
                parts[2] = " " + parts[2].dropLast()
            }
            return StyledText(parts.joined(separator: " "), .title)
        }

        let unit = isPerOperation ? "operation" : "value"
        let brief = isPerOperation ? "msgs/op" : "msgs/value"
        let isStable = measure == .stable
        let high = [
            line(["batch"], ["messages"], [isStable ? "max stable" : "max time to", "time to"]),
            line(
                ["interval", "every"], ["per \(unit)", "per op"],
                isStable ? ["latency"] : ["reach all nodes", "reach all"]),
        ]
        let low = line(
            ["batches", "batch"], ["messages/\(unit)", brief],
            isStable
                ? ["max latency", "latency"] : ["max time to all", "max time"])
        return (high, [low])
    }

    /// Returns a line for each row. All bars of a column have one scale.
    func lines(within columns: Int) -> [StyledText] {
        let widths = widths(within: columns)
        let costs = rows.map { $0.cost ?? 0 }
        let times = rows.map { $0.time?.inSeconds ?? 0 }
        let gap = widths.costBar > 8 ? 2 : 1

        return rows.enumerated().map { index, row in
            let textStyle: Style = row.isPresent ? .metric : .label
            let barStyle: Style = row.isPresent ? .bar : .faint
            let name = label(of: row, within: columns).padded(to: widths.label)
            let cost = costText(of: row).rightAligned(to: widths.costText - 1)
            let time = timeText(of: row).rightAligned(to: widths.timeText - 1)

            let costBar = Self.bar(
                costs[index], of: costs.max() ?? 0, columns: widths.costBar - gap, style: barStyle)
            let timeBar = Self.bar(
                times[index], of: times.max() ?? 0, columns: widths.timeBar, style: barStyle)
            return StyledText("\(name)\(cost) ", textStyle) + costBar.padded(to: widths.costBar)
                + StyledText("\(time) ", textStyle) + timeBar
        }
    }

    /// Returns a bar that has `columns` squares for `fullLength`, to the nearest half of a square.
    private static func bar(_ length: Double, of fullLength: Double, columns: Int, style: Style)
        -> StyledText
    {
        guard length > 0 else { return .empty }
        let halves = max(1, Int((2 * length / fullLength * Double(columns)).rounded()))
        return .sign("■", style, count: halves / 2) + .sign("▪", style, count: halves % 2)
    }
}
