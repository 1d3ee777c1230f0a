import Drawing
import Engine
import Text

/// Two to four clusters side by side, in which the same value starts at the same moment. The frame
/// of the first cluster to finish turns green.
///
/// ```
/// ╭ grid ──────────────────────────╮╭ heap ── first! ────────────────╮
/// │   n0 ── n1 ── n2 ── n3 ── n4   ││              n0                │
/// │                                ││                                │
/// │ ███████░░░ 19 of 25  5 hops    ││ 400 ms  4 hops  49 messages    │
/// ╰────────────────────────────────╯╰────────────────────────────────╯
///  wins so far   grid 0   heap 1
///  heap is first. The value started at n0, the worst origin for grid.
/// ```
///
/// In the statistics view, the screen shows `RaceMetrics` instead.
struct RaceScreen {
    let state: DashboardState
    let race: Race

    private func plan(in area: Rect) -> RaceLayout? {
        RaceLayout(of: race, in: area, hasSpreads: state.showsSpread)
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
        }
        drawLegends(on: &canvas, plan)
        drawClusters(on: &canvas, plan)
        for (side, area) in plan.results.enumerated() { drawResult(side, on: &canvas, in: area) }
        if let frame = plan.chart {
            RaceCurves(
                names: race.names, clusters: state.snapshots, paths: state.shownArrivals,
                measure: race.measure
            ).draw(on: &canvas, in: frame, glyphs: state.glyphs)
        }
        canvas.writeLine(score(commentary, within: plan.score.columns), in: plan.score)
        let sentence = commentary.sentence(hasTimes: plan.results.isEmpty, fitting: plan.words)
        canvas.write(sentence, wrappedIn: plan.words, style: .metric)
    }

    /// Redraws only the moving parts: the clusters and their progress. Returns false if the whole
    /// screen must be redrawn.
    func drawMotion(on canvas: inout Canvas, in area: Rect) -> Bool {
        guard state.view != .statistics, let plan = plan(in: area) else { return false }
        drawClusters(on: &canvas, plan)
        return true
    }

    private func score(_ commentary: RaceCommentary, within columns: Int) -> StyledText {
        RaceScore(names: race.names, outcomes: commentary.outcomes, remark: commentary.upsets)
            .line(within: columns)
    }

    private var heat: RaceCourse.Heat? { race.course.heats.last }

    /// True if the cluster won or tied the current heat.
    private func hasWon(_ side: Int) -> Bool {
        heat?.leaders(at: state.now).contains(side) ?? false
    }

    // MARK: Clusters

    /// Draws the map or the spread of each cluster, and the line below it.
    private func drawClusters(on canvas: inout Canvas, _ plan: RaceLayout) {
        let spreads = SpreadPane.panes(state, in: plan.pictures)
        for (spread, area) in spreads { spread.drawPicture(on: &canvas, in: area) }
        for (side, area) in plan.progress.enumerated() {
            if spreads.isEmpty {
                clusterPane(side).drawPicture(on: &canvas, in: plan.pictures[side])
            }
            canvas.fill(area, with: .blank)
            canvas.writeLine(progress(of: side, within: area.columns), in: area)
        }
    }

    /// Writes each picture's legend in the lower edge of its frame, unless the previous frame has
    /// the same.
    private func drawLegends(on canvas: inout Canvas, _ plan: RaceLayout) {
        let room = plan.frames.map(\.columns).reduce(.max, min) - 5
        let legends =
            state.showsSpread
            ? SpreadPane.panes(state, in: plan.pictures).map {
                $0.legend(ofPictureIn: $1, within: room)
            }
            : race.names.indices.map {
                clusterPane($0).legend(ofPictureIn: plan.pictures[$0], within: room)
            }
        for (side, legend) in legends.enumerated()
        where legend.columns > 0 && (side == 0 || legend != legends[side - 1]) {
            let edge = plan.frames[side].lowest(1).inset(columns: 1)
            canvas.writeLine(.label(" ") + legend + .label(" "), in: edge)
        }
    }

    /// Draws the frame, with the name and the state in its upper edge.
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
    }

    /// The picture of a cluster.
    private func clusterPane(_ side: Int) -> ClusterPane {
        var pane = ClusterPane(state, side: side)
        pane.selectedNode = state.marksSelection ? state.selectedNode : nil
        pane.glimpse = state.pictureSpeed.glimpse
        // Beside a cluster that only spreads values, estimates would hide the race.
        if state.snapshots.contains(where: { $0.scenario.broadcastProtocol.traits.goal == nil }),
            !pane.snapshot.runsProtocolFile
        {
            pane.snapshot.protocolState.markings.removeAll { $0.value == nil && $0.hasColors }
        }
        return pane
    }

    // MARK: Results

    /// Returns the nodes that the current value has reached or, once it has reached all, its time;
    /// then its hops and messages.
    private func progress(of side: Int, within columns: Int) -> StyledText {
        guard let run = heat?.runs[side] else { return .empty }
        var start = StyledText(run.result ?? "", hasWon(side) ? .informed : .metric)
        if run.time == nil {
            let cells = columns >= 50 ? 12 : 0
            let filled = cells * run.holderCount / max(1, run.nodeCount)
            start = .joining(
                [
                    .bar(filled, of: cells, .partlyInformed),
                    .metric("\(run.holderCount.grouped) of \(run.nodeCount.grouped)"),
                ], by: " ")
        }
        let lines = ["message", "msg"].map { noun in
            let facts = [run.messageCount?.grouped(noun) ?? "", run.hopCount.grouped("hop")]
            return [start] + facts.map(StyledText.label)
        }
        let isShort = StyledText.joining(Array(lines[0].prefix(2))).columns > columns
        return .joining(lines[isShort ? 1 : 0], within: columns)
    }

    /// Draws a cluster's longest time to the last node, which stays while the next value spreads.
    private func drawResult(_ side: Int, on canvas: inout Canvas, in area: Rect) {
        let times = race.names.indices.map { race.course.slowestRun(of: $0)?.time }
        let runs = race.course.heats.map { $0.runs[side] }
        let missed = runs.dropLast().count { $0.time == nil }
        var words: [StyledText] = [StyledText("time to the last node", .title), .label("not yet")]
        var rest = area
        if let time = times[side] {
            let number = LargeNumber(
                number: time.reading.number, unit: time.reading.unit, glyphs: state.glyphs)
            let isBest = times.indices.allSatisfy { other in
                other == side
                    || times[other].map { $0 > time && !RaceCourse.areTied($0, time) } ?? true
            }
            canvas.write(number.lines(style: isBest ? .informed : .metric), in: area)
            rest = area.droppingColumns(number.columns + 2)
            words[1] = .label("worst so far")
        }
        if missed > 0 { words.append(StyledText("\(missed.grouped("value")) stopped", .warning)) }
        if words[0].columns > rest.columns { words[0] = StyledText("last node", .title) }
        canvas.write(words, in: rest.droppingRows(1))
    }

    // MARK: Small screens

    private func drawLines(_ commentary: RaceCommentary, on canvas: inout Canvas, in area: Rect) {
        let area = area.inset(columns: 1)
        let clusters = race.names.indices.map { side in
            let run = heat?.runs[side]
            let text = run.map {
                $0.result ?? "\($0.holderCount.grouped) of \($0.nodeCount.grouped)"
            }
            return StyledText("\(race.names[side])  ", .title)
                + StyledText(text ?? "", hasWon(side) ? .informed : .metric)
                + .label("  \(commentary.status(of: side))")
        }
        var rest = area
        canvas.append(clusters + [score(commentary, within: area.columns)], to: &rest)
        let sentence = commentary.sentence(hasTimes: true, fitting: rest)
        canvas.write(sentence, wrappedIn: rest, style: .metric)
    }
}
