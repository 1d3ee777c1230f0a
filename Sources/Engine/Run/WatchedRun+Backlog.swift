/// The *undisturbed* values of a period: those that no fault has delayed so far, and that have not
/// been spreading during a change of settings. A *period* is a stretch of a run, such as the time
/// between two changes of settings. A *delivery* is the arrival of one value at one node.
package struct UndisturbedValues: Hashable, Sendable {
    /// The number of these values, complete or not.
    package fileprivate(set) var count: Int
    /// The latencies of their deliveries so far.
    package fileprivate(set) var deliveries: LatencyHistogram
    /// Their deliveries that have not happened. A value can die out without any fault.
    package fileprivate(set) var backlog = Backlog()
}

/// The *backlog*, the deliveries that have not happened, for the dashboard's comparisons. A value
/// is *complete* once every live node holds it. Until then, each live node that lacks it adds one
/// delivery to the backlog, in the first of these groups that fits:
///
///     missing   the value has stopped for good
///     pending   no fault has delayed the delivery, or the value can take a *detour* around one
///     blocked   a fault has delayed it; it stays in this group even after the fault has ended
extension WatchedRun {
    /// Returns the backlog of the values with the numbers `values`. `snapshot` must be that of this
    /// moment. O(incomplete values).
    ///
    /// The `earlier` values add only their delayed deliveries. For example, a value may have begun
    /// before a partition that now keeps it from three nodes. Those three deliveries then belong to
    /// the backlog of the period that began with the partition.
    package func backlog(
        of values: Range<Int>, andDelaysOf earlier: Range<Int> = 0..<0, in snapshot: ClusterSnapshot
    ) -> Backlog {
        let hasBlockingFault = snapshot.hasBlockingFault
        var backlog = Backlog()

        /// Returns the number of delayed nodes that the value can reach around the present faults.
        func detourCount(of value: IncompleteValue) -> Int {
            guard hasBlockingFault else { return 0 }
            let reachable = snapshot.valueStates.reachableNodes(of: value.entry)
            return value.delayedNodes.intersection(reachable).count
        }

        func add(_ value: IncompleteValue, lackingCount: Int) {
            backlog.add(
                lackingCount: lackingCount, delayedCount: value.delayedNodes.count,
                detourCount: detourCount(of: value), hasStopped: value.hasStopped)
        }

        for value in incompleteValues(among: values, in: snapshot) {
            add(value, lackingCount: value.lackingCount)
        }
        for value in incompleteValues(among: earlier, in: snapshot)
        where !value.delayedNodes.isEmpty {
            add(value, lackingCount: value.delayedNodes.count)
        }
        return backlog
    }

    /// Returns the undisturbed values of `period`. `snapshot` must be that of this moment.
    /// O(deliveries of incomplete values).
    package func undisturbedValues(of period: RunPeriod, in snapshot: ClusterSnapshot)
        -> UndisturbedValues
    {
        // Begin with the complete values, which the period has already summed up.
        var undisturbed = period.completeUndisturbedValues

        // Add the incomplete values. Those from before the latest change of settings were spreading
        // during it, so they are left out. For a period of earlier settings, that is all of them.
        let valuesOfPresentSettings = cluster.measurements.periods.firstValueOfSettings..<Int.max
        let candidates = period.values.clamped(to: valuesOfPresentSettings)
        let latenciesOfUndelayedValues = cluster.measurements.timelyLatencyBuffer

        for value in incompleteValues(among: candidates, in: snapshot) {
            // A fault must have delayed neither an outstanding delivery nor a past one.
            guard value.delayedNodes.isEmpty,
                let latencies = latenciesOfUndelayedValues[value.entry.value]
            else { continue }

            undisturbed.count += 1
            for latency in latencies { undisturbed.deliveries.record(latency, count: 1) }
            undisturbed.backlog.add(
                lackingCount: value.lackingCount, delayedCount: 0, detourCount: 0,
                hasStopped: value.hasStopped)
        }
        return undisturbed
    }

    /// A value that some live node lacks.
    private struct IncompleteValue {
        let entry: ValueStates.Entry
        /// The number of live nodes that lack the value.
        let lackingCount: Int
        /// The live nodes to which a fault delays the value.
        let delayedNodes: NodeSet
        /// True if the value will reach no further node.
        let hasStopped: Bool
    }

    private func incompleteValues(among values: Range<Int>, in snapshot: ClusterSnapshot)
        -> [IncompleteValue]
    {
        let measurements = cluster.measurements
        let nodes = snapshot.nodeStates
        let down = NodeSet(nodes.indices.lazy.filter { nodes[$0] == .down }.map(NodeID.init))
        let liveCount = nodes.count - down.count

        let values = values.clamped(to: 0..<measurements.ledger.valueCount)
        return snapshot.valueStates.incomplete.compactMap { entry in
            guard values.contains(entry.value.index) else { return nil }
            let delayedNodes = measurements.lateDeliveryLog?.faultDelayedNodes(
                of: measurements.ledger.spread(of: entry.value), in: entry.state, at: now)
            return IncompleteValue(
                entry: entry, lackingCount: liveCount - entry.holders.count,
                delayedNodes: delayedNodes?.subtracting(down) ?? NodeSet(),
                hasStopped: entry.state.hasStopped || snapshot.phase == .finished)
        }
    }
}

extension RunPeriod {
    /// The undisturbed values that every live node holds.
    fileprivate var completeUndisturbedValues: UndisturbedValues {
        // This histogram has one sample for each such value: its time to reach all live nodes.
        let timesToAllNodes = timely.propagation
        return UndisturbedValues(
            count: timesToAllNodes.count, deliveries: timely.deliveriesOfUndisturbedValues)
    }
}

extension ClusterSnapshot {
    /// True if a cut (a fault that blocks links), a paused node or a crashed node is in the way of
    /// values. A paused node is live, so values must still reach it. A crashed node need not get
    /// any value, so a crash counts only if it blocks one.
    package var hasBlockingFault: Bool {
        !blockedLinks.isEmpty || nodeStates.contains(.paused)
            || valueStates.incomplete.contains { $0.state == .blocked(by: .crash) }
    }
}
