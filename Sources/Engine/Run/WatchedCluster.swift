/// The cluster behind a `WatchedRun`: a simulation, or the recorded trace of real nodes.
///
/// Measurements and node values come from the trace in both cases. A snapshot of a simulation also
/// reads state that the trace lacks, such as pending batches and the state of the protocol.
/// Messages in flight and active faults come from the simulation, too.
protocol WatchedCluster: Sendable {
    var now: Instant { get }
    /// The number of events that have happened.
    var eventCount: Int { get }
    var phase: RunPhase { get }
    /// The scenario at the start.
    var scenario: Scenario { get }
    /// The scenario with the changes made since.
    var current: Scenario { get }
    /// The digest of the trace so far.
    var digest: UInt64 { get }
    /// The counts and latencies from which reports are made.
    var measurements: Measurements { get }
    /// The further records that only the dashboard needs, such as the latest events and messages.
    var watchLog: WatchLog { get }
    /// Entry i holds the nodes that node i sends to.
    var neighbors: [[NodeID]] { get }
    /// The state of each accepted value, such as complete, in flight or blocked.
    var valueStates: ValueStates { get }

    /// Runs the next event. Returns false if there is none at `limit` or before.
    mutating func step(until limit: Instant) -> Bool
    /// Runs all events that are due at `instant` or before, and moves the clock there.
    mutating func run(until instant: Instant)

    /// Runs to a moment that the run has reached before.
    mutating func run(to instant: Instant, eventCount: Int)
    /// Carries out a command at once. A recording ignores it.
    mutating func apply(_ command: LiveCommand)
    /// Returns the visible state, with the spread of the `newest` values.
    func snapshot(newest: Int) -> ClusterSnapshot
    /// Returns the spread of `value`, which some node must have accepted.
    func spread(of value: ValueID) -> ValueSpread
}

extension ClusterSnapshot {
    /// Creates the snapshot of `cluster` with the spread of the `newest` values, but no messages.
    ///
    /// The nodes' values are known from the trace, so the nodes are not read.
    init(
        of cluster: some WatchedCluster, _ states: ValueStates, nodeStates: [NodeState],
        blockedLinks: BlockedLinks,
        newest: Int
    ) {
        let scenario = cluster.current
        let ledger = cluster.measurements.ledger
        let recent = (max(0, ledger.valueCount - newest)..<ledger.valueCount).map(ValueID.init)
        self.init(
            now: cluster.now, phase: cluster.phase, scenario: scenario,
            neighbors: cluster.neighbors,
            blockedLinks: blockedLinks, sides: blockedLinks.sides(nodeCount: scenario.nodeCount),
            valueCount: ledger.valueCount,
            recentValues: recent.filter(ledger.isAccepted).map(cluster.spread),
            figures: cluster.statistics(states),
            nodeStates: nodeStates)

        use(states)
        disturbances = cluster.measurements.disturbances
        names = scenario.overlay.nodeNames
        names.groups = scenario.network.latencyMap?.division
    }
}
