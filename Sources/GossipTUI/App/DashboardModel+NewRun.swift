import Drawing
import Engine

/// Starting a new run, for a change that the present run cannot show.
///
/// Usually a change needs no new run: `apply` drains the cluster, which lets the values in flight
/// arrive, and then applies the change. There are two exceptions:
///
/// * A run that ends in a verdict starts again for a new topology or batch interval.
/// * A new topology starts a new run in the cases that `needsRunForTopology` lists.
///
/// Real nodes get a new topology at once, to show how they cope.
///
/// `perform` first calls `prepareNewRun`, which changes the screen's state. If that returns a
/// scenario, `restart(as:after:)` then replaces the clusters.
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
        let needsNewRun =
            needsVerdict || (difference.changesTopology && needsRunForTopology(&drained))
        guard needsNewRun else { return nil }

        // The new run gets anti-entropy if the commands would have switched it on.
        let repair = deferredAntiEntropy(for: commands, leadingTo: wanted)
        let scenario = repair?.scenario ?? wanted

        var purpose = needsVerdict ? ", for its own verdict" : ""
        if difference.changesTopology, !scenario.broadcastProtocol.usesTopology {
            purpose = ", but the nodes do not use its links"
        }
        notice.add("a new run\(purpose)")
        notice.add(repair?.clause)
        notice.add("\(state.keys.label(for: .run(.back))) goes back")

        // The new run stays paused, unless the previous run had ended.
        let playback = state.run.clock.playback
        state.run = state.run.next(scenario, isVariation: true)
        if playback == .paused && !clusters.isOver { state.run.clock.playback = .paused }
        return scenario
    }

    /// Starts a new run of `scenario`. If its topology differs from that of the `previous` run, a
    /// value shows the difference.
    mutating func restart(as scenario: Scenario, after previous: RunState) {
        clusters = Clusters(clusters.first.restarted(as: scenario))
        let difference = ScenarioDifference(from: previous.cluster.snapshot.scenario, to: scenario)
        guard difference.changesTopology else { return }

        if difference.replacesTopology {
            startValueForComparison()
        } else {
            repeatShownValue(of: previous, in: scenario)
        }
    }

    /// Starts a value at the node from which the new topology is compared with the old one. The new
    /// run knows the old scenario as its `predecessor`.
    private mutating func startValueForComparison() {
        let present = clusters.first.snapshot(columns: 0)
        guard demonstratesCommands(in: present),
            let origin = comparedTopologies(at: present)?.origin
        else { return }

        if !clusters.first.moveFirstValue(to: origin) {
            demonstrateTopology(from: origin, in: present)
        }
    }

    /// Starts the value that the `previous` run had on the map again, at the same node. Does that
    /// only if `scenario` has the previous topology with further edits, such as an added node.
    private mutating func repeatShownValue(of previous: RunState, in scenario: Scenario) {
        // The broadcast below is a command like the user's, which needs the new run's state.
        updateState()

        // A judged run must not get extra requests.
        let takesValues = !state.hasOutcome && state.run.cluster.realNodes == nil
        let earlier = previous.cluster.snapshot
        let origin = earlier.spread(of: previous.selection.value)?.origin ?? previous.selection.node
        guard state.run.clock.speed.isWatchable, takesValues,
            let node = clusters.first.scenario.counterpart(of: origin, in: earlier.scenario)
        else { return }

        // The clients' first value goes first, so that the two do not overlap.
        clusters.advance(to: clusters.now + .milliseconds(50))
        if scenario.workload.rest != nil { _ = clusters.drain() }
        _ = apply([.broadcast(at: node)], notice: Notice(""))
    }

    /// True if a change needs a new run because the run ends in a verdict, which is valid for only
    /// one setting. False while the user's own faults are active, because a new run would end them.
    private var needsVerdict: Bool {
        let hasOwnFaults =
            !state.run.cluster.snapshot.faults.isEmpty
            && clusters.first.history.entries.contains(where: \.isFault)
        return state.hasOutcome && clusters.first.scenario.workload.timeLimit != nil
            && !hasOwnFaults
    }

    /// Returns true if the present run cannot show a new topology. Sets `drained` if it had to
    /// drain the clusters to find that out.
    private func needsRunForTopology(_ drained: inout DrainedClusters?) -> Bool {
        let present = clusters.first.scenario
        if state.run.cluster.isOver { return true }
        if state.run.cluster.snapshot.isTopologyUnused { return false }

        // A protocol file may keep what it has read of its neighbours. A run that ends when all
        // nodes have its value has no second value.
        if state.run.cluster.snapshot.runsProtocolFile || present.endsAtConvergence {
            return true
        }

        // Anti-entropy repairs what a flood misses.
        if present.broadcastProtocol.repairsLosses { return false }

        // Otherwise the values in flight must arrive first, so try that on a copy.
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
        let hasFurtherEdits = new.edits.count > old.edits.count && new.edits.starts(with: old.edits)
        guard hasFurtherEdits, new.base == old.base,
            new.baseNodeCount == (old.baseNodeCount ?? earlier.nodeCount)
        else { return nil }

        let lastNode = NodeID(nodeCount - 1)
        return min(new.node(withEditNumber: old.editNumber(of: node)), lastNode)
    }
}
