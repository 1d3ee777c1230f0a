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
/// │ this value  19 of 25  5 hops   ││ this value  400 ms  4 hops     │
/// ├ all 2 values ───── max 800 ms ─┤├ all 2 values ───── max 500 ms ─┤
/// │                 ▂▂       ▂▂    ││              ▂▂ ▂▂             │
/// ╰ 0   200   400   600   800   ms ╯╰ 0   200   400   600   800   ms ╯
///  This value: heap is first. It started at n22.
///  All values: heap was first once, with 1 tie.
/// ```
///
/// In the statistics view, the screen shows `RaceMetrics` instead.
struct RaceScreen {
    let state: DashboardState
    let race: Race

    private var cluster: ClusterState { state.run.cluster }

    /// The room that a legend in the upper edge leaves after the name.
    private static let statusColumns = 15

    private func plan(in area: Rect) -> RaceLayout? {
        let scoreRows = LargeText.isOn(in: state) ? LargeText.rows : 0
        return RaceLayout(
            of: race, in: area.droppingRows(scoreRows), hasSpreads: state.run.views.showsSpread)
    }

    /// Returns the areas of the clusters' pictures; empty if there is no room, or if the
    /// statistics are shown.
    func pictures(in area: Rect) -> [Rect] {
        state.run.views.current == .statistics ? [] : plan(in: area)?.pictures ?? []
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        if state.run.views.current == .statistics {
            return RaceMetrics(race: race, cluster: cluster, preferences: state.preferences).draw(
                on: &canvas, in: area)
        }
        let commentary = RaceCommentary(race: race, in: cluster)
        guard let plan = plan(in: area) else { return drawLines(commentary, on: &canvas, in: area) }
        if LargeText.isOn(in: state) {
            RaceStandings(race: race, in: cluster).largeScore(within: area.columns)
                .drawCentered(on: &canvas, in: area, style: .title)
        }
        for side in race.names.indices {
            drawFrame(side, commentary, on: &canvas, plan)
        }
        drawLegends(on: &canvas, plan)
        drawClusters(on: &canvas, plan)
        RaceHistograms(race: race, round: cluster.snapshots.commonRound).draw(
            on: &canvas, in: plan.lanes)
        if let frame = plan.chart {
            RaceCurves(
                names: race.names, clusters: cluster.snapshots,
                paths: state.run.shownValue.arrivals, measure: race.measure
            ).draw(on: &canvas, in: frame, glyphs: state.glyphs)
        }
        drawSentences(commentary, on: &canvas, in: plan.words)
    }

    /// Redraws only the moving parts: the clusters and their progress. Returns false if the whole
    /// screen must be redrawn.
    func drawMotion(on canvas: inout Canvas, in area: Rect) -> Bool {
        guard state.run.views.current != .statistics, let plan = plan(in: area) else {
            return false
        }
        drawClusters(on: &canvas, plan)
        return true
    }

    /// Writes a paragraph about the current value, and another about all values.
    private func drawSentences(_ commentary: RaceCommentary, on canvas: inout Canvas, in area: Rect)
    {
        let standings = RaceStandings(race: race, in: cluster)
        let upper = area.highest(min(max(1, area.rows / 2), 4))
        let paragraphs: [(heading: StyledText, texts: [String], area: Rect)] = [
            (.metric("This value:"), commentary.texts, upper),
            (StyledText("All values:", .bar), standings.texts, area.droppingRows(upper.rows)),
        ]
        for (heading, texts, area) in paragraphs {
            let choices = texts.map {
                "\(heading.text) \($0)".wrapped(to: max(1, area.columns), style: .plain)
            }
            canvas.write(choices.first { $0.count <= area.rows } ?? choices.last ?? [], in: area)
            if heading.columns <= area.columns { canvas.writeLine(heading, in: area) }
        }
    }

    private var heat: RaceCourse.Heat? { race.course.heats.last }

    /// True if the cluster won or tied the current heat.
    private func hasWon(_ side: Int) -> Bool {
        heat?.leaders(at: cluster.now).contains(side) ?? false
    }

    // MARK: Clusters

    /// Draws the map or the spread of each cluster, and the line below it.
    private func drawClusters(on canvas: inout Canvas, _ plan: RaceLayout) {
        let spreads = MapView.spreads(of: state, in: plan.pictures)
        for (spread, area) in spreads { spread.drawPicture(on: &canvas, in: area) }
        if spreads.isEmpty {
            for (map, area) in zip(maps(in: plan.pictures), plan.pictures) {
                map.drawPicture(on: &canvas, in: area)
            }
        }
        for (side, area) in plan.lanes.map(\.progress).enumerated() {
            canvas.fill(area.inset(columns: -1), with: .blank)
            canvas.writeLine(progress(of: side, within: area.columns), in: area)
        }
    }

