/// A node that gossips values as `MemberlistNode` does, and detects failures as HashiCorp's
/// memberlist library does: SWIM with Lifeguard. Every packet piggybacks membership updates, and
/// values if there is room.
///
/// In each interval, the node pings the next member of its list. Without an acknowledgement, it
/// tries indirect probes and a TCP ping. If all fail, it gossips a suspicion, and the suspect is
/// declared dead unless it refutes the suspicion in time. A node whose probes often fail raises its
/// local health multiplier, which makes it slower to suspect others.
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
    var settings = MembershipSettings()
    var gossip: GossipSettings
    var list: MemberList
    var updateQueue = UpdateQueue()
    var values: ValueQueue
    var random: RandomStream
    var incarnation = 1
    /// Lifeguard's local health score: 0 is healthy, and higher scores slow down probing.
    var health = 0

    /// The number of packets sent, and their bytes.
    var traffic = (packets: 0, bytes: 0)

    var probe: Probe?
    var probeCount = 0
    var order: ProbeOrder
    var nextProbeIndex = 0
    var requests: [Request] = []
    var exchange: Exchange?
    /// The exchange with a dead node.
    var rejoin: Exchange?

    var probeTick = Instant.zero
    /// True if a probe took longer than the interval, so that the next probe starts at once.
    var hasMissedTick = false
    var gossipTick = Instant.zero
    var exchangeTick = Instant.zero
    var rejoinTick = Instant.distantFuture
    var nextWakeUp = Instant.distantFuture

    /// True while the node neither sends nor receives, although its timers keep running.
    var isStalled = false
    /// The batch that the node was about to send when it stalled, and its receivers.
    var stalledBatch: (peers: [NodeID], first: Piggyback)?
    var stalledNacks: [Request] = []

    /// The membership updates and values that ride on a packet.
    struct Piggyback: Sendable {
        var updates: [MembershipUpdate] = []
        var values: [ValueID] = []

        var isEmpty: Bool { updates.isEmpty && values.isEmpty }
    }

    struct Probe: Sendable {
        enum Step: Sendable {
            case starting
            case waiting
            /// The node is about to request indirect probes.
            case asking
            case watching
        }

        let number: Int
        let node: NodeID
        var deadline: Instant
        let entry: MemberList.Entry
        var step = Step.starting
        var timeout = Instant.distantFuture
        /// The nodes that have been asked to probe indirectly.
        var helpers: [NodeID] = []
        var nackCount = 0
        var isAcknowledged = false
        var stream = ConnectionAttempts()
    }

    /// The attempts to open a stream, as TCP retransmits its SYN: at once, and 1, 3 and 7 s later.
    struct ConnectionAttempts: Sendable {
        var next = Instant.distantFuture
        var count = 0

        mutating func start(at now: Instant) { next = now }

        mutating func fail() {
            next = count < 3 ? next + .seconds(1 << Int64(count)) : .distantFuture
            count += 1
        }
    }

    /// An indirect probe that another node has requested.
    struct Request: Sendable {
        let number: Int
        let source: NodeID
        let sourceNumber: Int
        var deadline: Instant
    }

    struct Exchange: Sendable {
        let peer: NodeID
        var stream = ConnectionAttempts()
    }

    /// The single host timer that wakes the node for all its deadlines.
    static let timer = unpausedTimer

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
        values = ValueQueue(retransmitLimit: gossip.retransmitLimit(nodeCount: nodeCount))
    }

    /// Starts the timers at random phases. A restarted node first does a push/pull.
    mutating func start(on host: inout some NodeHost) {
        let now = host.now
        settings = host.membership
        list = MemberList(nodeCount: nodeCount, settings: settings, at: now)
        beginRound(at: now)
        nextProbeIndex = random.integer(below: nodeCount)
        probeTick = now + random.span(below: settings.probeInterval)
        gossipTick = now + random.span(below: gossip.interval)
        exchangeTick = now > .zero ? now : now + random.span(below: exchangeInterval)
        if let interval = settings.rejoinInterval {
            // Draw from a copy, so that enabling rejoins does not change a run in which no node
            // dies.
            var phases = random
            rejoinTick = now + phases.span(below: interval)
        }
        if now > .zero && !gossip.exchangesValues {
            for peer in random.peers(count: 1, of: id, nodeCount: nodeCount) {
                host.send(Message.Content(kind: .request, payload: .all(host.values)), to: peer)
            }
        }
        sleep(on: &host)
    }

    mutating func change(to broadcastProtocol: BroadcastProtocol, on host: inout some NodeHost)
        -> Bool
    {
        guard broadcastProtocol.rule.probes == true else { return false }
        let previous = gossip
        gossip = GossipSettings(broadcastProtocol)
        values.retransmitLimit = gossip.retransmitLimit(nodeCount: nodeCount)
        if previous.interval != gossip.interval {
            gossipTick = host.now + random.span(below: gossip.interval)
            sleep(on: &host)
        }
        return true
    }

    // MARK: Values

    mutating func take(_ value: ValueID, from source: NodeID?, on host: inout some NodeHost) {
        values.append(value)
    }

    var unsent: [ValueID] { values.values }

    var backlog: Int { unsent.count + list.changed.count }

    var estimatedBytes: Int {
        MemoryLayout<Self>.size + list.estimatedBytes + updateQueue.estimatedBytes
            + values.estimatedBytes
    }

    mutating func receive(
        _ values: [ValueID], _ controlMessage: ControlMessage, from source: NodeID,
        on host: inout some NodeHost
    ) {
        learnAndTake(values, from: source, on: &host)
        receive(controlMessage, from: source, on: &host)
    }

    // MARK: Time

    mutating func sleep(on host: inout some NodeHost) {
        var next = min(probeTick, gossipTick, exchangeTick, rejoinTick, list.nextDeadline)
        if let probe {
            next = min(next, probe.timeout)
            if !isStalled { next = min(next, probe.deadline, probe.stream.next) }
        }
        if !isStalled, let exchange { next = min(next, exchange.stream.next) }
        if !isStalled, let rejoin { next = min(next, rejoin.stream.next) }
        for request in requests { next = min(next, request.deadline) }
        if next == nextWakeUp { return }
        nextWakeUp = next
        host.set(Self.timer, at: next)
    }

    /// Handles every deadline that has passed.
    mutating func fire(_ timer: Int, on host: inout some NodeHost) {
        guard timer == Self.timer else { return }
        let now = host.now
        nextWakeUp = .distantFuture
        for node in list.overdue(at: now) {
            take(makeUpdate(.dead, of: node, list[node].incarnation), on: &host)
        }
        for request in requests where request.deadline <= now {
            if isStalled { stalledNacks.append(request) } else { sendNack(request, on: &host) }
        }
        requests.removeAll { $0.deadline <= now }
        while probeTick <= now {
            probeTick = probeTick + settings.probeInterval
            if probe == nil { beginProbe(on: &host) } else { hasMissedTick = true }
        }
        if let probe, probe.timeout <= now { beginIndirectProbe(on: &host) }
        if !isStalled {
            tryStreams(on: &host)
            if let probe, probe.deadline <= now { endProbe(on: &host) }
        }
        if gossipTick <= now {
            while gossipTick <= now { gossipTick = gossipTick + gossip.interval }
            if stalledBatch == nil { sendGossip(on: &host) }
        }
        if exchangeTick <= now {
            exchangeTick = now + exchangeInterval
            beginExchange(on: &host)
        }
        if rejoinTick <= now, let interval = settings.rejoinInterval {
            rejoinTick = now + interval
            beginRejoin(on: &host)
        }
        sleep(on: &host)
    }

    // MARK: Stalls

    mutating func stall() { isStalled = true }

    /// Resumes after a pause, and sends everything that the node was about to send.
    mutating func resume(on host: inout some NodeHost) {
        guard isStalled else { return skip(to: host.now, on: &host) }
        isStalled = false
        for request in stalledNacks { sendNack(request, on: &host) }
        stalledNacks = []
        if let batch = stalledBatch {
            stalledBatch = nil
            if let first = batch.peers.first {
                send(batch.first, to: first, on: &host)
            }
            sendGossip(batch.peers.dropFirst(), on: &host)
        }
        switch probe?.step {
        case .starting: sendPing(on: &host)
        case .asking: beginIndirectProbe(on: &host)
        case .waiting, .watching, nil: break
        }
        if let probe, probe.deadline <= host.now { endProbe(on: &host) }
        sleep(on: &host)
    }

    /// Shifts the deadlines past a pause, so that the node reads its waiting packets before they
    /// expire.
    mutating func skip(to now: Instant, on host: inout some NodeHost) {
        guard nextWakeUp <= now else { return }
        let gap = now - nextWakeUp + .milliseconds(5)
        probeTick = probeTick + gap
        gossipTick = gossipTick + gap
        exchangeTick = exchangeTick + gap
        if rejoinTick < .distantFuture { rejoinTick = rejoinTick + gap }
        if let held = probe {
            probe?.deadline = held.deadline + gap
            if held.timeout < .distantFuture { probe?.timeout = held.timeout + gap }
        }
        for index in requests.indices {
            requests[index].deadline = requests[index].deadline + gap
        }
        list.postpone(by: gap)
        sleep(on: &host)
    }

    // MARK: Gossip

    /// Returns true if a node that was declared dead may still get gossip. O(changed entries).
    func gossipsToDead(at now: Instant) -> Bool {
        list.changed.contains {
            $0.entry.status == .dead && now - $0.entry.since <= gossipToDeadTime
        }
    }

    mutating func sendGossip(on host: inout some NodeHost) {
        if updateQueue.isEmpty && values.isEmpty { return }
        let (now, time) = (host.now, gossipToDeadTime)
        let peers = randomMembers(count: gossip.fanout) {
            $1.status != .dead || now - $1.since <= time
        }
        if isStalled {
            stalledBatch = (peers, nextPiggyback(on: &host))
        } else {
            sendGossip(peers[...], on: &host)
        }
    }

    mutating func sendGossip(_ peers: ArraySlice<NodeID>, on host: inout some NodeHost) {
        for peer in peers {
            let piggyback = nextPiggyback(on: &host)
            if piggyback.isEmpty { return }
            send(piggyback, to: peer, on: &host)
        }
    }

    /// Returns up to `count` random peers from the list. As in memberlist, it may find fewer if
    /// many are dead.
    mutating func randomMembers(
        count: Int, where isWanted: (NodeID, MemberList.Entry) -> Bool
    ) -> [NodeID] {
        var chosen: [NodeID] = []
        for _ in 0..<3 * nodeCount {
            if chosen.count >= count { break }
            let node = NodeID(random.integer(below: nodeCount))
            let entry = list[node]
            if node != id && entry.isKnown && isWanted(node, entry) && !chosen.contains(node) {
                chosen.append(node)
            }
        }
        return chosen
    }

    // MARK: Updates

    func makeUpdate(_ status: MemberStatus, of node: NodeID, _ incarnation: Int) -> MembershipUpdate
    {
        MembershipUpdate(status: status, node: node, incarnation: incarnation, source: id)
    }

    /// Applies an update, and gossips it further if it is new. An update that suspects this node or
    /// declares it dead triggers a refutation: an `alive` update with a higher incarnation.
    mutating func take(_ update: MembershipUpdate, on host: inout some NodeHost) {
        if update.node == id {
            guard update.incarnation >= incarnation + (update.status == .alive ? 1 : 0) else {
                return
            }
            incarnation = update.incarnation + 1
            adjustHealth(by: 1)
            return updateQueue.insert(makeUpdate(.alive, of: id, incarnation))
        }
        guard case .accepted(let isNew) = list.take(update, at: host.now) else { return }
        updateQueue.insert(update)
        if isNew { host.note(update.status, of: update.node) }
    }
}
