import Drawing
import Engine
import Formats

/// Broadcasting a `Demonstration`, the value that shows the effect of a command.
///
/// The dashboard usually broadcasts an *extra value* at a telling origin. It then *releases* the
/// value on the map: the map stops following it, and at the next update turns to the demonstration.
/// A run that gets a verdict accepts no extra values, so one of its clients' values serves as the
/// demonstration.
extension DashboardModel {
    /// Starts a value that shows the effect of `commands`, which have just been applied. `previous`
    /// is the cluster's snapshot before the commands. Returns a clause for the notice if the
    /// value's origin needs explaining.
    mutating func demonstrate(_ commands: [ClusterCommand], after previous: ClusterSnapshot)
        -> String?
    {
        guard shouldDemonstrateCommands(in: previous) else { return nil }

        // The user's own broadcast needs no second value.
        if commands.last?.isBroadcast == true {
            releaseShownValue()
            return nil
        }

        let present = freshSnapshot
        let difference = ScenarioDifference(from: previous.scenario, to: present.scenario)

        // Another topology: start at the origin that shows best how the two topologies differ.
        if difference.replacesTopology {
            state.run.exploration.noteTopologies(of: clusters)
            if let topologies = topologyComparison(at: present), let origin = topologies.origin {
                demonstrateTopology(from: origin, in: present)
                // If the topology renames the nodes, the notice reports that instead of the origin.
                if present.names != previous.names { return nil }
                return originExplanation(for: origin, chosenBy: topologies, in: present)
            }
        }

        if present.blockedLinks != previous.blockedLinks {
            let isCut = commands.contains(where: \.cutsLinks)
            if isCut {
                startValue(at: present.nodeBesideCut, in: present)
            } else {
                demonstrateHealing(after: previous, in: present)
            }
            return nil
        }

        if difference.changesAnySetting { demonstrateSetting(after: previous, in: present) }
        return nil
    }

    /// Shows the values that a healed cut has held up, or else starts a value beside the former
    /// cut.
    private mutating func demonstrateHealing(
        after previous: ClusterSnapshot, in present: ClusterSnapshot
    ) {
        let isAnyValueMissing = !present.valueStates.incomplete.isEmpty
        if isAnyValueMissing {
            releaseShownValue()
        } else {
            startValue(at: previous.nodeBesideCut, in: present)
        }
    }

    /// Starts a value where the value on the map started, unless an edited link suggests a better
    /// origin.
    private mutating func demonstrateSetting(
        after previous: ClusterSnapshot, in present: ClusterSnapshot
    ) {
        let usualOrigin =
            previous.spread(of: state.run.selection.value)?.origin ?? state.run.selection.node
        startValue(at: present.nodeMostAffected(byEditOf: previous) ?? usualOrigin, in: present)
    }

    /// Returns words such as "a value starts at n0, grid's worst origin", where the grid is the
    /// slower of the two `topologies`. Nil if another origin is worse, or no extra value starts.
    private func originExplanation(
        for origin: NodeID, chosenBy topologies: TopologyComparison, in snapshot: ClusterSnapshot
    ) -> String? {
        // Under load, the map does not single out that value.
        guard topologies.isFromWorstOrigin, acceptsExtraValues(in: snapshot), !snapshot.isUnderLoad
        else { return nil }
        return "a value starts at \(snapshot.names[origin]), \(topologies.worstOriginPhrase)"
    }

    /// Returns true if commands get a demonstration in the cluster of `snapshot`. That needs a mode
    /// that wants it, a speed that the eye can follow, and an unfinished run that has values.
    func shouldDemonstrateCommands(in snapshot: ClusterSnapshot) -> Bool {
        let spreadsValues = snapshot.hasSpreadingWorkload && snapshot.protocolState.hasValues
        return state.run.mode.traits.mayBroadcastOrStartNewRun && state.isSpeedWatchable
            && spreadsValues && !clusters.isOver
    }

    /// Returns the comparison of the old and the new topology in the cluster that `snapshot` shows.
    /// Nil if there is none, for example because the latest change was not a new topology.
    private func topologyComparison(at snapshot: ClusterSnapshot) -> TopologyComparison? {
        let detector = ChangeDetector(of: clusters.first, at: snapshot, for: state.run)
        return detector?.latestChange?.topologies
    }

    private mutating func demonstrateTopology(from origin: NodeID, in snapshot: ClusterSnapshot) {
        guard state.getsVerdict(in: snapshot.scenario) else {
            startValue(at: origin, in: snapshot)
            return
        }

        // Use a client's value. Real nodes cannot skip ahead to one from `origin`.
        let isSimulated = state.run.cluster.realNodes == nil
        if isSimulated { clusters.skipToValue(from: origin) }
        releaseShownValue()
    }

    /// Returns true if the dashboard may broadcast extra values. A run with a verdict must not get
    /// any. A run that ends once its first value has spread would leave a second value unfinished.
    private func acceptsExtraValues(in snapshot: ClusterSnapshot) -> Bool {
        !state.getsVerdict(in: snapshot.scenario) && !snapshot.scenario.endsAtConvergence
    }

    /// Broadcasts at `node`, or at another node if it is not running, and lets the map follow the
    /// value. If `node` is nil, or the run accepts no extra values, it only releases the value on
    /// the map.
    private mutating func startValue(at node: NodeID?, in snapshot: ClusterSnapshot) {
        if acceptsExtraValues(in: snapshot),
            let origin = node.flatMap(snapshot.runningNode(preferring:))
        {
            _ = clusters.apply(.broadcast(at: origin))
        }
        releaseShownValue()
    }

