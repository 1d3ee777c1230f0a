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
    /// False to leave out the cost, for example because the statistics already show it.
    var showsCost = true

    /// The cost in messages per value or operation; nil if the workload spreads no values, or
    /// if the cost is not known yet.
    private var cost: (number: String, unit: String, gossipCount: Double)? {
        guard snapshot.hasSpreadingWorkload else { return nil }

        let isChallenge = ChallengeLimits.areMeant(for: snapshot.scenario)
        if isChallenge {
            guard let perOperation = OperationCost(snapshot) else { return nil }
            return (perOperation.text, "operation", perOperation.gossipCount(in: snapshot))
        }
        guard let perValue = snapshot.valueOnceSpread(.messagesPerValue) else { return nil }
        return (perValue.asMessageCount, "value", snapshot.statistics.valueCost?.gossipCount ?? 0)
    }

    func draw(on canvas: inout Canvas, in edge: Rect) {
        // The text needs a space and a corner on each side.
        guard let text = texts.first(where: { $0.columns + 4 <= edge.columns }) else { return }
        let line = .label(" ") + text + .label(" ")
        let start = edge.endColumn - 1 - line.columns
        canvas.write(line, column: start, row: edge.row, width: line.columns)
    }

    private var texts: [StyledText] {
        // A snapshot of a busy cluster lists only some of its messages, and counts the others.
        let messageCount = snapshot.messages.count + snapshot.omittedMessageCount
        let count = StyledText.metric(messageCount.grouped)
        let noun = messageCount == 1 ? "message" : "messages"
        let withoutCost = [count + .label(" \(noun) in flight"), count + .label(" in flight")]
        guard showsCost, let cost else { return withoutCost }

        let costNoun = cost.number == "1" ? "message" : "messages"
        let number = StyledText.metric(cost.number)
        let long =
            count + .label(" in flight · ") + number + .label(" \(costNoun) per \(cost.unit)")
        let short =
            .label("messages: ") + count + .label(" now, ") + number + .label(" per \(cost.unit)")
        let costAlone = number + .label(" \(costNoun) per \(cost.unit)")
        let usual = [long, short, costAlone] + withoutCost

        // Without its share of gossip, the cost would seem to be that of the fault.
        guard let gossip = snapshot.gossipText(cost.gossipCount) else { return usual }
        let share = StyledText.label(", ") + .metric(gossip)
        let briefUnit = cost.unit == "value" ? "msgs/value" : "msgs/op"
        return [
            long + share + .label(" of them gossip"), costAlone + share + .label(" of them gossip"),
            number + .label(" \(briefUnit)") + share + .label(" of them gossip"),
            number + .label(" \(briefUnit)") + share + .label(" are gossip"),
        ] + usual
    }
}
