/// The probes with which a SWIM node tests whether a member is alive, one member at a time.
///
///     beginProbe         beginIndirectProbe               expireProbe
///     ────┬──────────────────────┬─────────────────────────────┬────▶ time
///       ping              probe.indirectProbeTime:       probe.deadline:
///                         ask helpers to ping the        suspect the target, unless
///                         target, and try TCP            it has acknowledged
///
/// An `ack`, direct or through a helper, finishes a probe that is awaiting it. Any other answer,
/// such as an accepted TCP connection, only sets `isAcknowledged`, which the next step checks.
///
/// A probe can change the node's `healthScore`, which is 0 at best. A higher score gives the next
/// targets more time.
///
/// A *stalled* node is paused while its timers keep running. It cannot send, so its probe waits at
/// the step that is due until the node resumes.
extension SWIMNode {
    /// Begins a *round*, a pass over all members in a new random order, and forgets those that
    /// have been dead for too long to still receive gossip.
    mutating func beginProbeRound(at now: Instant) {
        memberList.forget(at: now, after: gossipToDeadTime)
        probeOrder = ProbeOrder(nodeCount: nodeCount, key: random.next())
        nextProbeIndex = 0
    }

    /// Probes the next member in the order, skipping this node and the dead.
    mutating func beginProbe(on host: inout some NodeHost) {
        // The bound ends the search if all other members are dead. It allows for the rest of this
        // round and a whole new round.
        for _ in 0...2 * nodeCount {
            if nextProbeIndex >= nodeCount { beginProbeRound(at: host.now) }
            let node = probeOrder[nextProbeIndex]
            nextProbeIndex += 1
            let entry = memberList[node]
            if node == id || entry.status == .dead { continue }

            lastSequenceNumber += 1
            let timeAllowed = settings.probeInterval * Int64(healthScore + 1)
            probe = Probe(
                sequenceNumber: lastSequenceNumber, target: node,
                deadline: host.now + timeAllowed, entry: entry)
            if !isStalled { sendPing(on: &host) }
            return
        }
    }

    /// Sends the direct ping of the current probe, and starts its time-out.
    mutating func sendPing(on host: inout some NodeHost) {
        guard let current = probe else { return }

        // With the "buddy system", a ping to a suspect carries the suspicion in place of the queued
        // updates and values, so that the suspect can refute it at once.
        let entry = current.entry
        let shouldTellSuspect = entry.status != .alive && settings.usesBuddySystem
        let piggyback =
            shouldTellSuspect
            ? Piggyback(updates: [makeUpdate(.suspect, of: current.target, entry.incarnation)])
            : nextPiggyback(on: &host)
        send(
            .ping(sequenceNumber: current.sequenceNumber), with: piggyback, to: current.target,
            on: &host)

        probe?.step = .awaitingAck
        probe?.indirectProbeTime = min(current.deadline, host.now + settings.probeTimeout)
    }

    /// Asks a few live members to ping the target, which has not answered the direct ping in time.
    mutating func beginIndirectProbe(on host: inout some NodeHost) {
        guard let current = probe else { return }
        probe?.indirectProbeTime = .distantFuture
        if isStalled {
            probe?.step = .indirectProbesDue
            return
        }
        if current.isAcknowledged { return finishSuccessfulProbe(on: &host) }

        probe?.step = .awaitingIndirectAck
        let helpers = randomMembers(count: settings.indirectProbeCount) { node, entry in
            node != current.target && entry.status == .alive
        }
        probe?.helpers = helpers
        let request = SWIMMessage.pingRequest(
            sequenceNumber: current.sequenceNumber, target: current.target)
        for helper in helpers { send(request, to: helper, on: &host) }

        // Also ping over TCP, unless every packet already uses TCP, as in Grafana's dskit. The
        // legacy model, which replays old runs, pings over TCP in either case.
        let triesTCPPing = gossipSettings.isLegacy || !host.opensConnections
        if triesTCPPing { probe?.connectionAttempts.start(at: host.now) }
        attemptDueConnections(on: &host)
    }

    /// Ends a probe that has reached its deadline, and suspects the target if it never
    /// acknowledged.
    mutating func expireProbe(on host: inout some NodeHost) {
        guard let current = probe else { return }
        if current.isAcknowledged { return finishSuccessfulProbe(on: &host) }

        apply(makeUpdate(.suspect, of: current.target, current.entry.incarnation), on: &host)

        // A helper sends a nack if the target does not answer it either. That shows that this node
        // can still receive, so only missing nacks count against its health. Without helpers there
        // is no such evidence, and the failure counts once.
        let penalty = current.helpers.isEmpty ? 1 : current.helpers.count - current.nackCount
        finishProbe(scoreChange: penalty, on: &host)
    }

    /// Finishes a probe whose target has answered. That lowers, and so improves, the health score.
    mutating func finishSuccessfulProbe(on host: inout some NodeHost) {
        finishProbe(scoreChange: -1, on: &host)
    }

    /// Adjusts the health score, clears the probe, and begins the next probe if it is overdue.
    private mutating func finishProbe(scoreChange: Int, on host: inout some NodeHost) {
        adjustHealthScore(by: scoreChange)
        probe = nil
        if isNextProbeOverdue {
            isNextProbeOverdue = false
            beginProbe(on: &host)
        }
    }

    mutating func adjustHealthScore(by change: Int) {
        // `beginProbe` multiplies the probe interval by the score plus 1.
        let worstScore = settings.maxHealthMultiplier - 1
        healthScore = min(worstScore, max(0, healthScore + change))
    }

    /// Tells the node that asked for an indirect probe that its target has not replied in time.
    mutating func sendNack(_ request: PingRequest, on host: inout some NodeHost) {
        let nack = SWIMMessage.nack(sequenceNumber: request.requesterSequenceNumber)
        send(nack, to: request.requester, on: &host)
    }
}
