import Drawing
import Engine
import Lessons
import Text

/// Draws the whole screen.
func render(_ state: DashboardState) -> Canvas { Screen(state: state).canvas }

/// The main screen, and the menus and overlays above it.
///
/// A judged run has its outcome below the header. `ScreenLayout` places the panes of the current
/// view. This is the map view; a smaller screen has one column and summary lines, and a tiny
/// screen only the lines:
///
/// ```
///  GossipTUI  grid · flood · …                             ▶ x1  0:12.34
/// ╭ cluster ────────────────────────────────╮╭ values ──────────────────╮
/// │                                         ││                          │
/// │                                         │├ latency ─────────────────┤
/// ├ topologies ─────────────────────────────┤│                          │
/// │                                         ││                          │
/// ╰─[map] messages  nodes  statistics  log ─╯╰─ 12 in flight · 56/value ╯
///  a notice  ━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━┃▶ live
///  t topology  i batch  p partition  b broadcast  r race  ? help  q quit
/// ```
struct Screen {
    let state: DashboardState

    /// The picture in characters that the terminal can show.
    var canvas: Canvas { drawing.shown(with: state.glyphs) }

    /// The picture in Unicode.
    var drawing: Canvas {
        var canvas = Canvas(columns: state.columns, rows: state.rows)
        switch state.mode {
        case .intro:
            IntroScreen(state: state).draw(on: &canvas)
            return canvas
        case .lesson(let mode): LessonScreen(state: state, mode: mode).draw(on: &canvas)
        case .playground(let mode):
            drawMainScreen(on: &canvas, hint: mode.shrinkHint(in: state), body: drawPanes)
        case .minimalRun: drawMainScreen(on: &canvas, body: drawPanes)
        case .race(let mode):
            drawMainScreen(on: &canvas) { layout, canvas in
                RaceScreen(state: state, race: mode.race).draw(on: &canvas, in: layout.body)
            }
        }
        drawPopup(on: &canvas)
        return canvas
    }

    /// Draws `body` between the header and the footer. `hint` stands beside the outcome.
    private func drawMainScreen(
        on canvas: inout Canvas, hint: StyledText? = nil, body: (ScreenLayout, inout Canvas) -> Void
    ) {
        let layout = ScreenLayout(state)
        Header(state: state).draw(on: &canvas)
        OutcomeBar(outcomes: state.outcomes, hint: hint).draw(on: &canvas, in: layout.outcome)
        body(layout, &canvas)
        var clearColumns = 0
        if let row = layout.timelineRow {
            let timeline = TimelineBar(state: state, columns: canvas.columns)
            timeline.draw(on: &canvas, row: row)
            clearColumns = timeline.lineColumns
        }
        if let notice = state.notice ?? state.linkPrompt {
            NoticeLine(text: notice)
                .draw(on: &canvas, endingAt: layout.noticeRow, clearColumns: clearColumns)
        }
        if let row = layout.footerRow ?? (state.popup == .commandLine ? canvas.rows - 1 : nil) {
            Footer(state).draw(on: &canvas, row: row)
        }
    }

    /// Redraws only the clusters on the previous frame's canvas. Returns false if the whole screen
    /// must be redrawn.
    func drawMotion(on canvas: inout Canvas) -> Bool {
        guard state.selectedMessage == nil,
            state.popup == nil || state.popup == .commandLine,
            canvas.columns == state.columns, canvas.rows == state.rows,
            // A long notice lies over the picture.
            (state.notice?.columns ?? 0) < 2 * state.columns
        else { return false }
        let layout = ScreenLayout(state)
        switch state.mode {
        case .intro, .lesson: return false
        case .race(let mode):
            return RaceScreen(state: state, race: mode.race).drawMotion(
                on: &canvas, in: layout.body)
        case .playground, .minimalRun: break
        }
        guard let frame = layout.frame(of: .cluster) else { return false }
        // The caption is not redrawn, so that its numbers match the other panes.
        clusterPane(in: nil).drawPicture(on: &canvas, in: ClusterPane.pictureArea(in: frame.inner))
        return true
    }

    private func drawPanes(of layout: ScreenLayout, on canvas: inout Canvas) {
        for slot in layout.slots { draw(slot, of: layout, on: &canvas) }
        layout.viewBar?.draw(on: &canvas)
        if let edge = counterEdge(in: layout) {
            TrafficCounter(snapshot: state.snapshot).draw(on: &canvas, in: edge)
        }
        let nameColumns = layout.lines.map { name(of: $0.pane).columns }.max() ?? 0
        for line in layout.lines {
            let name = StyledText(name(of: line.pane).padded(to: nameColumns + 2), .title)
            let area = canvas.bounds.line(line.row).inset(columns: 1)
            let pane = pane(line.pane, in: layout)
            let brief = pane.summary(within: max(12, area.columns - name.columns))
            // The start of a long summary is better than nothing.
            let summary = brief.columns > 0 ? brief : pane.summary(within: .max)
            canvas.writeLine(name + summary, in: area)
        }
    }

