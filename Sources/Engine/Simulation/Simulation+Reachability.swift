/// The effect of faults on a run that waits for convergence: where its value can start, and which
/// nodes can still reach each other.
extension Simulation {
    /// True if the faults outlast the clients, so that the final reads and the report show the
    /// cluster as it was when the gossip ended.
    var keepsFaults: Bool {
        scenario.judgesLiveNodes
            && (outages.states.contains(.down) || convergence.ending == .unreachable
                || convergence.ending == .diedOut && areFaultsFinal && outages.areAnyStopped)
    }

    /// True if the run is judged by its live nodes, has had a fault, and no fault is due to end.
    var areFaultsFinal: Bool {
        scenario.judgesLiveNodes && effort.faultCount > 0 && current.nemesis.families.isEmpty
            && faults.allSatisfy(isPermanent)
    }

    /// True if all nodes are down for good.
    var isOutOfNodes: Bool { areFaultsFinal && outages.states.allSatisfy { $0 == .down } }

    private func isPermanent(_ fault: ActiveFault) -> Bool {
        let limit = scenario.workload.timeLimit
        return switch fault.cause {
        case .schedule(let number): [nil, limit].contains(scenario.faults[number].end)
        case .nemesis: false
        case .command: areCommandsOver
        }
    }

    /// True if no further command can end a fault. A user may give one up to the last round.
    private var areCommandsOver: Bool {
        if let last = scenario.script?.finalCommandTime, now > last { return true }
        return scenario.workload.timeLimit.map { (now + roundLength).sinceStart >= $0 } ?? false
    }

    /// Returns the nodes that the faults at time zero will crash, or pause for good.
    ///
    /// These faults are still in the queue and may choose nodes at random, so a copy of the
    /// simulation carries them out.
    func nodesFailingAtStart(_ nodes: some ClusterNodes) -> NodeSet {
        guard scenario.judgesLiveNodes, scenario.hasFaults else { return NodeSet() }
        var (ahead, nodes) = (self, nodes)
        while let (_, event) = ahead.queue.popNext(until: .zero) {
            if case .fault(let event) = event { ahead.handle(event, &nodes) }
        }
        return ahead.faults.compactMap { $0.killed ?? (isPermanent($0) ? $0.paused : nil) }
            .reduce(NodeSet()) { $0.union($1.nodes(nodeCount: scenario.nodeCount)) }
    }

    // MARK: Links

    /// True if nodes send only along the links of the topology.
    private var followsLinks: Bool {
        let spreading = current.broadcastProtocol
        return spreading.routing == .given && current.overlay != .total
            && (spreading.gossipsWithNeighbors || !spreading.repairsLosses)
    }

    /// Returns true if `isWanted` holds for a running node that `node` may contact.
    private func hasPeer(_ node: NodeID, where isWanted: (NodeID) -> Bool) -> Bool {
        let isFit = { (peer: NodeID) in peer != node && !outages.isStopped(peer) }
        return followsLinks
            ? links.neighbors(of: node).contains { isFit($0) && isWanted($0) }
            : (0..<scenario.nodeCount).contains { isFit(NodeID($0)) && isWanted(NodeID($0)) }
    }

    /// Returns true if a message from `node` can reach a running peer.
    func hasPeer(_ node: NodeID) -> Bool { hasPeer(node) { !network.isCut(from: node, to: $0) } }

    /// Returns the groups of live nodes between which no message passes. A paused node is a group
    /// of its own. O(links).
    func liveParts() -> [[NodeID]] {
        let nodes = (0..<scenario.nodeCount).map(NodeID.init)
        let labels = followsLinks ? componentLabels() : sideLabels
        var parts = [[NodeID]](repeating: [], count: 2 * nodes.count)
        for node in nodes where outages.states[node.index] != .down {
            parts[outages.isStopped(node) ? nodes.count + node.index : labels[node.index]]
                .append(node)
        }
        return parts.filter { !$0.isEmpty }
    }

    private var sideLabels: [Int] { network.blockedLinks.sides(nodeCount: scenario.nodeCount) }

    /// Returns one node of its connected component for each node, by union-find over the open links
    /// between running nodes.
    private func componentLabels() -> [Int] {
        var parents = Array(0..<scenario.nodeCount)
        func root(of node: Int) -> Int {
            var node = node
            while parents[node] != node {
                parents[node] = parents[parents[node]]
                node = parents[node]
            }
            return node
        }
        for node in (0..<scenario.nodeCount).map(NodeID.init) where !outages.isStopped(node) {
            for peer in links.neighbors(of: node)
            where !outages.isStopped(peer) && !network.isCut(from: node, to: peer) {
                let (one, other) = (root(of: node.index), root(of: peer.index))
                parents[max(one, other)] = min(one, other)
            }
        }
        return (0..<scenario.nodeCount).map(root)
    }

    // MARK: Values

    /// Returns the ending of a run whose value the faults keep from some live node for good; nil if
    /// it may still reach another node.
    func deadEnd() -> RunEnding? {
        guard scenario.judgesLiveNodes, effort.faultCount > 0, clients.extraOperationCount == 0
        else { return nil }
        let (value, isFinal) = (ValueID(0), areFaultsFinal)
        let holders = holdings.holders(of: value)
        // A durable node recovers the value after its restart.
        guard stores.isEmpty || isFinal && dormantNodes.isEmpty else { return nil }
        guard holders.isEmpty || isFinal && !canSpread(from: holders) else { return nil }
        let isOnItsWay = messagesInFlight().messages.contains {
            let receiver = $0.message.destination
            return $0.message.content.carries(value) && !holders.contains(receiver)
                && !(isFinal && outages.isStopped(receiver))
        }
        if isOnItsWay { return nil }
        if holders.isEmpty { return .diedOut }
        // Once all have the value, the run may still wait for the messages that it costs.
        return holders.count < outages.states.count(where: { $0 != .down }) ? .unreachable : nil
    }

    /// Returns true if one of `holders` can push its value to another node, or that node can pull
    /// it.
    private func canSpread(from holders: NodeSet) -> Bool {
        let spreading = current.broadcastProtocol
        let mode = spreading.antiEntropy?.mode
        let (pushes, pulls) = (
            mode != .pull || !spreading.rule.sendsNothing, mode != .push && spreading.repairsLosses
        )
        return hasContact(across: holders) { isHolder, hasReply in
            isHolder ? pushes : pulls && hasReply
        }
    }

    /// Returns true if some node can contact a peer, where just one of the two is among `holders`,
    /// and `delivers` is true. That closure learns whether the first node is the holder, and
    /// whether the peer can reply. O(links).
    func hasContact(
        across holders: NodeSet, where delivers: (_ isHolder: Bool, _ hasReply: Bool) -> Bool
    ) -> Bool {
        let running = (0..<scenario.nodeCount).map(NodeID.init).filter { !outages.isStopped($0) }
        guard !running.allSatisfy(holders.contains) else { return false }

        return running.contains { node in
            let isHolder = holders.contains(node)
            return delivers(isHolder, true)
                && hasPeer(node) { peer in
                    holders.contains(peer) != isHolder && !network.isCut(from: node, to: peer)
                        && delivers(isHolder, !network.isCut(from: peer, to: node))
                }
        }
    }
}
