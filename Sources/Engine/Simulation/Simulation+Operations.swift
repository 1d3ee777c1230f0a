/// The beginning of the clients' operations: when each is due, and which node gets it.
///
///     scheduleOperation -> beginDueOperation -> invoke, which sends the request
///
/// A run gets its operations in one of three ways:
///
/// - Normally, they come at random times from the regular `clients`.
/// - A `pacer` schedules broadcasts one at a time, or in short bursts to one node.
/// - A simulated run that ends at convergence broadcasts a single value.
///
/// The last two, and broadcasts by the user, come from *extra* clients, which are created as needed
/// and so never have to wait. The end of a run is in `Simulation+FinalReads.swift`.
extension Simulation {
    /// True if the run broadcasts one value, and has no stream of operations.
    ///
    /// The getter is mutating, because the compiler would otherwise copy the simulation for it.
    private var sendsSingleValue: Bool {
        mutating get { initialScenario.endsAtConvergence && !hasRealNodes }
    }

    /// Queues the next operation, if there is one before the time limit. This replaces any
    /// operation that is queued for another time: its event is then outdated.
    mutating func scheduleOperation() {
        // `startRounds` has arranged the single broadcast at the start of the run.
        if sendsSingleValue { return }

        let limit = initialScenario.workload.timeLimit
        if let next = pacer?.nextValueTime {
            let isBeforeLimit = if let limit { next.sinceStart < limit } else { true }
            nextOperationTime = isBeforeLimit ? next : nil
        } else {
            nextOperationTime = clients.drawNextOperationTime(before: limit)
        }
        if let nextOperationTime { queue.insert(.operation, at: nextOperationTime) }
    }

    /// Starts the operation that is due now; ignored if the event is outdated. If all clients are
    /// busy, the operation waits for the first client to become idle.
    mutating func beginDueOperation(_ nodes: inout some ClusterNodes) {
        guard phase == .operating, nextOperationTime == now else { return }

        if sendsSingleValue {
            nextOperationTime = nil
            return broadcastSingleValue(&nodes)
        }

        if let pacer {
            // The pacer may have postponed the value since this event was queued.
            if pacer.nextValueTime <= now { broadcastPacedValue(&nodes) }
            return scheduleOperation()
        }

        guard let operation = clients.beginOperation() else {
            isOperationWaitingForClient = true
            return
        }
        invoke(operation, &nodes)
        scheduleOperation()
    }

    /// Broadcasts the next paced value at a running node.
    private mutating func broadcastPacedValue(_ nodes: inout some ClusterNodes) {
        let losesMessages = network.model.loss > 0
        pacer?.recordTurn(at: now, losesMessages: losesMessages)

        let running = runningNodes
        guard !running.isEmpty else {
            pacer?.restartWait(at: now)
            return
        }
        let node = pacer?.nextNode ?? NodeID(clients.drawNode(among: running))
        broadcastFromExtraClient(node, &nodes)
        updateBurst(at: node)
    }

    /// Broadcasts the only value of a run, after its warm-up. If no node is running, n0 gets it.
    private mutating func broadcastSingleValue(_ nodes: inout some ClusterNodes) {
        let running = runningNodes
        let origin = running.isEmpty ? 0 : clients.drawNode(among: running)
        broadcastFromExtraClient(NodeID(origin), &nodes)
    }

    /// The indices of the nodes that are neither down nor paused.
    private var runningNodes: [Int] {
        outages.states.indices.filter { outages.states[$0] == .running }
    }

    /// Tells the pacer, after a value was sent to `node`, whether more may follow there in a burst.
    /// Bursts are sent only if nodes batch their values, because single values would leave them
    /// nothing to batch.
    private mutating func updateBurst(at node: NodeID) {
        if currentScenario.broadcastProtocol.batching == .eager {
            pacer?.endBurst()
        } else {
            pacer?.continueBurst(at: node, now: now)
        }
    }

    /// Broadcasts a value at the node that the user has chosen.
    mutating func broadcastManually(at node: NodeID, _ nodes: inout some ClusterNodes) {
        broadcastFromExtraClient(node, &nodes)
        reportManualBroadcast(at: node, &nodes)

        guard pacer != nil, phase == .operating else { return }

        // The pacer continues from the user's value, which ends any burst and may begin a new one.
        pacer?.endBurst()
        updateBurst(at: node)
        scheduleOperation()
    }

    /// Broadcasts a new value at `node` by an extra client, at any time.
    mutating func broadcastFromExtraClient(_ node: NodeID, _ nodes: inout some ClusterNodes) {
        invoke(clients.beginExtraBroadcast(at: node), &nodes)
    }
}
