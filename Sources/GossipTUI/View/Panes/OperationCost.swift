import Drawing
import Engine
import Text

/// The msgs/op of a run, once there are enough samples to show the number.
///
/// A run's statistics restart when a setting is changed, so the cost is usually that since the
/// latest change. `init(ofWhole:)` gives that of the whole run.
struct OperationCost {
    let messagesPerOperation: Double

    /// The cost is shown once this many values have settled, or clients have made this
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

        guard let mean = traffic.messagesPerOperation, run.phase == .finished || hasEnoughSamples
        else { return nil }
        messagesPerOperation = mean
    }

    /// Creates the cost of the whole run, as lessons measure it. Unlike `init(_:)`, it includes the
    /// time before the latest change of a setting. It is nil whenever `init(_:)` is.
    init?(ofWhole run: ClusterSnapshot) {
        let hasEnoughSamples = OperationCost(run) != nil
        guard hasEnoughSamples else { return nil }
        let totals = run.statistics.totals
        messagesPerOperation = Double(totals.messageCount) / Double(totals.operationCount)
    }

    /// Estimates the number of values since the latest change that have *settled*: they have
    /// reached every node, or are missing at some node and no longer spread.
    private static func settledValueCount(in run: ClusterSnapshot) -> Int {
        let completeCount = run.statistics.propagation.count

        // The missing values since the change are not counted, so take the smaller of two upper
        // bounds. The first includes older values, and the second includes those still spreading.
        let missingInWholeRun = run.missingValues.reduce(0) { sum, group in sum + group.count }
        let incompleteSinceChange = run.statistics.incompleteCount
        return completeCount + min(missingInWholeRun, incompleteSinceChange)
    }

    /// Returns the part of the cost that belongs to anti-entropy.
    func gossipCount(in run: ClusterSnapshot) -> Double {
        messagesPerOperation * run.statistics.traffic.antiEntropyShare
    }

    /// The cost as text: `27.8`, `1,944`.
    var text: String { Self.text(of: messagesPerOperation) }

    static func text(of messagesPerOperation: Double) -> String {
        messagesPerOperation < 100
            ? messagesPerOperation.withOneDecimal : messagesPerOperation.withNoDecimals
    }
}
