import Drawing
import Engine
import Formats

/// Finds the user's latest change in the history of a run, such as a new topology or a partition.
///
/// The screen shows the effect of that change in two ways. A *comparison* has the latencies with
/// and without the change. A `Demonstration` is a value that the map follows. The detector chooses
/// the change and the value, and returns them as its `findings`. It is created again for each
/// update of the state.
///
/// A comparison stays until the user closes it, or until the next *intervention*: a new setting, a
/// fault, or the end of a fault. The comparison of a setting also ends when the clients' load
/// changes. A setting that was changed during a fault is compared again after that fault:
///
///     what happens                             what is compared
///     `partition`                              the partition
///     `topology heap`                          the topology
///     `heal`                                   the healing
///     the repair ends, and a new value begins  the topology again
struct ChangeDetector {
    @Indirect private(set) var cluster: ClusterRun
    @Indirect private(set) var snapshot: ClusterSnapshot
    /// The state of the screen. Its table of tried topologies must include those of `cluster`.
    @Indirect private(set) var state: RunState
    /// The commands up to the moment shown.
    let commands: ArraySlice<RunHistory.Entry>
    /// The last intervention and the latest change of a setting among those commands.
    let commandSummary: CommandSummary

    var run: WatchedRun { cluster.history.run }

    /// Reads `cluster`, whose state at the moment shown is `snapshot`. Nil if changes are not
    /// compared: in a race of several clusters, and for real nodes (programs under test) whose
    /// workload has no values, or whose messages do not reveal them.
    init?(of cluster: ClusterRun, at snapshot: ClusterSnapshot, for state: RunState) {
        let isRace = !state.cluster.rivals.isEmpty
        guard !isRace, snapshot.hasSpreadingWorkload, !snapshot.hasHiddenValues else { return nil }

        self.cluster = cluster
        self.snapshot = snapshot
        self.state = state
        commands = cluster.pastCommands

        // Some changes of settings start a new run, and so are not among its commands.
        let scenarioOfReplacedRun = cluster.comparisonRunner.facts.predecessor
        commandSummary = CommandSummary(
            commands, in: cluster.history.run.scenario, after: scenarioOfReplacedRun)
    }

    // MARK: Findings

    /// The change to compare, and the value for the map to follow.
    var findings: (change: LatestChange?, demonstration: Demonstration?) {
        let latest = latestChange
        let demonstration = demonstration(of: latest)

        // If the user has closed the latest comparison, no earlier one takes its place.
        if isClosed(latest) { return (nil, demonstration) }

        let isMapShowingRepair = demonstration?.isBeingRepaired ?? false
        let chosen = chooseComparison(latest: latest, isMapShowingRepair: isMapShowingRepair)
        return (isClosed(chosen) ? nil : chosen, demonstration)
    }

    /// The change that the last intervention has made: new settings, a partition or a healing. Nil
    /// for anything else, such as a crash or a restart.
    var latestChange: LatestChange? {
        let intervention = commandSummary.lastIntervention
        switch intervention.kind {
        case .settings: return settingsToCompare
        case .cutOrHealing: return partitionOrHealing(madeBy: intervention)
        case .otherFault: return nil
        }
    }

    /// Returns the change to compare. That is usually the `latest`, but the end of a fault brings
    /// back the settings that were changed during it.
    private func chooseComparison(latest: LatestChange?, isMapShowingRepair: Bool) -> LatestChange?
    {
        switch commandSummary.lastIntervention.kind {
        case .settings:
            return latest
        case .otherFault:
            return settingsUnlessFaultBeganSince
        case .cutOrHealing:
            // Links that are cut or healed without a partition count like any other fault.
            guard let partitionOrHealing = latest else { return settingsUnlessFaultBeganSince }

            // A healing stays for as long as the map shows its repair.
            if !isMapShowingRepair, let settings = settingsToResume(after: partitionOrHealing) {
                return settings
            }
            return isPlainPlayground ? partitionOrHealing : nil
        }
    }

    /// Returns true if the user has closed the comparison of `change`.
    private func isClosed(_ change: LatestChange?) -> Bool {
        guard let change else { return false }
        return change.id == cluster.comparisonRunner.facts.closedChange
    }

    // MARK: Settings that were changed during a fault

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

    /// Returns the settings that were changed during the partition; nil if there are none. Also nil
    /// until it has healed, the values from before have stopped moving, and a new value has begun.
    private func settingsToResume(after partitionOrHealing: LatestChange) -> LatestChange? {
        guard wasSettingChangedDuringPartition, let healing = partitionOrHealing.healing,
            let valueCountAtHealing = run.latestPartition?.valueCountAtHealing
        else { return nil }

        let haveOldValuesStopped = healing.incompleteOldValues.allSatisfy(\.state.hasStopped)
        let hasNewValue = snapshot.valueCount > valueCountAtHealing
        return haveOldValuesStopped && hasNewValue ? settingsToCompare : nil
    }

    /// True if the latest partition had already begun at the latest change of a setting.
    private var wasSettingChangedDuringPartition: Bool {
        guard let settingChange = commandSummary.latestSettingChange,
            let partitionStart = run.latestPartition?.periodSinceCut.start
        else { return false }

        // The times alone cannot tell, because commands share one time while the clock is paused.
        let isLaterInTime = settingChange.start > partitionStart
        let isLaterInCommandOrder = !commandSummary.hasFaultSinceSetting
        return isLaterInTime || isLaterInCommandOrder
    }

    // MARK: The kind of cluster

    /// True if the protocol does other work than spreading values, such as detecting failures or
    /// computing an average.
    var doesMoreThanSpreadValues: Bool {
        let hasMembership = !run.hasRealNodes && snapshot.scenario.usesMemberlist
        return hasMembership || !snapshot.protocolState.hasValues
            || snapshot.scenario.broadcastProtocol.traits.goal != nil
    }

    /// True in the playground mode, if the nodes are simulated and only spread values. Only there
    /// is a partition compared, or a new batch interval summarized. Other clusters have a result of
    /// their own to show, which matters more.
    var isPlainPlayground: Bool {
        guard case .playground = state.mode else { return false }
        return !run.hasRealNodes && !doesMoreThanSpreadValues
    }
}
