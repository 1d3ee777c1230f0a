import Charts
import Drawing
import Engine
import Text

/// The sequence diagram, with a row for each message, and the selected message below it.
///
/// ```
///       client  n0      n1      n2                            latency
/// 0.000   ├─────────────▶       │   client→n1 broadcast {1}
///         │     ◀━━{1}━━┥       │   n1→n0 {1}                ▰▰▰
///         │     │       ├──{1}──✗   n1→n2 {1} lost
/// 0.100   │     ├······{1}······▷   n0→n2 {1} in 31 ms       ▰▰▱
/// ```
struct MessagesPane: Pane {
    /// The areas of the pane, from top to bottom.
    struct Parts {
        /// The names above the lifelines.
        let names: Rect
        /// The arrows, one in each row.
        let arrows: Rect
        /// A separating line, and below it the selected message or the legend.
        let details: Rect
    }

    /// The most nodes that get a lifeline without having a message.
    private static let maxIdleLifelines = 100

    let cluster: ClusterState
    let selected: MessageRecord?
    let mode: Mode
    let preferences: Preferences

    private var window: MessageWindow { cluster.details.messageWindow }

    private var isInLesson: Bool { mode.traits.isNarrated }

    var title: String { "messages ── " + window.filter.words(cluster.snapshot.names) }

    func title(within columns: Int) -> String {
        let count = cluster.snapshot.messages.count + cluster.snapshot.omittedMessageCount
        let full = "\(title) · \(count.groupedWithNoun("message")) in flight"
        return full.displayWidth <= columns ? full : title
    }

    func summary(within columns: Int) -> StyledText {
        InFlightPane(snapshot: cluster.snapshot, glyphs: preferences.glyphs).summary(
            within: columns)
    }

    /// The parts do not depend on the messages, so that rows stay in place.
    static func parts(of area: Rect, in mode: Mode) -> Parts {
        let detailRowsIfShown =
            switch area.rows {
            case 28...: 7
            case 15...: 5
            case 9...: 4
            default: 0
            }
        // A mode in which the user cannot select a message has no use for the details.
        let detailRows = mode.traits.selectsMessages ? detailRowsIfShown : 0
        let nameRows =
            switch area.rows {
            case 6...: 2
            case 2...: 1
            default: 0
            }
        return Parts(
            names: area.topRows(nameRows),
            arrows: area.droppingRows(nameRows).topRows(area.rows - nameRows - detailRows),
            details: area.bottomRows(detailRows))
    }

    // MARK: The diagram

    func draw(on canvas: inout Canvas, in area: Rect) {
        let parts = Self.parts(of: area, in: mode)
        drawDetails(on: &canvas, in: parts.details)

        let maxArrowCount = parts.arrows.rows
        let records = Array(window.rows.prefix(maxArrowCount))
        if records.isEmpty, !isInLesson {
            return canvas.write(emptyDiagramText, wrappedIn: area)
        }

        // The chart may be wider than the pane. Drawing it on a canvas of its own clips it.
        var picture = Canvas(columns: area.columns, rows: parts.names.rows + maxArrowCount)
        var filterValue: ValueID?
        if case .value(let value) = window.filter { filterValue = value }
        let chart = SequenceChart(
            records, idleCandidates: lifelines, filterValue: filterValue,
            snapshot: cluster.snapshot, glyphs: preferences.glyphs, columns: area.columns)
        chart.draw(on: &picture, nameRows: parts.names.rows, selection: selected?.eventNumber)
        canvas.draw(picture, column: area.column, row: area.row)
    }

    /// The reason why there are no rows, and the way to get some.
    private var emptyDiagramText: String {
        if let rewindAdvice { return rewindAdvice }

        // The key that filters the log also filters the diagram.
        let key = preferences.keys.label(for: .view(.filterLog(nil)))
        return "No such messages at this moment. \(key) changes the filter."
    }

    /// The advice to rewind to the messages of the filter's value, which the run no longer keeps;
    /// nil if the filter is not a value, if no message is forgotten, or if the value is recent.
    private var rewindAdvice: String? {
        guard case .value(let value) = window.filter, window.hasForgottenMessages,
            let acceptedAt = cluster.snapshot.spread(of: value)?.acceptedAt
        else { return nil }

        // Suggest a whole second, one to two seconds after the broadcast: 5 for 3.4 s.
        let secondOfBroadcast = acceptedAt.microseconds / 1_000_000
        let suggestedSecond = secondOfBroadcast + 2
        guard Instant.zero + .seconds(suggestedSecond) < cluster.now else { return nil }
        return "The messages of value \(value) are too old to be kept. "
            + "Rewind with :seek \(suggestedSecond)."
    }

    /// The lifelines that are drawn, if there is room, even if no visible message touches them.
    /// Otherwise they would come and go as the diagram scrolls, and shift the others sideways.
    private var lifelines: [SequenceDiagram.Participant] {
        // A filter of several nodes hides their messages with other nodes. A filter of one node
        // shows its messages to and from any node, so it needs all lifelines.
        if case .nodes(let nodes) = window.filter, nodes.count > 1 {
            return [.clients] + nodes.prefix(Self.maxIdleLifelines).map { .node($0) }
        }

        let nodeCount = cluster.snapshot.scenario.nodeCount
        guard nodeCount <= Self.maxIdleLifelines else { return [] }
        let areClientsActive =
            cluster.snapshot.scenario.workload.rate > 0 || cluster.snapshot.valueCount > 0
        let showsClients = areClientsActive || !isInLesson
        return (showsClients ? [.clients] : []) + (0..<nodeCount).map { .node(NodeID($0)) }
    }

    // MARK: Below the diagram

    private func drawDetails(on canvas: inout Canvas, in area: Rect) {
        guard area.rows > 0 else { return }
        drawSeparator(on: &canvas, atTopOf: area)

        let rest = area.droppingRows(1)
        if let details = MessageDetails(of: selected, in: cluster, glyphs: preferences.glyphs) {
            return canvas.write(details.lines(columns: rest.columns, rows: rest.rows), in: rest)
        }

        let hint = "Times are seconds. Select a message to see its JSON, its times and its fate."
        let legend = legendLines(within: rest.columns)
        canvas.write(legend + hint.wrapped(to: rest.columns, style: .faint), in: rest)
    }

    /// Draws a line whose right end tells whether there are messages above or below the diagram.
    private func drawSeparator(on canvas: inout Canvas, atTopOf area: Rect) {
        canvas.fill(area.line(0), with: Cell(glyph: "─", style: .frame))

        var more = ""
        if window.hasEarlier { more += " ↑ earlier " }
        if window.hasLater { more += " ↓ later " }
        guard more.displayWidth < area.columns else { return }
        canvas.write(
            more, column: area.endColumn - more.displayWidth - 1, row: area.row, style: .label)
    }

    private func legendLines(within columns: Int) -> [StyledText] {
        var lines = [StyledText.empty]
        for entry in ArrowLook.legend(in: preferences.glyphs) {
            let extended = StyledText.joining([lines[lines.count - 1], entry], by: "   ")
            if extended.columns <= columns {
                lines[lines.count - 1] = extended
            } else {
                lines.append(entry)
            }
        }
        return lines
    }
}

extension MessageFilter {
    /// Returns the filter in words, such as `value 3`.
    func words(_ names: NodeNames) -> String {
        switch self {
        case .all: "all"
        case .value(let value): "value \(value)"
        case .inFlight: "in flight"
        case .nodes(let nodes):
            (nodes.count == 1 ? "to and from " : "between ")
                + nodes.map { names[$0] }.listed(atMost: 6)
        }
    }
}
