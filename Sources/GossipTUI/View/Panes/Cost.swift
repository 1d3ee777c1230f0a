import Drawing
import Engine
import Text

/// The messages per operation, once there are enough samples to show the number.
struct Cost {
    let total: Double

    /// The sample size that suffices: values that have spread as far as they can, or else
    /// operations.
    private static let enough = (values: 3, operations: 50)

    /// Creates the cost of a run; nil at the start, when most messages for the first values have
    /// not been sent yet.
    init?(_ run: ClusterSnapshot) {
        let traffic = run.statistics.traffic
        let settledCount =
            run.statistics.propagation.count
            + min(run.statistics.incompleteCount, run.missingValues.reduce(0) { $0 + $1.count })
        guard let total = traffic.messagesPerOperation,
            run.phase == .finished || settledCount >= Self.enough.values
                || traffic.operationCount >= Self.enough.operations
        else { return nil }
        self.total = total
    }

    /// Creates the cost since the start of a run, despite any changes, as lessons measure it.
    init?(ofWhole run: ClusterSnapshot) {
        guard Cost(run) != nil else { return nil }
        let totals = run.statistics.totals
        total = Double(totals.messageCount) / Double(totals.operationCount)
    }

    /// The total: `27.8`, `1,944`.
    var text: String { total < 100 ? total.withOneDecimal : total.whole }
}

extension ClusterSnapshot {
    /// Returns the messages per value by their outcomes, times `scale`; nil before a value has
    /// spread. Those that were not useful are divided like the messages that have arrived or were
    /// lost, so that the parts do not move with the messages in flight.
    func outcomesPerValue(scale: Int = 1) -> OutcomeCounts? {
        guard let cost = statistics.valueCost else { return nil }
        let total = Int((cost.messageCount * Double(scale)).rounded())
        var counts = OutcomeCounts()
        counts.add(min(total, Int((cost.usefulCount * Double(scale)).rounded())), to: .useful)

        let traffic = statistics.traffic
        let weight = { (outcome: MessageOutcome) -> Int in
            min(traffic.outcomes[outcome], outcome == .undelivered ? traffic.droppedCount : .max)
        }
        let others = MessageOutcome.allCases.filter { $0 != .useful && weight($0) > 0 }
        for (outcome, count) in zip(others, others.map(weight).apportioning(total - counts.total)) {
            counts.add(count, to: outcome)
        }
        // If there are no such messages yet, the rest is in flight.
        counts.add(
            min(total - counts.total, traffic.outcomes[.undelivered] * scale), to: .undelivered)
        return counts
    }

    /// The redundant copies per node and value: `4.87 duplicates per node`.
    var duplicatesText: StyledText { duplicatesText(by: .settledDuplicates) }

    /// Returns the same text for the copies that `metric` counts.
    func duplicatesText(by metric: Metric) -> StyledText {
        guard let count = self[metric] else { return .label("\(metric.title): –") }
        return .metric(count.withTwoDecimals) + .label(" \(metric.title)")
    }
}
