/// The discrete-event simulation of everything around the nodes: clock, network, faults and
/// clients. After `start`, each `step` takes the earliest `PendingEvent`, moves `now` to its time,
/// and handles it. A handler may queue further events, and records what has happened as
/// `TraceEvent`s in `trace`. A run goes through three phases: clients operate, nodes recover, and
/// it is finished.
///
/// The simulation is the host of the nodes: it stores their values and links, and performs their
/// effects immediately. The nodes themselves are a separate value, a `ClusterNodes`, which the
/// methods take as an argument. `SimulatedCluster` pairs the simulation with simulated nodes, and
/// `LiveSimulation` with real programs.
///
/// Two rules make a run repeatable:
///
/// - Events at the same instant are handled in the order in which they were queued.
/// - Each part that needs chance, such as the network or the clients, has its own random stream, so
///   that a draw by one does not shift the random numbers of the others.
///
/// Removing an event from the queue is costly, so only a command on a single message does it. Any
/// other outdated event, such as that of a cancelled timer, stays, and its handler ignores it.
///
/// The clock, the phase, the scenario and the links change only in this file. The other state is in
/// parts that guard their own rules, and the handlers in the extensions connect those parts:
///
///     +Clients            operations, the recovery and the final reads
///     +Messages           the path of a message
///     +Relays             its fast path in a flood
///     +MessagesInFlight   listing them, and commands on single messages
///     +NodeHost, +Nodes   what a node asks for; its timers, crashes and pauses
///     +Faults, +Commands  faults; the commands of a user or a script
///     +Convergence        ending a run once its gossip is over, with +Monitor and +Reachability
///
/// A node is *stopped* if it is paused or down. At time zero, the simulation starts all nodes. A
/// restarted node is instead *dormant* at first: it counts as running, but its code starts only
/// with its first input or, in some protocols, after `dormancyDuration`. This imitates the real
/// node program, which waits because under Maelstrom its peers may not be running yet.
///
/// In a flood, a node forwards a value to all its neighbours at once. Those messages are a *relay*.
/// On the ideal network, relays that arrive at the same instant share one entry of `queue`, a
/// `RelayBatch`. That is only faster: the result is the same as with an entry for each message. If
/// nobody needs to see single messages, the simulation may even do the nodes' part of a plain flood
/// itself, for a whole batch at once.
///
/// A protocol may have a *monitor* (`ProtocolMonitor`), which follows its progress in periodic
/// *samples*.
struct Simulation: Sendable {
    let initialScenario: Scenario
    /// The scenario with the changes made since the start.
    private(set) var currentScenario: Scenario

    private(set) var now = Instant.zero
    private(set) var phase = RunPhase.operating
    /// The number of events handled so far. Each message of a `RelayBatch` counts as one.
    private(set) var eventCount = 0
    var queue = EventQueue()
    var trace: TraceRecorder
    /// The monitor, and the tests for convergence, if the run needs them. A test follows each round
    /// if values spread in rounds alone, and otherwise comes every 100 ms.
    var convergence = ConvergenceState()
    /// The counts of costly events, such as crashes, by which the work of a run is limited.
    var workCounts = WorkCounts()

    // MARK: Network

    var network: Network
    /// True on the *ideal* network, where each message arrives as soon as it is due. On
    /// *Maelstrom's* network, each node's input waits in an inbox, whose thread delivers it one by
    /// one, so that a slow message holds up later ones.
    let isNetworkIdeal: Bool
    var threads: DeliveryThreads
    var messageStore = MessageStore()
    /// The number of messages sent so far, which is also the number of the next message.
    private(set) var messageCount = 0
    var relayBatches = RelayBatches()
    var pendingMessageCommands = PendingMessageCommands() {
        didSet { network.hasPendingMessageCommands = !pendingMessageCommands.all.isEmpty }
    }

    // MARK: Nodes

    /// True if the nodes are real processes. They reply asynchronously, and take real time to
    /// process a message.
    let hasRealNodes: Bool
    let hasDurableNodes: Bool
    /// The node whose code runs now. Messages are sent and timers are set on its behalf.
    private(set) var actingNode = NodeID(0)
    var holdings: Holdings
    var timers: Timers
    /// The disk of each node; empty unless the nodes are durable.
    var durableStores: [SimulatedStore]
    /// The neighbours of each node; none for real nodes.
    private(set) var links = AdjacencyList()
    /// The same links as one array for each node, for snapshots; empty unless the run is observed.
    /// For a complete graph that is too large to store its links, the lists are empty.
    private(set) var neighborLists: [[NodeID]] = []
    /// The mistake in a protocol file that has ended the run.
    private(set) var protocolFailure: ProtocolFailure?
    /// The coming events of a protocol file, which a dry run collects; nil in the run itself.
    private(set) var expectedEvents: [ExpectedEvent]?

