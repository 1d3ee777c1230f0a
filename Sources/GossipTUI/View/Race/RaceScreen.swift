import Drawing
import Engine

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
///  heap: 0.51 s at most. grid: 0.81 s. The way to the farthest node is shorter: 5 steps …
/// ```
///
/// In another arrangement of the panes, it shows the figures of both clusters under many requests.
struct RaceScreen {
    let state: DashboardState
    let race: Race

    /// The places of everything in the body of the screen.
    struct Plan {
        /// The frames of both clusters.
        var frames: [Rect] = []
        /// The pictures in them; empty if there is no room.
        var pictures: [Rect] = []
        /// The area from the stopwatch down to the end of the frame.
        var clocks: [Rect] = []
        var score = Rect(column: 0, row: 0, columns: 0, rows: 0)
        var words = Rect(column: 0, row: 0, columns: 0, rows: 0)
        /// True for digits of ten rows.
        var hasHighDigits = false
    }

    /// The rows of the bar and of the facts below the stopwatch, depending on the room.
    private static let barRows = 1
    private static let factRows = 2

    /// Returns the places in `area`; nil if there is only room for lines.
    func plan(in area: Rect) -> Plan? {
        guard area.columns >= 60, area.rows >= 14 else { return nil }
        var plan = Plan()
        let isHigh = area.rows >= 34
        let scoreRows = isHigh ? 4 : 1
        plan.words = area.lowest(2)
        plan.score = area
        (plan.score.row, plan.score.rows) = (plan.words.row - scoreRows, scoreRows)
        plan.frames = halves(of: area).map { half in
            Rect(
                column: half.column, row: half.row, columns: half.columns,
                rows: plan.score.row - half.row)
        }
        plan.hasHighDigits = isHigh && area.columns >= 114
        let digits = plan.hasHighDigits ? 10 : 5
        let below = digits + 1 + Self.barRows + (isHigh ? Self.factRows : 0)
        for frame in plan.frames.map(\.inner) {
            var picture = frame
            picture.rows = frame.rows - below
            plan.pictures.append(picture)
            plan.clocks.append(frame.lowest(below))
        }
        return plan
    }

    /// Returns the pictures of both clusters; none without room, or beside other figures.
    func pictures(in area: Rect) -> [Rect] {
        state.showsRaceFigures ? [] : plan(in: area)?.pictures ?? []
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        if state.showsRaceFigures {
            RaceFigures(state: state, race: race).draw(on: &canvas, in: area)
            return
        }
        let talk = RaceCommentary(race: race, own: state.snapshot)
        guard let plan = plan(in: area) else { return drawLines(talk, on: &canvas, in: area) }
        for side in 0...1 {
            drawFrame(side, talk.status(of: side), on: &canvas, plan)
            clusterPane(side).drawPicture(on: &canvas, in: plan.pictures[side])
            drawClock(side, plan, on: &canvas)
        }
        RaceScore(names: race.names, outcomes: talk.outcomes, remark: talk.upsets)
            .draw(on: &canvas, in: plan.score, hasLargeLetters: state.glyphs != .ascii)
        canvas.write(
            talk.sentence,
            wrappedIn: Rect(
                column: plan.words.column + 2, row: plan.words.row,
                columns: plan.words.columns - 4, rows: plan.words.rows), style: .figure)
    }

    /// Draws the clusters and the stopwatches, which move, and leaves the rest as it is. Returns
    /// false if the whole screen must be drawn.
    func drawMotion(on canvas: inout Canvas, in area: Rect) -> Bool {
        guard !state.showsRaceFigures, let plan = plan(in: area) else { return false }
        for side in 0...1 {
            clusterPane(side).drawPicture(on: &canvas, in: plan.pictures[side])
            canvas.fill(plan.clocks[side], with: .blank)
            drawClock(side, plan, on: &canvas)
        }
        return true
    }

    private var heat: RaceCourse.Heat? { race.course?.heats.last }

    /// True if the cluster was first, or as fast as the other one.
    private func hasWon(_ side: Int) -> Bool {
        let outcome = heat?.outcome(at: state.now)
        return outcome == .first(side) || outcome == .together
    }

