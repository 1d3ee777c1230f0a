import Drawing
import Engine

/// Changing the topology without losing values.
///
/// A flood whose links change midway misses nodes. So the cluster is drained first: the clients
/// wait, by a recorded command, until the values in flight have arrived. If that is not possible,
/// or if the run is judged at its end, the new topology gets a new run. In a judged run, so do new
/// batches.
extension DashboardModel {
    /// Returns the new run that must replace the commands of `effect`, or else `effect`.
    mutating func protectingValues(from effect: Effect) -> Effect {
        guard case .commands(let commands) = effect,
            state.mode.traits.demonstratesCommands, state.isSingleSimulation
        else { return effect }
        var (scenario, trial) = (clusters.first.scenario, clusters)
        let batching = scenario.broadcastProtocol.batching
        for case .change(let change) in commands { change.apply(to: &scenario) }
        let isBatching = !commands.changeTopology
        // Batches lose no value, so in the past they begin a branch like any other command.
        guard !isBatching || scenario.broadcastProtocol.batching != batching && !state.isPast else {
            return effect
        }
        let isJudged = state.hasOutcome && scenario.workload.timeLimit != nil
        // A new run would end the faults that the user has caused.
        let hasOwnFaults =
            !state.snapshot.faults.isEmpty
            && clusters.first.history.entries.contains(where: \.isFault)
        let needsVerdict = isJudged && !hasOwnFaults
        // Nodes that choose their own links have taken them from the topology at their start.
        let needsStart = state.snapshot.hasChosenLinks
        // Anti-entropy repairs what a flood misses.
        let mayLoseValues = !isBatching && !state.snapshot.scenario.broadcastProtocol.repairsLosses
        guard
            needsVerdict || (!isBatching && (needsStart || state.isOver))
                || (mayLoseValues && trial.drain() == nil)
        else {
            return effect
        }
        let playback = state.playback
        state.resetKeepingChoices(nodeCount: scenario.nodeCount)
        if playback == .paused && !clusters.isOver { state.playback = .paused }
        let subject = isBatching ? state.notice ?? "batches" : "topology \(scenario.overlay.title)"
        let reason = needsVerdict ? ", for its own verdict" : ""
        state.notice =
            "\(subject): a new run\(reason); "
            + "\(state.keys.label(for: .run(.back))) goes back"
        return .restart(scenario)
    }
}

extension DashboardState {
    /// True if the screen has one cluster, whose nodes are simulated.
    var isSingleSimulation: Bool { realNodes == nil && rivals.isEmpty }
}

extension [LiveCommand] {
    /// True if one of the commands sets or edits the topology.
    var changeTopology: Bool { contains { $0.overlay != nil } }
}

extension RunHistory.Entry {
    fileprivate var isFault: Bool {
        switch liveCommand {
        case .partition, .strike: true
        case .broadcast, .change, .heal, .healLinks, .restart, .resume, .message: false
        }
    }
}
