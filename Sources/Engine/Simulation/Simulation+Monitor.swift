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

        // Samples are taken only if someone will see them. The dashboard (`isObserved`) does. A run
        // that is not measured instead keeps its events as a trace for its owner, and is sampled if
        // the protocol is a Python file that declares `records`, quantities of its own.
        let records = current.broadcastProtocol.traits.file?.declarations?.records ?? []
        let keepsTrace = !isMeasured
        let tracesRecords = keepsTrace && !records.isEmpty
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

    /// Tells `node` and the monitor of a broadcast by the user, which may move the protocol's goal.
    /// In push-sum, it raises the node's input and so the average, and the monitor must count the
    /// rounds until convergence anew.
    ///
    /// A broadcast at time zero is the one that opens the run, and is not reported.
    mutating func reportManualBroadcast(at node: NodeID, _ nodes: inout some ClusterNodes) {
        let isAfterStart = now > .zero
        guard isAfterStart, !outages.isStopped(node) else { return }
        nodes.handleManualBroadcast(at: node)
        convergence.monitor?.restart(at: now)
    }

    /// Returns the cluster as a monitor sees it.
    func monitored(_ nodes: some ClusterNodes) -> MonitoredCluster {
        // A restarted node is dormant until its first input, so the monitor cannot count on it to
        // send. Durable nodes, which have a disk, soon start by themselves, and are not listed.
        let areNodesDurable = !stores.isEmpty
        let nodesAwaitingInput = areNodesDurable ? NodeSet() : dormantNodes

        // These nodes were down until the end, and have restarted only to answer the final reads.
        let restartedForFinalReads = convergence.lateRestarts

        return MonitoredCluster(
            now: now, broadcastProtocol: current.broadcastProtocol, nodes: nodes.all,
            nodeStates: outages.states, roundLength: roundLength, isWatched: isObserved,
            messagesInFlight: { messagesInFlight().messages.map(\.message) },
            // Runs stored by older versions wait even for the nodes that are down.
            countsDownNodes: scenario.workload.hasLegacyConvergence,
            dormantNodes: nodesAwaitingInput,
            // Once no fault is due to end: the groups of nodes that can still reach each other.
            finalParts: { areFaultsFinal ? liveParts() : nil },
            hasValues: current.hasClients || measurements.traffic.broadcastCount > 0,
            inFlightCount: max(0, measurements.traffic.inFlightCount),
            hasTimeLimit: scenario.workload.timeLimit != nil, lateRestarts: restartedForFinalReads
        )
    }
}
