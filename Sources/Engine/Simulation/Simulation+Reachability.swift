/// The nodes that can still reach each other despite the active faults. A link is *open* unless a
/// fault has cut it.
extension Simulation {
    private var allNodes: [NodeID] { (0..<initialScenario.nodeCount).map(NodeID.init) }

    /// True if the topology restricts where nodes send: they use only its links, and it is not the
    /// complete graph (`.total`).
    private var followsLinks: Bool {
        let broadcastProtocol = currentScenario.broadcastProtocol
        let usesGivenTopology = broadcastProtocol.routing == .scenarioTopology
        guard usesGivenTopology, currentScenario.topology != .total else { return false }

        // The repair of losses, as by anti-entropy, ignores the links, unless the protocol is set
        // to gossip only with neighbours.
        let mayContactAnyNode =
            broadcastProtocol.hasFullLossRepair && !broadcastProtocol.gossipsWithNeighbors
        return !mayContactAnyNode
    }

    /// Returns true if `isWanted` holds for a running node that `node` may contact.
    private func hasPeer(_ node: NodeID, where isWanted: (NodeID) -> Bool) -> Bool {
        let isRunningPeer = { (peer: NodeID) in peer != node && !outages.isPausedOrDown(peer) }
        if followsLinks {
            return links.neighbors(of: node).contains { isRunningPeer($0) && isWanted($0) }
        }
        return (0..<initialScenario.nodeCount).contains {
            isRunningPeer(NodeID($0)) && isWanted(NodeID($0))
        }
    }

    /// Returns true if a message from `node` can reach a running peer.
    func canReachPeer(_ node: NodeID) -> Bool {
        hasPeer(node) { !network.isCut(from: node, to: $0) }
    }

    /// Returns true if a value can pass from its `holders` to another node in one contact, in which
    /// a running node, the *initiator*, sends to a running peer over an open link. O(links).
    ///
    /// An initiator that holds the value may push it, and one that lacks it may pull it. `delivers`
    /// says whether the protocol does so. `canReply` is true if the link back is open too.
    func canTransferValue(
        across holders: NodeSet,
        where delivers: (_ isInitiatorHolder: Bool, _ canReply: Bool) -> Bool
    ) -> Bool {
        let running = allNodes.filter { !outages.isPausedOrDown($0) }
        if running.allSatisfy(holders.contains) { return false }

        return running.contains { initiator in
            let isInitiatorHolder = holders.contains(initiator)
            func succeeds(canReply: Bool) -> Bool { delivers(isInitiatorHolder, canReply) }

            // Skip the search for a peer if the contact would fail even with a reply.
            guard succeeds(canReply: true) else { return false }

            return hasPeer(initiator) { peer in
                let isJustOneHolder = holders.contains(peer) != isInitiatorHolder
                guard isJustOneHolder, !network.isCut(from: initiator, to: peer) else {
                    return false
                }
                return succeeds(canReply: !network.isCut(from: peer, to: initiator))
            }
        }
    }

    // MARK: Parts of the cluster

    /// Returns the groups of live nodes between which no message passes. A paused node is a group
    /// of its own. O(links).
    func liveComponents() -> [[NodeID]] {
        // Running nodes with the same label belong together. Labels are below the number of nodes.
        let labels = followsLinks ? componentLabels() : sideLabels
        var runningParts = [[NodeID]](repeating: [], count: initialScenario.nodeCount)
        var pausedParts: [[NodeID]] = []

        for index in 0..<initialScenario.nodeCount {
            switch outages.states[index] {
            case .running: runningParts[labels[index]].append(NodeID(index))
            case .paused: pausedParts.append([NodeID(index)])
            case .down: break
            }
        }
        return runningParts.filter { !$0.isEmpty } + pausedParts
    }

    /// Entry i is the side of the partition that node i is on.
    private var sideLabels: [Int] {
        network.blockedLinks.sides(nodeCount: initialScenario.nodeCount)
    }

