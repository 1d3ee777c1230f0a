/// A node that gossips values as `MemberlistNode` does, and detects failures as HashiCorp's
/// memberlist library does: SWIM with Lifeguard. Every packet piggybacks membership updates, and
/// values if there is room.
///
/// In each interval, the node pings the next member of its list. Without an acknowledgement, it
/// tries indirect probes and a TCP ping. If all fail, it gossips a suspicion, and the suspect is
/// declared dead unless it refutes the suspicion in time. A node whose probes often fail raises its
/// local health multiplier, which makes it slower to suspect others. A periodic push/pull, in which
/// two nodes exchange their whole member lists over TCP, repairs what gossip has missed.
///
/// This file has the state, the start, and the handling of membership updates. The rest is in
/// `SWIMNode+Timers`, `+Probes`, `+Packets` and `+Streams`.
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
    var gossip: GossipSettings
    /// This node's view of the other nodes.
    var list: MemberList
    /// The membership updates that wait to be gossiped.
    var updateQueue = UpdateQueue()
    /// The values that wait to be gossiped.
    var valueQueue: ValueQueue
    var random: RandomStream
    /// The version of claims about this node. The node raises it to refute a suspicion.
    var incarnation = 1
    /// Lifeguard's local health score: 0 is healthy, and higher scores slow down probing.
    var health = 0

    /// The number of packets sent, and their bytes.
    var traffic = (packets: 0, bytes: 0)

    // MARK: Work in progress

    /// The probe in progress. A node has at most one at a time.
    var probe: Probe?
    /// The latest sequence number of a ping, whether for this node's probe or for another node's.
    var pingCount = 0
    /// The order in which the members are probed in this round, and the position in that order.
    var order: ProbeOrder
    var nextProbeIndex = 0
    /// The indirect probes that this node is making for other nodes.
    var pingRequests: [PingRequest] = []
    /// The push/pull with a live node, until its connection has opened.
    var exchange: Exchange?
    /// The push/pull with a dead node, until its connection has opened.
    var rejoin: Exchange?

    // MARK: Deadlines

    /// The time at which the next probe is due.
    var probeTick = Instant.zero
    /// True if a probe took longer than the interval, so that the next probe starts at once.
    var hasMissedTick = false
    /// The times at which the next gossip, push/pull and rejoin are due.
    var gossipTick = Instant.zero
    var exchangeTick = Instant.zero
    var rejoinTick = Instant.distantFuture
    /// The time to which the host's timer is set: the earliest of all deadlines.
    var nextWakeUp = Instant.distantFuture

    // MARK: Stalls

    /// True while the node neither sends nor receives, although its timers keep running.
    var isStalled = false
    /// The gossip that fell due during the stall: its receivers, and the first receiver's packet.
    var stalledBatch: (peers: [NodeID], firstPacket: Piggyback)?
    /// The requests that timed out during the stall, and still need their `nack`.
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
        let number: Int
        /// The target.
        let node: NodeID
        /// The time at which the target becomes a suspect, unless it has acknowledged.
        var deadline: Instant
        /// The target's entry in the list when the probe began.
        let entry: MemberList.Entry
        var step = Step.pingDue
        /// The time at which indirect probes begin; the distant future unless `awaitingAck`.
        var timeout = Instant.distantFuture
        /// The nodes that have been asked to probe indirectly.
        var helpers: [NodeID] = []
        /// The number of replies in which a helper said that the target has not answered.
        var nackCount = 0
        /// True if the target has answered, for example the TCP ping, but the probe goes on.
        var isAcknowledged = false
        /// The attempts of the TCP ping.
        var stream = ConnectionAttempts()
    }

    /// The attempts to open a stream, as TCP retransmits its SYN: at once, and 1, 3 and 7 s later.
    struct ConnectionAttempts: Sendable {
        private static let maxRetries = 3

        /// The time of the next attempt; the distant future if none is planned.
        var next = Instant.distantFuture
        var failureCount = 0

        mutating func start(at now: Instant) { next = now }

        /// Plans a retry after 1, 2 or 4 s, or gives up.
        mutating func fail() {
            let retries = failureCount < Self.maxRetries
            next = retries ? next + .seconds(1 << Int64(failureCount)) : .distantFuture
            failureCount += 1
        }
    }

    /// An indirect probe that another node has requested.
    struct PingRequest: Sendable {
        /// The sequence number of this node's ping to the target.
        let number: Int
        /// The node that asked, and the sequence number that it expects in the reply.
        let source: NodeID
        let sourceNumber: Int
        /// The time at which `source` gets a `nack`, unless the target has acknowledged.
        var deadline: Instant
    }

    /// A push/pull whose connection has not opened yet.
    struct Exchange: Sendable {
        let peer: NodeID
        var stream = ConnectionAttempts()
    }

    /// The single host timer that wakes the node for all its deadlines.
    static let timer = unpausedTimer

    // MARK: Life cycle

    init(
        id: NodeID, nodeCount: Int, in broadcastProtocol: BroadcastProtocol,
        random: inout RandomStream
    ) {
        self.id = id
        self.nodeCount = nodeCount
        self.random = RandomStream(state: random.next())
        gossip = GossipSettings(broadcastProtocol)
        list = MemberList(nodeCount: nodeCount, settings: settings, at: .zero)
        order = ProbeOrder(nodeCount: nodeCount, key: 0)
        valueQueue = ValueQueue(retransmitLimit: gossip.retransmitLimit(nodeCount: nodeCount))
    }

    /// Starts the timers at random phases. A restarted node first does a push/pull.
    mutating func start(on host: inout some NodeHost) {
        let now = host.now
        let joinsRunningCluster = now > .zero
        settings = host.membership
        list = MemberList(nodeCount: nodeCount, settings: settings, at: now)
        beginRound(at: now)
        nextProbeIndex = random.integer(below: nodeCount)

        probeTick = now + random.span(below: settings.probeInterval)
        gossipTick = now + random.span(below: gossip.interval)
        exchangeTick = joinsRunningCluster ? now : now + random.span(below: exchangeInterval)
        if let interval = settings.rejoinInterval {
            // Draw from a copy, so that enabling rejoins does not change a run in which no node
            // dies.
            var phases = random
            rejoinTick = now + phases.span(below: interval)
        }

        // If the push/pull carries only members, the values need a request of their own.
        if joinsRunningCluster && !gossip.exchangesValues {
            for peer in random.peers(count: 1, of: id, nodeCount: nodeCount) {
                host.send(Message.Content(kind: .request, payload: .all(host.values)), to: peer)
            }
        }
        setTimer(on: &host)
    }

    mutating func change(to broadcastProtocol: BroadcastProtocol, on host: inout some NodeHost)
        -> Bool
    {
        guard broadcastProtocol.rule.probes == true else { return false }

        let previous = gossip
        gossip = GossipSettings(broadcastProtocol)
        valueQueue.retransmitLimit = gossip.retransmitLimit(nodeCount: nodeCount)
        if previous.interval != gossip.interval {
            gossipTick = host.now + random.span(below: gossip.interval)
            setTimer(on: &host)
        }
        return true
    }

    // MARK: Values

    mutating func take(_ value: ValueID, from source: NodeID?, on host: inout some NodeHost) {
        valueQueue.append(value)
    }

    var unsent: [ValueID] { valueQueue.values }

    var backlog: Int { unsent.count + list.changed.count }

    var estimatedBytes: Int {
        MemoryLayout<Self>.size + list.estimatedBytes + updateQueue.estimatedBytes
            + valueQueue.estimatedBytes
    }

    mutating func receive(
        _ values: [ValueID], _ controlMessage: ControlMessage, from source: NodeID,
        on host: inout some NodeHost
    ) {
        learnAndTake(values, from: source, on: &host)
        receive(controlMessage, from: source, on: &host)
    }

    // MARK: Updates

    /// Returns this node's claim that `node` has `status`.
    func makeUpdate(_ status: MemberStatus, of node: NodeID, _ incarnation: Int) -> MembershipUpdate
    {
        MembershipUpdate(status: status, node: node, incarnation: incarnation, source: id)
    }

    /// Applies an update, and gossips it further if it is new. An update that suspects this node or
    /// declares it dead triggers a refutation: an `alive` update with a higher incarnation.
    mutating func take(_ update: MembershipUpdate, on host: inout some NodeHost) {
        if update.node == id {
            // An `alive` with the current incarnation is only the echo of this node's own claim.
            let leastToRefute = update.status == .alive ? incarnation + 1 : incarnation
            guard update.incarnation >= leastToRefute else { return }

            incarnation = update.incarnation + 1
            adjustHealth(by: 1)
            return updateQueue.insert(makeUpdate(.alive, of: id, incarnation))
        }

        guard case .accepted(let isNew) = list.take(update, at: host.now) else { return }
        updateQueue.insert(update)
        if isNew { host.note(update.status, of: update.node) }
    }
}
