/// The effect of faults on a run that waits for convergence: where its value can start, and which
/// nodes can still reach each other.
///
/// Such a run broadcasts one value, and ends when the value has spread. If faults make that
/// impossible for good, it must end too (`deadEnd`). With `Scenario.judgesLiveNodes`, only the live
/// nodes need the value. A node is live unless it is down, and running if it is not paused either.
extension Simulation {
    /// True if the faults stay in force when the clients stop, so that the final reads and the
    /// report show the cluster as it was when the gossip ended. In a run that is judged by its live
    /// nodes, that is so in three cases:
    ///
    /// - A node is down.
    /// - Faults have made some node unreachable.
    /// - The gossip has died out while a node is paused for good.
    var keepsFaults: Bool {
        guard scenario.judgesLiveNodes else { return false }
        if outages.states.contains(.down) || convergence.ending == .unreachable { return true }
        return convergence.ending == .diedOut && areFaultsFinal && outages.areAnyStopped
    }

    /// True if the run is judged by its live nodes, has had a fault, and no fault is due to end.
    var areFaultsFinal: Bool {
        let hasHadFault = effort.faultCount > 0
        return scenario.judgesLiveNodes && hasHadFault && current.nemesis.families.isEmpty
            && faults.allSatisfy(isPermanent)
    }

    /// True if all nodes are down for good.
    var isOutOfNodes: Bool { areFaultsFinal && outages.states.allSatisfy { $0 == .down } }

    /// Returns true if nothing will end `fault` before the time limit.
    private func isPermanent(_ fault: ActiveFault) -> Bool {
        switch fault.cause {
        case .schedule(let number):
            let end = scenario.faults[number].end
            return end == nil || end == scenario.workload.timeLimit
        case .nemesis: return false
        case .command: return areCommandsOver
        }
    }

    /// True if no further command can end a fault: the script is past its final command, or the
    /// last round before the time limit has begun. Until then, a user may still give a command.
    private var areCommandsOver: Bool {
        if let last = scenario.script?.finalCommandTime, now > last { return true }
        guard let limit = scenario.workload.timeLimit else { return false }
        return (now + roundLength).sinceStart >= limit
    }

    /// Returns the nodes that the faults at time zero will crash, or pause for good.
    ///
    /// These faults are still in the queue and may choose nodes at random, so a copy of the
    /// simulation carries them out.
    func nodesFailingAtStart(_ nodes: some ClusterNodes) -> NodeSet {
        guard scenario.judgesLiveNodes, scenario.hasFaults else { return NodeSet() }

        var ahead = self
        var nodes = nodes
        while let (_, event) = ahead.queue.popNext(until: .zero) {
            if case .fault(let event) = event { ahead.handle(event, &nodes) }
        }

        var failing = NodeSet()
        for fault in ahead.faults {
            let pausedForGood = isPermanent(fault) ? fault.paused : nil
            guard let group = fault.killed ?? pausedForGood else { continue }
            failing = failing.union(group.nodes(nodeCount: scenario.nodeCount))
        }
        return failing
    }

    // MARK: Links

    /// True if the topology restricts where nodes send: they use only its links, and it is not the
    /// complete graph (`.total`).
    private var followsLinks: Bool {
        let broadcastProtocol = current.broadcastProtocol
        guard broadcastProtocol.routing == .given, current.overlay != .total else { return false }

        // A protocol that repairs losses, as by anti-entropy, may contact any node for that, unless
        // it `gossipsWithNeighbors`.
        return broadcastProtocol.gossipsWithNeighbors || !broadcastProtocol.repairsLosses
    }

    /// Returns true if `isWanted` holds for a running node that `node` may contact.
    private func hasPeer(_ node: NodeID, where isWanted: (NodeID) -> Bool) -> Bool {
        let isRunningPeer = { (peer: NodeID) in peer != node && !outages.isStopped(peer) }
        if followsLinks {
            return links.neighbors(of: node).contains { isRunningPeer($0) && isWanted($0) }
        }
        return (0..<scenario.nodeCount).contains {
            isRunningPeer(NodeID($0)) && isWanted(NodeID($0))
        }
    }

    /// Returns true if a message from `node` can reach a running peer.
    func hasPeer(_ node: NodeID) -> Bool { hasPeer(node) { !network.isCut(from: node, to: $0) } }

    /// Returns the groups of live nodes between which no message passes. A paused node is a group
    /// of its own. O(links).
    func liveParts() -> [[NodeID]] {
        let nodes = (0..<scenario.nodeCount).map(NodeID.init)
        let labels = followsLinks ? componentLabels() : sideLabels

        // Nodes with the same label belong together. With n nodes, labels are below n, and a
        // running node goes into `parts[label]`. Paused node i goes into `parts[n + i]`, alone.
        var parts = [[NodeID]](repeating: [], count: 2 * nodes.count)
        for node in nodes where outages.states[node.index] != .down {
            let isPaused = outages.isStopped(node)
            let part = isPaused ? nodes.count + node.index : labels[node.index]
            parts[part].append(node)
        }
        return parts.filter { !$0.isEmpty }
    }

