import Drawing
import Engine
import Formats

/// Applying commands to the clusters.
extension DashboardModel {
    /// Applies `commands`, and picks a value that shows their effect.
    mutating func apply(_ commands: [LiveCommand]) {
        state.mode.behavior.noteCommand(in: &state)
        clusters.reachRoundTime(of: state)
        var commands = commands
        var isFork = startAntiEntropy(for: &commands)
        if needsDrain(before: commands) {
            var drained = clusters
            if let result = drained.drain() {
                clusters = drained
                isFork = isFork || result.isFork
                commands += result.resumption
            }
        }
        let previous = clusters.first.snapshot(columns: state.columns)
        for command in commands where clusters.apply(command) { isFork = true }
        demonstrate(commands, after: previous)
        if let note = commands.isolationNote(in: previous.scenario) {
            showNotice(
                [state.notice, note].compactMap(\.self).joined(separator: "; "),
                for: Self.longNoticeDuration)
        }

        guard isFork else { return }
        state.sessionEnd = nil
        state.notice? +=
            clusters.rivals.isEmpty
            ? "; the earlier run stays in the charts" : "; later events are gone"
    }

    /// Returns true if the values in flight should arrive before `commands` take effect.
    private func needsDrain(before commands: [LiveCommand]) -> Bool {
        guard state.isSingleSimulation else { return false }
        // A paused picture stays where it is for a link that is only added.
        if commands.changeTopology { return state.playback != .paused || !onlyAddLinks(commands) }

        // Batches lose nothing, but a value that met both intervals would be typical of neither.
        let present = clusters.first.scenario
        var changed = present
        for case .change(let change) in commands { change.apply(to: &changed) }
        return changed.broadcastProtocol.batching != present.broadcastProtocol.batching
            && present.workload.isPaced && !state.isPast && demonstratesCommands
    }

    /// Returns true if the topology of `commands` has all links of the present topology.
    private func onlyAddLinks(_ commands: [LiveCommand]) -> Bool {
        let present = state.snapshot.neighbors
        return commands.compactMap(\.overlay).allSatisfy { overlay in
            zip(present, overlay.neighbors(nodeCount: present.count)).allSatisfy {
                $0.allSatisfy($1.contains)
            }
        }
    }

    /// Switches deferred anti-entropy on if `commands` need it, with a recorded command, and says
    /// so. Returns true if that command replaced the rest of the run.
    private mutating func startAntiEntropy(for commands: inout [LiveCommand]) -> Bool {
        guard state.awaitsAntiEntropy else { return false }
        var changed = clusters.first.scenario
        for case .change(let change) in commands { change.apply(to: &changed) }
        guard changed.withAntiEntropy != changed, changed.acceptsDeferredAntiEntropy,
            changed.needsAntiEntropy || commands.contains(where: \.losesValues)
        else { return false }
        let reason = changed.broadcastProtocol.rule.sendsNothing ? "spread values" : "repair losses"
        let start =
            commands.contains(where: \.cutsLinks)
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
        guard state.playback == .playing && state.realNodes == nil else { return }
        _ = advance(to: Waypoint(limit: state.speed.commandTime(at: now))) { true }
    }
}
