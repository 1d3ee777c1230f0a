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

    private static let maxCommentaryRows = 4

    private var showsStatistics: Bool { state.run.views.current == .statistics }

    /// Returns the layout of the lanes; nil if there is no room for maps. For a projector, the top
    /// rows of `area` are left free for the score in large letters.
    private func layout(in area: Rect) -> RaceLayout? {
        let scoreRows = LargeText.isOn(in: state) ? LargeText.rows : 0
        return RaceLayout(
            of: race, in: area.droppingRows(scoreRows), hasSpreads: state.run.views.showsSpread)
    }

    private func lane(_ side: Int) -> RaceLane {
        RaceLane(race: race, side: side, now: cluster.now)
    }

    /// Returns the areas of the clusters' pictures; empty if there is no room, or if the statistics
    /// are shown.
    func pictureAreas(in area: Rect) -> [Rect] {
        guard !showsStatistics, let layout = layout(in: area) else { return [] }
        return layout.pictureAreas
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        if showsStatistics {
            let metrics = RaceMetrics(race: race, cluster: cluster, preferences: state.preferences)
            return metrics.draw(on: &canvas, in: area)
        }

        let commentary = RaceCommentary(race: race, in: cluster)
        guard let layout = layout(in: area) else {
            return drawWithoutMaps(commentary, on: &canvas, in: area)
        }

        if LargeText.isOn(in: state) {
            RaceStandings(race: race, in: cluster).largeScore(within: area.columns)
                .drawCentered(on: &canvas, in: area, style: .title)
        }
        for side in race.names.indices {
            lane(side).drawFrame(commentary, on: &canvas, in: layout.lanes[side])
        }
        let pictures = lanePictures(in: layout)
        RaceLegends(names: race.names, lanes: layout.lanes, pictures: pictures).draw(on: &canvas)
        drawClusters(pictures, on: &canvas, in: layout)

        RaceHistograms(race: race, roundLength: cluster.snapshots.commonRoundLength).draw(
            on: &canvas, in: layout.lanes)
        if let frame = layout.chart {
            RaceCurves(
                names: race.names, clusters: cluster.snapshots,
                arrivalsByCluster: state.run.shownValue.arrivalsByCluster,
                measure: race.curveMeasure
            ).draw(on: &canvas, in: frame, glyphs: state.glyphs)
        }
        drawSentences(commentary, on: &canvas, in: layout.sentences)
    }

    /// Redraws only the moving parts: the clusters and their progress. Returns false if the whole
    /// screen must be redrawn.
    func redrawClusters(on canvas: inout Canvas, in area: Rect) -> Bool {
        guard !showsStatistics, let layout = layout(in: area) else { return false }
        drawClusters(lanePictures(in: layout), on: &canvas, in: layout)
        return true
    }

    private func drawSentences(_ commentary: RaceCommentary, on canvas: inout Canvas, in area: Rect)
    {
        let standings = RaceStandings(race: race, in: cluster)
        let upper = area.topRows(min(max(1, area.rows / 2), Self.maxCommentaryRows))
        let lower = area.droppingRows(upper.rows)
        drawParagraph(.metric("This value:"), wordings: commentary.wordings, on: &canvas, in: upper)
        drawParagraph(
            StyledText("All values:", .bar), wordings: standings.wordings, on: &canvas, in: lower)
    }

    private func drawParagraph(
        _ heading: StyledText, wordings: [String], on canvas: inout Canvas, in area: Rect
    ) {
        let choices = wordings.map {
            "\(heading.text) \($0)".wrapped(to: max(1, area.columns), style: .plain)
        }
        canvas.write(choices.first { $0.count <= area.rows } ?? choices.last ?? [], in: area)
        // The heading was wrapped as plain text. Write it again in its own style.
        if heading.columns <= area.columns { canvas.writeLine(heading, in: area) }
    }

    // MARK: Clusters

    private func lanePictures(in layout: RaceLayout) -> RaceLegends.Pictures {
        let spreads = MapView.spreadPanes(of: state, in: layout.pictureAreas)
        guard spreads.isEmpty else { return .spreads(spreads) }

        var maps = maps(in: layout.pictureAreas)
        // A low lane has no room for the marks of redundant copies, nor to explain them.
        for side in maps.indices where layout.lanes[side].divider == nil {
            maps[side].redundantCopies = []
        }
        return .maps(maps)
    }

    private func drawClusters(
        _ pictures: RaceLegends.Pictures, on canvas: inout Canvas, in layout: RaceLayout
    ) {
        switch pictures {
        case .maps(let maps):
            for (map, area) in zip(maps, layout.pictureAreas) {
                map.drawPicture(on: &canvas, in: area)
            }
        case .spreads(let spreads):
            for (spread, area) in spreads { spread.drawPicture(on: &canvas, in: area) }
        }

        for (side, area) in layout.lanes.map(\.progress).enumerated() {
            canvas.fill(area.widened(by: 1), with: .blank)
            canvas.writeLine(lane(side).progress(within: area.columns), in: area)
        }
    }

    func maps(in areas: [Rect]) -> [ClusterPane] {
        ClusterPane.withCommonValueForm(areas.indices.map(clusterPane), in: areas)
    }

    private func clusterPane(_ side: Int) -> ClusterPane {
        var pane = MapView.plainMap(of: state, side: side)
        pane.selectedNode = state.run.selection.highlightedNode

        // A protocol file keeps the colours of the marks that it sets.
        if pane.snapshot.runsProtocolFile { return pane }

        // A built-in protocol that computes an average colours its nodes by their estimates. In a
        // race to spread a value, those colours would hide which nodes the value has reached.
        if someClusterOnlySpreadsValues {
            pane.snapshot.protocolState.markings.removeAll { marking in
                let isAboutBroadcastValue = marking.value != nil
                return marking.hasColors && !isAboutBroadcastValue
            }
        }
        return pane
    }

    /// True if some cluster's protocol has no *goal*: a result to compute, such as an average.
    private var someClusterOnlySpreadsValues: Bool {
        cluster.snapshots.contains { $0.scenario.broadcastProtocol.traits.goal == nil }
    }

    // MARK: Small screens

    private func drawWithoutMaps(
        _ commentary: RaceCommentary, on canvas: inout Canvas, in area: Rect
    ) {
        var rest = area.inset(columns: 1)
        canvas.append(race.names.indices.map { lane($0).summary(commentary) }, to: &rest)

        // The advice takes the last row, if that leaves a row for each of the two sentences.
        if rest.rows > 2 {
            let isWideEnough = area.columns >= RaceLayout.minColumns
            let size = isWideEnough ? "taller" : "larger"
            canvas.writeLine(.faint("The maps need a \(size) window."), in: rest.bottomRows(1))
            rest.rows -= 1
        }
        drawSentences(commentary, on: &canvas, in: rest)
    }
}
