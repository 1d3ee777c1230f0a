extension ClusterSnapshot {
    /// Returns the deliveries that have not happened, of the values with the numbers `values`.
    /// O(incomplete values).
    package func backlog(of values: Range<Int>) -> Backlog {
        let liveCount = nodeStates.count { $0 != .down }
        var backlog = Backlog()
        for entry in valueStates.incomplete where values.contains(entry.value.index) {
            backlog.add(entry, liveCount: liveCount, isRunOver: phase == .finished)
        }
        return backlog
    }

    /// True if a fault is in the way of values: a blocked link, a paused node or a crashed node.
    ///
    /// A paused node always counts, because it is live and values must still reach it. A crashed
    /// node needs no values, so it counts only if it keeps one from other nodes.
    package var hasBlockingFault: Bool {
        !blockedLinks.isEmpty || nodeStates.contains(.paused)
            || valueStates.incomplete.contains { $0.state == .blocked(by: .crash) }
    }
}
