/// A simulation with its nodes: one whole run, which its owner advances with `step` or `run`. The
/// sequence of its events is the *trace*. If the cluster `isMeasured`, the trace goes into
/// measurements and, if it `isObserved` by the dashboard, also into a `WatchLog`. Otherwise, the
/// events are buffered until they are taken.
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
    private(set) var simulation: Simulation
    private(set) var nodes: SimulatedNodes
    private let scriptedCommands: [ScriptedCommand]
    /// The course of the script so far. Each command that is given appends one entry to
    /// `eventCountsAtCommands`, so the length of that list is the number of commands given.
    private var scriptProgress = ScriptResult()
    /// The time of the script's next command, or of its end; `.distantFuture` if there is neither.
    private var nextCommandTime = Instant.distantFuture
    /// The state of the search for the coming events of a protocol file.
    private var lookahead = CombinedLookahead()

    /// Creates a cluster at time zero, with all nodes started and nothing sent yet.
    init(_ scenario: Scenario, isMeasured: Bool, isObserved: Bool = false) {
        simulation = Simulation(scenario, isMeasured: isMeasured, isObserved: isObserved)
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

        // The log judges whether a delivery is late. The measurements keep a list of latencies for
        // each value, from its acceptance on, and discard it at the first late delivery. `init` may
        // already have broadcast a value, so begin its list here.
        for spread in simulation.measurements.ledger.incompleteSpreads() {
            simulation.measurements.timelyLatencyBuffer.begin(spread.value, nodeCount: nodeCount)
        }
    }

    var now: Instant { simulation.now }
    var eventCount: Int { simulation.eventCount }
    var phase: RunPhase { simulation.phase }

    /// The course of the script so far, with the commands that still wait for their messages.
    var scriptResult: ScriptResult {
        var result = scriptProgress
        result.unusedCommands = simulation.pendingMessageCommands
        return result
    }

    /// The approximate size of the nodes' protocol state and of the messages in flight, in bytes.
    var protocolBytes: Int {
        let kept = nodes.all.reduce(0) { $0 + $1.estimatedBytes }
        let stored = simulation.durableStores.reduce(0) { $0 + $1.estimatedBytes }
        let queued = simulation.inboxes.reduce(simulation.queue.estimatedBytes) {
            $0 + $1.estimatedBytes
        }
        return kept + stored + queued + simulation.relayBatches.estimatedBytes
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
            // `convergence` holds the protocol's monitor, and the time of its next sample.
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
    ///
    /// The three loops below handle the events. A run of a built-in protocol that has neither a
    /// script nor samples goes straight to the third, which is the fastest.
    mutating func run(until instant: Instant) {
        // 1. A protocol file looks ahead. This loop handles all due events.
        //    An observed run skips this, because on the dashboard a command may come at any time.
        if !simulation.isObserved,
            let runner = simulation.currentScenario.broadcastProtocol.traits.file?.runner
        {
            runWithLookahead(by: runner, until: instant)
        }

        // 2. The cluster's own `step` also takes samples and gives commands. Use it until no sample
        //    is due before `instant`, and the script has neither a command nor its end left.
        while simulation.convergence.nextSampleTime < instant || nextCommandTime < .distantFuture {
            guard step(until: instant) else { break }
        }

        // 3. Once loop 2 has no such work left, the simulation can handle the remaining events
        //    alone. `allowsFastFlood` lets it deliver many messages of a flood in a single step.
        while simulation.phase != .finished {
            guard simulation.step(until: instant, allowsFastFlood: true, &nodes) else { break }
        }

        if simulation.phase == .finished { stopNodes() }
        moveClock(to: instant)
    }

    /// Handles events until there have been `eventCount` or the run is finished, and moves the
    /// clock to `instant`, even if other events are due by then.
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

    // MARK: The script

    /// Sets `nextCommandTime` to the time of the next command or, after the last, to the script's
    /// end.
    ///
    /// The script's `lastWholeInstant` is the last instant whose events all belong to the run. That
    /// is normally its `end`. For the exception, see `stopAtEnd(of:)` below.
    private mutating func scheduleNextCommand() {
        let givenCount = scriptProgress.eventCountsAtCommands.count
        let next = scriptedCommands.dropFirst(givenCount).first?.instant
        nextCommandTime =
            next ?? simulation.initialScenario.script?.lastWholeInstant ?? .distantFuture
    }

    /// Gives the script's next command, or stops the run at its end.
    private mutating func followScript() {
        guard let script = simulation.initialScenario.script else { return }
        moveClock(to: nextCommandTime)

        let givenCount = scriptProgress.eventCountsAtCommands.count
        if givenCount < scriptedCommands.count {
            scriptProgress.eventCountsAtCommands.append(eventCount)
            apply(scriptedCommands[givenCount].command)
            scheduleNextCommand()
        } else {
            stopAtEnd(of: script)
        }
    }

    /// Finishes the run at the end of `script`, whose commands have all been given.
    ///
    /// A stored session of the dashboard may have ended within an instant, say after two of the
    /// five events at 3 s. This method is then called at 2.999999 s, the `lastWholeInstant`, and
    /// runs just those two events.
    private mutating func stopAtEnd(of script: Script) {
        // Only a stored session has a `eventCountAtEnd`. `run` calls `step`, and `step` calls this
        // method whenever the script's end is due. So clear `nextCommandTime` first, to avoid an
        // endless recursion.
        if let end = script.end, let lastEventCount = script.eventCountAtEnd {
            nextCommandTime = .distantFuture
            run(to: end, eventCount: lastEventCount)
        }

        // Set the phase directly. `Simulation.enter` would add an event to the trace, and the
        // trace's digest would then differ from that of the stored session.
        scriptProgress.endsEarly = phase != .finished
        simulation.phase = .finished
    }

    // MARK: Protocol files

    /// Handles the events of a protocol file. A round trip to Python is slow, so between the steps
    /// `lookahead` predicts coming events. The `runner` computes several of them in one trip, and
    /// keeps the results until the events happen. There are two ways to predict:
    ///
    /// - `prefetch` finds the coming events of the whole cluster, in a dry run on a copy of it.
    ///   `update` returns true when it is time for that.
    /// - In between, `update` reads the next event of single nodes from their timers and inboxes.
    ///   Those events may be computed out of order. That is safe only if the handlers have no side
    ///   effects, which is one condition of `allowsNodeLookahead`.
    private mutating func runWithLookahead(by runner: any ProtocolRunner, until instant: Instant) {
        let allowsNodeLookahead = simulation.allowsNodeLookahead
        while step(until: instant) {
            let shouldPrefetch = lookahead.update(
                &simulation, &nodes, nextCommandTime: nextCommandTime,
                allowsNodeLookahead: allowsNodeLookahead)
            if shouldPrefetch {
                let beforeNextCommand = nextCommandTime - .microseconds(1)
                lookahead.prefetch(for: self, by: runner, until: beforeNextCommand)
            }
        }
    }

    /// Makes the nodes of a protocol file only list their events in `simulation.expectedEvents`,
    /// without handling them. Call this on a copy of the run, to find out what will happen next.
    mutating func beginDryRun() {
        simulation.isMeasured = false
        simulation.expectedEvents = []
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

// MARK: - Control runs

/// When the user changes a setting, the dashboard compares the *live* run, which it shows, with a
/// *control run*: a copy that goes on with the old settings. `PairedRun` gives it the same requests
/// as the live run.
extension SimulatedCluster {
    mutating func stopMeasuring() { simulation.stopMeasuring() }

    /// Stops the cluster's own requests, apart from the final reads.
    mutating func stopClientRequests() {
        // A request can come from three sources: the schedule of values that are sent one at a time
        // (`pacer`), the next queued request, and a request that waits for a free client.
        simulation.pacer = nil
        simulation.nextOperationTime = nil
        simulation.isOperationOverdue = false
        // Commands that wait to drop, delay or duplicate a message are meant for the live run.
        simulation.pendingMessageCommands = []
    }

    /// Sends a request of another run now, unless this run is over or has sent that value itself.
    mutating func repeatRequest(_ original: ClientOperation) {
        guard simulation.phase != .finished,
            let operation = simulation.clients.beginRepetition(of: original)
        else { return }
        simulation.invoke(operation, &nodes)
    }

    /// Gives each running node the random numbers and the batch timing of the same node in `twin`,
    /// the run with the new settings. This is called right after the change. Otherwise chance, such
    /// as a lucky choice of gossip peers, could decide which of the two runs looks better.
    mutating func synchronizeNodes(with twin: SimulatedCluster) {
        for node in twin.nodes.all where !simulation.outages.isStopped(node.id) {
            simulation.actingNode = node.id
            nodes.synchronize(with: node, on: &simulation)
        }
    }
}
