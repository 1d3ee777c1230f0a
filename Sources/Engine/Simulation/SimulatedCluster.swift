/// A simulation with its nodes: one whole run, which its owner advances with `step` or `run`.
///
/// The nodes and the simulation are separate values, so that both can be mutated at once: a node
/// changes its own state while it acts on the simulation, which is its host.
///
/// The cluster merges three timelines, in this order at equal times:
///
/// 1. The simulation's events.
/// 2. The commands of the scenario's script. A script may also have an end, at which the run stops.
/// 3. The periodic samples of the protocol's monitor.
///
/// `+Watched` adds the short names by which the dashboard reads the simulation: `current` for the
/// present scenario, `neighbors`, `measurements` and `watchLog`.
struct SimulatedCluster: Sendable {
    private(set) var simulation: Simulation
    private(set) var nodes: SimulatedNodes
    let scriptedCommands: [TimedLiveCommand]
    private var scriptProgress = ScriptResult()
    /// The time of the script's next command, or of its end; `.distantFuture` if there is neither.
    private var nextCommandTime = Instant.distantFuture
    private var lookahead = CombinedLookahead()

    /// Creates a cluster at time zero, and starts all nodes. A run that spreads a single value may
    /// broadcast it right away.
    init(_ scenario: Scenario, isTraceMeasured: Bool, isObserved: Bool = false) {
        simulation = Simulation(scenario, isTraceMeasured: isTraceMeasured, isObserved: isObserved)
        nodes = SimulatedNodes(scenario)
        scriptedCommands = scenario.scriptedCommands
        simulation.start(&nodes)
        scheduleNextCommand()
    }

    /// Starts the `LateDeliveryLog`. The cluster must be observed, and at its start.
    mutating func recordLateDeliveries() {
        simulation.trace.recordLateDeliveries(nodeCount: simulation.initialScenario.nodeCount)
        if simulation.initialScenario.network.loss > 0 { simulation.updateRoutes(of: nodes) }
    }

    var now: Instant { simulation.now }
    var eventCount: Int { simulation.eventCount }
    var phase: RunPhase { simulation.phase }

