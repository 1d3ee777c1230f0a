import Drawing
import Engine
import Formats

/// Choosing the change whose *comparison* the screen shows: the latencies with and without it.
///
/// A comparison stays until the user closes it, or until the next *intervention*: a new setting, a
/// fault, or the end of a fault. That of a setting also ends when the clients' load changes. A
/// setting that was changed during a fault is compared again after that fault:
///
///     what happens                             what is compared
///     `partition`                              the partition
///     `topology heap`                          the topology
///     `heal`                                   the healing
///     the repair ends, and a new value begins  the topology again
///
/// The *repair* brings the values from before the healing to the nodes that missed them.
extension ChangeDetector {
    /// Returns the change to compare; nil if there is none, or if the user has closed it.
    ///
    /// `latest` is the change that the last intervention has made: new settings, a partition or a
    /// healing. It is nil after any other intervention, such as a crash or a restart.
    func changeToCompare(latest: LatestChange?, isMapShowingRepair: Bool) -> LatestChange? {
        // If the user has closed the latest comparison, no earlier one takes its place.
        if isClosed(latest) { return nil }

        // New settings are compared at once.
        if commandSummary.lastIntervention.kind == .settings { return latest }

        // A fault has begun or ended, which may bring back earlier settings.
        let change: LatestChange?
        if let latest {
            change = changeToCompare(
                afterPartitionOrHealing: latest, isMapShowingRepair: isMapShowingRepair)
        } else {
            change = settingsUnlessFaultBeganSince
        }
        return isClosed(change) ? nil : change
    }

    /// Returns true if the user has closed the comparison of `change`.
    private func isClosed(_ change: LatestChange?) -> Bool {
        guard let change else { return false }
        return change.id == cluster.comparisonRunner.facts.closedChange
    }

    /// The latest change of settings; nil if a fault has begun since then.
    ///
    ///     crash, new topology, restart    the topology
    ///     new topology, crash             nil: the crash has ended the comparison
    ///     new topology, crash, restart    still nil
    private var settingsUnlessFaultBeganSince: LatestChange? {
        guard commandSummary.latestSettingChange != nil, !commandSummary.hasFaultSinceSetting
        else { return nil }
        return settingsToCompare
    }

    // MARK: After a partition or a healing

    /// Returns the `latest` change or, once the repair is over, the settings that were changed
    /// during the partition.
    private func changeToCompare(
        afterPartitionOrHealing latest: LatestChange, isMapShowingRepair: Bool
    ) -> LatestChange? {
        let isRepairOver = !isMapShowingRepair && hasRecovered(after: latest)
        if isRepairOver, wasSettingChangedSincePartitionBegan, let settings = settingsToCompare {
            return settings
        }

        // Partitions and healings are compared only in the playground, for simulated nodes that
        // just spread values.
        return isPlainPlayground ? latest : nil
    }

    /// Returns true if `change` is a healing, the values from before it have stopped moving, and a
    /// new value has begun.
    private func hasRecovered(after change: LatestChange) -> Bool {
        guard let healing = change.healing,
            let valueCountAtHealing = run.latestPartition?.valueCountAtHealing
        else { return false }

        let haveOldValuesStopped = healing.incompleteOldValues.allSatisfy(\.state.hasStopped)
        let hasNewValue = snapshot.valueCount > valueCountAtHealing
        return haveOldValuesStopped && hasNewValue
    }

    /// True if the latest change of a setting came after the start of the latest partition.
    private var wasSettingChangedSincePartitionBegan: Bool {
        guard let settingChange = commandSummary.latestSettingChange,
            let partitionStart = run.latestPartition?.periodSinceCut.start
        else { return false }
        if settingChange.start > partitionStart { return true }

        // Commands share one time while the clock is paused, so their order matters too. If none
        // has started a fault since the setting, then any `partition` command came before it.
        return !commandSummary.hasFaultSinceSetting
    }
}
