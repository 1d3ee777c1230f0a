import Drawing
import Engine
import Text

/// The marks on the `TimelineBar`. A fault or a recovery has a symbol, such as `╳` or `✓`. A
/// broadcast or a change of settings is marked with the key that makes it, such as `t`.
struct TimelineMarks {
    typealias TimedCell = (instant: Instant, cell: Cell)

    let cluster: ClusterState
    let preferences: Preferences

    /// All marks. Where two share a cell, the later one in this list is seen.
    var all: [TimedCell] {
        let glyphs = ClusterGlyphs(preferences.glyphs)
        var marks = broadcasts
        marks += changesAndFaults(in: glyphs)
        marks += cluster.timeline.mistakes.map { ($0, Cell(glyph: glyphs.mistake, style: .fail)) }
        return marks
    }

    /// The user's broadcasts. None are marked in a race, which starts values by itself.
    private var broadcasts: [TimedCell] {
        let hasSingleCluster = cluster.rivals.isEmpty
        guard hasSingleCluster else { return [] }
        return cluster.timeline.broadcasts.map { ($0, keyMark(of: .cluster(.broadcast(at: nil)))) }
    }

    private func changesAndFaults(in glyphs: ClusterGlyphs) -> [TimedCell] {
        let timeline = cluster.timeline
        var marks: [TimedCell] = []

        // A change of the protocol carries the whole new protocol. To tell whether it has changed
        // the batching, the loop keeps track of the batching in effect.
        var batching = timeline.firstBatching
        for mark in timeline.marks {
            switch mark.event {
            case .changed(let change) where change.changesLoad:
                // No change of the clients' load gets a mark, because the dashboard may make one
                // itself, for example when the user switches the topology.
                break
            case .changed(.broadcastProtocol(let next)) where next.batching != batching:
                batching = next.batching
                marks.append((mark.instant, keyMark(of: .cluster(.cycleBatchInterval))))
            case .changed(let change):
                let changesTopology = change.topology != nil
                let openCommandLine = Action.input(.openCommandLine(""))
                let action: Action = changesTopology ? .cluster(.nextTopology) : openCommandLine
                marks.append((mark.instant, keyMark(of: action)))
            default:
                if let cell = mark.event.faultMark(in: glyphs) {
                    marks.append((mark.instant, cell))
                }
            }
        }
        return marks
    }

    /// Returns the key of `action` as a mark; `|` if its name needs more than one cell.
    private func keyMark(of action: Action) -> Cell {
        let label = preferences.keys.label(for: action)
        let glyph = label.displayWidth == 1 ? label.unicodeScalars.first : nil
        return Cell(glyph: glyph ?? "|", style: .key)
    }
}

extension TraceEvent {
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
