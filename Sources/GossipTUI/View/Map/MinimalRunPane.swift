import Drawing
import Engine
import Search
import Text

/// The events of the minimal failing run, its result, the advice, and the command that reproduces
/// it. The current event is marked and kept in view.
///
/// ```
///   0.125 s  the link n0-n1 is cut
/// ▶ 0.288 s  a client gives 1 to n1
///   0.289 s  n1 sends 1 to n0: lost, the link is cut
///
/// INVALID: 1 of 5 values was lost: 1.
/// Repeat a message until its reply comes.
///
/// gossip-tui test -w broadcast --node-count 2 …
/// ```
struct MinimalRunPane: Pane {
    let run: MinimalRun
    let now: Instant
    /// True at the end of the run.
    let isOver: Bool

    var title: String { "minimal run ── \(run.share)" }

    func summary(within columns: Int) -> StyledText {
        let latest = run.lines.prefix(run.lineCount(at: now)).last
        return .label((latest?.text ?? run.share).abridged(to: columns))
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        guard area.rows > 0, area.columns > 0 else { return }
        let (events, latest) = events(within: area.columns)
        let conclusion = conclusion(within: area.columns)
        // Keep some upcoming events in view as well.
        let first = { (rows: Int) in max(0, latest - rows * 2 / 3) }
        if conclusion.count <= area.rows / 2 {
            // The conclusion stays in view, however many events there are.
            let rows = min(area.rows - conclusion.count, events.count)
            let shown = events.dropFirst(min(first(rows), events.count - rows)).prefix(rows)
            canvas.write(shown + conclusion, in: area)
        } else {
            let lines = events + conclusion
            let wanted = isOver ? events.count + 1 : first(area.rows)
            let skipped = min(wanted, max(0, lines.count - area.rows))
            canvas.write(Array(lines.dropFirst(skipped)), in: area)
        }
    }

    /// Returns the lines of all events, and the number of lines up to the current event.
    private func events(within columns: Int) -> (lines: [StyledText], latest: Int) {
        let count = run.lineCount(at: now)
        let timeColumns = run.lines.filter { $0.instant != nil }.map(\.time.columns).max() ?? 0
        let indent = timeColumns + 4
        var lines: [StyledText] = []
        var latest = 0
        for (index, line) in run.lines.enumerated() {
            let isLatest = index == count - 1 && !isOver
            let style: Style = index >= count ? .faint : isLatest ? .metric : .label
            let mark = StyledText(isLatest ? "▶ " : "  ", .pass)
            let time = line.time.rightAligned(to: timeColumns)
            // A label that is too wide for the time column becomes part of the text.
            let words = time.columns > timeColumns ? "\(line.time)  \(line.text)" : line.text
            let texts = words.wrapped(to: max(12, columns - indent))
            for (row, text) in texts.enumerated() {
                let isFirst = row == 0 && time.columns <= timeColumns
                let lead = isFirst ? time : String(repeating: " ", count: timeColumns)
                lines.append(
                    (row == 0 ? mark : .label("  ")) + .faint("\(lead)  ")
                        + StyledText(text, style))
            }
            if index < count { latest = lines.count }
        }
        return (lines, latest)
    }

    /// Returns the result, the evidence, the advice and the command.
    private func conclusion(within columns: Int) -> [StyledText] {
        let reasons = run.evidence + [run.advice].compactMap(\.self)
        let result = (run.word.map { "\($0): " } ?? "") + run.result
        let texts: [(String, Style)] =
            [("", .label), (result, .fail)] + reasons.map { ($0, .label) } + [
                ("", .label), (run.command, .faint),
            ]
        return texts.flatMap { text, style in
            text.isEmpty ? [.empty] : text.wrapped(to: columns, style: style)
        }
    }
}
