import Drawing
import Engine
import Formats
import Text

/// Applying commands, such as a new topology or a partition, to the running clusters.
///
/// The dashboard surrounds the user's commands with steps of its own:
///
/// 1. It prepares the cluster, for example by letting the values in flight arrive.
/// 2. It applies the user's commands.
/// 3. It broadcasts a `Demonstration`, which shows their effect.
/// 4. It reports all this in the notice.
///
/// If the user has rewound, the first command of any step discards the rest of the run. That is a
/// *fork*.
extension DashboardModel {
    /// Performs the four steps for the commands that the user has `requested`. Returns `notice`,
    /// which describes the request, extended by what else has happened.
    ///
    /// A caller that has already drained a copy of the clusters passes it as `drainedCopy`, which
    /// saves simulating that wait again.
    mutating func apply(
        _ requested: [ClusterCommand], notice: Notice, drainedCopy: DrainedClusters? = nil
    ) -> Notice {
        // The mode may react: a race ends its pause, for example.
        state.run.mode.behavior.noteCommand(in: &state)
        clusters.advanceToRoundedTime(of: state)

        // 1. Prepare. This may adapt the commands: if it stops the clients while the values in
        // flight arrive, it appends commands that restart them.
        var preparation = prepare(for: requested, drainedCopy: drainedCopy)
        let adapted = preparation.pendingCommands

        // 2. Apply.
        let previous = snapshotAsWideAsScreen
        applyToClusters(adapted, notingForkIn: &preparation)

        // 3. Demonstrate what the user has asked for, without the appended commands.
        let demonstrationClause = demonstrate(requested, after: previous)

        // 4. Report.
        var notice = notice
        notice.add(demonstrationClause)
        notice.add(preparation.paceClause)  // such as "clients no longer send a steady load"
        if let antiEntropy = preparation.antiEntropy {
            notice.add(clause(announcing: antiEntropy, after: notice))
        }
        if adapted.contains(where: \.cutsLinks) {
            describeCut(by: adapted, givenIn: previous.scenario, notice: &notice)
        }
        if preparation.isFork { notice.add(finishFork()) }
        return notice
    }

    /// A snapshot of the first cluster that lists as many of the newest values as a row of the
    /// screen can show: one in each column.
    private var snapshotAsWideAsScreen: ClusterSnapshot {
        clusters.first.snapshot(recentValueCount: state.columns)
    }

    // MARK: The notice

    /// Returns the words that say that `antiEntropy` is now on. They leave out the reason if
    /// `notice` would then need a second line, which would cover the row of views.
    private func clause(announcing antiEntropy: AntiEntropyActivation, after notice: Notice)
        -> String
    {
        let withReason = antiEntropy.clause
        let withoutReason = AntiEntropyActivation.shortClause
        let separatorColumns = "; ".count
        let marginColumns = 1
        let neededColumns =
            marginColumns + notice.text.displayWidth + separatorColumns + withReason.displayWidth
        return neededColumns > state.columns ? withoutReason : withReason
    }

    /// Adds to `notice` what a user may not expect of the cut that `commands` have just made.
    /// `scenario` is the one before the commands, for which the user has written them.
    private mutating func describeCut(
        by commands: [ClusterCommand], givenIn scenario: Scenario, notice: inout Notice
    ) {
        updateState()
        if state.run.cluster.snapshot.gossipBypassesCut { notice.add("gossip goes around the cut") }
        notice.advice =
            commands.isolationNote(in: scenario)
            ?? state.clusterCommands.adviceOnPartialCut(by: commands)
    }

    /// Returns the clause that tells the user where the replaced part of the run can still be seen.
    private mutating func finishFork() -> String {
        // The run has left the stored session, so playback no longer pauses at that session's end.
        state.run.clock.sessionEnd = nil
        updateState()

        let hasSeveralClusters = !clusters.rivals.isEmpty
        if hasSeveralClusters { return "later events are gone" }

        // The charts normally draw the replaced run beside the new one. While they compare the old
        // and the new settings instead, it is hidden until the user closes that comparison.
        let isCovered = state.run.cluster.comparison?.isShownInsteadOfEarlierRun == true
        return "the earlier run stays \(isCovered ? "behind the comparison" : "in the charts")"
    }

    // MARK: Preparing

    // Some commands need anti-entropy, which may have been left off until then, or a drain
    // (`DrainedClusters`), or both.

    /// The record of what is done around the user's commands.
    private struct CommandPreparation {
        /// The commands still to be applied: the user's, adapted to the anti-entropy and the drain.
        var pendingCommands: [ClusterCommand]
        /// The anti-entropy that is switched on for the commands; nil if there is none.
        var antiEntropy: AntiEntropyActivation?
        /// The words that announce the clients' new pace; nil if the commands set none.
        var paceClause: String?
        var isFork = false
    }

    /// Prepares the clusters for the `requested` commands, which it does not apply yet.
    private mutating func prepare(for requested: [ClusterCommand], drainedCopy: DrainedClusters?)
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

    private mutating func applyToClusters(
        _ commands: [ClusterCommand], notingForkIn preparation: inout CommandPreparation
    ) {
        for command in commands {
            let isFork = clusters.apply(command)
            if isFork { preparation.isFork = true }
        }
    }

    // MARK: Anti-entropy

    /// Returns the anti-entropy to switch on along with `commands`; nil if there is none.
    /// `scenario` has the settings after the commands.
    func antiEntropyToSwitchOn(for commands: [ClusterCommand], leadingTo scenario: Scenario)
        -> AntiEntropyActivation?
    {
        let isOffUntilNeeded = state.run.exploration.awaitsAntiEntropy(in: state.context)
        guard isOffUntilNeeded else { return nil }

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
        let setWantedProtocol = ClusterCommand.change(.broadcastProtocol(wantedProtocol))

        if changesProtocol(preparation.pendingCommands) {
            preparation.pendingCommands = preparation.pendingCommands.map { command in
                if case .change(.broadcastProtocol) = command { setWantedProtocol } else { command }
            }
        } else {
            applyToClusters([setWantedProtocol], notingForkIn: &preparation)
        }
    }

    private func changesProtocol(_ commands: [ClusterCommand]) -> Bool {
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

extension ScenarioDifference {
    /// True if the new topology has all links of the previous topology. O(links).
    fileprivate var onlyAddsLinks: Bool {
        let lists = scenarios.map { $0.topology.neighbors(nodeCount: $0.nodeCount) }
        return zip(lists.baseline, lists.changed).allSatisfy { oldNeighbors, newNeighbors in
            oldNeighbors.allSatisfy(newNeighbors.contains)
        }
    }
}
