import Drawing
import Engine
import Formats

/// Derives the `LatestChange` from the history of a run. It is the only place that decides what the
/// last key did.
///
/// A comparison opens with its change, and stays until the next change or fault, or until the user
/// closes it. That of a setting also ends with a new load. A setting that was changed during a
/// fault is compared after the repair.
///
/// `ClusterRun` adds the two facts that a history lacks: the scenario of a run that it replaced,
/// and the change that the user has closed.
struct ChangeDetector {
    private typealias Comparison = LatestChange.Comparison
    private typealias Demonstration = LatestChange.Demonstration

    @Indirect private var cluster: ClusterRun
    @Indirect private var state: RunState
    /// The commands up to the moment shown.
    private let commands: ArraySlice<RunHistory.Entry>
    private let survey: CommandSurvey

    private var latest: (subject: CommandSurvey.Subject, commandCount: Int) { survey.latest }
    private var run: WatchedRun { cluster.history.run }
    private var snapshot: ClusterSnapshot { state.cluster.snapshot }

    /// The snapshot and the topologies of `state` must be those of `cluster`.
    init(of cluster: ClusterRun, for state: RunState) {
        self.cluster = cluster
        self.state = state
        commands = cluster.pastCommands
        survey = CommandSurvey(
            commands, in: cluster.history.run.scenario, after: cluster.predecessor)
    }

    /// The change. If its comparison has a control run, `ClusterRun.measure` adds the sides.
    var change: LatestChange {
        guard state.cluster.rivals.isEmpty, snapshot.answers == nil, !snapshot.hasHiddenValues
        else { return LatestChange() }
        let own: Comparison? =
            switch latest.subject {
            case .settings: comparisonOfSettings
            case .links: comparisonOfPartition
            case .other: nil
            }

        var shown = demonstration(of: own)
        if hasOwnResult {
            shown?.readingTime = nil
            shown?.isBeingRepaired = false
        }

        var comparison = latest.subject == .settings || isAboutValues ? own : nil
        if latest.subject != .settings, shown?.isBeingRepaired != true, isSettingDue(after: own) {
            comparison = comparisonOfSettings ?? comparison
        }
        let isClosed = cluster.closedChange.map { $0 == comparison?.id || $0 == own?.id } ?? false
        return LatestChange(comparison: isClosed ? nil : comparison, demonstration: shown)
    }

    /// Returns true if a setting was changed during the fault that the latest command has ended,
    /// and if the picture of the `partition`, if there is one, has nothing more to show.
    private func isSettingDue(after partition: Comparison?) -> Bool {
        guard let setting = survey.setting else { return false }
        guard let partition else { return !survey.hasFaultSinceSetting }
        guard case .healing(let healing) = partition.kind, let recovery = run.recovery else {
            return false
        }

        let wasDuringCut = !survey.hasFaultSinceSetting || setting.start > recovery.since.start
        return wasDuringCut && healing.pending.incomplete.allSatisfy(\.state.hasStopped)
            && snapshot.valueCount > recovery.valueCount ?? 0
    }

    /// True if the protocol works towards another result than spread values. Its work goes on after
    /// a value has stopped, as that of a failure detector does, so playback is neither auto-paused
    /// nor fast-forwarded for a value.
    private var hasOwnResult: Bool {
        state.cluster.hasMembership || !snapshot.protocolState.hasValues
            || snapshot.scenario.broadcastProtocol.traits.goal != nil
    }

    /// True if the user plays with simulated nodes that only spread values. Other clusters have a
    /// result of their own, which matters more than the effect of a partition or of batches.
    private var isAboutValues: Bool {
        guard case .playground = state.mode else { return false }
        return state.cluster.realNodes == nil && !hasOwnResult
    }

    // MARK: Settings

    private var comparisonOfSettings: Comparison? {
        // A recording of real nodes has their changes, but not always the commands.
        let change =
            run.hasRealNodes
            ? run.latestSettingsChange.map { SettingChange(from: $0.before.scenario, at: $0.at) }
            : survey.setting
        guard let change else { return nil }

        let baseline = change.undone(in: snapshot.scenario)
        let isUnusedTopology =
            baseline.overlay != snapshot.scenario.overlay && !snapshot.followsTopology
        guard baseline != snapshot.scenario, !isUnusedTopology else { return nil }

        let hasControl = ControlledExperiment.isPossible(for: change, in: run)
        return Comparison(
            id: LatestChange.ID(start: change.start, commandCount: change.commands.upperBound),
            kind: kind(after: baseline), baseline: baseline,
            sides: hasControl ? nil : periodsBeforeAndSince,
            controlledChange: hasControl ? change : nil)
    }

