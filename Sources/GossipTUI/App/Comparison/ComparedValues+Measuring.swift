import Drawing
import Engine

/// Measuring one side of a comparison, which the screen shows as a histogram of latencies.
///
/// A *delivery* is the arrival of a value at a node, and is *timely* if no fault has delayed it.
/// The histogram counts timely deliveries. The *backlog* has the deliveries not yet made.
///
/// A value is *undisturbed* if a fault has delayed none of its deliveries. Suppose that a value
/// reaches three nodes in time, and a fault delays it at a fourth. A side of all values counts its
/// three timely deliveries, while a side of undisturbed values leaves out the whole value.
extension ComparedValues {
    /// Measures all values that were broadcast in one `period` of `run`, whose state is `snapshot`.
    init(allIn period: RunPeriod, of run: WatchedRun, _ snapshot: ClusterSnapshot) {
        let values = period.values.clamped(to: 0..<snapshot.valueCount)
        let origin = values.count == 1 ? run.spreads(of: values).first?.origin : nil

        self.init(
            period: period, selection: .all, valueCount: values.count, omittedCount: 0,
            origin: origin, deliveries: period.timely.deliveries,
            backlog: run.backlog(of: values, in: snapshot),
            willBacklogArrive: Self.isProtocolBuiltIn(run, snapshot),
            hasBlockingFault: snapshot.hasBlockingFault)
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
            deliveries: undisturbed.deliveries, backlog: undisturbed.backlog,
            willBacklogArrive: Self.isProtocolBuiltIn(run, snapshot), hasBlockingFault: false)
    }

    /// Measures the values since the cut that began a `partition`. The backlog includes the
    /// deliveries of earlier values that the cut delays.
    init(since partition: PartitionRecovery, in run: WatchedRun, _ snapshot: ClusterSnapshot) {
        let period = partition.periodSinceCut
        self.init(allIn: period, of: run, snapshot)

        let ownBacklog = backlog
        backlog = run.backlog(
            of: period.values, andDelaysOf: partition.valuesSpreadingAtCut, in: snapshot)
        let isEarlierValueWaiting = backlog != ownBacklog
        includesEarlierValues = partition.hasDelayedEarlierValue || isEarlierValueWaiting
    }

    /// Takes one `side` of the `result` of a controlled experiment, which has spread the same
    /// values with and without a change.
    init(_ side: ControlledResult.SideResult, of result: ControlledResult) {
        // The experiment omits values that meet a fault. Its `blocked` values have instead stalled:
        // they have not moved for a long time, and so may never arrive.
        let hasStalledValue = side.backlog.blocked.valueCount != 0
        self.init(
            period: side.period, selection: .paired, valueCount: result.values.count,
            omittedCount: 0, origin: result.origin, deliveries: side.period.deliveries,
            backlog: side.backlog, willBacklogArrive: !hasStalledValue, hasBlockingFault: false)
    }

    /// Returns true if the nodes run a built-in protocol, whose backlog is expected to arrive. The
    /// user's own code, in real nodes or a protocol file, may never send it.
    private static func isProtocolBuiltIn(_ run: WatchedRun, _ snapshot: ClusterSnapshot) -> Bool {
        !run.hasRealNodes && !snapshot.runsProtocolFile
    }

    /// Returns the origin of the only undisturbed value among the `values` of `period`; nil if it
    /// is not known.
    private static func originOfOnlyUndisturbedValue(
        among values: Range<Int>, of period: RunPeriod, in run: WatchedRun
    ) -> NodeID? {
        if values.count == 1 { return run.spreads(of: values).first?.origin }

        // The period remembers the slowest value whose deliveries were all timely. With a single
        // undisturbed value, that is the one.
        guard let slowest = period.timely.slowest else { return nil }
        return run.spread(of: slowest.value)?.origin
    }
}

extension WatchedRun {
    /// Returns where and when `value` began, and how far it has spread; nil if no node has accepted
    /// it from a client.
    func spread(of value: ValueID) -> ValueSpread? {
        spreads(of: value.index..<value.index + 1).first
    }
}
