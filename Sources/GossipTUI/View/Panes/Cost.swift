import Drawing
import Engine
import Text

/// The messages between nodes per client operation (msgs/op), once there are enough samples to show
/// the number. Panes that show the cost create it, and show none while it is nil.
struct Cost {
    /// The messages per operation.
    let total: Double

    /// The cost is shown once either of these counts is reached, or the run has finished.
    private static let minSettledValues = 3
    private static let minOperations = 50

    /// Creates the cost of a run; nil at the start, when most messages for the first values have
    /// not been sent yet.
    init?(_ run: ClusterSnapshot) {
        let traffic = run.statistics.traffic
        let completeCount = run.statistics.propagation.count
        // A value has *settled* once it has reached every node, or is known to be missing
        // somewhere. The statistics may cover only the time since the latest change of a setting,
        // so no more values count as missing than the statistics have as incomplete.
        let missingCount = run.missingValues.reduce(0) { $0 + $1.count }
        let settledCount = completeCount + min(run.statistics.incompleteCount, missingCount)
        let hasEnoughSamples =
            settledCount >= Self.minSettledValues || traffic.operationCount >= Self.minOperations

        guard let total = traffic.messagesPerOperation, run.phase == .finished || hasEnoughSamples
        else { return nil }
        self.total = total
    }

    /// Creates the cost of the whole run, as lessons measure it. Unlike `init(_:)`, it includes the
    /// time before the latest change of a setting. It is nil whenever `init(_:)` is.
    init?(ofWhole run: ClusterSnapshot) {
        let hasEnoughSamples = Cost(run) != nil
        guard hasEnoughSamples else { return nil }
        let totals = run.statistics.totals
        total = Double(totals.messageCount) / Double(totals.operationCount)
    }

    /// The total: `27.8`, `1,944`.
    var text: String { total < 100 ? total.withOneDecimal : total.whole }
}

/// The parts of the cost of a value, for the panes that explain it.
extension ClusterSnapshot {
    /// Returns the messages per value by their outcomes; nil before a value has spread. A flood in
    /// the grid of 25 nodes has 24 useful and 32 redundant messages. The counts are multiplied by
    /// `scale`, so a scale of 10 gives tenths of a message.
    ///
    /// The total and the useful messages are measured per value. The rest is divided among the
    /// other outcomes, in the proportions of the messages that have arrived or were lost. Messages
    /// in flight are left out of these proportions, or the parts would change from frame to frame.
    func outcomesPerValue(scale: Int = 1) -> OutcomeCounts? {
        guard let cost = statistics.valueCost else { return nil }
        let total = Int((cost.messageCount * Double(scale)).rounded())
        let usefulCount = Int((cost.usefulCount * Double(scale)).rounded())
        var counts = OutcomeCounts()
        counts.add(min(total, usefulCount), to: .useful)

        // The outcome `undelivered` counts both lost messages and messages in flight. Only the
        // lost ones add to its weight.
        let traffic = statistics.traffic
        let weight = { (outcome: MessageOutcome) -> Int in
            let count = traffic.outcomes[outcome]
            return outcome == .undelivered ? min(count, traffic.droppedCount) : count
        }
        let others = MessageOutcome.allCases.filter { $0 != .useful && weight($0) > 0 }
        let shares = others.map(weight).apportioning(total - counts.total)
        for (outcome, count) in zip(others, shares) { counts.add(count, to: outcome) }

        // Something is left over only if no other outcome has a weight yet. It counts as being in
        // flight, as far as there are such messages.
        let leftOver = total - counts.total
        counts.add(min(leftOver, traffic.outcomes[.undelivered] * scale), to: .undelivered)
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
