import Drawing
import Engine
import Formats

/// Derives the `LatestChange` from the history of a run. It is the only place that decides what the
/// last key did.
///
/// A comparison opens with its change, and stays until the next change or fault, or until the user
/// closes it. Broadcasts, the rate and switching anti-entropy on leave it as it is. A setting that
/// was changed during a partition is compared after the repair.
struct ChangeDetector {
    private typealias Comparison = LatestChange.Comparison
    private typealias Demonstration = LatestChange.Demonstration

    private enum Subject {
        case settings
        case links
        /// Another fault, or its end. It has no comparison.
        case fault
    }

    private static let trials = Cache<Scenario, TrafficCounts?>()

    @Indirect private var cluster: ClusterRun
    @Indirect private var state: RunState
    /// The commands up to the moment shown.
    private let commands: ArraySlice<RunHistory.Entry>
    /// The subject of the latest change, and the number of commands up to it.
    private var latest = (subject: Subject.settings, commandCount: 0)
    /// True if the latest change has healed a partition during which a setting was changed.
    private var hasHealedAfterSetting = false

    private var run: WatchedRun { cluster.history.run }
    private var snapshot: ClusterSnapshot { state.cluster.snapshot }

    /// The snapshot and the topologies of `state` must be those of `cluster`.
    init(of cluster: ClusterRun, for state: RunState) {
        self.cluster = cluster
        self.state = state
        commands = cluster.pastCommands

        var periods = PeriodRule(broadcastProtocol: cluster.history.run.scenario.broadcastProtocol)
        for (count, entry) in zip(1..., commands) {
            switch entry.liveCommand {
            case .broadcast, .message, .change(.rate): break
            case .change(let change):
                if periods.begins(with: change) { latest = (.settings, count) }
            case .heal, .healLinks:
                hasHealedAfterSetting = latest.subject == .settings && latest.commandCount > 0
                latest = (.links, count)
            case .partition, .strike, .restart, .resume:
                latest = (entry.liveCommand.cutsLinks ? .links : .fault, count)
            }
        }
    }

    var change: LatestChange {
        guard state.cluster.rivals.isEmpty, snapshot.answers == nil else { return LatestChange() }
        let comparison: Comparison? =
            switch latest.subject {
            case .settings: comparisonOfSettings
            case .links: comparisonOfPartition
            case .fault: nil
            }

        let isOpen =
            comparison?.id != cluster.closedChange && (latest.subject == .settings || isAboutValues)
        var shown = demonstration(of: comparison)
        if hasOwnResult {
            shown?.readingTime = nil
            shown?.isBeingRepaired = false
        }
        guard isOpen, let comparison else { return LatestChange(demonstration: shown) }

        let awaited = shown?.isBeingRepaired == true ? nil : comparisonAwaiting(comparison)
        return LatestChange(comparison: awaited ?? comparison, demonstration: shown)
    }

    /// Returns the comparison of a setting that had to wait for `healing`, once the repair is done
    /// and a value has met no fault; otherwise nil.
    private func comparisonAwaiting(_ healing: Comparison) -> Comparison? {
        guard hasHealedAfterSetting, case .healing(let repair) = healing.kind,
            repair.pending.incomplete.allSatisfy(\.state.hasStopped),
            let setting = comparisonOfSettings, setting.since.valueCount > 0
        else { return nil }
        return Comparison(
            id: healing.id, kind: setting.kind, before: setting.before, since: setting.since)
    }

    /// True if the protocol works towards another result than spread values. Playback is neither
    /// auto-paused nor fast-forwarded for a value then.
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

    private func id(at start: Instant) -> LatestChange.ID {
        LatestChange.ID(start: start, commandCount: latest.commandCount)
    }

    // MARK: Settings