    /// Draws the panes of a chapter, whose map has no frame unless it is part of another view.
    func drawLessonPanes(on canvas: inout Canvas) {
        let layout = ScreenLayout(state)
        for slot in layout.slots {
            if slot.pane == .cluster, slot.frame.row < layout.body.row {
                clusterPane(in: layout).draw(on: &canvas, in: slot.frame.inner)
            } else {
                draw(slot, of: layout, on: &canvas)
            }
        }
    }

    /// Returns the part of the lower edge that counts messages; nil if there is no room for it.
    private func counterEdge(in layout: ScreenLayout) -> Rect? {
        guard state.view == .map, let bar = layout.viewBar, let last = layout.slots.last?.frame
        else { return nil }
        let start = max(last.column, bar.entries.last?.area.endColumn ?? 0)
        let edge = bar.edge.droppingColumns(start)
        return edge.columns >= 17 ? edge : nil
    }

    private func draw(_ slot: ScreenLayout.Slot, of layout: ScreenLayout, on canvas: inout Canvas) {
        let pane = pane(slot.pane, in: layout)
        let title = pane.title(within: PaneFrame.titleColumns(in: slot.frame))
        canvas.drawFrame(slot.frame, title: title, isFirst: slot.isFirst)
        let inside = slot.pane == .cluster ? slot.frame.inner : PaneFrame.inside(of: slot.frame)
        pane.draw(on: &canvas, in: inside)
        if slot.pane == .cluster {
            MessageBox(state, in: ClusterPane.pictureArea(in: inside))?.draw(on: &canvas)
        }
    }

    private func drawPopup(on canvas: inout Canvas) {
        switch state.popup {
        case nil, .commandLine: break
        case .menu: ParameterMenuBox(state: state, in: state.menuArea).draw(on: &canvas)
        case .help: state.help.draw(on: &canvas, skipping: state.helpBrowser.offset)
        case .partitionMenu:
            PartitionMenu(bindings: state.keys.partitionMenu, in: state.menuArea)
                .draw(on: &canvas)
        }
    }

    /// Returns the cluster pane, which has a caption only if `layout` is given.
    func clusterPane(in layout: ScreenLayout?) -> ClusterPane {
        var pane = ClusterPane(state)
        let focus = state.awaitedValue ?? state.snapshot.spread(of: state.shownValue)
        (pane.snapshot, pane.focus) = (state.snapshot, focus)
        pane.selectedNode = state.marksSelection ? state.selectedNode : nil
        pane.draft = state.linkDraft
        pane.selectedMessage = state.selectedMessage?.number
        pane.arrivals = state.details.arrivals.flatMap { $0.value == focus?.value ? $0 : nil }
        (pane.followed, pane.losses) = (state.followed, state.details.losses)
        pane.drops = state.mode.traits.drops
        pane.misbehaving = state.realNodes?.misbehaving ?? NodeSet()
        (pane.glimpse, pane.morph) = (state.pictureSpeed.glimpse, state.morph)
        if let layout {
            pane.countsMessages = counterEdge(in: layout) == nil
            pane.caption = ClusterCaption(
                snapshot: state.snapshot, focus: focus, latency: pane.arrivals?.duration,
                isRepaired: pane.arrivalMap?.isRepaired ?? false,
                hasTime: !layout.shows(.statistics)
            ).text(within: (layout.frame(of: .cluster)?.inner.columns ?? 0) - 2)
        }
        // A chapter has its own words for a cluster without values.
        if state.mode.traits.isNarrated, layout != nil, state.snapshot.valueCount == 0 {
            pane.caption = .empty
        }
        if let epidemic = pane.epidemic, let frame = layout?.frame(of: .cluster) {
            pane.caption = epidemic.caption(in: state.snapshot, within: frame.inner.columns - 2)
        }
        state.suspicionView?.show(in: &pane)
        return pane
    }

    private func name(of pane: PaneKind) -> String {
        AveragingPane(replacing: pane, in: state.snapshot)?.name ?? usualName(of: pane)
    }

