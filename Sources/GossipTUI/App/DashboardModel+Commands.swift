import Drawing
import Engine
import Formats
import Text

/// Applying commands to the clusters.
extension DashboardModel {
    /// Applies `commands`, and picks a value that shows their effect. Returns the `notice` of their
    /// action, with what else has happened. `drained` saves draining the clusters a second time.
    mutating func apply(_ commands: [LiveCommand], notice: Notice, drained: DrainedClusters? = nil)
        -> Notice
    {
        state.run.mode.behavior.noteCommand(in: &state)
        clusters.reachRoundTime(of: state)
        var commands = commands
        var drained = drained
        var isFork = false
        for command in clusters.first.history.pendingResumption {
            if clusters.apply(command) { isFork = true }
            drained = nil
        }

        let impact = CommandImpact(of: commands, on: clusters.first.scenario)
        let repair = deferredAntiEntropy(for: impact)
        if let repair {
            if start(repair, for: &commands, impact) { isFork = true }
            drained = nil
        }

        if needsDrain(before: impact), let result = drained ?? DrainedClusters(clusters) {
            clusters = result.clusters
            isFork = isFork || result.isFork
            commands = result.resuming(impact.scenario.workload, after: commands)
        }

        let previous = clusters.first.snapshot(columns: state.columns)
        for command in commands where clusters.apply(command) { isFork = true }

        var notice = notice
        notice.add(demonstrate(impact, after: previous))
        if let pace = impact.newPace { notice.add(SteadyLoad.clause(announcing: pace)) }
        if let repair {
            // A second line would cover the row of views.
            let isTight = notice.text.columns + repair.clause.columns + 3 > state.columns
            notice.add(isTight ? DeferredAntiEntropy.fact : repair.clause)
        }
        if impact.cutsLinks {
            updateState()
            if state.run.cluster.snapshot.gossipBypassesCut {
                notice.add("gossip goes around the cut")
            }
            notice.advice =
                commands.isolationNote(in: previous.scenario)
                ?? state.commands.adviceOnPartialCut(by: commands)
        }

        guard isFork else { return notice }
        state.run.clock.sessionEnd = nil
        updateState()
        let isCovered = state.run.cluster.latestChange.comparedSetting != nil
        let place = isCovered ? "behind the comparison" : "in the charts"
        notice.add(
            clusters.rivals.isEmpty ? "the earlier run stays \(place)" : "later events are gone")
        return notice
    }

    /// Returns true if the values in flight should arrive before commands with this `impact`.
    private func needsDrain(before impact: CommandImpact) -> Bool {
        guard state.run.cluster.isSingleSimulation else { return false }
        // A paused picture stays where it is for a link that is only added.
        if impact.changesTopology, !state.run.cluster.snapshot.isTopologyUnused {
            return state.run.clock.playback != .paused || !impact.onlyAddsLinks
        }

        // Batches lose nothing, but a value that met both intervals would be typical of neither. In
        // a stream, such values are soon outnumbered, and a gap would empty the map.
        return impact.changesBatches && !impact.previous.workload.isStream
            && !state.run.cluster.isPast && demonstratesCommands
    }

    /// Returns the anti-entropy that commands with this `impact` switch on; nil if they do not.
    func deferredAntiEntropy(for impact: CommandImpact) -> DeferredAntiEntropy? {
        guard state.run.exploration.awaitsAntiEntropy(in: state.context) else { return nil }
        return DeferredAntiEntropy(for: impact.scenario, isNeeded: impact.losesValues)
    }

    /// Switches anti-entropy on with a recorded command. Returns true if that replaced the rest of
    /// the run.
    private mutating func start(
        _ repair: DeferredAntiEntropy, for commands: inout [LiveCommand], _ impact: CommandImpact
    ) -> Bool {
        let command = LiveCommand.change(.broadcastProtocol(repair.scenario.broadcastProtocol))
        guard impact.scenario.broadcastProtocol != impact.previous.broadcastProtocol else {
            return clusters.apply(command)
        }
        commands = commands.map { if case .change(.broadcastProtocol) = $0 { command } else { $0 } }
        return false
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
