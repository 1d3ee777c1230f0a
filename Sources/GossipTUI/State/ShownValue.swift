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
/// - The `explainedValue` is the value whose hops to its last node are listed.
struct ShownValue {
    let cluster: ClusterState
    let selection: Selection

    var snapshot: ClusterSnapshot { cluster.snapshot }
    /// The shown value; nil if there is none.
    var value: ValueID? { selection.value }
    /// The value that the user has selected; nil if the dashboard chooses the shown value.
    private var selectedValue: ValueID? { selection.followedValue }
    var isSelectedByUser: Bool { selectedValue != nil }

    /// The time of the last change of topology, protocol, network or rate.
    var lastSettingsChange: Instant { snapshot.statistics.since }

    /// Returns the spread of the shown value in a cluster; nil if there is no such value. A
    /// selected value that no node has accepted has no holders.
    func spread(in cluster: ClusterSnapshot) -> ValueSpread? {
        if let spread = cluster.spread(of: value) { return spread }
        guard let selectedValue else { return nil }
        return ValueSpread(
            value: selectedValue, origin: selection.node, acceptedAt: cluster.now,
            holders: NodeSet())
    }

    // MARK: The values for results

    /// The shown value if it has reached every node, or else the latest such value before it; nil
    /// if there is none. Recent values from before `lastSettingsChange` count only if selected.
    var finishedValue: ValueID? {
        guard let value else { return nil }
        let liveCount = snapshot.liveCount

        // The snapshot lists only the newest values, so only these have predecessors to search.
        let isRecent = snapshot.recentValues.contains { $0.value == value }
        if isRecent {
            let latestFinished = snapshot.recentValues.last { spread in
                spread.value <= value && spread.holderCount >= liveCount && !isOutdated(spread)
            }
            return latestFinished?.value
        }

        let holderCount = snapshot.spread(of: value)?.holderCount ?? 0
        return holderCount >= liveCount ? value : nil
    }

    /// Returns true if a value began under earlier settings, unless the user has selected it.
    private func isOutdated(_ spread: ValueSpread) -> Bool {
        spread.value != selectedValue && spread.acceptedAt < lastSettingsChange
    }

    /// The value whose hops to its last node are listed; nil while the first value is spreading.
    ///
    /// It is the `finishedValue` if the user has selected a value, or if values come one at a time.
    /// Under load, where many values overlap, or without a finished value, it is the slowest value.
    var explainedValue: ValueID? {
        let followsSingleValues = isSelectedByUser || !snapshot.scenario.workload.isUnderLoad
        if followsSingleValues, let finishedValue { return finishedValue }

        let statistics = snapshot.statistics
        guard let slowest = statistics.slowestValue else { return nil }
        let hasMeasuredLatency = statistics.propagation.count > 0
        if hasMeasuredLatency { return slowest }
        return snapshot.valueStates.state(of: slowest).isUnderWay ? nil : slowest
    }
}
