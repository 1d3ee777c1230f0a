import Drawing
import Engine
import Text

/// The number of messages in flight and the cost of a value, at the right end of the panes' lower
/// edge.
///
/// ```
/// ╰ 12 in flight · 56 msgs/value ╯
/// ```
struct TrafficCounter {
    let snapshot: ClusterSnapshot

    /// Draws the longest form that fits between the corners of `edge`.
    func draw(on canvas: inout Canvas, in edge: Rect) {
        let messageCount = snapshot.messages.count + snapshot.omittedMessageCount
        let count = StyledText.metric(messageCount.grouped) + .label(" in flight")
        var choices = [count]
        if snapshot.answers == nil {
            let cost = snapshot.settledMessagesPerValue?.whole ?? "–"
            let start = count + .label(" · ") + .metric(cost)
            let units = [" messages per value", " messages/value", " msgs/value", "/value"]
            choices = units.map { start + .label($0) } + choices
        }
        guard let text = choices.first(where: { $0.columns + 4 <= edge.columns }) else { return }
        let line = .label(" ") + text + .label(" ")
        let start = edge.endColumn - 1 - line.columns
        canvas.write(line, column: start, row: edge.row, width: line.columns)
    }
}
