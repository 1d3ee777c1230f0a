import Drawing
import Engine
import Text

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

        // Count only messages that have arrived or were lost. With those in flight, the parts would
        // change from frame to frame.
        let otherOutcomes = MessageOutcome.allCases.filter {
            $0 != .useful && endedCount(of: $0) > 0
        }
        if otherOutcomes.isEmpty {
            // Every message so far was useful or is still in flight, so the rest is in flight. The
            // estimate for one value must not exceed the real number for all values together.
            counts.add(min(rest, inFlightCount * scale), to: .undelivered)
        } else {
            // Divide the rest among the other outcomes, in their proportions in all the traffic.
            let shares = otherOutcomes.map(endedCount).apportioning(rest)
            for (outcome, share) in zip(otherOutcomes, shares) { counts.add(share, to: outcome) }
        }
        return counts
    }

    /// Returns `count`, the part of a cost that is spent on gossip, as text. Nil if that part is
    /// too small to show, or unless gossip is an addition to the protocol in a run with faults.
    func gossipText(_ count: Double) -> String? {
        let spreading = scenario.broadcastProtocol
        let isGossipAdded =
            spreading.hasGossip && !spreading.rule.sendsNothing && !scenario.detectsFailures
        return disturbances.hasFaults && isGossipAdded && count >= 0.5 ? count.asMessageCount : nil
    }

    private var inFlightCount: Int {
        statistics.traffic.outcomes[.undelivered] - endedCount(of: .undelivered)
    }

    /// Returns the number of messages with this outcome that have *ended*: arrived or been lost.
    private func endedCount(of outcome: MessageOutcome) -> Int {
        let count = statistics.traffic.outcomes[outcome]
        guard outcome == .undelivered else { return count }
        let lostCount = statistics.traffic.droppedCount
        return min(count, lostCount)
    }

    /// The redundant copies per node and value: `4.87 duplicates per node`. Where it can, the
    /// metric leaves out values that are still spreading, which would pull the mean down.
    var duplicatesText: StyledText { duplicatesText(by: .settledDuplicates) }

    func duplicatesText(by metric: Metric) -> StyledText {
        guard let count = self[metric] else { return .label("\(metric.title): –") }
        return .metric(count.withTwoDecimals) + .label(" \(metric.title)")
    }
}

extension Double {
    /// The number as messages per value are written everywhere: `5`, `5.5`, `56`.
    var asMessageCount: String { self < 10 ? ((self * 10).rounded() / 10).grouped : withNoDecimals }

    /// The word after `asMessageCount`.
    var messageNoun: String { asMessageCount == "1" ? "message" : "messages" }
}
