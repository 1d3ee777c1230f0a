/// The deadlines of a SWIM node, which share one timer of the host, and its behaviour in a pause.
///
/// There are two kinds of pause. Normally the timer stops too, and the node shifts its deadlines
/// when it resumes. In a stall (`--stall`), the timer keeps firing, as on an overloaded machine.
/// The node then holds its packets back, and may suspect healthy nodes when it resumes.
extension SWIMNode {
    // MARK: Deadlines

    /// Sets the host's timer to the earliest deadline. Call this after changing any deadline.
    ///
    /// A stalled node neither connects nor ends its probe, so those deadlines wait for `resume`.
    mutating func setTimer(on host: inout some NodeHost) {
        var next = min(probeTick, gossipTick, exchangeTick, rejoinTick, list.nextDeadline)
        if let probe {
            next = min(next, probe.timeout)
            if !isStalled { next = min(next, probe.deadline, probe.stream.next) }
        }
        if !isStalled, let exchange { next = min(next, exchange.stream.next) }
        if !isStalled, let rejoin { next = min(next, rejoin.stream.next) }
        for request in pingRequests { next = min(next, request.deadline) }

        if next == nextWakeUp { return }
        nextWakeUp = next
        host.set(Self.timer, at: next)
    }

    /// Handles every deadline that has passed.
    mutating func fire(_ timer: Int, on host: inout some NodeHost) {
        guard timer == Self.timer else { return }
        let now = host.now
        nextWakeUp = .distantFuture

        // 1. Declare the suspects dead that have not refuted the suspicion in time.
        for node in list.overdue(at: now) {
            take(makeUpdate(.dead, of: node, list[node].incarnation), on: &host)
        }

        // 2. Tell other nodes of the indirect probes that have failed.
        for request in pingRequests where request.deadline <= now {
            if isStalled { stalledNacks.append(request) } else { sendNack(request, on: &host) }
        }
        pingRequests.removeAll { $0.deadline <= now }

        // 3. Advance this node's own probe, and retry its connections.
        while probeTick <= now {
            probeTick = probeTick + settings.probeInterval
            if probe == nil { beginProbe(on: &host) } else { hasMissedTick = true }
        }
        if let probe, probe.timeout <= now { beginIndirectProbe(on: &host) }
        if !isStalled {
            tryStreams(on: &host)
            if let probe, probe.deadline <= now { endProbe(on: &host) }
        }

        // 4. Gossip once, however many ticks have passed. A stall holds back only one batch.
        if gossipTick <= now {
            while gossipTick <= now { gossipTick = gossipTick + gossip.interval }
            if stalledBatch == nil { sendGossip(on: &host) }
        }

        // 5. Begin a push/pull with a live node, and perhaps another with a dead node.
        if exchangeTick <= now {
            exchangeTick = now + exchangeInterval
            beginExchange(on: &host)
        }
        if rejoinTick <= now, let interval = settings.rejoinInterval {
            rejoinTick = now + interval
            beginRejoin(on: &host)
        }

        setTimer(on: &host)
    }

    // MARK: Pauses

    mutating func stall() { isStalled = true }

    /// Resumes after a pause, and sends everything that the node was about to send.
    mutating func resume(on host: inout some NodeHost) {
        guard isStalled else { return postponeDeadlines(past: host.now, on: &host) }
        isStalled = false

        for request in stalledNacks { sendNack(request, on: &host) }
        stalledNacks = []

        if let batch = stalledBatch {
            stalledBatch = nil
            if let firstPeer = batch.peers.first {
                send(batch.firstPacket, to: firstPeer, on: &host)
            }
            sendGossip(batch.peers.dropFirst(), on: &host)
        }

        // The probe's deadline has not moved, so its target may be suspected at once.
        switch probe?.step {
        case .pingDue: sendPing(on: &host)
        case .indirectProbesDue: beginIndirectProbe(on: &host)
        case .awaitingAck, .awaitingIndirectAck, nil: break
        }
        if let probe, probe.deadline <= host.now { endProbe(on: &host) }

        setTimer(on: &host)
    }

    /// Shifts the deadlines past a pause, so that the node reads its waiting packets before they
    /// expire.
    private mutating func postponeDeadlines(past now: Instant, on host: inout some NodeHost) {
        guard nextWakeUp <= now else { return }

        // Shift by the time for which the timer is overdue, and 5 ms more.
        let gap = now - nextWakeUp + .milliseconds(5)
        probeTick = probeTick + gap
        gossipTick = gossipTick + gap
        exchangeTick = exchangeTick + gap
        if rejoinTick < .distantFuture { rejoinTick = rejoinTick + gap }
        if let current = probe {
            probe?.deadline = current.deadline + gap
            if current.timeout < .distantFuture { probe?.timeout = current.timeout + gap }
        }
        for index in pingRequests.indices {
            pingRequests[index].deadline = pingRequests[index].deadline + gap
        }
        list.postpone(by: gap)

        setTimer(on: &host)
    }
}
