import Drawing
import Engine
import Text

/// Two clusters side by side, in which the same value starts at the same moment, with a stopwatch
/// below each. The first clock to stop turns green.
///
/// ```
/// ╭ grid ──────────────────────────╮╭ heap ── first! ────────────────╮
/// │   n0 ── n1 ── n2 ── n3 ── n4   ││              n0                │
/// │                                ││                                │
/// │   0.52                         ││   0.50                         │
/// │   ██████████░░░  23 of 25      ││   ██████████████  25 of 25     │
/// ╰────────────────────────────────╯╰────────────────────────────────╯
///  GRID 1 : 16 HEAP
///  heap: 0.51 s at most. grid: 0.81 s. The path to the farthest node is shorter: 5 hops …
/// ```
///
/// In the statistics view, the screen shows `RaceMetrics` instead.
struct RaceScreen {
    let state: DashboardState
    let race: Race

    /// The layout of the screen's body.
    private struct Plan {
        /// The frames of both clusters, and the pictures in them.
        let frames: [Rect]
        let pictures: [Rect]
        /// The area from the stopwatch down to the end of the frame.
        let clocks: [Rect]
        let score: Rect
        let words: Rect
        let digits: LargeText.Size

        /// Creates the layout; nil if `area` has room only for lines of text.
        init?(in area: Rect) {
            guard area.columns >= 60, area.rows >= 14 else { return nil }
            let isHigh = area.rows >= 34
            words = area.lowest(2).inset(columns: 2)
            score = area.highest(area.rows - 2).lowest(isHigh ? 4 : 1)
            frames = area.highest(score.row - area.row).halves
            digits = isHigh && area.columns >= 114 ? .double : .full
            // Below the digits are a blank row, the bar and, with enough room, two facts.
            let below = digits.rawValue + 2 + (isHigh ? 2 : 0)
            pictures = frames.map { $0.inner.highest($0.inner.rows - below) }
            clocks = frames.map { $0.inner.lowest(below) }
        }
    }

    /// Returns the areas of both clusters' pictures; empty if there is no room, or if the
    /// statistics are shown.
    func pictures(in area: Rect) -> [Rect] {
        state.showsRaceMetrics ? [] : Plan(in: area)?.pictures ?? []
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        if state.showsRaceMetrics {
            return RaceMetrics(state: state, race: race).draw(on: &canvas, in: area)
        }
        let commentary = RaceCommentary(race: race, own: state.snapshot)
        guard let plan = Plan(in: area) else { return drawLines(commentary, on: &canvas, in: area) }
        for side in 0...1 {
            drawFrame(side, commentary.status(of: side), on: &canvas, plan)
            clusterPane(side).drawPicture(on: &canvas, in: plan.pictures[side])
            drawClock(side, plan, on: &canvas)
        }
        RaceScore(names: race.names, outcomes: commentary.outcomes, remark: commentary.upsets)
            .draw(on: &canvas, in: plan.score, hasLargeLetters: state.glyphs != .ascii)
        canvas.write(commentary.sentence, wrappedIn: plan.words, style: .metric)
    }

    /// Redraws only the moving parts: the clusters and the stopwatches. Returns false if the whole
    /// screen must be redrawn.
    func drawMotion(on canvas: inout Canvas, in area: Rect) -> Bool {
        guard !state.showsRaceMetrics, let plan = Plan(in: area) else { return false }
        for side in 0...1 {
            clusterPane(side).drawPicture(on: &canvas, in: plan.pictures[side])
            canvas.fill(plan.clocks[side], with: .blank)
            drawClock(side, plan, on: &canvas)
        }
        return true
    }

    private var heat: RaceCourse.Heat? { race.course?.heats.last }

    /// True if the cluster won or tied the current heat.
    private func hasWon(_ side: Int) -> Bool {
        let outcome = heat?.outcome(at: state.now)
        return outcome == .first(side) || outcome == .tie
    }

    // MARK: Clusters

