/// The part of a `SWIMNode` that tests whether members are alive, one member at a time. It also
/// pings members on behalf of other nodes.
///
///     beginProbe         beginIndirectProbe               expireProbeIfDue
///     ────┬──────────────────────┬─────────────────────────────┬────▶ time
///       ping              probe.indirectProbeTime:       probe.deadline:
///                         ask helpers to ping the        suspect the target, unless
///                         target, and try TCP            it has acknowledged
///
/// An `ack`, direct or through a helper, finishes a probe that is awaiting it. Any other answer,
/// such as an accepted TCP connection, only sets `isAcknowledged`, which the next step checks.
///
/// A probe can change the node's `healthScore`. A higher score gives the next targets more time.
///
/// A stalled node cannot send, so its probe waits at the step that is due until the node resumes.
struct Prober: Sendable {
    struct Probe: Sendable {
        /// The steps in their order. A probe stays at a step that is "due" only during a stall.
        enum Step: Sendable {
            case pingDue
            case awaitingAck
            case indirectProbesDue
            case awaitingIndirectAck
        }

        /// The sequence number of the ping, which its `ack` or `nack` repeats.
        let sequenceNumber: Int
        let target: NodeID
        /// The time at which the target becomes a suspect, unless it has acknowledged.
        var deadline: Instant
        /// The target's entry in the member list when the probe began.
        let entry: MemberList.Entry
        var step = Step.pingDue
        /// The time at which indirect probes begin; the distant future unless `awaitingAck`.
        var indirectProbeTime = Instant.distantFuture
        var helpers: [NodeID] = []
        var nackCount = 0
        /// True if the target has answered in a way that does not end the probe at once, such as by
        /// accepting the TCP connection. The probe then ends later, as a success.
        var isAcknowledged = false
        /// The attempts of the TCP ping.
        var connectionAttempts = ConnectionAttempts()
    }

    /// An indirect probe that another node has requested.
    private struct PingRequest: Sendable {
        /// The sequence number of this node's ping to the target.
        let sequenceNumber: Int
        let requester: NodeID
        /// The sequence number that the requester expects in the reply.
        let requesterSequenceNumber: Int
        /// The time at which the requester gets a `nack`, unless the target has acknowledged.
        var deadline: Instant
    }

    private(set) var probe: Probe?
    /// The latest sequence number of a ping, whether for this node's probe or for another node's.
    private var lastSequenceNumber = 0
    /// The order in which the members are probed in this *round*, a pass over all members.
    private var probeOrder: ProbeOrder
    /// The position in `probeOrder` of the next member to probe.
    private var nextProbeIndex = 0
    private var nextProbeTime = Instant.zero
    /// True if the next probe fell due during the current probe, and so starts when that ends.
    private var isNextProbeOverdue = false

    /// The indirect probes that this node is making for other nodes.
    private var pingRequests: [PingRequest] = []
    /// The `pingRequests` that timed out during a stall. Their requesters still need a `nack`.
    private var stalledNacks: [PingRequest] = []

    init(nodeCount: Int) {
        // This is a placeholder until `start`.
        probeOrder = ProbeOrder(nodeCount: nodeCount, key: 0)
    }

    /// Starts at a random place of the first round, and at a random phase.
    mutating func start(at now: Instant, with gossiper: inout Gossiper) {
        beginProbeRound(at: now, with: &gossiper)
        nextProbeIndex = gossiper.random.integer(below: gossiper.nodeCount)
        nextProbeTime = now + gossiper.random.span(below: gossiper.settings.probeInterval)
    }

    /// Returns the earliest deadline. The end of the probe and its TCP ping wait out a stall.
    func nextDeadline(isStalled: Bool) -> Instant {
        var earliest = nextProbeTime
        for request in pingRequests { earliest = min(earliest, request.deadline) }
        guard let probe else { return earliest }

        earliest = min(earliest, probe.indirectProbeTime)
        if isStalled { return earliest }
        return min(earliest, probe.deadline, probe.connectionAttempts.nextAttemptTime)
    }

    // MARK: This node's probes

    mutating func beginProbeIfDue(
        at now: Instant, with gossiper: inout Gossiper, on host: inout some NodeHost
    ) {
        while nextProbeTime <= now {
            nextProbeTime = nextProbeTime + gossiper.settings.probeInterval
            if probe == nil {
                beginProbe(with: &gossiper, on: &host)
            } else {
                isNextProbeOverdue = true
            }
        }
    }

