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
    let cluster: ClusterState
    let selected: MessageRecord?
    let mode: Mode
    let preferences: Preferences

    private var window: MessageWindow { cluster.details.messageWindow }

    var title: String { "messages ── " + window.filter.words(cluster.snapshot.names) }

    func title(within columns: Int) -> String {
        let count = cluster.snapshot.messages.count + cluster.snapshot.omittedMessageCount
        let full = "\(title) · \(count.grouped("message")) in flight"
        return full.columns <= columns ? full : title
    }

    func summary(within columns: Int) -> StyledText {
        InFlightPane(snapshot: cluster.snapshot, glyphs: preferences.glyphs).summary(
            within: columns)
    }

    /// Returns the parts of the pane. They do not depend on the messages, so that rows stay in
    /// place.
    static func parts(of area: Rect, in mode: Mode) -> (names: Rect, rows: Rect, details: Rect) {
        let room = area.rows >= 28 ? 7 : area.rows >= 15 ? 5 : area.rows >= 9 ? 4 : 0
        let details = mode.traits.selectsMessages ? room : 0
        let names = area.rows >= 6 ? 2 : area.rows >= 2 ? 1 : 0
        return (
            area.highest(names), area.droppingRows(names).highest(area.rows - names - details),
            area.lowest(details)
        )
    }

    /// The reason why there are no rows, and the way to get some.
    private var absence: String {
        if case .value(let value) = window.filter, window.hasForgottenMessages,
            let start = cluster.snapshot.spread(of: value)?.acceptedAt,
            case let second = start.microseconds / 1_000_000 + 2,
            Instant.zero + .seconds(second) < cluster.now
        {
            return
                "The messages of value \(value) are too old to be kept. Rewind with :seek \(second)."
        }
        let key = preferences.keys.label(for: .view(.filterLog(nil)))
        return "No such messages at this moment. \(key) changes the filter."
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        let parts = Self.parts(of: area, in: mode)
        drawDetails(on: &canvas, in: parts.details)
        let records = Array(window.rows.prefix(parts.rows.rows))
        guard !records.isEmpty || mode.traits.isNarrated else {
            return canvas.write(absence, wrappedIn: area)
        }
        // The picture is clipped to the pane, however many lifelines it has.
        var picture = Canvas(columns: area.columns, rows: parts.names.rows + parts.rows.rows)
        var chart = SequenceChart(
            records, lifelines: lifelines, snapshot: cluster.snapshot, glyphs: preferences.glyphs,
            columns: area.columns
        )
        if case .value(let value) = window.filter { chart.followedValue = value }
        chart.draw(on: &picture, nameRows: parts.names.rows, selection: selected?.event)
        canvas.draw(picture, column: area.column, row: area.row)
    }

    /// The lifelines that are drawn even without a message, so that they do not move.
    private var lifelines: [SequenceDiagram.Participant] {
        if case .nodes(let nodes) = window.filter, nodes.count > 1 {
            return [.clients] + nodes.prefix(100).map { .node($0) }
        }
        let count = cluster.snapshot.scenario.nodeCount
        let hasClients =
            !mode.traits.isNarrated || cluster.snapshot.scenario.workload.rate > 0
            || cluster.snapshot.valueCount > 0
        return count > 100
            ? [] : (hasClients ? [.clients] : []) + (0..<count).map { .node(NodeID($0)) }
    }

    private func drawDetails(on canvas: inout Canvas, in area: Rect) {
        guard area.rows > 0 else { return }
        canvas.fill(area.line(0), with: Cell(glyph: "─", style: .frame))
        let more = [(window.hasEarlier, "↑ earlier"), (window.hasLater, "↓ later")]
            .filter(\.0).map { " \($0.1) " }.joined()
        if more.columns < area.columns {
            let column = area.endColumn - more.columns - 1
            canvas.write(more, column: column, row: area.row, style: .label)
        }
        let rest = area.droppingRows(1)
        if let details = MessageDetails(of: selected, in: cluster, glyphs: preferences.glyphs) {
            return canvas.write(details.lines(columns: rest.columns, rows: rest.rows), in: rest)
        }
        var lines = [StyledText.empty]
        for entry in ArrowLook.legend(in: preferences.glyphs) {
            let joined = StyledText.joining([lines[lines.count - 1], entry], by: "   ")
            if joined.columns <= rest.columns {
                lines[lines.count - 1] = joined
            } else {
                lines.append(entry)
            }
        }
        let hint = "Times are seconds. Select a message to see its JSON, its times and its fate."
        canvas.write(lines + hint.wrapped(to: rest.columns, style: .faint), in: rest)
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
