/// The operations of clients, from their scheduling to the final reads.
///
///     scheduleOperation -> beginDueOperation -> invoke -> submit -> serve -> passToNode
///         -> complete, fail or timeOut
///
/// A run gets its operations in one of three ways:
///
/// - Normally, they come at random times from the regular `clients`.
/// - A `ValuePacer` schedules broadcasts one at a time, or in short bursts to one node.
/// - A simulated run that ends at convergence broadcasts a single value.
///
/// The last two, and broadcasts by the user, come from extra clients, which are created as needed
/// and so never have to wait.
extension Simulation {
    static var clientTimeout: TimeSpan { .seconds(5) }

    static var storingTime: TimeSpan { .milliseconds(5) }

    // MARK: Scheduling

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
        operations.scheduleNext(of: &clients, before: limit, in: &queue)
    }

    /// Starts the operation that is due now; ignored if the event is outdated. If all clients are
    /// busy, the operation waits for the first client to become idle.
    mutating func beginDueOperation(_ nodes: inout some ClusterNodes) {
        guard phase == .operating, operations.nextTime == now else { return }

        if sendsSingleValue {
            operations.schedule(at: nil, in: &queue)
            return broadcastSingleValue(&nodes)
        }

        if let pacer = operations.pacer {
            // The pacer may have postponed the value since this event was queued.
            if pacer.nextValueTime <= now { broadcastPacedValue(&nodes) }
            return scheduleOperation()
        }

        guard let operation = clients.beginOperation() else { return operations.waitForClient() }
        invoke(operation, &nodes)
        scheduleOperation()
    }

    private mutating func broadcastPacedValue(_ nodes: inout some ClusterNodes) {
        let origin = operations.takePacedTurn(
            among: runningNodes, of: &clients, losesMessages: network.model.loss > 0, at: now)
        guard let origin else { return }

        broadcastFromExtraClient(origin, &nodes)
        operations.updateBurst(
            at: origin, batching: currentScenario.broadcastProtocol.batching, now: now)
    }

    /// Broadcasts the only value of a run, after its warm-up. If no node is running, n0 gets it.
    private mutating func broadcastSingleValue(_ nodes: inout some ClusterNodes) {
        let running = runningNodes
        let origin = running.isEmpty ? 0 : clients.drawNode(among: running)
        broadcastFromExtraClient(NodeID(origin), &nodes)
    }

    private var runningNodes: [Int] {
        outages.states.indices.filter { outages.states[$0] == .running }
    }

    mutating func broadcastManually(at node: NodeID, _ nodes: inout some ClusterNodes) {
        broadcastFromExtraClient(node, &nodes)
        reportManualBroadcast(at: node, &nodes)

        guard operations.pacer != nil, phase == .operating else { return }
        operations.restartBurst(
            at: node, batching: currentScenario.broadcastProtocol.batching, now: now)
        scheduleOperation()
    }

    mutating func broadcastFromExtraClient(_ node: NodeID, _ nodes: inout some ClusterNodes) {
        invoke(clients.beginExtraBroadcast(at: node), &nodes)
    }

    // MARK: Requests

    /// Sends the request of a client, which times out after `clientTimeout`.
    mutating func invoke(_ operation: ClientOperation, _ nodes: inout some ClusterNodes) {
        record(.invoked(operation))
        if case .broadcast(let value) = operation.action {
            operations.recordBroadcast(value, at: now)
        }

        // On an ideal network, a running simulated node is sure to reply. `handleAtStoppedNode`
        // schedules the time-out if the node turns out to be stopped.
        let needsTimeout = !isNetworkIdeal || hasRealNodes

        if clients.schedulesTimeouts && needsTimeout {
            queue.insert(.timeout(operation), at: now + Self.clientTimeout)
        }
        submit(operation, &nodes)
    }

    mutating func submit(_ operation: ClientOperation, _ nodes: inout some ClusterNodes) {
        if isNetworkIdeal {
            serve(operation, &nodes)
        } else {
            postToInbox(threads.keepRequest(operation, at: now), due: now)
        }
    }

    /// Delivers the request to its node. A durable node first takes `storingTime` to store a value.
    mutating func serve(_ operation: ClientOperation, _ nodes: inout some ClusterNodes) {
        if outages.isPausedOrDown(operation.node) {
            return handleAtStoppedNode(.request(operation))
        }

        if hasDurableNodes, case .broadcast = operation.action {
            queue.insert(.endOfStoring(operation), at: now + Self.storingTime)
        } else {
            passToNode(operation, &nodes)
        }
    }

    /// Continues a request whose value has been persisted, unless the node is down or paused.
    mutating func finishStoring(_ operation: ClientOperation, _ nodes: inout some ClusterNodes) {
        if outages.isPausedOrDown(operation.node) {
            return handleAtStoppedNode(.request(operation))
        }
        passToNode(operation, &nodes)
    }

    /// Gives the request to the code of its node, which must be running.
    private mutating func passToNode(_ operation: ClientOperation, _ nodes: inout some ClusterNodes)
    {
        makeActingNode(operation.node, of: &nodes)

        // The dashboard needs the routes to tell which deliveries a fault or a loss delays.
        if trace.isObserved, case .broadcast = operation.action {
            let mayBeDelayed = !faults.active.isEmpty || network.model.loss > 0
            if mayBeDelayed { updateRoutes(of: nodes) }
        }
        nodes.serve(operation, on: &self)
    }

    // MARK: Replies

    /// Delivers the reply of `node` to its client; ignored if the client has timed out.
    mutating func complete(_ request: RequestID, at node: NodeID) {
        guard let operation = clients.end(request, at: node) else { return }
        record(.completed(operation))
        continueAfterOperation()
    }

    /// Ends a request to `node` with an error, or with a reply that its client cannot use.
    mutating func fail(_ request: RequestID, at node: NodeID, _ failure: OperationFailure) {
        guard let operation = clients.end(request, at: node) else { return }
        record(.failed(operation, failure))
        continueAfterOperation()
    }

    /// Times out `operation` if it is still open. Its client is then free for the next operation.
    mutating func timeOut(_ operation: ClientOperation) {
        guard clients.end(operation.request, at: operation.node) != nil else { return }
        record(.timedOut(operation))
        continueAfterOperation()
    }

    /// Continues whatever has waited for a client to become idle: the recovery, the next operation,
    /// or the end of the run.
    private mutating func continueAfterOperation() {
        if operations.isRecoveryPostponed {
            if clients.openRegularOperationCount == 0 { queue.insert(.endOfOperations, at: now) }
        } else if operations.isWaitingForClient {
            // An operation was due while all clients were busy. It starts now, and the random gap
            // until the following operation counts from now.
            clients.beginGap(at: now)
            operations.resume(at: now, in: &queue)
        }

        if operations.awaitsLastReplies && clients.areDone { enter(.finished) }
    }

    // MARK: The recovery

    /// Stops the clients at the time limit, and begins the recovery. A run without final reads
    /// keeps its faults instead, and finishes with the last reply.
    mutating func endOperations(_ nodes: inout some ClusterNodes) {
        guard initialScenario.workload.hasFinalReads else { return awaitLastReplies() }

        // Simulated nodes have their final reads queued from the start.
        if hasRealNodes {
            // As in Maelstrom, the recovery begins only when no client waits for a reply. The last
            // reply or time-out queues another call of this method.
            operations.postponeRecovery(whileBusy: clients)
            if operations.isRecoveryPostponed { return }
            queue.insert(.finalReads, at: now + initialScenario.recovery)
        }
        beginRecovery(&nodes)
    }

    /// Enters the recovery, and ends all faults unless the run keeps them for the final reads.
    private mutating func beginRecovery(_ nodes: inout some ClusterNodes) {
        // With no time to recover, a node that is down now cannot catch up before the final reads.
        // The statistics leave these nodes out.
        if initialScenario.recovery == .zero {
            let killedGroups = faults.active.compactMap(\.killedGroup)
            convergence.nodesDownUntilFinalReads = nodeSet(unionOf: killedGroups)
        }

        if !keepsFaultsForFinalReads {
            // Note for the report that faults were cut short, unless they all come from the
            // nemesis, which would have ended them anyway.
            if !faults.active.allSatisfy(\.isFromNemesis) { convergence.forcedHealingTime = now }
            endFaults(&nodes) { _ in true }
        }
        enter(.recovering)
    }

    // MARK: Final reads

    /// Starts the final reads. With real nodes, it first waits until no client has an open
    /// operation.
    mutating func beginFinalReads(_ nodes: inout some ClusterNodes) {
        if hasRealNodes && clients.openRegularOperationCount > 0 {
            let retryDelay = TimeSpan.milliseconds(10)
            return queue.insert(.finalReads, at: now + retryDelay)
        }
        operations.awaitLastReplies()

        // Normally, all faults have ended by now. If the run keeps them in force, skip the nodes
        // that are down or paused, which could not reply.
        let skipsStoppedNodes = keepsFaultsForFinalReads
        let outages = outages
        let reads = clients.beginFinalReads { !(skipsStoppedNodes && outages.isPausedOrDown($0)) }
        for read in reads { invoke(read, &nodes) }

        // If that leaves no read, no reply would end the run, so it ends here.
        if skipsStoppedNodes && reads.isEmpty { enter(.finished) }
    }

    /// Schedules a repeat of an open final read, `delay` from now. The tester of real nodes asks
    /// for this.
    mutating func planFinalRead(after operation: ClientOperation, _ delay: TimeSpan) {
        guard let client = clients.client(of: operation) else { return }
        clients.planFinalRead()
        queue.insert(.anotherFinalRead(client), at: now + delay)
    }

    /// Stops the operations of a run without final reads, which finishes with the last reply.
    private mutating func awaitLastReplies() {
        operations.awaitLastReplies()
        enter(.recovering)
        if clients.openRegularOperationCount == 0 { enter(.finished) }
    }
}
