import Drawing
import Engine
import Formats

/// Describing the latest faults, so that the screen can show their effect. They come from the run's
/// `FaultEpisode` and not from its commands, because a schedule or the nemesis may have begun them.
extension ChangeDetector {
    /// The latest faults as a change; nil if there were none, or if a setting has changed since.
    var faultsUnlessSettingIsLater: LatestChange? {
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

    /// Returns true if a setting was changed after the latest event of `episode`.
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
    /// True if the share of lost messages is the only setting that differs.
    var changesOnlyLoss: Bool {
        var baseline = scenarios.baseline
        baseline.network.loss = scenarios.changed.network.loss
        return !isEmpty && baseline == scenarios.changed
    }
}
