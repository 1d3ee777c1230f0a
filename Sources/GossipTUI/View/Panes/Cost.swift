import Drawing
import Engine
import Text

/// The messages between nodes per client operation (msgs/op), once there are enough samples to show
/// the number. Panes that show the cost create it, and show none while it is nil.
struct Cost {
    /// The messages per operation.
    let total: Double

    /// The sample size that suffices: this many values that have spread as far as they can, or else
    /// this many operations.
    private static let enough = (values: 3, operations: 50)

    /// Creates the cost of a run; nil at the start, when most messages for the first values have
    /// not been sent yet.
    init?(_ run: ClusterSnapshot) {
        let traffic = run.statistics.traffic
        let completeCount = run.statistics.propagation.count
        let missingCount = run.missingValues.reduce(0) { $0 + $1.count }
        // A value has settled once it has reached every node, or is known to be missing somewhere.
        let settledCount = completeCount + min(run.statistics.incompleteCount, missingCount)
        let hasEnoughSamples =
            settledCount >= Self.enough.values || traffic.operationCount >= Self.enough.operations

        guard let total = traffic.messagesPerOperation, run.phase == .finished || hasEnoughSamples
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

/// The parts of the cost of a value, for the panes that explain it.
extension ClusterSnapshot {
    /// Returns the messages per value by their outcomes, times `scale`; nil before a value has
    /// spread. A flood in the grid of 25 nodes has 24 useful and 32 redundant messages.
    ///
    /// The total and the useful messages are measured per value. The rest is divided in the
    /// proportions of the messages that have arrived or were lost, so that the parts do not move
    /// with the messages in flight.
    func outcomesPerValue(scale: Int = 1) -> OutcomeCounts? {
        guard let cost = statistics.valueCost else { return nil }
        let total = Int((cost.messageCount * Double(scale)).rounded())
        let usefulCount = Int((cost.usefulCount * Double(scale)).rounded())
        var counts = OutcomeCounts()
        counts.add(min(total, usefulCount), to: .useful)

        // Undelivered messages are lost or in flight. Only the lost ones have a weight.
        let traffic = statistics.traffic
        let weight = { (outcome: MessageOutcome) -> Int in
            min(traffic.outcomes[outcome], outcome == .undelivered ? traffic.droppedCount : .max)
        }
        let others = MessageOutcome.allCases.filter { $0 != .useful && weight($0) > 0 }
        let shares = others.map(weight).apportioning(total - counts.total)
        for (outcome, count) in zip(others, shares) { counts.add(count, to: outcome) }

        // If no other outcome has a weight yet, the rest is in flight.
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
