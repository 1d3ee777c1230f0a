/// A node that gossips values as `MemberlistNode` does, and detects failures as HashiCorp's
/// memberlist library does: by the protocol SWIM, with its extensions called Lifeguard. Every
/// packet piggybacks membership updates, and values if there is room.
///
/// In each interval, the node pings the next member of its list. Without an acknowledgement, it
/// tries indirect probes and a TCP ping. If all fail, it gossips a suspicion, and the suspect is
/// declared dead unless it refutes the suspicion in time. A node whose probes often fail raises its
/// `healthScore`, which makes it slower to suspect others.
///
/// In a push/pull, two nodes send each other their whole member lists over TCP, which repairs what
/// gossip has missed. A periodic push/pull with a live node is called an *exchange* here, and a
/// push/pull with a node that was declared dead is a *rejoin*.
///
/// There are two kinds of pause. In a normal pause, the node's timer stops too, and the node shifts
/// its deadlines when it resumes. In a *stall* (`--stall`), the timer keeps firing, as on an
/// overloaded machine. The node neither sends nor receives, and may suspect healthy nodes when it
/// resumes.
///
/// The state is in three parts: the `Gossiper`, the `Prober` and the `PushPuller`. This type hands
/// them the packets, and wakes them for their deadlines, which all share one timer of the host. A
/// deadline of `.distantFuture` means that nothing is planned.
///
/// Where the library differs from the papers, the node follows the library's source at commit
/// 1b4c746.
///
/// Das, Gupta and Motivala, "SWIM: scalable weakly-consistent infection-style process group
/// membership protocol", 2002. Dadgar, Phillips and Currey, "Lifeguard: local health awareness for
/// more accurate failure detection", 2018.
struct SWIMNode: DisseminationStrategy {
    /// Unlike other timers, this one keeps firing during a stall.
    private static let timer = timerThatRunsWhilePaused

    private(set) var gossiper: Gossiper
    private(set) var prober: Prober
    private var pushPuller = PushPuller()
    /// The time to which the host's timer is set: the earliest of all deadlines.
    private var nextWakeUp = Instant.distantFuture

    // MARK: Life cycle

    init(
        id: NodeID, nodeCount: Int, in broadcastProtocol: BroadcastProtocol,
        random: inout RandomStream
    ) {
        gossiper = Gossiper(
            id: id, nodeCount: nodeCount, gossipSettings: GossipSettings(broadcastProtocol),
            random: RandomStream(state: random.next()))
        prober = Prober(nodeCount: nodeCount)
    }

    /// Starts the timers at random phases. A node that starts later than the run, as after a
    /// restart, first does a push/pull.
    mutating func start(on host: inout some NodeHost) {
        let now = host.now
        let joinsRunningCluster = now > .zero
        gossiper.start(with: host.membership, at: now)
        prober.start(at: now, with: &gossiper)
        gossiper.scheduleGossip(from: now)
        pushPuller.start(at: now, isJoining: joinsRunningCluster, with: &gossiper)

        // If the push/pull carries only members, the values need a request of their own.
        if joinsRunningCluster && !gossipSettings.pushPullCarriesValues {
            let peers = gossiper.random.peers(
                count: 1, of: gossiper.id, nodeCount: gossiper.nodeCount)
            for peer in peers {
                host.send(Message.Content(kind: .request, payload: .all(host.values)), to: peer)
            }
        }
        setTimer(on: &host)
    }

    mutating func change(to broadcastProtocol: BroadcastProtocol, on host: inout some NodeHost)
        -> Bool
    {
        guard broadcastProtocol.rule.runsFailureDetector == true else { return false }

        let previous = gossipSettings
        gossiper.adopt(GossipSettings(broadcastProtocol))
        if previous.interval != gossipSettings.interval {
            gossiper.scheduleGossip(from: host.now)
            setTimer(on: &host)
        }
        return true
    }

    // MARK: Inspection

    var gossipSettings: GossipSettings { gossiper.gossipSettings }

    var memberList: MemberList { gossiper.memberList }

    func gossipsToDead(at now: Instant) -> Bool { gossiper.gossipsToDead(at: now) }

    var unsent: [ValueID] { gossiper.unsent }

    var backlog: Int { unsent.count + memberList.updatedEntries.count }

    var estimatedBytes: Int { MemoryLayout<Self>.size + gossiper.estimatedBytes }

    // MARK: Values and packets

    mutating func take(_ value: ValueID, from source: NodeID?, on host: inout some NodeHost) {
        gossiper.enqueue(value)
    }

