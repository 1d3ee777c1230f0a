import Drawing
import Engine
import Text

/// Two to four clusters side by side, in which the same value starts at the same moment, with a
/// stopwatch below each. The first clock to stop turns green.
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

    private func plan(in area: Rect) -> RaceLayout? {
        let hasGossip = state.snapshots.contains { $0.scenario.gossipTime > .zero }
        return RaceLayout(in: area, count: race.names.count, needsChart: hasGossip)
    }

    /// Returns the areas of the clusters' pictures; empty if there is no room, or if the
    /// statistics are shown.
    func pictures(in area: Rect) -> [Rect] {
        state.view == .statistics ? [] : plan(in: area)?.pictures ?? []
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        if state.view == .statistics {
            return RaceMetrics(state: state, race: race).draw(on: &canvas, in: area)
        }
        let commentary = RaceCommentary(race: race, own: state.snapshot)
        guard let plan = plan(in: area) else { return drawLines(commentary, on: &canvas, in: area) }
        for side in race.names.indices {
            drawFrame(side, commentary.status(of: side), on: &canvas, plan)
            clusterPane(side).drawPicture(on: &canvas, in: plan.pictures[side])
            drawClock(side, plan, on: &canvas)
        }
        if let frame = plan.chart {
            RaceCurves(names: race.names, clusters: state.snapshots, paths: state.shownArrivals)
                .draw(on: &canvas, in: frame, glyphs: state.glyphs)
        }
        RaceScore(names: race.names, outcomes: commentary.outcomes, remark: commentary.upsets)
            .draw(on: &canvas, in: plan.score, hasLargeLetters: state.glyphs != .ascii)
        canvas.write(commentary.sentence, wrappedIn: plan.words, style: .metric)
    }

    /// Redraws only the moving parts: the clusters and the stopwatches. Returns false if the whole
    /// screen must be redrawn.
    func drawMotion(on canvas: inout Canvas, in area: Rect) -> Bool {
        guard state.view != .statistics, let plan = plan(in: area) else { return false }
        for side in race.names.indices {
            clusterPane(side).drawPicture(on: &canvas, in: plan.pictures[side])
            canvas.fill(plan.clocks[side], with: .blank)
            drawClock(side, plan, on: &canvas)
        }
        return true
    }

    private var heat: RaceCourse.Heat? { race.course.heats.last }

    /// True if the cluster won or tied the current heat.
    private func hasWon(_ side: Int) -> Bool {
        heat?.leaders(at: state.now).contains(side) ?? false
    }

    // MARK: Clusters

    /// Draws the frame, with the name and the state in its upper edge and the scale of the map and
    /// the number of messages in flight in the lower one.
    private func drawFrame(
        _ side: Int, _ status: String, on canvas: inout Canvas, _ plan: RaceLayout
    ) {
        let area = plan.frames[side]
        let style: Style = hasWon(side) ? .informed : .frame
        canvas.drawBox(area, style: style)
        let edges = area.droppingColumns(1).leftmost(area.columns - 3)
        // In a narrow frame, the name matters more than the status.
        var status = status
        if area.columns < race.names[side].columns + status.columns + 10, status.hasSuffix(" later")
        {
            status = "+" + status.dropLast(" later".count)
        }
        let fullColumns = race.names[side].columns + status.columns + 10
        let canShorten = race.names[side].contains(" ")
        let isNarrow = area.columns < (canShorten ? min(30, fullColumns) : fullColumns)
        let room = area.columns - (isNarrow ? 5 : status.columns + 10)
        let name = race.names[side].shortened(to: max(1, room))
        let note =
            StyledText("── ", style) + StyledText("\(status) ", hasWon(side) ? .tree : .label)
        canvas.writeLine(
            StyledText(" \(name) ", .title) + (status.isEmpty || isNarrow ? .empty : note),
            in: edges)
        let pane = clusterPane(side)
        let count = StyledText.label(" ") + pane.inFlight(isBrief: true) + .label(" ")
        if count.columns + 2 <= area.columns {
            let start = area.endColumn - 1 - count.columns
            canvas.write(count, column: start, row: area.endRow - 1, width: count.columns)
        }
        // The room for the count is fixed, so that the scale does not change with it.
        let legend = pane.legend(
            ofPictureIn: plan.pictures[side], within: area.columns - 5 - max(15, count.columns))
        guard legend.columns > 0 else { return }
        canvas.writeLine(.label(" ") + legend + .label(" "), in: edges.lowest(1))
    }

    /// The picture of a cluster.
    private func clusterPane(_ side: Int) -> ClusterPane {
        var pane = ClusterPane(state, side: side)
        pane.selectedNode = state.marksSelection ? state.selectedNode : nil
        let cuts = state.details.rivalPreviousCuts
        if cuts.indices.contains(side - 1) { pane.previousCut = cuts[side - 1] }
        pane.glimpse = state.pictureSpeed.glimpse
        return pane
    }

    // MARK: Stopwatches

    /// The time on the stopwatch of a cluster.
    private func time(_ side: Int) -> TimeSpan {
        guard let heat else { return .zero }
        return heat.runs[side].time ?? max(.zero, state.now - heat.start)
    }

    private func drawClock(_ side: Int, _ plan: RaceLayout, on canvas: inout Canvas) {
        let area = plan.clocks[side].inset(columns: 1)
        let run = heat?.runs[side]
        guard let size = plan.digits else {
            return canvas.writeLine(clockLine(side, within: area.columns), in: area)
        }
        let digits = LargeText(time(side).onStopwatch, size: size)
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

    /// Returns the stopwatch, the nodes reached and the messages in one line.
    private func clockLine(_ side: Int, within columns: Int) -> StyledText {
        let clock = StyledText("\(time(side).onStopwatch) s", hasWon(side) ? .informed : .metric)
        guard let run = heat?.runs[side] else { return clock }
        let reached = "\(run.holderCount.grouped) of \(run.nodeCount.grouped)"
        let room = columns - clock.columns - reached.columns - 4
        let cost = run.messageCount.map { (count: Int) -> String in
            count.grouped(count.grouped("message").columns <= room ? "message" : "msg")
        }
        let facts: [String?] = [reached, cost, run.hopCount.grouped("hop")]
        return .joining([clock] + facts.compactMap(\.self).map(StyledText.label), within: columns)
    }

    // MARK: Small screens

    private func drawLines(_ commentary: RaceCommentary, on canvas: inout Canvas, in area: Rect) {
        let clusters = race.names.indices.map { side in
            StyledText("\(race.names[side])  ", .title)
                + StyledText("\(time(side).onStopwatch) s", hasWon(side) ? .informed : .metric)
                + .label("  \(commentary.status(of: side))")
        }
        let score = RaceScore(names: race.names, outcomes: commentary.outcomes, remark: nil).line
        let words = commentary.sentence.wrapped(to: max(1, area.columns - 2), style: .metric)
        canvas.write(clusters + [score] + words, in: area.inset(columns: 1))
    }
}
