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

        // Samples are taken only if someone may read them: the dashboard, or the consumer of a
        // buffered trace, if a protocol written in Python declares quantities to record.
        let file = currentScenario.broadcastProtocol.traits.file
        let recordNames = file?.declarations?.recordNames ?? []
        let needsSamples = isObserved || (!isTraceMeasured && !recordNames.isEmpty)
        let firstSampleTime = needsSamples ? convergence.monitor?.nextSample : nil
        convergence.nextSampleTime = firstSampleTime ?? .distantFuture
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
        // Change a copy of the monitor, because `monitoredCluster` reads the whole simulation.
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
        guard isAfterStart, !outages.isPausedOrDown(node) else { return }
        nodes.handleManualBroadcast(at: node)
        convergence.monitor?.restart(at: now)
    }

    /// Returns the cluster as a monitor sees it.
    func monitoredCluster(_ nodes: some ClusterNodes) -> MonitoredCluster {
        // A restarted node is dormant until its first input, unless it is durable: with values on
        // its disk to send, it soon starts by itself.
        let areNodesDurable = !durableStores.isEmpty
        let nodesAwaitingInput = areNodesDurable ? NodeSet() : dormantNodes

        // A protocol may run without any broadcasts. Its monitor then shows nothing about values.
        let hasValues = currentScenario.hasClients || measurements.traffic.broadcastCount > 0

        return MonitoredCluster(
            now: now, broadcastProtocol: currentScenario.broadcastProtocol, nodes: nodes.all,
            nodeStates: outages.states, roundLength: roundLength, isObserved: isObserved,
            messagesInFlight: { messagesInFlight().messages.map(\.message) },
            // Runs stored by older versions wait even for the nodes that are down.
            countsDownNodes: initialScenario.workload.hasLegacyConvergence,
            dormantNodes: nodesAwaitingInput,
            // Once no fault is due to end: the groups of nodes that can still reach each other.
            permanentComponents: { areFaultsPermanent ? liveComponents() : nil },
            hasValues: hasValues,
            inFlightCount: max(0, measurements.traffic.inFlightCount),
            hasTimeLimit: initialScenario.workload.timeLimit != nil,
            nodesRestartedForFinalReads: convergence.nodesDownUntilFinalReads
        )
    }
}
