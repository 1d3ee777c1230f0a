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
    var measurements: Measurements { get }
    var watchLog: WatchLog { get }
    /// Entry i holds the nodes that node i sends to.
    var neighbors: [[NodeID]] { get }
    var valueStates: ValueStates { get }

    /// Runs the next event. Returns false if there is none at `limit` or before.
    mutating func step(until limit: Instant) -> Bool
    /// Runs all events that are due at `instant` or before, and moves the clock there.
    mutating func run(until instant: Instant)

    /// Runs to a moment that the run has reached before.
    mutating func run(to instant: Instant, eventCount: Int)
    mutating func apply(_ command: LiveCommand)
    /// Returns the visible state, with the spread of the `newest` values.
    func snapshot(newest: Int) -> ClusterSnapshot
    /// Returns the spread of `value`, which some node must have accepted.
    func spread(of value: ValueID) -> ValueSpread
}

extension SimulatedCluster: WatchedCluster {
    var scenario: Scenario { simulation.scenario }
    var current: Scenario { simulation.current }
    var digest: UInt64 { simulation.digest.value }
    var measurements: Measurements { simulation.measurements }
    var watchLog: WatchLog { simulation.watchLog }
    var neighbors: [[NodeID]] { simulation.neighborLists }
    var valueStates: ValueStates { valueStates(inFlight: nil) }

    func spread(of value: ValueID) -> ValueSpread {
        simulation.includingStoredCopy(simulation.measurements.ledger.spread(of: value))
    }

    /// The largest cluster for which a snapshot counts the values that wait for a batch.
    private static let maxCountedNodes = 400

    func snapshot(newest: Int) -> ClusterSnapshot {
        let inFlight = simulation.messagesInFlight(atMost: ClusterSnapshot.mostMessages)
        var snapshot = ClusterSnapshot(
            of: self, valueStates(inFlight: inFlight), nodeStates: simulation.outages.states,
            blockedLinks: simulation.network.blockedLinks,
            newest: newest)
        snapshot.add(inFlight.messages, measurements.ledger)
        if case let uplinks = simulation.watchLog.uplinks, !uplinks.isEmpty {
            for index in snapshot.messages.indices {
                let transmission = uplinks.transmission(of: snapshot.messages[index].number)
                snapshot.messages[index].queuingDelay = transmission?.queue ?? .zero
            }
        }
        snapshot.endsEarly = scriptResult.endsEarly
        snapshot.omittedMessageCount = inFlight.omittedCount
        snapshot.faults = simulation.faults.map(\.fault)
        snapshot.isHealable = simulation.faults.contains(where: \.isManuallyHealable)
        if current.broadcastProtocol.batching != .eager, nodes.all.count <= Self.maxCountedNodes {
            snapshot.waitingCounts = nodes.all.map(\.waitingCount)
        }
        addProtocolState(to: &snapshot)
        if current.detectsFailures { snapshot.declaredDeadCount = declaredDeadCount }
        return snapshot
    }

    private func addProtocolState(to snapshot: inout ClusterSnapshot) {
        guard let monitor = simulation.convergence.monitor else { return }
        var cluster = simulation.monitored(nodes)
        cluster.recentValues = snapshot.recentValues
        cluster.isOnItsWay = { [states = snapshot.valueStates] in states.state(of: $0) == .inFlight
        }
        let (ledger, since) = (measurements.ledger, snapshot.statistics.since)
        cluster.values = AnySequence(
            (0..<ledger.valueCount).suffix(1_000).reversed().lazy.map(ValueID.init)
                .filter(ledger.isAccepted).map(ledger.spread).prefix { $0.acceptedAt >= since })
        cluster.isUnderLoad = current.workload.isConcurrent
        cluster.copyCount = watchLog.costs.copyCount
        cluster.detection = latestDetection(names: snapshot.names)
        snapshot.protocolState = monitor.state(of: cluster)

        let spreading = current.broadcastProtocol
        if spreading.traits.file != nil {
            snapshot.ignoresTopology = spreading.fileIgnoresTopology
            snapshot.observedOverlay = overlayOfFile(chosen: monitor.links(in: cluster))
            if let own = snapshot.observedOverlay {
                snapshot.neighbors = own.neighbors(nodeCount: current.nodeCount)
            }
        }
        if let links = snapshot.protocolState.links,
            spreading.routing == .own(current.overlay) || spreading.traits.file != nil
        {
            snapshot.neighbors = links
        }
    }

    /// Returns the fields and chosen links of `node`; nil if it is down or does not exist.
    func report(of node: NodeID) -> NodeReport? {
        let states = simulation.outages.states
        guard node.index < states.count, states[node.index] != .down else { return nil }
        return nodes.all[node.index].report(neighbors: simulation.links.neighbors(of: node))
    }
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
        let (scenario, ledger) = (cluster.current, cluster.measurements.ledger)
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
