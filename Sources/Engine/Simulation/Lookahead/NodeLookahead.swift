/// Speeds up a protocol file by predicting the next event of each node, and *announcing* it to the
/// `ProtocolRunner`. The runner adds the announced events to its next request to Python, and keeps
/// the results until the events happen. That saves round trips. A wrong prediction only costs time,
/// because its result is not used.
///
/// It works on Maelstrom's network, where a message normally enters the `Inbox` of its receiver as
/// soon as it is sent. No other message can overtake the one that a busy inbox has taken. So that
/// node's next message is known, unless a `MessageCommand` interferes.
///
/// The methods take the simulation as `inout` only to avoid copying it.
struct NodeLookahead: Sendable {
    fileprivate struct Prediction {
        enum Kind {
            /// The protocol's timer fires.
            case timer
            /// The inbox delivers the message that it has taken.
            case delivery
        }

        let kind: Kind
        let instant: Instant
    }

    /// The latest of the `predictedTimes`. Python may have computed events up to this time.
    private(set) var latestAnnouncedTime = Instant.zero
    /// Entry i is the time of the latest event that was predicted for node i.
    private var predictedTimes: [Instant] = []
    /// The time of the next *disturbance*: a command, a fault or another event that may change any
    /// node. Only earlier events are announced.
    private var horizon = Instant.zero
    /// The simulation's `eventCount` at which the next *sweep* examines all nodes.
    private var nextSweepEventCount = 0

    /// Announces the events that the latest step has made predictable. No command comes before
    /// `nextCommandTime`.
    mutating func update(
        _ simulation: inout Simulation, _ nodes: inout SimulatedNodes, nextCommandTime: Instant
    ) {
        // The run is about to end with its last reply, so further events may never happen.
        guard !simulation.operations.awaitsLastReplies else { return }

        // While the clock stands at the horizon, the disturbance there may still be pending. Wait
        // until the clock has passed it, and then look for the next one.
        if simulation.now == horizon { return }
        if simulation.now > horizon { horizon = min(nextCommandTime, simulation.nextDisturbance) }

        if predictedTimes.isEmpty {
            predictedTimes = Array(repeating: .zero, count: nodes.all.count)
        }

        let earliestNewInput = Self.earliestNewInput(in: &simulation)
        for index in nodesToExamine(in: &simulation) {
            // Stay only one event ahead: skip a node whose predicted event lies in the future.
            let lastPredictedTime = predictedTimes[index]
            if lastPredictedTime > simulation.now { continue }

            let node = NodeID(index)
            guard let next = Self.nextEvent(of: node, in: &simulation, earliestNewInput),
                next.instant < horizon
            else { continue }

            // An event that was predicted for exactly `now` passes the first check, although it may
            // still be pending. `nextEvent` then finds it again, so do not announce it twice.
            if next.instant == lastPredictedTime { continue }

            predictedTimes[index] = next.instant
            latestAnnouncedTime = max(latestAnnouncedTime, next.instant)
            simulation.announce(next, of: node, &nodes)
        }
    }

    /// Returns the next event of `node`; nil if it is uncertain.
    @inline(__always)
    private static func nextEvent(
        of node: NodeID, in simulation: inout Simulation, _ earliestNewInput: Instant
    ) -> Prediction? {
        // All timers that the Python code sets share the number `firstStrategyTimer`.
        let timerTime = simulation.timers[firstStrategyTimer, of: node] ?? .distantFuture
        let timer = Prediction(kind: .timer, instant: timerTime)

        // With an idle inbox, the timer is next if no new input can arrive by then.
        guard simulation.threads.inboxes[node.index].isBusy else {
            return timerTime < earliestNewInput ? timer : nil
        }

        // With a busy inbox, both times are known. A tie leaves the order open.
        let deliveryTime = simulation.threads.inboxes[node.index].wakeTime
        if timerTime == deliveryTime { return nil }
        return timerTime < deliveryTime ? timer : Prediction(kind: .delivery, instant: deliveryTime)
    }

    /// Returns a lower bound on the time at which a new input reaches a node with an idle inbox: a
    /// client's next request, or a message that has yet to be sent.
    @inline(__always)
    private static func earliestNewInput(in simulation: inout Simulation) -> Instant {
        // A varying latency has no known minimum here, so assume zero. Maelstrom's network may also
        // deliver up to 1 ms early. A bound that lies in the past only prevents predictions.
        let leastLatency = simulation.network.constantLatency ?? .zero
        let shortestTrip = leastLatency - .milliseconds(1)
        return min(simulation.now + shortestTrip, simulation.operations.nextTime ?? .distantFuture)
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

        // Announced events are computed out of order, which is unsafe if handlers have side
        // effects.
        let mayHaveSideEffects = file.declarations?.hasSideEffects ?? true

        // A durable node gets a broadcast in an `.endOfStoring` event, which is not predicted here.
        return !isNetworkIdeal && !hasDurableNodes && !mayHaveSideEffects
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

    /// Announces the predicted event of `node`, if it is a single call of a Python handler.
    fileprivate mutating func announce(
        _ prediction: NodeLookahead.Prediction, of node: NodeID, _ nodes: inout SimulatedNodes
    ) {
        guard !outages.isPausedOrDown(node) else { return }

        var message: Message?
        if prediction.kind == .delivery {
            guard let taken = announceableMessage(for: node) else { return }
            message = taken
        }

        // The node ignores the forecast if it has not yet seen this `connectionVersion`.
        let forecast = NodeForecast(
            instant: prediction.instant, message: message, held: holdings.values(at: node),
            connectionVersion: connectionVersion)

        // `strategy?.base` is the node's protocol object, which passes the event to the runner.
        nodes.all[node.index].strategy?.base.expect(forecast)
    }

    /// Returns the message that the inbox of `node` has taken, if it is of a kind that makes
    /// exactly one call of a Python handler; nil otherwise, and for a client's request.
    ///
    ///     the message is                            handler calls    announced
    ///     a single value that the node lacks        one              yes
    ///     a single value that the node holds        none             no
    ///     a control message (the protocol's own)    one              yes
    ///     anything else, such as a batch            value by value   no
    @inline(__always)
    private mutating func announceableMessage(for node: NodeID) -> Message? {
        guard let queued = threads.inboxes[node.index].taken?.message, !queued.isRequest else {
            return nil
        }
        let fullContent = messageStore.content(queued.content)

        let makesOneCall =
            if let singleValue = queued.content.value {
                !holdings.contains(singleValue, at: node)
            } else {
                fullContent.controlMessage != nil
            }
        return makesOneCall ? Message(queued, fullContent) : nil
    }
}
