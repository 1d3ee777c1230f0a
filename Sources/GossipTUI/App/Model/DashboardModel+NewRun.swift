import Drawing
import Engine

/// Starting a new run, for a change that the present run cannot show.
///
/// Most changes are applied to the present run. A single simulated cluster starts again in two
/// cases:
///
/// * The run ends in a verdict, and gets a new topology or batch interval.
/// * The run cannot take a new topology midway, as `chooseRunForTopology` decides.
///
/// `perform` first asks `chooseRun`. For a new run, it then calls `prepareNewRun`, which resets the
/// screen's state, and `restart(as:after:)`, which replaces the clusters.
extension DashboardModel {
    /// The run in which some commands take effect.
    enum RunChoice {
        /// The present run continues. `drainedCopy` is a copy of its clusters, run on until the
        /// values in flight have arrived; nil if the choice did not need one.
        case presentRun(drainedCopy: DrainedClusters? = nil)
        case newRun
    }

    /// Decides whether `commands` are applied to the present run, or start a new run.
    func chooseRun(for commands: [LiveCommand]) -> RunChoice {
        let modeAllowsNewRun = state.run.mode.traits.mayBroadcastOrStartNewRun
        guard modeAllowsNewRun, state.run.cluster.isSingleSimulation else { return .presentRun() }

        let wanted = clusters.first.scenario.applying(commands)
        let difference = ScenarioDifference(from: clusters.first.scenario, to: wanted)

        if difference.changesTopology { return needsOwnVerdict ? .newRun : chooseRunForTopology() }

        // After a rewind, a new batch interval continues the present run from the moment shown.
        guard difference.changesBatches, !state.run.cluster.isRewound else { return .presentRun() }
        return needsOwnVerdict ? .newRun : .presentRun()
    }

    /// True if the run ends in a verdict, so that each setting should get a run of its own. False
    /// if a fault that the user has started may still be active, because a new run would end it.
    private var needsOwnVerdict: Bool {
        // An active fault does not say who has started it.
        let isAnyFaultActive = !state.run.cluster.snapshot.faults.isEmpty
        let mayHaveUserFault =
            isAnyFaultActive && clusters.first.history.entries.contains(where: \.startsFault)
        let hasEnd = clusters.first.scenario.workload.timeLimit != nil
        return state.getsVerdict && hasEnd && !mayHaveUserFault
    }

    /// Decides whether the present run can show a new topology, by the first rule that applies.
    private func chooseRunForTopology() -> RunChoice {
        let present = clusters.first.scenario
        if state.run.cluster.isOver { return .newRun }

        // If the protocol does not use the topology, the change cannot disturb any value.
        if state.run.cluster.snapshot.isTopologyUnused { return .presentRun() }

        // The code of a protocol file may have stored its neighbours, and would keep using them.
        if state.run.cluster.snapshot.runsProtocolFile { return .newRun }

        // A run that ends once its value has spread has no second value to show the new topology.
        if present.endsAtConvergence { return .newRun }

        // A flood whose links change midway misses nodes, but this protocol repairs such losses.
        if present.broadcastProtocol.hasFullLossRepair { return .presentRun() }

        // Otherwise the values in flight must arrive first. That can fail, so try it on a copy. The
        // commands will be applied to that copy, so round its time as for any command.
        var trial = clusters
        trial.advanceToRoundedTime(of: state)
        guard let drainedCopy = DrainedClusters(trial) else { return .newRun }
        return .presentRun(drainedCopy: drainedCopy)
    }

    // MARK: Starting the new run

    /// Resets the screen's state for a new run with the settings of `commands`, and says so in
    /// `notice`. Returns the run's scenario, for `restart(as:after:)`.
    mutating func prepareNewRun(for commands: [LiveCommand], notice: inout Notice) -> Scenario {
        let wanted = clusters.first.scenario.applying(commands)
        let difference = ScenarioDifference(from: clusters.first.scenario, to: wanted)

        // Add anti-entropy, the periodic repair of losses, if it is still off and now needed.
        let antiEntropy = antiEntropyToSwitchOn(for: commands, leadingTo: wanted)
        let scenario = antiEntropy?.scenario ?? wanted

        if difference.changesTopology, !scenario.broadcastProtocol.usesTopology {
            notice.add("a new run, but the nodes do not use its links")
        } else {
            notice.add(needsOwnVerdict ? "a new run, for its own verdict" : "a new run")
        }
        notice.add(antiEntropy?.clause)
        notice.add("\(state.keys.label(for: .run(.returnToPrevious))) goes back")

        // If the previous run was paused before its end, the new run is paused too.
        let staysPaused = state.run.clock.playback == .paused && !clusters.isOver
        // A variation keeps the user's choices about the cluster.
        state.run = state.run.forNewRun(scenario, keepsExploration: true)
        if staysPaused { state.run.clock.playback = .paused }
        return scenario
    }

