/// A node that gossips values as `MemberlistNode` does, and detects failures as HashiCorp's
/// memberlist library does: by the protocol SWIM, with its extensions called Lifeguard. Every
/// packet piggybacks membership updates, and values if there is room. The node reaches the clock
/// and the network through its `host`.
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
/// This file has the state, the start, and the handling of membership updates. The rest is in
/// `SWIMNode+Timers`, `+Pauses`, `+Probes`, `+Packets`, `+Streams` and `+AntiEntropy`.
///
/// Where the library differs from the papers, the node follows the library's source at commit
/// 1b4c746.
///
/// Das, Gupta and Motivala, "SWIM: scalable weakly-consistent infection-style process group
/// membership protocol", 2002. Dadgar, Phillips and Currey, "Lifeguard: local health awareness for
/// more accurate failure detection", 2018.
struct SWIMNode: DisseminationStrategy {
    let id: NodeID
    let nodeCount: Int
    /// The settings of the failure detector, which `start` takes from the host.
    var settings = MembershipSettings()
    /// The settings of the gossip and of the push/pull.
    var gossipSettings: GossipSettings
    /// This node's view of the other nodes.
    var memberList: MemberList
    /// The membership updates that wait to be gossiped.
    var updateQueue = UpdateQueue()
    /// The values that wait to be gossiped.
    var valueQueue: ValueQueue
    var random: RandomStream
    /// The version of claims about this node. The node raises it to refute a suspicion.
    var incarnation = 1
    /// Lifeguard's local health score: 0 is healthy, and higher scores slow down probing.
    var healthScore = 0

    /// The number of packets sent, and their bytes.
    var traffic = (packets: 0, bytes: 0)

    // MARK: Work in progress

    /// The probe in progress. A node has at most one at a time.
    var probe: Probe?
    /// The latest sequence number of a ping, whether for this node's probe or for another node's.
    var lastSequenceNumber = 0
    /// The order in which the members are probed in this round, which is one pass over all members.
    var probeOrder: ProbeOrder
    /// The position in `probeOrder` of the next member to probe.
    var nextProbeIndex = 0
    /// The indirect probes that this node is making for other nodes.
    var pingRequests: [PingRequest] = []
    /// The push/pull with a live node, until its connection has opened.
    var pendingExchange: PendingPushPull?
    /// The push/pull with a dead node, until its connection has opened.
    var pendingRejoin: PendingPushPull?

    // MARK: Deadlines

    /// The time at which the next probe is due.
    var nextProbeTime = Instant.zero
    /// True if the next probe fell due during the current probe, and so starts when that ends.
    var isNextProbeOverdue = false
    /// The times at which the next gossip, exchange and rejoin are due.
    var nextGossipTime = Instant.zero
    var nextExchangeTime = Instant.zero
    var nextRejoinTime = Instant.distantFuture
    /// The time to which the host's timer is set: the earliest of all deadlines.
    var nextWakeUp = Instant.distantFuture

    // MARK: Stalls

    /// True during a *stall*: a pause in which the node neither sends nor receives, although its
    /// timers keep running.
    var isStalled = false
    /// The gossip that fell due during the stall: its receivers, and the first receiver's packet.
    var stalledGossip: (peers: [NodeID], firstPacket: Piggyback)?
    /// The `pingRequests` that timed out during the stall. Their requesters still need a `nack`,
    /// the reply that the target has not answered.
    var stalledNacks: [PingRequest] = []

    // MARK: Types

    /// The membership updates and values that ride on a packet.
    struct Piggyback: Sendable {
        var updates: [MembershipUpdate] = []
        var values: [ValueID] = []

        var isEmpty: Bool { updates.isEmpty && values.isEmpty }
    }

