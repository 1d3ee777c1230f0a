/// The discrete-event simulation of everything around the nodes: clock, network, faults and
/// clients. After `start`, each `step` takes the earliest event from `queue`, moves `now` to its
/// time, and handles it, which may queue further events.
///
/// It is the host of the nodes: it stores their values and links, and performs their effects
/// immediately. The nodes themselves are a separate value, a `ClusterNodes`, which the methods take
/// as an argument. `SimulatedCluster` pairs the simulation with simulated nodes, and
/// `LiveSimulation` with real programs. This file has the state. The event loop is in
/// `Simulation+EventLoop.swift`, and the handlers are in the other extensions.
///
/// Parts such as the network, the workload and the choice of faults each have their own random
/// stream, so that a draw by one does not shift the random numbers of the others.
///
/// There are two kinds of events. A `PendingEvent` waits in `queue`, and counts in `eventCount`
/// once handled. A `RunEvent` records something that has happened. The sequence of those records,
/// the *trace*, is either measured at once or buffered for another consumer. (Making the simulation
/// generic over its consumer would double the engine's build time.)
struct Simulation: Sendable {
    /// The scenario at the start.
    let initialScenario: Scenario
    /// The scenario with the changes made since.
    var currentScenario: Scenario
    /// The simulated time.
    var now = Instant.zero
    var phase = RunPhase.operating
    /// The number of events handled so far. Each message of a `RelayBatch` counts as one.
    var eventCount = 0
    var queue = EventQueue()
    /// The fingerprint of the trace so far.
    var digest = TraceDigest()
    /// True if the trace goes into `measurements`; false if it is buffered in `bufferedTrace`.
    var isTraceMeasured: Bool
    var measurements: Measurements
    /// True if the run is shown on the dashboard, so that `watchLog` also receives the trace.
    private(set) var isObserved: Bool
    var watchLog: WatchLog
    /// The buffered trace that has not been taken yet; it grows only without `isTraceMeasured`.
    var bufferedTrace: [TimedEvent] = []

    // MARK: Network

    var network: Network
    /// True if each message is delivered as soon as it is due. Otherwise the network imitates
    /// Maelstrom's, where the messages to a node queue in its `Inbox`.
    let isNetworkIdeal: Bool
    /// True if the nodes are real processes. They reply asynchronously, and take real time to
    /// process a message.
    let hasRealNodes: Bool
    /// The queues of the nodes on Maelstrom's network; empty in an ideal network.
    var inboxes: [Inbox]
    /// The random numbers for the small delays on Maelstrom's network, where threads wake up late
    /// and nodes take time to process a message.
    var delayRandom: RandomStream
    /// The contents of the messages in flight.
    var messageStore = MessageStore()
    /// The requests of clients on their way over Maelstrom's network.
    var requests = Slots<ClientOperation>()
    /// The number of messages sent so far, which is also the number of the next message.
    var messageCount = 0
    /// The messages of floods on an ideal network. For speed, many of them share one entry of
    /// `queue`.
    var relayBatches = RelayBatches()
    /// The user's commands to drop, delay or duplicate messages that have not been sent yet.
    var pendingMessageCommands: [MessageCommand] = [] {
        didSet { network.hasPendingMessageCommands = !pendingMessageCommands.isEmpty }
    }

    // MARK: Nodes

    /// The values that each node holds.
    var holdings: Holdings
    /// The neighbours of each node; none for real nodes.
    var links = AdjacencyList()
    /// The same links as one array for each node, for snapshots; empty unless the run is observed.
    /// For a complete graph that is too large to store its links, the lists are empty.
    private(set) var neighborLists: [[NodeID]] = []
    /// A counter that rises when the links, their cuts or the nodes' states may have changed.
    var connectionVersion = 0
    /// The past crashes and cuts. Storing a cut takes O(nodes), so cuts are kept only for a
    /// protocol with a mesh of standing connections, such as GossipSub.
    var connectionHistory = ConnectionHistory()
    var timers: Timers
    /// The disks of *durable* nodes, which keep their clients' values through a crash; empty if
    /// nodes are not durable.
    var durableStores: [SimulatedStore]
    /// The nodes that are down or paused.
    var outages: Outages
    /// The nodes that have restarted after a crash, but whose code has not started yet. It starts
    /// with the node's first input or, in some protocols, after 2 s. This imitates the real node
    /// program, which waits because under Maelstrom its peers may not be running yet. (At time
    /// zero, the simulation starts all nodes itself.)
    var dormantNodes = NodeSet() {
        didSet { hasDormantNodes = !dormantNodes.isEmpty }
    }
    /// True if `dormantNodes` is not empty. It is cached, because every message reads it.
    private(set) var hasDormantNodes = false
    /// Paused nodes that have missed a change of topology or protocol.
    var nodesAwaitingSettings = NodeSet()
    /// The node whose code runs now. Messages are sent and timers are set on its behalf.
    var actingNode = NodeID(0)

    /// The state of the tests that end a run once its gossip is over.
    var convergence = ConvergenceState()
    /// The mistake in a protocol file (a protocol written in Python) that has ended the run.
    var protocolFailure: ProtocolFailure?
    /// The coming events of a protocol file. Only the copy of the run that a `ClusterLookahead`
    /// makes collects them; nil in the run itself.
    var expectedEvents: [ExpectedEvent]?

