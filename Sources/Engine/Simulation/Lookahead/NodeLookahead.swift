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
    /// The latest of the `predictedTimes`. Python may have computed events up to this time, so
    /// `CombinedLookahead` starts no other kind of lookahead until the clock has passed it.
    private(set) var latestAnnouncedTime = Instant.zero
    /// Entry i is the time of the latest event that was predicted for node i, whether or not
    /// `announceEvent` could pass it on to the runner.
    private var predictedTimes: [Instant] = []
    /// The time of the next command or other event that may change any node, such as a fault. Only
    /// earlier events are announced. It is renewed when the clock has passed it. It starts at zero,
    /// so announcements begin only after time zero. A fault that is queued between two renewals can
    /// at worst make a prediction wrong.
    private var horizon = Instant.zero
    /// The simulation's `eventCount` at which all nodes are looked at again.
    private var nextSweep = 0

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

        // The timer of a node with an idle inbox can be predicted if no input can come before it.
        // That input would be a client's next request, or a message that has yet to be sent. This
        // network may deliver 1 ms early, as Maelstrom's does. So with a constant latency of 100
        // ms, no new message arrives before now + 99 ms.
        //
        // Without a constant latency, assume that a new message may arrive at once. `shortestTrip`
        // is then -1 ms, so no timer of an idle node is predicted.
        let shortestTrip = (simulation.network.constantLatency ?? .zero) - .milliseconds(1)
        let earliestNewInput = min(
            simulation.now + shortestTrip, simulation.nextOperationTime ?? .distantFuture)

        // Look at the node that has just acted and, now and then, at all nodes. Such a sweep takes
        // O(nodes), so a larger cluster waits longer for the next.
        var indices = simulation.actingNode.index..<(simulation.actingNode.index + 1)
        if simulation.eventCount >= nextSweep {
            indices = predictedTimes.indices
            let sweepDistance = 8 + predictedTimes.count / 16
            nextSweep = simulation.eventCount + sweepDistance
        }

        for index in indices {
            // Predict only one event ahead for each node.
            if predictedTimes[index] > simulation.now { continue }

            // The next event is the protocol's timer or the taken message, whichever is strictly
            // earlier. For an idle node, the next input is unknown, so only a timer that is sure to
            // precede it can be predicted.
            let isBusy = simulation.inboxes[index].isBusy
            let inputTime = isBusy ? simulation.inboxes[index].wakeTime : earliestNewInput
            // All timers that the Python code sets share the number `firstStrategyTimer`. If
            // another timer of the node comes first, the prediction may be wrong, which is
            // harmless.
            let timer = simulation.timers[firstStrategyTimer, of: NodeID(index)] ?? .distantFuture
            let isTimerNext = timer < inputTime
            let isMessageNext = isBusy && inputTime < timer
            let instant = min(inputTime, timer)
            let isPredictable = (isTimerNext || isMessageNext) && instant < horizon
            guard isPredictable else { continue }

            // The event that was predicted last may be due at this very instant, and still be in
            // the queue. Do not announce it twice.
            if instant == predictedTimes[index] { continue }

            predictedTimes[index] = instant
            latestAnnouncedTime = max(latestAnnouncedTime, instant)
            simulation.announceEvent(of: NodeID(index), at: instant, isTimer: isTimerNext, &nodes)
        }
    }
}

extension Simulation {
    /// True if a `NodeLookahead` may work on the run.
    var allowsNodeLookahead: Bool {
        guard let file = currentScenario.broadcastProtocol.traits.file else { return false }

        // Announced events are computed out of order, which a handler with side effects would
        // notice. A file with `hasLegacyCopying` runs under the looser rules of version 0.8.0.
        // Those let a handler change a global variable, which is a side effect.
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
        guard !outages.isStopped(node) else { return }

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

        // `connectionVersion` rises when links or the states of nodes change. The node ignores the
        // forecast if it has not seen this version yet, since its view of its peers is then stale.
        let forecast = NodeForecast(
            instant: instant, message: message, held: holdings.values(at: node),
            connectionVersion: connectionVersion)

        // `strategy?.base` is the node's protocol object, which passes the event to the runner.
        nodes.all[node.index].strategy?.base.expect(forecast)
    }
}
