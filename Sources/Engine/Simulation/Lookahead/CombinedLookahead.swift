/// Chooses between the two ways to have the events of a protocol file computed in advance. Both
/// save round trips to Python, and neither changes the result of a run.
///
/// - A `ClusterLookahead` *prefetches*: it has the coming events of the whole cluster computed in
///   one round trip. It is preferred, but needs steady conditions, such as a constant latency.
/// - A `NodeLookahead` fills the gaps. It *announces* the next event of each node.
struct CombinedLookahead: Sendable {
    enum Advice {
        case prefetchNow
        case keepStepping
    }

    private var clusterLookahead = ClusterLookahead()
    private var nodeLookahead = NodeLookahead()

    /// Decides whether to prefetch now. Between prefetches, it announces events if
    /// `allowsNodeLookahead`. Call this after each step of the simulation.
    mutating func update(
        _ simulation: inout Simulation, _ nodes: inout SimulatedNodes, nextCommandTime: Instant,
        allowsNodeLookahead: Bool
    ) -> Advice {
        // Python may already have run an announced event, so that its node is ahead of the
        // simulation there. A prefetch must start from the nodes' present states.
        let areNodesAhead = simulation.now <= nodeLookahead.latestAnnouncedTime

        // So a prefetch that was requested at an earlier step stays pending until the simulation
        // has caught up. Announce nothing meanwhile, or it might never catch up.
        if areNodesAhead && clusterLookahead.isPrefetchPending { return .keepStepping }

        // Request a new prefetch, or renew the pending request now that no node is ahead.
        let isPrefetchRequested = clusterLookahead.requestPrefetchIfDue(in: &simulation)
        if isPrefetchRequested {
            return areNodesAhead ? .keepStepping : .prefetchNow
        }

        // No prefetch is pending. Announce events once the results of the last one are used up.
        let areResultsUsedUp = simulation.eventCount >= clusterLookahead.eventCountAtEndOfPrefetch
        if allowsNodeLookahead && areResultsUsedUp {
            nodeLookahead.update(&simulation, &nodes, nextCommandTime: nextCommandTime)
        }
        return .keepStepping
    }

    mutating func prefetch(
        for cluster: SimulatedCluster, by runner: any ProtocolRunner, until limit: Instant
    ) {
        clusterLookahead.prefetch(for: cluster, by: runner, until: limit)
    }
}
