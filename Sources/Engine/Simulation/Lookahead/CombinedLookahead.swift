/// Chooses between the two ways to have the events of a protocol file (a protocol written in
/// Python) computed in advance. Both save round trips to Python, and neither changes the result of
/// a run.
///
/// - A `ClusterLookahead` *prefetches*: it has the coming events of the whole cluster computed in
///   one round trip. It is preferred, but needs steady conditions, such as a constant latency.
/// - A `NodeLookahead` fills the gaps. It *announces* the next event of each node to the
///   `ProtocolRunner`, which talks to Python. The runner adds these events to a request that it has
///   to make anyway, and keeps their results until they happen.
struct CombinedLookahead: Sendable {
    private var clusterLookahead = ClusterLookahead()
    private var nodeLookahead = NodeLookahead()

    /// Returns true if the caller should now call `prefetch`. While no prefetch is due, it
    /// announces events instead, if `allowsNodeLookahead`. Call this after each step.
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
        let isPrefetchWaiting = areNodesAhead && clusterLookahead.isPrefetchPending
        if isPrefetchWaiting { return false }

        // 2. A prefetch is due. If nodes are ahead, it stays pending, and step 1 makes it wait.
        let isPrefetchDue = clusterLookahead.requestPrefetchIfDue(in: &simulation)
        if isPrefetchDue { return !areNodesAhead }

        // 3. Announce events, once the simulation has passed those of the last prefetch.
        let areResultsUsedUp = simulation.eventCount >= clusterLookahead.eventCountAtEndOfPrefetch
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
