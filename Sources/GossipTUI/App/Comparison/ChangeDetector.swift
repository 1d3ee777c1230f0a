import Drawing
import Engine
import Formats

/// Finds the user's latest change in the history of a run, such as a new topology or a partition.
///
/// The screen shows the effect of that change in two ways: in a `Comparison`, and by a
/// `Demonstration`, which `+Demonstration` finds. The detector chooses both, and returns them as
/// its `findings`. It is created again for each update of the state.
struct ChangeDetector {
    @Indirect private(set) var cluster: ClusterRun
    @Indirect private(set) var snapshot: ClusterSnapshot
    /// The state of the screen. Its table of tried topologies must include those of `cluster`.
    @Indirect private(set) var state: RunState
    /// The commands up to the moment shown.
    let commands: ArraySlice<RunHistory.Entry>
    let commandSummary: CommandSummary

    var run: WatchedRun { cluster.history.run }

    /// Reads `cluster`, whose state at the moment shown is `snapshot`. Nil if changes are not
    /// compared: in a race of several clusters, and for real nodes whose workload has no values, or
    /// whose messages do not reveal them.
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
    ///
    /// The map demonstrates the `latestChange`. The comparison is usually of that change too, but
    /// after a fault it may return to a setting that was changed during the fault.
    var findings: (change: LatestChange?, demonstration: Demonstration?) {
        let latest = latestChange
        let demonstration = demonstration(of: latest)
        let isMapShowingRepair = demonstration?.isBeingRepaired ?? false
        let compared = changeToCompare(latest: latest, isMapShowingRepair: isMapShowingRepair)
        return (compared, demonstration)
    }

    var latestChange: LatestChange? { faultsUnlessSettingIsLater ?? settingsToCompare }

    // MARK: The kind of cluster

    /// True if the protocol does other work than spreading values, such as detecting failures or
    /// computing an average.
    var doesMoreThanSpreadValues: Bool {
        let hasMembership = !run.hasRealNodes && snapshot.scenario.usesMemberlist
        return hasMembership || !snapshot.protocolState.hasValues
            || snapshot.scenario.broadcastProtocol.traits.goal != nil
    }

    /// True if a fault is compared: in the playground mode, if the nodes only spread values.
    /// Other clusters have a result of their own to show, which matters more.
    private var showsFaults: Bool {
        guard case .playground = state.mode else { return false }
        return !doesMoreThanSpreadValues
    }

    /// True if the nodes are also simulated. Only then is a new batch interval summarized.
    private var isPlainPlayground: Bool { showsFaults && !run.hasRealNodes }

    // MARK: Choosing the change to compare

    // A comparison stays until the user closes it, until a setting changes, or until a fault begins
    // or ends. That of a setting also ends when the clients' load changes. A setting that was
    // changed during a fault is compared again after that fault:
    //
    //     what happens                             what is compared
    //     `partition`                              the partition
    //     `topology heap`                          the topology
    //     `heal`                                   the partition
    //     the repair ends, and a new value begins  the topology again

    /// Returns the change to compare; nil if there is none, or if the user has closed it.
    private func changeToCompare(latest: LatestChange?, isMapShowingRepair: Bool) -> LatestChange? {
        // If the user has closed the latest comparison, no earlier one takes its place.
        guard let latest, !isClosed(latest) else { return nil }
        guard let faults = latest.faults else { return latest }

        let isRepairOver = !isMapShowingRepair && hasRecovered(from: faults)
        if isRepairOver, let settings = settingsChanged(during: faults.episode) {
            return isClosed(settings) ? nil : settings
        }
        return showsFaults ? latest : nil
    }

    private func isClosed(_ change: LatestChange) -> Bool {
        change.id == cluster.comparisonRunner.facts.closedChange
    }

    /// Returns true if a fault has ended, the values from before its end have stopped moving, and a
    /// new value has begun.
    private func hasRecovered(from faults: FaultProgress) -> Bool {
        guard let healing = faults.healing, let oldValueCount = faults.episode.valueCountAtEnd
        else { return false }

        let haveOldValuesStopped = healing.incompleteOldValues.allSatisfy(\.state.hasStopped)
        return haveOldValuesStopped && snapshot.valueCount > oldValueCount
    }