    private func usualName(of pane: PaneKind) -> String {
        switch pane {
        case .cluster: "cluster"
        case .values: valuesName
        case .latency: state.snapshot.answers == nil ? "latency" : "replies"
        case .traffic: "traffic"
        case .challenge: state.realNodes == nil ? "challenge" : "advice"
        case .statistics: "statistics"
        case .minimalRun: "minimal run"
        case .topologies: "topologies"
        case .messages: "in flight"
        case .node: "node"
        case .membership: "members"
        case .value: "value"
        case .load: "load"
        case .tradeOff: "trade-off"
        case .log: "log"
        }
    }

    private func pane(_ kind: PaneKind, in layout: ScreenLayout) -> any Pane {
        AveragingPane(replacing: kind, in: state.snapshot) ?? usualPane(kind, in: layout)
    }

    private func usualPane(_ kind: PaneKind, in layout: ScreenLayout) -> any Pane {
        switch kind {
        case .cluster: clusterPane(in: layout)
        // Workloads that broadcast no values have only replies to show.
        case .latency where state.snapshot.answers != nil:
            AnswersPane(snapshot: state.snapshot)
        case .values where state.snapshot.answers != nil: keysPane ?? nodePane
        case .values: valuesPane
        case .latency: LatencyPane(state)
        case .traffic: TrafficPane(snapshot: state.snapshot)
        case .challenge:
            if let nodes = state.realNodes {
                VerdictPane(nodes: nodes, keys: state.keys)
            } else {
                ChallengePane(snapshot: state.snapshot)
            }
        case .statistics:
            MetricsPane(
                snapshot: state.snapshot, glyphs: state.glyphs, value: state.shownValue,
                stopwatch: state.suspicionView?.stopwatch(
                    step: state.speed.clusterTime(of: .milliseconds(400))) ?? state.stopwatch,
                signs: (layout.frame(of: .statistics)?.rows ?? 0) >= 20 ? state.signs : [],
                isJudged: state.realNodes?.verdict != nil)
        case .minimalRun: minimalRunPane ?? logPane
        case .topologies: TopologiesPane(state)
        case .messages where state.view == .messages: MessagesPane(state: state)
        case .messages: InFlightPane(snapshot: state.snapshot, glyphs: state.glyphs)
        case .node: nodePane
        case .membership: MembershipPane(state) ?? nodePane
        case .value:
            ValuePane(
                snapshot: state.snapshot, value: state.shownValue,
                arrivals: state.details.arrivals, glyphs: state.glyphs, keys: state.keys,
                comparison: state.details.earlierRun?.arrivals)
        case .load: LoadPane(snapshot: state.snapshot, loads: state.details.loads)
        case .tradeOff:
            TradeOffPane(
                snapshot: state.snapshot, front: state.front, glyphs: state.glyphs,
                keys: state.keys)
        case .log: logPane
        }
    }

    /// The value sets, or the membership matrix while the map shows the failure detector.
    private var valuesPane: any Pane {
        if state.view == .map, state.suspicionView != nil, let pane = MembershipPane(state) {
            return pane
        }
        return ValuesPane(state)
    }

    /// The events of the minimal run; nil unless that run is on the screen.
    private var minimalRunPane: (any Pane)? {
        guard case .minimalRun(let mode) = state.mode else { return nil }
        return MinimalRunPane(run: mode.run, now: state.now, isOver: state.phase == .finished)
    }

    private var valuesName: String {
        guard let answers = state.snapshot.answers else { return "values" }
        return !answers.haveKeys ? "node" : answers.operations.count > 0 ? "registers" : "logs"
    }

    /// The logs or the registers of real nodes; nil if they have no keys.
    private var keysPane: (any Pane)? {
        guard let answers = state.snapshot.answers, answers.haveKeys else { return nil }
        if answers.operations.count == 0 {
            return LogsPane(
                snapshot: state.snapshot, logs: answers.logs.logs, glyphs: state.glyphs)
        }
        return RegistersPane(
            operations: answers.operations, names: state.snapshot.names,
            isMoving: state.playback == .playing && !state.isOver)
    }

    private var nodePane: NodePane {
        NodePane(
            snapshot: state.snapshot, glyphs: state.glyphs, node: state.selectedNode,
            realNodes: state.realNodes, memberView: state.details.memberView)
    }

    private var logPane: LogPane {
        LogPane(
            entries: state.details.entries, filter: state.logFilter, offset: state.logOffset,
            glyphs: state.glyphs, keys: state.keys, names: state.snapshot.names,
            hasValues: state.snapshot.answers == nil, answers: state.details.answers,
            messages: state.details.messages)
    }
}
