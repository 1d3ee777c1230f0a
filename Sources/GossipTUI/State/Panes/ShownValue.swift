import Drawing
import Engine

/// The progress of the value on the map, in the forms that the panes need.
///
/// The map shows a single value, because several values would blur together. Three values occur in
/// this type, and they are often the same:
///
/// - The *shown* value is on the map. The dashboard chooses it, unless the user has *selected* one.
/// - The `finishedValue` has reached every node. While the shown value is still spreading, panes
///   that need a result use this earlier value.
/// - The `explainedValue` is in the path pane, which shows the hops to the value's last node.
struct ShownValue {
    let cluster: ClusterState
    let selection: Selection

    var snapshot: ClusterSnapshot { cluster.snapshot }
    var value: ValueID? { selection.value }
    var isSelectedByUser: Bool { selection.followedValue != nil }

    /// The time of the last change of topology, protocol, network or rate.
    var lastSettingsChange: Instant { snapshot.statistics.since }

    /// Returns the spread of the shown value in a cluster; nil if there is no such value. A
    /// selected value that no node has accepted has no holders.
    func spread(in clusterSnapshot: ClusterSnapshot) -> ValueSpread? {
        if let spread = clusterSnapshot.spread(of: value) { return spread }
        guard isSelectedByUser, let value else { return nil }
        return ValueSpread(
            value: value, origin: selection.node, acceptedAt: clusterSnapshot.now,
            holders: NodeSet())
    }

    // MARK: The values for results

    /// The shown value if it has reached every node, or else an earlier value that stands in for
    /// it; nil if there is neither. Recent values from earlier settings count only if selected.
    var finishedValue: ValueID? {
        guard let value else { return nil }

        // Stand-ins come from the snapshot's short list of the newest values.
        let isListed = snapshot.recentValues.contains { $0.value == value }
        if isListed { return latestFinishedValue(upTo: value) }

        // The shown value is too old for that list, or no node has accepted it yet. It then gets no
        // stand-in, and counts only if it has itself reached every node.
        let holderCount = snapshot.spread(of: value)?.holderCount ?? 0
        return holderCount >= snapshot.liveCount ? value : nil
    }

    /// Chooses the newest of the recent values up to `shown` that has reached every node.
    ///
    /// The choice skips values that began under earlier settings: after a change from the grid to
    /// the heap, their results would be those of the grid. A value that the user has selected
    /// counts even if it began earlier.
    private func latestFinishedValue(upTo shown: ValueID) -> ValueID? {
        let liveCount = snapshot.liveCount
        let latest = snapshot.recentValues.last { spread in
            guard spread.value <= shown, spread.holderCount >= liveCount else { return false }
            let isUsersSelection = isSelectedByUser && spread.value == shown
            return isUsersSelection || spread.acceptedAt >= lastSettingsChange
        }
        return latest?.value
    }

    /// The value that the path pane explains; nil if there is none to explain yet.
    ///
    /// It is the `finishedValue` if the user has selected a value, or if values come one at a time.
    /// It is the slowest value under load, where many values overlap, and whenever there is no
    /// `finishedValue`, as when playback is too fast for the map to show a value.
    var explainedValue: ValueID? {
        let followsSingleValues = isSelectedByUser || !snapshot.scenario.workload.mayOverlapValues
        if followsSingleValues, let finishedValue { return finishedValue }
        return slowestValue
    }

    /// The value that has taken longest since the last change of settings, whether or not it has
    /// reached every node; nil if there is none, or if it is too early to tell.
    private var slowestValue: ValueID? {
        let statistics = snapshot.statistics
        guard let slowest = statistics.slowestValue else { return nil }
        let hasAnyValueReachedAllNodes = statistics.propagation.count > 0
        if hasAnyValueReachedAllNodes { return slowest }

        // Until some value has reached all nodes, `slowest` is merely the oldest value. It is worth
        // explaining only if it has got stuck.
        let isStillSpreading = snapshot.valueStates.state(of: slowest).isUnderWay
        return isStillSpreading ? nil : slowest
    }
}
