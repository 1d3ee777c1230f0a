/// A simulation as the cluster behind a `WatchedRun`. The main job here is to build the
/// `ClusterSnapshot` that the dashboard draws, including the state that the trace lacks.
extension SimulatedCluster: WatchedCluster {
    var scenario: Scenario { simulation.initialScenario }
    var current: Scenario { simulation.currentScenario }
    var digest: UInt64 { simulation.digest.value }
    var measurements: Measurements { simulation.measurements }
    var watchLog: WatchLog { simulation.watchLog }
    var neighbors: [[NodeID]] { simulation.neighborLists }
    /// With `inFlight: nil`, the method collects the messages in flight itself.
    var valueStates: ValueStates { valueStates(inFlight: nil) }

    /// Returns the nodes that hold `value`. A durable node keeps its own clients' values on disk.
    /// It counts as a holder even if it has restarted and has yet to load them.
    func spread(of value: ValueID) -> ValueSpread {
        simulation.includingStoredCopy(simulation.measurements.ledger.spread(of: value))
    }

    /// The largest cluster for which a snapshot counts the values that wait for a batch.
    private static let maxNodesWithWaitingCounts = 400
    /// The number of newest values that a protocol's monitor may inspect in a snapshot.
    private static let maxMonitoredValues = 1_000

    /// Returns what the dashboard draws, with the spreads of the `newest` most recent values.
    func snapshot(newest: Int) -> ClusterSnapshot {
        let inFlight = simulation.messagesInFlight(atMost: ClusterSnapshot.mostMessages)
        var snapshot = ClusterSnapshot(
            of: self, valueStates(inFlight: inFlight), nodeStates: simulation.outages.states,
            blockedLinks: simulation.network.blockedLinks,
            newest: newest)

        snapshot.setMessagesInFlight(inFlight.messages, measurements.ledger)
        snapshot.omittedMessageCount = inFlight.omittedCount
        addQueuingDelays(to: &snapshot)

        snapshot.endsEarly = scriptResult.endsEarly
        snapshot.faults = simulation.activeFaults.map(\.fault)
        snapshot.isHealable = simulation.activeFaults.contains(where: \.isManuallyHealable)

        let sendsBatches = current.broadcastProtocol.batching != .eager
        if sendsBatches, nodes.all.count <= Self.maxNodesWithWaitingCounts {
            snapshot.queuedValueCounts = nodes.all.map(\.waitingCount)
        }
        addProtocolState(to: &snapshot)
        if current.detectsFailures { snapshot.declaredDeadCount = declaredDeadCount }
        return snapshot
    }

    /// Gives each message of `snapshot` the time that it waits in its sender's *uplink*, the queue
    /// in which messages wait for a bandwidth limit.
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

        let monitored = monitoredCluster(for: snapshot)
        snapshot.protocolState = monitor.state(of: monitored)

        // The map draws `snapshot.neighbors`, which so far are the scenario's topology. But the
        // nodes of some protocols choose their own links.
        let broadcastProtocol = current.broadcastProtocol

        // 1. For a protocol file (a protocol written in Python), try to recognize a topology, such
        //    as a ring, so that the dashboard can name it. It is recognized from the chosen links
        //    or, if there are none, from the links that messages have used. `monitor.links`
        //    includes the links of nodes that are down, so a crash does not change the name.
        let isProtocolFile = broadcastProtocol.traits.file != nil
        if isProtocolFile {
            snapshot.ignoresTopology = broadcastProtocol.fileIgnoresTopology
            snapshot.observedOverlay = overlayOfFile(chosen: monitor.links(in: monitored))
            // Draw the recognized topology, unless step 2 has chosen links to draw.
            if let observed = snapshot.observedOverlay {
                snapshot.neighbors = observed.neighbors(nodeCount: current.nodeCount)
            }
        }

        // 2. Draw the links that the nodes have chosen at present. For a file, these leave out the
        //    links of nodes that are down.
        //
        // A protocol may also be made for one topology `t`; its routing is then `.fixedTopology(t)`. The
        // protocol `hub`, for example, is made for a star. Its links are drawn only if the
        // scenario's topology is a star too.
        guard let chosenLinks = snapshot.protocolState.links else { return }
        let runsOnOwnTopology = broadcastProtocol.routing == .fixedTopology(current.overlay)
        if runsOnOwnTopology || isProtocolFile { snapshot.neighbors = chosenLinks }
    }

    /// Returns the monitor's view of the cluster, with the details that only a snapshot provides.
    private func monitoredCluster(for snapshot: ClusterSnapshot) -> MonitoredCluster {
        let ledger = measurements.ledger
        let states = snapshot.valueStates
        let lastChange = snapshot.statistics.since
        let newestFirst = (0..<ledger.valueCount).suffix(Self.maxMonitoredValues).reversed()
        let spreadsSinceChange = newestFirst.lazy.map(ValueID.init)
            .filter(ledger.isAccepted).map(ledger.spread).prefix { $0.acceptedAt >= lastChange }

        // The monitor gets two lists of values. `recentValues` are the newest values, which the
        // snapshot itself lists. `spreadsSinceSettingsChange` is a longer history for statistics, computed on demand.
        // It runs from the newest value back to the last change of settings.
        var cluster = simulation.monitoredCluster(nodes)
        cluster.recentValues = snapshot.recentValues
        cluster.isOnItsWay = { states.state(of: $0) == .inFlight }
        cluster.spreadsSinceSettingsChange = AnySequence(spreadsSinceChange)
        cluster.isUnderLoad = current.workload.sendsAtRandomTimes
        cluster.copyCount = watchLog.costs.copyCount
        cluster.detection = latestDetection(names: snapshot.names)
        return cluster
    }

    /// Returns the fields and chosen links of `node`; nil if it is down or does not exist.
    func report(of node: NodeID) -> NodeReport? {
        let states = simulation.outages.states
        guard node.index < states.count, states[node.index] != .down else { return nil }
        return nodes.all[node.index].report(neighbors: simulation.links.neighbors(of: node))
    }
}