    // MARK: Clients and faults

    var clients: Clients
    var operations: OperationSchedule
    /// The faults in force. Their combined effect is in `network` and in `outages`.
    var faults: FaultInjector
    /// The nodes that are stopped or dormant, and the messages that wait for paused nodes.
    var outages: Outages
    /// The past crashes and cuts, from which a node learns that a connection has closed.
    var connectionHistory = ConnectionHistory()

    /// Creates a simulation at time zero. Call `start` next.
    ///
    /// If the trace is measured, it is reduced to statistics as it happens; otherwise it is
    /// buffered for the caller. If the run is also observed, details such as single messages are
    /// kept too.
    ///
    /// The `serviceCount` services of a test are reached over the network like nodes, and are
    /// numbered after the nodes. Faults do not affect them.
    init(
        _ scenario: Scenario, isTraceMeasured: Bool, isObserved: Bool = false,
        serviceCount: Int = 0, hasRealNodes: Bool = false
    ) {
        let addressCount = scenario.nodeCount + serviceCount
        initialScenario = scenario
        currentScenario = scenario
        trace = TraceRecorder(scenario, isMeasured: isTraceMeasured, isObserved: isObserved)

        network = Network(model: scenario.network, seed: scenario.seed)
        isNetworkIdeal = scenario.network.delivery == .ideal
        threads = DeliveryThreads(
            count: isNetworkIdeal ? 0 : addressCount, seed: scenario.seed,
            hasRealNodes: hasRealNodes)

        self.hasRealNodes = hasRealNodes
        hasDurableNodes = scenario.hasDurableNodes
        holdings = Holdings(nodeCount: scenario.nodeCount)
        timers = Timers(nodeCount: scenario.nodeCount)
        let storeCount = hasDurableNodes ? scenario.nodeCount : 0
        durableStores = Array(repeating: SimulatedStore(), count: storeCount)

        clients = Clients(
            workload: scenario.workload, nodeCount: scenario.nodeCount,
            random: RandomStream(seed: scenario.seed, purpose: .workload))
        operations = OperationSchedule(pacer: hasRealNodes ? nil : ValuePacer(scenario))
        faults = FaultInjector(nodeCount: scenario.nodeCount, seed: scenario.seed)
        outages = Outages(nodeCount: addressCount)
        buildLinks()
    }

    // MARK: The event loop

    /// Starts the nodes, and schedules everything that the scenario determines in advance.
    mutating func start(_ nodes: inout some ClusterNodes) {
        for node in (0..<initialScenario.nodeCount).lazy.map(NodeID.init) {
            makeActingNode(node, of: &nodes)
            nodes.start(node, at: now, on: &self)
        }

        // The order of the following steps decides among events at the same instant.
        scheduleOperation()
        faults.start(initialScenario.nemesis, at: .zero, in: &queue)

        if let timeLimit = initialScenario.workload.timeLimit {
            queue.insert(.endOfOperations, at: .zero + timeLimit)
            // With real nodes, `endOperations` queues the final reads, once all replies are in.
            if initialScenario.workload.hasFinalReads && !hasRealNodes {
                queue.insert(.finalReads, at: .zero + timeLimit + initialScenario.recovery)
            }
        }

        scheduleFaults()
        startRounds(&nodes)
    }

    /// The time of the next event; nil if there is none.
    var nextInstant: Instant? {
        relayBatches.arrivingBatch.remainingCount > 0
            ? relayBatches.arrivingBatch.due : queue.nextInstant
    }

