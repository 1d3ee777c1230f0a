/// The requests of clients, from the sending to the reply.
///
///     invoke -> submit -> serve -> passToNode -> complete, fail or timeOut
///
/// On the *ideal* network, a request reaches its node at once. The other network imitates
/// Maelstrom's, where requests and messages wait for their turn in the inbox of the node.
extension Simulation {
    /// The time that a client waits for a reply.
    static var clientTimeout: TimeSpan { .seconds(5) }

    // MARK: Requests

    /// Sends the request of a client, which times out after `clientTimeout`.
    mutating func invoke(_ operation: ClientOperation, _ nodes: inout some ClusterNodes) {
        record(.invoked(operation))
        if case .broadcast(let value) = operation.action { pacer?.recordBroadcast(value, at: now) }

        // On an ideal network, a running simulated node is sure to reply. `handleAtStoppedNode`
        // schedules the time-out if the node turns out to be stopped.
        let needsTimeout = !isNetworkIdeal || hasRealNodes

        // A test of real nodes turns off `schedulesClientTimeouts`, and calls `timeOut` itself.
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
            // An inbox entry does not hold the operation, only the slot under which it is stored.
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

    /// Gives the request to the code of its node, which must be running. The node becomes the
    /// *acting* node, on whose behalf messages are sent and timers are set.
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

    /// Continues whatever has waited for a client to become idle: the recovery (the quiet time
    /// before the final reads), the next operation, or the end of the run.
    private mutating func continueAfterOperation() {
        if isRecoveryPostponed {
            // The time limit has passed, and the recovery begins once no client waits for a reply.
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
