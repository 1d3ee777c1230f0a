import Drawing
import Engine
import Text

/// The number of messages in flight and the cost of a value, at the right end of the panes' lower
/// edge.
///
/// ```
/// ╰ 12 in flight · 56 messages per value ╯
/// ```
struct TrafficCounter {
    let snapshot: ClusterSnapshot
    /// False if a pane on the screen has the cost.
    var showsCost = true

    /// Draws the longest form that fits between the corners of `edge`.
    func draw(on canvas: inout Canvas, in edge: Rect) {
        let messageCount = snapshot.messages.count + snapshot.omittedMessageCount
        let count = StyledText.metric(messageCount.grouped)
        let noun = messageCount == 1 ? "message" : "messages"
        var choices = [count + .label(" \(noun) in flight"), count + .label(" in flight")]
        if showsCost, snapshot.answers == nil, let cost = snapshot.settled(.messagesPerValue)?.whole
        {
            let long = count + .label(" in flight · ") + .metric(cost)
            let short = .label("messages: ") + count + .label(" now, ") + .metric(cost)
            choices =
                [
                    long + .label(cost == "1" ? " message per value" : " messages per value"),
                    short + .label(" per value"),
                    long + .label("/value"),
                ] + choices
        }
        guard let text = choices.first(where: { $0.columns + 4 <= edge.columns }) else { return }
        let line = .label(" ") + text + .label(" ")
        let start = edge.endColumn - 1 - line.columns
        canvas.write(line, column: start, row: edge.row, width: line.columns)
    }
}
