/// A simulation with its nodes. It either measures its trace, optionally with a `WatchLog` for
/// the dashboard, or buffers the events until they are taken.
///
/// The nodes and the simulation are separate values, so that both can be mutated at once: a node
/// changes its own state while it acts on the simulation, which is its host.
struct SimulatedCluster: Sendable {
    private(set) var simulation: Simulation
    private(set) var nodes: SimulatedNodes
    private let scriptedCommands: [ScriptedCommand]
    private var followed = ScriptResult()
    /// The time of the script's next command, or of its end.
    private var nextCommand = Instant.distantFuture
    private var lookahead = Lookahead()
    private var nodeLookahead = NodeLookahead()

    /// Creates a cluster at time zero, with all nodes started and nothing sent yet.
    init(_ scenario: Scenario, isMeasured: Bool, isObserved: Bool = false) {
        simulation = Simulation(scenario, isMeasured: isMeasured, isObserved: isObserved)
        nodes = SimulatedNodes(scenario)
        scriptedCommands = scenario.scriptedCommands
        simulation.start(&nodes)
        scheduleNextCommand()
    }

    /// Starts the record of late deliveries. The cluster must be observed, and at its start.
    mutating func recordLateDeliveries() {
        let nodeCount = simulation.scenario.nodeCount
        simulation.measurements.deliveryLog = DeliveryLog(nodeCount: nodeCount)
        // A run until convergence begins with its value.
        for spread in simulation.measurements.ledger.incompleteSpreads() {
            simulation.measurements.undisturbedLatencies.begin(spread.value, nodeCount: nodeCount)
        }
    }

    var now: Instant { simulation.now }
    var eventCount: Int { simulation.eventCount }
    var phase: RunPhase { simulation.phase }

    /// The course of the script so far.
    var scriptResult: ScriptResult {
        var result = followed
        result.unusedCommands = simulation.pendingCommands
        return result
    }

    /// The approximate size of the nodes' protocol state and of the messages in flight, in bytes.
    var protocolBytes: Int {
        let kept = nodes.all.reduce(0) { $0 + $1.estimatedBytes }
        let stored = simulation.stores.reduce(0) { $0 + $1.estimatedBytes }
        let queued = simulation.inboxes.reduce(simulation.queue.estimatedBytes) {
            $0 + $1.estimatedBytes
        }
        return kept + stored + queued + simulation.relayBatches.estimatedBytes
            + simulation.messages.estimatedBytes + simulation.watchLog.uplinks.estimatedBytes
            + simulation.outages.waiting.bufferBytes
    }

    /// A number that grows with the work, and is cheap enough to read after each event. The getter
    /// is mutating, because an unoptimized build would otherwise copy the simulation.
    var activity: Int {
        mutating get {
            let sweepCount = simulation.effort.faultCount + simulation.effort.roundCount
            return simulation.eventCount + simulation.messageCount + simulation.effort.listedCount
                + 256 * sweepCount
        }
    }

    /// The time of the next event; nil if there will be none.
    var nextInstant: Instant? {
        guard phase != .finished else { return nil }
        return nextCommand < .distantFuture
            ? min(nextCommand, simulation.nextInstant ?? nextCommand) : simulation.nextInstant
    }

    /// Handles the next event if it is due at `limit` or before. Returns false if there is none.
    mutating func step(until limit: Instant) -> Bool {
        guard simulation.phase != .finished else { return false }
        while !simulation.step(
            until: min(limit, min(nextCommand, simulation.convergence.nextSample)), &nodes)
        {
            if nextCommand < .distantFuture,
                nextCommand <= min(limit, simulation.convergence.nextSample)
            {
                followScript()
                break
            }
            guard simulation.convergence.nextSample < limit,
                limit < .distantFuture || nextInstant != nil
            else { return false }
            simulation.takeSample(of: nodes)
        }
        if simulation.phase == .finished { stopNodes() }
        return true
    }

    /// Returns the next events of a protocol file that no message of theirs can change, each with
    /// the `eventCount` after it. All inboxes must be busy.
    func certainEvents(atMost count: Int, until limit: Instant) -> (
        events: [ExpectedEvent], eventCounts: [Int]
    ) {
        guard let span = simulation.lookahead,
            let start = nextInstant
        else { return ([], []) }
        var (future, eventCounts) = (self, [Int]())
        (future.simulation.isMeasured, future.simulation.expectedEvents) = (false, [])
        while eventCounts.count < count, future.step(until: min(limit, start + span)),
            future.simulation.phase == phase,
            future.simulation.effort.faultCount == simulation.effort.faultCount,
            future.simulation.effort.roundCount == simulation.effort.roundCount
        {
            while eventCounts.count < future.simulation.expectedEvents?.count ?? 0 {
                eventCounts.append(future.simulation.eventCount)
            }
            if !simulation.isIdeal,
                !future.simulation.inboxes[future.simulation.actingNode.index].isBusy
            {
                break
            }
        }
        return (
            Array((future.simulation.expectedEvents ?? []).prefix(eventCounts.count)), eventCounts
        )
    }