    /// A test of whether one member is alive. `SWIMNode+Probes` shows its time line.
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
        /// The nodes that have been asked to probe indirectly.
        var helpers: [NodeID] = []
        /// The number of replies in which a helper said that the target has not answered.
        var nackCount = 0
        /// True if the target has answered in a way that does not end the probe at once, such as by
        /// accepting the TCP connection. The probe then ends later, as a success.
        var isAcknowledged = false
        /// The attempts of the TCP ping.
        var connectionAttempts = ConnectionAttempts()
    }

    /// The attempts to open a connection. As in TCP, they come at once, and 1, 3 and 7 s later.
    struct ConnectionAttempts: Sendable {
        private static let maxRetries = 3

        /// The time of the next attempt; the distant future if none is planned.
        var nextAttemptTime = Instant.distantFuture
        var failureCount = 0

        mutating func start(at now: Instant) { nextAttemptTime = now }

        /// Plans a retry after 1, 2 or 4 s, or gives up.
        mutating func recordFailure() {
            if failureCount < Self.maxRetries {
                nextAttemptTime = nextAttemptTime + .seconds(1 << Int64(failureCount))
            } else {
                nextAttemptTime = .distantFuture
            }
            failureCount += 1
        }
    }

    /// An indirect probe that another node has requested.
    struct PingRequest: Sendable {
        /// The sequence number of this node's ping to the target.
        let sequenceNumber: Int
        let requester: NodeID
        /// The sequence number that the requester expects in the reply.
        let requesterSequenceNumber: Int
        /// The time at which the requester gets a `nack`, unless the target has acknowledged.
        var deadline: Instant
    }

    /// A push/pull whose connection has not opened yet.
    struct PendingPushPull: Sendable {
        let peer: NodeID
        var connectionAttempts = ConnectionAttempts()
    }

    /// The single host timer that wakes the node for all its deadlines. Unlike other timers, it
    /// keeps firing during a stall.
    static let timer = timerThatRunsWhilePaused

    // MARK: Life cycle

    init(
        id: NodeID, nodeCount: Int, in broadcastProtocol: BroadcastProtocol,
        random: inout RandomStream
    ) {
        self.id = id
        self.nodeCount = nodeCount
        self.random = RandomStream(state: random.next())
        gossipSettings = GossipSettings(broadcastProtocol)
        valueQueue = ValueQueue(
            retransmitLimit: gossipSettings.retransmitLimit(nodeCount: nodeCount))

        // These are placeholders until `start`, which gets the time and the settings from the host.
        memberList = MemberList(nodeCount: nodeCount, settings: settings, at: .zero)
        probeOrder = ProbeOrder(nodeCount: nodeCount, key: 0)
    }

    /// Starts the timers at random phases. A node that starts later than the run, as after a
    /// restart, first does a push/pull.
    mutating func start(on host: inout some NodeHost) {
        let now = host.now
        let joinsRunningCluster = now > .zero
        settings = host.membership
        memberList = MemberList(nodeCount: nodeCount, settings: settings, at: now)
        beginProbeRound(at: now)
        nextProbeIndex = random.integer(below: nodeCount)

        nextProbeTime = now + random.span(below: settings.probeInterval)
        nextGossipTime = now + random.span(below: gossipSettings.interval)
        nextExchangeTime = joinsRunningCluster ? now : now + random.span(below: exchangeInterval)
        if let interval = settings.rejoinInterval {
            // Draw from a copy of the generator. Otherwise merely enabling rejoins would shift all
            // later random numbers, and so change even a run in which no node dies.
            var copy = random
            nextRejoinTime = now + copy.span(below: interval)
        }

        // If the push/pull carries only members, the values need a request of their own.
        if joinsRunningCluster && !gossipSettings.pushPullCarriesValues {
            for peer in random.peers(count: 1, of: id, nodeCount: nodeCount) {
                host.send(Message.Content(kind: .request, payload: .all(host.values)), to: peer)
            }
        }
        setTimer(on: &host)
    }

    /// Adopts new gossip settings. Returns false if the new protocol needs another kind of node.
    mutating func change(to broadcastProtocol: BroadcastProtocol, on host: inout some NodeHost)
        -> Bool
    {
        guard broadcastProtocol.rule.runsFailureDetector == true else { return false }

        let previous = gossipSettings
        gossipSettings = GossipSettings(broadcastProtocol)
        valueQueue.retransmitLimit = gossipSettings.retransmitLimit(nodeCount: nodeCount)
        if previous.interval != gossipSettings.interval {
            nextGossipTime = host.now + random.span(below: gossipSettings.interval)
            setTimer(on: &host)
        }
        return true
    }

    // MARK: Values

    /// Queues a value that the node has just learned.
    mutating func take(_ value: ValueID, from source: NodeID?, on host: inout some NodeHost) {
        valueQueue.append(value)
    }

    /// The values that the node has yet to gossip, or to gossip again.
    var unsent: [ValueID] { valueQueue.values }

    /// The length of the lists that the node searches for each message, by which a run estimates
    /// its work.
    var backlog: Int { unsent.count + memberList.updatedEntries.count }

    var estimatedBytes: Int {
        MemoryLayout<Self>.size + memberList.estimatedBytes + updateQueue.estimatedBytes
            + valueQueue.estimatedBytes
    }

    /// Handles a packet: first its values, then its SWIM message and membership updates.
    mutating func receive(
        _ values: [ValueID], _ controlMessage: ControlMessage, from source: NodeID,
        on host: inout some NodeHost
    ) {
        learnAndTake(values, from: source, on: &host)
        receivePacket(controlMessage, from: source, on: &host)
    }

    // MARK: Updates

    /// Returns this node's claim that `node` has `status`.
    func makeUpdate(_ status: MemberStatus, of node: NodeID, _ incarnation: Int) -> MembershipUpdate
    {
        MembershipUpdate(status: status, node: node, incarnation: incarnation, source: id)
    }

    /// Applies an update to the member list, and gossips it further unless it is stale.
    mutating func apply(_ update: MembershipUpdate, on host: inout some NodeHost) {
        if update.node == id { return refuteIfNeeded(update) }

        guard case .accepted(let hasStatusChanged) = memberList.apply(update, at: host.now) else {
            return
        }
        updateQueue.insert(update)
        if hasStatusChanged { host.note(update.status, of: update.node) }
    }

    /// Answers a claim about this node with an `alive` update that has a higher incarnation. Stale
    /// claims need no answer, and neither does the echo of this node's own `alive`. An `alive` with
    /// a higher incarnation is from before a restart, and the node must overtake that number.
    private mutating func refuteIfNeeded(_ update: MembershipUpdate) {
        let isStale = update.incarnation < incarnation
        let isOwnEcho = update.status == .alive && update.incarnation == incarnation
        if isStale || isOwnEcho { return }

        incarnation = update.incarnation + 1
        // In Lifeguard, having to refute a claim counts as a sign that this node is unhealthy.
        adjustHealthScore(by: 1)
        updateQueue.insert(makeUpdate(.alive, of: id, incarnation))
    }
}
