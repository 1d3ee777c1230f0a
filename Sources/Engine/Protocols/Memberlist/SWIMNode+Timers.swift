/// The deadlines of a SWIM node, which all share one timer of the host. A deadline of
/// `.distantFuture` means that nothing is planned.
///
/// The node has four periodic tasks:
///
///     probe       ping one member to see if it is alive
///     gossip      send the queued updates and values to a few members
///     exchange    swap member lists with a live node, over TCP
///     rejoin      try the same with a node that was declared dead
///
/// The timer also fires during a *stall*, a pause in which the node can neither send nor receive.
extension SWIMNode {
    /// Sets the host's timer to the earliest deadline. Call this after changing any deadline.
    mutating func setTimer(on host: inout some NodeHost) {
        var earliest = min(
            nextProbeTime, nextGossipTime, nextExchangeTime, nextRejoinTime, memberList.nextDeadline
        )
        for request in pingRequests { earliest = min(earliest, request.deadline) }
        if let probe { earliest = min(earliest, probe.indirectProbeTime) }

        // The end of the probe, and all attempts to open a TCP connection, wait out a stall.
        if !isStalled {
            if let probe {
                earliest = min(earliest, probe.deadline, probe.connectionAttempts.nextAttemptTime)
            }
            if let pendingExchange {
                earliest = min(earliest, pendingExchange.connectionAttempts.nextAttemptTime)
            }
            if let pendingRejoin {
                earliest = min(earliest, pendingRejoin.connectionAttempts.nextAttemptTime)
            }
        }

        if earliest == nextWakeUp { return }
        nextWakeUp = earliest
        host.set(Self.timer, at: earliest)
    }

    /// Handles every deadline that has passed.
    mutating func fire(_ timer: Int, on host: inout some NodeHost) {
        guard timer == Self.timer else { return }
        let now = host.now
        // The host's timer is no longer set.
        nextWakeUp = .distantFuture

        expireSuspicions(at: now, on: &host)
        expirePingRequests(at: now, on: &host)
        beginProbeIfDue(at: now, on: &host)
        if let probe, probe.indirectProbeTime <= now { beginIndirectProbe(on: &host) }
        if !isStalled {
            attemptDueConnections(on: &host)
            if let probe, probe.deadline <= now { expireProbe(on: &host) }
        }
        gossipIfDue(at: now, on: &host)
        exchangeIfDue(at: now, on: &host)
        rejoinIfDue(at: now, on: &host)

        setTimer(on: &host)
    }

    /// Declares each suspect dead that has not refuted the suspicion in time.
    private mutating func expireSuspicions(at now: Instant, on host: inout some NodeHost) {
        for node in memberList.expiredSuspects(at: now) {
            apply(makeUpdate(.dead, of: node, memberList[node].incarnation), on: &host)
        }
    }

    /// Answers with a `nack` each node that has asked for a ping which got no reply in time.
    private mutating func expirePingRequests(at now: Instant, on host: inout some NodeHost) {
        for request in pingRequests where request.deadline <= now {
            if isStalled { stalledNacks.append(request) } else { sendNack(request, on: &host) }
        }
        pingRequests.removeAll { $0.deadline <= now }
    }

    /// Begins the next probe, or marks it as overdue if the current probe has not ended.
    private mutating func beginProbeIfDue(at now: Instant, on host: inout some NodeHost) {
        while nextProbeTime <= now {
            nextProbeTime = nextProbeTime + settings.probeInterval
            if probe == nil { beginProbe(on: &host) } else { isNextProbeOverdue = true }
        }
    }

    /// Gossips once, however many intervals have passed.
    private mutating func gossipIfDue(at now: Instant, on host: inout some NodeHost) {
        guard nextGossipTime <= now else { return }
        while nextGossipTime <= now { nextGossipTime = nextGossipTime + gossipSettings.interval }
        if isStalled { holdBackGossip(on: &host) } else { sendGossip(on: &host) }
    }

    private mutating func exchangeIfDue(at now: Instant, on host: inout some NodeHost) {
        guard nextExchangeTime <= now else { return }
        nextExchangeTime = now + exchangeInterval
        beginExchange(on: &host)
    }

    private mutating func rejoinIfDue(at now: Instant, on host: inout some NodeHost) {
        guard nextRejoinTime <= now, let interval = settings.rejoinInterval else { return }
        nextRejoinTime = now + interval
        beginRejoin(on: &host)
    }
}
