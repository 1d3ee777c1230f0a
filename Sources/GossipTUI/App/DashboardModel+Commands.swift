import Drawing
import Engine
import Formats
import Text

/// Applying commands, such as a new topology or a partition, to the running clusters.
///
/// Two preparations may come before the user's commands:
///
/// * *Deferred anti-entropy* is switched on, if the commands make it necessary.
/// * The cluster is *drained*: the values in flight arrive, as `DrainedClusters` explains.
///
/// A command at a past moment makes a *fork*: it replaces the rest of the run.
extension DashboardModel {
    /// Applies the `requested` commands, and picks a value that shows their effect. Returns the
    /// `notice` of their action, with what else has happened. `drained` saves draining the clusters
    /// a second time.
    mutating func apply(_ requested: [LiveCommand], notice: Notice, drained: DrainedClusters? = nil)
        -> Notice
    {
        state.run.mode.behavior.noteCommand(in: &state)
        clusters.reachRoundTime(of: state)
        var commands = requested
        // This copy is discarded as soon as a command changes the clusters from which it was made.
        var drained = drained
        var isFork = false

        // 1. If the user has rewound into an earlier drain, let the clients continue. The fork
        // would otherwise lose the commands that did so.
        for command in clusters.first.history.pendingResumption {
            if clusters.apply(command) { isFork = true }
            drained = nil
        }

        // 2. Prepare the cluster: give it anti-entropy, and let the values in flight arrive.
        let present = clusters.first.scenario
        let wanted = present.applying(requested)
        let repair = deferredAntiEntropy(for: requested, leadingTo: wanted)
        if let repair {
            if start(repair, for: &commands) { isFork = true }
            drained = nil
        }
        if needsDrain(before: ScenarioDifference(from: present, to: wanted)),
            let result = drained ?? DrainedClusters(clusters)
        {
            clusters = result.clusters
            isFork = isFork || result.isFork
            commands = result.resuming(wanted.workload, after: commands)
        }

        // 3. Apply the commands, and broadcast a value that shows their effect. They are now in the
        // history, where `ChangeDetector` finds them for the next frame.
        let previous = clusters.first.snapshot(columns: state.columns)
        for command in commands {
            let replacesRest = clusters.apply(command)
            isFork = isFork || replacesRest
        }
        var notice = notice
        notice.add(demonstrate(requested, after: previous))

        // 4. Say what else has happened.
        if let pace = wanted.workload.pace, pace != present.workload.pace {
            notice.add(SteadyLoad.clause(announcing: pace))
        }
        if let repair {
            // The long form must fit into one line, because a second would cover the row of views.
            let isTight = notice.text.columns + repair.clause.columns + 3 > state.columns
            notice.add(isTight ? DeferredAntiEntropy.fact : repair.clause)
        }
        if commands.contains(where: \.cutsLinks) {
            describeCut(by: commands, in: previous.scenario, notice: &notice)
        }
        if isFork { notice.add(finishFork()) }
        return notice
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

    /// Forgets the end of a run that a command in the past has replaced. Returns the clause that
    /// says where that run is now.
    private mutating func finishFork() -> String {
        state.run.clock.sessionEnd = nil
        updateState()
        guard clusters.rivals.isEmpty else { return "later events are gone" }

        let isCovered = state.run.cluster.comparison?.coversEarlierRun == true
        return "the earlier run stays \(isCovered ? "behind the comparison" : "in the charts")"
    }

    /// Returns true if the values in flight should arrive before the settings change by this
    /// `difference`.
    private func needsDrain(before difference: ScenarioDifference) -> Bool {
        let cluster = state.run.cluster
        guard cluster.isSingleSimulation else { return false }

        // A paused picture stays where it is for a link that is only added.
        if difference.changesTopology, !cluster.snapshot.isTopologyUnused {
            return state.run.clock.playback != .paused || !difference.onlyAddsLinks
        }

        // A new batch interval loses nothing, but a value that met both intervals would be typical
        // of neither. A stream of values is not drained: such values are soon outnumbered there,
        // and a gap would empty the map.
        return difference.changesBatches && !clusters.first.scenario.workload.isStream
            && !cluster.isPast && demonstratesCommands(in: cluster.snapshot)
    }

    /// Returns the anti-entropy that `commands`, which lead to `scenario`, switch on; nil if they
    /// do not.
    func deferredAntiEntropy(for commands: [LiveCommand], leadingTo scenario: Scenario)
        -> DeferredAntiEntropy?
    {
        guard state.run.exploration.awaitsAntiEntropy(in: state.context) else { return nil }
        return DeferredAntiEntropy(for: scenario, isNeeded: commands.contains(where: \.losesValues))
    }

    /// Switches anti-entropy on with a recorded command. If `commands` set the protocol, they would
    /// switch it off again, so it becomes a part of them. Returns true if the rest of the run was
    /// replaced.
    private mutating func start(_ repair: DeferredAntiEntropy, for commands: inout [LiveCommand])
        -> Bool
    {
        let protocolWithRepair = LiveCommand.change(
            .broadcastProtocol(repair.scenario.broadcastProtocol))
        let present = clusters.first.scenario
        let changesProtocol =
            present.applying(commands).broadcastProtocol != present.broadcastProtocol
        guard changesProtocol else { return clusters.apply(protocolWithRepair) }

        commands = commands.map { command in
            if case .change(.broadcastProtocol) = command { protocolWithRepair } else { command }
        }
        return false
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
    /// Advances running clusters to a round time, which keeps the times in shared commands short.
    mutating func reachRoundTime(of state: DashboardState) {
        guard state.run.clock.playback == .playing && state.run.cluster.realNodes == nil else {
            return
        }
        _ = advance(to: Waypoint(limit: state.run.clock.speed.commandTime(at: now))) { true }
    }
}
