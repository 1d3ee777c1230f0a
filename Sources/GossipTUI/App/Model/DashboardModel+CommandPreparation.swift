import Drawing
import Engine
import Formats

/// Preparing the running cluster for the user's commands. Some commands need one or both of these:
///
/// * *Anti-entropy*, the periodic repair of losses. It may be left off until a command needs it, as
///   a partition does.
/// * A *drain*: the cluster runs on until the values in flight have arrived, so that no value meets
///   both the old and the new settings. The clients may have to be stopped meanwhile:
///
///       ────┬─────────── drain ───────────┬────▶ simulated time
///        `rate 0`                      `topology ring`  (the user's command)
///        (stops the clients)           `rate 100`       (restarts the clients)
extension DashboardModel {
    /// The record of what is done around the user's commands.
    struct CommandPreparation {
        /// The commands still to be applied: the user's, adapted to the anti-entropy and the drain.
        var pendingCommands: [LiveCommand]
        /// The anti-entropy that is switched on; nil if there is none.
        var antiEntropy: AntiEntropyActivation?
        /// The words that announce a new *pace*, the schedule on which clients send values; nil if
        /// the commands set no new pace.
        var paceClause: String?
        /// True if a command was applied at a past moment, which discarded the rest of the run.
        var isFork = false
    }

    /// Prepares the clusters for the `requested` commands, which it does not apply yet.
    /// `drainedCopy` is the result of a drain that the caller has already simulated, if any.
    mutating func prepare(for requested: [LiveCommand], drainedCopy: DrainedClusters?)
        -> CommandPreparation
    {
        var preparation = CommandPreparation(pendingCommands: requested)

        // This comes first, so that `before` and `after` have the clients' usual rate, and not 0.
        let hasRestartedClients = restartClientsIfRewoundIntoDrain(notingForkIn: &preparation)

        let before = clusters.first.scenario
        let after = before.applying(requested)

        if let antiEntropy = antiEntropyToSwitchOn(for: requested, leadingTo: after) {
            switchOn(antiEntropy, in: &preparation)
        }

        if needsDrain(before: ScenarioDifference(from: before, to: after)) {
            // The caller's copy was made without the restart and the anti-entropy above.
            let isCopyOutdated = hasRestartedClients || preparation.antiEntropy != nil
            let usableCopy = isCopyOutdated ? nil : drainedCopy
            drain(reusing: usableCopy, thenRestoring: after.workload, in: &preparation)
        }

        if let pace = after.workload.pace, pace != before.workload.pace {
            preparation.paceClause = SteadyLoad.clause(announcing: pace)
        }
        return preparation
    }

    /// Restarts the clients if the user has rewound to a moment at which an earlier drain had
    /// stopped them. Returns true if it has done so.
    ///
    /// Their restart is recorded after the moment shown, in the part of the run that a new command
    /// discards. Unless it is applied now, their rate stays 0.
    private mutating func restartClientsIfRewoundIntoDrain(
        notingForkIn preparation: inout CommandPreparation
    ) -> Bool {
        let recordedRestarts = clusters.first.history.upcomingClientRestarts
        applyToClusters(recordedRestarts, notingForkIn: &preparation)
        return !recordedRestarts.isEmpty
    }

    /// Applies `commands` now, as they are.
    mutating func applyToClusters(
        _ commands: [LiveCommand], notingForkIn preparation: inout CommandPreparation
    ) {
        for command in commands {
            let isFork = clusters.apply(command)
            if isFork { preparation.isFork = true }
        }
    }

    // MARK: Anti-entropy

    /// Returns the anti-entropy to switch on along with `commands`; nil if there is none.
    /// `scenario` has the settings after the commands.
    func antiEntropyToSwitchOn(for commands: [LiveCommand], leadingTo scenario: Scenario)
        -> AntiEntropyActivation?
    {
        let isOffUntilNeeded = state.run.exploration.awaitsAntiEntropy(in: state.context)
        guard isOffUntilNeeded else { return nil }

        // This is nil unless the commands or the new settings need anti-entropy.
        return AntiEntropyActivation(
            for: scenario, isRequiredByCommand: commands.contains(where: \.losesValues))
    }