    mutating func receive(
        _ values: [ValueID], _ controlMessage: ControlMessage, from source: NodeID,
        on host: inout some NodeHost
    ) {
        learnAndTake(values, from: source, on: &host)

        let nodeCount = gossiper.nodeCount
        guard let (message, updates) = SWIMMessage.decode(controlMessage, nodeCount: nodeCount)
        else { return }

        switch message {
        case .ping(let number):
            gossiper.send(.ack(sequenceNumber: number), to: source, on: &host)
        case .ack(let number):
            prober.receiveAck(to: number, with: &gossiper, on: &host)
        case .pingRequest(let number, let target):
            prober.ping(
                target, for: source, requesterSequenceNumber: number, with: &gossiper, on: &host)
        case .nack(let number):
            prober.receiveNack(to: number)
        case .gossip:
            break
        case .pushPull, .pushPullReply:
            // Here the updates are the peer's whole member list.
            if message == .pushPull { gossiper.sendState(.pushPullReply, to: source, on: &host) }
            gossiper.merge(updates, on: &host)
            return setTimer(on: &host)
        }

        // Like memberlist, apply the `alive` updates first, and each group in reverse order.
        for update in updates.reversed() where update.status == .alive {
            gossiper.apply(update, on: &host)
        }
        for update in updates.reversed() where update.status != .alive {
            gossiper.apply(update, on: &host)
        }
        setTimer(on: &host)
    }

    // MARK: Anti-entropy

    /// Returns true if the standard anti-entropy should skip this round, because the node's own
    /// exchanges, which have their own deadline, carry all values.
    func exchange(with peers: [NodeID], on host: inout some NodeHost) -> Bool {
        gossipSettings.pushPullCarriesValues
    }

    func mayExchange(with peer: NodeID) -> Bool { memberList[peer].status == .alive }

    // MARK: Deadlines

    /// Sets the host's timer to the earliest deadline. Call this after changing any deadline.
    private mutating func setTimer(on host: inout some NodeHost) {
        let earliest = min(
            min(gossiper.nextGossipTime, gossiper.memberList.nextDeadline),
            prober.nextDeadline(isStalled: gossiper.isStalled),
            pushPuller.nextDeadline(isStalled: gossiper.isStalled))

        if earliest == nextWakeUp { return }
        nextWakeUp = earliest
        host.set(Self.timer, at: earliest)
    }

    mutating func fire(_ timer: Int, on host: inout some NodeHost) {
        guard timer == Self.timer else { return }
        let now = host.now
        // The host's timer is no longer set.
        nextWakeUp = .distantFuture

        gossiper.expireSuspicions(at: now, on: &host)
        prober.expirePingRequests(at: now, with: &gossiper, on: &host)
        prober.beginProbeIfDue(at: now, with: &gossiper, on: &host)
        if let probe = prober.probe, probe.indirectProbeTime <= now {
            beginIndirectProbe(on: &host)
        }
        if !gossiper.isStalled {
            attemptDueConnections(on: &host)
            prober.expireProbeIfDue(with: &gossiper, on: &host)
        }

        gossiper.gossipIfDue(at: now, on: &host)
        if pushPuller.beginExchangeIfDue(at: now, with: &gossiper) {
            attemptDueConnections(on: &host)
        }
        if pushPuller.beginRejoinIfDue(at: now, with: &gossiper) {
            attemptDueConnections(on: &host)
        }

        setTimer(on: &host)
    }

    private mutating func beginIndirectProbe(on host: inout some NodeHost) {
        let hasBegun = prober.beginIndirectProbe(with: &gossiper, on: &host)
        if hasBegun { attemptDueConnections(on: &host) }
    }

    private mutating func attemptDueConnections(on host: inout some NodeHost) {
        prober.attemptDueConnection(on: &host)
        pushPuller.attemptDueConnections(for: gossiper, on: &host)
    }

    // MARK: Pauses

    mutating func stall() { gossiper.stall() }

    mutating func resume(on host: inout some NodeHost) {
        if gossiper.isStalled {
            endStall(on: &host)
        } else {
            postponeDeadlines(past: host.now, on: &host)
        }
    }

    private mutating func endStall(on host: inout some NodeHost) {
        prober.sendStalledNacks(with: &gossiper, on: &host)
        gossiper.endStall(on: &host)

        // The probe's deadline has not moved, so its target may be suspected at once.
        prober.sendStalledPing(with: &gossiper, on: &host)
        if prober.probe?.step == .indirectProbesDue { beginIndirectProbe(on: &host) }
        prober.expireProbeIfDue(with: &gossiper, on: &host)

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
        gossiper.postponeDeadlines(by: gap)
        prober.postponeDeadlines(by: gap)
        pushPuller.postponeDeadlines(by: gap)

        setTimer(on: &host)
    }
}
