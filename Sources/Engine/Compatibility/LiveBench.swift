/// A simulated network, with clients and faults, for nodes that run outside the simulator, such as
/// processes.
///
/// It does no I/O and reads no clock. Its owner repeats three steps:
///
/// 1. Call `advance(to:)` with the present time, and pass the returned deliveries to the nodes.
/// 2. Report what the nodes have written: messages with `send`, and replies with `complete` or
///    `fail`.
/// 3. Wait for more output of the nodes, but at most until `nextInstant`.
///
/// This type is the public form of the package's `LiveSimulation`, to which it forwards every call.
public struct LiveBench: Sendable {
    /// An event that is now due at a node.
    public enum Delivery: Hashable, Sendable {
        /// The message with this number reaches its receiver, a node or a service.
        case message(number: Int, from: NodeID, to: NodeID)
        /// The request of a client reaches its node.
        case request(ClientOperation)
        /// Nodes are killed, restarted, paused or resumed.
        case change(NodeSet, NodeChange)
    }

    private var simulation: LiveSimulation

    /// Creates the simulation at time zero, at which the first client may already operate.
    ///
    /// Services, such as Maelstrom's key-value store `lin-kv`, are numbered after the nodes.
    public init(_ scenario: Scenario, serviceCount: Int = 0) {
        simulation = LiveSimulation(scenario, serviceCount: serviceCount)
    }

    /// The present time of the simulation, which `advance(to:)` moves.
    public var now: Instant { simulation.now }

    /// The current phase of the run.
    public var phase: RunPhase { simulation.phase }

    /// The active faults, in the order in which they began.
    public var faults: [Fault] { simulation.faults }

    /// True if `ClusterCommand.heal` would end an active fault.
    public var isHealable: Bool { simulation.isHealable }

    /// True if clients time out after 5 s. Otherwise, a client waits until it gets a reply, or
    /// until the owner calls `giveUp`.
    public var areClientsTimed: Bool {
        get { simulation.doClientsTimeOut }
        set { simulation.doClientsTimeOut = newValue }
    }

    /// The time at which `advance` must be called again; nil if nothing is pending.
    public var nextInstant: Instant? { simulation.nextInstant }

    /// Moves the clock to `now`, and returns everything that became due, in order.
    public mutating func advance(to now: Instant) -> [Delivery] {
        simulation.advance(to: now).map { input in
            switch input {
            case .message(let number, let source, let destination):
                .message(number: number, from: source, to: destination)
            case .request(let operation): .request(operation)
            case .change(let nodes, let change): .change(nodes, change)
            }
        }
    }

    /// Returns the events since the last call, except those for which `TraceEvent` has no case.
    public mutating func takeEvents() -> [RecordedTrace.Entry] {
        simulation.takeTrace().publicEntries
    }

    /// Carries out a command immediately; does nothing if the run is over.
    public mutating func apply(_ command: ClusterCommand) { simulation.apply(LiveCommand(command)) }

    // MARK: Outputs of nodes

    /// Sends a message with `values` over the network, and returns its number.
    ///
    /// The simulation cannot look into a node, so it concludes that a node holds what it sends.
    public mutating func send(
        _ values: [ValueID], from source: NodeID, to destination: NodeID
    ) -> Int {
        simulation.send(values, from: source, to: destination)
    }

    /// Gives the client of `operation` its reply. `values` are the values that the reply shows or
    /// acknowledges.
    public mutating func complete(_ operation: ClientOperation, showing values: [ValueID]) {
        simulation.complete(operation, showing: values)
    }

    /// Gives the client of `operation` an error, or a reply that it cannot use.
    public mutating func fail(_ operation: ClientOperation, _ failure: OperationFailure) {
        simulation.fail(operation, failure)
    }

    /// Times out `operation`: its client stops waiting for a reply.
    public mutating func giveUp(_ operation: ClientOperation) { simulation.timeOut(operation) }

    /// Returns the number of the client that has this operation open; nil if there is none, and for
    /// the additional clients of `ClusterCommand.broadcast`.
    ///
    /// Client i asks node i modulo the number of nodes.
    public func client(of operation: ClientOperation) -> Int? { simulation.client(of: operation) }

    // MARK: The end of the run

    /// Makes the client of `operation`, a final read, read again `delay` from now. Call it while
    /// `operation` still waits for its reply. The run ends only after the new read.
    public mutating func planFinalRead(after operation: ClientOperation, delay: TimeSpan) {
        simulation.planFinalRead(after: operation, delay: delay)
    }

    /// Lets every client read once during the recovery, before the final reads. Ignored while a
    /// client waits for a reply.
    public mutating func readEarly() { simulation.readEarly() }

    /// Ends the run during the recovery, without the final reads. Ignored while a client waits for
    /// a reply or has a planned read.
    public mutating func endEarly() { simulation.endEarly() }
}
