import Drawing
import Engine

/// Measuring one side of a comparison, which the screen shows as a histogram of latencies.
///
/// The histogram counts *deliveries*: the arrivals of a value at a node. It leaves out those that a
/// fault has delayed. The *backlog* counts the deliveries that have not happened yet.
extension ComparedValues {
    /// Measures the values that were broadcast in one `period` of `run`, whose state is `snapshot`.
    ///
    /// Suppose that a value reaches three nodes in time, and a fault delays it at a fourth. The
    /// `selection` `.all` counts its three timely deliveries. `.undisturbed` leaves out the whole
    /// value.
    init(
        _ selection: Selection, of period: RunPeriod, in run: WatchedRun,
        _ snapshot: ClusterSnapshot
    ) {
        let values = period.values.clamped(to: 0..<snapshot.valueCount)

        let valueCount: Int
        let deliveries: LatencyHistogram
        let backlog: Backlog
        if selection == .all {
            valueCount = values.count
            deliveries = period.timely.deliveries
            backlog = run.backlog(of: values, in: snapshot)
        } else {
            let undisturbed = run.undisturbedValues(of: period, in: snapshot)
            valueCount = undisturbed.count
            deliveries = undisturbed.deliveries
            backlog = undisturbed.backlog
        }

        let origin =
            valueCount == 1 ? Self.originOfSingleValue(among: values, of: period, in: run) : nil

        // For a built-in protocol, the screen can say that the backlog is still to come. It cannot
        // for the user's own code, in real nodes or a protocol file, which may never send it.
        let isBacklogForeseeable = !run.hasRealNodes && !snapshot.runsProtocolFile

        // A cut, a pause or a crash may be blocking the backlog, unless its values are undisturbed.
        let isBacklogBlocked = selection == .all && snapshot.hasBlockingFault

        self.init(
            period: period, selection: selection, valueCount: valueCount,
            omittedCount: values.count - valueCount, origin: origin, deliveries: deliveries,
            backlog: backlog, willBacklogArrive: isBacklogForeseeable,
            hasBlockingFault: isBacklogBlocked)
    }

    /// Returns the origin of the only selected value among the `values` of `period`; nil if it is
    /// not known.
    private static func originOfSingleValue(
        among values: Range<Int>, of period: RunPeriod, in run: WatchedRun
    ) -> NodeID? {
        if values.count == 1 { return run.spreads(of: values).first?.origin }

        // The selected value is the only undisturbed one, and therefore also the slowest of them.
        let slowestUndisturbed = period.timely.slowest
        guard let index = slowestUndisturbed?.value.index else { return nil }
        return run.spreads(of: index..<index + 1).first?.origin
    }

    /// Measures the values since the cut that began a `partition`. The backlog includes the
    /// deliveries of earlier values that the cut delays.
    init(since partition: PartitionRecovery, in run: WatchedRun, _ snapshot: ClusterSnapshot) {
        let period = partition.periodSinceCut
        self.init(.all, of: period, in: run, snapshot)

        let ownBacklog = backlog
        backlog = run.backlog(
            of: period.values, andDelaysOf: partition.valuesSpreadingAtCut, in: snapshot)
        let isEarlierValueWaiting = backlog != ownBacklog
        includesEarlierValues = partition.hasDelayedEarlierValue || isEarlierValueWaiting
    }

    /// Takes one `side` of the `result` of a controlled experiment, which has spread the same
    /// values with and without a change.
    init(_ side: ControlledResult.SideResult, of result: ControlledResult) {
        // In an experiment, a value counts as blocked once it has long made no progress.
        let hasBlockedValue = side.backlog.blocked.valueCount != 0
        self.init(
            period: side.period, selection: .paired, valueCount: result.values.count,
            omittedCount: 0, origin: result.origin, deliveries: side.period.deliveries,
            backlog: side.backlog, willBacklogArrive: !hasBlockedValue, hasBlockingFault: false)
    }
}
