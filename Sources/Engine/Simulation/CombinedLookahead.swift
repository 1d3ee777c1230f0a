/// Chooses between the two ways to have the events of a protocol file (a protocol written in
/// Python) computed in advance. Both save round trips to Python, and neither changes the result of
/// a run.
///
/// - A `Lookahead` *prefetches* the events of the whole cluster for the next stretch of time. It is
///   preferred, but needs steady conditions, such as a constant latency.
/// - A `NodeLookahead` *announces* only the next event of each node. It fills the gaps.
struct CombinedLookahead: Sendable {
    private var clusterLookahead = Lookahead()
    private var nodeLookahead = NodeLookahead()

    /// Call this after each step. Returns true if the caller should now call `prefetch`. Otherwise,
    /// it may announce events.
    mutating func update(
        _ simulation: inout Simulation, _ nodes: inout SimulatedNodes, nextCommandTime: Instant,
        allowsNodeLookahead: Bool
    ) -> Bool {
        // Python may already have run an announced event, so that its node is ahead of the
        // simulation there. A prefetch must start from the nodes' present states, so it waits until
        // all announced events have happened.
        let areNodesAhead = simulation.now <= nodeLookahead.latestAnnouncedTime

        // 1. A prefetch became due at an earlier step, and must go on waiting. Announce nothing
        //    more, or the wait might never end.
        let isPrefetchWaiting = areNodesAhead && clusterLookahead.isAttemptPending
        if isPrefetchWaiting { return false }

        // 2. If a prefetch is due, it happens now, or begins to wait.
        let isPrefetchDue = clusterLookahead.requestAttempt(in: &simulation)
        if isPrefetchDue { return !areNodesAhead }

        // 3. Announce events, once the simulation has passed those of the last prefetch.
        let areResultsUsedUp = simulation.eventCount >= clusterLookahead.prefetchedEventCount
        if allowsNodeLookahead && areResultsUsedUp {
            nodeLookahead.update(&simulation, &nodes, nextCommandTime: nextCommandTime)
        }
        return false
    }

    /// Has `runner` compute the coming events of the whole cluster, up to `limit`.
    mutating func prefetch(
        for cluster: SimulatedCluster, by runner: any ProtocolRunner, until limit: Instant
    ) {
        clusterLookahead.prefetch(for: cluster, by: runner, until: limit)
    }
}
