/// The calls to the protocol's monitor. Some protocols have a *goal* of their own, such as
/// computing an average, and the monitor then decides when it is reached.
extension Simulation {
    mutating func installMonitor() {
        let monitor =
            hasRealNodes ? nil : currentScenario.broadcastProtocol.traits.reporting.monitor
        convergence.install(monitor, takesSamples: needsMonitorSamples, at: now)
    }

    /// True if someone may read the monitor's samples.
    private var needsMonitorSamples: Bool {
        if trace.isObserved { return true }

        // A caller that takes the trace may also want the numbers that a protocol file records for
        // its charts, which are read in samples.
        return !trace.isMeasured && currentScenario.broadcastProtocol.declaresRecordedQuantities
    }

    /// Gives the monitor the sample that is due. All events up to its time must be over.
    mutating func takeMonitorSample(of nodes: some ClusterNodes) {
        convergence.takeSample(of: monitoredCluster(nodes))
    }

    /// Tells `node` and the monitor of a broadcast by the user, which may move the protocol's goal.
    /// For example, in a protocol that averages the nodes' inputs, it raises the input of `node`.
    /// The monitor therefore starts again to count the rounds until convergence.
    ///
    /// A broadcast at time zero opens the run, and is not reported; nor is one at a stopped node.
    mutating func reportManualBroadcast(at node: NodeID, _ nodes: inout some ClusterNodes) {
        let isAfterStart = now > .zero
        guard isAfterStart, !outages.isPausedOrDown(node) else { return }
        nodes.handleManualBroadcast(at: node)
        convergence.restartMonitor(at: now)
    }

    func monitoredCluster(_ nodes: some ClusterNodes) -> MonitoredCluster {
        // Durable nodes soon start by themselves, so none is reported as dormant.
        let reportedDormantNodes = hasDurableNodes ? NodeSet() : outages.dormantNodes

        // A protocol may run without any broadcasts. Its monitor then shows nothing about values.
        let hasValues = currentScenario.hasClients || trace.measurements.traffic.broadcastCount > 0

        return MonitoredCluster(
            now: now, broadcastProtocol: currentScenario.broadcastProtocol, nodes: nodes.all,
            nodeStates: outages.states, roundLength: roundLength, isObserved: trace.isObserved,
            messagesInFlight: { messagesInFlight().messages.map(\.message) },
            dormantNodes: reportedDormantNodes,
            // The groups of live nodes that can reach each other, once no fault is due to end.
            permanentComponents: { areFaultsPermanent ? liveComponents() : nil },
            hasValues: hasValues,
            inFlightCount: max(0, trace.measurements.traffic.inFlightCount),
            hasTimeLimit: initialScenario.workload.timeLimit != nil,
            nodesDownUntilFinalReads: convergence.nodesDownUntilFinalReads
        )
    }

    // MARK: Routes

    /// Notes the present *routes*: the links that values take while nothing goes wrong. The
    /// dashboard's `LateDeliveryLog` compares them with the faults, to tell which nodes get a value
    /// late. Does nothing in a run without that log.
    mutating func updateRoutes(of nodes: some ClusterNodes) {
        guard trace.measurements.lateDeliveryLog != nil else { return }

        // A protocol that chooses its own links reports them through its monitor.
        let links = convergence.monitor?.links(in: monitoredCluster(nodes)) ?? linksOfTopology
        trace.note(Routes(links, in: currentScenario))
    }

    /// The links of the topology that values follow; nil if they may go to any node.
    private var linksOfTopology: [[NodeID]]? {
        let broadcastProtocol = currentScenario.broadcastProtocol

        // A protocol file may never read its neighbours. Then take the links that it has used, if
        // they have settled into a known topology other than the complete one.
        if broadcastProtocol.fileIgnoresTopology {
            let usedTopology = trace.watchLog.usedLinks?.sparseTopology(at: now)
            return usedTopology?.neighbors(nodeCount: currentScenario.nodeCount)
        }

        let followsTopology = broadcastProtocol.routing == .scenarioTopology
        guard followsTopology, currentScenario.topology != .total else { return nil }

        // In a mesh, such as GossipSub's, two peers send to each other even if the topology links
        // them in only one direction.
        let addsWaysBack =
            broadcastProtocol.traits.sending.hasMesh && !currentScenario.topology.isUndirected
        return addsWaysBack ? neighborLists.undirected.map(Array.init) : neighborLists
    }
}

extension BroadcastProtocol {
    /// True if the protocol is a protocol file that declares numbers for samples to record.
    fileprivate var declaresRecordedQuantities: Bool {
        let names = traits.file?.declarations?.recordNames ?? []
        return !names.isEmpty
    }
}
