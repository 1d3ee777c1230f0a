extension WatchedRun {
    /// Returns the backlog of `values`. `snapshot` must be that of this moment.
    /// O(incomplete values).
    package func backlog(of values: Range<Int>, in snapshot: ClusterSnapshot) -> Backlog {
        let measurements = cluster.measurements
        let states = snapshot.nodeStates
        let down = NodeSet(states.indices.lazy.filter { states[$0] == .down }.map(NodeID.init))

        let values = values.clamped(to: 0..<measurements.ledger.valueCount)
        var backlog = Backlog()
        for entry in snapshot.valueStates.incomplete where values.contains(entry.value.index) {
            let heldUp = measurements.deliveryLog?.heldUpNodes(
                of: measurements.ledger.spread(of: entry.value), in: entry.state, at: now)
            backlog.add(
                lackingCount: states.count - down.count - entry.holders.count,
                heldUpCount: heldUp?.subtracting(down).count ?? 0,
                hasStopped: entry.state.hasStopped || snapshot.phase == .finished)
        }
        return backlog
    }
}
