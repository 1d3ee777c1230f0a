import Drawing
import Engine
import Text

/// The parts of the cost of a value, for the panes that explain it.
///
/// The *outcome* of a message says what it achieved: it was useful (it brought a new value),
/// redundant, an empty batch, a control message, or undelivered (lost, or still in flight).
extension ClusterSnapshot {
    /// Estimates the messages per value by their outcomes; nil before a value has spread. A flood
    /// in the grid of 25 nodes has 24 useful and 32 redundant messages. The counts are multiplied
    /// by `scale`, so a scale of 10 gives tenths of a message.
    func outcomesPerValue(scale: Int = 1) -> OutcomeCounts? {
        guard let cost = statistics.valueCost else { return nil }
        let total = Int((cost.messageCount * Double(scale)).rounded())
        let usefulCount = Int((cost.usefulCount * Double(scale)).rounded())
        var counts = OutcomeCounts()
        counts.add(min(total, usefulCount), to: .useful)
        let rest = total - counts.total

        // The rest is divided among the other outcomes, in their proportions in all the traffic.
        // Only messages that have ended count, or the parts would change from frame to frame.
        let others = MessageOutcome.allCases.filter { $0 != .useful && endedCount(of: $0) > 0 }
        if !others.isEmpty {
            let shares = others.map(endedCount).apportioning(rest)
            for (outcome, share) in zip(others, shares) { counts.add(share, to: outcome) }
            return counts
        }

        // No message has ended with another outcome yet, so the rest is in flight. Being an
        // estimate, it is limited to the messages that really are.
        let inFlightCount = statistics.traffic.outcomes[.undelivered] * scale
        counts.add(min(rest, inFlightCount), to: .undelivered)
        return counts
    }

    /// Returns the number of messages with this outcome that have arrived or were lost.
    private func endedCount(of outcome: MessageOutcome) -> Int {
        let count = statistics.traffic.outcomes[outcome]
        guard outcome == .undelivered else { return count }
        // Of the undelivered messages, only the dropped ones have ended.
        return min(count, statistics.traffic.droppedCount)
    }

    /// The redundant copies per node and value: `4.87 duplicates per node`.
    ///
    /// A new value has caused few duplicates yet, and would pull the mean down. So if values are
    /// sent one at a time, only older values count, which have *settled*: finished spreading.
    var duplicatesText: StyledText { duplicatesText(by: .settledDuplicates) }

    /// Returns the value of `metric`, a measure of duplicates, followed by the metric's title.
    func duplicatesText(by metric: Metric) -> StyledText {
        guard let count = self[metric] else { return .label("\(metric.title): –") }
        return .metric(count.withTwoDecimals) + .label(" \(metric.title)")
    }
}
