/// The event loop: `start` queues the first events, and each `step` handles the earliest.
///
/// On an ideal network with a constant latency, many messages of a flood arrive at the same
/// instant. To keep the queue short, they can share one entry, a `RelayBatch`. This is purely an
/// optimization: the result is the same as with one entry for each message.
extension Simulation {
    /// Starts the nodes, and schedules everything that the scenario determines in advance.
    mutating func start(_ nodes: inout some ClusterNodes) {
        for node in (0..<initialScenario.nodeCount).lazy.map(NodeID.init) {
            makeActingNode(node, of: &nodes)
            nodes.start(node, at: now, on: &self)
        }

        // Events at the same instant are handled in the order in which they are queued here.
        scheduleOperation()

        // The nemesis, the source of random faults, gets the first turn on each of its timelines.
        for timeline in nemesisTimelines.indices {
            queue.insert(.fault(.nemesisTurn(timeline)), at: .zero)
        }

        if let timeLimit = initialScenario.workload.timeLimit {
            queue.insert(.endOfOperations, at: .zero + timeLimit)
            // With real nodes, `endOperations` queues the final reads, once all replies are in.
            if initialScenario.workload.hasFinalReads && !hasRealNodes {
                queue.insert(.finalReads, at: .zero + timeLimit + initialScenario.recovery)
            }
        }

        // The faults that the scenario lists with fixed times.
        scheduleFaults()
        // The tests for convergence, one after each round of gossip, if the run needs them.
        startRounds(&nodes)
    }

    /// The time of the next event; nil if there is none.
    var nextInstant: Instant? {
        relayBatches.arrivingBatch.remainingCount > 0
            ? relayBatches.arrivingBatch.due : queue.nextInstant
    }

    /// Handles the next event if it is due at `limit` or before. Returns false if there is none.
    ///
    /// A relay batch that leaves the queue becomes the `arrivingBatch`. Its messages are delivered
    /// one per step, before the queue is read again. With `allowsFastFlood`, a single step may
    /// deliver them all. Each message still adds one to `eventCount`.
    @inline(__always)
    mutating func step(
        until limit: Instant, allowsFastFlood: Bool = false, _ nodes: inout some ClusterNodes
    ) -> Bool {
        let isBatchArriving = relayBatches.arrivingBatch.remainingCount != 0
        if !isBatchArriving {
            guard let (instant, event) = queue.popNext(until: limit) else { return false }
            guard case .relayBatch(let slot) = event else {
                now = instant
                eventCount += 1
                handle(event, &nodes)
                return true
            }
            relayBatches.beginArrival(slot)
        }

        // A batch is arriving, since this step or since an earlier step.
        guard relayBatches.arrivingBatch.due <= limit else { return false }
        now = relayBatches.arrivingBatch.due
        if allowsFastFlood, canDeliverBatchInBulk, let latency = network.unimpairedConstantLatency {
            deliverBatchInBulk(after: latency)
        } else {
            deliverNextInBatch(to: &nodes)
        }
        return true
    }

    /// Passes `event` to its handler. A relay batch never gets here, because `step` unpacks it.
    @inline(__always)
    private mutating func handle(_ event: PendingEvent, _ nodes: inout some ClusterNodes) {
        switch event {
        case .arrival(let message): arrive(message, at: &nodes)
        case .relayBatch: preconditionFailure("a batch is not one event, but one for each message")
        // On Maelstrom's network, the node's inbox delivers its next message.
        case .inboxDelivery(let node): deliverFromInbox(node, of: &nodes)
        case .timer(let node, let timer): fire(timer, of: node, of: &nodes)
        case .operation: beginDueOperation(&nodes)
        case .timeout(let operation): timeOut(operation)
        // A node that has restarted a while ago starts its code, even without any input.
        case .endOfDormancy(let node): endDormancy(node, of: &nodes)
        // A durable node has written a client's value to its disk.
        case .endOfStoring(let operation): finishStoring(operation, &nodes)
        case .fault(let event): handle(event, &nodes)
        case .endOfRound: endRound(&nodes)
        case .endOfOperations: endOperations(&nodes)
        case .finalReads: beginFinalReads(&nodes)
        case .anotherFinalRead(let client): invoke(clients.repeatFinalRead(of: client), &nodes)
        }
    }
}