    /// Entry i is the side of the partition that node i is on.
    private var sideLabels: [Int] { network.blockedLinks.sides(nodeCount: scenario.nodeCount) }

    /// Returns, for each node, the lowest node of its connected component. It uses union-find over
    /// the open links between running nodes.
    private func componentLabels() -> [Int] {
        var parents = Array(0..<scenario.nodeCount)
        func root(of node: Int) -> Int {
            var node = node
            while parents[node] != node {
                // Path halving: skipping a generation shortens later searches.
                parents[node] = parents[parents[node]]
                node = parents[node]
            }
            return node
        }

        for node in (0..<scenario.nodeCount).map(NodeID.init) where !outages.isStopped(node) {
            for peer in links.neighbors(of: node) {
                if outages.isStopped(peer) || network.isCut(from: node, to: peer) { continue }

                let nodeRoot = root(of: node.index)
                let peerRoot = root(of: peer.index)
                parents[max(nodeRoot, peerRoot)] = min(nodeRoot, peerRoot)
            }
        }
        return (0..<scenario.nodeCount).map(root)
    }

    // MARK: Values

    /// Returns the ending of a run whose value can get no further because of faults; nil if the
    /// value may still reach another node, or has reached all live nodes.
    ///
    /// The value has died out if no node holds it. The ending is `.unreachable` if its holders
    /// cannot pass it on. The numbered steps are the ways in which the value may still spread.
    func deadEnd() -> RunEnding? {
        let isBroadcastOpen = clients.extraOperationCount > 0
        let hasHadFault = effort.faultCount > 0
        guard scenario.judgesLiveNodes, hasHadFault, !isBroadcastOpen else { return nil }

        let value = ValueID(0)
        let isFinal = areFaultsFinal
        let holders = holdings.holders(of: value)

        // 1. A durable node recovers the value from its store when it starts again.
        let mayNodeStartAgain = !isFinal || !dormantNodes.isEmpty
        let areNodesDurable = !stores.isEmpty
        if areNodesDurable && mayNodeStartAgain { return nil }

        // 2. A holder may pass the value on, now or after a fault has ended.
        if !holders.isEmpty && (!isFinal || canSpread(from: holders)) { return nil }

        // 3. A message in flight may bring the value to another node.
        let isOnItsWay = messagesInFlight().messages.contains { transfer in
            let receiver = transfer.message.destination
            let isStoppedForGood = isFinal && outages.isStopped(receiver)
            return transfer.message.content.carries(value) && !holders.contains(receiver)
                && !isStoppedForGood
        }
        if isOnItsWay { return nil }

        if holders.isEmpty { return .diedOut }
        // If all live nodes hold the value, this is no dead end. The run may just be waiting for
        // its last messages, and `testSpread` will end it.
        let liveCount = outages.states.count { $0 != .down }
        return holders.count < liveCount ? .unreachable : nil
    }

    /// Returns true if one of `holders` can push its value to another node, or that node can pull
    /// it.
    private func canSpread(from holders: NodeSet) -> Bool {
        let broadcastProtocol = current.broadcastProtocol
        let mode = broadcastProtocol.antiEntropy?.mode

        // Holders send the value unless the protocol consists of pulling alone.
        let pushes = mode != .pull || !broadcastProtocol.rule.sendsNothing
        // Other nodes can ask for the value if the protocol has a repair that does not only push.
        let pulls = mode != .push && broadcastProtocol.repairsLosses
        return hasContact(across: holders) { isHolder, canReply in
            isHolder ? pushes : (pulls && canReply)
        }
    }

    /// Returns true if a value can cross from `holders` to another node in one contact. O(links).
    ///
    /// In a contact, a running node sends to a running peer over an open link, and just one of the
    /// two is a holder. `delivers` says whether the protocol then transfers the value, given
    /// whether the sender is the holder, and whether the link back is open for a reply.
    func hasContact(
        across holders: NodeSet, where delivers: (_ isHolder: Bool, _ canReply: Bool) -> Bool
    ) -> Bool {
        let running = (0..<scenario.nodeCount).map(NodeID.init).filter { !outages.isStopped($0) }
        guard !running.allSatisfy(holders.contains) else { return false }

        return running.contains { node in
            let isHolder = holders.contains(node)
            // Skip the search for a peer if the contact would fail even with an open link back.
            guard delivers(isHolder, true) else { return false }

            return hasPeer(node) { peer in
                guard holders.contains(peer) != isHolder, !network.isCut(from: node, to: peer)
                else { return false }
                let canReply = !network.isCut(from: peer, to: node)
                return delivers(isHolder, canReply)
            }
        }
    }
}
