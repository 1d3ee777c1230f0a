/// The nodes that can still reach each other despite the active faults. Tests for convergence use
/// this to end a run whose value can get no further.
///
/// A node is *live* unless it is down, and *running* if it is not paused either. A node that is not
/// running is *stopped*. A link is *open* unless a cut blocks it.
extension Simulation {
    private var allNodes: [NodeID] { (0..<initialScenario.nodeCount).map(NodeID.init) }

    /// True if the topology restricts where nodes send: they use only its links, and it is not the
    /// complete graph (`.total`).
    private var followsLinks: Bool {
        let broadcastProtocol = currentScenario.broadcastProtocol
        let usesGivenTopology = broadcastProtocol.routing == .scenarioTopology
        guard usesGivenTopology, currentScenario.overlay != .total else { return false }

        // A protocol that repairs losses, as by anti-entropy, may contact any node for that, unless
        // it `gossipsWithNeighbors`.
        return broadcastProtocol.gossipsWithNeighbors || !broadcastProtocol.hasFullLossRepair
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

    /// Returns true if a value can cross from `holders` to another node in one contact. O(links).
    ///
    /// In a contact, a running node sends to a running peer over an open link, and just one of the
    /// two is a holder. `delivers` says whether the protocol then transfers the value. `canReply`
    /// is true if the link back is open too.
    func canTransferValue(
        across holders: NodeSet, where delivers: (_ senderIsHolder: Bool, _ canReply: Bool) -> Bool
    ) -> Bool {
        let running = allNodes.filter { !outages.isPausedOrDown($0) }
        guard !running.allSatisfy(holders.contains) else { return false }

        return running.contains { node in
            let senderIsHolder = holders.contains(node)
            // Skip the search for a peer if the contact would fail even with an open link back.
            guard delivers(senderIsHolder, true) else { return false }

            return hasPeer(node) { peer in
                guard holders.contains(peer) != senderIsHolder, !network.isCut(from: node, to: peer)
                else { return false }
                let canReply = !network.isCut(from: peer, to: node)
                return delivers(senderIsHolder, canReply)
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
}
