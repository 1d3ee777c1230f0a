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
/// ├ challenge ──────────────────────────────┤│                          │
/// │                                         ││                          │
/// ╰─[map] messages  nodes  statistics  log ─╯╰─ 12 in flight · 56/value ╯
///  a notice  ━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━┃▶ live
///  t topology  p partition  i batch  b broadcast  r race  ? help  q quit
/// ```
struct Screen {
    let state: DashboardState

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
        Header(state: state).draw(on: &canvas)
        OutcomeBar(outcomes: state.outcomes, heading: state.outcomeHeading, hint: hint)
            .draw(on: &canvas, in: layout.outcome)
        body(layout, &canvas)
        FailureBox(state)?.draw(on: &canvas, in: layout)
        var clearColumns = 0
        if let row = layout.timelineRow {
            let timeline = TimelineBar(state: state, columns: canvas.columns)
            timeline.draw(on: &canvas, row: row)
            clearColumns = timeline.lineColumns
        }
        if let notice = NoticeLine.text(of: state) {
            NoticeLine(text: notice)
                .draw(on: &canvas, endingAt: layout.noticeRow, clearColumns: clearColumns)
        }
        if let row = layout.footerRow
            ?? (state.input.popup.commandLine != nil ? canvas.rows - 1 : nil)
        {
            Footer(state).draw(on: &canvas, row: row)
        }
    }

    /// Redraws only the clusters on the previous frame's canvas. Returns false if the whole screen
    /// must be redrawn.
    func drawMotion(on canvas: inout Canvas) -> Bool {
        guard state.run.selectedMessage == nil, state.run.cluster.fileStatus.rejectedSave == nil,
            !state.input.popup.isOpen,
            canvas.columns == state.columns, canvas.rows == state.rows,
            // A long notice lies over the picture.
            (state.notice.text?.columns ?? 0) < 2 * state.columns
        else { return false }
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
        if let spread = SpreadPane.panes(state).first {
            spread.drawPicture(on: &canvas, in: area)
        } else {
            clusterPane(in: nil).drawPicture(on: &canvas, in: area)
        }
        return true
    }

    private func drawPanes(of layout: ScreenLayout, on canvas: inout Canvas) {
        for slot in layout.slots { draw(slot, of: layout, on: &canvas) }
        layout.viewBar?.draw(on: &canvas)
        if let edge = counterEdge(in: layout) {
            let showsCost =
                !layout.shows(.statistics) && !state.run.cluster.latestChange.comparesBatches
            TrafficCounter(snapshot: state.run.cluster.snapshot, showsCost: showsCost).draw(
                on: &canvas, in: edge)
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
        if layout.slots.isEmpty, let last = layout.lines.last, last.row + 1 < layout.body.endRow {
            let size = canvas.columns >= 30 ? "taller" : "larger"
            let hint = StyledText.faint(
                "The \(state.run.views.current == .map ? "map needs" : "panes need") a \(size) window."
            )
            canvas.writeLine(hint, in: layout.body.lowest(1).inset(columns: 1))
        }
        MessageBox(state, in: layout)?.draw(on: &canvas)
    }

    /// Draws the panes of a chapter, whose map has no frame unless it is part of another view.
    func drawLessonPanes(on canvas: inout Canvas) {
        let layout = ScreenLayout(state)
        for slot in layout.slots {
            if slot.pane == .cluster, slot.frame.row < layout.body.row {
                pane(.cluster, in: layout).draw(on: &canvas, in: slot.frame.inner)
            } else {
                draw(slot, of: layout, on: &canvas)
            }
        }
    }

    /// Returns the part of the lower edge that counts messages; nil if there is no room for it.
    private func counterEdge(in layout: ScreenLayout) -> Rect? {
        guard state.run.views.current == .map, let bar = layout.viewBar,
            let last = layout.slots.last?.frame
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
    }

    private func drawPopup(on canvas: inout Canvas) {
        switch state.input.popup {
        case .closed, .awaitingPartitionDigit, .commandLine: break
        case .menu:
            ParameterMenuBox(state.menu, in: ScreenLayout(state).popupArea).draw(on: &canvas)
        case .help(let browser):
            HelpOverlay(state: state).draw(on: &canvas, skipping: browser.offset)
        case .partitionMenu:
            PartitionMenu(bindings: state.keys.partitionMenu, in: ScreenLayout(state).popupArea)
                .draw(on: &canvas)
        }
    }

    /// Returns the cluster pane, which has a caption only if `layout` is given.
    func clusterPane(in layout: ScreenLayout?) -> ClusterPane {
        var pane = ClusterPane(state)
        let focus =
            state.run.cluster.awaitedValue
            ?? state.run.shownValue.spread(in: state.run.cluster.snapshot)
        pane.snapshot = state.run.cluster.snapshot
        pane.focus = focus
        // Without a selection, a picture of one mesh would have no links at all.
        let isMarked = state.run.selection.isMarked || state.run.cluster.snapshot.showsOneMesh
        pane.selectedNode = isMarked ? state.run.selection.node : nil
        pane.draft = state.run.selection.linkDraft
        pane.selectedMessage = state.run.selectedMessage?.number
        pane.arrivals = state.run.cluster.details.arrivals.flatMap {
            $0.value == focus?.value ? $0 : nil
        }
        pane.followed = state.run.shownValue.drawnPath
        pane.losses = state.run.cluster.details.losses
        pane.drops = state.run.mode.traits.drops
        pane.misbehaving = state.run.cluster.realNodes?.misbehaving ?? NodeSet()
        pane.glimpse = state.run.clock.pictureSpeed.glimpse
        pane.transition = state.run.views.transition
        let hasHeadline = layout?.shows(.statistics) == false
        if let layout {
            let isFinished =
                focus.map { $0.holderCount >= state.run.cluster.snapshot.liveCount } ?? false
            // Beside a challenge's latencies, a true latency would seem to contradict them.
            let hidesTime =
                state.run.selection.followedValue == nil && state.latencyMeasure == .stable
            let time =
                isFinished && !hidesTime
                ? pane.arrivals.map(state.run.cluster.snapshot.nominalDuration) : nil
            pane.countsMessages = counterEdge(in: layout) == nil
            let path = layout.shows(.path) ? state.run.cluster.details.path : nil
            let isExplained = path.map { $0.value == focus?.value && !$0.isChosen } ?? false
            var caption = ClusterCaption(
                snapshot: state.run.cluster.snapshot, focus: focus,
                latency: isExplained ? nil : time,
                isRepaired: pane.arrivalMap?.isRepaired ?? false,
                hasTime: hasHeadline || (isFinished && !state.hasTimeAsHeadline(of: focus?.value))
            )
            caption.isFromEarlierSettings =
                state.run.selection.followedValue != nil
                && pane.arrivals?.arrivals.last?.at ?? .distantFuture
                    < state.run.cluster.snapshot.statistics.since
            caption.tellsFate = !state.run.mode.traits.withholdsAnswer
            if let next = state.run.cluster.details.nextValueTime,
                !state.run.mode.traits.isNarrated,
                focus.map({ state.run.cluster.snapshot.valueStates.state(of: $0.value).isMoving })
                    != true
            {
                caption.nextValueTime = next
            }
            pane.caption = caption.text(
                within: (layout.frame(of: .cluster)?.inner.columns ?? 0) - 2)
        }
        // A chapter has its own words for a cluster without values.
        if state.run.mode.traits.isNarrated, layout != nil,
            state.run.cluster.snapshot.valueCount == 0
        {
            pane.caption = .empty
        }
        if let frame = layout?.frame(of: .cluster) {
            pane.caption =
                pane.protocolCaption(within: frame.inner.columns - 2, hasHeadline: hasHeadline)
                ?? pane.caption
        }
        pane.chosenLinks = state.run.cluster.details.nodeReport?.links
        state.run.suspicionView?.show(in: &pane, hasHeadline: hasHeadline)
        return pane
    }

    private func name(of pane: PaneKind) -> String {
        ProtocolChartPane(replacing: pane, in: state)?.name ?? pane.source.name(state)
            ?? pane.name
    }

    private func pane(_ kind: PaneKind, in layout: ScreenLayout) -> any Pane {
        ProtocolChartPane(replacing: kind, in: state) ?? kind.source.pane(state, layout)
    }
}
