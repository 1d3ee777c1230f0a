/// Finding signs in the nodes' plans that a value, which some nodes lack, will still spread. A
/// *plan* is a set of values that a node will send when a timer fires, such as its next batch.
///
/// Each value has an entry with its *holders*, the nodes that have it, and a state. `raise` keeps
/// the strongest state that any message or plan has suggested. From weakest to strongest:
///
///     unknown     no sign so far
///     blocked     a fault is in the way: a crash, a pause or a cut (blocked links)
///     waiting     a timer will send it; a timer that repairs losses ranks below the others
///     in flight   a message is carrying it
///
/// A plan may *skip* some peers. For example, GossipSub pushes values at once to its *mesh*, a
/// changing set of preferred peers, and so its plan skips the peers that are now in the mesh.
extension ValueEvidence {
    /// The nodes to which a plan may lead.
    private enum Destination {
        /// The receivers cannot be listed, and so their links cannot be checked here.
        case unlisted
        case nodes([NodeID])
    }

    /// Adds the evidence of the plans of all nodes that are not down.
    func addPlans() {
        // Plans come from a protocol's own node code (its strategy), or from batching. Without
        // either, a node sends each value at once, and has nothing left for a timer.
        let hasStrategy = protocolInUse.strategyType != nil
        guard hasStrategy || protocolInUse.batching != .eager else { return }

        for (node, nodeState) in zip(nodes, simulation.outages.states) where nodeState != .down {
            // A protocol file is written in Python, and its timers may send any value.
            if runsProtocolFile && node.maySendLater { hasUnforeseeableSends = true }
            for plan in node.plannedSends where !plan.values.isEmpty {
                addPlan(plan, of: node.id, isPaused: nodeState == .paused)
            }
        }
    }

    /// Adds the evidence of one plan of `node`: each of its values is waiting if the way to some
    /// receiver that lacks it is open, and blocked if faults are in the way.
    private func addPlan(_ plan: PlannedSend, of node: NodeID, isPaused: Bool) {
        let destination = destination(of: plan, at: node)
        let waiting = ValueState.waiting(for: plan.event)

        // A protocol with a mesh (GossipSub) sends over connections, which a cut in either
        // direction closes. The link back from the receiver must then be open too.
        let needsConnections = protocolInUse.traits.sending.hasMesh

        func obstacle(towards receiver: NodeID) -> ValueState.Obstacle? {
            if isPaused { return .pause }
            if let obstacle = linkObstacle(from: node, to: receiver) { return obstacle }
            return needsConnections ? linkObstacle(from: receiver, to: node) : nil
        }

        for index in plan.values.compactMap(entries.index(of:)) {
            // A shortcut: at best, this plan raises the state to `waiting`.
            let knownState = entries[index].state
            if knownState == .inFlight || knownState == waiting { continue }

            // Without a list of receivers, the only visible obstacle is a pause of the sender.
            guard case .nodes(let receivers) = destination else {
                raise(index, to: isPaused ? .blocked(by: .pause) : waiting)
                continue
            }
            for receiver in receivers where !entries[index].holders.contains(receiver) {
                if let obstacle = obstacle(towards: receiver) {
                    raise(index, to: .blocked(by: obstacle))
                } else if plan.skippedPeers.contains(receiver) {
                    // The plan may or may not still skip this peer when its timer fires. Without
                    // another sign of progress, the survey reports the value as unknown.
                    _ = valuesForSkippedPeers.insert(entries[index].value)
                } else {
                    // One open way is enough.
                    raise(index, to: waiting)
                    break
                }
            }
        }
    }

    /// Returns the nodes that may get the values of a `plan` of `node`, including the peers that
    /// it skips for now.
    private func destination(of plan: PlannedSend, at node: NodeID) -> Destination {
        if let receiver = plan.receiver { return .nodes([receiver]) }

        // A node that is still validating (checking) a value chooses the receivers afterwards.
        if plan.event == .validation { return .unlisted }

        // Some protocols ignore the given topology, and choose their own peers.
        guard protocolInUse.routing == .scenarioTopology else { return .unlisted }

        // A large complete graph has too many links to store, so there is no list of neighbours.
        if simulation.currentScenario.overlay.isImplicitCompleteGraph(nodeCount: nodes.count) {
            return .unlisted
        }

        // The skipped peers (GossipSub's mesh) may not all be neighbours: with a one-way link from
        // A to B, B can have A in its mesh, although A is not among B's neighbours.
        return .nodes(simulation.links.neighbors(of: node) + plan.skippedPeers)
    }
}
