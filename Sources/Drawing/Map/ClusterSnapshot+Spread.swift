package import Engine

/// Facts that the map and its captions derive from a snapshot: how far values have spread, and how
/// far they can still spread while faults block links.
///
/// Entry i of `sides` is the side of node i. Sides are numbered from 0 in order of their lowest
/// node, so node 0 is on side 0.
///
/// A one-way cut blocks only the messages from its sources to its destinations. It also makes
/// sides, although messages may still pass between them in the reverse direction.
extension ClusterSnapshot {
    package var liveCount: Int { nodeStates.count { $0 != .down } }

    /// Returns how far `value` has spread; nil if the snapshot does not track it. It tracks the
    /// recent values, and an older one if the user follows it.
    package func spread(of value: ValueID?) -> ValueSpread? {
        if let followedOlderValue, followedOlderValue.value == value { return followedOlderValue }
        return recentValues.last { $0.value == value }
    }

    /// True if faults divide the nodes into at least two sides, if only by a one-way cut.
    var hasSeveralSides: Bool { sides.contains(1) }

    /// True if the cluster has sides between which no message passes, in either direction.
    package var isPartitioned: Bool {
        guard hasSeveralSides else { return false }
        let canMessagesCross = faults.contains(where: isOneWayCutWithOpenReverse)
        return !canMessagesCross
    }

    /// Returns true if `fault` is a one-way cut, and one of its destinations can still send to one
    /// of its sources on another side.
    private func isOneWayCutWithOpenReverse(_ fault: Fault) -> Bool {
        guard case .cut(let links) = fault, !links.isMutual else { return false }

        // Checking all pairs of a large cut would take too long for a frame, so only the first
        // nodes at each end of the cut are checked.
        let sampleSize = 200
        let sources = links.sources.nodes(nodeCount: sides.count).prefix(sampleSize)
        let destinations = links.destinations.nodes(nodeCount: sides.count).prefix(sampleSize)
        return destinations.contains { destination in
            sources.contains { source in
                sides[source.index] != sides[destination.index]
                    && !blockedLinks.contains(from: destination, to: source)
            }
        }
    }

    /// True if links are cut, but anti-entropy still connects all nodes, because its random peers
    /// need not be neighbours. The screen then says that gossip goes around the cut.
    package var gossipBypassesCut: Bool {
        let hasAntiEntropy = scenario.broadcastProtocol.antiEntropy != nil
        return !blockedLinks.isEmpty && !hasSeveralSides && hasAntiEntropy && mayPickAnyPeer
    }

    /// True if random peers are drawn from all nodes, and not just from a node's neighbours.
    private var mayPickAnyPeer: Bool { !scenario.broadcastProtocol.gossipsWithNeighbors }

    /// The numbers of the sides from and to which messages still pass in a one-way cut; nil if
    /// both directions are blocked, or if there are not exactly two sides.
    package var openDirectionOfCut: (from: Int, to: Int)? {
        guard !blockedLinks.isEmpty, let firstOnSide1 = sides.firstIndex(of: 1) else { return nil }
        let hasThirdSide = sides.contains(2)
        if hasThirdSide { return nil }

        // Test one pair of nodes: the lowest node of each side.
        let onSide0 = NodeID(0)
        let onSide1 = NodeID(firstOnSide1)
        if !blockedLinks.contains(from: onSide0, to: onSide1) { return (from: 0, to: 1) }
        if !blockedLinks.contains(from: onSide1, to: onSide0) { return (from: 1, to: 0) }
        return nil
    }

    /// Returns the live nodes that have a value or can still get it despite the current cuts.
    package func reachableNodes(of spread: ValueSpread) -> NodeSet {
        // A message that was in flight at the cut may still arrive, so its receiver counts as a
        // holder.
        let entry = valueStates.incomplete.last { $0.value == spread.value }
        let holders = spread.holders.union(entry?.receiversOfMessagesInFlight ?? NodeSet())

        let mustSearchLinks = valuesPassOnlyBetweenNeighbors && !blockedLinks.isEmpty
        if mustSearchLinks { return nodesReachable(from: holders) }
        return liveNodesOnSides(reachedBy: holders)
    }