    /// Draws the frame, with the name and the state in its upper edge and the scale of the map in
    /// the lower one.
    private func drawFrame(_ side: Int, _ status: String, on canvas: inout Canvas, _ plan: Plan) {
        let area = plan.frames[side]
        let style: Style = hasWon(side) ? .informed : .frame
        canvas.drawBox(area, style: style)
        let edges = area.droppingColumns(1).leftmost(area.columns - 3)
        let name = race.names[side].shortened(to: max(1, area.columns - status.columns - 10))
        let note =
            StyledText("── ", style) + StyledText("\(status) ", hasWon(side) ? .tree : .label)
        canvas.writeLine(
            StyledText(" \(name) ", .title) + (status.isEmpty ? .empty : note), in: edges)
        let legend = clusterPane(side).legend(
            ofPictureIn: plan.pictures[side], within: area.columns - 6)
        guard legend.columns > 0 else { return }
        canvas.writeLine(.label(" ") + legend + .label(" "), in: edges.lowest(1))
    }

    /// The picture of a cluster.
    private func clusterPane(_ side: Int) -> ClusterPane {
        var pane = ClusterPane(state, side: side)
        pane.selectedNode = state.marksSelection ? state.selectedNode : nil
        if side == 1 { pane.previousCut = state.details.rivalPreviousCut }
        pane.glimpse = state.pictureSpeed.glimpse
        return pane
    }

    // MARK: Stopwatches

    /// The time on the stopwatch of a cluster.
    private func time(_ side: Int) -> TimeSpan {
        guard let heat else { return .zero }
        return heat.runs[side].time ?? max(.zero, state.now - heat.start)
    }

    private func drawClock(_ side: Int, _ plan: Plan, on canvas: inout Canvas) {
        let area = plan.clocks[side].inset(columns: 1)
        let run = heat?.runs[side]
        let digits = LargeText(time(side).onStopwatch, size: plan.digits)
        let isRunning = run != nil && run?.time == nil
        let hasColors = state.shownTheme != .monochrome
        digits.draw(
            on: &canvas, in: area,
            style: hasWon(side) ? .informed : isRunning ? .partlyInformed : .metric,
            fill: isRunning && !hasColors ? "▒" : "█")
        canvas.writeLine(
            .label("s"), in: area.line(digits.height - 1).droppingColumns(digits.columns + 1))
        let underline = hasWon(side) && !hasColors ? min(digits.columns, area.columns) : 0
        let count = run.map { "\($0.holderCount.grouped) of \($0.nodeCount.grouped)" } ?? ""
        let cells = max(0, area.columns - 13)
        let filled = run.map { cells * $0.holderCount / max(1, $0.nodeCount) } ?? 0
        let bar = StyledText.bar(filled, of: cells, run?.time == nil ? .partlyInformed : .informed)
        var rest = area.droppingRows(digits.height)
        canvas.append(
            [.sign("▀", .informed, count: underline), bar + .metric(" \(count)")], to: &rest)
        guard let run else { return }
        let hops = run.hopCount.grouped("hop")
        let facts = [
            run.messageCount.map { $0.grouped("message") + " for this value" },
            run.time == nil ? "\(hops) so far" : "the farthest node is \(hops) away",
        ].compactMap(\.self)
        canvas.write(facts.map(StyledText.label), in: rest)
    }

    // MARK: Small screens

    private func drawLines(_ commentary: RaceCommentary, on canvas: inout Canvas, in area: Rect) {
        let clusters = (0...1).map { side in
            StyledText("\(race.names[side])  ", .title)
                + StyledText("\(time(side).onStopwatch) s", hasWon(side) ? .informed : .metric)
                + .label("  \(commentary.status(of: side))")
        }
        let score = RaceScore(names: race.names, outcomes: commentary.outcomes, remark: nil).line
        let words = commentary.sentence.wrapped(to: max(1, area.columns - 2), style: .metric)
        canvas.write(clusters + [score] + words, in: area.inset(columns: 1))
    }
}
