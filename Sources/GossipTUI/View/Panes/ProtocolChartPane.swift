import Drawing
import Engine
import Text

/// A chart that the protocol supplies about its own state, with a line of notes below it. `Screen`
/// shows it in the place of a pane about values.
struct ProtocolChartPane: Pane {
    let chart: ProtocolChart

    /// Creates the pane that replaces `kind`; nil if the protocol has no chart for it.
    init?(replacing kind: PaneKind, from state: ProtocolState, in view: ViewKind) {
        // A protocol with a single chart shows it only beside the map. The other views keep their
        // usual panes.
        if state.charts.count == 1, view != .map { return nil }

        // Entry i has the panes that chart i replaces. Without values, the first chart gets the
        // largest pane, and the statistics view has room for three charts.
        let replacedPanes: [[PaneKind]] =
            state.hasValues
            ? [[.values], [.latency]] : [[.latency], [.values, .value], [.tradeOff]]
        guard let index = replacedPanes.firstIndex(where: { $0.contains(kind) }),
            index < state.charts.count
        else { return nil }
        chart = state.charts[index]
    }

    var name: String { chart.name }

    var title: String { "\(name) ── \(chart.subtitle)" }

    func title(within columns: Int) -> String { title.columns <= columns ? title : name }

    func summary(within columns: Int) -> StyledText {
        let notes = chart.notes.map { note -> StyledText in
            let value = StyledText(note.value, note.isWarning ? .warning : .metric)
            return .joining([.label(note.label), value], by: " ")
        }
        return .joining(notes, within: columns)
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        canvas.writeLine(summary(within: area.columns), in: area.lowest(1))
        RoundChart(chart).draw(on: &canvas, in: area.highest(area.rows - 1))
    }
}