    /// Writes each picture's legend, unless a frame with more room has one for the same symbols.
    private func drawLegends(on canvas: inout Canvas, _ plan: RaceLayout) {
        let spreads = MapView.spreads(of: state, in: plan.pictures)
        let maps = maps(in: plan.pictures)
        func legend(_ side: Int, within columns: Int) -> StyledText {
            spreads.isEmpty
                ? maps[side].legend(ofPictureIn: plan.pictures[side], within: columns)
                : spreads[side].0.legend(ofPictureIn: spreads[side].1, within: columns)
        }
        let areas: [Rect] = zip(plan.lanes, race.names).map { lane, name in
            lane.legend
                ?? lane.frame.line(0).inset(columns: 2)
                .droppingColumns(name.columns + Self.statusColumns)
        }

        var drawn: [StyledText] = []
        let widest = areas.map(\.columns).reduce(0, max)
        for side in areas.indices.sorted(by: { areas[$0].columns > areas[$1].columns }) {
            let whole = legend(side, within: widest)
            guard areas[side].rows > 0, !drawn.contains(whole) else { continue }
            drawn.append(whole)

            let text = legend(side, within: areas[side].columns)
            guard text.columns > 0 else { continue }
            let indent = plan.lanes[side].legend == nil ? areas[side].columns - text.columns : 0
            let place = areas[side].droppingColumns(indent).inset(columns: -1)
            canvas.writeLine(.label(" ") + text + .label(" "), in: place)
        }
    }

    /// Draws the frame, with the name and the state in its upper edge.
    private func drawFrame(
        _ side: Int, _ commentary: RaceCommentary, on canvas: inout Canvas, _ plan: RaceLayout
    ) {
        let area = plan.lanes[side].frame
        let style: Style = hasWon(side) ? .informed : .frame
        canvas.drawBox(area, style: .frame)
        // A win is about the current value, so its colour ends above the histogram.
        canvas.fill(area.line(0).inset(columns: 1), with: Cell(glyph: "─", style: style))
        for row in area.row...plan.lanes[side].progress.row {
            canvas[area.column, row].style = style
            canvas[area.endColumn - 1, row].style = style
        }

        let title = plan.lanes[side].title
        let edges = title.droppingColumns(1).leftmost(title.columns - 3)
        let status = commentary.status(
            of: side, isBrief: plan.lanes[side].legend == nil || title.columns < 40)
        // In a narrow frame, the name matters more than the status.
        let fullColumns = race.names[side].columns + status.columns + 10
        let canShorten = race.names[side].contains(" ")
        let isNarrow = title.columns < (canShorten ? min(30, fullColumns) : fullColumns)
        let room = title.columns - (isNarrow ? 5 : status.columns + 10)
        let name = race.names[side].shortened(to: max(1, room))
        let note =
            StyledText("── ", style) + StyledText("\(status) ", hasWon(side) ? .best : .label)
        canvas.writeLine(
            StyledText(" \(name) ", .title) + (status.isEmpty || isNarrow ? .empty : note),
            in: edges)
    }

    /// The picture of a cluster.
    /// Returns the map of each cluster, for the areas of their `pictures`.
    func maps(in pictures: [Rect]) -> [ClusterPane] {
        ClusterPane.drawnAlike(pictures.indices.map(clusterPane), in: pictures)
    }

    private func clusterPane(_ side: Int) -> ClusterPane {
        var pane = MapView.map(of: state, side: side)
        pane.selectedNode = state.run.selection.markedNode
        // Beside a cluster that only spreads values, estimates would hide the race.
        if cluster.snapshots.contains(where: { $0.scenario.broadcastProtocol.traits.goal == nil }),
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
        let reach = "\(run.holderCount.grouped) of \(run.nodeCount.grouped)"
        let result = StyledText(run.result ?? reach, hasWon(side) ? .informed : .metric)
        let name = StyledText.label("this value")
        let hops = StyledText.label(run.hopCount.grouped("hop"))
        let costs = ["message", "msg"].map { StyledText.label(run.messageCount?.grouped($0) ?? "") }
        let choices: [[StyledText]] = [
            [name, result, hops, costs[0]], [name, result, hops, costs[1]],
            [name, result, costs[1]], [result, costs[1]],
        ]
        return choices.map { .joining($0) }.first { $0.columns <= columns } ?? result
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
        canvas.append(clusters, to: &rest)
        if rest.rows > 2 {
            let size = area.columns >= RaceLayout.minColumns - 2 ? "taller" : "larger"
            canvas.writeLine(.faint("The maps need a \(size) window."), in: rest.lowest(1))
            rest.rows -= 1
        }
        drawSentences(commentary, on: &canvas, in: rest)
    }
}
