/// Lets the dashboard watch a simulation. The main job here is to build the `ClusterSnapshot` that
/// it draws. Besides the measurements, a snapshot shows the simulator's own state: messages in
/// flight, active faults, pending batches and the state of the protocol.
extension SimulatedCluster: WatchedCluster {
    var scenario: Scenario { simulation.initialScenario }
    var current: Scenario { simulation.currentScenario }
    var digest: UInt64 { simulation.trace.digest.value }
    var measurements: Measurements { simulation.trace.measurements }
    var watchLog: WatchLog { simulation.trace.watchLog }
    var neighbors: [[NodeID]] { simulation.neighborLists }
    var valueStates: ValueStates { valueStates() }

    /// A durable node counts as a holder of its own clients' values even if it has restarted and
    /// has yet to load them.
    func spread(of value: ValueID) -> ValueSpread {
        simulation.includingStoredCopy(simulation.trace.measurements.ledger.spread(of: value))
    }

    private static let maxNodesWithQueuedValueCounts = 400
    /// The number of newest values that a protocol's monitor may inspect in a snapshot.
    private static let maxMonitoredValues = 1_000

    func snapshot(newest valueCount: Int) -> ClusterSnapshot {
        let inFlight = simulation.messagesInFlight(atMost: ClusterSnapshot.mostMessages)
        var snapshot = ClusterSnapshot(
            of: self, valueStates(inFlight: inFlight), nodeStates: simulation.outages.states,
            blockedLinks: simulation.network.blockedLinks,
            newest: valueCount)

        snapshot.setMessagesInFlight(inFlight.messages, measurements.ledger)
        snapshot.omittedMessageCount = inFlight.omittedCount
        addQueuingDelays(to: &snapshot)

        snapshot.endsEarly = scriptResult.endsEarly
        snapshot.faults = simulation.faults.active.map(\.fault)
        snapshot.isHealable = simulation.faults.active.contains(where: \.isManuallyHealable)
        snapshot.hasFaultByCommand = simulation.faults.active.contains { $0.cause == .command }

        let sendsBatches = current.broadcastProtocol.batching != .eager
        if sendsBatches, nodes.all.count <= Self.maxNodesWithQueuedValueCounts {
            snapshot.queuedValueCounts = nodes.all.map(\.queuedCount)
        }
        addProtocolState(to: &snapshot)
        if current.detectsFailures { snapshot.declaredDeadCount = declaredDeadCount }
        return snapshot
    }

    private func addQueuingDelays(to snapshot: inout ClusterSnapshot) {
        let uplinks = simulation.trace.watchLog.uplinks
        guard !uplinks.isEmpty else { return }

        for index in snapshot.messages.indices {
            let transmission = uplinks.transmission(of: snapshot.messages[index].number)
            snapshot.messages[index].queuingDelay = transmission?.queue ?? .zero
        }
    }

    /// Adds what the protocol reports about itself; nothing if it has no monitor.
    private func addProtocolState(to snapshot: inout ClusterSnapshot) {
        guard let monitor = simulation.convergence.monitor else { return }

        let monitored = monitoredCluster(for: snapshot)
        snapshot.protocolState = monitor.state(of: monitored)

        let isPythonFile = current.broadcastProtocol.traits.file != nil
        if isPythonFile {
            addTopologyOfPythonFile(to: &snapshot, linksOfAllNodes: monitor.links(in: monitored))
        } else {
            updateFixedTopology(in: &snapshot)
        }
    }

    /// Brings `snapshot.neighbors`, the links of the scenario's topology, up to date if that is
    /// also the protocol's own topology.
    ///
    /// For example, `hub` always sends over a star, whose centre moves when another node becomes
    /// the hub. If the scenario has a star too, `neighbors` follows that move. If it has a grid,
    /// `neighbors` remains the grid, and the star is only in `protocolState.links`.
    private func updateFixedTopology(in snapshot: inout ClusterSnapshot) {
        guard let protocolLinks = snapshot.protocolState.links,
            current.broadcastProtocol.routing == .fixedTopology(current.topology)
        else { return }
        snapshot.neighbors = protocolLinks
    }

    /// Adds the topology of a protocol file. Its nodes may choose links, or just send to any node.
    ///
    /// - Parameter linksOfAllNodes: The links that each node has chosen, even if it is down now;
    ///   nil if no node has chosen any.
    private func addTopologyOfPythonFile(
        to snapshot: inout ClusterSnapshot, linksOfAllNodes: [[NodeID]]?
    ) {
        // Try to recognize a topology, such as a ring, in the chosen links, or else in those that
        // messages have used. Nodes that are down count too, so a crash does not break the ring.
        let recognized = topologyOfChosenOrUsedLinks(chosen: linksOfAllNodes)
        snapshot.observedTopology = recognized
        snapshot.ignoresTopology = current.broadcastProtocol.fileIgnoresTopology

        // The links to draw, in contrast, leave out those chosen by nodes that are down.
        if let linksOfLiveNodes = snapshot.protocolState.links {
            snapshot.neighbors = linksOfLiveNodes
        } else if let recognized {
            snapshot.neighbors = recognized.neighbors(nodeCount: current.nodeCount)
        }
    }

    /// Returns the monitor's view of the cluster, with the details that only a snapshot provides.
    private func monitoredCluster(for snapshot: ClusterSnapshot) -> MonitoredCluster {
        let ledger = measurements.ledger
        let states = snapshot.valueStates
        let lastSettingsChange = snapshot.statistics.since

        // For its statistics, the monitor may read further back than the snapshot's recent values.
        let newestFirst = (0..<ledger.valueCount).suffix(Self.maxMonitoredValues).reversed()
        let spreadsSinceChange = newestFirst.lazy.map(ValueID.init)
            .filter(ledger.isAccepted).map(ledger.spread)
            .prefix { $0.acceptedAt >= lastSettingsChange }

        var cluster = simulation.monitoredCluster(nodes)
        cluster.recentValues = snapshot.recentValues
        cluster.isOnItsWay = { states.state(of: $0) == .inFlight }
        cluster.spreadsSinceSettingsChange = AnySequence(spreadsSinceChange)
        cluster.isUnderLoad = current.workload.sendsAtRandomTimes
        cluster.copyCount = watchLog.costs.copyCount
        cluster.detection = latestDetection(names: snapshot.names)
        return cluster
    }

    /// Returns what `node` reports of its own state and links; nil if it is down or does not exist.
    func report(of node: NodeID) -> NodeReport? {
        let states = simulation.outages.states
        guard node.index < states.count, states[node.index] != .down else { return nil }
        return nodes.all[node.index].report(neighbors: simulation.links.neighbors(of: node))
    }
}