    /// Handles the next event if it is due at `limit` or before. Returns false if there is none.
    ///
    /// The messages of a `RelayBatch` are delivered one per step, before the queue is read again.
    /// With `allowsFastFlood`, a single step may deliver them all.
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
            eventCount += relayBatches.arrivingBatch.remainingCount
            deliverBatchInBulk(after: latency)
        } else {
            deliverNextInBatch(to: &nodes)
        }
        return true
    }

    private mutating func deliverNextInBatch(to nodes: inout some ClusterNodes) {
        guard let message = relayBatches.arrivingBatch.next() else { return }
        eventCount += 1
        arrive(message, at: &nodes)
    }

    @inline(__always)
    private mutating func handle(_ event: PendingEvent, _ nodes: inout some ClusterNodes) {
        switch event {
        case .arrival(let message): arrive(message, at: &nodes)
        case .relayBatch: preconditionFailure("a batch is not one event, but one for each message")
        case .inboxDelivery(let node): deliverFromInbox(node, of: &nodes)
        case .timer(let node, let timer): fire(timer, of: node, of: &nodes)
        case .operation: beginDueOperation(&nodes)
        case .timeout(let operation): timeOut(operation)
        case .endOfDormancy(let node): endDormancy(node, of: &nodes)
        case .endOfStoring(let operation): finishStoring(operation, &nodes)
        case .fault(let event): handle(event, &nodes)
        case .endOfRound: endRound(&nodes)
        case .endOfOperations: endOperations(&nodes)
        case .finalReads: beginFinalReads(&nodes)
        case .anotherFinalRead(let client): invoke(clients.repeatFinalRead(of: client), &nodes)
        }
    }

    /// Moves the clock to `instant`, unless it is past that. No earlier event may be pending.
    mutating func moveClock(to instant: Instant) { now = max(now, instant) }

    // MARK: Acting and recording

    /// Makes `node` the acting node, and starts it if it is dormant. Call this before anything
    /// reaches the node.
    @inline(__always)
    mutating func makeActingNode(_ node: NodeID, of nodes: inout some ClusterNodes) {
        actingNode = node
        if outages.hasDormantNodes { startIfDormant(node, of: &nodes) }
    }

    /// Makes `node` the acting node without starting it, for a call that does not reach it from
    /// outside, such as the end of its pause.
    mutating func act(as node: NodeID) { actingNode = node }

    /// Uses up the numbers of `count` messages, from `messageCount` on.
    @inline(__always)
    mutating func countMessages(_ count: Int) { messageCount += count }

    mutating func record(_ event: TraceEvent) { trace.record(event, at: now) }

    /// Buffers the trace from now on, and frees what was measured. The run stays the same.
    mutating func stopMeasuring() {
        trace.stopMeasuring()
        convergence.stopSampling()
    }

    /// Turns this copy of a simulation into a *dry run*, which looks ahead. The nodes of a protocol
    /// file then run no handlers, but pass their events to `expect`, so that Python can compute
    /// many of them in one round trip.
    mutating func beginDryRun() {
        trace.beginDryRun()
        expectedEvents = []
    }

    var isLookingAhead: Bool { expectedEvents != nil }

    mutating func expect(_ event: ExpectedEvent) { expectedEvents?.append(event) }

    // MARK: Phases

    /// Begins `phase`, unless a mistake in a protocol file has already ended the run.
    mutating func enter(_ phase: RunPhase) {
        guard protocolFailure == nil else { return }
        self.phase = phase
        record(.entered(phase))
    }

    /// Finishes the run for good, because of a mistake in a protocol file.
    mutating func finish(after failure: ProtocolFailure) {
        // `enter` does nothing once `protocolFailure` is set, so it must come first.
        enter(.finished)
        protocolFailure = failure
    }

    /// Finishes the run at the end of its script. A session is replayed as a script, and one more
    /// event in the trace would make the digest differ from the stored one.
    mutating func finishWithoutEvent() { phase = .finished }

    // MARK: Settings

    /// Changes a setting of `currentScenario`, and keeps `links` in step with its topology.
    mutating func updateScenario(with change: ScenarioChange) {
        let previousTopology = currentScenario.topology
        change.apply(to: &currentScenario)
        record(.changed(change))

        if currentScenario.topology != previousTopology {
            // The messages of a flood may travel in a `RelayBatch`, which keeps the links with
            // which it began. Close it, so that later messages take the new links.
            relayBatches.close()
            buildLinks()
        }
    }

    private mutating func buildLinks() {
        if hasRealNodes { return }
        connectionHistory.recordChange()
        links = AdjacencyList(currentScenario.topology, nodeCount: currentScenario.nodeCount)

        guard trace.isObserved else { return }
        let nodeCount = currentScenario.nodeCount
        let hasImplicitLinks = currentScenario.topology.isImplicitCompleteGraph(
            nodeCount: nodeCount)
        neighborLists = hasImplicitLinks ? Array(repeating: [], count: nodeCount) : links.lists
    }
}