    private mutating func scheduleNextCommand() {
        let next = scriptedCommands.dropFirst(followed.eventCounts.count).first?.instant
        nextCommand = next ?? simulation.scenario.script?.lastWholeInstant ?? .distantFuture
    }

    /// Gives the script's next command, or stops the run at its end.
    private mutating func followScript() {
        guard let script = simulation.scenario.script else { return }
        moveClock(to: nextCommand)
        let count = followed.eventCounts.count
        if count < scriptedCommands.count {
            followed.eventCounts.append(eventCount)
            apply(scriptedCommands[count].command)
            scheduleNextCommand()
            return
        }

        if let end = script.end, let lastEventCount = script.lastEventCount {
            nextCommand = .distantFuture
            run(to: end, eventCount: lastEventCount)
        }
        // No event marks this end, so that the digest is that of the session.
        followed.endsEarly = phase != .finished
        simulation.phase = .finished
    }

    /// Tells the nodes of a protocol file that the run is over. A second call does nothing.
    mutating func stopNodes() {
        guard simulation.current.broadcastProtocol.traits.file != nil else {
            return
        }
        for index in nodes.all.indices where simulation.outages.states[index] != .down {
            simulation.actingNode = NodeID(index)
            nodes.stop(NodeID(index), on: &simulation)
        }
    }

    /// Handles all events that are due at `instant` or before, and moves the clock there.
    mutating func run(until instant: Instant) {
        // On the dashboard, a command may come at any time.
        if !simulation.isObserved,
            let runner = simulation.current.broadcastProtocol.traits.file?.runner
        {
            runInBatches(by: runner, until: instant)
        }
        while simulation.convergence.nextSample < instant || nextCommand < .distantFuture,
            step(until: instant)
        {}
        while simulation.phase != .finished, simulation.step(until: instant, floods: true, &nodes) {
        }
        if simulation.phase == .finished { stopNodes() }
        moveClock(to: instant)
    }

    /// Handles the events of a protocol file, and lets its runner compute several at a time.
    private mutating func runInBatches(by runner: any ProtocolRunner, until instant: Instant) {
        let looksAtNodes = simulation.allowsNodeLookahead
        while step(until: instant) {
            // A sequence needs all nodes in their present states.
            let areNodesAhead = simulation.now <= nodeLookahead.latest
            if areNodesAhead && lookahead.isReady { continue }
            if lookahead.isDue(in: &simulation) {
                if areNodesAhead { continue }
                lookahead.prefetch(for: self, by: runner, until: nextCommand - .microseconds(1))
            } else if looksAtNodes, simulation.eventCount >= lookahead.coveredCount {
                nodeLookahead.update(&simulation, &nodes, nextCommand: nextCommand)
            }
        }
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

    /// Returns the events buffered since the last call.
    mutating func takeTrace() -> [TimedEvent] { simulation.takeTrace() }

    /// Passes the buffered events to `receiver`, without allocating a new array.
    mutating func handOver(to receiver: (RunEvent, Instant) -> Void) {
        guard !simulation.events.isEmpty else { return }
        for next in simulation.events { receiver(next.event, next.instant) }
        simulation.events.removeAll(keepingCapacity: true)
    }

    /// Does the same as `run(until:)`, and gives the trace to `receiver` step by step.
    mutating func run(until instant: Instant, _ receiver: (RunEvent, Instant) -> Void) {
        repeat { handOver(to: receiver) } while step(until: instant)
        moveClock(to: instant)
    }
}

// MARK: - Control runs

extension SimulatedCluster {
    mutating func stopMeasuring() { simulation.stopMeasuring() }

    /// Stops the cluster's own requests, apart from the final reads.
    mutating func dismissClients() {
        simulation.pacer = nil
        simulation.nextOperation = nil
        simulation.isOperationOverdue = false
        // These name messages of the live run.
        simulation.pendingCommands = []
    }

    /// Sends a request of another run now, unless this run is over or has sent that value itself.
    mutating func repeatRequest(_ original: ClientOperation) {
        guard simulation.phase != .finished,
            let operation = simulation.clients.beginRepetition(of: original)
        else { return }
        simulation.invoke(operation, &nodes)
    }

    /// Gives each running node the random numbers and the batch phase of the same node in `twin`.
    mutating func synchronizeNodes(with twin: SimulatedCluster) {
        for node in twin.nodes.all where !simulation.outages.isStopped(node.id) {
            simulation.actingNode = node.id
            nodes.synchronize(with: node, on: &simulation)
        }
    }
}