    private mutating func beginProbeRound(at now: Instant, with gossiper: inout Gossiper) {
        gossiper.forgetDeadNodes(at: now)
        probeOrder = ProbeOrder(nodeCount: gossiper.nodeCount, key: gossiper.random.next())
        nextProbeIndex = 0
    }

    private mutating func beginProbe(with gossiper: inout Gossiper, on host: inout some NodeHost) {
        // The bound ends the search if all other members are dead. It allows for the rest of this
        // round and a whole new round.
        for _ in 0...2 * gossiper.nodeCount {
            if nextProbeIndex >= gossiper.nodeCount {
                beginProbeRound(at: host.now, with: &gossiper)
            }
            let node = probeOrder[nextProbeIndex]
            nextProbeIndex += 1
            let entry = gossiper.memberList[node]
            if node == gossiper.id || entry.status == .dead { continue }

            lastSequenceNumber += 1
            let timeAllowed = gossiper.settings.probeInterval * Int64(gossiper.healthScore + 1)
            probe = Probe(
                sequenceNumber: lastSequenceNumber, target: node,
                deadline: host.now + timeAllowed, entry: entry)
            if !gossiper.isStalled { sendPing(with: &gossiper, on: &host) }
            return
        }
    }

    private mutating func sendPing(with gossiper: inout Gossiper, on host: inout some NodeHost) {
        guard let current = probe else { return }

        // With the "buddy system", a ping to a suspect carries the suspicion in place of the queued
        // updates and values, so that the suspect can refute it at once.
        let entry = current.entry
        let shouldTellSuspect = entry.status != .alive && gossiper.settings.usesBuddySystem
        let piggyback =
            shouldTellSuspect
            ? Gossiper.Piggyback(updates: [
                gossiper.makeUpdate(.suspect, of: current.target, entry.incarnation)
            ])
            : gossiper.nextPiggyback(on: &host)
        gossiper.send(
            .ping(sequenceNumber: current.sequenceNumber), with: piggyback, to: current.target,
            on: &host)

        probe?.step = .awaitingAck
        probe?.indirectProbeTime = min(current.deadline, host.now + gossiper.settings.probeTimeout)
    }

    /// Asks a few live members to ping the target, which has not answered the direct ping in time.
    /// Returns true if the probe now awaits indirect acks, and so its TCP ping may be due.
    mutating func beginIndirectProbe(with gossiper: inout Gossiper, on host: inout some NodeHost)
        -> Bool
    {
        guard let current = probe else { return false }
        probe?.indirectProbeTime = .distantFuture
        if gossiper.isStalled {
            probe?.step = .indirectProbesDue
            return false
        }
        if current.isAcknowledged {
            finishSuccessfulProbe(with: &gossiper, on: &host)
            return false
        }

        probe?.step = .awaitingIndirectAck
        let helpers = gossiper.randomMembers(count: gossiper.settings.indirectProbeCount) {
            node, entry in
            node != current.target && entry.status == .alive
        }
        probe?.helpers = helpers
        let request = SWIMMessage.pingRequest(
            sequenceNumber: current.sequenceNumber, target: current.target)
        for helper in helpers { gossiper.send(request, to: helper, on: &host) }

        // Also ping over TCP, unless every packet already uses TCP, as in Grafana's dskit.
        if !host.opensConnections {
            probe?.connectionAttempts = ConnectionAttempts(startingAt: host.now)
        }
        return true
    }

    /// Makes the attempt of the TCP ping that is due. A connection counts as an acknowledgement.
    mutating func attemptDueConnection(on host: inout some NodeHost) {
        guard let target = probe?.target else { return }
        let isOpen = probe?.connectionAttempts.connectIfDue(to: target, on: &host)
        if isOpen == true { probe?.isAcknowledged = true }
    }

