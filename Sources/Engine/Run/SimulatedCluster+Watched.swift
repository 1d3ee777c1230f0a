/// A simulation as the cluster behind a `WatchedRun`. The main job here is to build the
/// `ClusterSnapshot` that the dashboard draws, including the state that the trace lacks.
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
        snapshot.omittedMessageCount = inFlight.omittedCount
        addQueuingDelays(to: &snapshot)

        snapshot.endsEarly = scriptResult.endsEarly
        snapshot.faults = simulation.faults.map(\.fault)
        snapshot.isHealable = simulation.faults.contains(where: \.isManuallyHealable)

        if current.broadcastProtocol.batching != .eager, nodes.all.count <= Self.maxCountedNodes {
            snapshot.waitingCounts = nodes.all.map(\.waitingCount)
        }
        addProtocolState(to: &snapshot)
        if current.detectsFailures { snapshot.declaredDeadCount = declaredDeadCount }
        return snapshot
    }

    /// Gives each message of `snapshot` its wait in the queue of its sender's uplink.
    private func addQueuingDelays(to snapshot: inout ClusterSnapshot) {
        let uplinks = simulation.watchLog.uplinks
        guard !uplinks.isEmpty else { return }

        for index in snapshot.messages.indices {
            let transmission = uplinks.transmission(of: snapshot.messages[index].number)
            snapshot.messages[index].queuingDelay = transmission?.queue ?? .zero
        }
    }

    /// Adds what the protocol reports about itself. That comes from its *monitor*, which inspects
    /// all nodes at once; a protocol without a monitor adds nothing.
    private func addProtocolState(to snapshot: inout ClusterSnapshot) {
        guard let monitor = simulation.convergence.monitor else { return }

        // Prepare the monitor's view of the cluster.
        let ledger = measurements.ledger
        let states = snapshot.valueStates
        let lastChange = snapshot.statistics.since
        let newestFirst = (0..<ledger.valueCount).suffix(1_000).reversed().lazy.map(ValueID.init)
        var cluster = simulation.monitored(nodes)
        cluster.recentValues = snapshot.recentValues
        cluster.isOnItsWay = { states.state(of: $0) == .inFlight }
        cluster.values = AnySequence(
            newestFirst.filter(ledger.isAccepted).map(ledger.spread).prefix {
                $0.acceptedAt >= lastChange
            })
        cluster.isUnderLoad = current.workload.isConcurrent
        cluster.copyCount = watchLog.costs.copyCount
        cluster.detection = latestDetection(names: snapshot.names)

        snapshot.protocolState = monitor.state(of: cluster)

        // If the protocol chooses its own links, they replace the links of the topology.
        let spreading = current.broadcastProtocol
        let isProtocolFile = spreading.traits.file != nil
        if isProtocolFile {
            snapshot.ignoresTopology = spreading.fileIgnoresTopology
            snapshot.observedOverlay = overlayOfFile(chosen: monitor.links(in: cluster))
            if let own = snapshot.observedOverlay {
                snapshot.neighbors = own.neighbors(nodeCount: current.nodeCount)
            }
        }
        if let links = snapshot.protocolState.links,
            spreading.routing == .own(current.overlay) || isProtocolFile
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
