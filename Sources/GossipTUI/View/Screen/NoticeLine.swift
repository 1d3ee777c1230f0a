import Drawing
import Text

/// The response to the last key, above the footer. It covers only as much of the timeline as it
/// needs; a long notice grows upwards, to at most half the screen.
struct NoticeLine {
    let text: String
    /// The parts of `text` that begin their own lines if it needs several; empty for none.
    var paragraphs: [String] = []

    /// The blank columns that a notice of one line clears: one before it, and two after it.
    private static let marginColumns = 3

    /// Draws the notice so that its last line is in `row`. `timeline` is the timeline in that row;
    /// nil if the screen has none.
    func draw(on canvas: inout Canvas, endingAt row: Int, over timeline: TimelineBar?) {
        let width = max(0, canvas.columns - 1)
        let splitsIntoParagraphs = text.displayWidth > width && paragraphs.count > 1
        let parts = splitsIntoParagraphs ? paragraphs : [text]
        let lines = parts.flatMap { $0.wrapped(to: width, style: .notice) }

        let rows = min(lines.count, max(1, canvas.rows / 2))
        var area = canvas.bounds.topRows(row + 1).bottomRows(rows)
        if lines.count == 1, let timeline,
            let columns = Self.columnsToClear(for: lines[0], over: timeline)
        {
            area = area.leftColumns(columns)
        }

        canvas.fill(area, with: .blank)
        canvas.write(lines, in: area.droppingColumns(1))
    }

    /// Returns the width that a notice of one line clears; nil for the whole row. So that no word
    /// of the timeline is cut in half, the notice covers the whole label, and none or all of the
    /// status:
    ///
    ///      timeline ◀━━━━━━━━━━━━━━━━━━━━━━━━━━┃▶ live
    ///     └────────┘ labelColumns                 └──┘ the status
    ///     └────────────────────────────────────┘ lineColumns
    private static func columnsToClear(for line: StyledText, over timeline: TimelineBar) -> Int? {
        let needed = line.columns + marginColumns
        guard needed <= timeline.lineColumns else { return nil }
        return max(needed, timeline.labelColumns)
    }

    /// Returns the notice, or else the `LinkPrompt`; nil if there is neither.
    static func text(of state: DashboardState) -> String? {
        if let notice = state.notice.text { return notice }

        let run = state.run
        let isDrawingLink = run.selection.linkDraft != nil
        guard isDrawingLink else { return nil }
        return LinkPrompt(
            selection: run.selection, snapshot: run.cluster.snapshot,
            dragEffect: run.mode.traits.drag,
            keys: state.keys, acceptsKeys: !state.input.popup.isOpen
        ).text
    }
}
