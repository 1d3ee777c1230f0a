/// The evidence that the nodes' plans give on values that have not reached all nodes. A *plan* is a
/// set of values that a node will send when a timer fires, such as its next batch.
///
/// Each such value has an entry with its *holders*, the nodes that have it, and its state. A plan
/// can `raise` that state to `.waiting`, or to `.blocked` if a fault is in the way: a crash, a
/// pause or a *cut* (blocked links).
///
/// A plan may *skip* some peers for now. GossipSub, for example, offers values on a timer only to
/// peers outside its *mesh*, a changing set of preferred peers.
extension ValueEvidence {
    /// The nodes to which a plan may lead.
    private enum Destination {
        /// The receivers cannot be listed, and so their links cannot be checked here. The survey
        /// checks later whether faults cut the holders off from all other nodes.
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

    /// Adds the evidence of one plan of `node`. For each value, every receiver that lacks it leads
    /// to one of three results:
    ///
    /// - A fault is in the way: the value is blocked.
    /// - The plan skips that receiver for now: the value joins `valuesForSkippedPeers`.
    /// - Otherwise the plan will bring it there: the value is waiting.
    ///
    /// Waiting is a stronger sign than blocked, so one open way outweighs any blocked ones.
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
            // This plan cannot improve on a value that is in flight, or already waits for the same
            // event.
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
                    _ = valuesForSkippedPeers.insert(entries[index].value)
                } else {
                    // No other receiver can give a stronger sign.
                    raise(index, to: waiting)
                    break
                }
            }
        }
    }

    /// Returns the nodes that may get the values of a `plan` of `node`. They include the peers that
    /// the plan skips for now, since it may no longer skip them when its timer fires.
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

        // A skipped peer need not be a neighbour: a mesh also sends back over a one-way link.
        return .nodes(simulation.links.neighbors(of: node) + plan.skippedPeers)
    }
}
