import Drawing
import Engine
import Text

/// A chart that the protocol supplies about its own state, with a line of notes below it. `Screen`
/// shows it in the place of one of the usual panes, such as the value sets.
struct ProtocolChartPane: Pane {
    let chart: ProtocolChart

    /// Creates the pane that replaces `kind`; nil if the protocol has no chart for it.
    init?(replacing kind: PaneKind, from state: ProtocolState, in view: ViewKind) {
        // A protocol with a single chart shows it only beside the map. The other views keep their
        // usual panes.
        if state.charts.count == 1, view != .map { return nil }

        guard let index = Self.indexOfChart(replacing: kind, hasValues: state.hasValues),
            index < state.charts.count
        else { return nil }
        chart = state.charts[index]
    }

    /// Returns the index of the protocol's chart that may replace a pane; nil if the pane stays.
    private static func indexOfChart(replacing kind: PaneKind, hasValues: Bool) -> Int? {
        if hasValues {
            if kind == .values { return 0 }
            if kind == .latency { return 1 }
            return nil
        }

        // A run without values has more panes to spare: the latency histogram, the value sets
        // (`.values`), the path of one value (`.value`), and the trade-off chart.
        if kind == .latency { return 0 }
        if kind == .values || kind == .value { return 1 }
        if kind == .tradeOff { return 2 }
        return nil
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