    /// The left and the right half of `area`.
    private func halves(of area: Rect) -> [Rect] {
        let half = area.columns / 2
        var (left, right) = (area, area)
        left.columns = half
        (right.column, right.columns) = (area.column + half, area.columns - half)
        return [left, right]
    }

    // MARK: Clusters

    /// Draws the frame, with the name and the state in its upper edge and the scale of the map in
    /// the lower one.
    private func drawFrame(
        _ side: Int, _ status: String, on canvas: inout Canvas, _ plan: Plan
    ) {
        let area = plan.frames[side]
        let style: Style = hasWon(side) ? .informed : .frame
        canvas.drawBox(area, style: style)
        let name = race.names[side].shortened(to: max(1, area.columns - status.columns - 10))
        canvas.write(
            StyledText(" \(name) ", .title)
                + (status.isEmpty
                    ? .empty
                    : StyledText("── ", style)
                        + StyledText("\(status) ", hasWon(side) ? .tree : .label)),
            column: area.column + 1, row: area.row, width: area.columns - 3)
        let legend = clusterPane(side).legend(
            ofPictureIn: plan.pictures[side], within: area.columns - 6)
        guard legend.columns > 0 else { return }
        canvas.write(
            .label(" ") + legend + .label(" "), column: area.column + 1,
            row: area.row + area.rows - 1, width: area.columns - 3)
    }

    /// The picture of a cluster.
    private func clusterPane(_ side: Int) -> ClusterPane {
        var pane = ClusterPane(state, side: side)
        pane.selectedNode = state.marksSelection ? state.selectedNode : nil
        if side == 1 { pane.formerCut = state.details.rivalFormerCut }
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
        var rest = plan.clocks[side]
        rest.column += 1
        rest.columns -= 2
        let run = heat?.runs[side]
        let digits = LargeText(time(side).onStopwatch, isDouble: plan.hasHighDigits)
        let isRunning = run != nil && run?.time == nil
        let hasColors = state.shownTheme != .monochrome
        digits.draw(
            on: &canvas, column: rest.column, row: rest.row,
            style: hasWon(side) ? .informed : isRunning ? .partlyInformed : .figure,
            fill: isRunning && !hasColors ? "▒" : "█")
        if hasWon(side) && !hasColors {
            canvas.write(
                String(repeating: "▀", count: digits.columns), column: rest.column,
                row: rest.row + digits.height, style: .informed, width: rest.columns)
        }
        canvas.write(
            "s", column: rest.column + digits.columns + 1, row: rest.row + digits.height - 1,
            style: .label, width: max(0, rest.columns - digits.columns - 1))
        rest = rest.droppingRows(digits.height + 1)
        let count = run.map { "\($0.holderCount.grouped) of \($0.nodeCount.grouped)" } ?? ""
        let cells = max(0, rest.columns - 13)
        let filled = run.map { cells * $0.holderCount / max(1, $0.nodeCount) } ?? 0
        canvas.write(
            StyledText(
                String(repeating: "█", count: filled),
                run?.time == nil ? .partlyInformed : .informed)
                + .faint(String(repeating: "░", count: cells - filled)) + .figure(" \(count)"),
            column: rest.column, row: rest.row, width: rest.columns)
        guard let run else { return }
        let steps = run.stepCount.grouped("step")
        let facts = [
            run.messageCount.map { $0.grouped("message") + " for this value" },
            run.time == nil ? "\(steps) so far" : "the farthest node is \(steps) away",
        ].compactMap(\.self)
        canvas.write(facts.map(StyledText.label), in: rest.droppingRows(1))
    }

    // MARK: Small screens

    private func drawLines(_ talk: RaceCommentary, on canvas: inout Canvas, in area: Rect) {
        let clusters = (0...1).map { side in
            StyledText("\(race.names[side])  ", .title)
                + StyledText("\(time(side).onStopwatch) s", hasWon(side) ? .informed : .figure)
                + .label("  \(talk.status(of: side))")
        }
        let words = talk.sentence.wrapped(to: max(1, area.columns - 2)).map(StyledText.figure)
        canvas.write(
            clusters
                + [RaceScore(names: race.names, outcomes: talk.outcomes, remark: nil).line]
                + words,
            in: Rect(
                column: area.column + 1, row: area.row, columns: area.columns - 2,
                rows: area.rows))
    }
}