    private mutating func releaseShownValue() {
        // The broadcast's arrival at its origin is among these events.
        clusters.processDueEvents()
        state.run.selection.releaseValue()
        // Scroll the pane of values back to the newest values.
        state.run.views.values.end = nil
    }

    // MARK: At the start of a new run

    // After a new base topology, such as a ring after a grid, a value starts at the node that shows
    // the difference best. After an edit, such as a removed node, the broadcast that the user was
    // watching is repeated. A built-in base in which only links have been edited gets no
    // repetition.

    /// Starts a value at the node that the comparison of the old and the new topology picks, unless
    /// the dashboard broadcasts no values of its own in this run.
    mutating func startValueForComparison() {
        let present = freshSnapshot
        guard shouldDemonstrateCommands(in: present) else { return }

        state.run.exploration.noteTopologies(of: clusters)
        guard let origin = topologyComparison(at: present)?.origin else { return }

        // If the run begins with a broadcast anyway, move that one instead of adding a second.
        let hasMovedFirstValue = clusters.first.moveFirstValue(to: origin)
        guard hasMovedFirstValue else { return demonstrateTopology(from: origin, in: present) }

        // Let the node accept the value, so that even a paused screen has its comparison.
        clusters.processDueEvents()
    }

    /// Broadcasts again from the origin of the value that the `previous` run had on the map, so
    /// that the user sees the same broadcast in the edited cluster. `workload` is the new run's.
    mutating func repeatShownValue(of previous: RunState, under workload: Workload) {
        // `apply` below reads `state`, which must therefore describe the new run.
        updateState()

        // A run that gets a verdict must not get extra requests, nor must real nodes.
        let isSimulated = state.run.cluster.realNodes == nil
        guard state.isSpeedWatchable, !state.getsVerdict, isSimulated else { return }

        let earlier = previous.cluster.snapshot
        let edited = clusters.first.scenario
        guard edited.hasEditedNodesOrSuppliedGraph else { return }
        guard edited.addsEdits(to: earlier.scenario) else { return }

        let origin = earlier.spread(of: previous.selection.value)?.origin ?? previous.selection.node
        let node = edited.counterpart(of: origin, in: earlier.scenario)

        // The new run may begin with a value of its own, at time zero. Wait a little, so that the
        // two values do not start at the same instant. If the clients send one value at a time,
        // also let that value finish, so that the two do not overlap.
        let headStart = TimeSpan.milliseconds(50)
        clusters.advance(to: clusters.now + headStart)
        let sendsOneValueAtATime = workload.pauseAfterSpread != nil
        if sendsOneValueAtATime { _ = clusters.drain() }

        // The notice about the new run stays, so the notice of the broadcast is dropped.
        _ = apply([.broadcast(at: node)], notice: Notice(""))
    }
}

extension ScenarioDifference {
    /// True if the topology, the network or the protocol has changed. `isEmpty` alone does not
    /// tell, because it overlooks added anti-entropy.
    fileprivate var changesAnySetting: Bool { !isEmpty || addsAntiEntropyToSameRule }
}

extension Clusters {
    /// Runs until a client's value begins at `origin`, for 2 s of simulated time at most.
    fileprivate mutating func skipToValue(from origin: NodeID) {
        let step = TimeSpan.milliseconds(10)
        let maxStepCount = 200
        // Values are numbered from 0, so their count is the index of the next one.
        let firstNewIndex = first.snapshot(recentValueCount: 0).valueCount

        for _ in 0..<maxStepCount {
            advance(to: now + step)
            let newValues = first.history.run.spreads(of: firstNewIndex..<Int.max)
            if newValues.contains(where: { $0.origin == origin }) { return }
        }
    }
}

extension Scenario {
    /// True if an edit adds or removes a node, or if the base is a graph that the user has
    /// supplied. In these two cases the `topology`, the topology, stores the size of its base.
    fileprivate var hasEditedNodesOrSuppliedGraph: Bool { topology.baseNodeCount != nil }

    /// The number of nodes before any edits: 25 for a grid of 25 nodes from which one was removed.
    /// A topology that stores no such size has as many nodes as the cluster.
    private var baseSize: Int { topology.baseNodeCount ?? nodeCount }

    /// Returns true if this topology is that of `earlier` with further edits.
    fileprivate func addsEdits(to earlier: Scenario) -> Bool {
        let old = earlier.topology
        let new = topology
        let hasFurtherEdits = new.edits.count > old.edits.count && new.edits.starts(with: old.edits)
        return hasFurtherEdits && new.base == old.base && baseSize == earlier.baseSize
    }

    /// Returns the number that `node` of the `earlier` scenario has in this edited scenario.
    /// Removing a node shifts the later nodes: without n2, n3 becomes n2. If `node` itself was
    /// removed, returns the next node, or else the last node.
    fileprivate func counterpart(of node: NodeID, in earlier: Scenario) -> NodeID {
        // Edits refer to a node by an *edit number*, which removals do not shift.
        let editNumber = earlier.topology.editNumber(of: node)
        let lastNode = NodeID(nodeCount - 1)
        return min(topology.node(withEditNumber: editNumber), lastNode)
    }
}