    mutating func receiveAck(
        to number: Int, with gossiper: inout Gossiper, on host: inout some NodeHost
    ) {
        if let index = pingRequests.firstIndex(where: { $0.sequenceNumber == number }) {
            let request = pingRequests.remove(at: index)
            gossiper.send(
                .ack(sequenceNumber: request.requesterSequenceNumber), to: request.requester,
                on: &host)
            return
        }

        // Ignore an `ack` to an earlier probe, and an `ack` that comes too late.
        guard let current = probe, current.sequenceNumber == number else { return }
        guard host.now < current.deadline else { return }

        let isAwaited = current.step == .awaitingAck || current.step == .awaitingIndirectAck
        if isAwaited {
            finishSuccessfulProbe(with: &gossiper, on: &host)
        } else {
            probe?.isAcknowledged = true
        }
    }

    mutating func receiveNack(to number: Int) {
        if probe?.sequenceNumber == number { probe?.nackCount += 1 }
    }

    mutating func expireProbeIfDue(with gossiper: inout Gossiper, on host: inout some NodeHost) {
        guard let current = probe, current.deadline <= host.now else { return }
        if current.isAcknowledged { return finishSuccessfulProbe(with: &gossiper, on: &host) }

        gossiper.apply(
            gossiper.makeUpdate(.suspect, of: current.target, current.entry.incarnation), on: &host)

        // A helper sends a nack if the target does not answer it either. That shows that this node
        // can still receive, so only missing nacks count against its health. Without helpers there
        // is no such evidence, and the failure counts once.
        let penalty = current.helpers.isEmpty ? 1 : current.helpers.count - current.nackCount
        finishProbe(scoreChange: penalty, with: &gossiper, on: &host)
    }

    /// Finishes a probe whose target has answered. That lowers, and so improves, the health score.
    private mutating func finishSuccessfulProbe(
        with gossiper: inout Gossiper, on host: inout some NodeHost
    ) {
        finishProbe(scoreChange: -1, with: &gossiper, on: &host)
    }

    private mutating func finishProbe(
        scoreChange: Int, with gossiper: inout Gossiper, on host: inout some NodeHost
    ) {
        gossiper.adjustHealthScore(by: scoreChange)
        probe = nil
        if isNextProbeOverdue {
            isNextProbeOverdue = false
            beginProbe(with: &gossiper, on: &host)
        }
    }

    // MARK: Pings for other nodes

    mutating func ping(
        _ target: NodeID, for requester: NodeID, requesterSequenceNumber: Int,
        with gossiper: inout Gossiper, on host: inout some NodeHost
    ) {
        lastSequenceNumber += 1
        pingRequests.append(
            PingRequest(
                sequenceNumber: lastSequenceNumber, requester: requester,
                requesterSequenceNumber: requesterSequenceNumber,
                deadline: host.now + gossiper.settings.probeTimeout))
        gossiper.send(.ping(sequenceNumber: lastSequenceNumber), to: target, on: &host)
    }

    mutating func expirePingRequests(
        at now: Instant, with gossiper: inout Gossiper, on host: inout some NodeHost
    ) {
        for request in pingRequests where request.deadline <= now {
            if gossiper.isStalled {
                stalledNacks.append(request)
            } else {
                sendNack(request, with: &gossiper, on: &host)
            }
        }
        pingRequests.removeAll { $0.deadline <= now }
    }

    private func sendNack(
        _ request: PingRequest, with gossiper: inout Gossiper, on host: inout some NodeHost
    ) {
        let nack = SWIMMessage.nack(sequenceNumber: request.requesterSequenceNumber)
        gossiper.send(nack, to: request.requester, on: &host)
    }

    // MARK: Pauses

    mutating func sendStalledNacks(with gossiper: inout Gossiper, on host: inout some NodeHost) {
        for request in stalledNacks { sendNack(request, with: &gossiper, on: &host) }
        stalledNacks = []
    }

    mutating func sendStalledPing(with gossiper: inout Gossiper, on host: inout some NodeHost) {
        if probe?.step == .pingDue { sendPing(with: &gossiper, on: &host) }
    }

    mutating func postponeDeadlines(by gap: TimeSpan) {
        nextProbeTime = nextProbeTime + gap
        if let current = probe {
            probe?.deadline = current.deadline + gap
            if current.indirectProbeTime < .distantFuture {
                probe?.indirectProbeTime = current.indirectProbeTime + gap
            }
        }
        for index in pingRequests.indices {
            pingRequests[index].deadline = pingRequests[index].deadline + gap
        }
    }
}
