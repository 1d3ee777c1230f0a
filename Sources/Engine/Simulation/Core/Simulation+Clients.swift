/// The operations of clients, from the request to the reply.
///
///     scheduleOperation -> beginDueOperation -> invoke -> submit -> serve
///         -> complete, fail or timeOut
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
    /// The time that a client waits for a reply.
    static var clientTimeout: TimeSpan { .seconds(5) }

    // MARK: Beginning operations

    /// Queues the next operation, if there is one before the time limit. Any operation that was
    /// queued for another time is then outdated.
    mutating func scheduleOperation() {
        // The only operation of such a run is arranged at the start, by `startRounds`.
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

    /// True if the run broadcasts one value, and has no stream of operations.
    ///
    /// The getter is mutating, because the compiler would otherwise copy the simulation for it.
    private var sendsSingleValue: Bool {
        mutating get { initialScenario.endsAtConvergence && !hasRealNodes }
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

    // MARK: Requests

    /// Sends the request of a client, which times out after `clientTimeout`.
    mutating func invoke(_ operation: ClientOperation, _ nodes: inout some ClusterNodes) {
        record(.invoked(operation))
        if case .broadcast(let value) = operation.action { pacer?.recordBroadcast(value, at: now) }

        // On an ideal network, a running simulated node is sure to reply. `handleAtStoppedNode`
        // schedules the time-out if the node turns out to be stopped.
        let needsTimeout = !isNetworkIdeal || hasRealNodes
        // The tester of real nodes turns off `schedulesClientTimeouts`, and calls `timeOut` itself.
        if schedulesClientTimeouts && needsTimeout {
            queue.insert(.timeout(operation), at: now + Self.clientTimeout)
        }
        submit(operation, &nodes)
    }

    /// Sends a request towards its node.
    mutating func submit(_ operation: ClientOperation, _ nodes: inout some ClusterNodes) {
        if isNetworkIdeal {
            serve(operation, &nodes)
        } else {
            let slot = requests.insert(operation)
            postToInbox(.request(slot: slot, to: operation.node, at: now), due: now)
        }
    }

    /// The time that a durable node takes to store a value.
    static var storingTime: TimeSpan { .milliseconds(5) }

    /// Delivers the request to its node. A durable node, which keeps its clients' values on disk,
    /// first takes `storingTime` to store a value.
    mutating func serve(_ operation: ClientOperation, _ nodes: inout some ClusterNodes) {
        if outages.isPausedOrDown(operation.node) {
            return handleAtStoppedNode(.request(operation))
        }

        let isDurable = !durableStores.isEmpty
        if isDurable, case .broadcast = operation.action {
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

        // The dashboard marks the deliveries that a fault or a loss has delayed. For that, it needs
        // the routes: the links that the new value would take if nothing went wrong.
        if isObserved, case .broadcast = operation.action {
            let mayBeDelayed = !activeFaults.isEmpty || network.model.loss > 0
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

    /// Continues whatever has waited for a client to become idle: the end of the operations, an
    /// overdue operation, or the end of the run.
    private mutating func continueAfterOperation() {
        if isAwaitingLastReplies {
            // The time limit has passed. With real nodes, as in Maelstrom, the recovery before the
            // final reads begins only when no client waits for a reply any more.
            if clients.openRegularOperationCount == 0 { queue.insert(.endOfOperations, at: now) }
        } else if isOperationWaitingForClient {
            // An operation was due while all clients were busy. It starts now, and the random gap
            // until the following operation counts from now.
            isOperationWaitingForClient = false
            clients.beginGap(at: now)
            nextOperationTime = now
            queue.insert(.operation, at: now)
        }

        // Once clients begin no further operations, the last reply or time-out finishes the run.
        if awaitsLastReplies && clients.areDone { enter(.finished) }
    }
}
