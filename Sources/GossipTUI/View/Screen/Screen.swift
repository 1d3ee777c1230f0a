import Drawing
import Engine
import Lessons
import Text

/// Draws the whole screen.
func render(_ state: DashboardState) -> Canvas { Screen(state: state).canvas }

/// The main screen, and the menus and overlays above it.
///
/// The mode of the run decides what is drawn: the intro, a lesson, or the main screen with the
/// panes of a view or with a race. A run that is judged has its outcome below the header.
/// `ScreenLayout` places the panes of the current view. This is the map view; a smaller screen has
/// one column and summary lines, and a tiny screen only the lines:
///
/// ```
///  GossipTUI  grid · flood · …                             ▶ x1  0:12.34
/// ╭ cluster ────────────────────────────────╮╭ values ──────────────────╮
/// │                                         ││                          │
/// │                                         │├ latency ─────────────────┤
/// ├ challenge ──────────────────────────────┤│                          │
/// │                                         ││                          │
/// ╰─[map] messages  nodes  statistics  log ─╯╰─ 12 in flight · 56/value ╯
///  a notice  ━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━┃▶ live
///  t topology  p partition  i batch  b broadcast  r race  ? help  q quit
/// ```
struct Screen {
    let state: DashboardState

    private var cluster: ClusterState { state.run.cluster }

    /// The picture in characters that the terminal can show.
    var canvas: Canvas { drawing.shown(with: state.glyphs) }

