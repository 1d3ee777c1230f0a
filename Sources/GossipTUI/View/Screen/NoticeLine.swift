import Drawing
import Text

/// The response to the last key, above the footer. It covers only as much of the timeline as it
/// needs; a long notice grows upwards, to at most half the screen.
struct NoticeLine {
    let text: String
    /// The parts of `text` that begin their own lines if it needs several; empty for none.
    var paragraphs: [String] = []

    /// Draws the notice. `clearColumns` are the widths that it can take in its last row without
    /// leaving a part of other text.
    func draw(on canvas: inout Canvas, endingAt row: Int, clearColumns: ClosedRange<Int>) {
        let width = max(0, canvas.columns - 1)
        let parts = text.columns > width && paragraphs.count > 1 ? paragraphs : [text]
        let lines = parts.flatMap { $0.wrapped(to: width, style: .notice) }
        var area = canvas.bounds.highest(row + 1).lowest(min(lines.count, max(1, canvas.rows / 2)))
        if lines.count == 1, lines[0].columns + 3 <= clearColumns.upperBound {
            area = area.leftmost(max(lines[0].columns + 3, clearColumns.lowerBound))
        }
        canvas.fill(area, with: .blank)
        canvas.write(lines, in: area.droppingColumns(1))
    }

    /// Returns the notice, or else the instruction for a link; nil if there is neither.
    static func text(of state: DashboardState) -> String? {
        let run = state.run
        guard state.notice.text == nil, run.selection.linkDraft != nil else {
            return state.notice.text
        }
        return LinkPrompt(
            selection: run.selection, snapshot: run.cluster.snapshot, meaning: run.mode.traits.drag,
            keys: state.keys, hasKeys: !state.input.popup.isOpen
        ).text
    }
}
