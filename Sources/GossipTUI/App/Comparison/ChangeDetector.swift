import Drawing
import Engine
import Formats

/// Finds the user's latest change in the history of a run, such as a new topology or a partition.
///
/// The screen shows the effect of that change in two ways. A *comparison* has the latencies with
/// and without the change, and `ComparisonRunner` measures it. A `Demonstration` is a value that
/// the map follows. The detector only chooses the change and the value, and returns them as its
/// `findings`. It is created anew for each update of the state, and keeps nothing.
///
/// A comparison opens with its change, and stays until the next change or fault, or until the user
/// closes it. The comparison of a setting also ends with a new load. If a setting is changed during
/// a fault, its comparison is shown again once the fault has ended and been repaired.
struct ChangeDetector {
    @Indirect private(set) var cluster: ClusterRun
    @Indirect private(set) var snapshot: ClusterSnapshot
    /// The state of the screen, for its mode, its speed and the table of topologies tried so far.
    @Indirect private(set) var state: RunState
    /// The commands up to the moment shown.
    let commands: ArraySlice<RunHistory.Entry>
    /// The latest change among those commands, and the latest change of a setting.
    let survey: CommandSurvey

    var run: WatchedRun { cluster.history.run }

    /// Reads `cluster`, whose state at the moment shown is `snapshot`. Nil if changes are not
    /// compared: in a race, and for real nodes whose values cannot be followed, either because the
    /// workload has none or because their messages do not reveal them.
    ///
    /// The table of topologies in `state` must already include those of `cluster`.
    init?(of cluster: ClusterRun, at snapshot: ClusterSnapshot, for state: RunState) {
        let isRace = !state.cluster.rivals.isEmpty
        guard !isRace, snapshot.hasSpreadingWorkload, !snapshot.hasHiddenValues else { return nil }

        self.cluster = cluster
        self.snapshot = snapshot
        self.state = state
        commands = cluster.pastCommands
        survey = CommandSurvey(
            commands, in: cluster.history.run.scenario, after: cluster.comparisons.facts.predecessor
        )
    }

    /// The change to compare, and the value for the map to follow.
    var findings: (change: LatestChange?, demonstration: Demonstration?) {
        let latest = latestChange
        let demonstration = demonstration(of: latest)
        let isBeingRepaired = demonstration?.isBeingRepaired ?? false
        let compared = changeToCompare(after: latest, isBeingRepaired: isBeingRepaired)

        // The user may have closed the comparison. Closing that of a partition (`latest`) also
        // closes that of a setting which follows the partition on the screen (`compared`).
        if let closedID = cluster.comparisons.facts.closedChange,
            closedID == compared?.id || closedID == latest?.id
        {
            return (nil, demonstration)
        }
        return (compared, demonstration)
    }

    /// The change that the latest commands have made; nil if there is nothing to compare.
    var latestChange: LatestChange? {
        switch survey.latest.subject {
        case .settings: changeOfSettings
        case .links: changeOfLinks
        case .other: nil
        }
    }

    /// Returns the change to compare, by the first rule that applies:
    ///
    /// 1. The `latest` change was a setting: that change.
    /// 2. A setting was changed during a fault, whose repair is now over: that setting.
    /// 3. This is a plain playground: the `latest` change, which is a partition or its healing.
    /// 4. Otherwise: nil.
    private func changeToCompare(after latest: LatestChange?, isBeingRepaired: Bool)
        -> LatestChange?
    {
        if survey.latest.subject == .settings { return latest }

        // The latest change is a fault, or the end of a fault.
        if !isBeingRepaired, let setting = survey.setting {
            let isSettingDue: Bool
            if let partition = latest {
                isSettingDue = wasMadeDuringCut(setting) && hasRecovered(from: partition)
            } else {
                // If no fault has begun since the setting, the latest change is the end of a fault
                // from before the setting.
                isSettingDue = !survey.hasFaultSinceSetting
            }
            if isSettingDue, let change = changeOfSettings { return change }
        }

        return isPlainPlayground ? latest : nil
    }

    /// Returns true if the latest cut had already begun when `setting` was changed.
    private func wasMadeDuringCut(_ setting: SettingChange) -> Bool {
        guard let cutTime = run.recovery?.periods.changed.start else { return false }

        // At the same instant, the order of the commands decides.
        return setting.start > cutTime || !survey.hasFaultSinceSetting
    }

    /// Returns true if `partition` has healed, its old values have stopped moving, and a new value
    /// has begun.
    private func hasRecovered(from partition: LatestChange) -> Bool {
        guard let healing = partition.healing, let valueCountAtHealing else { return false }

        let haveOldValuesStopped = healing.pending.incomplete.allSatisfy(\.state.hasStopped)
        let hasNewValue = snapshot.valueCount > valueCountAtHealing
        return haveOldValuesStopped && hasNewValue
    }

    /// The number of values that had begun when the latest partition healed; nil if it has not
    /// healed, or if there was none.
    private var valueCountAtHealing: Int? { run.recovery?.valueCount }

