/// The *backlog*: the deliveries that have not happened, for the dashboard's comparisons. A
/// *delivery* is the arrival of one value at one live node, and a value is *incomplete* while some
/// live node lacks it.
///
/// For each incomplete value, this file counts three sets of nodes, each a subset of the one above:
///
///     lackingCount   the live nodes that lack the value
///     delayedCount   those to which a fault delays it, or has delayed it
///     detourCount    those that it can reach by going around a present fault
extension WatchedRun {
    /// Returns the backlog of the values with the numbers `values`. `snapshot` must be that of this
    /// moment. O(incomplete values).
    ///
    /// The `earlier` values add only their delayed deliveries. For example, let `values` be those
    /// since a partition began. If the partition keeps an earlier value from three nodes, the
    /// backlog includes those three deliveries too.
    package func backlog(
        of values: Range<Int>, andDelaysOf earlier: Range<Int> = 0..<0, in snapshot: ClusterSnapshot
    ) -> Backlog {
        let hasBlockingFault = snapshot.hasBlockingFault
        var backlog = Backlog()

        func detourCount(of value: IncompleteValue) -> Int {
            // Once the faults have ended, there is nothing to go around.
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
            // Only the delayed nodes count as lacking an earlier value.
            add(value, lackingCount: value.delayedNodes.count)
        }
        return backlog
    }

    /// A value that some live node lacks.
    struct IncompleteValue {
        /// The snapshot's record of the value, with its holders and its state.
        let entry: ValueStates.Entry
        /// The number of live nodes that lack the value.
        let lackingCount: Int
        /// The live nodes to which a fault delays the value, or has delayed it.
        let delayedNodes: NodeSet
        /// True if the value will reach no further node.
        let hasStopped: Bool
    }

    /// Returns the incomplete values whose numbers are in `values`.
    func incompleteValues(among values: Range<Int>, in snapshot: ClusterSnapshot)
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
    /// True if a fault is in the way of values: a blocked link, a paused node or a crashed node.
    ///
    /// A paused node always counts, because it is live and values must still reach it. A crashed
    /// node needs no values, so it counts only if it keeps one from other nodes.
    package var hasBlockingFault: Bool {
        !blockedLinks.isEmpty || nodeStates.contains(.paused)
            || valueStates.incomplete.contains { $0.state == .blocked(by: .crash) }
    }
}
