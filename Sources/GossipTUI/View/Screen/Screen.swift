import Drawing
import Engine
import Lessons
import Text

func render(_ state: DashboardState) -> Canvas { Screen(state: state).canvas }

/// The main screen, and the menus and overlays above it.
///
/// The mode of the run decides what is drawn: the intro, a lesson, or the main screen. The body of
/// the main screen has the panes of a view, which `ScreenLayout` places, or a race. This is the map
/// view:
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

    /// The `unicodeCanvas`, with the characters that the terminal cannot show replaced.
    var canvas: Canvas { unicodeCanvas.shown(with: state.glyphs) }

    var unicodeCanvas: Canvas {
        var canvas = Canvas(columns: state.columns, rows: state.rows)
        switch state.run.mode {
        case .intro:
            IntroScreen(state: state).draw(on: &canvas)
            return canvas
        case .lesson(let mode): LessonScreen(state: state, mode: mode).draw(on: &canvas)
        case .playground(let mode):
            // The hint offers to search for a smaller run that still fails.
            drawMainScreen(on: &canvas, hint: mode.shrinkHint(in: state), body: drawPanes)
        case .minimalRun:
            drawMainScreen(on: &canvas, body: drawPanes)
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

        OutcomeBar(outcomes: state.outcomes, heading: outcomeHeading, hint: hint)
            .draw(on: &canvas, in: layout.outcomeArea)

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

    /// The word that explains an outcome such as `3d PASSED`; empty for real nodes, and after a
    /// mistake in a protocol file.
    private var outcomeHeading: String {
        let isSimulated = cluster.realNodes == nil
        let hasProtocolFileFailed = cluster.fileStatus.failure != nil
        return isSimulated && !hasProtocolFileFailed ? "challenge" : ""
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

    // MARK: Panes

    /// The screen widths at which the map's row of views also names the key for the next view,
    /// because the footer may have no room for it. Narrower screens go without this extra hint.
    private static let widthsWithKeyInViewBar = 80..<89
    /// The least width that a pane is offered for its summary. A shorter line cuts the summary off.
    private static let minSummaryColumns = 12
    private static let minColumnsToAskForTaller = 30

    private func drawPanes(of layout: ScreenLayout, on canvas: inout Canvas) {
        for slot in layout.slots { draw(slot, of: layout, on: &canvas) }
        drawLowerEdge(of: layout, on: &canvas)
        drawSummaryLines(of: layout, on: &canvas)
        if layout.slots.isEmpty { askForLargerWindow(in: layout, on: &canvas) }
        MessageBox(for: state.run.selectedMessage, cluster, glyphs: state.glyphs, in: layout)?.draw(
            on: &canvas)
    }

    /// Draws the panes of a lesson. The lesson's own map is drawn without a frame, but a map in
    /// another view, such as beside the log, has its frame.
    func drawLessonPanes(on canvas: inout Canvas) {
        let layout = ScreenLayout(state)
        for slot in layout.slots {
            if slot.hidesFrame {
                makePane(slot.pane, in: layout).draw(on: &canvas, in: slot.frame.insideBorder)
            } else {
                draw(slot, of: layout, on: &canvas)
            }
        }
    }

    private func draw(_ slot: ScreenLayout.Slot, of layout: ScreenLayout, on canvas: inout Canvas) {
        let pane = makePane(slot.pane, in: layout)
        let title = pane.title(within: PaneFrame.titleColumns(in: slot.frame))
        canvas.drawFrame(slot.frame, title: title, isFirst: slot.isFirst)
        let inside =
            slot.pane == .cluster ? slot.frame.insideBorder : PaneFrame.contentArea(of: slot.frame)
        pane.draw(on: &canvas, in: inside)
    }

    private func drawLowerEdge(of layout: ScreenLayout, on canvas: inout Canvas) {
        let needsKey =
            state.run.views.current == .map && Self.widthsWithKeyInViewBar.contains(canvas.columns)
        layout.viewBar?.draw(on: &canvas, key: needsKey ? state.keys.label(for: .view(.next)) : nil)

        if let edge = layout.trafficCounterArea {
            // The statistics and a comparison of batch intervals already show the cost in messages.
            let comparesBatching =
                cluster.comparison?.change.kind == .batching && layout.hasFrame(for: .changeSummary)
            let isCostShownElsewhere = layout.hasFrame(for: .statistics) || comparesBatching
            TrafficCounter(snapshot: cluster.snapshot, showsCost: !isCostShownElsewhere).draw(
                on: &canvas, in: edge)
        }
    }

    // MARK: Small screens

    private func drawSummaryLines(of layout: ScreenLayout, on canvas: inout Canvas) {
        let nameColumns = layout.summaryLines.map { name(of: $0.pane).displayWidth }.max() ?? 0
        for line in layout.summaryLines {
            let heading = StyledText(name(of: line.pane).padded(to: nameColumns + 2), .title)
            let area = canvas.bounds.line(line.row).inset(columns: 1)
            let pane = makePane(line.pane, in: layout)
            let room = max(Self.minSummaryColumns, area.columns - heading.columns)
            canvas.writeLine(heading + summary(of: pane, preferablyWithin: room), in: area)
        }
    }

    /// Returns the pane's summary in a form that fits into `columns`, or else in its longest form.
    private func summary(of pane: any Pane, preferablyWithin columns: Int) -> StyledText {
        // A pane returns an empty text if no form of its summary fits.
        let fitting = pane.summary(within: columns)
        return fitting.columns > 0 ? fitting : pane.summary(within: .max)
    }

    /// Writes a hint in the body's last row, if the summary lines leave that row free.
    private func askForLargerWindow(in layout: ScreenLayout, on canvas: inout Canvas) {
        guard let lastLine = layout.summaryLines.last, lastLine.row + 1 < layout.body.endRow else {
            return
        }

        let size = canvas.columns >= Self.minColumnsToAskForTaller ? "taller" : "larger"
        let subject = state.run.views.current == .map ? "map needs" : "panes need"
        let hint = StyledText.faint("The \(subject) a \(size) window.")
        canvas.writeLine(hint, in: layout.body.bottomRows(1).inset(columns: 1))
    }

    // MARK: From kinds to panes

    private func chart(replacing kind: PaneKind) -> ProtocolChartPane? {
        ProtocolChartPane(
            replacing: kind, from: cluster.snapshot.protocolState, in: state.run.views.current)
    }

    /// Returns the name before a pane's summary line.
    private func name(of kind: PaneKind) -> String {
        chart(replacing: kind)?.name ?? kind.factory.smallScreenLabel(cluster) ?? kind.name
    }

    private func makePane(_ kind: PaneKind, in layout: ScreenLayout) -> any Pane {
        chart(replacing: kind) ?? kind.factory.pane(state, layout)
    }

    // MARK: The partial redraw

    /// Redraws only the clusters, over the canvas of the previous frame, for `ScreenPainter`.
    /// Returns false if the whole screen must be redrawn instead.
    func redrawClusters(on canvas: inout Canvas) -> Bool {
        let hasSameSize = canvas.columns == state.columns && canvas.rows == state.rows
        guard hasSameSize, !mayCoverPicture else { return false }

        let layout = ScreenLayout(state)
        switch state.run.mode {
        case .intro, .lesson: return false
        case .race(let mode):
            return RaceScreen(state: state, race: mode.race).redrawClusters(
                on: &canvas, in: layout.body)
        case .playground, .minimalRun: break
        }

        guard let frame = layout.frame(of: .cluster) else { return false }
        let area = ClusterPane.pictureArea(in: frame.insideBorder)
        if let spread = MapView.spreadPanes(of: state).first {
            spread.drawPicture(on: &canvas, in: area)
        } else {
            // The map needs a layout only for its caption, which is not redrawn.
            MapView.mainMap(of: state, in: nil).drawPicture(on: &canvas, in: area)
        }
        return true
    }

    /// True if a box, a popup or a long notice may lie over the picture, where a partial redraw
    /// would paint over it.
    private var mayCoverPicture: Bool {
        // A notice that wraps grows upwards from the row above the footer.
        let hasLongNotice = (state.notice.text?.displayWidth ?? 0) >= state.columns
        let hasMessageBox = state.run.selectedMessage != nil
        // A failed run has a box too, but then time stands still, and no message moves.
        let hasBoxForRejectedSave = state.run.cluster.fileStatus.rejectedSave != nil
        return hasMessageBox || hasBoxForRejectedSave || state.input.popup.isOpen || hasLongNotice
    }
}
