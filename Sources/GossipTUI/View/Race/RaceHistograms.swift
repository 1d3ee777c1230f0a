import Drawing
import Engine
import Text

/// The histograms of a race. Each cluster has a histogram of the times that the values took to
/// reach its last node. All share one axis.
///
/// ```
/// ├ all 9 values ── time to the last node ── max 500 ms ┤   the divider: a title and a summary
/// │                  2    ███                           │
/// │                 ███   ███                           │
/// ╰ 0      200      400      600      800            ms ╯
/// ```
///
/// A `RaceLayout.Lane` with few rows has no divider, and shows the word `all` to the left of the
/// bars instead. A `RaceCourse.Heat` counts once it is scored.
struct RaceHistograms {
    let race: Race
    /// The length of the rounds that the axis counts; nil for milliseconds.
    let roundLength: TimeSpan?

    /// The start of a histogram that has no divider.
    private static let prefix = StyledText("all ", .title)

    func draw(on canvas: inout Canvas, in lanes: [RaceLayout.Lane]) {
        let heats = race.course.scoredHeats
        // All lanes have a divider, or none has. The histograms are as wide as the narrowest.
        let hasDividers = lanes[0].divider != nil
        let indent = hasDividers ? 0 : Self.prefix.columns
        let columns = lanes.map(\.histogram.columns).reduce(.max, min) - indent
        let chart = TallyChart(
            samples: lanes.indices.map { cluster in
                heats.compactMap { sample(of: $0.runs[cluster]) }
            },
            timeAxis: axis, columns: columns)
        var highlightedHeat: RaceCourse.Heat?
        if let current = race.course.heats.last, current.isScored { highlightedHeat = current }

        for (cluster, lane) in lanes.enumerated() {
            let summary = summary(ofCluster: cluster, in: heats)
            if let divider = lane.divider {
                drawDivider(
                    valueCount: heats.count, summary: summary.text, on: &canvas, in: divider)
            } else {
                canvas.writeLine(Self.prefix, in: lane.histogram)
            }
            let highlightedSample = highlightedHeat.flatMap { sample(of: $0.runs[cluster]) }
            chart.draw(
                cluster, newest: highlightedSample, on: &canvas,
                in: lane.histogram.droppingColumns(indent).leftColumns(columns))
            if !hasDividers { write(summary, besideBarsIn: lane.histogram, on: &canvas) }
        }
    }

    // MARK: The axis

    /// Returns the place of a run on the axis; nil if some nodes lack its value.
    private func sample(of run: RaceCourse.Run) -> TimeSpan? {
        let countsRounds = roundLength != nil
        guard countsRounds else { return run.time }
        return run.roundCount.map { Self.axisValue(rounds: Int64($0)) }
    }

    /// The shared axis, which covers at least the time that a value is expected to take.
    private var axis: TallyChart.TimeAxis {
        guard let roundLength else {
            return TallyChart.TimeAxis(expected: race.expectedTime, step: timeStep, unit: "ms")
        }
        let expectedRounds = race.expectedTime.microseconds / roundLength.microseconds
        return TallyChart.TimeAxis(
            expected: Self.axisValue(rounds: expectedRounds), step: Self.axisValue(rounds: 1),
            unit: "rounds")
    }

    /// The usual spacing of the times, which is the shortest hop of any cluster: hops of 100 ms
    /// give 100, 200 and 300 ms. Zero if any time can occur, as with gossip or with hops that vary.
    private var timeStep: TimeSpan {
        if race.hasGossip { return .zero }
        return race.scenarios.map(\.constantHopTimeOrZero).min() ?? .zero
    }

    /// Converts rounds for `TallyChart`, which takes only times: a round becomes a millisecond.
    private static func axisValue(rounds: Int64) -> TimeSpan { .milliseconds(rounds) }

    // MARK: The title and the summary

    private enum Summary {
        /// The longest time, or the most rounds, that a value took.
        case slowest(String)
        /// The number of values that have missed a node.
        case incomplete(count: Int)
        case notYetKnown

        var text: StyledText {
            switch self {
            case .slowest(let time): .metric(" max \(time) ")
            case .incomplete(let count): StyledText(" \(count.grouped) incomplete ", .warning)
            case .notYetKnown: .empty
            }
        }
    }

    private func summary(ofCluster index: Int, in heats: [RaceCourse.Heat]) -> Summary {
        // `slowestRun` is nil before the first scored heat, and if some value has missed a node.
        if let slowest = race.course.slowestRun(of: index)?.result { return .slowest(slowest) }
        let count = heats.count { $0.runs[index].time == nil }
        return count > 0 ? .incomplete(count: count) : .notYetKnown
    }

    /// Writes `summary` into a histogram without a divider, whose bars are already on the canvas.
    private func write(_ summary: Summary, besideBarsIn area: Rect, on canvas: inout Canvas) {
        // The text begins and ends with a blank, so it may reach into the margin at each side.
        let text = summary.text
        let withMargins = area.widened(by: 1)

        // Prefer an end of the top row that no bar reaches. At the left end, the text shares a
        // blank with the prefix: `all max 500 ms`.
        let top = withMargins.line(0)
        let rightEnd = top.droppingColumns(max(0, top.columns - text.columns))
        let leftEnd = top.droppingColumns(Self.prefix.columns).leftColumns(text.columns)
        let freePlace = [rightEnd, leftEnd].first { place in
            (place.column..<place.endColumn).allSatisfy { canvas[$0, place.row].glyph == " " }
        }
        if let freePlace { return canvas.writeLine(text, in: freePlace) }

        // Otherwise a slowest time is left out, but a warning replaces the labels of the axis.
        guard case .incomplete = summary else { return }
        canvas.fill(withMargins.bottomRows(1), with: Cell(glyph: "─", style: .frame))
        canvas.writeLine(text, in: area.bottomRows(1))
    }

    private func drawDivider(
        valueCount: Int, summary: StyledText, on canvas: inout Canvas, in line: Rect
    ) {
        let edge = line.inset(columns: 1)
        canvas.fill(edge, with: Cell(glyph: "─", style: .frame))
        canvas[line.column, line.row].glyph = "├"
        canvas[edge.endColumn, line.row].glyph = "┤"

        let all = valueCount > 1 ? "all \(valueCount.grouped)" : "all"
        let name = StyledText(" \(all) values ", .title)
        var titles = LatencyMeasure.lastNode.descriptions.map {
            name + StyledText("── ", .frame) + .label("\($0) ")
        }
        titles += [name, StyledText(" \(all) ", .title)]
        guard let title = titles.first(where: { $0.columns + summary.columns <= edge.columns })
        else {
            return canvas.writeLine(name, in: edge)
        }
        canvas.writeLine(title, in: edge)
        canvas.writeLine(summary, in: edge.droppingColumns(edge.columns - summary.columns))
    }
}
