import Drawing
import Engine

/// Starting a new run, for a change that the present run cannot show.
///
/// Usually a change needs no new run: `apply` drains the cluster, and then applies it. A run that
/// ends in a verdict starts again for a new topology or batch interval. `needsStart` has the other
/// cases in which a topology does. Real nodes get the new topology at once, to show how they cope.
extension DashboardModel {
    /// Prepares the screen's state for a new run, if `commands` need one, and says so in `notice`.
    /// Returns its scenario for `restart(as:after:)`; nil if the commands can be applied to the
    /// present run. Sets `drained` if it had to drain the clusters to find that out.
    mutating func prepareNewRun(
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

    /// Starts a new run of `scenario`. If only nodes were added or removed since `previous`, the
    /// value on the map starts again at the same node. Another topology gets its comparison, for
    /// which the new run keeps the old scenario as its `predecessor`.
    mutating func restart(as scenario: Scenario, after previous: RunState) {
        clusters = Clusters(clusters.first.restarted(as: scenario))
        let earlier = previous.cluster.snapshot
        let difference = ScenarioDifference(from: earlier.scenario, to: scenario)
        guard difference.changesTopology else { return }

        if difference.replacesTopology {
            let present = clusters.first.snapshot(columns: 0)
            guard demonstratesCommands(in: present),
                let origin = comparedTopologies(at: present)?.origin
            else { return }
            if !clusters.first.moveFirstValue(to: origin) {
                demonstrateTopology(from: origin, in: present)
            }
            return
        }

        // The broadcast below is a command like the user's, which needs the new run's state.
        updateState()

        // A checked run must not get extra requests.
        let takesValues = !state.hasOutcome && state.run.cluster.realNodes == nil
        let origin = earlier.spread(of: previous.selection.value)?.origin ?? previous.selection.node
        guard state.run.clock.speed.isWatchable, takesValues,
            let node = clusters.first.scenario.counterpart(of: origin, in: earlier.scenario)
        else { return }

        // The clients' first value goes first, so that the two do not overlap.
        clusters.advance(to: clusters.now + .milliseconds(50))
        if scenario.workload.rest != nil { _ = clusters.drain() }
        _ = apply([.broadcast(at: node)], notice: Notice(""))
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

extension Scenario {
    /// Returns the node of this scenario that is `node` of an earlier one, if the topologies
    /// differ only by added and removed nodes. For a removed node, it is the next one.
    fileprivate func counterpart(of node: NodeID, in earlier: Scenario) -> NodeID? {
        let old = earlier.overlay
        let new = overlay
        guard new.edits.count > old.edits.count, new.edits.starts(with: old.edits),
            new.base == old.base, new.baseNodeCount == old.baseNodeCount ?? earlier.nodeCount
        else { return nil }
        return min(new.node(withEditNumber: old.editNumber(of: node)), NodeID(nodeCount - 1))
    }
}
