import Drawing
import Engine
import Formats

/// Finds the user's latest change in the history of a run, such as a new topology or a partition.
///
/// The screen shows the effect of that change in two ways. A *comparison* has the latencies with
/// and without the change, and `ComparisonRunner` measures it. A `Demonstration` is a value that
/// the map follows. The detector only chooses the change and the value, and returns them as its
/// `findings`. It is created again for each update of the state, and keeps nothing.
///
/// A comparison opens with its change, and stays until the user closes it, or until the next
/// *intervention*: a new setting, a fault, or the end of a fault. The comparison of a setting also
/// ends with a new load.
///
/// There is one exception. A setting that was changed during a fault is compared again after the
/// command that ends a fault. After a healing, it first waits for the repair. In the playground:
///
///     what happens                             what is compared
///     `partition`                              the partition
///     `topology heap`                          the topology
///     `heal`                                   the healing
///     the repair ends, and a new value begins  the topology again
///
/// This file chooses among the changes. `ChangeDetector+Settings.swift` and
/// `ChangeDetector+Partition.swift` describe each kind.
struct ChangeDetector {
    @Indirect private(set) var cluster: ClusterRun
    @Indirect private(set) var snapshot: ClusterSnapshot
    /// The state of the screen. The extensions read its speed, and its table of the topologies
    /// tried so far, which must already include those of `cluster`.
    @Indirect private(set) var state: RunState
    /// The commands up to the moment shown.
    let commands: ArraySlice<RunHistory.Entry>
    /// A summary of those commands: the user's last intervention (a new setting, a fault, or the
    /// end of a fault), and the latest change of a setting, which faults may have followed.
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

        // Some settings can only be changed by starting a new run, which replaces the old one.
        // `comparisonRunner.facts` has what the commands cannot tell, such as that old scenario.
        let scenarioOfReplacedRun = cluster.comparisonRunner.facts.predecessor
        commandSummary = CommandSummary(
            commands, in: cluster.history.run.scenario, after: scenarioOfReplacedRun)
    }

    // MARK: Findings

    /// The change to compare, and the value for the map to follow.
    ///
    ///     last intervention        its kind       the change to compare
    ///     a setting                .settings      that setting
    ///     a partition              .cutOrHealing  that partition
    ///     a healing                .cutOrHealing  it, then a setting made during the partition
    ///     another fault            .otherFault    none
    ///     the end of such a fault  .otherFault    the latest setting, if no fault has begun since
    ///
    /// After a fault or its end, `comparedAfterFault` decides whether a setting is compared.
    ///
    /// A partition or a healing is compared only if `isPlainPlayground`. A comparison that the user
    /// has closed is not shown again.
    var findings: (change: LatestChange?, demonstration: Demonstration?) {
        let change = latestChange
        let demonstration = demonstration(of: change)

        switch commandSummary.lastIntervention.kind {
        case .settings:
            return (isClosed(change) ? nil : change, demonstration)

        case .cutOrHealing, .otherFault:
            // Here `change` is a partition, a healing, or nil for any other fault. If the user has
            // closed its comparison, no setting takes its place.
            if isClosed(change) { return (nil, demonstration) }

            // `shown` may be an earlier setting, whose comparison the user may have closed too.
            let shown = comparedAfterFault(
                partition: change, isBeingRepaired: demonstration?.isBeingRepaired ?? false)
            return (isClosed(shown) ? nil : shown, demonstration)
        }
    }

    /// The change that the last intervention has made; nil if there is nothing to compare.
    var latestChange: LatestChange? {
        let intervention = commandSummary.lastIntervention
        switch intervention.kind {
        case .settings: return changeOfSettings
        case .cutOrHealing: return partitionOrHealing(madeBy: intervention)
        case .otherFault: return nil
        }
    }

    /// Returns true if the user has closed the comparison of `change`.
    private func isClosed(_ change: LatestChange?) -> Bool {
        guard let change else { return false }
        return change.id == cluster.comparisonRunner.facts.closedChange
    }

    // MARK: After a fault

    /// Returns the change to compare when the last intervention has begun or ended a fault. That is
    /// the latest setting if its comparison should come back, and otherwise `partition`.
    ///
    /// Here and below, `partition` is `latestChange`, the intervention's own change. Of all faults
    /// only a partition has such a change, both when it begins and when it heals. For other faults,
    /// `partition` is nil.
    private func comparedAfterFault(partition: LatestChange?, isBeingRepaired: Bool)
        -> LatestChange?
    {
        if !isBeingRepaired, hasSettingOutlastedFault(partition: partition),
            let setting = changeOfSettings
        {
            return setting
        }
        return isPlainPlayground ? partition : nil
    }

    /// Returns true if the comparison of the latest setting should come back. Call this only if the
    /// last intervention has begun or ended a fault.
    private func hasSettingOutlastedFault(partition: LatestChange?) -> Bool {
        guard let setting = commandSummary.latestSettingChange else { return false }

        // A partition has a comparison of its own, so the setting waits until the repair is over.
        if let partition { return wasMadeDuringCut(setting) && hasRecovered(from: partition) }

        // Other faults have no comparison to wait for. The last intervention came after the
        // setting, and has either begun or ended a fault. So if no fault has begun since the
        // setting, it has ended one. Other faults may still be active; that does not matter.
        //
        //     crash, new topology, restart    true: no fault has begun since the setting
        //     new topology, crash, restart    false: the crash has ended the comparison
        return !commandSummary.hasFaultSinceSetting
    }

    /// Returns true if the latest partition had already begun when `setting` was changed.
    private func wasMadeDuringCut(_ setting: SettingChange) -> Bool {
        guard let cutStart = run.latestPartition?.periodSinceCut.start else { return false }
        // The setting has the later time, so the cut came first, whatever faults have followed.
        if setting.start > cutStart { return true }

        // The setting has an earlier time than the cut, or the same time because the clock was
        // paused. In both cases the order of the commands decides. A command that made the cut
        // after the setting counts as a fault since the setting, and so gives false.
        return !commandSummary.hasFaultSinceSetting
    }

    /// Returns true if `partition` has healed, the values from before the healing have stopped
    /// moving, and a new value has begun.
    private func hasRecovered(from partition: LatestChange) -> Bool {
        guard let healing = partition.healing,
            let valueCountAtHealing = run.latestPartition?.valueCountAtHealing
        else { return false }

        let haveOldValuesStopped = healing.unrepairedValues.incomplete.allSatisfy(
            \.state.hasStopped)
        let hasNewValue = snapshot.valueCount > valueCountAtHealing
        return haveOldValuesStopped && hasNewValue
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
