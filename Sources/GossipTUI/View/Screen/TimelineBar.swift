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
    private let name: StyledText
    /// The first column of the line.
    private let start: Int
    /// The columns of the line, without the arrows at its ends.
    private let length: Int
    /// The words after the line.
    private let status: StyledText

    private static let minColumnsForName = 60

    init(_ cluster: ClusterState, _ clock: PlaybackClock, _ preferences: Preferences, columns: Int)
    {
        self.cluster = cluster
        self.preferences = preferences
        name = columns >= Self.minColumnsForName ? .faint("timeline ") : .empty
        // Before the line stand a margin, the name and `◀`.
        start = name.columns + 2
        status = Self.status(of: cluster, clock, keys: preferences.keys)
        // After the line stand `▶`, a space, the status, and a margin of two columns.
        length = max(0, columns - start - status.columns - 4)
    }

    /// Returns the kind of playback or, in the past, the position and the key that leaves it.
    private static func status(of cluster: ClusterState, _ clock: PlaybackClock, keys: KeyMap)
        -> StyledText
    {
        if cluster.isPast {
            return .metric(cluster.now.fineClock)
                + .label(" of \(cluster.timeline.end.fineClock)  ")
                + .key(keys.label(for: .time(.goLive)), "back to now")
        }

        // The header already shows the time. A second clock here would change in every frame, and
        // so add to the output for the terminal.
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
        canvas.write(name, column: 1, row: row, width: name.columns)
        canvas[start - 1, row] = Cell(glyph: "◀", style: .frame)
        canvas[start + length, row] = Cell(glyph: "▶", style: .frame)

        // The line is thick up to the current position, which hides any mark in its cell.
        let here = column(of: cluster.now)
        let line = Rect(column: start, row: row, columns: length, rows: 1)
        canvas.fill(line, with: Cell(glyph: "─", style: .frame))
        canvas.fill(line.leftmost(here + 1), with: Cell(glyph: "━", style: .label))
        for (instant, cell) in marks { canvas[start + column(of: instant), row] = cell }
        canvas[start + here, row] = Cell(glyph: "┃", style: .metric)

        canvas.write(status, column: start + length + 2, row: row, width: status.columns)
    }

    /// The marks on the line. Where two share a cell, the later one in this list is seen.
    private var marks: [(instant: Instant, cell: Cell)] {
        let timeline = cluster.timeline
        let glyphs = ClusterGlyphs(preferences.glyphs)
        // The values of a race start by themselves, so they are not marked as the user's
        // broadcasts.
        let hasSingleCluster = cluster.rivals.isEmpty
        let broadcasts = hasSingleCluster ? timeline.broadcasts : []
        var marks = broadcasts.map { ($0, keyMark(of: .cluster(.broadcast(at: nil)))) }

        // A change of the protocol carries the whole new protocol. To tell whether it has changed
        // the batching, the loop keeps track of the batching in effect.
        var batching = timeline.firstBatching
        for mark in timeline.marks {
            switch mark.event {
            case .changed(let change) where change.changesLoad:
                // The dashboard itself changes the clients' load when the user switches the
                // topology or the batches, so such a change gets no mark.
                break
            case .changed(.broadcastProtocol(let next)) where next.batching != batching:
                batching = next.batching
                marks.append((mark.instant, keyMark(of: .cluster(.cycleBatchInterval))))
            case .changed(let change):
                let changesTopology = change.overlay != nil
                let openCommandLine = Action.input(.type(""))
                let action: Action = changesTopology ? .cluster(.nextTopology) : openCommandLine
                marks.append((mark.instant, keyMark(of: action)))
            default:
                if let cell = mark.event.faultMark(in: glyphs) {
                    marks.append((mark.instant, cell))
                }
            }
        }
        return marks + timeline.mistakes.map { ($0, Cell(glyph: glyphs.mistake, style: .fail)) }
    }

    /// Returns the key of `action` as a mark; `|` if its name needs more than one cell.
    private func keyMark(of action: Action) -> Cell {
        let label = preferences.keys.label(for: action)
        let glyph = label.columns == 1 ? label.unicodeScalars.first : nil
        return Cell(glyph: glyph ?? "|", style: .key)
    }

    /// Suggests the key for the next step of the tour for new users. The hint is written over the
    /// start of the line, like a notice, so that the line does not move when a hint comes or goes.
    func drawHint(for step: TourStep, on canvas: inout Canvas, row: Int) {
        guard length > 0, !cluster.isPast else { return }

        let hint =
            .label("next: ") + .key(preferences.keys.label(for: step.action), "\(step.words)  ")
        if hint.columns < lineColumns {
            canvas.write(hint, column: 1, row: row, width: hint.columns)
        }
    }

    /// Returns the moment at a cell of the line; nil for any other cell.
    func moment(at point: Point, row: Int) -> Instant? {
        let column = point.column - start
        guard point.row == row, (0..<length).contains(column) else { return nil }
        let end = cluster.timeline.end.microseconds
        return Instant(microseconds: end * Int64(column) / Int64(max(1, length - 1)))
    }

    /// Returns the cell of `instant`, counted from the start of the line.
    private func column(of instant: Instant) -> Int {
        let end = max(1, cluster.timeline.end.microseconds)
        let share = Double(min(instant.microseconds, end)) / Double(end)
        return Int((share * Double(length - 1)).rounded())
    }
}

extension RunEvent {
    /// Returns the timeline symbol for a fault or a recovery; nil for other events. The events
    /// `cut` and `impaired` list the faults now in effect, so an empty list is a recovery.
    fileprivate func faultMark(in glyphs: ClusterGlyphs) -> Cell? {
        switch self {
        case .cut(let links) where !links.isEmpty: Cell(glyph: glyphs.cut, style: .cut)
        case .impaired(let faults) where !faults.isEmpty:
            Cell(glyph: glyphs.loss, style: .warning)
        case .nodes(_, .killed): Cell(glyph: glyphs.down, style: .crashed)
        case .nodes(_, .paused): Cell(glyph: glyphs.paused, style: .paused)
        // The remaining cases of these events are recoveries.
        case .cut, .impaired, .nodes: Cell(glyph: "✓", style: .pass)
        default: nil
        }
    }
}
