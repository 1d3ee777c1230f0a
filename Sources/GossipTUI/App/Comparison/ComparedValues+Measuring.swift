import Drawing
import Engine

/// Measuring one side of a comparison, which the screen shows as a histogram of latencies.
///
/// A *period* is a part of a run, with the values that were broadcast in it. The *backlog* counts
/// their deliveries that are still under way, that a fault has held up, or that are lost.
extension ComparedValues {
    /// Measures a `selection` of the values of a `period` of `run`, whose state is `snapshot`.
    init(
        _ selection: Selection, of period: RunPeriod, in run: WatchedRun,
        _ snapshot: ClusterSnapshot
    ) {
        let values = period.values.clamped(to: 0..<snapshot.valueCount)
        // Nil if all values are selected, including those that have met a fault.
        let undisturbed = selection == .all ? nil : run.undisturbedValues(of: period, in: snapshot)
        let valueCount = undisturbed?.count ?? values.count

        // The origin is reported only for a single value. If the selection has left others out,
        // that value is known once it is complete, because it is then the slowest timely value.
        let onlyValue = values.count == 1 ? values.first : period.timely.slowest?.value.index
        let origin = onlyValue.flatMap { run.spreads(of: $0..<$0 + 1).first?.origin }

        self.init(
            period: period, selection: selection, valueCount: valueCount,
            omittedCount: values.count - valueCount,
            origin: valueCount == 1 ? origin : nil,
            deliveries: undisturbed?.deliveries ?? period.timely.deliveries,
            backlog: undisturbed?.backlog ?? run.backlog(of: values, in: snapshot),
            isForeseeable: !run.hasRealNodes && !snapshot.runsProtocolFile,
            isBlocked: selection == .all && snapshot.blocksDeliveries)
    }

    /// Measures the values since a cut, and what the cut has held up of earlier values.
    init(since recovery: PartitionRecovery, in run: WatchedRun, _ snapshot: ClusterSnapshot) {
        let period = recovery.periods.changed
        self.init(.all, of: period, in: run, snapshot)

        // The caught values began before the cut, but may still have been spreading at its start.
        let ownBacklog = backlog
        backlog = run.backlog(of: period.values, andDelaysOf: recovery.caughtValues, in: snapshot)
        includesEarlierValues = recovery.hasLateCaughtValue || backlog != ownBacklog
    }

    /// Takes one `side` of the `result` of a controlled experiment.
    init(_ side: ControlledResult.Figures, of result: ControlledResult) {
        self.init(
            period: side.period, selection: .paired, valueCount: result.values.count,
            omittedCount: 0, origin: result.origin, deliveries: side.period.deliveries,
            backlog: side.backlog, isForeseeable: side.backlog.heldUp.values == 0, isBlocked: false)
    }
}
