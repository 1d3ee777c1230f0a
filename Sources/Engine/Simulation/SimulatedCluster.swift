/// A simulation with its nodes: one whole run, which its owner advances with `step` or `run`.
///
/// The sequence of its events is the *trace*. The trace is either reduced to statistics as it
/// happens (`isTraceMeasured`), or buffered until the owner takes it. If the run `isObserved` by
/// the dashboard, a measured trace also goes into a `WatchLog`.
///
/// The nodes and the simulation are separate values, so that both can be mutated at once: a node
/// changes its own state while it acts on the simulation, which is its host.
///
/// Between the simulation's events, the cluster does three more things:
///
/// - It gives the commands of the scenario's script, at their times.
/// - It lets the protocol's monitor (a `ProtocolMonitor`) take its periodic samples.
/// - For a protocol file, which is written in Python, it has events computed in advance.
struct SimulatedCluster: Sendable {
    var simulation: Simulation
    var nodes: SimulatedNodes
    let scriptedCommands: [TimedLiveCommand]
    /// The course of the script so far.
    var scriptProgress = ScriptResult()
    /// The time of the script's next command, or of its end; `.distantFuture` if there is neither.
    var nextCommandTime = Instant.distantFuture
    /// The state of the predictions by which a protocol file has events computed in advance.
    var lookahead = CombinedLookahead()

    /// Creates a cluster at time zero, and starts all nodes. A run that spreads a single value may
    /// broadcast it right away.
    init(_ scenario: Scenario, isTraceMeasured: Bool, isObserved: Bool = false) {
        simulation = Simulation(scenario, isTraceMeasured: isTraceMeasured, isObserved: isObserved)
        nodes = SimulatedNodes(scenario)
        scriptedCommands = scenario.scriptedCommands
        simulation.start(&nodes)
        scheduleNextCommand()
    }

    /// Starts the record of late deliveries, those that a fault has delayed. The cluster must be
    /// observed, and at its start.
    mutating func recordLateDeliveries() {
        let nodeCount = simulation.initialScenario.nodeCount
        simulation.measurements.lateDeliveryLog = LateDeliveryLog(nodeCount: nodeCount)
        if simulation.initialScenario.network.loss > 0 { simulation.updateRoutes(of: nodes) }

        // Each value needs a buffer for the latencies of its timely (not late) deliveries. Future
        // values get theirs as they begin. This loop covers a value that `init` has broadcast.
        for spread in simulation.measurements.ledger.incompleteSpreads() {
            simulation.measurements.timelyLatencyBuffer.begin(spread.value, nodeCount: nodeCount)
        }
    }

    var now: Instant { simulation.now }
    var eventCount: Int { simulation.eventCount }
    var phase: RunPhase { simulation.phase }

    /// The approximate size of the nodes' protocol state and of the messages in flight, in bytes.
    var protocolBytes: Int {
        let inNodes = nodes.all.reduce(0) { $0 + $1.estimatedBytes }
        let stored = simulation.durableStores.reduce(0) { $0 + $1.estimatedBytes }
        let queued = simulation.inboxes.reduce(simulation.queue.estimatedBytes) {
            $0 + $1.estimatedBytes
        }
        return inNodes + stored + queued + simulation.relayBatches.estimatedBytes
            + simulation.messageStore.estimatedBytes + simulation.watchLog.uplinks.estimatedBytes
            + simulation.outages.heldForPausedNodes.bufferBytes
    }

    /// A number that grows with the work, and is cheap enough to read after each event. The getter
    /// is mutating, because an unoptimized build would otherwise copy the simulation.
    var roughWorkCount: Int {
        mutating get {
            // A fault or the end of a round may visit all nodes, so it counts as many events.
            let sweepCount =
                simulation.workCounts.faultChangeCount + simulation.workCounts.roundCount
            let eventsPerSweep = 256
            // A message that lists many values costs more than a message with one.
            let itemsInMessages = simulation.workCounts.listItemCount
            return simulation.eventCount + simulation.messageCount + itemsInMessages
                + eventsPerSweep * sweepCount
        }
    }

    /// The time of the next event or scripted command; nil if there will be none.
    var nextInstant: Instant? {
        guard phase != .finished else { return nil }
        let hasCommand = nextCommandTime < .distantFuture
        guard hasCommand else { return simulation.nextInstant }
        return min(nextCommandTime, simulation.nextInstant ?? nextCommandTime)
    }

    /// Moves the clock to a later `instant`, unless the run is finished.
    mutating func moveClock(to instant: Instant) {
        if simulation.phase != .finished && instant < .distantFuture {
            simulation.now = max(simulation.now, instant)
        }
    }

    /// Carries out a command immediately; ignored if the run is over.
    mutating func apply(_ command: LiveCommand) { simulation.apply(command, &nodes) }

    // MARK: The buffered trace

    /// Returns the events buffered since the last call.
    mutating func takeTrace() -> [TimedEvent] { simulation.takeTrace() }

    /// Passes the buffered events to `receiver`, without allocating a new array.
    mutating func drainTrace(to receiver: (RunEvent, Instant) -> Void) {
        guard !simulation.bufferedTrace.isEmpty else { return }
        for next in simulation.bufferedTrace { receiver(next.event, next.instant) }
        simulation.bufferedTrace.removeAll(keepingCapacity: true)
    }

    /// Does the same as `run(until:)`, and gives the trace to `receiver` step by step.
    mutating func run(until instant: Instant, _ receiver: (RunEvent, Instant) -> Void) {
        repeat { drainTrace(to: receiver) } while step(until: instant)
        moveClock(to: instant)
    }
}
