import Drawing
import Engine

/// Changing the topology without losing values.
///
/// A flood whose links change midway misses nodes. Under any protocol, a value that meets two
/// topologies or two batch intervals is typical of neither. So the cluster is drained first: the
/// clients wait until the values in flight have arrived. They are paused with an ordinary recorded
/// command, `rate 0`, so neither the engine nor `--do` needs a special case.
///
/// If draining is not possible, or if the run has one result, the new topology gets a new run. In a
/// run that ends in a verdict, so does a new batch interval. Real nodes get the new topology at
/// once, to show how they cope.
extension DashboardModel {
    /// Returns the scenario of the new run that must replace `commands`, and says so in `notice`;
    /// nil if they can be applied to the present run. Sets `drained` if it had to drain the
    /// clusters to find that out.
    mutating func newRun(
        for commands: [LiveCommand], notice: inout Notice, drained: inout DrainedClusters?
    ) -> Scenario? {
        guard state.run.mode.traits.demonstratesCommands, state.run.cluster.isSingleSimulation
        else { return nil }
        let wanted = clusters.first.scenario.applying(commands)
        let difference = ScenarioDifference(from: clusters.first.scenario, to: wanted)

        // Batches lose no value, so in the past they begin a branch like any other command.
        let changesBatchesNow = difference.changesBatches && !state.run.cluster.isPast
        guard difference.changesTopology || changesBatchesNow else { return nil }
        guard needsVerdict || (difference.changesTopology && needsStart(&drained)) else {
            return nil
        }

        let repair = deferredAntiEntropy(for: commands, leadingTo: wanted)
        let scenario = repair?.scenario ?? wanted
        var purpose = needsVerdict ? ", for its own verdict" : ""
        if difference.changesTopology, !scenario.broadcastProtocol.usesTopology {
            purpose = ", but the nodes do not use its links"
        }
        notice.add("a new run\(purpose)")
        notice.add(repair?.clause)
        notice.add("\(state.keys.label(for: .run(.back))) goes back")

        let playback = state.run.clock.playback
        state.run = state.run.next(scenario, isVariation: true)
        if playback == .paused && !clusters.isOver { state.run.clock.playback = .paused }
        return scenario
    }

    /// True if the run ends in a verdict, which belongs to one setting. A new run would end the
    /// faults that the user has caused, so those come first.
    private var needsVerdict: Bool {
        let hasOwnFaults =
            !state.run.cluster.snapshot.faults.isEmpty
            && clusters.first.history.entries.contains(where: \.isFault)
        return state.hasOutcome && clusters.first.scenario.workload.timeLimit != nil
            && !hasOwnFaults
    }

    /// Returns true if the present run cannot show a new topology. Sets `drained` if it had to
    /// drain the clusters to find that out.
    private func needsStart(_ drained: inout DrainedClusters?) -> Bool {
        let present = clusters.first.scenario
        if state.run.cluster.isOver { return true }
        if state.run.cluster.snapshot.isTopologyUnused { return false }

        // A file may keep what it has read of its neighbours. A run that ends when all nodes have
        // its value has no second value.
        if state.run.cluster.snapshot.runsProtocolFile || present.endsAtConvergence {
            return true
        }

        // Anti-entropy repairs what a flood misses.
        if present.broadcastProtocol.repairsLosses { return false }
        var trial = clusters
        trial.reachRoundTime(of: state)
        drained = DrainedClusters(trial)
        return drained == nil
    }
}

extension RunHistory.Entry {
    fileprivate var isFault: Bool {
        switch liveCommand {
        case .partition, .strike: true
        case .broadcast, .change, .heal, .healLinks, .restart, .resume, .message: false
        }
    }
}
