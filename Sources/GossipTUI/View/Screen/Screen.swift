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

    var cluster: ClusterState { state.run.cluster }

    /// The `unicodeCanvas`, with the characters that the terminal cannot show replaced.
    var canvas: Canvas { unicodeCanvas.shown(with: state.glyphs) }

    /// The whole screen in Unicode.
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

    /// The word that explains an outcome such as `3d PASSED`; empty for real nodes (the user's own
    /// programs), and after a mistake in the user's protocol file.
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
}