    private var comparisonOfSettings: Comparison? {
        let change = run.latestSettingsChange
        // The effect of another rate of loss is precisely the values that meet it.
        let isAboutLoss = change.map {
            $0.before.scenario.network.loss != snapshot.scenario.network.loss
        }
        let selection: ComparedPeriod.Selection = isAboutLoss == true ? .all : .undisturbed
        let earlier = change.map { ComparedPeriod(selection, of: $0.before, in: run, snapshot) }
        guard let before = earlier ?? cluster.predecessor else { return nil }

        let isUnusedTopology =
            before.scenario.overlay != snapshot.scenario.overlay && !snapshot.followsTopology
        guard !isUnusedTopology else { return nil }
        return Comparison(
            id: id(at: change?.at ?? .zero), kind: kind(after: before.scenario, by: change?.change),
            before: before, since: cluster.currentPeriod(selection, in: snapshot))
    }

    /// Returns the main difference from the `old` settings. `change` is nil for a restart.
    private func kind(after old: Scenario, by change: LiveChange?) -> LatestChange.Kind {
        let spreading = snapshot.scenario.broadcastProtocol
        let hasOtherBatches =
            old.broadcastProtocol.batching.interval != spreading.batching.interval
            && old.broadcastProtocol.rule == spreading.rule
            && !spreading.traits.sending.alwaysBatches
        if hasOtherBatches, change?.overlay == nil, isAboutValues {
            return .batching(trials(after: old))
        }

        guard old.overlay != snapshot.scenario.overlay,
            let topologies = state.experiment.topologies.comparison(with: old.overlay, in: snapshot)
        else { return .settings }
        return .topology(topologies)
    }

    private func trials(after old: Scenario) -> LatestChange.Trials? {
        func traffic(in scenario: Scenario) -> TrafficCounts? {
            Self.trials.value(for: scenario) { BatchingTrial.traffic(in: scenario) }
        }
        var previous = snapshot.scenario
        previous.broadcastProtocol.batching = old.broadcastProtocol.batching
        guard let before = traffic(in: previous), let now = traffic(in: snapshot.scenario) else {
            return nil
        }
        return LatestChange.Trials(before: before, now: now)
    }

    // MARK: Partitions

    private var comparisonOfPartition: Comparison? {
        guard let recovery = run.recovery, let cut = run.faultLog.cuts.last else { return nil }
        let commandTime = commands[latest.commandCount - 1].moment.instant
        let isPartitioned = snapshot.sides.contains(1)
        let isHealed = recovery.valueCount != nil && cut.period.end >= commandTime
        guard isPartitioned || isHealed else { return nil }

        return Comparison(
            id: id(at: isPartitioned ? cut.period.start : cut.period.end),
            kind: isPartitioned ? .partition : .healing(healing(recovery)),
            before: ComparedPeriod(.all, of: recovery.before, in: run, snapshot),
            since: ComparedPeriod(.all, of: recovery.since, in: run, snapshot))
    }

    private func healing(_ recovery: PartitionRecovery) -> LatestChange.Healing {
        let pending = snapshot.valueStates.incomplete.prefix {
            $0.value.index < recovery.valueCount ?? 0
        }
        // A value from before the cut is the example only if the cut has held up no other.
        let candidates = (pending.map(\.value) + [recovery.slowest?.value]).compactMap(\.self)
        let value =
            candidates.filter { recovery.since.values.contains($0.index) }.min() ?? candidates.min()
        return LatestChange.Healing(
            pending: ValueStates(Array(pending)), latestCompletion: recovery.latestCompletion,
            value: value.flatMap { run.spreads(of: $0.index..<$0.index + 1).first },
            latency: value == recovery.slowest?.value ? recovery.slowest?.latency : nil,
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
            let isEdit = comparison.before.scenario.overlay.base == snapshot.scenario.overlay.base
            if shown.start == start, !isEdit { shown.readingTime = Demonstration.floodReadingTime }
            return shown
        case .healing(let healing):
            guard latestBroadcast == nil, let value = healing.value?.value else {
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
    /// the next topology is compared with it.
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
