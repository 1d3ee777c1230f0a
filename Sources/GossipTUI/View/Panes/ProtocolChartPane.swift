import Drawing
import Engine
import Text

/// A chart that the protocol supplies about its own state, with a line of notes below it. It takes
/// the place of one of the usual panes, such as the value sets.
struct ProtocolChartPane: Pane {
    let chart: ProtocolChart

    /// A protocol lists its charts from the most important. Entry i has the panes that chart i
    /// replaces, in a run that broadcasts values.
    private static let placesWithValues: [[PaneKind]] = [
        [.values],  // the value sets of all nodes
        [.latency],  // the latency histogram
    ]
    /// The same for a run without values, which has more panes to spare.
    private static let placesWithoutValues: [[PaneKind]] = [
        [.latency],
        [.values, .value],  // the value sets, and the path of one value
        [.tradeOff],
    ]

    /// Creates the pane that replaces `kind`; nil if the protocol has no chart for it.
    init?(replacing kind: PaneKind, from state: ProtocolState, in view: ViewKind) {
        // A protocol with a single chart shows it only beside the map. The other views keep their
        // usual panes.
        if state.charts.count == 1, view != .map { return nil }

        let places = state.hasValues ? Self.placesWithValues : Self.placesWithoutValues
        guard let index = places.firstIndex(where: { $0.contains(kind) }),
            index < state.charts.count
        else { return nil }
        chart = state.charts[index]
    }

    var name: String { chart.name }

    var title: String { "\(name) ── \(chart.subtitle)" }

    func title(within columns: Int) -> String { title.displayWidth <= columns ? title : name }

    func summary(within columns: Int) -> StyledText {
        let notes = chart.notes.map { note -> StyledText in
            let value = StyledText(note.value, note.isWarning ? .warning : .metric)
            return .joining([.label(note.label), value], by: " ")
        }
        return .joining(notes, within: columns)
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        canvas.writeLine(summary(within: area.columns), in: area.bottomRows(1))
        RoundChart(chart).draw(on: &canvas, in: area.topRows(area.rows - 1))
    }
}
