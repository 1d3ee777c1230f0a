import Drawing
import Engine

/// Measuring one side of a comparison from a period of a run.
extension ComparedValues {
    /// Measures all values that were broadcast in one `period` of `run`, whose state is `snapshot`.
    init(allIn period: RunPeriod, of run: WatchedRun, _ snapshot: ClusterSnapshot) {
        let values = period.values.clamped(to: 0..<snapshot.valueCount)
        let origin = values.count == 1 ? run.spreads(of: values).first?.origin : nil

        self.init(
            period: period, selection: .all, valueCount: values.count, omittedCount: 0,
            origin: origin, deliveries: period.timely.deliveries,
            backlog: snapshot.backlog(of: values))
    }

    /// Measures the undisturbed values of one `period` of `run`, whose state is `snapshot`.
    init(undisturbedIn period: RunPeriod, of run: WatchedRun, _ snapshot: ClusterSnapshot) {
        let values = period.values.clamped(to: 0..<snapshot.valueCount)
        let undisturbed = run.undisturbedValues(of: period, in: snapshot)
        let origin =
            undisturbed.count == 1
            ? Self.originOfOnlyUndisturbedValue(among: values, of: period, in: run) : nil

        self.init(
            period: period, selection: .undisturbed, valueCount: undisturbed.count,
            omittedCount: values.count - undisturbed.count, origin: origin,
            deliveries: undisturbed.deliveries, backlog: undisturbed.backlog)
    }

    /// Measures all values since an `episode` of faults began, and the deliveries of earlier values
    /// that had not happened by then.
    init(since episode: FaultEpisode, in run: WatchedRun, _ snapshot: ClusterSnapshot) {
        let period = episode.periods.changed
        self.init(allIn: period, of: run, snapshot)

        let withEarlierValues = snapshot.backlog(of: 0..<snapshot.valueCount)
        includesEarlierValues = episode.includesEarlierValues || withEarlierValues != backlog
        backlog = withEarlierValues
    }

    /// Takes the paired values of one `side` of an experiment's `result`.
    ///
    /// The experiment has already left out the values that met a passing fault, such as a
    /// partition. So nothing more is omitted here.
    init(_ side: ControlledResult.SideResult, of result: ControlledResult) {
        self.init(
            period: side.period, selection: .paired, valueCount: result.values.count,
            omittedCount: 0, origin: result.origin, deliveries: side.period.deliveries,
            backlog: side.backlog)
    }

    /// Returns the origin of the only undisturbed value among the `values` of `period`; nil if it
    /// is not known.
    private static func originOfOnlyUndisturbedValue(
        among values: Range<Int>, of period: RunPeriod, in run: WatchedRun
    ) -> NodeID? {
        if values.count == 1 { return run.spreads(of: values).first?.origin }

        // The period remembers its slowest undisturbed value, which here is also the only one.
        guard let slowestUndisturbed = period.timely.slowest else { return nil }
        return run.spread(of: slowestUndisturbed.value)?.origin
    }
}

extension WatchedRun {
    /// Returns where and when `value` began, and how far it has spread; nil if no node has accepted
    /// it from a client.
    func spread(of value: ValueID) -> ValueSpread? {
        spreads(of: value.index..<value.index + 1).first
    }
}
