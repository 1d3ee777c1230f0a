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

    /// The messages per value or, as a challenge counts them, per operation; nil if unknown.
    private var cost: (number: String, unit: String)? {
        guard snapshot.answers == nil else { return nil }
        guard ChallengeLimits.areMeant(for: snapshot.scenario) else {
            return snapshot.settled(.messagesPerValue).map { ($0.whole, "value") }
        }
        return Cost(snapshot).map { ($0.text, "operation") }
    }

    /// Draws the longest form that fits between the corners of `edge`.
    func draw(on canvas: inout Canvas, in edge: Rect) {
        let messageCount = snapshot.messages.count + snapshot.omittedMessageCount
        let count = StyledText.metric(messageCount.grouped)
        let noun = messageCount == 1 ? "message" : "messages"
        var choices = [count + .label(" \(noun) in flight"), count + .label(" in flight")]
        if showsCost, let (cost, unit) = cost {
            let noun = cost == "1" ? "message" : "messages"
            let long = count + .label(" in flight · ") + .metric(cost)
            let short = .label("messages: ") + count + .label(" now, ") + .metric(cost)
            let costs = [
                long + .label(" \(noun) per \(unit)"), short + .label(" per \(unit)"),
                .metric(cost) + .label(" \(noun) per \(unit)"),
            ]
            choices = costs + choices
        }
        guard let text = choices.first(where: { $0.columns + 4 <= edge.columns }) else { return }
        let line = .label(" ") + text + .label(" ")
        let start = edge.endColumn - 1 - line.columns
        canvas.write(line, column: start, row: edge.row, width: line.columns)
    }
}
