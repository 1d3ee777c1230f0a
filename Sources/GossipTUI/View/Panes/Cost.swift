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
    /// The redundant copies per node and value: `4.87 duplicates per node`.
    var duplicatesText: StyledText { duplicatesText(by: .settledDuplicates) }

    /// Returns the same text for the copies that `metric` counts.
    func duplicatesText(by metric: Metric) -> StyledText {
        guard let count = self[metric] else { return .label("\(metric.title): –") }
        return .metric(count.withTwoDecimals) + .label(" \(metric.title)")
    }
}
