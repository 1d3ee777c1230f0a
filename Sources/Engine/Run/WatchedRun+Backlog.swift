/// The *undisturbed* values of a period: those that have met neither a fault nor a change of
/// settings so far. A *period* is a part of a run that ends when the settings or the load change.
package struct UndisturbedValues: Hashable, Sendable {
    /// The number of these values, complete or not.
    package fileprivate(set) var count: Int
    /// The latencies of their deliveries so far.
    package fileprivate(set) var deliveries: LatencyHistogram
    /// Their deliveries that have not happened. A value can die out without any fault.
    package fileprivate(set) var backlog = Backlog()
}

/// The deliveries that have not happened, for the dashboard's comparisons. A *delivery* is the
/// arrival of one value at one node, and a value is *complete* once every live node holds it.
///
/// A `Backlog` groups the live nodes that lack a value as follows:
///
///     the value has stopped for good                         missing
///     no fault has delayed it on its way to the node         pending
///     a fault delays it, but leaves a way open (a detour)    pending
///     a fault delays it otherwise, or did so and has ended   blocked
extension WatchedRun {
    /// Returns the backlog of the values with the numbers `values`. `snapshot` must be that of this
    /// moment. O(incomplete values).
    ///
    /// Of the `earlier` values, only the delayed deliveries are added. For example, if a partition
    /// keeps an older value from three nodes, those three count for the time since the partition.
    package func backlog(
        of values: Range<Int>, andDelaysOf earlier: Range<Int> = 0..<0, in snapshot: ClusterSnapshot
    ) -> Backlog {
        let hasBlockingFault = snapshot.hasBlockingFault
        var backlog = Backlog()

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

    /// Returns the undisturbed values of `period`. `snapshot` must be that of this
    /// moment. O(deliveries of incomplete values).
    package func undisturbedValues(of period: RunPeriod, in snapshot: ClusterSnapshot)
        -> UndisturbedValues
    {
        // The period has already summed up the undisturbed values that are complete.
        var undisturbed = UndisturbedValues(
            count: period.timely.propagation.count,
            deliveries: period.timely.deliveriesOfUndisturbedValues)

        // An incomplete value that began under earlier settings has met their change.
        let valuesOfPresentSettings = cluster.measurements.periods.firstValueOfSettings..<Int.max
        let candidates = period.values.clamped(to: valuesOfPresentSettings)

        // This buffer has only the values that have had no late delivery so far.
        let timelyLatencies = cluster.measurements.timelyLatencyBuffer

        for value in incompleteValues(among: candidates, in: snapshot) {
            guard value.delayedNodes.isEmpty, let latencies = timelyLatencies[value.entry.value]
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

extension ClusterSnapshot {
    /// True if a cut (a fault that blocks links), a paused node or a crashed node is in the way of
    /// values. A paused node is live, so values must still reach it. A crashed node need not get
    /// any value, so a crash counts only if it blocks one.
    package var hasBlockingFault: Bool {
        !blockedLinks.isEmpty || nodeStates.contains(.paused)
            || valueStates.incomplete.contains { $0.state == .blocked(by: .crash) }
    }
}
