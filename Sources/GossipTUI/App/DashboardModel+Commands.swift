import Drawing
import Engine
import Formats

/// Applying commands to the clusters.
extension DashboardModel {
    /// Applies `commands`, and picks a value that shows their effect. Returns the action's notice,
    /// with what else has happened. `drained` saves draining the clusters a second time.
    mutating func apply(_ commands: [LiveCommand], drained: DrainedClusters? = nil) -> Notice? {
        state.run.mode.behavior.noteCommand(in: &state)
        clusters.reachRoundTime(of: state)
        var commands = commands
        var drained = drained
        let impact = CommandImpact(of: commands, on: clusters.first.scenario)

        var notice = state.notice.text.map { Notice($0) }
        var isFork = false
        if needsAntiEntropy(for: impact) {
            notice = antiEntropyNotice(for: impact, after: notice?.text)
            isFork = startAntiEntropy(for: &commands, in: impact.scenario)
            drained = nil
        }

        if needsDrain(before: impact), let result = drained ?? DrainedClusters(clusters) {
            clusters = result.clusters
            isFork = isFork || result.isFork
            commands += result.resumption
        }

        let previous = clusters.first.snapshot(columns: state.columns)
        for command in commands where clusters.apply(command) { isFork = true }
        if let text = demonstrate(impact, after: previous) { notice = Notice(text) }
        if let note = commands.isolationNote(in: previous.scenario) {
            notice = .long([notice?.text, note].compactMap(\.self).joined(separator: "; "))
        }

        guard isFork else { return notice }
        state.run.clock.sessionEnd = nil
        updateState()
        let isCovered = state.run.cluster.latestChange.comparedSetting != nil
        let place = isCovered ? "behind the comparison" : "in the charts"
        notice?.text +=
            clusters.rivals.isEmpty ? "; the earlier run stays \(place)" : "; later events are gone"
        return notice
    }

    /// Returns true if the values in flight should arrive before commands with this `impact`.
    private func needsDrain(before impact: CommandImpact) -> Bool {
        guard state.run.cluster.isSingleSimulation else { return false }
        // A paused picture stays where it is for a link that is only added.
        if impact.changesTopology, !state.run.cluster.snapshot.isTopologyUnused {
            return state.run.clock.playback != .paused || !impact.onlyAddsLinks
        }

        // Batches lose nothing, but a value that met both intervals would be typical of neither.
        return impact.changesBatches && !state.run.cluster.isPast && demonstratesCommands
    }

    /// Returns true if commands with this `impact` need the anti-entropy that was deferred.
    private func needsAntiEntropy(for impact: CommandImpact) -> Bool {
        guard state.run.experiment.awaitsAntiEntropy(in: state.context) else { return false }
        let changed = impact.scenario
        return changed.withAntiEntropy != changed && changed.acceptsDeferredAntiEntropy
            && (changed.needsAntiEntropy || impact.losesValues)
    }

    private func antiEntropyNotice(for impact: CommandImpact, after text: String?) -> Notice {
        let key = state.keys.label(for: .cluster(.toggleCut))
        let start = impact.cutsLinks ? "partitioned: \(key) heals; " : text.map { "\($0); " } ?? ""
        let reason =
            impact.scenario.broadcastProtocol.rule.sendsNothing ? "spread values" : "repair losses"
        return Notice("\(start)anti-entropy is now on, to \(reason)", for: .seconds(4))
    }

    /// Switches anti-entropy on with a recorded command. Returns true if that replaced the rest of
    /// the run.
    private mutating func startAntiEntropy(for commands: inout [LiveCommand], in changed: Scenario)
        -> Bool
    {
        let command = LiveCommand.change(
            .broadcastProtocol(changed.withAntiEntropy.broadcastProtocol))
        guard changed.broadcastProtocol != clusters.first.scenario.broadcastProtocol else {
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
