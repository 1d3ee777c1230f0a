import Drawing
import Engine

extension ComparedValues {
    /// Measures a `selection` of the values of a `period` of `run`, whose state is `snapshot`.
    init(
        _ selection: Selection, of period: RunPeriod, in run: WatchedRun,
        _ snapshot: ClusterSnapshot
    ) {
        let values = period.values.clamped(to: 0..<snapshot.valueCount)
        let undisturbed = selection == .all ? nil : run.undisturbedValues(of: period, in: snapshot)
        let valueCount = undisturbed?.count ?? values.count
        // If the selection has left others out, the only value is known once it is complete.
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
