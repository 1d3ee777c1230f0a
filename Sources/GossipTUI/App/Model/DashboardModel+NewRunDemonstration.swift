import Drawing
import Engine

/// Broadcasting a value at the start of a new run, to show how its topology differs from that of
/// the previous run.
///
/// * Another topology, such as a ring after a grid: the value starts at the node that shows the
///   difference best.
/// * The same topology with a node added or removed, or any further edit once its size is fixed:
///   the broadcast that the user was watching is repeated.
extension DashboardModel {
    /// Starts a value at the node that the comparison of the old and the new topology picks, unless
    /// the dashboard broadcasts no values of its own in this run.
    mutating func startValueForComparison() {
        let present = freshSnapshot
        guard shouldDemonstrateCommands(in: present) else { return }

        state.run.exploration.noteTopologies(of: clusters)
        guard let origin = topologyComparison(at: present)?.origin else { return }

        // If the run begins with a broadcast anyway, move that one instead of adding a second.
        let hasMovedFirstValue = clusters.first.moveFirstValue(to: origin)
        if !hasMovedFirstValue { demonstrateTopology(from: origin, in: present) }
    }

    /// Broadcasts again from the origin of the value that the `previous` run had on the map, so
    /// that the user sees the same broadcast in the edited cluster.
    mutating func repeatShownValue(of previous: RunState, under workload: Workload) {
        // `apply` below reads `state`, which must therefore describe the new run.
        updateState()

        // A run that is judged, or a run of real nodes, must not get extra requests.
        let isSimulated = state.run.cluster.realNodes == nil
        guard state.run.clock.speed.isWatchable, !state.getsVerdict, isSimulated else { return }

        let earlier = previous.cluster.snapshot
        let edited = clusters.first.scenario
        guard edited.hasFixedSizeTopology, edited.addsEdits(to: earlier.scenario) else { return }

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

extension Scenario {
    /// True if the topology dictates the number of nodes: it is a graph that the user has supplied,
    /// or a node has been added or removed. A grid with only edited links fits any number of nodes.
    fileprivate var hasFixedSizeTopology: Bool { overlay.baseNodeCount != nil }

    /// Returns true if this topology is that of `earlier` with further edits. The *base* is the
    /// topology before any edits.
    fileprivate func addsEdits(to earlier: Scenario) -> Bool {
        let old = earlier.overlay
        let new = overlay
        let oldBaseSize = old.baseNodeCount ?? earlier.nodeCount
        let newBaseSize = new.baseNodeCount ?? nodeCount
        let hasFurtherEdits = new.edits.count > old.edits.count && new.edits.starts(with: old.edits)
        return hasFurtherEdits && new.base == old.base && newBaseSize == oldBaseSize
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
