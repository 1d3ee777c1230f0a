/// The values of a period that have met no fault so far.
package struct UndisturbedValues: Hashable, Sendable {
    package fileprivate(set) var count: Int
    /// The latencies of their deliveries so far.
    package fileprivate(set) var deliveries: LatencyHistogram
    /// Their deliveries that have not happened. A value can die out without any fault.
    package fileprivate(set) var backlog = Backlog()
}

extension WatchedRun {
    /// Returns the backlog of `values`. `snapshot` must be that of this moment.
    /// O(incomplete values).
    package func backlog(of values: Range<Int>, in snapshot: ClusterSnapshot) -> Backlog {
        var backlog = Backlog()
        for value in incompleteValues(among: values, in: snapshot) {
            backlog.add(
                lackingCount: value.lackingCount, heldUpCount: value.heldUpCount,
                hasStopped: value.hasStopped)
        }
        return backlog
    }

    /// Returns the values of `period` that have met no fault. `snapshot` must be that of this
    /// moment. O(deliveries of incomplete values).
    package func undisturbedValues(of period: RunPeriod, in snapshot: ClusterSnapshot)
        -> UndisturbedValues
    {
        var values = UndisturbedValues(
            count: period.timely.propagation.count,
            deliveries: period.timely.deliveriesOfWholeValues)
        let latenciesByValue = cluster.measurements.undisturbedLatencies

        for value in incompleteValues(among: period.values, in: snapshot) {
            guard value.heldUpCount == 0, let latencies = latenciesByValue[value.id] else {
                continue
            }
            values.count += 1
            for latency in latencies { values.deliveries.record(latency, count: 1) }
            values.backlog.add(
                lackingCount: value.lackingCount, heldUpCount: 0, hasStopped: value.hasStopped)
        }
        return values
    }

    private struct IncompleteValue {
        let id: ValueID
        /// The number of live nodes that lack the value, and of those to which a fault holds it up.
        let lackingCount: Int
        let heldUpCount: Int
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
                id: entry.value, lackingCount: states.count - down.count - entry.holders.count,
                heldUpCount: heldUp?.subtracting(down).count ?? 0,
                hasStopped: entry.state.hasStopped || snapshot.phase == .finished)
        }
    }
}
