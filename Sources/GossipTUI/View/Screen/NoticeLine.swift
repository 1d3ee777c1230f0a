import Drawing
import Text

/// The response to the last key, above the footer. It covers only as much of the timeline as it
/// needs; a long notice grows upwards, to at most half the screen.
struct NoticeLine {
    let text: String
    /// The parts of `text` that begin their own lines if it needs several; empty for none.
    var paragraphs: [String] = []

    /// Draws the notice so that its last line is in `row`.
    ///
    /// `clearColumns` are the widths that a notice of one line can cover without cutting a word of
    /// the timeline: at least the label before the line, and at most up to the words after it. A
    /// wider notice clears the whole row.
    func draw(on canvas: inout Canvas, endingAt row: Int, clearColumns: ClosedRange<Int>) {
        let width = max(0, canvas.columns - 1)
        let parts = text.columns > width && paragraphs.count > 1 ? paragraphs : [text]
        let lines = parts.flatMap { $0.wrapped(to: width, style: .notice) }

        let rows = min(lines.count, max(1, canvas.rows / 2))
        var area = canvas.bounds.highest(row + 1).lowest(rows)
        if lines.count == 1 {
            let columnsWithMargins = lines[0].columns + 3
            if columnsWithMargins <= clearColumns.upperBound {
                area = area.leftmost(max(columnsWithMargins, clearColumns.lowerBound))
            }
        }

        canvas.fill(area, with: .blank)
        canvas.write(lines, in: area.droppingColumns(1))
    }

    /// Returns the notice, or else the instruction while the user draws a link; nil if there is
    /// neither.
    static func text(of state: DashboardState) -> String? {
        if let notice = state.notice.text { return notice }

        let run = state.run
        guard run.selection.linkDraft != nil else { return nil }
        return LinkPrompt(
            selection: run.selection, snapshot: run.cluster.snapshot, meaning: run.mode.traits.drag,
            keys: state.keys, hasKeys: !state.input.popup.isOpen
        ).text
    }
}
