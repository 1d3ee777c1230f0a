/// The calls to the protocol's *monitor* (`ProtocolMonitor`): an observer that a protocol may
/// supply to follow its own progress, such as the error of a computed average.
///
/// The monitor looks at the cluster in periodic *samples*. If the protocol has a goal of its own,
/// the monitor also decides after each round whether that goal is reached.
extension Simulation {
    /// Starts the monitor of the current protocol, and schedules its first sample if one is needed.
    mutating func adoptMonitor() {
        convergence.monitor =
            hasRealNodes ? nil : current.broadcastProtocol.traits.reporting.monitor
        convergence.monitor?.restart(at: now)

        // Samples are taken for the dashboard. They are also taken for a buffered trace if the
        // protocol is a Python file that declares `records`, quantities of its own.
        let records = current.broadcastProtocol.traits.file?.declarations?.records ?? []
        let tracesRecords = !isMeasured && !records.isEmpty
        let first = (isObserved || tracesRecords) ? convergence.monitor?.nextSample : nil
        convergence.nextSample = first ?? .distantFuture
    }

    /// Gives the monitor the sample that is due. All events up to its time must be over.
    mutating func takeSample(of nodes: some ClusterNodes) {
        var monitor = convergence.monitor
        var cluster = monitored(nodes)
        cluster.now = convergence.nextSample
        monitor?.sample(cluster)

        convergence.monitor = monitor
        convergence.nextSample = monitor?.nextSample ?? .distantFuture
    }

    /// Returns the monitor's verdict on the protocol's own goal; nil if the run should go on.
    mutating func testGoal(of nodes: some ClusterNodes) -> RunEnding? {
        // `monitored` reads the whole simulation, including `convergence.monitor`. So the monitor
        // is changed in a local variable, and then stored back.
        var monitor = convergence.monitor
        let ending = monitor?.endRound(of: monitored(nodes))
        convergence.monitor = monitor
        return ending
    }

    /// Tells `node` and the monitor of a broadcast by the user. A broadcast at time zero is the one
    /// that opens the run, and is not reported.
    mutating func reportManualBroadcast(at node: NodeID, _ nodes: inout some ClusterNodes) {
        let isAfterStart = now > .zero
        guard isAfterStart, !outages.isStopped(node) else { return }
        nodes.handleManualBroadcast(at: node)
        convergence.monitor?.restart(at: now)
    }

    /// Returns the cluster as a monitor sees it.
    func monitored(_ nodes: some ClusterNodes) -> MonitoredCluster {
        let areNodesDurable = !stores.isEmpty
        return MonitoredCluster(
            now: now, broadcastProtocol: current.broadcastProtocol, nodes: nodes.all,
            nodeStates: outages.states, roundLength: roundLength, isWatched: isObserved,
            messagesInFlight: { messagesInFlight().messages.map(\.message) },
            countsDownNodes: scenario.workload.hasLegacyConvergence,
            dormantNodes: areNodesDurable ? NodeSet() : dormantNodes,
            finalParts: { areFaultsFinal ? liveParts() : nil },
            hasValues: current.hasClients || measurements.traffic.broadcastCount > 0,
            inFlightCount: max(0, measurements.traffic.inFlightCount),
            hasTimeLimit: scenario.workload.timeLimit != nil, lateRestarts: convergence.lateRestarts
        )
    }
}