    /// The picture in Unicode.
    var drawing: Canvas {
        var canvas = Canvas(columns: state.columns, rows: state.rows)
        switch state.run.mode {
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
        Header(context: state.context, clock: state.run.clock, glyphs: state.glyphs).draw(
            on: &canvas)

        // The heading explains names such as `3d`.
        let isChallenge = cluster.realNodes == nil && cluster.fileStatus.failure == nil
        OutcomeBar(outcomes: state.outcomes, heading: isChallenge ? "challenge" : "", hint: hint)
            .draw(on: &canvas, in: layout.outcome)

        body(layout, &canvas)
        FailureBox(state)?.draw(on: &canvas, in: layout)
        drawTimelineAndNotice(of: layout, on: &canvas)

        // On a screen too low for a footer, the command line takes the last row.
        let isTyping = state.input.popup.commandLine != nil
        if let row = layout.footerRow ?? (isTyping ? canvas.rows - 1 : nil) {
            Footer(state).draw(on: &canvas, row: row)
        }
    }

    /// Draws the timeline, and over its start the notice or else the tour's next key.
    private func drawTimelineAndNotice(of layout: ScreenLayout, on canvas: inout Canvas) {
        let notice = NoticeLine.text(of: state)
        var clearColumns = 0...0
        if let row = layout.timelineRow {
            let timeline = TimelineBar(
                cluster, state.run.clock, state.preferences, columns: canvas.columns)
            timeline.draw(on: &canvas, row: row)
            if notice == nil, let step = TourStep.next(in: state.run, state.preferences) {
                timeline.drawHint(for: step, on: &canvas, row: row)
            }
            clearColumns = timeline.labelColumns...timeline.lineColumns
        }

        if let notice {
            NoticeLine(text: notice, paragraphs: state.notice.paragraphs)
                .draw(on: &canvas, endingAt: layout.noticeRow, clearColumns: clearColumns)
        }
    }

    // MARK: Partial redraws

    /// True if a box, a popup or a long notice may lie over the picture of the cluster.
    private var mayCoverPicture: Bool {
        let hasLongNotice = (state.notice.text?.columns ?? 0) >= 2 * state.columns
        return state.run.selectedMessage != nil || cluster.fileStatus.rejectedSave != nil
            || state.input.popup.isOpen || hasLongNotice
    }

    /// Redraws only the clusters on the previous frame's canvas. Returns false if the whole screen
    /// must be redrawn.
    func drawMotion(on canvas: inout Canvas) -> Bool {
        let hasSameSize = canvas.columns == state.columns && canvas.rows == state.rows
        guard hasSameSize, !mayCoverPicture else { return false }

        let layout = ScreenLayout(state)
        switch state.run.mode {
        case .intro, .lesson: return false
        case .race(let mode):
            return RaceScreen(state: state, race: mode.race).drawMotion(
                on: &canvas, in: layout.body)
        case .playground, .minimalRun: break
        }

        guard let frame = layout.frame(of: .cluster) else { return false }
        let area = ClusterPane.pictureArea(in: frame.inner)
        if let spread = MapView.spreads(of: state).first {
            spread.drawPicture(on: &canvas, in: area)
        } else {
            MapView.mainMap(of: state, in: nil).drawPicture(on: &canvas, in: area)
        }
        return true
    }

    // MARK: Panes

    /// Draws the body of the main screen: the panes, their lower edge, and the selected message.
    private func drawPanes(of layout: ScreenLayout, on canvas: inout Canvas) {
        for slot in layout.slots { draw(slot, of: layout, on: &canvas) }

        // On a narrow screen, the map's footer has no room for this key.
        let needsKey = state.run.views.current == .map && (80..<89).contains(canvas.columns)
        layout.viewBar?.draw(on: &canvas, key: needsKey ? state.keys.label(for: .view(.next)) : nil)
        if let edge = layout.counterEdge {
            let showsCost =
                !layout.shows(.statistics) && cluster.comparison?.change.kind != .batching
            TrafficCounter(snapshot: cluster.snapshot, showsCost: showsCost).draw(
                on: &canvas, in: edge)
        }

        drawSummaryLines(of: layout, on: &canvas)
        MessageBox(for: state.run.selectedMessage, cluster, glyphs: state.glyphs, in: layout)?.draw(
            on: &canvas)
    }

    /// Draws the panes that have only a line. If no pane has a frame, it asks for a larger window.
    private func drawSummaryLines(of layout: ScreenLayout, on canvas: inout Canvas) {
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

        if layout.slots.isEmpty, let last = layout.lines.last, last.row + 1 < layout.body.endRow {
            let size = canvas.columns >= 30 ? "taller" : "larger"
            let subject = state.run.views.current == .map ? "map needs" : "panes need"
            let hint = StyledText.faint("The \(subject) a \(size) window.")
            canvas.writeLine(hint, in: layout.body.lowest(1).inset(columns: 1))
        }
    }

    /// Draws the panes of a chapter, whose map has no frame unless it is part of another view.
    func drawLessonPanes(on canvas: inout Canvas) {
        let layout = ScreenLayout(state)
        for slot in layout.slots {
            // The slot of a map without a frame begins above the body.
            if slot.pane == .cluster, slot.frame.row < layout.body.row {
                pane(.cluster, in: layout).draw(on: &canvas, in: slot.frame.inner)
            } else {
                draw(slot, of: layout, on: &canvas)
            }
        }
    }

    private func draw(_ slot: ScreenLayout.Slot, of layout: ScreenLayout, on canvas: inout Canvas) {
        let pane = pane(slot.pane, in: layout)
        let title = pane.title(within: PaneFrame.titleColumns(in: slot.frame))
        canvas.drawFrame(slot.frame, title: title, isFirst: slot.isFirst)
        let inside = slot.pane == .cluster ? slot.frame.inner : PaneFrame.inside(of: slot.frame)
        pane.draw(on: &canvas, in: inside)
    }

    private func drawPopup(on canvas: inout Canvas) {
        switch state.input.popup {
        case .closed, .commandLine: break
        case .menu:
            ParameterMenuBox(state.menu, in: ScreenLayout(state).popupArea).draw(on: &canvas)
        case .help(let browser):
            HelpOverlay(state: state).draw(on: &canvas, skipping: browser.offset)
        case .partitionMenu:
            PartitionMenu(bindings: state.keys.partitionMenu, in: ScreenLayout(state).popupArea)
                .draw(on: &canvas, command: state.context.partitionExample)
        }
    }

    /// Returns the protocol's own chart that takes the place of `pane`; nil if there is none.
    private func chart(replacing pane: PaneKind) -> ProtocolChartPane? {
        ProtocolChartPane(
            replacing: pane, from: cluster.snapshot.protocolState, in: state.run.views.current)
    }

    /// Returns the name before a pane's summary line.
    private func name(of pane: PaneKind) -> String {
        chart(replacing: pane)?.name ?? pane.source.name(cluster) ?? pane.name
    }

    private func pane(_ kind: PaneKind, in layout: ScreenLayout) -> any Pane {
        chart(replacing: kind) ?? kind.source.pane(state, layout)
    }
}