    /// True if a value can travel only over the links that are listed in `neighbors`.
    private var valuesPassOnlyBetweenNeighbors: Bool {
        if valuesIgnoreTopology { return false }
        if hasImplicitLinks { return false }

        // Losses may be repaired by anti-entropy, or by a repair that is built into the protocol.
        let repairsWithAnyPeer = scenario.broadcastProtocol.hasFullLossRepair && mayPickAnyPeer
        return !repairsWithAnyPeer
    }

    /// Returns the live nodes on the sides of `holders`, and beyond a one-way cut that lets their
    /// messages pass.
    private func liveNodesOnSides(reachedBy holders: NodeSet) -> NodeSet {
        var reachedSides = Set(holders.map { sides[$0.index] })
        if let open = openDirectionOfCut, reachedSides.contains(open.from) {
            reachedSides.insert(open.to)
        }
        let liveNodes = neighbors.indices.filter { nodeStates[$0] != .down }.map(NodeID.init)
        return NodeSet(liveNodes.filter { reachedSides.contains(sides[$0.index]) })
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

    // MARK: Load

    // The amount of values that spread at once decides what the dashboard's pictures are about.

    /// The number of values that spread at once from which the eye cannot follow them one by one.
    private static let leastLoad = 4.0
    /// The least time for which a value is taken to spread. On faster links, values do not overlap,
    /// but still replace each other too quickly to be watched.
    private static let leastSpreadingTime = TimeSpan.milliseconds(800)

    /// True if the cluster is *under load*: clients keep sending values so often that several
    /// spread at once. That takes five values a second, or fewer if values are slow.
    ///
    /// It depends only on the settings, so a picture does not change its form with the traffic.
    package var isUnderLoad: Bool {
        let workload = scenario.workload
        let sendsSteadily = workload.sendsAtRandomTimes || workload.valueInterval != nil
        guard sendsSteadily, spreadsValues else { return false }

        let time = max(scenario.expectedPropagationTime(), Self.leastSpreadingTime)
        // A very short run, such as a minimal one, has few values even at a high rate.
        return workload.valueRate * min(time, workload.timeLimit ?? time).inSeconds
            >= Self.leastLoad
    }

    /// True if several values spread at once: under load, or in the bursts that clients send to
    /// nodes with batches.
    package var hasOverlappingValues: Bool {
        let workload = scenario.workload
        let sendsBursts = workload.rate > 0 && workload.pauseAfterSpread != nil && sendsBatches
        return isUnderLoad || (sendsBursts && spreadsValues)
    }

    /// True if clients will broadcast further values.
    package var hasActiveClients: Bool {
        phase == .operating && scenario.workload.rate > 0 && !scenario.endsAtConvergence
    }

    /// True if the workload has values, and the protocol spreads them.
    package var spreadsValues: Bool { hasSpreadingWorkload && protocolState.hasValues }

    package var sendsBatches: Bool { scenario.broadcastProtocol.batching != .eager }
}

extension ValueArrivals {
    /// The time until the latest arrival; nil if there is none.
    package var duration: TimeSpan? { arrivals.last.map { $0.at - acceptedAt } }

    /// Returns the latest arrival at each node. An entry is nil if the value has not reached the
    /// node, or if the node is down and has thus lost it.
    package func latestAtLiveNodes(by nodeStates: [NodeState]) -> [(arrival: Arrival, hop: Int)?] {
        zip(latest(nodeCount: nodeStates.count), nodeStates).map { arrival, state in
            state == .down ? nil : arrival
        }
    }
}

extension ValueArrivals.Arrival {
    /// True if the value came in another message than the protocol's ordinary dissemination, that
    /// is, by anti-entropy or a similar repair.
    var isByRepair: Bool {
        let isFromClient = kind == nil
        return !isFromClient && kind != .dissemination
    }
}
