/// A simulation with its nodes: one whole run, which its owner advances with `step` or `run`. The
/// sequence of its events is the *trace*. The trace is either measured as it happens
/// (`isTraceMeasured`), or buffered until the owner takes it. If the run `isObserved` by the
/// dashboard, a measured trace also goes into a `WatchLog`.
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
    /// The state of the search for the coming events of a protocol file.
    private var lookahead = CombinedLookahead()

    /// Creates a cluster at time zero, with all nodes started and nothing sent yet.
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

        // From now on, each new value also gets a buffer for the latencies of its timely
        // deliveries. A value that `init` has already broadcast needs one too.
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

    // MARK: Running

    /// Handles the next event or scripted command if it is due at `limit` or before. Returns false
    /// if there is none.
    ///
    /// At one instant, the simulation's events come first, then the commands, and then the
    /// monitor's sample. A sample is taken on the way, and does not count as a step.
    mutating func step(until limit: Instant) -> Bool {
        guard simulation.phase != .finished else { return false }

        while true {
            let nextSample = simulation.convergence.nextSampleTime
            if simulation.step(until: min(limit, min(nextCommandTime, nextSample)), &nodes) {
                break
            }

            let isCommandDue =
                nextCommandTime < .distantFuture && nextCommandTime <= min(limit, nextSample)
            if isCommandDue {
                followScript()
                break
            }

            // Only a sample can still be due. One at `limit` itself is left for a later call,
            // because the caller may yet give a command at that instant, and commands come first.
            guard nextSample < limit else { return false }
            // With neither a limit nor another event, the samples would go on for ever.
            guard limit < .distantFuture || nextInstant != nil else { return false }
            simulation.takeMonitorSample(of: nodes)
        }

        if simulation.phase == .finished { stopNodes() }
        return true
    }

    /// Handles all events that are due at `instant` or before, and moves the clock there.
    mutating func run(until instant: Instant) {
        // An observed run does not look ahead, because the user may give a command at any time.
        if !simulation.isObserved,
            let runner = simulation.currentScenario.broadcastProtocol.traits.file?.runner
        {
            runWithLookahead(by: runner, until: instant)
        } else {
            runWithoutLookahead(until: instant)
        }

        if simulation.phase == .finished { stopNodes() }
        moveClock(to: instant)
    }

    private mutating func runWithoutLookahead(until instant: Instant) {
        // Use the cluster's own `step` as long as there are samples to take or a script to follow.
        while true {
            let isSampleDue = simulation.convergence.nextSampleTime < instant
            let isScriptUnfinished = nextCommandTime < .distantFuture
            guard isSampleDue || isScriptUnfinished, step(until: instant) else { break }
        }

        // The simulation handles any remaining events alone. That is faster: it may deliver many
        // messages of a flood in a single step.
        while simulation.phase != .finished {
            guard simulation.step(until: instant, allowsFastFlood: true, &nodes) else { break }
        }
    }

    /// Runs to a point within an instant. Unlike `run(until:)`, it stops once the run has had
    /// `eventCount` events, even if more are due. It then moves the clock to `instant`.
    mutating func run(to instant: Instant, eventCount: Int) {
        while self.eventCount < eventCount, step(until: instant) {}
        moveClock(to: instant)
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

    // MARK: Protocol files

    /// Handles the events of a protocol file. A round trip to Python is slow, so between the steps
    /// `lookahead` predicts coming events: those of single nodes in `update`, and those of the
    /// whole cluster in `prefetch`. The `runner` computes several of them in one trip, and keeps
    /// the results until the events happen.
    private mutating func runWithLookahead(by runner: any ProtocolRunner, until instant: Instant) {
        let allowsNodeLookahead = simulation.allowsNodeLookahead
        while step(until: instant) {
            let advice = lookahead.update(
                &simulation, &nodes, nextCommandTime: nextCommandTime,
                allowsNodeLookahead: allowsNodeLookahead)
            if advice == .prefetchNow {
                let beforeNextCommand = nextCommandTime - .microseconds(1)
                lookahead.prefetch(for: self, by: runner, until: beforeNextCommand)
            }
        }
    }

    /// Tells the nodes of a protocol file that the run is over. A second call does nothing.
    mutating func stopNodes() {
        guard simulation.currentScenario.broadcastProtocol.traits.file != nil else { return }
        for index in nodes.all.indices where simulation.outages.states[index] != .down {
            simulation.actingNode = NodeID(index)
            nodes.stop(NodeID(index), on: &simulation)
        }
    }
}
