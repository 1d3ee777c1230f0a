import Drawing
import Engine
import Text

/// The panes of the `Screen`. `ScreenLayout` gives each `PaneKind` either a *slot*, which has a
/// frame, or on a small screen one line for a summary. The kind `.cluster` is the map.
extension Screen {
    /// The screen widths at which the map's row of views also names the key for the next view,
    /// because the footer may have no room for it. Narrower screens go without this extra hint.
    private static let widthsWithKeyInViewBar = 80..<89
    /// The least width that a pane is offered for its summary. A shorter line cuts the summary off.
    private static let minSummaryColumns = 12
    /// The width from which the hint asks for a "taller" window instead of a "larger" one.
    private static let minColumnsToAskForTaller = 30

    /// Draws the body of the main screen: the panes, their lower edge, and the selected message.
    func drawPanes(of layout: ScreenLayout, on canvas: inout Canvas) {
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
        // The map uses the whole inside of its frame. Other panes have a column of padding.
        let inside =
            slot.pane == .cluster ? slot.frame.insideBorder : PaneFrame.contentArea(of: slot.frame)
        pane.draw(on: &canvas, in: inside)
    }

    /// Draws the names of the views and the count of messages into the panes' lower edge.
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

    /// Returns the protocol's own chart that takes the place of a pane; nil if there is none.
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
}
