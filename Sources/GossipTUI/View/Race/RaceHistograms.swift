import Drawing
import Engine
import Text

/// A histogram below each cluster of a race, of the times that values took to reach the last node.
/// All histograms share one axis.
///
/// A *heat* is one value's spread through all clusters, and has a *run* for each. It is *scored*,
/// and counts here, once the value has finished or stopped in every cluster, unless a fault has
/// interrupted it. A *side* is the index of a cluster, and a *lane* is its frame.
///
/// The title is in the lane's *divider*, the line above the bars. A very low lane has no divider,
/// and only the word `all` to the left of the bars.
///
/// ```
/// ├ all 9 values ── time to the last node ── max 500 ms ┤
/// │                  2    ███                           │
/// │                 ███   ███                           │
/// ╰ 0      200      400      600      800            ms ╯
/// ```
struct RaceHistograms {
    let race: Race
    /// The length of the rounds that the axis counts; nil for milliseconds.
    let roundLength: TimeSpan?

    /// The start of a histogram that has no title.
    private static let prefix = StyledText("all ", .title)

    /// Returns the place of a run on the axis; nil if some nodes lack its value. The chart takes
    /// only times, so each round is passed as one millisecond.
    private func sample(of run: RaceCourse.Run) -> TimeSpan? {
        let countsRounds = roundLength != nil
        guard countsRounds else { return run.time }
        return run.roundCount.map { .milliseconds(Int64($0)) }
    }

    /// The axis. Its `step` is a time of which the samples are multiples: one round, or else the
    /// shortest hop. The step is zero if gossip or varying latencies allow any time.
    private var scale: TallyChart.Scale {
        guard let roundLength else {
            let hop = race.scenarios.map(\.constantHop).min() ?? .zero
            return TallyChart.Scale(
                expected: race.expectedTime, step: race.hasGossip ? .zero : hop, unit: "ms")
        }
        return TallyChart.Scale(
            expected: .milliseconds(race.expectedTime.microseconds / roundLength.microseconds),
            step: .milliseconds(1), unit: "rounds")
    }

    func draw(on canvas: inout Canvas, in lanes: [RaceLayout.Lane]) {
        let heats = race.course.scoredHeats
        // All lanes have a divider, or none has. The histograms are as wide as the narrowest.
        let hasDividers = lanes[0].divider != nil
        let indent = hasDividers ? 0 : Self.prefix.columns
        let columns = lanes.map(\.histogram.columns).reduce(.max, min) - indent
        let chart = TallyChart(
            samples: lanes.indices.map { side in heats.compactMap { sample(of: $0.runs[side]) } },
            scale: scale, columns: columns)
        // The chart highlights the current value, once that is scored.
        var newest: RaceCourse.Heat?
        if let current = race.course.heats.last, current.isScored { newest = current }

        for (side, lane) in lanes.enumerated() {
            if let divider = lane.divider {
                drawTitle(side, of: heats, on: &canvas, in: divider)
            } else {
                canvas.writeLine(Self.prefix, in: lane.histogram)
            }
            chart.draw(
                side, newest: newest.flatMap { sample(of: $0.runs[side]) }, on: &canvas,
                in: lane.histogram.droppingColumns(indent).leftmost(columns))
            if !hasDividers {
                // The result looks for free cells, so it is written after the bars.
                write(result(of: side, in: heats), besideBarsIn: lane.histogram, on: &canvas)
            }
        }
    }

    /// Returns a cluster's slowest time. If some of its values have missed a node, there is no such
    /// time, and the result is a warning with their number. It is empty until a heat is scored.
    private func result(of side: Int, in heats: [RaceCourse.Heat]) -> StyledText {
        if let slowest = race.course.slowestRun(of: side)?.result {
            return .metric(" max \(slowest) ")
        }
        let count = heats.count { $0.runs[side].time == nil }
        return count > 0 ? StyledText(" \(count.grouped) incomplete ", .warning) : .empty
    }

    /// Writes `result` in the top row of a histogram without a title, at an end that has no bars.
    /// If neither end is free, a maximum is left out, and a warning replaces the axis.
    private func write(_ result: StyledText, besideBarsIn area: Rect, on canvas: inout Canvas) {
        // The negative inset includes the blank column on each side of the histogram.
        let line = area.line(0).inset(columns: -1)
        let rightEnd = line.droppingColumns(max(0, line.columns - result.columns)).leftmost(
            result.columns)
        let leftEnd = line.droppingColumns(Self.prefix.columns).leftmost(result.columns)
        let free = [rightEnd, leftEnd].first { place in
            (place.column..<place.endColumn).allSatisfy { canvas[$0, place.row].glyph == " " }
        }

        let isWarning = result.spans.first?.style == .warning
        if let free {
            canvas.writeLine(result, in: free)
        } else if isWarning {
            canvas.fill(area.lowest(1).inset(columns: -1), with: Cell(glyph: "─", style: .frame))
            canvas.writeLine(result, in: area.lowest(1))
        }
    }

    /// Draws the line across the frame: the longest title that fits, and the `result` at the right.
    private func drawTitle(
        _ side: Int, of heats: [RaceCourse.Heat], on canvas: inout Canvas, in line: Rect
    ) {
        let edge = line.inset(columns: 1)
        canvas.fill(edge, with: Cell(glyph: "─", style: .frame))
        canvas[line.column, line.row].glyph = "├"
        canvas[edge.endColumn, line.row].glyph = "┤"

        let result = result(of: side, in: heats)
        let count = heats.count > 1 ? "\(heats.count.grouped) " : ""
        let name = StyledText(" all \(count)values ", .title)
        // The titles from the longest: with a description of the measure, and then without.
        var titles = LatencyMeasure.lastNode.descriptions.map {
            name + StyledText("── ", .frame) + .label("\($0) ")
        }
        titles += [name, StyledText(" all \(count)", .title)]
        guard let title = titles.first(where: { $0.columns + result.columns <= edge.columns })
        else {
            return canvas.writeLine(name, in: edge)
        }
        canvas.writeLine(title, in: edge)
        canvas.writeLine(result, in: edge.droppingColumns(edge.columns - result.columns))
    }
}
