import Drawing
import Engine

/// Measuring one side of a comparison, which the screen shows as a histogram of latencies.
///
/// A *period* is a part of a run, with the values that were broadcast in it. The *backlog* counts
/// their deliveries that are still under way, that a fault has held up, or that are lost.
/// A delivery is *timely*, and a value *undisturbed*, if no fault has held it up.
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
            // A side's `deliveries` are the timely ones. The period counts the late ones apart.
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

        // Real nodes and protocol files do not tell what they will send next, so their backlog may
        // never arrive.
        let isForeseeable = !run.hasRealNodes && !snapshot.runsProtocolFile

        self.init(
            period: period, selection: selection, valueCount: valueCount,
            omittedCount: values.count - valueCount, origin: origin, deliveries: deliveries,
            backlog: backlog, isForeseeable: isForeseeable,
            isBlocked: selection == .all && snapshot.blocksDeliveries)
    }

    /// Returns the origin of the only selected value among the `values` of `period`; nil if it is
    /// not known.
    private static func originOfSingleValue(
        among values: Range<Int>, of period: RunPeriod, in run: WatchedRun
    ) -> NodeID? {
        if values.count == 1 { return run.spreads(of: values).first?.origin }

        // The selected value is the only undisturbed one. The period does not list such values, but
        // it records the slowest complete one, which can only be this value.
        guard let index = period.timely.slowest?.value.index else { return nil }
        return run.spreads(of: index..<index + 1).first?.origin
    }

    /// Measures the values since a cut, and what the cut has held up of earlier values.
    init(since recovery: PartitionRecovery, in run: WatchedRun, _ snapshot: ClusterSnapshot) {
        let period = recovery.periods.changed
        self.init(.all, of: period, in: run, snapshot)

        // The caught values began before the cut, but may still have been spreading at its start.
        // Add those of their deliveries that the cut delays.
        let ownBacklog = backlog
        backlog = run.backlog(of: period.values, andDelaysOf: recovery.caughtValues, in: snapshot)
        let isCaughtValueWaiting = backlog != ownBacklog
        includesEarlierValues = recovery.hasLateCaughtValue || isCaughtValueWaiting
    }

    /// Takes one `side` of the `result` of a controlled experiment, which has spread the same
    /// values with and without a change.
    init(_ side: ControlledResult.Figures, of result: ControlledResult) {
        // The backlog may never arrive once a value is held up.
        let hasStalledValue = side.backlog.heldUp.values != 0
        self.init(
            period: side.period, selection: .paired, valueCount: result.values.count,
            omittedCount: 0, origin: result.origin, deliveries: side.period.deliveries,
            backlog: side.backlog, isForeseeable: !hasStalledValue, isBlocked: false)
    }
}