    /// The approximate size of the nodes' protocol state and of the messages in flight, in bytes.
    var protocolBytes: Int {
        let inNodes = nodes.all.reduce(0) { $0 + $1.estimatedBytes }
        let stored = simulation.durableStores.reduce(0) { $0 + $1.estimatedBytes }
        let queued = simulation.threads.inboxes.reduce(simulation.queue.estimatedBytes) {
            $0 + $1.estimatedBytes
        }
        return inNodes + stored + queued + simulation.relayBatches.estimatedBytes
            + simulation.messageStore.estimatedBytes
            + simulation.trace.watchLog.uplinks.estimatedBytes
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
            simulation.moveClock(to: instant)
        }
    }

    mutating func apply(_ command: ClusterCommand) { simulation.apply(command, &nodes) }

    /// Returns the states of all values, as a `ValueSurvey` finds them.
    ///
    /// `inFlight` lists the messages in flight, or a sample of them; nil to collect them here.
    /// If the run hands its trace to a consumer, and does not measure it, the caller must pass the
    /// `measurements` that it has made from that trace.
    func valueStates(
        inFlight: (messages: [Transfer], omittedCount: Int)? = nil,
        from measurements: Measurements? = nil
    ) -> ValueStates {
        let measurements = measurements ?? simulation.trace.measurements
        let ledger = measurements.ledger

        // Unless the dashboard observes the run, the ledger may only count the holders of a value.
        // The simulation's `holdings` then tell which nodes they are.
        let holdings = simulation.trace.isObserved ? nil : simulation.holdings
        var incomplete = ledger.incompleteSpreads(holdings)

        // A dormant node that has stored values on disk counts as their holder already, which may
        // make those values complete.
        if simulation.outages.hasDormantNodes {
            incomplete = incomplete.map(simulation.includingStoredCopy)
                .filter { $0.holderCount < ledger.liveCount }
        }

        return ValueSurvey.states(
            of: incomplete, acceptedCount: ledger.acceptedCount, in: self,
            faults: measurements.faults,
            inFlight: inFlight)
    }

    // MARK: The buffered trace

    mutating func takeTrace() -> [TimedEvent] { simulation.trace.take() }

    mutating func drainTrace(to receiver: (TraceEvent, Instant) -> Void) {
        simulation.trace.drain(to: receiver)
    }

    /// Does the same as `run(until:)`, and gives the trace to `receiver` step by step.
    mutating func run(until instant: Instant, _ receiver: (TraceEvent, Instant) -> Void) {
        repeat { drainTrace(to: receiver) } while step(until: instant)
        moveClock(to: instant)
    }

    // MARK: Running

    /// Handles the next event or scripted command if it is due at `limit` or before. Returns false
    /// if there is none.
    ///
    /// The monitor's samples are taken on the way, and do not count as steps.
    mutating func step(until limit: Instant) -> Bool {
        guard simulation.phase != .finished else { return false }

        // Nothing may be handled beyond the next sample before that sample is taken.
        while !handleEventOrCommand(until: min(limit, simulation.convergence.nextSampleTime)) {
            guard takeSample(before: limit) else { return false }
        }

        if simulation.phase == .finished { stopNodes() }
        return true
    }

    @inline(__always)
    private mutating func handleEventOrCommand(until limit: Instant) -> Bool {
        if simulation.step(until: min(limit, nextCommandTime), &nodes) { return true }

        let isCommandDue = nextCommandTime < .distantFuture && nextCommandTime <= limit
        if isCommandDue { followScript() }
        return isCommandDue
    }

    /// Takes the monitor's next sample if it is due before `limit`. Returns true if it did.
    @inline(__always)
    private mutating func takeSample(before limit: Instant) -> Bool {
        // A sample at `limit` itself waits, because the caller may yet give a command at that time.
        guard simulation.convergence.nextSampleTime < limit else { return false }
        // With neither a limit nor another event, the samples would go on for ever.
        guard limit < .distantFuture || nextInstant != nil else { return false }

        simulation.takeMonitorSample(of: nodes)
        return true
    }

    mutating func run(until instant: Instant) {
        // Only a protocol file looks ahead, and not while the dashboard observes it, because the
        // user may give a command at any time.
        if !simulation.trace.isObserved,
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

    // MARK: Protocol files

    /// Handles the events of a protocol file. A round trip to Python is slow, so `lookahead` has
    /// coming events computed in advance.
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
            simulation.act(as: NodeID(index))
            nodes.stop(NodeID(index), on: &simulation)
        }
    }

    // MARK: The search for certain calls, for a `ClusterLookahead`

    // The search is a *dry run*: a copy of the cluster steps ahead, but only lists the calls of the
    // file's handlers instead of making them. It thus omits the messages that they would send.
    // A message takes at least `lookaheadSpan` to arrive. The calls within that time are therefore
    // *certain*: the omitted messages cannot change them.

    /// The coming calls of the file's handlers, in order.
    struct CertainCalls {
        var calls: [ExpectedEvent] = []
        /// Entry i is the simulation's `eventCount` after `calls[i]`. The numbers need not be
        /// consecutive, because a step of the simulation may call no handler, or several.
        var eventCountAfter: [Int] = []
    }

    /// Returns the certain calls up to `limit`. The search stops once it has found `count`.
    ///
    /// On Maelstrom's network, the caller must have checked that every node's `Inbox` is busy. A
    /// message to an idle inbox takes a number from a random stream that all inboxes share, so
    /// omitting that message would change the later deliveries.
    func certainCalls(atMost count: Int, until limit: Instant) -> CertainCalls {
        var certain = CertainCalls()
        guard let span = simulation.lookaheadSpan, let start = nextInstant else { return certain }

        let end = min(limit, start + span)
        let phaseAtStart = simulation.phase
        let countsAtStart = simulation.workCounts

        var dryRun = self
        dryRun.simulation.beginDryRun()

        while certain.calls.count < count, dryRun.step(until: end) {
            // A new phase, a fault or the end of a round may change any node, so stop there.
            let counts = dryRun.simulation.workCounts
            if dryRun.simulation.phase != phaseAtStart { break }
            if counts.faultChangeCount != countsAtStart.faultChangeCount { break }
            if counts.roundCount != countsAtStart.roundCount { break }

            let listedCalls = dryRun.simulation.expectedEvents ?? []
            for call in listedCalls.dropFirst(certain.calls.count) {
                certain.calls.append(call)
                certain.eventCountAfter.append(dryRun.simulation.eventCount)
            }

            // All inboxes must stay busy, but the step may have emptied that of the node that
            // acted.
            let node = dryRun.simulation.actingNode
            if !simulation.isNetworkIdeal, !dryRun.simulation.threads.inboxes[node.index].isBusy {
                break
            }
        }
        return certain
    }

    // MARK: The script

    /// The course of the script so far. A command that still waits for a message to drop, delay or
    /// duplicate is listed as unused.
    var scriptResult: ScriptResult {
        var result = scriptProgress
        result.unusedCommands = simulation.pendingMessageCommands.all
        return result
    }

    /// Sets `nextCommandTime` to the time of the next command or, after the last, to the script's
    /// end.
    private mutating func scheduleNextCommand() {
        let next = scriptedCommands.dropFirst(scriptProgress.givenCommandCount).first?.instant
        nextCommandTime =
            next ?? simulation.initialScenario.script?.lastWholeInstant ?? .distantFuture
    }

    /// Gives the script's next command, or stops the run at its end.
    private mutating func followScript() {
        guard let script = simulation.initialScenario.script else { return }
        moveClock(to: nextCommandTime)

        let givenCount = scriptProgress.givenCommandCount
        if givenCount < scriptedCommands.count {
            scriptProgress.eventCountsAtCommands.append(eventCount)
            apply(scriptedCommands[givenCount].command)
            scheduleNextCommand()
        } else {
            stopAtEnd(of: script)
        }
    }

    /// Finishes the run at the end of `script`, whose commands have all been given.
    private mutating func stopAtEnd(of script: Script) {
        // A stored session of the dashboard may have ended within an instant, say after two of the
        // five events at 3 s. The clock is then at 2.999999 s, the script's `lastWholeInstant`, and
        // those two events have yet to be handled.
        if let end = script.end, let eventCountAtEnd = script.eventCountAtEnd {
            // Take the end off the schedule, or `step` would come back to this method.
            nextCommandTime = .distantFuture
            while eventCount < eventCountAtEnd, step(until: end) {}
            moveClock(to: end)
        }

        scriptProgress.endsEarly = phase != .finished
        simulation.finishWithoutEvent()
    }

    // MARK: Control runs

    mutating func stopMeasuring() { simulation.stopMeasuring() }

    /// Stops the cluster's own requests, apart from the final reads.
    mutating func stopClientRequests() {
        simulation.operations.stop()

        // Commands that wait to drop, delay or duplicate a message are meant for the live run.
        simulation.pendingMessageCommands = PendingMessageCommands()
    }

    /// Sends a request of another run now, unless this run is over or has sent that value itself.
    mutating func repeatRequest(_ original: ClientOperation) {
        guard simulation.phase != .finished,
            let operation = simulation.clients.beginRepetition(of: original)
        else { return }
        simulation.invoke(operation, &nodes)
    }

    /// Gives each running node the random numbers and the batch timing of the same node in `twin`,
    /// the run with the new settings. This is called right after the change, so that chance, such
    /// as a lucky choice of gossip peers, has less influence on which run looks better.
    mutating func synchronizeNodes(with twin: SimulatedCluster) {
        for node in twin.nodes.all where !simulation.outages.isPausedOrDown(node.id) {
            simulation.act(as: node.id)
            nodes.synchronize(with: node, on: &simulation)
        }
    }
}
