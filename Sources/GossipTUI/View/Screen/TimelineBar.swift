import Drawing
import Engine
import Text

/// The timeline from the start of the run to its latest moment. It marks the current position,
/// faults, changes, the user's broadcasts and the mistakes of real nodes.
///
/// ```
///  timeline ◀━━━━━━━╳━━━✓━━t━━━━━━┃────────▶  0:08.20 of 0:12.34  0 back to now
/// ```
///
/// `┃` is the moment on the screen, here in the past. `╳` is a cut, `✓` is its end, and a letter is
/// the key that makes the change marked there: `t` changes the topology.
struct TimelineBar {
    private let cluster: ClusterState
    private let preferences: Preferences
    /// The word before the line; empty on a narrow screen.
    private let label: StyledText
    private let start: Int
    /// The columns of the line, without the arrows at its ends.
    private let length: Int
    /// The words after the line.
    private let status: StyledText

    private static let minColumnsForLabel = 60

    init(_ cluster: ClusterState, _ clock: PlaybackClock, _ preferences: Preferences, columns: Int)
    {
        self.cluster = cluster
        self.preferences = preferences
        label = columns >= Self.minColumnsForLabel ? .faint("timeline ") : .empty
        // Before the line stand a margin, the label and `◀`.
        start = label.columns + 2
        status = Self.status(of: cluster, clock, keys: preferences.keys)
        // After the line stand `▶`, a space, the status, and a margin of two columns.
        length = max(0, columns - start - status.columns - 4)
    }

    private static func status(of cluster: ClusterState, _ clock: PlaybackClock, keys: KeyMap)
        -> StyledText
    {
        if cluster.isRewound {
            return .metric(cluster.now.preciseClockText)
                + .label(" of \(cluster.timeline.end.preciseClockText)  ")
                + .key(keys.label(for: .time(.goLive)), "back to now")
        }

        // The header usually shows the time. A second clock here would keep changing, and so add
        // to the output for the terminal.
        return switch clock.pacing {
        case .usual: .faint("live")
        case .autoPaused: .label("auto-paused")
        case .fastForward: .label("fast-forward")
        }
    }

    /// The columns from the left edge of the screen up to `◀`. A notice covers at least these.
    var labelColumns: Int { start - 1 }

    /// The columns from the left edge up to `▶`. A notice within these leaves the status visible.
    var lineColumns: Int { start + length }

    func draw(on canvas: inout Canvas, row: Int) {
        guard length > 0 else { return }
        canvas.write(label, column: 1, row: row, width: label.columns)
        canvas[start - 1, row] = Cell(glyph: "◀", style: .frame)
        canvas[start + length, row] = Cell(glyph: "▶", style: .frame)

        // The line is thick up to the current position, which hides any mark in its cell.
        let here = offset(of: cluster.now)
        let line = Rect(column: start, row: row, columns: length, rows: 1)
        canvas.fill(line, with: Cell(glyph: "─", style: .frame))
        canvas.fill(line.leftColumns(here + 1), with: Cell(glyph: "━", style: .label))
        let marks = TimelineMarks(cluster: cluster, preferences: preferences).all
        for (instant, cell) in marks { canvas[start + offset(of: instant), row] = cell }
        canvas[start + here, row] = Cell(glyph: "┃", style: .metric)

        canvas.write(status, column: start + length + 2, row: row, width: status.columns)
    }

    /// Suggests the key for the next step of the tour for new users. The hint is written over the
    /// start of the line, like a notice, so that the line does not move when a hint comes or goes.
    func drawHint(for step: TourStep, on canvas: inout Canvas, row: Int) {
        guard length > 0, !cluster.isRewound else { return }

        let hint =
            .label("next: ") + .key(preferences.keys.label(for: step.action), "\(step.words)  ")
        if hint.columns < lineColumns {
            canvas.write(hint, column: 1, row: row, width: hint.columns)
        }
    }

    /// Returns the moment at a cell of the line; nil for any other cell.
    func moment(at point: Point, row: Int) -> Instant? {
        let offset = point.column - start
        guard point.row == row, (0..<length).contains(offset) else { return nil }
        let end = cluster.timeline.end.microseconds
        return Instant(microseconds: end * Int64(offset) / Int64(max(1, length - 1)))
    }

    /// Returns the cell of `instant`, counted from the start of the line.
    private func offset(of instant: Instant) -> Int {
        let end = max(1, cluster.timeline.end.microseconds)
        let share = Double(min(instant.microseconds, end)) / Double(end)
        return Int((share * Double(length - 1)).rounded())
    }
}
