/// The cluster behind a `WatchedRun`: a simulation, or the recorded trace of real nodes.
///
/// In both cases, the measurements and the values that each node holds are computed from the trace.
/// A snapshot of a simulation also reads the simulator's own state.
protocol WatchedCluster: Sendable {
    var now: Instant { get }
    var eventCount: Int { get }
    var phase: RunPhase { get }
    /// The scenario at the start.
    var scenario: Scenario { get }
    /// The scenario with the changes made since.
    var current: Scenario { get }
    var digest: UInt64 { get }
    var measurements: Measurements { get }
    var watchLog: WatchLog { get }
    /// Entry i holds the nodes that node i sends to.
    var neighbors: [[NodeID]] { get }
    var valueStates: ValueStates { get }

    /// Runs the next event. Returns false if there is none at `limit` or before.
    mutating func step(until limit: Instant) -> Bool
    /// Runs all events that are due at `instant` or before, and moves the clock there.
    mutating func run(until instant: Instant)

    /// Runs until `eventCount` events have happened, and moves the clock to `instant`. This replays
    /// a run up to a known moment, which may lie between two events that are due at the same time.
    mutating func run(to instant: Instant, eventCount: Int)
    /// Carries out a command at once. A recording ignores it.
    mutating func apply(_ command: LiveCommand)
    /// Returns the state that the dashboard draws. `newest` is the number of recent values whose
    /// spread it includes.
    func snapshot(newest: Int) -> ClusterSnapshot
    /// Returns the spread of `value`, which some node must have accepted.
    func spread(of value: ValueID) -> ValueSpread
}

extension ClusterSnapshot {
    /// Creates the part of a snapshot that simulated and real nodes have in common, which excludes
    /// the messages in flight. `newest` is the number of recent values whose spread it includes.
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

        disturbances = cluster.measurements.disturbances
        let log = disturbances.hasFaults ? cluster.measurements.lateDeliveryLog : nil
        setValueStates(states) { [now] value in
            log?.missingNodes(of: ledger.spread(of: value), at: now) ?? NodeSet()
        }

        // The topology names the nodes, and a latency map may divide them into groups.
        names = scenario.overlay.nodeNames
        names.groups = scenario.network.latencyMap?.namedGroups
    }
}
