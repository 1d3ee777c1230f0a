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
    private(set) var latest = Instant.zero
    /// The time of the latest event that was found for each node.
    private var found: [Instant] = []
    /// The time of the next command or other event that may change any node, such as a fault. From
    /// then on, nothing is certain.
    private var horizon = Instant.zero
    /// The simulation's `eventCount` at which all nodes are looked at again.
    private var nextSweep = 0

    /// Announces the events that have become certain with the latest step. No command comes before
    /// `nextCommand`.
    mutating func update(
        _ simulation: inout Simulation, _ nodes: inout SimulatedNodes, nextCommand: Instant
    ) {
        guard !simulation.awaitsLastReplies, simulation.now != horizon else { return }
        if found.isEmpty { found = Array(repeating: .zero, count: nodes.all.count) }
        if simulation.now > horizon { horizon = min(nextCommand, simulation.nextDisturbance) }

        // Nothing reaches an idle node before `idleUntil`. It may get a request as soon as a client
        // operates, and a message after the latency, less the millisecond by which a thread may
        // deliver early.
        let latency = (simulation.network.constantLatency ?? .zero) - .milliseconds(1)
        let idleUntil = min(simulation.now + latency, simulation.nextOperation ?? .distantFuture)

        // Look at the node that has just acted and, now and then, at all nodes.
        var indices = simulation.actingNode.index..<(simulation.actingNode.index + 1)
        if simulation.eventCount >= nextSweep {
            indices = found.indices
            nextSweep = simulation.eventCount + 8 + found.count / 16
        }

        for index in indices {
            // The event that was found last for this node has yet to happen.
            if found[index] > simulation.now { continue }

            // The next event is the timer or the taken message, whichever is strictly earlier.
            let isBusy = simulation.inboxes[index].isBusy
            let arrival = isBusy ? simulation.inboxes[index].wakeTime : idleUntil
            let timer = simulation.timers[firstStrategyTimer, of: NodeID(index)] ?? .distantFuture
            let isTimerNext = timer < arrival
            let isMessageNext = isBusy && arrival < timer
            let instant = min(arrival, timer)
            guard isTimerNext || isMessageNext, instant < horizon, instant != found[index] else {
                continue
            }

            found[index] = instant
            latest = max(latest, instant)
            simulation.announceEvent(of: NodeID(index), at: instant, isTimer: isTimerNext, &nodes)
        }
    }
}

extension Simulation {
    /// True if a `NodeLookahead` may work on the run. A durable node has events of another kind.
    var allowsNodeLookahead: Bool {
        guard let file = current.broadcastProtocol.traits.file else { return false }

        // Announced events are computed out of order, which a handler with side effects would
        // notice. With legacy copying, a change of a global does not end the run.
        let mayHaveSideEffects = file.declarations?.hasSideEffects ?? true
        let needsOrder = mayHaveSideEffects || file.hasLegacyCopying
        return !isIdeal && stores.isEmpty && !needsOrder
    }

    /// The time of the next event that may change any node or end the run. O(pending events).
    fileprivate var nextDisturbance: Instant {
        var earliest = Instant.distantFuture
        for (instant, event) in queue.events {
            switch event {
            case .waking, .timer, .operation, .timeout: break
            default: earliest = min(earliest, instant)
            }
        }
        return earliest
    }

    /// Announces the first timer of `node`, or else the message that its thread has taken.
    fileprivate mutating func announceEvent(
        of node: NodeID, at instant: Instant, isTimer: Bool, _ nodes: inout SimulatedNodes
    ) {
        guard !outages.isStopped(node) else { return }

        var message: Message?
        if !isTimer {
            guard let queued = inboxes[node.index].taken?.message, !queued.isRequest else { return }
            let content = messages.content(queued.content)
            // A single value is one event of the file if it is new, and so is a control message.
            // Any other message becomes one event for each of its new values.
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