    // MARK: Clients

    var clients: Clients
    /// The time of the next operation. Events cannot be cancelled, so `beginDueOperation` ignores a
    /// queued `.operation` with any other time.
    var nextOperationTime: Instant?
    /// The schedule of values that are sent one at a time; nil if requests come at random times.
    var pacer: ValuePacer?
    /// True if an operation is due, but no client is free.
    var isOperationWaitingForClient = false
    /// True if the time limit has passed, but the recovery (the quiet time before the final reads)
    /// cannot begin, because clients still wait for the replies of real nodes.
    var isRecoveryPostponed = false
    /// True if clients begin no further operations, and the run finishes once they are all done.
    var awaitsLastReplies = false
    /// True if clients time out after `clientTimeout`. The tester of real nodes switches this off.
    var schedulesClientTimeouts = true

    // MARK: Faults

    /// The random numbers for faults: their kinds, times and places.
    var faultRandom: RandomStream
    /// The active faults, in the order in which they began.
    var activeFaults: [ActiveFault] = []
    /// The schedules by which the nemesis, the source of random faults, begins and ends them.
    var nemesisTimelines: [NemesisTimeline]
    /// The number of `nemesisTimelines`, from the first on, that belong to an earlier nemesis.
    /// Their queued events are ignored.
    var retiredTimelineCount = 0

    // MARK: Work

    var workCounts = WorkCounts()

    /// Creates a simulation at time zero, which measures the trace or buffers its events. Call
    /// `start` next.
    ///
    /// Services, such as the key-value store `lin-kv`, are reached over the network like nodes, and
    /// are numbered after the nodes. Faults do not affect them.
    init(
        _ scenario: Scenario, isTraceMeasured isMeasured: Bool, isObserved: Bool = false,
        serviceCount: Int = 0,
        hasRealNodes: Bool = false
    ) {
        precondition(isMeasured || !isObserved, "a run that a person watches must be measured")
        let addressCount = scenario.nodeCount + serviceCount
        initialScenario = scenario
        currentScenario = scenario

        self.isTraceMeasured = isMeasured
        measurements = Measurements(
            nodeCount: isMeasured ? scenario.nodeCount : 0, keepsHolders: isObserved,
            valueSize: scenario.workload.valueSize)
        self.isObserved = isObserved
        watchLog = WatchLog(nodeCount: isObserved ? scenario.nodeCount : 0)

        network = Network(model: scenario.network, seed: scenario.seed)
        isNetworkIdeal = scenario.network.delivery == .ideal
        self.hasRealNodes = hasRealNodes
        inboxes = isNetworkIdeal ? [] : Array(repeating: Inbox(), count: addressCount)
        delayRandom = RandomStream(seed: scenario.seed, purpose: .delay)

        holdings = Holdings(nodeCount: scenario.nodeCount)
        timers = Timers(nodeCount: scenario.nodeCount)
        let storeCount = scenario.hasDurableNodes ? scenario.nodeCount : 0
        durableStores = Array(repeating: SimulatedStore(), count: storeCount)
        outages = Outages(nodeCount: addressCount)

        clients = Clients(
            workload: scenario.workload, nodeCount: scenario.nodeCount,
            random: RandomStream(seed: scenario.seed, purpose: .workload))
        pacer = hasRealNodes ? nil : ValuePacer(scenario)

        faultRandom = RandomStream(seed: scenario.seed, purpose: .faults)
        nemesisTimelines = NemesisTimeline.timelines(of: scenario.nemesis)

        measurements.begin(scenario)
        watchLog.scenario = scenario
        // If a protocol file never reads its neighbours, the topology does not show where its
        // messages go. Record the links that it uses, so that the dashboard can draw those.
        if isObserved, scenario.broadcastProtocol.fileIgnoresTopology,
            scenario.nodeCount <= UsedLinks.maxNodes
        {
            watchLog.usedLinks = UsedLinks(nodeCount: scenario.nodeCount, overlay: nil)
        }
        buildLinks()
    }

    /// Buffers the trace from now on, and frees what was measured. The run stays the same.
    mutating func stopMeasuring() {
        isTraceMeasured = false
        isObserved = false
        measurements = Measurements(nodeCount: 0, keepsHolders: false)
        watchLog = WatchLog(nodeCount: 0)
        convergence.nextSampleTime = .distantFuture
    }

    /// Builds the links of the current topology.
    mutating func buildLinks() {
        if hasRealNodes { return }
        connectionVersion += 1
        links = AdjacencyList(currentScenario.overlay, nodeCount: currentScenario.nodeCount)

        guard isObserved else { return }
        let nodeCount = currentScenario.nodeCount
        let hasImplicitLinks = currentScenario.overlay.isImplicitCompleteGraph(nodeCount: nodeCount)
        neighborLists = hasImplicitLinks ? Array(repeating: [], count: nodeCount) : links.lists
    }

    /// Begins `phase`, unless a mistake in a protocol file has already ended the run.
    mutating func enter(_ phase: RunPhase) {
        guard protocolFailure == nil else { return }
        self.phase = phase
        record(.entered(phase))
    }
}
