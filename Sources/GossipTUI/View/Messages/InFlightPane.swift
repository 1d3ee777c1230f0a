import Charts
import Drawing
import Engine
import Text

/// The messages in flight in order of arrival, followed by messages that a pause blocks.
///
/// ```
///  • n1→n6   {1240}                ▰▰▰▰▰▰▰▱▱▱   31 ms
///  ╳ n6→n7   {1236 1238}           ▰▰▰▰▱▱▱▱▱▱     cut
///  ◆ n12→n3  all {0-811}           ▰▱▱▱▱▱▱▱▱▱   90 ms
///  ‖ n9→n8   {1236}                           blocked
/// ```
struct InFlightPane: Pane {
    let snapshot: ClusterSnapshot
    let glyphs: GlyphSet

    var title: String { snapshot.messages.isEmpty ? "in flight" : "in flight ── \(count)" }

    func summary(within columns: Int) -> StyledText {
        guard !snapshot.messages.isEmpty else { return .faint("nothing") }
        let next = snapshot.messages.first { $0.fate == .arrives }.map {
            StyledText.label("next arrives in \(timeLeft(of: $0))")
        }
        return .joining([.metric(count), next ?? .label("none will arrive")], within: columns)
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        guard !snapshot.messages.isEmpty else {
            return canvas.write("No messages in flight.", wrappedIn: area)
        }
        let lines = messages(atMost: max(0, area.rows)).map { line(for: $0, columns: area.columns) }
        canvas.write(lines, in: area)
    }

    private func line(for message: InFlightMessage, columns: Int) -> StyledText {
        let (signs, names) = (ClusterGlyphs(glyphs), snapshot.names)
        let dropReason = message.fate.dropReason(in: signs)
        let sign = dropReason?.sign ?? message.sign(in: signs)
        let route = names[message.source] + glyphs.arrow + names[message.destination]
        let longestName = names[NodeID(max(0, snapshot.scenario.nodeCount - 1))]
        let routeColumns = 2 * longestName.columns + glyphs.arrow.columns
        let head =
            StyledText.sign(sign.glyph, sign.style) + .label(" \(route.padded(to: routeColumns))  ")

        let isWaiting = message.fate == .waits
        let time = message.departure > snapshot.now ? "queued" : timeLeft(of: message)
        let cells = columns >= 70 ? 20 : columns >= 36 ? 10 : 0
        let done = Int(message.progress(at: snapshot.now) * Double(cells))
        let bar: StyledText =
            isWaiting
            ? .sign(" ", .label, count: cells) : .bar(done, of: cells, sign.style, isThin: true)
        var tail = bar + .metric((dropReason?.word ?? time).rightAligned(to: 8))
        // If space is tight, the payload takes priority over the progress bar.
        if columns - head.columns - tail.columns - 1 < 6 { tail = .empty }
        let end = columns - tail.columns
        let payload = Self.text(of: message.content, columns: max(0, end - head.columns - 1))
        let start = head + StyledText(payload, isWaiting ? .label : sign.style)
        return start.padded(to: end, style: .plain) + tail
    }

    /// Returns the messages to list. Blocked messages come last, since they may wait indefinitely.
    private func messages(atMost count: Int) -> [InFlightMessage] {
        let moving = Array(snapshot.messages.lazy.filter { $0.fate != .waits }.prefix(count))
        let waiting = snapshot.messages.lazy.filter { $0.fate == .waits }
        return moving + waiting.prefix(count - moving.count)
    }

    /// Returns the payload, preceded by the control message's verb if there is one: `graft {17}`.
    static func text(of content: Message.Content, columns: Int) -> String {
        guard let controlMessage = content.controlMessage else {
            return payload(content.payload, columns: columns)
        }
        if let words = controlMessage.words?.label {
            let rest = max(0, columns - words.columns - 1)
            let values =
                content.valueCount == 0 ? "" : " " + payload(content.payload, columns: rest)
            return (words + values).shortened(to: columns)
        }
        let values = controlMessage.named.isEmpty ? content.payload : .batch(controlMessage.named)
        if controlMessage.named.isEmpty, content.valueCount == 0, content.purpose() == .control {
            return controlMessage.verb.shortened(to: columns)
        }
        let list = payload(values, columns: max(0, columns - controlMessage.verb.columns - 1))
        return "\(controlMessage.verb) \(list)".shortened(to: columns)
    }

    /// Returns the carried values in at most `columns`.
    static func payload(_ payload: Message.Payload, columns: Int) -> String {
        payload.text(within: columns).shortened(to: columns)
    }

    private var count: String {
        let messages = snapshot.messages.count + snapshot.omittedMessageCount
        guard snapshot.omittedMessageCount == 0 else {
            return "\(messages.grouped) messages, 1 of "
                + "\((messages / max(1, snapshot.messages.count)).grouped) shown"
        }
        let values = snapshot.messages.reduce(0) { $0 + $1.content.valueCount }
        return "\(messages.grouped("message")), \(values.grouped("value"))"
    }

    private func timeLeft(of message: InFlightMessage) -> String {
        let left = message.arrivesAt - snapshot.now
        return left < .milliseconds(1) ? "<1 ms" : "\(left.wholeMilliseconds) ms"
    }
}