    /// True if the protocol does other work than spreading values, such as detecting failures or
    /// computing an average.
    var hasOtherWork: Bool {
        let hasMembership = !run.hasRealNodes && snapshot.scenario.keepsMemberLists
        return hasMembership || !snapshot.protocolState.hasValues
            || snapshot.scenario.broadcastProtocol.traits.goal != nil
    }

    /// True in the playground mode, if the nodes are simulated and only spread values. Only there
    /// is a partition compared, or a new batch interval summarized. Other clusters have a result of
    /// their own to show, which matters more.
    private var isPlainPlayground: Bool {
        guard case .playground = state.mode else { return false }
        return !run.hasRealNodes && !hasOtherWork
    }

    // MARK: Settings

    /// The latest change of settings; nil if there is none, or if it makes no difference.
    private var changeOfSettings: LatestChange? {
        guard let setting = latestSetting else { return nil }

        let difference = setting.difference(in: snapshot.scenario)
        let isUnusedTopology = difference.changesTopology && !snapshot.followsTopology
        guard !difference.isEmpty, !isUnusedTopology else { return nil }

        return LatestChange(
            id: ChangeID(start: setting.start, commandCount: setting.commands.upperBound),
            kind: kind(of: difference), difference: difference, setting: setting,
            antiEntropyStart: survey.antiEntropyStart)
    }

    /// The latest change of a setting, whether or not it makes a difference.
    private var latestSetting: SettingChange? {
        guard run.hasRealNodes else { return survey.setting }

        // A recording of real nodes has their changes, but not always the commands that made them.
        guard let recorded = run.latestSettingsChange else { return nil }
        return SettingChange(from: recorded.before.scenario, at: recorded.at)
    }

    /// Returns the kind of a change of settings, which decides what the summary beside the map
    /// explains. If several settings differ, batching comes first, and then the topology.
    private func kind(of difference: ScenarioDifference) -> LatestChange.Kind {
        if comparesBatchIntervals(difference), isPlainPlayground { return .batching }

        if difference.changesTopology,
            let topologies = state.exploration.topologies.comparison(
                with: difference.scenarios.baseline.overlay, in: snapshot)
        {
            return .topology(topologies)
        }
        return .settings
    }

    /// Returns true if the two sides spread values by the same rule, but with different batch
    /// intervals. A rule that sends only on a timer does not count.
    private func comparesBatchIntervals(_ difference: ScenarioDifference) -> Bool {
        let protocols = difference.scenarios.map(\.broadcastProtocol)
        let hasOtherInterval = protocols.differs { $0.batching.interval }
        let hasSameRule = !protocols.differs { $0.rule }
        return hasOtherInterval && hasSameRule && !protocols.changed.traits.sending.alwaysBatches
    }

    // MARK: Partitions

    /// The partition that the latest command has made or healed; nil if the cluster is neither
    /// partitioned nor healed since that command.
    private var changeOfLinks: LatestChange? {
        guard let recovery = run.recovery, let cut = run.faultLog.cuts.last else { return nil }
        let commandCount = survey.latest.commandCount
        let commandTime = commands[commandCount - 1].moment.instant

        // Without a partition, all nodes are on side 0.
        let isPartitioned = snapshot.sides.contains(1)
        // A `heal` that comes after the cut has ended is not its healing.
        let hasCutLastedUntilCommand = cut.period.end >= commandTime

        let kind: LatestChange.Kind
        let start: Instant
        if isPartitioned {
            kind = .partition
            start = cut.period.start
        } else if let valueCountAtHealing, hasCutLastedUntilCommand {
            kind = .healing(healing(recovery, valueCountAtHealing: valueCountAtHealing))
            start = cut.period.end
        } else {
            return nil
        }

        return LatestChange(
            id: ChangeID(start: start, commandCount: commandCount), kind: kind,
            difference: ScenarioDifference(
                from: recovery.periods.baseline.scenario, to: snapshot.scenario))
    }

    /// Returns the state of the repair after a partition has healed.
    private func healing(_ recovery: PartitionRecovery, valueCountAtHealing: Int)
        -> LatestChange.Healing
    {
        // The pending values began before the healing, and some node still lacks them.
        let pending = snapshot.valueStates.incomplete.prefix {
            $0.value.index < valueCountAtHealing
        }

        // The map shows the repair with one example. The candidates are the pending values and the
        // slowest value that is already repaired. Take the oldest candidate that began after the
        // cut, or else the oldest of all.
        let candidates = (pending.map(\.value) + [recovery.slowest?.value]).compactMap(\.self)
        let candidatesSinceCut = candidates.filter {
            recovery.periods.changed.values.contains($0.index)
        }
        let example = candidatesSinceCut.min() ?? candidates.min()

        let oldestPending = pending.first.flatMap { entry in
            run.spreads(of: entry.value.index..<entry.value.index + 1).first
        }
        return LatestChange.Healing(
            pending: ValueStates(Array(pending)), latestCompletion: recovery.latestCompletion,
            waitingSince: oldestPending?.acceptedAt, value: example,
            crossing: example.flatMap(run.arrivals).flatMap(cluster.crossing))
    }
}
