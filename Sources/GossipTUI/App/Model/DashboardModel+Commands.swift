import Drawing
import Engine
import Formats
import Text

/// Applying commands, such as a new topology or a partition, to the running clusters.
///
/// The dashboard surrounds the user's commands with steps of its own, where they are needed:
///
/// 1. It switches on *anti-entropy*, the periodic repair of losses, as for a partition.
/// 2. It *drains* the cluster: the clients wait until the values in flight have arrived, so that no
///    value meets both the old and the new settings.
/// 3. It applies the user's commands.
/// 4. It broadcasts a value, the *demonstration*, which shows their effect.
///
/// If the user has rewound, the first command of any of these steps discards the rest of the run.
/// That is a *fork*.
extension DashboardModel {
    /// Applies the `requested` commands, and starts their demonstration. Returns the `notice` of
    /// their action, extended by what else has happened.
    ///
    /// A caller that has already drained a copy of the clusters passes it as `drainedCopy`, which
    /// saves simulating the drain again.
    mutating func apply(
        _ requested: [LiveCommand], notice: Notice, drainedCopy: DrainedClusters? = nil
    ) -> Notice {
        // The mode may react to a command. For example, a race ends its pause after a lap.
        state.run.mode.behavior.noteCommand(in: &state)
        // Run on from 1.187 s to 1.2 s, say, so that the commands' recorded time has few digits.
        clusters.advanceToRoundedTime(of: state)

        let preparation = prepare(for: requested, drainedCopy: drainedCopy)
        let previous = clusters.first.snapshot(recentValueCount: state.columns)
        let isFork = applyToClusters(preparation.pendingCommands)

        var notice = notice
        let demonstrationClause = demonstrate(requested, after: previous)
        notice.add(demonstrationClause)
        notice.add(preparation.paceClause)
        if let antiEntropy = preparation.antiEntropy {
            notice.add(clause(announcing: antiEntropy, after: notice))
        }
        if preparation.pendingCommands.contains(where: \.cutsLinks) {
            describeCut(by: preparation.pendingCommands, in: previous.scenario, notice: &notice)
        }
        if preparation.isFork || isFork { notice.add(finishFork()) }
        return notice
    }

    /// Applies `commands` as they are. Returns true if they have made a fork.
    private mutating func applyToClusters(_ commands: [LiveCommand]) -> Bool {
        var isFork = false
        for command in commands {
            if clusters.apply(command) { isFork = true }
        }
        return isFork
    }

    // MARK: Preparing the cluster

    /// The result of preparing the cluster for the user's commands.
    private struct Preparation {
        /// The commands still to be applied: the user's, adapted to the anti-entropy and the drain.
        var pendingCommands: [LiveCommand]
        /// The anti-entropy that is switched on; nil if there is none.
        var antiEntropy: AntiEntropyActivation?
        /// The words about a new pace, the clients' schedule for values; nil if there is none.
        var paceClause: String?
        /// True if any step of the preparation has made a fork.
        var isFork = false
    }

    /// Gives the cluster the anti-entropy and the drain that the `requested` commands need, if any.
    private mutating func prepare(for requested: [LiveCommand], drainedCopy: DrainedClusters?)
        -> Preparation
    {
        var preparation = Preparation(pendingCommands: requested)

        // The user may have rewound into an earlier drain, where the clients are stopped. Restart
        // them first, or `wanted` would keep them stopped.
        let clientRestarts = clusters.first.history.upcomingClientRestarts
        preparation.isFork = applyToClusters(clientRestarts)

        let present = clusters.first.scenario
        let wanted = present.applying(requested)

        if let antiEntropy = antiEntropyToSwitchOn(for: requested, leadingTo: wanted) {
            switchOn(antiEntropy, in: &preparation)
        }

        // The caller's copy is out of date if the steps above had anything to do.
        let isCopyUpToDate = clientRestarts.isEmpty && preparation.antiEntropy == nil
        let usableCopy = isCopyUpToDate ? drainedCopy : nil
        if needsDrain(before: ScenarioDifference(from: present, to: wanted)),
            let drained = usableCopy ?? DrainedClusters(clusters)
        {
            clusters = drained.clusters
            if drained.isFork { preparation.isFork = true }
            // If the drain has stopped the clients, add the commands that restart them.
            preparation.pendingCommands = drained.commandsRestoring(
                wanted.workload, after: preparation.pendingCommands)
        }

        if let pace = wanted.workload.pace, pace != present.workload.pace {
            preparation.paceClause = SteadyLoad.clause(announcing: pace)
        }
        return preparation
    }

