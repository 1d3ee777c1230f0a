/// The values of a period that have met neither a fault nor a change of settings so far.
package struct UndisturbedValues: Hashable, Sendable {
    package fileprivate(set) var count: Int
    /// The latencies of their deliveries so far.
    package fileprivate(set) var deliveries: LatencyHistogram
    /// Their deliveries that have not happened. A value can die out without any fault.
    package fileprivate(set) var backlog = Backlog()
}

extension WatchedRun {
    /// Returns the backlog of `values`, and the deliveries of the `earlier` values that a fault
    /// delays. `snapshot` must be that of this moment. O(incomplete values).
    package func backlog(
        of values: Range<Int>, andDelaysOf earlier: Range<Int> = 0..<0, in snapshot: ClusterSnapshot
    ) -> Backlog {
        let hasObstacles = snapshot.blocksDeliveries
        var backlog = Backlog()
        func add(_ value: IncompleteValue, lackingCount: Int) {
            let reachable =
                hasObstacles ? snapshot.valueStates.reachableNodes(of: value.entry) : NodeSet()
            backlog.add(
                lackingCount: lackingCount, delayedCount: value.delayedNodes.count,
                detourCount: value.delayedNodes.intersection(reachable).count,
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
        var values = UndisturbedValues(
            count: period.timely.propagation.count,
            deliveries: period.timely.deliveriesOfWholeValues)
        let latenciesByValue = cluster.measurements.undisturbedLatencies
        let recent = period.values.clamped(
            to: cluster.measurements.periods.firstValueOfSettings..<Int.max)

        for value in incompleteValues(among: recent, in: snapshot) {
            guard value.delayedNodes.isEmpty, let latencies = latenciesByValue[value.entry.value]
            else {
                continue
            }
            values.count += 1
            for latency in latencies { values.deliveries.record(latency, count: 1) }
            values.backlog.add(
                lackingCount: value.lackingCount, delayedCount: 0, detourCount: 0,
                hasStopped: value.hasStopped)
        }
        return values
    }

    private struct IncompleteValue {
        let entry: ValueStates.Entry
        /// The number of live nodes that lack the value.
        let lackingCount: Int
        /// The live nodes to which a fault delays the value.
        let delayedNodes: NodeSet
        let hasStopped: Bool
    }

    private func incompleteValues(among values: Range<Int>, in snapshot: ClusterSnapshot)
        -> [IncompleteValue]
    {
        let measurements = cluster.measurements
        let states = snapshot.nodeStates
        let down = NodeSet(states.indices.lazy.filter { states[$0] == .down }.map(NodeID.init))

        let values = values.clamped(to: 0..<measurements.ledger.valueCount)
        return snapshot.valueStates.incomplete.compactMap { entry in
            guard values.contains(entry.value.index) else { return nil }
            let heldUp = measurements.deliveryLog?.heldUpNodes(
                of: measurements.ledger.spread(of: entry.value), in: entry.state, at: now)
            return IncompleteValue(
                entry: entry, lackingCount: states.count - down.count - entry.holders.count,
                delayedNodes: heldUp?.subtracting(down) ?? NodeSet(),
                hasStopped: entry.state.hasStopped || snapshot.phase == .finished)
        }
    }
}

extension ClusterSnapshot {
    /// True if a cut, a paused node or a crashed node is in the way of values.
    package var blocksDeliveries: Bool {
        !blockedLinks.isEmpty || nodeStates.contains(.paused)
            || valueStates.incomplete.contains { $0.state == .blocked(by: .crash) }
    }
}
