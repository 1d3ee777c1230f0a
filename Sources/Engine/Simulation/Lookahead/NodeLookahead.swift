/// Speeds up a protocol file (a protocol written in Python) by predicting the next event of each
/// node, and *announcing* it to the `ProtocolRunner`. The runner adds the announced events to its
/// next request to Python, and keeps the results until the events happen. That saves round trips. A
/// wrong prediction only costs time, because its result is not used.
///
/// It works on the imitation of Maelstrom's network. There, a message enters the `Inbox` of its
/// receiver as soon as it is sent. An inbox without messages is *idle*. A *busy* inbox has taken
/// one message, and sleeps until it delivers that message at its `wakeTime`. All other messages
/// wait meanwhile, even those with a shorter latency. So that node's next message is known,
/// whatever other nodes do.
///
/// The methods take the simulation as `inout` only to avoid copying it.
struct NodeLookahead: Sendable {
    /// The latest of the `predictedTimes`. Python may have computed events up to this time.
    private(set) var latestAnnouncedTime = Instant.zero
    /// Entry i is the time of the latest event that was predicted for node i.
    private var predictedTimes: [Instant] = []
    /// The time of the next command or other event that may change any node, such as a fault. Only
    /// earlier events are announced. It is renewed once the clock has passed it.
    private var horizon = Instant.zero
    /// The simulation's `eventCount` at which the next *sweep* examines all nodes.
    private var nextSweepEventCount = 0

    /// Announces the events that the latest step has made predictable. No command comes before
    /// `nextCommandTime`.
    mutating func update(
        _ simulation: inout Simulation, _ nodes: inout SimulatedNodes, nextCommandTime: Instant
    ) {
        // The run is about to end with its last reply, so further events may never happen.
        guard !simulation.awaitsLastReplies else { return }

        // At the horizon itself, no earlier event is left to announce.
        if simulation.now == horizon { return }
        if simulation.now > horizon { horizon = min(nextCommandTime, simulation.nextDisturbance) }

        if predictedTimes.isEmpty {
            predictedTimes = Array(repeating: .zero, count: nodes.all.count)
        }

        let earliestNewInput = Self.earliestNewInput(in: &simulation)
        for index in nodesToExamine(in: &simulation) {
            // Predict only one event ahead for each node.
            if predictedTimes[index] > simulation.now { continue }

            // The next event is the protocol's timer or the node's next input, whichever is
            // strictly earlier. An input is known only if the inbox has taken it.
            let isBusy = simulation.inboxes[index].isBusy
            let inputTime = isBusy ? simulation.inboxes[index].wakeTime : earliestNewInput
            // All timers that the Python code sets share the number `firstStrategyTimer`.
            let timerTime =
                simulation.timers[firstStrategyTimer, of: NodeID(index)] ?? .distantFuture
            let isTimerNext = timerTime < inputTime
            let isMessageNext = isBusy && inputTime < timerTime
            let instant = min(inputTime, timerTime)
            guard isTimerNext || isMessageNext, instant < horizon else { continue }

            // An event that is due now may have been announced already.
            if instant == predictedTimes[index] { continue }

            predictedTimes[index] = instant
            latestAnnouncedTime = max(latestAnnouncedTime, instant)
            simulation.announceEvent(of: NodeID(index), at: instant, isTimer: isTimerNext, &nodes)
        }
    }

    /// Returns the earliest time at which an input can reach a node with an idle inbox: a client's
    /// next request, or a message that has yet to be sent.
    @inline(__always)
    private static func earliestNewInput(in simulation: inout Simulation) -> Instant {
        // Take a varying latency to be zero. This network may deliver 1 ms early.
        let leastLatency = simulation.network.constantLatency ?? .zero
        let shortestTrip = leastLatency - .milliseconds(1)
        return min(simulation.now + shortestTrip, simulation.nextOperationTime ?? .distantFuture)
    }

    /// Returns the index of the node that has just acted or, if a sweep is due, those of all nodes.
    @inline(__always)
    private mutating func nodesToExamine(in simulation: inout Simulation) -> Range<Int> {
        let actingIndex = simulation.actingNode.index
        if simulation.eventCount < nextSweepEventCount { return actingIndex..<(actingIndex + 1) }

        // A sweep takes O(nodes), so a larger cluster waits longer for the next.
        let sweepDistance = 8 + predictedTimes.count / 16
        nextSweepEventCount = simulation.eventCount + sweepDistance
        return predictedTimes.indices
    }
}

extension Simulation {
    /// True if a `NodeLookahead` may work on the run.
    var allowsNodeLookahead: Bool {
        guard let file = currentScenario.broadcastProtocol.traits.file else { return false }

        // Announced events are computed out of order, which a handler with side effects would
        // notice. With `hasLegacyCopying`, a handler may have one: it may change a global variable.
        let mayHaveSideEffects = file.declarations?.hasSideEffects ?? true
        let needsOrder = mayHaveSideEffects || file.hasLegacyCopying

        // A durable node gets a broadcast in a `.storing` event, which is not predicted here.
        let areNodesDurable = !durableStores.isEmpty

        // Predictions need inboxes. An *ideal* network, the alternative to Maelstrom's, has none.
        return !isNetworkIdeal && !areNodesDurable && !needsOrder
    }

    /// The time of the next event that may change any node or end the run. O(pending events).
    fileprivate var nextDisturbance: Instant {
        var earliest = Instant.distantFuture
        for (instant, event) in queue.events {
            switch event {
            // These events concern a single node or client.
            case .inboxDelivery, .timer, .operation, .timeout: break
            default: earliest = min(earliest, instant)
            }
        }
        return earliest
    }

    /// Announces the next event of `node`: its timer if `isTimer`, and otherwise the message that
    /// its inbox has taken. Does nothing if a `NodeForecast` cannot describe the event.
    fileprivate mutating func announceEvent(
        of node: NodeID, at instant: Instant, isTimer: Bool, _ nodes: inout SimulatedNodes
    ) {
        guard !outages.isPausedOrDown(node) else { return }

        var message: Message?
        if !isTimer {
            guard let queued = inboxes[node.index].taken?.message, !queued.isRequest else { return }
            let content = messageStore.content(queued.content)
            // A forecast describes one call of a handler. Two kinds of message are announced:
            //
            // - A message with a single value, if that value is new to the node.
            // - A control message: a message of the protocol's own, such as a request. Its handler
            //   gets all the values of the message in one call.
            let callsOneHandler =
                if let value = queued.content.value {
                    !holdings.contains(value, at: node)
                } else {
                    content.controlMessage != nil
                }
            guard callsOneHandler else { return }
            message = Message(queued, content)
        }

        // The node ignores the forecast if it has not yet seen the latest change of links or node
        // states, which `connectionVersion` identifies.
        let forecast = NodeForecast(
            instant: instant, message: message, held: holdings.values(at: node),
            connectionVersion: connectionVersion)

        // `strategy?.base` is the node's protocol object, which passes the event to the runner.
        nodes.all[node.index].strategy?.base.expect(forecast)
    }
}
