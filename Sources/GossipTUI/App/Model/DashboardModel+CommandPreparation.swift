import Drawing
import Engine
import Formats

/// Preparing the running cluster for the user's commands, in three steps. Each is skipped unless
/// it is needed.
///
/// 1. Restart the clients, if the user has rewound into the middle of an earlier step 3.
/// 2. Switch on *anti-entropy*, the periodic repair of losses, as for a partition.
/// 3. *Drain* the cluster: run on until the values in flight have arrived, so that no value meets
///    both the old and the new settings. If the clients must wait meanwhile, a recorded command
///    sets their rate in the scenario to 0, and the user's commands are extended to restore it.
extension DashboardModel {
    /// The record of what is done around the user's commands.
    struct CommandPreparation {
        /// The commands still to be applied: the user's, adapted to the anti-entropy and the drain.
        var pendingCommands: [LiveCommand]
        /// The anti-entropy that is switched on; nil if there is none.
        var antiEntropy: AntiEntropyActivation?
        /// The words about a new pace, the clients' schedule for values; nil if there is none.
        var paceClause: String?
        /// True if a command was applied at a past moment, which discarded the rest of the run.
        var isFork = false
    }

    /// Performs the three steps for the `requested` commands, which it does not apply yet.
    /// `drainedCopy` is the result of a drain that the caller has already simulated, if any.
    mutating func prepare(for requested: [LiveCommand], drainedCopy: DrainedClusters?)
        -> CommandPreparation
    {
        var preparation = CommandPreparation(pendingCommands: requested)

        // 1. This comes first, so that the scenarios below do not have the old drain's rate of 0.
        let clientRestarts = clusters.first.history.upcomingClientRestarts
        applyToClusters(clientRestarts, notingForkIn: &preparation)

        let before = clusters.first.scenario
        let after = before.applying(requested)

        // 2. Switch on anti-entropy.
        if let antiEntropy = antiEntropyToSwitchOn(for: requested, leadingTo: after) {
            switchOn(antiEntropy, in: &preparation)
        }

        // 3. Drain. The caller's copy is out of date if step 1 or 2 had anything to do.
        if needsDrain(before: ScenarioDifference(from: before, to: after)) {
            let isCopyUpToDate = clientRestarts.isEmpty && preparation.antiEntropy == nil
            let usableCopy = isCopyUpToDate ? drainedCopy : nil
            drain(reusing: usableCopy, thenRestoring: after.workload, in: &preparation)
        }

        if let pace = after.workload.pace, pace != before.workload.pace {
            preparation.paceClause = SteadyLoad.clause(announcing: pace)
        }
        return preparation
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
        guard state.run.exploration.awaitsAntiEntropy(in: state.context) else { return nil }
        return AntiEntropyActivation(
            for: scenario, isRequiredByCommand: commands.contains(where: \.losesValues))
    }

    /// Switches `antiEntropy` on. It is a part of the protocol, so this sets a whole protocol.
    private mutating func switchOn(
        _ antiEntropy: AntiEntropyActivation, in preparation: inout CommandPreparation
    ) {
        preparation.antiEntropy = antiEntropy

        if changesProtocol(preparation.pendingCommands) {
            // Later: the user's new protocol waits for any drain, and brings the anti-entropy.
            preparation.pendingCommands = antiEntropy.replacingProtocol(
                in: preparation.pendingCommands)
        } else {
            // Now, before any drain.
            applyToClusters([antiEntropy.protocolCommand], notingForkIn: &preparation)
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
    /// because a flood whose links change midway misses nodes.
    private func needsDrainForTopology(_ difference: ScenarioDifference) -> Bool {
        // A drain advances time. A user who only adds links while paused keeps the paused
        // picture.
        let keepsPausedPicture = state.run.clock.playback == .paused && difference.onlyAddsLinks
        return !keepsPausedPicture
    }

    /// True if a new batch interval should get a drain. No value is lost without one. But the
    /// screen compares the old and the new interval, and a value that met both is typical of
    /// neither.
    private var isDrainWorthwhileForBatches: Bool {
        // In a dense stream of values, the few that met both intervals are soon outnumbered, and
        // stopping the clients would empty the map.
        if clusters.first.scenario.workload.isRapidlyPaced { return false }

        // After a rewind, the new interval starts at the moment shown, which a drain would leave.
        if state.run.cluster.isRewound { return false }

        // Drain if the dashboard will then broadcast a value to demonstrate the new interval.
        return shouldDemonstrateCommands(in: state.run.cluster.snapshot)
    }
}

extension AntiEntropyActivation {
    /// The command that sets the protocol that the user wants, with anti-entropy added.
    fileprivate var protocolCommand: LiveCommand {
        .change(.broadcastProtocol(scenario.broadcastProtocol))
    }

    /// Returns `commands` with `protocolCommand` in place of each command that sets the protocol.
    fileprivate func replacingProtocol(in commands: [LiveCommand]) -> [LiveCommand] {
        commands.map { given in
            if case .change(.broadcastProtocol) = given { protocolCommand } else { given }
        }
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
