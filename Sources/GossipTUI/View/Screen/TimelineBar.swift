import Drawing
import Engine

/// The timeline from the start of the run to its latest moment. It marks the current position,
/// faults, changes, the user's broadcasts and the mistakes of real nodes.
///
/// ```
///  timeline ◀━━━━━━━╳━━━✓━━t━━━━━━┃────────▶  0:08.20 of 0:12.34  0 back to now
/// ```
struct TimelineBar {
    private let state: DashboardState
    /// The word before the line; empty on a narrow screen.
    private let name: StyledText
    /// The first column of the line and its length.
    private let start: Int
    private let length: Int
    private let words: StyledText

    init(state: DashboardState, columns: Int) {
        self.state = state
        name = columns >= 60 ? .faint("timeline ") : .empty
        start = name.columns + 2
        let end = state.timeline.end.fineClock
        let status: StyledText =
            state.pacing == .waiting ? .label("the clock waits") : .faint("live")
        words =
            state.timeline.isLive
            // The header already shows the time. Repeating it here would only add output for the
            // terminal.
            ? status
            : .metric(state.now.fineClock) + .label(" of \(end)  ")
                + .key(state.keys.label(for: .time(.goLive)), "back to now")
        length = max(0, columns - start - words.columns - 4)
    }

    /// The columns before the words at the right end.
    var lineColumns: Int { start + length }

    func draw(on canvas: inout Canvas, row: Int) {
        guard length > 0 else { return }
        canvas.write(name, column: 1, row: row, width: name.columns)
        canvas[start - 1, row] = Cell(glyph: "◀", style: .frame)
        canvas[start + length, row] = Cell(glyph: "▶", style: .frame)
        let here = column(of: state.now)
        let line = Rect(column: start, row: row, columns: length, rows: 1)
        canvas.fill(line, with: Cell(glyph: "─", style: .frame))
        canvas.fill(line.leftmost(here + 1), with: Cell(glyph: "━", style: .label))
        for broadcast in state.timeline.broadcasts {
            canvas[start + column(of: broadcast), row] = Cell(glyph: "b", style: .key)
        }
        let glyphs = ClusterGlyphs(state.glyphs)
        for mark in state.timeline.marks {
            guard let cell = mark.event.mark(in: glyphs) else { continue }
            canvas[start + column(of: mark.instant), row] = cell
        }
        for mistake in state.timeline.mistakes {
            canvas[start + column(of: mistake), row] = Cell(glyph: glyphs.mistake, style: .fail)
        }
        canvas[start + here, row] = Cell(glyph: "┃", style: .metric)
        canvas.write(words, column: start + length + 2, row: row, width: words.columns)
        drawHint(on: &canvas, row: row)
    }

    /// Names the next key of the tour. Like a notice, it covers the start of the line, so that the
    /// line stays in its place.
    private func drawHint(on canvas: inout Canvas, row: Int) {
        guard let step = state.nextTourStep, !state.isPast, state.notice == nil,
            state.linkPrompt == nil
        else { return }

        let hint =
            StyledText("next: ", .partlyInformed)
            + StyledText(state.keys.label(for: step.action), .key)
            + StyledText(" \(step.words)  ", .partlyInformed)
        if hint.columns < lineColumns {
            canvas.write(hint, column: 1, row: row, width: hint.columns)
        }
    }

    /// Returns the moment at a cell of the line; nil for any other cell.
    func moment(at point: Point, row: Int) -> Instant? {
        let column = point.column - start
        guard point.row == row, (0..<length).contains(column) else { return nil }
        let end = state.timeline.end.microseconds
        return Instant(microseconds: end * Int64(column) / Int64(max(1, length - 1)))
    }

    private func column(of instant: Instant) -> Int {
        let end = max(1, state.timeline.end.microseconds)
        let share = Double(min(instant.microseconds, end)) / Double(end)
        return Int((share * Double(length - 1)).rounded())
    }
}

extension RunEvent {
    /// Returns the timeline symbol for a fault, a recovery or a change; nil for other events.
    fileprivate func mark(in glyphs: ClusterGlyphs) -> Cell? {
        switch self {
        case .cut(let links) where !links.isEmpty: Cell(glyph: glyphs.cut, style: .cut)
        case .impaired(let faults) where !faults.isEmpty:
            Cell(glyph: glyphs.loss, style: .warning)
        case .nodes(_, .killed): Cell(glyph: glyphs.down, style: .crashed)
        case .nodes(_, .paused): Cell(glyph: glyphs.paused, style: .paused)
        case .cut, .impaired, .nodes: Cell(glyph: "✓", style: .pass)
        case .changed(let change) where change.overlay != nil: Cell(glyph: "t", style: .key)
        case .changed: Cell(glyph: "c", style: .key)
        default: nil
        }
    }
}