    /// Switches `antiEntropy` on: at once, or with the pending commands if they change the
    /// protocol. It is a part of the protocol, and a command can only set the protocol as a whole.
    private mutating func switchOn(
        _ antiEntropy: AntiEntropyActivation, in preparation: inout CommandPreparation
    ) {
        preparation.antiEntropy = antiEntropy

        // `antiEntropy.scenario` has the settings after the user's commands, plus anti-entropy.
        let wantedProtocol = antiEntropy.scenario.broadcastProtocol
        let setWantedProtocol = LiveCommand.change(.broadcastProtocol(wantedProtocol))

        if changesProtocol(preparation.pendingCommands) {
            preparation.pendingCommands = preparation.pendingCommands.map { command in
                if case .change(.broadcastProtocol) = command { setWantedProtocol } else { command }
            }
        } else {
            applyToClusters([setWantedProtocol], notingForkIn: &preparation)
        }
    }

    /// Returns true if `commands` change any setting of the broadcast protocol.
    private func changesProtocol(_ commands: [LiveCommand]) -> Bool {
        let present = clusters.first.scenario
        return present.applying(commands).broadcastProtocol != present.broadcastProtocol
    }

    // MARK: The drain

    /// Drains the clusters, if that is possible. If this stops the clients, the pending commands
    /// are extended to restart them with `workload`.
    private mutating func drain(
        reusing drainedCopy: DrainedClusters?, thenRestoring workload: Workload,
        in preparation: inout CommandPreparation
    ) {
        guard let drained = drainedCopy ?? DrainedClusters(clusters) else { return }

        clusters = drained.clusters
        if drained.hasDiscardedFuture { preparation.isFork = true }
        preparation.pendingCommands = drained.commandsRestoring(
            workload, after: preparation.pendingCommands)
    }

    /// Returns true if the values in flight should arrive before the settings change by this
    /// `difference`.
    private func needsDrain(before difference: ScenarioDifference) -> Bool {
        let cluster = state.run.cluster
        guard cluster.isSingleSimulation else { return false }

        let usesTopology = !cluster.snapshot.isTopologyUnused
        if difference.changesTopology, usesTopology { return needsDrainForTopology(difference) }
        return difference.changesBatches && isDrainWorthwhileForBatches
    }

    /// Returns true if the new topology in `difference` needs a drain. It nearly always does,
    /// because a flood whose links change midway can miss nodes.
    private func needsDrainForTopology(_ difference: ScenarioDifference) -> Bool {
        // The exception is a user who only adds links during a pause. A drain would move the
        // screen away from the paused moment.
        let addsLinksDuringPause = state.run.clock.playback == .paused && difference.onlyAddsLinks
        return !addsLinksDuringPause
    }

    /// True if a new batch interval should get a drain. No value is lost without one. But the
    /// screen compares the old and the new interval, and a value that met both is typical of
    /// neither.
    private var isDrainWorthwhileForBatches: Bool {
        // In a dense stream of values, the few that met both intervals are soon outnumbered, and
        // stopping the clients would empty the map.
        if clusters.first.scenario.workload.isRapidlyPaced { return false }

        // After a rewind, the new interval should start at the moment shown, and not later.
        if state.run.cluster.isRewound { return false }

        // Drain if the dashboard will then broadcast a value to demonstrate the new interval.
        return shouldDemonstrateCommands(in: state.run.cluster.snapshot)
    }
}

extension ScenarioDifference {
    /// True if the new topology has all links of the previous topology. O(links).
    fileprivate var onlyAddsLinks: Bool {
        let lists = scenarios.map { $0.overlay.neighbors(nodeCount: $0.nodeCount) }
        return zip(lists.baseline, lists.changed).allSatisfy { oldNeighbors, newNeighbors in
            oldNeighbors.allSatisfy(newNeighbors.contains)
        }
    }
}
