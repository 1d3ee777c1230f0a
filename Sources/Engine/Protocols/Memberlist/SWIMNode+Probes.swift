/// The probes with which a SWIM node tests whether a member is alive, one member at a time.
///
///     beginProbe         beginIndirectProbe                endProbe
///     ────┬──────────────────────┬─────────────────────────────┬────▶ time
///       ping              probe.timeout:                 probe.deadline:
///                         ask helpers to ping the        suspect the target, unless
///                         target, and try TCP            it has acknowledged
///
/// An `ack`, direct or through a helper, finishes the probe early. Each probe also changes the
/// node's `health` score, which is 0 at best. A higher score gives the next targets more time.
extension SWIMNode {
    /// The time for which dead nodes still receive gossip.
    var gossipToDeadTime: TimeSpan {
        gossip.isLegacy ? gossip.exchangeInterval : settings.gossipToDeadTime
    }

    /// Begins a pass over all members in a new random order, and forgets the long dead.
    mutating func beginRound(at now: Instant) {
        list.forget(at: now, after: gossipToDeadTime)
        order = ProbeOrder(nodeCount: nodeCount, key: random.next())
        nextProbeIndex = 0
    }

    /// Probes the next member in the order, skipping this node and the dead.
    mutating func beginProbe(on host: inout some NodeHost) {
        // The bound ends the search if all other members are dead. It allows for the rest of this
        // round and a whole new round.
        for _ in 0...2 * nodeCount {
            if nextProbeIndex >= nodeCount { beginRound(at: host.now) }
            let node = order[nextProbeIndex]
            nextProbeIndex += 1
            let entry = list[node]
            if node == id || entry.status == .dead { continue }

            pingCount += 1
            probe = Probe(
                number: pingCount, node: node,
                deadline: host.now + settings.probeInterval * Int64(health + 1), entry: entry)
            if !isStalled { sendPing(on: &host) }
            return
        }
    }

    /// Sends the direct ping of the current probe, and starts its time-out.
    mutating func sendPing(on host: inout some NodeHost) {
        guard let started = probe else { return }

        // Buddy system: the ping carries the suspicion, so that the target can refute it at once.
        let entry = started.entry
        let tellsSuspect = entry.status != .alive && settings.usesBuddySystem
        let piggyback =
            tellsSuspect
            ? Piggyback(updates: [makeUpdate(.suspect, of: started.node, entry.incarnation)])
            : nextPiggyback(on: &host)
        send(.ping(sequenceNumber: started.number), with: piggyback, to: started.node, on: &host)

        probe?.step = .awaitingAck
        probe?.timeout = min(started.deadline, host.now + settings.probeTimeout)
    }

    /// Asks a few live members to ping the target, which has not answered the direct ping in time.
    mutating func beginIndirectProbe(on host: inout some NodeHost) {
        guard let silent = probe else { return }
        probe?.timeout = .distantFuture
        if isStalled {
            probe?.step = .indirectProbesDue
            return
        }
        probe?.step = .awaitingIndirectAck
        if silent.isAcknowledged { return finishProbe(healthChange: -1, on: &host) }

        let helpers = randomMembers(count: settings.indirectProbeCount) { node, entry in
            node != silent.node && entry.status == .alive
        }
        probe?.helpers = helpers
        let request = SWIMMessage.pingRequest(sequenceNumber: silent.number, target: silent.node)
        for helper in helpers { send(request, to: helper, on: &host) }

        // The TCP fallback adds nothing if every packet already uses TCP, as in Mimir and Loki.
        if gossip.isLegacy || !host.opensConnections { probe?.stream.start(at: host.now) }
        tryStreams(on: &host)
    }

    /// Ends a probe that has reached its deadline, and suspects the target if it never
    /// acknowledged.
    mutating func endProbe(on host: inout some NodeHost) {
        guard let ended = probe else { return }
        if ended.isAcknowledged { return finishProbe(healthChange: -1, on: &host) }

        take(makeUpdate(.suspect, of: ended.node, ended.entry.incarnation), on: &host)

        // A helper sends a nack if the target does not answer it either. That shows that this node
        // can still receive, so only missing nacks count against its health.
        let penalty = ended.helpers.isEmpty ? 1 : ended.helpers.count - ended.nackCount
        finishProbe(healthChange: penalty, on: &host)
    }

    /// Clears the probe, and begins the next probe if it is overdue. A success has the
    /// `healthChange` -1, because a lower score is better.
    mutating func finishProbe(healthChange: Int, on host: inout some NodeHost) {
        adjustHealth(by: healthChange)
        probe = nil
        if hasMissedTick {
            hasMissedTick = false
            beginProbe(on: &host)
        }
    }

    mutating func adjustHealth(by change: Int) {
        health = min(settings.maxHealthMultiplier - 1, max(0, health + change))
    }

    /// Tells the node that asked for an indirect probe that its target has not replied in time.
    mutating func sendNack(_ request: PingRequest, on host: inout some NodeHost) {
        send(.nack(sequenceNumber: request.sourceNumber), to: request.source, on: &host)
    }
}
