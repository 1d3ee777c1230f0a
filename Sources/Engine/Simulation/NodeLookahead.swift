/// Finds the next event of each node of a protocol file on Maelstrom's network, where `Lookahead`
/// cannot: with random latencies, faults or idle nodes.
///
/// A node's thread sleeps until the message that it has taken is due, and no other message can
/// overtake that one. So the next event of a busy node is certain, whatever other nodes do. The
/// methods take the simulation as `inout` only to avoid copying it.
struct NodeLookahead: Sendable {
    /// The time of the latest event that the runner has been told about.
    private(set) var latest = Instant.zero
    /// The time of the latest event that was found for each node.
    private var found: [Instant] = []
    /// The time of the next fault or the like, from which on nothing is certain.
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

        // An idle node may get a request at once, and a message after the latency.
        let latency = (simulation.network.constantLatency ?? .zero) - .milliseconds(1)
        let calmEnd = min(simulation.now + latency, simulation.nextOperation ?? .distantFuture)
        var indices = simulation.actingNode.index..<(simulation.actingNode.index + 1)
        if simulation.eventCount >= nextSweep {
            indices = found.indices
            nextSweep = simulation.eventCount + 8 + found.count / 16
        }

        for index in indices where found[index] <= simulation.now {
            let isBusy = simulation.inboxes[index].isBusy
            let arrival = isBusy ? simulation.inboxes[index].wakeTime : calmEnd
            let timer = simulation.timers[firstStrategyTimer, of: NodeID(index)] ?? .distantFuture
            let instant = min(arrival, timer)
            let isCertain = timer < arrival || (isBusy && arrival < timer)
            guard isCertain, instant < horizon, instant != found[index] else { continue }
            found[index] = instant
            latest = max(latest, instant)
            simulation.announceEvent(
                of: NodeID(index), at: instant, isTimer: timer < arrival, &nodes)
        }
    }
}

extension Simulation {
    /// True if a `NodeLookahead` may work on the run. A durable node has events of another kind.
    var allowsNodeLookahead: Bool {
        guard let file = current.broadcastProtocol.traits.file else { return false }
        // With legacy copying, a change of a global does not end the run.
        let needsOrder = file.declarations?.hasSideEffects != false || file.hasLegacyCopying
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
            // Any other message becomes one event for each of its new values.
            let isOneEvent =
                queued.content.value.map { !holdings.contains($0, at: node) }
                ?? (content.controlMessage != nil)
            guard isOneEvent else { return }
            message = Message(queued, content)
        }
        let forecast = NodeForecast(
            instant: instant, message: message, held: holdings.values(at: node),
            connectionVersion: connectionVersion)
        nodes.all[node.index].strategy?.base.expect(forecast)
    }
}
