/// The calls to the protocol's *monitor* (`ProtocolMonitor`): an observer that a protocol may
/// supply to follow its own progress, such as the error of a computed average.
///
/// The monitor looks at the cluster in periodic *samples*. If the protocol has a goal of its own,
/// the monitor also decides after each round whether that goal is reached.
extension Simulation {
    /// Starts the monitor of the current protocol, and schedules its first sample if one is needed.
    mutating func installMonitor() {
        convergence.monitor =
            hasRealNodes ? nil : currentScenario.broadcastProtocol.traits.reporting.monitor
        convergence.monitor?.restart(at: now)

        // The monitor stores its samples itself, and they are taken only if someone will read them:
        //
        // - The dashboard does (`isObserved`).
        // - A run that hands out its single events, such as a `TracedRun`, may be asked for the
        //   curves of its `recordNames`: the quantities that a protocol written in Python declares.
        //   Such a run buffers its events instead of measuring them, so `isMeasured` is false.
        let records = currentScenario.broadcastProtocol.traits.file?.declarations?.recordNames ?? []
        let handsOutEvents = !isMeasured
        let needsCurves = handsOutEvents && !records.isEmpty
        let first = (isObserved || needsCurves) ? convergence.monitor?.nextSample : nil
        convergence.nextSampleTime = first ?? .distantFuture
    }

    /// Gives the monitor the sample that is due. All events up to its time must be over.
    mutating func takeMonitorSample(of nodes: some ClusterNodes) {
        var monitor = convergence.monitor
        var cluster = monitoredCluster(nodes)
        cluster.now = convergence.nextSampleTime
        monitor?.sample(cluster)

        convergence.monitor = monitor
        convergence.nextSampleTime = monitor?.nextSample ?? .distantFuture
    }

    /// Returns the monitor's verdict on the protocol's own goal; nil if the run should go on.
    mutating func endingByGoal(of nodes: some ClusterNodes) -> RunEnding? {
        // `monitoredCluster` reads the whole simulation, including `convergence.monitor`. So the monitor
        // is changed in a local variable, and then stored back.
        var monitor = convergence.monitor
        let ending = monitor?.endRound(of: monitoredCluster(nodes))
        convergence.monitor = monitor
        return ending
    }

    /// Tells `node` and the monitor of a broadcast by the user, which may move the protocol's goal.
    /// In push-sum, it raises the node's input and so the average, and the monitor must count the
    /// rounds until convergence again.
    ///
    /// A broadcast at time zero is the one that opens the run, and is not reported.
    mutating func reportManualBroadcast(at node: NodeID, _ nodes: inout some ClusterNodes) {
        let isAfterStart = now > .zero
        guard isAfterStart, !outages.isStopped(node) else { return }
        nodes.handleManualBroadcast(at: node)
        convergence.monitor?.restart(at: now)
    }

    /// Returns the cluster as a monitor sees it.
    func monitoredCluster(_ nodes: some ClusterNodes) -> MonitoredCluster {
        // A restarted node is dormant until its first input, so the monitor cannot count on it to
        // send. A durable node is different: it has values on its disk to send, so the simulation
        // soon starts it even without an input.
        let areNodesDurable = !durableStores.isEmpty
        let nodesAwaitingInput = areNodesDurable ? NodeSet() : dormantNodes

        // These nodes were down until the end, and have restarted only to answer the final reads.
        let restartedForFinalReads = convergence.nodesDownUntilFinalReads

        // A protocol may run without any broadcasts. Its monitor then shows nothing about values.
        let hasValues = currentScenario.hasClients || measurements.traffic.broadcastCount > 0

        // The monitor of a Python protocol warns if there is a handler for the end of the run, but
        // no time limit.
        let hasTimeLimit = initialScenario.workload.timeLimit != nil

        return MonitoredCluster(
            now: now, broadcastProtocol: currentScenario.broadcastProtocol, nodes: nodes.all,
            nodeStates: outages.states, roundLength: roundLength, isWatched: isObserved,
            messagesInFlight: { messagesInFlight().messages.map(\.message) },
            // Runs stored by older versions wait even for the nodes that are down.
            countsDownNodes: initialScenario.workload.hasLegacyConvergence,
            dormantNodes: nodesAwaitingInput,
            // Once no fault is due to end: the groups of nodes that can still reach each other.
            permanentComponents: { areFaultsPermanent ? liveParts() : nil },
            hasValues: hasValues,
            inFlightCount: max(0, measurements.traffic.inFlightCount),
            hasTimeLimit: hasTimeLimit, nodesRestartedForFinalReads: restartedForFinalReads
        )
    }
}
