/// Speeds up a protocol file (a protocol written in Python) on Maelstrom's network by announcing
/// the next event of each node in advance. The announced events join the next request to Python,
/// which saves round trips. `SimulatedCluster` uses this where `Lookahead` cannot work: with random
/// latencies, faults or idle nodes.
///
/// The thread of a node's `Inbox` sleeps until the message that it has taken is due, and no other
/// message can overtake that message. So the next event of a node with a busy thread is certain,
/// whatever other nodes do. The methods take the simulation as `inout` only to avoid copying it.
struct NodeLookahead: Sendable {
    /// The time of the latest event that the runner has been told about.
    private(set) var latestAnnouncedTime = Instant.zero
    /// Entry i is the time of the latest event that was found for node i.
    private var announcedTimes: [Instant] = []
    /// The time of the next command or other event that may change any node, such as a fault. From
    /// then on, nothing is certain.
    private var horizon = Instant.zero
    /// The simulation's `eventCount` at which all nodes are looked at again.
    private var nextSweep = 0

    /// Announces the events that have become certain with the latest step. No command comes before
    /// `nextCommandTime`.
    mutating func update(
        _ simulation: inout Simulation, _ nodes: inout SimulatedNodes, nextCommandTime: Instant
    ) {
        // Announce nothing while any reply may end the run, or at the very instant of `horizon`.
        guard !simulation.awaitsLastReplies, simulation.now != horizon else { return }

        if announcedTimes.isEmpty {
            announcedTimes = Array(repeating: .zero, count: nodes.all.count)
        }
        if simulation.now > horizon { horizon = min(nextCommandTime, simulation.nextDisturbance) }

        // Nothing reaches an idle node before `idleUntil`. It may get a request as soon as a client
        // operates, and a message after the latency, less the millisecond by which a thread may
        // deliver early.
        let latency = (simulation.network.constantLatency ?? .zero) - .milliseconds(1)
        let idleUntil = min(simulation.now + latency, simulation.nextOperation ?? .distantFuture)

        // Look at the node that has just acted and, now and then, at all nodes. Such a sweep takes
        // O(nodes), so a larger cluster waits longer for the next.
        var indices = simulation.actingNode.index..<(simulation.actingNode.index + 1)
        if simulation.eventCount >= nextSweep {
            indices = announcedTimes.indices
            let sweepDistance = 8 + announcedTimes.count / 16
            nextSweep = simulation.eventCount + sweepDistance
        }

        for index in indices {
            // The event that was found last for this node has yet to happen.
            if announcedTimes[index] > simulation.now { continue }

            // The next event is the protocol's timer or the taken message, whichever is strictly
            // earlier. For an idle node, only a timer before `idleUntil` is certain.
            let isBusy = simulation.inboxes[index].isBusy
            let arrival = isBusy ? simulation.inboxes[index].wakeTime : idleUntil
            // `firstStrategyTimer` is the number of the protocol's first own timer.
            let timer = simulation.timers[firstStrategyTimer, of: NodeID(index)] ?? .distantFuture
            let isTimerNext = timer < arrival
            let isMessageNext = isBusy && arrival < timer
            let instant = min(arrival, timer)
            let isCertain = (isTimerNext || isMessageNext) && instant < horizon
            let isAlreadyAnnounced = instant == announcedTimes[index]
            guard isCertain, !isAlreadyAnnounced else { continue }

            announcedTimes[index] = instant
            latestAnnouncedTime = max(latestAnnouncedTime, instant)
            simulation.announceEvent(of: NodeID(index), at: instant, isTimer: isTimerNext, &nodes)
        }
    }
}

extension Simulation {
    /// True if a `NodeLookahead` may work on the run.
    var allowsNodeLookahead: Bool {
        guard let file = current.broadcastProtocol.traits.file else { return false }

        // Announced events are computed out of order, which a handler with side effects would
        // notice. A file with `hasLegacyCopying` may have such effects too, because changing a
        // global variable is not an error there.
        let mayHaveSideEffects = file.declarations?.hasSideEffects ?? true
        let needsOrder = mayHaveSideEffects || file.hasLegacyCopying

        // A durable node gets a broadcast in a `.storing` event, which is not predicted here.
        let areNodesDurable = !stores.isEmpty
        return !isIdeal && !areNodesDurable && !needsOrder
    }

    /// The time of the next event that may change any node or end the run. O(pending events).
    fileprivate var nextDisturbance: Instant {
        var earliest = Instant.distantFuture
        for (instant, event) in queue.events {
            switch event {
            // These events concern a single node or client.
            case .waking, .timer, .operation, .timeout: break
            default: earliest = min(earliest, instant)
            }
        }
        return earliest
    }

    /// Tells the protocol of `node` about its next event: its timer if `isTimer`, and otherwise the
    /// message that its thread has taken.
    fileprivate mutating func announceEvent(
        of node: NodeID, at instant: Instant, isTimer: Bool, _ nodes: inout SimulatedNodes
    ) {
        guard !outages.isStopped(node) else { return }

        var message: Message?
        if !isTimer {
            guard let queued = inboxes[node.index].taken?.message, !queued.isRequest else { return }
            let content = messages.content(queued.content)
            // Announce only a message that calls exactly one handler of the file: a single value
            // that is new to the node, or a control message. Any other message calls a handler for
            // each of its new values.
            let isOneEvent =
                if let value = queued.content.value {
                    !holdings.contains(value, at: node)
                } else {
                    content.controlMessage != nil
                }
            guard isOneEvent else { return }
            message = Message(queued, content)
        }

        let forecast = NodeForecast(
            instant: instant, message: message, held: holdings.values(at: node),
            connectionVersion: connectionVersion)
        nodes.all[node.index].strategy?.base.expect(forecast)
    }
}
