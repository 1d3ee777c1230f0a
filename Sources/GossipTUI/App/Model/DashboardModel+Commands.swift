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
/// 3. It broadcasts a value, the *demonstration*, which shows their effect.
/// 4. It reports all this in the *notice*, the message above the screen's footer.
///
/// If the user has rewound, the first command of any step discards the rest of the run. That is a
/// *fork*.
extension DashboardModel {
    /// Performs the four steps for the commands that the user has `requested`. Returns `notice`,
    /// which describes the request, extended by what else has happened.
    ///
    /// `drainedCopy` is a copy of the clusters in which the values in flight have already arrived.
    /// A caller that has one passes it, which saves simulating that wait again.
    mutating func apply(
        _ requested: [LiveCommand], notice: Notice, drainedCopy: DrainedClusters? = nil
    ) -> Notice {
        // The mode, the kind of screen that is open, may react: a race ends its pause, for example.
        state.run.mode.behavior.noteCommand(in: &state)
        // Run on from 1.187 s to 1.2 s, say, so that the commands' recorded time has few digits.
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

        // 4. Report. A clause is a part of the notice; a nil clause adds nothing.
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

    /// Returns the words that say that `antiEntropy`, the periodic repair of losses, is now on.
    /// They leave out the reason if `notice` would then need a second line, which would cover the
    /// row of views.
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
        by commands: [LiveCommand], givenIn scenario: Scenario, notice: inout Notice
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

        let hasSeveralClusters = !clusters.rivals.isEmpty
        if hasSeveralClusters { return "later events are gone" }

        // The charts normally draw the replaced run beside the new one. While they compare the old
        // and the new settings instead, it is hidden until the user closes that comparison.
        let isCovered = state.run.cluster.comparison?.isShownInsteadOfEarlierRun == true
        return "the earlier run stays \(isCovered ? "behind the comparison" : "in the charts")"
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