    /// Returns the latest change of settings, if it was made after the episode's latest fault had
    /// begun.
    private func settingsChanged(during episode: FaultEpisode) -> LatestChange? {
        guard let settingTime = commandSummary.latestSettingChange?.start,
            let faultTime = episode.spans.all.map(\.start).max(), settingTime >= faultTime
        else { return nil }

        // Commands share one time while the clock is paused, so their order matters too. A new run
        // has its setting before any fault.
        let isSettingFirst = commandSummary.hasFaultSinceSetting || settingTime == .zero
        if settingTime == faultTime, isSettingFirst { return nil }

        let settings = settingsToCompare
        return showsFaults && settings?.difference.changesOnlyLoss == true ? nil : settings
    }

    // MARK: Settings

    /// The latest change of settings, ready to be compared; nil if there is none, or if it makes no
    /// difference.
    private var settingsToCompare: LatestChange? {
        guard let change = lastSettingChangeInHistory else { return nil }

        let difference = change.difference(in: snapshot.scenario)
        guard !difference.isEmpty else { return nil }

        // A new topology makes no difference to a protocol that chooses its own links, or to real
        // nodes that ignore it.
        if difference.changesTopology, !snapshot.followsTopology { return nil }

        let commandCountAfterChange = change.commandIndices.upperBound
        var latest = LatestChange(
            id: ChangeID(start: change.start, commandCount: commandCountAfterChange),
            kind: kind(of: difference), difference: difference, settingChange: change,
            antiEntropyStart: commandSummary.antiEntropyStart)
        if latest.kind == .batching, !difference.changesSeveralSettings {
            latest.earlierBatchings = earlierBatchings(than: difference)
        }
        return latest
    }

    /// The most intervals that are compared besides the two latest. `i` offers six in all.
    private static let maxEarlierIntervals = 4

    /// Returns the other batch intervals of this run and of those that it has replaced, newest
    /// first. Like the two in `difference`, they do or do not send empty batches.
    private func earlierBatchings(than difference: ScenarioDifference) -> [Batching] {
        let compared = difference.scenarios.map(\.broadcastProtocol.batching).both
        let sendsEmpty = compared.contains(where: \.sendsEmpty)
        let tried = cluster.comparisonRunner.batchingsOfReplacedRuns + commandSummary.batchings

        var seen = Set(compared.map(\.interval))
        let intervals = tried.reversed().map(\.interval).filter { seen.insert($0).inserted }
        return intervals.prefix(Self.maxEarlierIntervals).map { interval in
            interval.map { .every($0, sendsEmpty: sendsEmpty) } ?? .eager
        }
    }

    /// The time of the last change of settings and the scenario before it; nil if there is none.
    private var lastSettingChangeInHistory: SettingChange? {
        guard run.hasRealNodes else { return commandSummary.latestSettingChange }

        // A recording of real nodes has their changes, but not always the commands that made them.
        guard let boundary = run.latestPeriodBoundary else { return nil }
        return SettingChange(from: boundary.before.scenario, at: boundary.at)
    }

    /// Returns the kind of a change of settings, which decides what the summary beside the map
    /// explains. If several settings differ, batching comes first, and then the topology.
    private func kind(of difference: ScenarioDifference) -> LatestChange.Kind {
        // Batching is explained only in the playground mode, for simulated nodes that just spread
        // values. Any other cluster has a result of its own to show.
        if comparesBatchIntervals(difference), isPlainPlayground { return .batching }

        if difference.changesTopology,
            let topologies = state.exploration.topologies.comparison(
                with: difference.scenarios.baseline.topology, in: snapshot)
        {
            return .topology(topologies)
        }
        return .settings
    }

    /// Returns true if the two sides spread values by the same rule, but with different batch
    /// intervals. A rule that cannot send without batching does not count.
    private func comparesBatchIntervals(_ difference: ScenarioDifference) -> Bool {
        let protocols = difference.scenarios.map(\.broadcastProtocol)
        let hasOtherInterval = protocols.differs { $0.batching.interval }
        let hasSameRule = !protocols.differs { $0.rule }
        return hasOtherInterval && hasSameRule && !protocols.changed.traits.sending.alwaysBatches
    }