    /// Switches `antiEntropy` on. It is a part of the protocol, so this sets a whole protocol.
    private mutating func switchOn(
        _ antiEntropy: AntiEntropyActivation, in preparation: inout Preparation
    ) {
        preparation.antiEntropy = antiEntropy

        if changesProtocol(preparation.pendingCommands) {
            // The user's new protocol must wait for any drain, and its anti-entropy waits with it.
            preparation.pendingCommands = antiEntropy.replacingProtocol(
                in: preparation.pendingCommands)
        } else if applyToClusters([antiEntropy.protocolCommand]) {
            preparation.isFork = true
        }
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

    /// True if a new batch interval should get a drain. No value is lost without one. The drain
    /// only keeps the comparison clean, because a value that met both intervals would be
    /// typical of neither.
    private var isDrainWorthwhileForBatches: Bool {
        // In a dense stream of values, the few that met both intervals are soon outnumbered, and
        // stopping the clients would empty the map.
        if clusters.first.scenario.workload.isRapidlyPaced { return false }

        if state.run.cluster.isRewound { return false }
        return shouldDemonstrateCommands(in: state.run.cluster.snapshot)
    }

    /// Returns the anti-entropy to switch on along with `commands`; nil if there is none.
    /// `scenario` has the settings after the commands.
    func antiEntropyToSwitchOn(for commands: [LiveCommand], leadingTo scenario: Scenario)
        -> AntiEntropyActivation?
    {
        guard state.run.exploration.awaitsAntiEntropy(in: state.context) else { return nil }
        return AntiEntropyActivation(
            for: scenario, isRequiredByCommand: commands.contains(where: \.losesValues))
    }

    /// Returns true if `commands` change any setting of the broadcast protocol.
    private func changesProtocol(_ commands: [LiveCommand]) -> Bool {
        let present = clusters.first.scenario
        return present.applying(commands).broadcastProtocol != present.broadcastProtocol
    }

    // MARK: The notice

    /// Returns the words about `antiEntropy` to append to `notice`. They leave out the reason if
    /// the notice would need a second line, which would cover the row of views.
    private func clause(announcing antiEntropy: AntiEntropyActivation, after notice: Notice)
        -> String
    {
        let withReason = antiEntropy.clause
        let withoutReason = AntiEntropyActivation.shortClause
        let separatorColumns = "; ".count
        let marginColumns = 1
        let neededColumns =
            marginColumns + notice.text.columns + separatorColumns + withReason.columns
        return neededColumns > state.columns ? withoutReason : withReason
    }

    /// Adds to `notice` what a user may not expect of the cut that `commands` have just made.
    private mutating func describeCut(
        by commands: [LiveCommand], in scenario: Scenario, notice: inout Notice
    ) {
        updateState()
        if state.run.cluster.snapshot.gossipBypassesCut { notice.add("gossip goes around the cut") }
        notice.advice =
            commands.isolationNote(in: scenario)
            ?? state.clusterCommands.adviceOnPartialCut(by: commands)
    }

    /// Updates the state after a fork. Returns the clause that tells the user where the replaced
    /// part of the run can still be seen.
    private mutating func finishFork() -> String {
        // If a stored session was being replayed, playback no longer pauses at its end.
        state.run.clock.sessionEnd = nil
        updateState()

        let isSingleCluster = clusters.rivals.isEmpty
        guard isSingleCluster else { return "later events are gone" }

        // The charts normally draw the replaced run beside the new one. While they compare the old
        // and the new settings instead, it is hidden until the user closes that comparison.
        let isCovered = state.run.cluster.comparison?.isShownInsteadOfEarlierRun == true
        return "the earlier run stays \(isCovered ? "behind the comparison" : "in the charts")"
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

extension Clusters {
    /// Advances simulated clusters that are playing to the next round time, such as 1.2 s instead
    /// of 1.187 s. A shell command that repeats the run contains the time of each of the user's
    /// commands, and round times keep it short.
    mutating func advanceToRoundedTime(of state: DashboardState) {
        let isSimulated = state.run.cluster.realNodes == nil
        guard state.run.clock.playback == .playing, isSimulated else { return }

        let roundTime = state.run.clock.speed.commandTime(at: now)
        _ = advance(to: Waypoint(limit: roundTime), while: { true })
    }
}
