import Drawing
import Engine
import Text

/// The parts of the cost of a value, for the panes that explain it.
///
/// The *outcome* of a message says what it achieved: it was useful (it brought a new value),
/// redundant, an empty batch, a control message, or undelivered (lost, or still in flight).
extension ClusterSnapshot {
    /// Returns the messages per value by their outcomes; nil before a value has spread. A flood in
    /// the grid of 25 nodes has 24 useful and 32 redundant messages. The counts are multiplied by
    /// `scale`, so a scale of 10 gives tenths of a message.
    func outcomesPerValue(scale: Int = 1) -> OutcomeCounts? {
        // `cost` estimates two means per value: all messages, and the useful messages.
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

        // Every message that has ended was useful, so the rest is put down as in flight. But `rest`
        // comes from estimates, and may exceed the messages that really are in flight. The excess
        // gets no outcome, and the counts then add up to less than `total`.
        let inFlightCount = statistics.traffic.outcomes[.undelivered] * scale
        counts.add(min(rest, inFlightCount), to: .undelivered)
        return counts
    }

    /// Returns the number of messages with this outcome that have arrived or were lost.
    private func endedCount(of outcome: MessageOutcome) -> Int {
        let count = statistics.traffic.outcomes[outcome]
        // `undelivered` counts both lost messages and messages in flight, and only the lost ones
        // have ended. `droppedCount` counts those separately. `min` keeps that part within the
        // whole.
        return outcome == .undelivered ? min(count, statistics.traffic.droppedCount) : count
    }

    /// The redundant copies per node and value: `4.87 duplicates per node`.
    ///
    /// A new value has caused few duplicates yet, and would pull the mean down. So if values are
    /// sent one at a time, only the *settled* values count: older ones that have finished
    /// spreading.
    var duplicatesText: StyledText { duplicatesText(by: .settledDuplicates) }

    /// Returns the value of `metric`, a measure of duplicates, followed by the metric's title.
    func duplicatesText(by metric: Metric) -> StyledText {
        guard let count = self[metric] else { return .label("\(metric.title): –") }
        return .metric(count.withTwoDecimals) + .label(" \(metric.title)")
    }
}
