/// The deadlines of a SWIM node, which share one timer of the host, and its behaviour in a pause.
///
/// There are two kinds of pause. Normally the timer stops too, and the node shifts its deadlines
/// when it resumes. In a stall (`--stall`), the timer keeps firing, as on an overloaded machine.
/// The node then holds its packets back, and may suspect healthy nodes when it resumes.
///
/// A *probe* pings one member to see if it is alive. An *exchange* is a swap of whole member lists
/// (a push/pull) with a live node, and a *rejoin* is the same with a dead node. Each of the three
/// can need a TCP `connectionAttempts` to the other node: the probe uses it for an additional ping. A
/// failed attempt to connect is retried, and `connectionAttempts.next` is the time of the next attempt.
///
/// A deadline of `.distantFuture` means that nothing is planned.
extension SWIMNode {
    // MARK: Deadlines

    /// Sets the host's timer to the earliest deadline. Call this after changing any deadline.
    ///
    /// A stalled node neither connects nor ends its probe, so those deadlines wait for `resume`.
    /// Its other deadlines still fire.
    mutating func setTimer(on host: inout some NodeHost) {
        var next = min(
            nextProbeTime, nextGossipTime, nextExchangeTime, nextRejoinTime, memberList.nextDeadline
        )
        if let probe {
            next = min(next, probe.indirectProbeTime)
            if !isStalled {
                next = min(next, probe.deadline, probe.connectionAttempts.nextAttemptTime)
            }
        }
        if !isStalled, let pendingExchange {
            next = min(next, pendingExchange.connectionAttempts.nextAttemptTime)
        }
        if !isStalled, let pendingRejoin {
            next = min(next, pendingRejoin.connectionAttempts.nextAttemptTime)
        }
        for request in pingRequests { next = min(next, request.deadline) }

        if next == nextWakeUp { return }
        nextWakeUp = next
        host.set(Self.timer, at: next)
    }

    /// Handles every deadline that has passed.
    mutating func fire(_ timer: Int, on host: inout some NodeHost) {
        guard timer == Self.timer else { return }
        let now = host.now
        // The host's timer is no longer set, so `setTimer` must not skip setting it.
        nextWakeUp = .distantFuture

        // 1. Declare each suspect dead that has not refuted the suspicion in time.
        for node in memberList.expiredSuspects(at: now) {
            apply(makeUpdate(.dead, of: node, memberList[node].incarnation), on: &host)
        }

        // 2. If another node asked for a ping that got no answer in time, tell it so with a nack.
        for request in pingRequests where request.deadline <= now {
            if isStalled { stalledNacks.append(request) } else { sendNack(request, on: &host) }
        }
        pingRequests.removeAll { $0.deadline <= now }

        // 3. Advance this node's own probe, and retry its connections.
        while nextProbeTime <= now {
            nextProbeTime = nextProbeTime + settings.probeInterval
            let isProbing = probe != nil
            if isProbing { isNextProbeOverdue = true } else { beginProbe(on: &host) }
        }
        if let probe, probe.indirectProbeTime <= now { beginIndirectProbe(on: &host) }
        if !isStalled {
            attemptDueConnections(on: &host)
            if let probe, probe.deadline <= now { expireProbe(on: &host) }
        }

        // 4. Gossip once, however many intervals have passed. In a stall, `sendGossip` sends
        //    nothing, but saves the round in `stalledGossip` for `resume`. Later rounds are
        //    skipped.
        if nextGossipTime <= now {
            while nextGossipTime <= now {
                nextGossipTime = nextGossipTime + gossipSettings.interval
            }
            let hasSavedGossip = stalledGossip != nil
            if !hasSavedGossip { sendGossip(on: &host) }
        }

        // 5. Begin a push/pull with a live node, and perhaps another with a dead node.
        if nextExchangeTime <= now {
            nextExchangeTime = now + exchangeInterval
            beginExchange(on: &host)
        }
        if nextRejoinTime <= now, let interval = settings.rejoinInterval {
            nextRejoinTime = now + interval
            beginRejoin(on: &host)
        }

        setTimer(on: &host)
    }

    // MARK: Pauses

    mutating func stall() { isStalled = true }

    /// Resumes after either kind of pause.
    mutating func resume(on host: inout some NodeHost) {
        if isStalled { endStall(on: &host) } else { postponeDeadlines(past: host.now, on: &host) }
    }

    /// Sends everything that the node has held back during a stall.
    private mutating func endStall(on host: inout some NodeHost) {
        isStalled = false

        for request in stalledNacks { sendNack(request, on: &host) }
        stalledNacks = []

        // Each peer's packet is built just before it is sent. The stall stopped the round at its
        // first send, so only that packet exists. The others are built now.
        if let saved = stalledGossip {
            stalledGossip = nil
            if let firstPeer = saved.peers.first {
                sendGossipPacket(saved.firstPacket, to: firstPeer, on: &host)
            }
            sendGossipPackets(to: saved.peers.dropFirst(), on: &host)
        }

        // The probe's deadline has not moved, so its target may be suspected at once.
        switch probe?.step {
        case .pingDue: sendPing(on: &host)
        case .indirectProbesDue: beginIndirectProbe(on: &host)
        case .awaitingAck, .awaitingIndirectAck, nil: break
        }
        if let probe, probe.deadline <= host.now { expireProbe(on: &host) }

        setTimer(on: &host)
    }

    /// Shifts the deadlines after a normal pause, if the timer fell due in it. The node can then
    /// read the packets that have waited, such as an `ack`, before a deadline expires. Connection
    /// attempts are not shifted.
    private mutating func postponeDeadlines(past now: Instant, on host: inout some NodeHost) {
        guard nextWakeUp <= now else { return }

        // The earliest deadline moves to just after `now`, and the others keep their distances.
        let timeToReadPackets = TimeSpan.milliseconds(5)
        let gap = now - nextWakeUp + timeToReadPackets
        nextProbeTime = nextProbeTime + gap
        nextGossipTime = nextGossipTime + gap
        nextExchangeTime = nextExchangeTime + gap
        if nextRejoinTime < .distantFuture { nextRejoinTime = nextRejoinTime + gap }
        if let current = probe {
            probe?.deadline = current.deadline + gap
            if current.indirectProbeTime < .distantFuture {
                probe?.indirectProbeTime = current.indirectProbeTime + gap
            }
        }
        for index in pingRequests.indices {
            pingRequests[index].deadline = pingRequests[index].deadline + gap
        }
        memberList.postpone(by: gap)

        setTimer(on: &host)
    }
}