    /// Returns, for each node, the lowest node of its connected component. It uses union-find over
    /// the open links between running nodes.
    private func componentLabels() -> [Int] {
        var parents = Array(0..<initialScenario.nodeCount)
        func root(of node: Int) -> Int {
            var node = node
            while parents[node] != node {
                // Path halving: skipping a generation shortens later searches.
                parents[node] = parents[parents[node]]
                node = parents[node]
            }
            return node
        }

        for node in allNodes where !outages.isPausedOrDown(node) {
            for peer in links.neighbors(of: node) {
                if outages.isPausedOrDown(peer) || network.isCut(from: node, to: peer) { continue }

                let nodeRoot = root(of: node.index)
                let peerRoot = root(of: peer.index)
                parents[max(nodeRoot, peerRoot)] = min(nodeRoot, peerRoot)
            }
        }
        return (0..<initialScenario.nodeCount).map(root)
    }

    // MARK: Permanent faults

    /// True if the run converges on its live nodes, has had a fault, and no fault is due to end.
    /// Such a run waits for a fault that is due to end, but need not wait for a permanent one.
    var areFaultsPermanent: Bool {
        let hasHadFault = workCounts.faultChangeCount > 0
        let isNemesisOff = currentScenario.nemesis.families.isEmpty
        return initialScenario.endsAtConvergence && hasHadFault && isNemesisOff
            && faults.active.allSatisfy(isPermanent)
    }

    var areAllNodesDownForGood: Bool {
        areFaultsPermanent && outages.states.allSatisfy { $0 == .down }
    }

    /// Returns true if nothing will end `fault` before the time limit.
    private func isPermanent(_ fault: ActiveFault) -> Bool {
        switch fault.cause {
        case .schedule(let index):
            let end = initialScenario.faults[index].end
            return end == nil || end == initialScenario.workload.timeLimit
        case .nemesis: return false
        case .command: return areCommandsOver
        }
    }

    /// True if the run no longer waits for a command, such as a restart, that might end a fault.
    private var areCommandsOver: Bool {
        // If a script sets `faultsPermanentAfter`, that is the time of its final command.
        let finalCommandTime = initialScenario.script?.faultsPermanentAfter
        if let finalCommandTime, now > finalCommandTime { return true }

        // Otherwise wait until one round before the time limit. The run is tested for convergence
        // once a round, so no test would come in time to see the effect of a later command.
        guard let limit = initialScenario.workload.timeLimit else { return false }
        return (now + roundLength).sinceStart >= limit
    }

    /// Returns the nodes that the faults at time zero make unfit as the origin of the run's value.
    /// Even a short crash of the origin can lose the value. A paused origin keeps it and goes on
    /// later, so a pause counts only if it is permanent.
    ///
    /// These faults are still in the queue and may choose nodes at random, so a copy of the
    /// simulation carries them out.
    func nodesFailingAtStart(_ nodes: some ClusterNodes) -> NodeSet {
        guard initialScenario.endsAtConvergence, initialScenario.hasFaults else {
            return NodeSet()
        }

        var ahead = self
        var nodes = nodes
        while let (_, event) = ahead.queue.popNext(until: .zero) {
            if case .fault(let event) = event { ahead.handle(event, &nodes) }
        }

        var failing = NodeSet()
        for fault in ahead.faults.active {
            let groupPausedForGood = ahead.isPermanent(fault) ? fault.pausedGroup : nil
            guard let group = fault.killedGroup ?? groupPausedForGood else { continue }
            failing = failing.union(group.nodes(nodeCount: initialScenario.nodeCount))
        }
        return failing
    }

    /// True if the faults stay in force when the clients stop.
    ///
    /// Normally all faults end then, so that every node can answer a final read of its values. A
    /// run that converges on its live nodes keeps them in three cases, so that the report shows the
    /// cluster as it was when the gossip ended:
    ///
    /// - A node is down.
    /// - Faults have made some node unreachable.
    /// - The gossip has died out while a node is paused for good. (If the pause is due to end
    ///   anyway, it is merely ended early.)
    var keepsFaultsForFinalReads: Bool {
        guard initialScenario.endsAtConvergence else { return false }
        if outages.states.contains(.down) { return true }
        if convergence.ending == .unreachable { return true }
        return convergence.ending == .diedOut && areFaultsPermanent
            && outages.states.contains(.paused)
    }
}
