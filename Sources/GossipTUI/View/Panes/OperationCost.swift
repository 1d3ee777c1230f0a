import Drawing
import Engine
import Text

/// The messages between nodes per client operation (msgs/op), once there are enough samples to show
/// the number. Panes that show the cost create it, and show none while it is nil.
///
/// A run's statistics restart when a setting is changed, so the cost is usually that since the
/// latest change. `init(ofWhole:)` gives that of the whole run.
struct OperationCost {
    /// The messages per operation.
    let messagesPerOperation: Double

    /// The cost is shown once this many values have finished spreading, or clients have made this
    /// many operations, or the run has finished.
    private static let minSettledValues = 3
    private static let minOperations = 50

    /// Creates the cost of a run; nil at the start, when most messages for the first values have
    /// not been sent yet.
    init?(_ run: ClusterSnapshot) {
        let traffic = run.statistics.traffic
        let settledCount = Self.settledValueCount(in: run)
        let hasEnoughSamples =
            settledCount >= Self.minSettledValues || traffic.operationCount >= Self.minOperations

        guard let total = traffic.messagesPerOperation, run.phase == .finished || hasEnoughSamples
        else { return nil }
        self.messagesPerOperation = total
    }

    /// Creates the cost of the whole run, as lessons measure it. Unlike `init(_:)`, it includes the
    /// time before the latest change of a setting. It is nil whenever `init(_:)` is.
    init?(ofWhole run: ClusterSnapshot) {
        let hasEnoughSamples = OperationCost(run) != nil
        guard hasEnoughSamples else { return nil }
        let totals = run.statistics.totals
        messagesPerOperation = Double(totals.messageCount) / Double(totals.operationCount)
    }

    /// Returns an estimate of the number of *settled* values since the latest change: those that
    /// have reached every node, and those that are missing somewhere.
    private static func settledValueCount(in run: ClusterSnapshot) -> Int {
        let completeCount = run.statistics.propagation.count

        // A value that a live node lacks is *incomplete*. It is also *missing* if it has got stuck,
        // or if the run has ended. We want the missing values since the latest change, but have
        // only two counts that may each be too high:
        //
        //     missingInWholeRun   includes values from before the change
        //     incompleteCount     begins at the change, but includes values still on their way
        //
        // The smaller count serves as the estimate.
        let missingInWholeRun = run.missingValues.reduce(0) { sum, group in sum + group.count }
        let missingCount = min(missingInWholeRun, run.statistics.incompleteCount)
        return completeCount + missingCount
    }

    /// The total: `27.8`, `1,944`.
    var text: String {
        messagesPerOperation < 100
            ? messagesPerOperation.withOneDecimal : messagesPerOperation.whole
    }
}
