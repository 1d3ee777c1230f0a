/// The *undisturbed* values of a period: those that have met neither a fault nor a change of
/// settings so far. A *period* is a part of a run that ends when the settings or the load change
/// (see `beginsPeriod` for the exceptions).
package struct UndisturbedValues: Hashable, Sendable {
    /// The number of these values, complete or not.
    package fileprivate(set) var count: Int
    /// The latencies of their deliveries so far.
    package fileprivate(set) var deliveries: LatencyHistogram
    /// Their deliveries that have not happened. A value can die out without any fault.
    package fileprivate(set) var backlog = Backlog()
}

/// The deliveries that are still missing, for the dashboard's comparisons. A *delivery* is the
/// arrival of one value at one node, and a `Backlog` counts the deliveries that have not happened.
/// A value is *complete* once every live node holds it.
///
/// A fault may block the normal route to a node, but leave another way open. The delivery is then
/// on a *detour*. The missing deliveries of a value nest as follows. If the value has stopped for
/// good, the backlog shows them all as never to happen instead.
///
///     lacking: the live nodes that do not hold the value
///     ├─ not delayed by any fault                          shown as under way
///     └─ delayed by a fault, which may have ended since
///        ├─ on a detour around a fault that still lasts    shown as under way
///        └─ without a detour                               shown as held up
extension WatchedRun {
    /// Returns the missing deliveries of the values with the numbers `values`. `snapshot` must be
    /// that of this moment. O(incomplete values).
    ///
    /// Of the `earlier` values, only the delayed deliveries are added. For example, a value is
    /// still spreading when a cut begins, and the cut keeps it from three nodes. The dashboard
    /// counts these three deliveries for the time since the cut, although the value is older.
    package func backlog(
        of values: Range<Int>, andDelaysOf earlier: Range<Int> = 0..<0, in snapshot: ClusterSnapshot
    ) -> Backlog {
        let hasObstacles = snapshot.hasBlockingFault
        var backlog = Backlog()

        // Adds `lackingCount` missing deliveries of `value`, which include all its delayed ones.
        func add(_ value: IncompleteValue, lackingCount: Int) {
            // A delayed delivery is on a detour if the value can reach its node despite the faults.
            // Detours are counted only while a fault is in the way. So when the faults end, a
            // delivery on a detour changes from under way to held up, until it happens.
            let reachable =
                hasObstacles ? snapshot.valueStates.reachableNodes(of: value.entry) : NodeSet()
            let detourCount = value.delayedNodes.intersection(reachable).count
            backlog.add(
                lackingCount: lackingCount, delayedCount: value.delayedNodes.count,
                detourCount: detourCount,
                hasStopped: value.hasStopped)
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

    /// Returns the undisturbed values of `period`. `snapshot` must be that of this
    /// moment. O(deliveries of incomplete values).
    package func undisturbedValues(of period: RunPeriod, in snapshot: ClusterSnapshot)
        -> UndisturbedValues
    {
        // 1. The complete values. The period has already summed up the undisturbed ones in
        //    `timely`. Its name for a complete, undisturbed value is a *whole* value.
        let completeCount = period.timely.propagation.count
        let latenciesOfComplete = period.timely.deliveriesOfTimelyValues
        var undisturbed = UndisturbedValues(count: completeCount, deliveries: latenciesOfComplete)

        // 2. The incomplete values. If the settings have changed since `period`, its incomplete
        //    values have met that change, and `candidates` is empty. A new load does not count as
        //    such a change.
        let latenciesByValue = cluster.measurements.timelyLatencyBuffer
        let valuesOfPresentSettings = cluster.measurements.periods.firstValueOfSettings..<Int.max
        let candidates = period.values.clamped(to: valuesOfPresentSettings)

        for value in incompleteValues(among: candidates, in: snapshot) {
            // Skip a value if a fault delays one of its missing deliveries, or has delayed one that
            // has since happened. In the second case, `latenciesByValue` has no entry for it.
            guard value.delayedNodes.isEmpty, let latencies = latenciesByValue[value.entry.value]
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
        let states = snapshot.nodeStates
        let down = NodeSet(states.indices.lazy.filter { states[$0] == .down }.map(NodeID.init))
        let liveCount = states.count - down.count

        let values = values.clamped(to: 0..<measurements.ledger.valueCount)
        return snapshot.valueStates.incomplete.compactMap { entry in
            guard values.contains(entry.value.index) else { return nil }
            // Despite its name, `faultDelayedNodes` returns all delayed nodes, including those on a
            // detour.
            let delayedNodes = measurements.lateDeliveryLog?.faultDelayedNodes(
                of: measurements.ledger.spread(of: entry.value), in: entry.state, at: now)
            return IncompleteValue(
                entry: entry, lackingCount: liveCount - entry.holders.count,
                delayedNodes: delayedNodes?.subtracting(down) ?? NodeSet(),
                hasStopped: entry.state.hasStopped || snapshot.phase == .finished)
        }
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