    /// Starts a new run of `scenario`. If its topology differs from that of the `previous` run, a
    /// value may be broadcast to show the difference.
    mutating func restart(as scenario: Scenario, after previous: RunState) {
        clusters = Clusters(clusters.first.restarted(as: scenario))
        let difference = ScenarioDifference(from: previous.cluster.snapshot.scenario, to: scenario)
        guard difference.changesTopology else { return }

        // The topology is either another one altogether, or the previous one with edits.
        if difference.replacesTopology {
            startValueForComparison()
        } else {
            repeatShownValue(of: previous, under: scenario.workload)
        }
    }

    /// Starts a value at the node that the comparison of the old and the new topology picks, unless
    /// the dashboard broadcasts no values of its own in this run.
    private mutating func startValueForComparison() {
        let present = freshSnapshot
        guard shouldDemonstrateCommands(in: present),
            let origin = recordTopologyComparison(at: present)?.origin
        else { return }

        // If the run begins with a broadcast anyway, move that one instead of adding a second.
        let hasMovedFirstValue = clusters.first.moveFirstValue(to: origin)
        if !hasMovedFirstValue { demonstrateTopology(from: origin, in: present) }
    }

    /// Broadcasts again from the origin of the value that the `previous` run had on the map, so
    /// that the user sees the same broadcast in the edited cluster. Does nothing unless the edited
    /// topology has a fixed size.
    private mutating func repeatShownValue(of previous: RunState, under workload: Workload) {
        // `apply` below reads `state`, which must therefore describe the new run.
        updateState()

        // A run with a verdict, or a run of real nodes, must not get extra requests.
        let isSimulated = state.run.cluster.realNodes == nil
        guard state.run.clock.speed.isWatchable, !state.getsVerdict, isSimulated else { return }

        let earlier = previous.cluster.snapshot
        let edited = clusters.first.scenario
        guard edited.extendsFixedTopology(of: earlier.scenario) else { return }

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

extension RunHistory.Entry {
    fileprivate var startsFault: Bool {
        switch liveCommand {
        case .partition, .strike: true
        case .broadcast, .change, .heal, .healLinks, .restart, .resume, .message: false
        }
    }
}

extension Scenario {
    /// Returns true if this topology is that of `earlier` with further edits, and has a fixed size.
    ///
    /// The *base* is the topology before any edits. Its size, `baseNodeCount`, is fixed in a given
    /// graph, and in any topology once a node has been added or removed. A grid with only edited
    /// links has no fixed size: it is built again for any number of nodes.
    fileprivate func extendsFixedTopology(of earlier: Scenario) -> Bool {
        let old = earlier.overlay
        let new = overlay
        guard let baseSize = new.baseNodeCount else { return false }

        let oldBaseSize = old.baseNodeCount ?? earlier.nodeCount
        let hasFurtherEdits = new.edits.count > old.edits.count && new.edits.starts(with: old.edits)
        return hasFurtherEdits && new.base == old.base && baseSize == oldBaseSize
    }

    /// Returns the number that `node` of the `earlier` scenario has in this edited scenario.
    /// Removing a node shifts the later nodes: without n2, n3 becomes n2. If `node` itself was
    /// removed, returns the next node, or else the last node.
    fileprivate func counterpart(of node: NodeID, in earlier: Scenario) -> NodeID {
        // Edits refer to a node by an *edit number*, which removals do not shift.
        let editNumber = earlier.overlay.editNumber(of: node)
        let lastNode = NodeID(nodeCount - 1)
        return min(overlay.node(withEditNumber: editNumber), lastNode)
    }
}