    // MARK: Faults

    // Faults come from the run's `FaultEpisode` and not from its commands, because a schedule or
    // the nemesis may have begun them.

    /// The latest faults as a change; nil if there were none, or if a setting has changed since.
    private var faultsUnlessSettingIsLater: LatestChange? {
        guard let episode = run.latestEpisode, !isSettingLater(than: episode) else { return nil }

        let missing = snapshot.missingEntries
        let progress = FaultProgress(
            episode: episode, curve: run.missingCurve, healing: progressOfRepair(in: episode),
            waitingSince: missing.first.flatMap {
                run.spread(of: $0.value)?.acceptedAt
            },
            missingCount: missing.count,
            missingCountWithoutFault: run.countWithoutFault(among: missing.map(\.value)),
            isByLinkCommand: isLinkCommand(at: episode.changedAt))

        // The network's loss is one of the faults here, and no difference between the settings.
        var scenarioBefore = episode.periods.baseline.scenario
        scenarioBefore.network.loss = snapshot.scenario.network.loss
        let commandCount = commandSummary.lastIntervention.commandCount
        return LatestChange(
            id: ChangeID(start: episode.changedAt, commandCount: commandCount),
            kind: .faults(progress),
            difference: ScenarioDifference(from: scenarioBefore, to: snapshot.scenario))
    }

    private func isSettingLater(than episode: FaultEpisode) -> Bool {
        let settingTime =
            run.hasRealNodes ? run.latestPeriodBoundary?.at : commandSummary.latestSettingTime
        guard let settingTime, settingTime >= episode.changedAt else { return false }
        if settingTime > episode.changedAt { return true }

        // Commands share one time while the clock is paused, so their order decides.
        guard commandSummary.lastIntervention.kind == .settings else { return false }
        return !(showsFaults && settingsToCompare?.difference.changesOnlyLoss == true)
    }

    /// Returns true if the last intervention has cut or healed links at `instant`.
    private func isLinkCommand(at instant: Instant) -> Bool {
        let intervention = commandSummary.lastIntervention
        guard intervention.kind == .cutOrHealing else { return false }

        // The command may also have ended a fault of another kind, such as a loss.
        guard let cut = run.faultLog.cuts.last?.period, [cut.start, cut.end].contains(instant)
        else {
            return false
        }
        // A command takes a moment to reach real nodes.
        return run.hasRealNodes || commands[intervention.lastCommandIndex].moment.instant == instant
    }

    /// Returns the progress of the repair; nil unless the episode's latest event ended a fault.
    private func progressOfRepair(in episode: FaultEpisode) -> FaultProgress.Healing? {
        guard let oldValueCount = episode.valueCountAtEnd else { return nil }
        let incomplete = snapshot.valueStates.incomplete.prefix { $0.value.index < oldValueCount }

        // The map follows one example, and marks where it first got over a link that had been cut.
        let example = exampleOfRepair(unrepaired: incomplete.map(\.value), in: episode)
        let arrivalsOfExample = example.flatMap { run.arrivals(of: $0) }
        return FaultProgress.Healing(
            incompleteOldValues: Array(incomplete), latestCompletion: episode.latestCompletionAt,
            exampleValue: example,
            arrivalAcrossCut: arrivalsOfExample.flatMap { cluster.arrivalAcrossCut(in: $0) })
    }

    /// Returns the old value with which the map shows the repair.
    ///
    /// The candidates are the `unrepaired` values, and the episode's `slowest` repaired value.
    /// The oldest candidate that began during the episode is chosen, or else the oldest of all.
    private func exampleOfRepair(unrepaired: [ValueID], in episode: FaultEpisode) -> ValueID? {
        var candidates = unrepaired
        if let slowestRepaired = episode.slowest { candidates.append(slowestRepaired.value) }

        let begunDuringEpisode = candidates.filter { !episode.earlierValues.contains($0.index) }
        return begunDuringEpisode.min() ?? candidates.min()
    }
}

extension ScenarioDifference {
    fileprivate var changesOnlyLoss: Bool {
        var baseline = scenarios.baseline
        baseline.network.loss = scenarios.changed.network.loss
        return !isEmpty && baseline == scenarios.changed
    }
}
