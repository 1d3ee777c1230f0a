import Drawing
import Engine
import Formats

/// Applying commands to the clusters.
extension DashboardModel {
    /// Applies `commands`, and picks a value that shows their effect.
    mutating func apply(_ commands: [LiveCommand]) {
        state.run.mode.behavior.noteCommand(in: &state)
        clusters.reachRoundTime(of: state)
        var commands = commands
        let impact = CommandImpact(of: commands, on: clusters.first.scenario)
        var isFork = startAntiEntropy(for: &commands, with: impact)

        if needsDrain(before: impact) {
            var drained = clusters
            if let result = drained.drain() {
                clusters = drained
                isFork = isFork || result.isFork
                commands += result.resumption
            }
        }

        let previous = clusters.first.snapshot(columns: state.columns)
        for command in commands where clusters.apply(command) { isFork = true }
        demonstrate(impact, after: previous)
        if let note = commands.isolationNote(in: previous.scenario) {
            showNotice(
                [state.notice, note].compactMap(\.self).joined(separator: "; "),
                for: Self.longNoticeDuration)
        }

        guard isFork else { return }
        state.run.clock.sessionEnd = nil
        state.notice? +=
            clusters.rivals.isEmpty
            ? "; the earlier run stays in the charts" : "; later events are gone"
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

    /// Switches deferred anti-entropy on if `commands` need it, with a recorded command, and says
    /// so. Returns true if that command replaced the rest of the run.
    private mutating func startAntiEntropy(
        for commands: inout [LiveCommand], with impact: CommandImpact
    ) -> Bool {
        guard state.awaitsAntiEntropy else { return false }
        let changed = impact.scenario
        guard changed.withAntiEntropy != changed, changed.acceptsDeferredAntiEntropy,
            changed.needsAntiEntropy || impact.losesValues
        else { return false }

        let reason = changed.broadcastProtocol.rule.sendsNothing ? "spread values" : "repair losses"
        let start =
            impact.cutsLinks
            ? "partitioned: \(state.keys.label(for: .cluster(.toggleCut))) heals" : state.notice
        state.notice = (start.map { "\($0); " } ?? "") + "anti-entropy is now on, to \(reason)"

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
