import Drawing
import Engine
import Formats

/// Derives the `LatestChange` from the history of a run. It is the only place that decides what the
/// last key did, and it measures nothing.
///
/// A comparison opens with its change, and stays until the next change or fault, or until the user
/// closes it. The comparison of a setting also ends with a new load. A setting that was changed
/// during a fault is compared after the repair.
///
/// A detector is created anew for each update of the state, and keeps nothing:
///
///     commands -> survey -> latestChange -> findings: the change for `ComparisonRunner`, and the
///                                           `Demonstration`, the value that the map follows
struct ChangeDetector {
    @Indirect private(set) var cluster: ClusterRun
    @Indirect private(set) var snapshot: ClusterSnapshot
    /// The mode, the speed and the topologies that the user has tried.
    @Indirect private(set) var state: RunState
    /// The commands up to the moment shown.
    let commands: ArraySlice<RunHistory.Entry>
    /// The latest change among those commands, and the latest change of a setting.
    let survey: CommandSurvey

    var run: WatchedRun { cluster.history.run }

    /// Reads `cluster`, whose state at the moment shown is `snapshot`. Nil if no change is shown
    /// for it: in a race, and for real nodes that do not reveal their values.
    ///
    /// The topologies of `state` must include those of `cluster`.
    init?(of cluster: ClusterRun, at snapshot: ClusterSnapshot, for state: RunState) {
        guard state.cluster.rivals.isEmpty, snapshot.answers == nil, !snapshot.hasHiddenValues
        else { return nil }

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
        let compared = changeToCompare(
            after: latest, isBeingRepaired: demonstration?.isBeingRepaired == true)

        // Closing a partition's comparison also closes that of a setting which would follow it.
        let closed = cluster.comparisons.facts.closedChange
        let isClosed = closed != nil && (closed == compared?.id || closed == latest?.id)
        return (isClosed ? nil : compared, demonstration)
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
    /// 3. The nodes only spread values: the partition.
    private func changeToCompare(after latest: LatestChange?, isBeingRepaired: Bool)
        -> LatestChange?
    {
        if survey.latest.subject == .settings { return latest }

        let isPostponedSettingDue = !isBeingRepaired && isSettingDue(after: latest)
        if isPostponedSettingDue, let postponed = changeOfSettings { return postponed }

        return isAboutValues ? latest : nil
    }

    /// Returns true if a setting was changed during the fault that the latest command has ended,
    /// and if the picture of the `partition`, if there is one, has nothing more to show.
    private func isSettingDue(after partition: LatestChange?) -> Bool {
        guard let setting = survey.setting else { return false }
        guard let partition else { return !survey.hasFaultSinceSetting }
        guard let healing = partition.healing, let recovery = run.recovery else { return false }

        let cutTime = recovery.periods.changed.start
        let wasDuringCut = !survey.hasFaultSinceSetting || setting.start > cutTime
        let isRepairOver = healing.pending.incomplete.allSatisfy(\.state.hasStopped)
        let hasValueSinceHealing = snapshot.valueCount > (recovery.valueCount ?? 0)
        return wasDuringCut && isRepairOver && hasValueSinceHealing
    }

    /// True if the protocol works towards another result than spread values. Its work goes on after
    /// a value has stopped, as that of a failure detector does, so playback is neither auto-paused
    /// nor fast-forwarded for a value.
    var hasOwnResult: Bool {
        let hasMembership = !run.hasRealNodes && snapshot.scenario.keepsMemberLists
        return hasMembership || !snapshot.protocolState.hasValues
            || snapshot.scenario.broadcastProtocol.traits.goal != nil
    }

    /// True if the user plays with simulated nodes that only spread values. Other clusters have a
    /// result of their own, which matters more than the effect of a partition or of batches.
    private var isAboutValues: Bool {
        guard case .playground = state.mode else { return false }
        return !run.hasRealNodes && !hasOwnResult
    }

    // MARK: Settings

    /// The latest change of settings; nil if there is none, or if it makes no difference.
    private var changeOfSettings: LatestChange? {
        // A recording of real nodes has their changes, but not always the commands.
        let setting =
            run.hasRealNodes
            ? run.latestSettingsChange.map { SettingChange(from: $0.before.scenario, at: $0.at) }
            : survey.setting
        guard let setting else { return nil }

        let difference = setting.difference(in: snapshot.scenario)
        let isUnusedTopology = difference.changesTopology && !snapshot.followsTopology
        guard !difference.isEmpty, !isUnusedTopology else { return nil }

        return LatestChange(
            id: ChangeID(start: setting.start, commandCount: setting.commands.upperBound),
            kind: kind(of: difference), difference: difference, setting: setting,
            antiEntropyStart: survey.antiEntropyStart)
    }

    /// Returns the part of the `difference` that the summary explains.
    private func kind(of difference: ScenarioDifference) -> LatestChange.Kind {
        let protocols = difference.scenarios.map(\.broadcastProtocol)
        // The batch interval differs under the same rule, which can also do without batches.
        let hasOtherInterval =
            protocols.differs { $0.batching.interval } && !protocols.differs { $0.rule }
            && !protocols.changed.traits.sending.alwaysBatches
        if hasOtherInterval, isAboutValues { return .batching }

        guard difference.changesTopology,
            let topologies = state.exploration.topologies.comparison(
                with: difference.scenarios.baseline.overlay, in: snapshot)
        else { return .settings }
        return .topology(topologies)
    }

    // MARK: Partitions

    /// The partition that the latest command has made or healed; nil if the cluster is neither
    /// partitioned nor healed since that command.
    private var changeOfLinks: LatestChange? {
        guard let recovery = run.recovery, let cut = run.faultLog.cuts.last else { return nil }
        let commandCount = survey.latest.commandCount
        let commandTime = commands[commandCount - 1].moment.instant

        // Without a partition, all nodes are on side 0. `valueCount` is set when a partition ends.
        let isPartitioned = snapshot.sides.contains(1)
        let isHealed = recovery.valueCount != nil && cut.period.end >= commandTime
        guard isPartitioned || isHealed else { return nil }

        let start = isPartitioned ? cut.period.start : cut.period.end
        return LatestChange(
            id: ChangeID(start: start, commandCount: commandCount),
            kind: isPartitioned ? .partition : .healing(healing(recovery)),
            difference: ScenarioDifference(
                from: recovery.periods.baseline.scenario, to: snapshot.scenario))
    }

    /// Returns the state of the repair after a partition has healed.
    private func healing(_ recovery: PartitionRecovery) -> LatestChange.Healing {
        // The pending values began before the healing, and some node still lacks them.
        let valueCountAtHealing = recovery.valueCount ?? 0
        let pending = snapshot.valueStates.incomplete.prefix {
            $0.value.index < valueCountAtHealing
        }

        // The map shows the repair with the oldest value that is pending or was the slowest. A
        // value from before the cut is that example only if the cut has held up no other.
        let candidates = (pending.map(\.value) + [recovery.slowest?.value]).compactMap(\.self)
        let candidatesSinceCut = candidates.filter {
            recovery.periods.changed.values.contains($0.index)
        }
        let value = candidatesSinceCut.min() ?? candidates.min()

        let oldest = pending.first.flatMap { entry in
            run.spreads(of: entry.value.index..<entry.value.index + 1).first
        }
        return LatestChange.Healing(
            pending: ValueStates(Array(pending)), latestCompletion: recovery.latestCompletion,
            waitingSince: oldest?.acceptedAt, value: value,
            crossing: value.flatMap(run.arrivals).flatMap(cluster.crossing))
    }
}