    /// Returns the main difference from the `old` settings.
    private func kind(after old: Scenario) -> LatestChange.Kind {
        let spreading = snapshot.scenario.broadcastProtocol
        let hasOtherBatches =
            old.broadcastProtocol.batching.interval != spreading.batching.interval
            && old.broadcastProtocol.rule == spreading.rule
            && !spreading.traits.sending.alwaysBatches
        if hasOtherBatches, isAboutValues { return .batching }

        guard old.overlay != snapshot.scenario.overlay,
            let topologies = state.exploration.topologies.comparison(
                with: old.overlay, in: snapshot)
        else { return .settings }
        return .topology(topologies)
    }

    /// The substitute for a control run, which real nodes and very large clusters lack: the values
    /// before and since the change.
    ///
    /// Nil unless both periods have the same steady load, or one value each from the same origin.
    /// They must also have the same gossip and the same dead nodes. Otherwise the screen has one
    /// histogram, and names no winner.
    private var periodsBeforeAndSince: LatestChange.Sides? {
        guard let earlier = run.latestSettingsChange?.before else { return nil }
        // These begin no period, so the sides would differ in more than their labels say.
        guard survey.antiEntropyStart <= earlier.start,
            !run.faultLog.hasCrashOrRestart(after: earlier.start)
        else { return nil }

        let present = run.currentPeriod
        // The effect of another rate of loss is precisely the values that meet it.
        let isAboutLoss = earlier.scenario.network.loss != present.scenario.network.loss
        let selection: ComparedPeriod.Selection = isAboutLoss ? .all : .undisturbed
        let before = ComparedPeriod(selection, of: earlier, in: run, snapshot)
        let since = ComparedPeriod(selection, of: present, in: run, snapshot)

        // Clients take turns, so with fewer values than nodes, some origins are missing.
        let load = run.scenario.workload
        let isSteady = [before, since].allSatisfy {
            load.isConcurrent && $0.scenario.workload == load
                && $0.valueCount - $0.backlog.spreadingCount >= $0.scenario.nodeCount
        }
        let hasSameOrigin = before.origin != nil && before.origin == since.origin
        return isSteady || hasSameOrigin ? LatestChange.Sides(before: before, since: since) : nil
    }

    // MARK: Partitions

    private var comparisonOfPartition: Comparison? {
        guard let recovery = run.recovery, let cut = run.faultLog.cuts.last else { return nil }
        let commandTime = commands[latest.commandCount - 1].moment.instant
        let isPartitioned = snapshot.sides.contains(1)
        let isHealed = recovery.valueCount != nil && cut.period.end >= commandTime
        guard isPartitioned || isHealed else { return nil }

        let start = isPartitioned ? cut.period.start : cut.period.end
        return Comparison(
            id: LatestChange.ID(start: start, commandCount: latest.commandCount),
            kind: isPartitioned ? .partition : .healing(healing(recovery)),
            baseline: recovery.before.scenario,
            sides: LatestChange.Sides(
                before: ComparedPeriod(.undisturbed, of: recovery.before, in: run, snapshot),
                since: ComparedPeriod(since: recovery, in: run, snapshot)))
    }

    private func healing(_ recovery: PartitionRecovery) -> LatestChange.Healing {
        let pending = snapshot.valueStates.incomplete.prefix {
            $0.value.index < recovery.valueCount ?? 0
        }
        // A value from before the cut is the example only if the cut has held up no other.
        let candidates = (pending.map(\.value) + [recovery.slowest?.value]).compactMap(\.self)
        let value =
            candidates.filter { recovery.since.values.contains($0.index) }.min() ?? candidates.min()
        let oldest = pending.first.flatMap { entry in
            run.spreads(of: entry.value.index..<entry.value.index + 1).first
        }
        return LatestChange.Healing(
            pending: ValueStates(Array(pending)), latestCompletion: recovery.latestCompletion,
            waitingSince: oldest?.acceptedAt, value: value,
            crossing: value.flatMap(run.arrivals).flatMap(cluster.crossing))
    }

