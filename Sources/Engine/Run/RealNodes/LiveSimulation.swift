/// The simulated network, clients and faults, driven by an external clock, for nodes that run on
/// their own, such as processes.
///
/// It does no I/O. Its owner, such as the tester, repeats these steps:
///
/// 1. Call `advance` with the present time, and pass the inputs that it returns to the nodes.
/// 2. Report the nodes' outputs: `send` for a message, and `complete` or `fail` for a reply.
/// 3. Wait for further output, but no longer than until `nextInstant`.
///
/// The simulation knows a message only by its number and its values; the owner keeps the body.
///
/// A run has three phases: clients operate; the nodes recover without faults; and after each
/// client's final read, the run is finished.
package struct LiveSimulation: Sendable {
    /// An input that is now due at a node.
    package enum DueInput: Hashable, Sendable {
        /// The message with this number reaches its receiver, a node or a service.
        case message(number: Int, from: NodeID, to: NodeID)
        /// The request of a client reaches its node.
        case request(ClientOperation)
        /// Nodes are killed, restarted, paused or resumed.
        case change(NodeSet, NodeChange)
    }

    /// A link whose messages are held back until `end`.
    private struct Hold: Sendable {
        let source: NodeID
        let destination: NodeID
        let end: Instant
        var messages: [QueuedMessage] = []
    }

    private var simulation: Simulation
    private var nodes: RemoteNodes
    /// The active holds, sorted by their ends.
    private var holds: [Hold] = []

    /// Creates the simulation at time zero, at which the first client may already operate.
    ///
    /// Services have the numbers after those of the nodes.
    package init(_ scenario: Scenario, serviceCount: Int = 0) {
        simulation = Simulation(
            scenario, isTraceMeasured: false, serviceCount: serviceCount, hasRealNodes: true)
        nodes = RemoteNodes(count: scenario.nodeCount)
        simulation.start(&nodes)
    }

    /// The present time, to which `advance` has moved the clock.
    package var now: Instant { simulation.now }

    package var phase: RunPhase { simulation.phase }

    /// The active faults, in the order in which they began.
    package var faults: [Fault] { simulation.faults.active.map(\.fault) }

    /// True if `ClusterCommand.heal` would end at least one of the `faults`.
    package var isHealable: Bool { simulation.faults.active.contains(where: \.isManuallyHealable) }

    /// True if clients time out after 5 s. Otherwise, they wait until the owner calls `timeOut`.
    package var doClientsTimeOut: Bool {
        get { simulation.clients.schedulesTimeouts }
        set { simulation.clients.schedulesTimeouts = newValue }
    }

    /// True if about half of the requests follow the previous request within about 2 ms. The mean
    /// rate stays the same.
    package var hasBursts: Bool {
        get { simulation.clients.hasBursts }
        set { simulation.clients.hasBursts = newValue }
    }

    /// The time at which `advance` must be called again; nil if nothing is pending.
    package var nextInstant: Instant? {
        if phase == .finished { return nil }
        guard let holdEnd = holds.first?.end else { return simulation.nextInstant }
        guard let nextEvent = simulation.nextInstant else { return holdEnd }
        return min(holdEnd, nextEvent)
    }

    /// Moves the clock to `now`, and returns everything that became due, in order.
    package mutating func advance(to now: Instant) -> [DueInput] {
        // Each hold that has ended is released at its own time.
        while let end = holds.first?.end, end <= now {
            moveClock(to: end)
            let hold = holds.removeFirst()
            for message in hold.messages {
                guard phase != .finished else { break }
                simulation.dispatch(message)
            }
        }

        moveClock(to: now)
        defer { nodes.dueInputs.removeAll(keepingCapacity: true) }
        return nodes.dueInputs
    }

    /// Runs the events up to `now`, and collects the inputs that become due in `nodes`.
    private mutating func moveClock(to now: Instant) {
        while phase != .finished, simulation.step(until: now, &nodes) {}
        simulation.moveClock(to: now)
    }

    /// Returns the events since the last call.
    package mutating func takeTrace() -> [TimedEvent] { simulation.trace.take() }

    /// Carries out a command immediately; ignored if the run is over.
    package mutating func apply(_ command: ClusterCommand) { simulation.apply(command, &nodes) }

    // MARK: Outputs of nodes

    /// Sends a message with `values` over the network, and returns its number.
    ///
    /// A real node cannot be inspected, so sending a value counts as proof that `source` has it.
    package mutating func send(
        _ values: [ValueID], from source: NodeID, to destination: NodeID
    ) -> Int {
        learn(values, at: source)

        let number = simulation.messageCount
        let payload: Message.Payload = values.count == 1 ? .one(values[0]) : .batch(values)
        let message = simulation.beginSending(
            Message.Content(kind: .dissemination, payload: payload), from: source, to: destination)

        if let index = indexOfHold(from: source, to: destination) {
            holds[index].messages.append(message)
        } else {
            simulation.dispatch(message)
        }
        return number
    }

    /// Holds back the messages from `source` to `destination` for the next `span`, and then
    /// releases them in order. Ignored if that link is already held.
    package mutating func hold(from source: NodeID, to destination: NodeID, for span: TimeSpan) {
        guard indexOfHold(from: source, to: destination) == nil else { return }
        let hold = Hold(source: source, destination: destination, end: now + span)
        let sortedPosition = holds.firstIndex { $0.end > hold.end } ?? holds.count
        holds.insert(hold, at: sortedPosition)
    }

    private func indexOfHold(from source: NodeID, to destination: NodeID) -> Int? {
        holds.firstIndex { $0.source == source && $0.destination == destination }
    }

    /// Carries a message that a node has sent under a client's name, such as a request that it
    /// passes on to a leader. Like a client's own request, the message has no latency and crosses
    /// partitions.
    ///
    /// `advance` returns it as a `DueInput.request` with this `number`. The owner must choose a
    /// number that no client's operation has, so that it can tell the two apart.
    package mutating func forward(_ number: Int, to destination: NodeID) {
        // The action is a placeholder: the owner keeps the real body.
        let request = ClientOperation(number: number, node: destination, action: .read)
        simulation.submit(request, &nodes)
    }

    /// Gives the client of `operation` its reply. `values` are the values that the reply shows or
    /// acknowledges.
    package mutating func complete(_ operation: ClientOperation, showing values: [ValueID]) {
        complete(operation, showing: values, by: operation.node)
    }

    /// Gives the client of `operation` the reply of `node`, which need not be the node that was
    /// asked.
    package mutating func complete(
        _ operation: ClientOperation, showing values: [ValueID], by node: NodeID
    ) {
        learn(values, at: node)
        // The request is identified by the node that was asked, whichever node has replied.
        simulation.complete(operation.request, at: operation.node)
    }

    /// Gives the client of `operation` an error, or a reply that it cannot use.
    package mutating func fail(_ operation: ClientOperation, _ failure: OperationFailure) {
        simulation.fail(operation.request, at: operation.node, failure)
    }

    // MARK: Clients and the end of the run

    package mutating func timeOut(_ operation: ClientOperation) { simulation.timeOut(operation) }

    /// Returns the number of the client that has this operation open; nil if there is none, and for
    /// the additional clients of `ClusterCommand.broadcast`.
    ///
    /// Client i asks node i modulo the number of nodes.
    package func client(of operation: ClientOperation) -> Int? {
        simulation.clients.client(of: operation)
    }

    /// Makes the client of `operation`, a final read that is still open, read again `delay` from
    /// now. The run does not finish before that second read has ended.
    package mutating func planFinalRead(after operation: ClientOperation, delay: TimeSpan) {
        simulation.planFinalRead(after: operation, delay)
    }

    /// Ends the run at once. The outcome of open requests stays unknown.
    package mutating func end() {
        if phase != .finished { simulation.enter(.finished) }
    }

    /// Records the values that `node` was not yet known to hold. Services hold no values.
    private mutating func learn(_ values: [ValueID], at node: NodeID) {
        guard node.index < nodes.count else { return }
        for value in values { _ = simulation.learn(value, at: node, from: nil) }
    }
}
