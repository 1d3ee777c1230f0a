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

        let firstSampleTime = needsMonitorSamples ? convergence.monitor?.nextSample : nil
        convergence.nextSampleTime = firstSampleTime ?? .distantFuture
    }

    /// True if someone may read the monitor's samples.
    private var needsMonitorSamples: Bool {
        // The dashboard, which observes the run, shows them.
        if isObserved { return true }

        // A run either reduces its events to statistics (`isTraceMeasured`) or hands them to its
        // caller. Such a caller may also want the quantities that the protocol records in samples.
        let handsEventsToCaller = !isTraceMeasured
        return handsEventsToCaller && currentScenario.broadcastProtocol.declaresRecordedQuantities
    }

    /// Gives the monitor the sample that is due. All events up to its time must be over.
    mutating func takeMonitorSample(of nodes: some ClusterNodes) {
        var cluster = monitoredCluster(nodes)
        cluster.now = convergence.nextSampleTime

        var monitor = convergence.monitor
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
    /// For example, in a protocol that averages the nodes' inputs, it raises the input of `node`.
    /// The monitor therefore starts again to count the rounds until convergence.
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
        // A restarted node is *dormant* until its code starts, for example at its first input.
        // *Durable* nodes keep their values on disk and soon start by themselves, so none is
        // reported as dormant.
        let areNodesDurable = !durableStores.isEmpty
        let reportedDormantNodes = areNodesDurable ? NodeSet() : dormantNodes

        // A protocol may run without any broadcasts. Its monitor then shows nothing about values.
        let hasValues = currentScenario.hasClients || measurements.traffic.broadcastCount > 0

        return MonitoredCluster(
            now: now, broadcastProtocol: currentScenario.broadcastProtocol, nodes: nodes.all,
            nodeStates: outages.states, roundLength: roundLength, isObserved: isObserved,
            messagesInFlight: { messagesInFlight().messages.map(\.message) },
            // With `--legacy-convergence`, the results include the nodes that are down.
            countsDownNodes: initialScenario.workload.hasLegacyConvergence,
            dormantNodes: reportedDormantNodes,
            // A component is a group of live nodes that can reach each other. The groups are
            // permanent once no fault is due to end.
            permanentComponents: { areFaultsPermanent ? liveComponents() : nil },
            hasValues: hasValues,
            inFlightCount: max(0, measurements.traffic.inFlightCount),
            hasTimeLimit: initialScenario.workload.timeLimit != nil,
            nodesDownUntilFinalReads: convergence.nodesDownUntilFinalReads
        )
    }
}

extension BroadcastProtocol {
    /// True if the protocol is written in Python, and declares quantities for samples to record.
    fileprivate var declaresRecordedQuantities: Bool {
        let names = traits.file?.declarations?.recordNames ?? []
        return !names.isEmpty
    }
}
