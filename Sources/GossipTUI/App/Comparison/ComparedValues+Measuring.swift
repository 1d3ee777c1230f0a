import Drawing
import Engine

/// Measuring one side of a comparison, which the screen shows as a histogram of latencies.
///
/// A *period* is a part of a run, with the values that were broadcast in it. A *delivery* is the
/// arrival of a value at one node. The *backlog* counts the deliveries that have not happened.
///
/// A delivery is *late* if a fault has held it up, and *timely* otherwise. A side's `deliveries`
/// are timely ones. The late ones are counted apart, in its `period`.
///
/// A value is *undisturbed* if no fault has held it up at any node. Suppose that a value reaches
/// three nodes in time, and a fourth node late. The selection `all` takes its three timely
/// deliveries. The selection `undisturbed` leaves out the whole value.
extension ComparedValues {
    /// Measures a `selection` of the values of a `period` of `run`, whose state is `snapshot`:
    /// either `all` of them, or the `undisturbed` ones.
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

            // This includes the timely deliveries of values that were late at other nodes.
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

        // A cut, a pause or a crash may be in the way of the backlog right now. That cannot concern
        // the undisturbed values, which by definition no fault has held up.
        let isBacklogBlocked = selection == .all && snapshot.hasBlockingFault

        self.init(
            period: period, selection: selection, valueCount: valueCount,
            omittedCount: values.count - valueCount, origin: origin, deliveries: deliveries,
            backlog: backlog, isForeseeable: isBacklogForeseeable,
            isBlocked: isBacklogBlocked)
    }

    /// Returns the origin of the only selected value among the `values` of `period`; nil if it is
    /// not known.
    private static func originOfSingleValue(
        among values: Range<Int>, of period: RunPeriod, in run: WatchedRun
    ) -> NodeID? {
        if values.count == 1 { return run.spreads(of: values).first?.origin }

        // Of several values, just one is selected, so it is the only undisturbed one. The period
        // does not list its undisturbed values, but it records the slowest of those that have
        // reached all nodes. With a single candidate, that is the value in question.
        let slowestUndisturbed = period.timely.slowest
        guard let index = slowestUndisturbed?.value.index else { return nil }
        return run.spreads(of: index..<index + 1).first?.origin
    }

    /// Measures the values since the cut that began a `partition`, and what the cut has held up of
    /// earlier values.
    init(since partition: PartitionRecovery, in run: WatchedRun, _ snapshot: ClusterSnapshot) {
        let period = partition.periodSinceCut
        self.init(.all, of: period, in: run, snapshot)

        // The caught values began before the cut, but may still have been spreading at its start.
        // Add those of their deliveries that the cut delays.
        let ownBacklog = backlog
        backlog = run.backlog(
            of: period.values, andDelaysOf: partition.valuesSpreadingAtCut, in: snapshot)
        let isCaughtValueWaiting = backlog != ownBacklog
        includesEarlierValues = partition.hasDelayedEarlierValue || isCaughtValueWaiting
    }

    /// Takes one `side` of the `result` of a controlled experiment, which has spread the same
    /// values with and without a change. The experiment leaves out the values that meet a fault, so
    /// there are no late deliveries to set apart.
    init(_ side: ControlledResult.SideResult, of result: ControlledResult) {
        // Here, `blocked.values` does not concern faults. It counts the *stalled* values, which have
        // long made no progress. Their remaining deliveries may never happen.
        let hasStalledValue = side.backlog.blocked.values != 0
        self.init(
            period: side.period, selection: .paired, valueCount: result.values.count,
            omittedCount: 0, origin: result.origin, deliveries: side.period.deliveries,
            backlog: side.backlog, isForeseeable: !hasStalledValue, isBlocked: false)
    }
}