    // MARK: The value to follow

    private func demonstration(of comparison: Comparison?) -> Demonstration? {
        guard state.mode.traits.demonstratesCommands else { return nil }
        guard let comparison else { return latestBroadcast ?? opening }
        let start = comparison.id.start

        switch comparison.kind {
        case .topology(let topologies):
            var shown =
                latestBroadcast
                ?? Demonstration(
                    start: start, value: values(since: start, from: topologies.origin).first)
            let isEdit = comparison.baseline.overlay.base == snapshot.scenario.overlay.base
            if shown.start == start, !isEdit { shown.readingTime = Demonstration.floodReadingTime }
            return shown
        case .healing(let healing):
            guard latestBroadcast == nil, let value = healing.value else {
                return latestBroadcast
            }
            return demonstration(of: healing, with: value, at: start)
        case .partition, .batching, .settings:
            var shown =
                latestBroadcast
                ?? Demonstration(start: start, value: values(since: start, from: nil).first)
            if comparison.isAboutPartition, shown.start == start, shown.origin != nil {
                shown.readingTime = Demonstration.partitionReadingTime
                shown.hasFilledItsSide = shown.value.map(hasNothingPending) ?? false
            }
            return shown
        }
    }

    private func hasNothingPending(_ value: ValueID) -> Bool {
        run.backlog(of: value.index..<value.index + 1, in: snapshot).spreadingCount == 0
    }

    /// Follows `value` until all nodes agree. If clients send one value at a time, that includes
    /// the value that is spreading when the repair ends.
    private func demonstration(
        of healing: LatestChange.Healing, with value: ValueID, at start: Instant
    ) -> Demonstration {
        var shown = Demonstration(
            start: start, value: value, readingTime: Demonstration.partitionReadingTime,
            isBeingRepaired: healing.pending.incomplete.contains(where: \.state.isUnderWay))
        guard healing.pending.incomplete.isEmpty, let end = healing.latestCompletion,
            let margin = snapshot.settlingTime
        else { return shown }

        let later = snapshot.recentValues.filter {
            $0.acceptedAt >= start && $0.acceptedAt <= end + margin
        }.map(\.value)
        if later.contains(where: { snapshot.valueStates.state(of: $0).isUnderWay }) {
            shown.isBeingRepaired = true
        } else {
            let agreement = later.compactMap { run.arrivals(of: $0)?.arrivals.last?.at }.reduce(
                end, max)
            shown.agreement = agreement
            shown.isBeingRepaired = snapshot.now <= agreement + margin
        }
        return shown
    }

    /// The first value of an untouched grid in slow motion. Its picture stays for a while, since
    /// the next topology is compared with it. The value starts in the grid's corner, so the control
    /// run of `t` is the flood that the user has just watched.
    private var opening: Demonstration? {
        let scenario = run.scenario
        guard commands.count == 1, !state.clock.speed.isReal,
            scenario.openingBroadcast != scenario.firstBroadcast,
            commands.first?.liveCommand == scenario.openingBroadcast
        else { return nil }
        return Demonstration(
            start: .zero, value: ValueID(0), readingTime: Demonstration.floodReadingTime)
    }

    /// The value of the user's latest broadcast; nil if there was none since the change.
    private var latestBroadcast: Demonstration? {
        for entry in commands.dropFirst(latest.commandCount).reversed() {
            guard case .broadcast(let origin) = entry.liveCommand, cluster.isByUser(entry) else {
                continue
            }
            let start = entry.moment.instant
            // While the clock is paused, a node can get several values at the same instant.
            let count = commands.count {
                $0.moment.instant == start && $0.liveCommand == entry.liveCommand
            }
            let value = values(since: start, from: origin).dropFirst(count - 1).first
            return Demonstration(start: start, origin: origin, value: value)
        }
        return nil
    }

    /// Returns the values that began at `origin`, or anywhere, from `start` on. Returns none once
    /// the first of them may be too old for the map.
    private func values(since start: Instant, from origin: NodeID?) -> [ValueID] {
        guard let oldest = snapshot.recentValues.first,
            oldest.acceptedAt < start || oldest.value.index == 0
        else { return [] }
        return snapshot.recentValues.filter {
            $0.acceptedAt >= start && $0.origin == origin ?? $0.origin
        }.map(\.value)
    }
}
