import Charts
import Drawing
import Engine
import Text

/// The messages in flight in order of arrival, followed by those whose receiver is paused.
///
/// ```
///  • n1→n6   {1240}                ▰▰▰▰▰▰▰▱▱▱   31 ms
///  ╳ n6→n7   {1236 1238}           ▰▰▰▰▱▱▱▱▱▱     cut
///  ◆ n12→n3  all {0-811}           ▰▱▱▱▱▱▱▱▱▱   90 ms
///  ‖ n9→n8   {1236}                           blocked
/// ```
///
/// A line has a sign for the message's use or fate, its route, its values, its progress, and the
/// time until it arrives or the reason why it will not.
struct InFlightPane: Pane {
    let snapshot: ClusterSnapshot
    let glyphs: GlyphSet

    /// The fewest columns that the progress bar and the time must leave to the payload.
    private static let minPayloadColumns = 6
    /// The width of the time, or of the word in its place.
    private static let statusColumns = 8

    var title: String { snapshot.messages.isEmpty ? "in flight" : "in flight ── \(countText)" }

    func summary(within columns: Int) -> StyledText {
        guard !snapshot.messages.isEmpty else { return .faint("nothing") }
        let next = snapshot.messages.first { $0.fate == .arrives }.map {
            StyledText.label("next arrives in \(timeLeft(of: $0))")
        }
        return .joining([.metric(countText), next ?? .label("none will arrive")], within: columns)
    }

    func draw(on canvas: inout Canvas, in area: Rect) {
        guard !snapshot.messages.isEmpty else {
            return canvas.write("No messages in flight.", wrappedIn: area)
        }
        let lines = messages(atMost: max(0, area.rows)).map { line(for: $0, columns: area.columns) }
        canvas.write(lines, in: area)
    }

    /// Returns the messages to list. Blocked messages come last, since they may wait indefinitely.
    private func messages(atMost count: Int) -> [InFlightMessage] {
        let moving = Array(snapshot.messages.lazy.filter { $0.fate != .waits }.prefix(count))
        let waiting = snapshot.messages.lazy.filter { $0.fate == .waits }
        return moving + waiting.prefix(count - moving.count)
    }

    // MARK: The line of a message

    /// Returns the line of a message, whose payload gets the room between its two other parts:
    ///
    /// ```
    /// • n1→n6   {1240}      ▰▰▰▰▰▰▰▱▱▱   31 ms
    /// └─ head ─┘└ payload ┘ └───── tail ─────┘
    /// ```
    private func line(for message: InFlightMessage, columns: Int) -> StyledText {
        let signs = ClusterGlyphs(glyphs)
        let obstacle = message.fate.dropReason(in: signs)
        let sign = obstacle?.sign ?? message.sign(in: signs)
        let head = StyledText.sign(sign.glyph, sign.style) + .label(" \(route(of: message))  ")

        let isBlocked = message.fate == .waits
        let cellCount = Self.barColumns(inLineOf: columns)
        let filledCount = Int(message.progress(at: snapshot.now) * Double(cellCount))
        let bar: StyledText =
            isBlocked
            ? .sign(" ", .label, count: cellCount)
            : .bar(filledCount, of: cellCount, sign.style, isThin: true)

        // Under a bandwidth limit, a message departs only after a wait in its sender's queue.
        let isQueuedAtSender = message.departsAt > snapshot.now
        let time = isQueuedAtSender ? "queued" : timeLeft(of: message)
        let status = obstacle?.word ?? time
        var tail = bar + .metric(status.rightAligned(to: Self.statusColumns))

        // A blank separates the payload from the tail. If space is tight, the tail is left out.
        let roomAfterHead = columns - head.columns - 1
        if roomAfterHead - tail.columns < Self.minPayloadColumns { tail = .empty }

        let payload = Self.text(of: message.content, columns: max(0, roomAfterHead - tail.columns))
        let start = head + StyledText(payload, isBlocked ? .label : sign.style)
        return start.padded(to: columns - tail.columns, style: .plain) + tail
    }

    /// Returns the route, such as `n1→n6`, padded as if both ends had the name of the last node. No
    /// node's default name is longer, so the payloads usually line up.
    private func route(of message: InFlightMessage) -> String {
        let names = snapshot.names
        let route = names[message.source] + glyphs.arrow + names[message.destination]
        let lastName = names[NodeID(max(0, snapshot.scenario.nodeCount - 1))]
        return route.padded(to: 2 * lastName.displayWidth + glyphs.arrow.displayWidth)
    }

    /// Returns the width of the progress bar in a line of `columns`; 0 for no bar.
    private static func barColumns(inLineOf columns: Int) -> Int {
        switch columns {
        case 70...: 20
        case 36...: 10
        default: 0
        }
    }

    // MARK: Texts

    /// Returns the text for a message's content, which is usually its values: `{17}`.
    ///
    /// A control message begins with its verb, as in `graft {17}`.
    static func text(of content: Message.Content, columns: Int) -> String {
        guard let controlMessage = content.controlMessage else {
            return payloadText(content.payload, columns: columns)
        }

        /// Returns `word` followed by `values`, which get the columns that it leaves.
        func phrase(_ word: String, _ values: Message.Payload) -> String {
            let list = payloadText(values, columns: max(0, columns - word.displayWidth - 1))
            return "\(word) \(list)".shortened(to: columns)
        }

        // A label of the message's own replaces its verb.
        if let label = controlMessage.words?.label {
            let isOnlyLabel = content.valueCount == 0
            return isOnlyLabel ? label.shortened(to: columns) : phrase(label, content.payload)
        }

        // A message can name values without carrying them, for example to request them.
        let verb = controlMessage.verb
        if !controlMessage.namedValues.isEmpty {
            return phrase(verb, .batch(controlMessage.namedValues))
        }

        // A message with another purpose, such as a repair, shows even an empty payload.
        let isOnlyVerb = content.valueCount == 0 && content.purpose() == .control
        return isOnlyVerb ? verb.shortened(to: columns) : phrase(verb, content.payload)
    }

    static func payloadText(_ payload: Message.Payload, columns: Int) -> String {
        payload.text(within: columns).shortened(to: columns)
    }

    /// The numbers of messages and values, such as `4 messages, 9 values`. If the snapshot has only
    /// a sample of the messages, the text gives the share of that sample instead of the values.
    private var countText: String {
        let messages = snapshot.messages.count + snapshot.omittedMessageCount
        guard snapshot.omittedMessageCount == 0 else {
            let messagesPerShown = messages / max(1, snapshot.messages.count)
            return "\(messages.grouped) messages, 1 of \(messagesPerShown.grouped) shown"
        }
        let values = snapshot.messages.reduce(0) { $0 + $1.content.valueCount }
        return "\(messages.groupedWithNoun("message")), \(values.groupedWithNoun("value"))"
    }

    private func timeLeft(of message: InFlightMessage) -> String {
        let left = message.arrivesAt - snapshot.now
        return left < .milliseconds(1) ? "<1 ms" : "\(left.wholeMilliseconds) ms"
    }
}
