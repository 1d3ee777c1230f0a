/// The behaviour of a SWIM node in the two kinds of pause.
///
/// * In a normal pause, the node's timer stops too. The node shifts its deadlines when it resumes.
/// * In a *stall* (`--stall`), the timer keeps firing, as on an overloaded machine. The node holds
///   its packets back, and may suspect healthy nodes when it resumes.
extension SWIMNode {
    /// Resumes after either kind of pause.
    mutating func resume(on host: inout some NodeHost) {
        if isStalled { endStall(on: &host) } else { postponeDeadlines(past: host.now, on: &host) }
    }

    // MARK: Stalls

    mutating func stall() { isStalled = true }

    /// Runs a round of gossip up to its first send, where the stall blocks it: the peers are
    /// chosen, and the first peer's packet is built. Further rounds in this stall are skipped.
    mutating func holdBackGossip(on host: inout some NodeHost) {
        guard stalledGossip == nil, hasQueuedGossip else { return }
        let peers = randomGossipPeers(at: host.now)
        stalledGossip = (peers: peers, firstPacket: nextPiggyback(on: &host))
    }

    /// Sends everything that the node has held back during a stall.
    private mutating func endStall(on host: inout some NodeHost) {
        isStalled = false

        for request in stalledNacks { sendNack(request, on: &host) }
        stalledNacks = []

        // Continue the round of gossip from the send that blocked it.
        if let round = stalledGossip {
            stalledGossip = nil
            if let firstPeer = round.peers.first {
                sendGossipPacket(round.firstPacket, to: firstPeer, on: &host)
            }
            sendGossipPackets(to: round.peers.dropFirst(), on: &host)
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

    // MARK: Normal pauses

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
