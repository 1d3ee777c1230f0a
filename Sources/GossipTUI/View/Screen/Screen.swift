import Drawing
import Engine
import Lessons
import Text

/// Draws the whole screen.
func render(_ state: DashboardState) -> Canvas { Screen(state: state).canvas }

/// The main screen, and the menus and overlays above it.
///
/// The mode of the run decides what is drawn: the intro, a lesson, or the main screen. The *body*
/// of the main screen, between the header and the timeline, has the panes of a view or a race.
/// `ScreenLayout` gives each pane a frame or, on a small screen, one line of summary. This is the
/// map view:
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

    /// The screen widths at which the row of views names the key for the next view, because the
    /// map's footer may have no room for it. Narrower screens go without that hint.
    private static let widthsWithKeyInViewBar = 80..<89
    /// The least width that a pane is offered for its summary. A shorter line cuts the summary off.
    private static let minSummaryColumns = 12
    /// The width from which a window without room for frames is called too low, and not too small.
    private static let minColumnsToAskForHeight = 30

    private var cluster: ClusterState { state.run.cluster }

    /// The `drawing`, with the characters that the terminal cannot show replaced.
    var canvas: Canvas { drawing.shown(with: state.glyphs) }

    /// The whole screen in Unicode.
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

        // The heading "challenge" explains an outcome such as `3d PASSED`. It is left out for real
        // nodes, the user's own programs, and after a mistake in a protocol file.
        let isSimulated = cluster.realNodes == nil
        let hasProtocolFileFailed = cluster.fileStatus.failure != nil
        let isChallenge = isSimulated && !hasProtocolFileFailed
        OutcomeBar(outcomes: state.outcomes, heading: isChallenge ? "challenge" : "", hint: hint)
            .draw(on: &canvas, in: layout.outcome)

        body(layout, &canvas)
        FailureBox(state)?.draw(on: &canvas, in: layout)
        drawTimelineAndNotice(of: layout, on: &canvas)

        // On a screen too low for a footer, the command line takes the last row.
        let isTyping = state.input.popup.commandLine != nil
        if let row = layout.footerRow {
            Footer(state).draw(on: &canvas, row: row)
        } else if isTyping {
            Footer(state).draw(on: &canvas, row: canvas.rows - 1)
        }
    }

    /// Draws the timeline, and over its start the notice. Without a notice, that place suggests the
    /// next key of the tour for new users.
    private func drawTimelineAndNotice(of layout: ScreenLayout, on canvas: inout Canvas) {
        let notice = NoticeLine.text(of: state)
        var drawnTimeline: TimelineBar?
        if let row = layout.timelineRow {
            let timeline = TimelineBar(
                cluster, state.run.clock, state.preferences, columns: canvas.columns)
            timeline.draw(on: &canvas, row: row)
            if notice == nil, let step = TourStep.next(in: state.run, state.preferences) {
                timeline.drawHint(for: step, on: &canvas, row: row)
            }
            drawnTimeline = timeline
        }

        if let notice {
            NoticeLine(text: notice, paragraphs: state.notice.paragraphs)
                .draw(on: &canvas, endingAt: layout.noticeRow, over: drawnTimeline)
        }
    }

    // MARK: Panes

    /// Draws the body of the main screen: the panes, their lower edge, and the selected message.
    private func drawPanes(of layout: ScreenLayout, on canvas: inout Canvas) {
        for slot in layout.slots { draw(slot, of: layout, on: &canvas) }

        let needsKey =
            state.run.views.current == .map && Self.widthsWithKeyInViewBar.contains(canvas.columns)
        layout.viewBar?.draw(on: &canvas, key: needsKey ? state.keys.label(for: .view(.next)) : nil)

        if let edge = layout.counterEdge {
            // The statistics and a comparison of batch intervals have their own count of messages.
            let comparesBatching = cluster.comparison?.change.kind == .batching
            let isCostShownElsewhere = layout.shows(.statistics) || comparesBatching
            TrafficCounter(snapshot: cluster.snapshot, showsCost: !isCostShownElsewhere).draw(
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
            let room = max(Self.minSummaryColumns, area.columns - name.columns)
            let fitting = pane.summary(within: room)
            // If no form of the summary fits, the longest form is cut off at the end of the line.
            let summary = fitting.columns > 0 ? fitting : pane.summary(within: .max)
            canvas.writeLine(name + summary, in: area)
        }

        guard layout.slots.isEmpty, let lastLine = layout.lines.last else { return }
        let hasFreeRow = lastLine.row + 1 < layout.body.endRow
        if hasFreeRow {
            let size = canvas.columns >= Self.minColumnsToAskForHeight ? "taller" : "larger"
            let subject = state.run.views.current == .map ? "map needs" : "panes need"
            let hint = StyledText.faint("The \(subject) a \(size) window.")
            canvas.writeLine(hint, in: layout.body.lowest(1).inset(columns: 1))
        }
    }

    /// Draws the panes of a lesson. The lesson's own map is drawn without a frame, but a map in
    /// another view, such as beside the log, has its frame.
    func drawLessonPanes(on canvas: inout Canvas) {
        let layout = ScreenLayout(state)
        for slot in layout.slots {
            // The layout puts the unseen upper edge of the lesson's own map above the body.
            let isFramelessMap = slot.pane == .cluster && slot.frame.row < layout.body.row
            if isFramelessMap {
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
        // The map uses the whole inside of its frame. Other panes have a column of padding.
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
