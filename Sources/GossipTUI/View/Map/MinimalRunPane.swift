import Drawing
import Engine
import Search
import Text

/// The events of a `MinimalRun`.
///
/// Below the events is the *conclusion*: the result, the advice, and the command that reproduces
/// the run. While the run is replayed, the current event is marked and kept in view.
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
    let isOver: Bool

    /// The narrowest column in which the text of an event is wrapped.
    private static let minTextColumns = 12

    private var events: [TimelineEntry] { run.timelineEntries }
    /// The number of events that have happened. The last of them is the current event.
    private var pastEventCount: Int { run.reachedEntryCount(at: now) }

    var title: String { "minimal run ── \(run.reproducibilityText)" }

    func summary(within columns: Int) -> StyledText {
        let current = events.prefix(pastEventCount).last
        return .label((current?.text ?? run.reproducibilityText).abridged(to: columns))
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        guard area.rows > 0, area.columns > 0 else { return }
        let (eventLines, pastLineCount) = linesOfEvents(within: area.columns)
        let conclusion = conclusionLines(within: area.columns)

        /// Returns the first line to show in `rows`, so that a third of them is left for upcoming
        /// events.
        func scrollOffset(rows: Int) -> Int { max(0, pastLineCount - rows * 2 / 3) }

        if conclusion.count <= area.rows / 2 {
            // A short conclusion stays in view, and only the events scroll.
            let rows = min(area.rows - conclusion.count, eventLines.count)
            let skipped = min(scrollOffset(rows: rows), eventLines.count - rows)
            canvas.write(eventLines.dropFirst(skipped).prefix(rows) + conclusion, in: area)
        } else {
            // A long conclusion scrolls with the events. When the run is over, the pane scrolls
            // past the events and the blank line, towards the result.
            let lines = eventLines + conclusion
            let blankLineCount = 1
            let resultIndex = eventLines.count + blankLineCount
            let wanted = isOver ? resultIndex : scrollOffset(rows: area.rows)
            let skipped = min(wanted, max(0, lines.count - area.rows))
            canvas.write(Array(lines.dropFirst(skipped)), in: area)
        }
    }

    /// Returns the lines of all events, and the number of lines up to the end of the current event.
    private func linesOfEvents(within columns: Int) -> (lines: [StyledText], pastLineCount: Int) {
        let pastEventCount = pastEventCount

        // An event without an instant is a *summary* of other events. Its `time` is a label, which
        // does not widen the column of times.
        let timeColumns = events.filter { $0.instant != nil }.map(\.time.displayWidth).max() ?? 0
        let blankTime = String(repeating: " ", count: timeColumns)
        let markerAndGapColumns = 4
        let textColumns = max(Self.minTextColumns, columns - timeColumns - markerAndGapColumns)

        var lines: [StyledText] = []
        var pastLineCount = 0
        for (index, event) in events.enumerated() {
            let hasHappened = index < pastEventCount
            let isCurrent = index == pastEventCount - 1 && !isOver
            let usualStyle: Style = hasHappened ? .label : .faint
            let style: Style = isCurrent ? .metric : usualStyle

            // A summary's label that is too wide for the time column becomes part of the text.
            let time = event.time.rightAligned(to: timeColumns)
            let timeFits = time.displayWidth <= timeColumns
            let words = timeFits ? event.text : "\(event.time)  \(event.text)"

            let marker = StyledText(isCurrent ? "▶ " : "  ", .pass)
            let firstPrefix = marker + .faint("\(timeFits ? time : blankTime)  ")
            let laterPrefix = StyledText.label("  ") + .faint("\(blankTime)  ")
            for (row, text) in words.wrapped(to: textColumns).enumerated() {
                lines.append((row == 0 ? firstPrefix : laterPrefix) + StyledText(text, style))
            }
            if hasHappened { pastLineCount = lines.count }
        }
        return (lines, pastLineCount)
    }

    private func conclusionLines(within columns: Int) -> [StyledText] {
        func paragraph(_ text: String, _ style: Style) -> [StyledText] {
            text.isEmpty ? [.empty] : text.wrapped(to: columns, style: style)
        }

        let verdictPrefix = run.verdictWord.map { "\($0): " } ?? ""
        let result = verdictPrefix + run.verdictReason
        var lines: [StyledText] = [.empty]
        lines += paragraph(result, .fail)
        for evidence in run.evidence { lines += paragraph(evidence, .label) }
        if let advice = run.advice { lines += paragraph(advice, .label) }
        lines.append(.empty)
        lines += paragraph(run.command, .faint)
        return lines
    }
}
