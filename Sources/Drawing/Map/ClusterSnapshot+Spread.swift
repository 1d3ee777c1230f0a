package import Engine

/// Facts that the map and its captions derive from a snapshot: how far values can spread, and which
/// links they take.
///
/// `sides` numbers the parts of a partition from 0, so `sides.contains(1)` means that there are at
/// least two parts. A "protocol file" is a protocol that the user has written.
extension ClusterSnapshot {
    /// The number of nodes that are not down.
    package var liveCount: Int { nodeStates.count { $0 != .down } }

    /// Returns how far `value` has spread; nil unless it is a recent value or the `olderValue`.
    package func spread(of value: ValueID?) -> ValueSpread? {
        if let olderValue, olderValue.value == value { return olderValue }
        return recentValues.last { $0.value == value }
    }

    /// True if the cluster has sides between which no message passes, in either direction.
    package var isPartitioned: Bool {
        guard sides.contains(1) else { return false }
        // An open link between sides has a blocked way back, which only a one-way cut causes.
        return !faults.contains(where: leavesWayBackOpen)
    }

    /// Returns true if `fault` is a one-way cut between sides, against whose direction a message
    /// can still pass.
    private func leavesWayBackOpen(_ fault: Fault) -> Bool {
        guard case .cut(let links) = fault, !links.isMutual else { return false }

        // All pairs of a large cut would take too long for a frame, so this takes a sample.
        let sampleSize = 200
        let sources = links.sources.nodes(nodeCount: sides.count).prefix(sampleSize)
        let receivers = links.destinations.nodes(nodeCount: sides.count).prefix(sampleSize)
        return receivers.contains { receiver in
            sources.contains { source in
                sides[source.index] != sides[receiver.index]
                    && !blockedLinks.contains(from: receiver, to: source)
            }
        }
    }

    /// True if links are cut, but anti-entropy still connects all nodes, since it ignores the
    /// topology.
    package var gossipBypassesCut: Bool {
        let spreading = scenario.broadcastProtocol
        return !blockedLinks.isEmpty && !sides.contains(1) && spreading.antiEntropy != nil
            && !spreading.gossipsWithNeighbors
    }

    /// The direction in which messages still pass between the two sides of a one-way cut; nil for
    /// any other cut.
    package var openDirection: (from: Int, to: Int)? {
        guard !blockedLinks.isEmpty, let other = sides.firstIndex(of: 1).map(NodeID.init),
            !sides.contains(2)
        else { return nil }
        // Node 0 stands for side 0, and `other` for side 1.
        if !blockedLinks.contains(from: NodeID(0), to: other) { return (0, 1) }
        return blockedLinks.contains(from: other, to: NodeID(0)) ? nil : (1, 0)
    }

    /// Returns the live nodes that have a value or can still get it despite the current cuts.
    package func reachableNodes(of spread: ValueSpread) -> NodeSet {
        let liveNodes = neighbors.indices.filter { nodeStates[$0] != .down }.map(NodeID.init)
        // A message that was under way at the cut may still arrive.
        let receivers = valueStates.incomplete.last { $0.value == spread.value }?.receivers
        let holders = spread.holders.union(receivers ?? NodeSet())

        // Random peer selection reaches every node on the same side of a partition.
        let spreading = scenario.broadcastProtocol
        let repairsOffLinks = spreading.repairsLosses && !spreading.gossipsWithNeighbors
        let leavesLinks = ignoresLinks || repairsOffLinks
        if leavesLinks || hasImplicitLinks || blockedLinks.isEmpty {
            var reached = Set(holders.map { sides[$0.index] })
            if let open = openDirection, reached.contains(open.from) { reached.insert(open.to) }
            return NodeSet(liveNodes.filter { reached.contains(sides[$0.index]) })
        }
        return nodesReachable(from: holders)
    }

    /// Returns `start` and the live nodes that it reaches over links that are not blocked.
    private func nodesReachable(from start: NodeSet) -> NodeSet {
        var reached = start
        var pending = Array(start)
        while let node = pending.popLast() {
            for neighbor in neighbors[node.index] where !reached.contains(neighbor) {
                guard !blockedLinks.contains(from: node, to: neighbor),
                    nodeStates[neighbor.index] != .down
                else { continue }
                reached.insert(neighbor)
                pending.append(neighbor)
            }
        }
        return reached
    }

    /// True if the topology is a complete graph so large that `neighbors` has only empty lists.
    package var hasImplicitLinks: Bool {
        overlay.isImplicitCompleteGraph(nodeCount: neighbors.count)
    }

    /// True if nodes collect values, and send them in batches.
    package var sendsBatches: Bool { scenario.broadcastProtocol.batching != .eager }

    /// True if a file defines the protocol. Its nodes may send to any node, at any time.
    package var runsProtocolFile: Bool { scenario.broadcastProtocol.traits.file != nil }

    /// True if `neighbors` holds the peers that the nodes of a protocol file have chosen.
    package var hasChosenLinks: Bool { runsProtocolFile && protocolState.links != nil }

    /// Returns true if `node` is down, while other nodes may have chosen it as a peer.
    func isStalePeer(_ node: NodeID) -> Bool { hasChosenLinks && nodeStates[node.index] == .down }

    /// True if values do not follow the topology's links, but go to random nodes, to all nodes, or
    /// through a hub.
    package var ignoresLinks: Bool {
        switch scenario.broadcastProtocol.routing {
        case .given:
            runsProtocolFile && ignoresTopology && !hasChosenLinks && observedOverlay == nil
        case .own(let own): overlay != own
        case .random: true
        }
    }

    /// True if a change of the topology would have no effect on simulated nodes.
    package var isTopologyUnused: Bool { !scenario.broadcastProtocol.usesTopology }

    /// True if the links of a protocol file have no form that is recognized, and so may change at
    /// any time.
    package var hasVolatileLinks: Bool { hasChosenLinks && observedOverlay == nil }

    /// The topology whose layout the map has.
    package var drawnOverlay: Overlay { protocolState.center == nil ? overlay : .star }

    /// The adjacency lists of the links on the map.
    var drawnLinks: [[NodeID]] { protocolState.links ?? neighbors }

    /// True if the map has links: those of the topology, or the protocol's own star.
    package var showsLinks: Bool { !ignoresLinks || protocolState.center != nil }
}

extension ValueArrivals {
    /// The time until the latest arrival; nil if there is none.
    package var duration: TimeSpan? { arrivals.last.map { $0.at - acceptedAt } }

    /// Returns the latest arrival at each node; nil if it has none, or has lost the value because
    /// it is down.
    package func held(by nodeStates: [NodeState]) -> [(arrival: Arrival, hop: Int)?] {
        zip(latest(nodeCount: nodeStates.count), nodeStates).map { $1 == .down ? nil : $0 }
    }
}

extension ValueArrivals.Arrival {
    /// True if anti-entropy delivered the value.
    var isByAntiEntropy: Bool { kind != nil && kind != .dissemination }
}
