/// The part of a `SWIMNode` that keeps its member list, and spreads updates and values. The
/// `Prober` and the `PushPuller` build on it.
///
/// A packet is a `SWIMMessage`, such as a ping, with a `Piggyback`: the queued membership updates
/// and values that fit beside the message. A packet of gossip is sent only for its piggyback.
struct Gossiper: Sendable {
    struct Piggyback: Sendable {
        var updates: [MembershipUpdate] = []
        var values: [ValueID] = []

        var isEmpty: Bool { updates.isEmpty && values.isEmpty }
    }

    /// The bytes that remain in a UDP packet beside a ping.
    private static let piggybackRoom = 1_320
    /// The limit on the draws of `randomMembers`, per node of the cluster.
    private static let maxDrawsPerNode = 3

    let id: NodeID
    let nodeCount: Int
    /// The settings of the failure detector, which `start` takes from the host.
    private(set) var settings = MembershipSettings()
    private(set) var gossipSettings: GossipSettings
    /// The stream from which all parts of the node draw.
    var random: RandomStream

    private(set) var memberList: MemberList
    private(set) var incarnation = 1
    /// Lifeguard's local health score: 0 is healthy, and higher scores slow down probing.
    private(set) var healthScore = 0

    private var updateQueue = UpdateQueue()
    private var valueQueue: ValueQueue
    private(set) var nextGossipTime = Instant.zero
    private(set) var traffic = (packets: 0, bytes: 0)

    private(set) var isStalled = false
    /// The gossip that fell due during the stall: its receivers, and the first receiver's packet.
    private var stalledGossip: (peers: [NodeID], firstPacket: Piggyback)?

    init(id: NodeID, nodeCount: Int, gossipSettings: GossipSettings, random: RandomStream) {
        self.id = id
        self.nodeCount = nodeCount
        self.gossipSettings = gossipSettings
        self.random = random
        valueQueue = ValueQueue(
            retransmitLimit: gossipSettings.retransmitLimit(nodeCount: nodeCount))

        // This is a placeholder until `start`, which gets the time and the settings from the host.
        memberList = MemberList(nodeCount: nodeCount, settings: settings, at: .zero)
    }

    mutating func start(with settings: MembershipSettings, at now: Instant) {
        self.settings = settings
        memberList = MemberList(nodeCount: nodeCount, settings: settings, at: now)
    }

    mutating func adopt(_ newSettings: GossipSettings) {
        gossipSettings = newSettings
        valueQueue.retransmitLimit = gossipSettings.retransmitLimit(nodeCount: nodeCount)
    }

    /// The values that the node has yet to gossip, or to gossip again.
    var unsent: [ValueID] { valueQueue.values }

    var estimatedBytes: Int {
        memberList.estimatedBytes + updateQueue.estimatedBytes + valueQueue.estimatedBytes
    }

    mutating func enqueue(_ value: ValueID) { valueQueue.append(value) }

    // MARK: Members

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

    mutating func adjustHealthScore(by change: Int) {
        // The `Prober` multiplies the probe interval by the score plus 1.
        let worstScore = settings.maxHealthMultiplier - 1
        healthScore = min(worstScore, max(0, healthScore + change))
    }

    mutating func forgetDeadNodes(at now: Instant) {
        memberList.forget(at: now, after: settings.gossipToDeadTime)
    }

    mutating func expireSuspicions(at now: Instant, on host: inout some NodeHost) {
        for node in memberList.expiredSuspects(at: now) {
            apply(makeUpdate(.dead, of: node, memberList[node].incarnation), on: &host)
        }
    }

    /// Returns up to `count` different random peers from the member list that satisfy `isWanted`.
    /// Like memberlist, it gives up after a limited number of draws, and may miss some.
    mutating func randomMembers(
        count: Int, where isWanted: (NodeID, MemberList.Entry) -> Bool
    ) -> [NodeID] {
        var chosen: [NodeID] = []
        for _ in 0..<Self.maxDrawsPerNode * nodeCount {
            if chosen.count >= count { break }
            let node = NodeID(random.integer(below: nodeCount))
            let entry = memberList[node]
            if node != id && entry.isKnown && isWanted(node, entry) && !chosen.contains(node) {
                chosen.append(node)
            }
        }
        return chosen
    }

    // MARK: Packets

    mutating func send(
        _ message: SWIMMessage, to destination: NodeID, on host: inout some NodeHost
    ) {
        let piggyback = nextPiggyback(on: &host)
        send(message, with: piggyback, to: destination, on: &host)
    }

    /// Counts as `traffic` of the failure detector.
    mutating func send(
        _ message: SWIMMessage, with piggyback: Piggyback, to destination: NodeID,
        on host: inout some NodeHost
    ) {
        traffic.packets += 1
        traffic.bytes += message.size + piggyback.updates.size

        // In the statistics, a packet without values counts as repair.
        let kind: Message.Kind = piggyback.values.isEmpty ? .repair : .dissemination
        host.send(
            message.encoded(with: piggyback.updates), kind, carrying: piggyback.values,
            to: destination)
    }

    /// Returns the updates and values to piggyback on a packet, and counts them as sent. Updates
    /// take priority over values.
    mutating func nextPiggyback(on host: inout some NodeHost) -> Piggyback {
        let updates = updateQueue.takeForPacket(
            room: Self.piggybackRoom,
            limit: gossipSettings.retransmitLimit(nodeCount: memberList.count))

        // If each packet has its own TCP connection, it may be larger than a UDP datagram. That
        // extra room is only for values, which also get the room that the updates have left.
        let extraRoom = host.packetSize - MemberlistNode.datagramSize
        let valueRoom = extraRoom + Self.piggybackRoom - updates.size
        let values = valueQueue.takeForPacket(room: valueRoom, size: host.valueSize)
        valueQueue.removeFullyTransmitted()
        return Piggyback(updates: updates, values: values)
    }

    // MARK: Gossip

    /// Schedules the rounds of gossip at a random phase.
    mutating func scheduleGossip(from now: Instant) {
        nextGossipTime = now + random.span(below: gossipSettings.interval)
    }

    /// Gossips once, however many intervals have passed.
    mutating func gossipIfDue(at now: Instant, on host: inout some NodeHost) {
        guard nextGossipTime <= now else { return }
        while nextGossipTime <= now { nextGossipTime = nextGossipTime + gossipSettings.interval }
        if isStalled { holdBackGossip(on: &host) } else { sendGossip(on: &host) }
    }

    private var hasQueuedGossip: Bool { !updateQueue.isEmpty || !valueQueue.isEmpty }

    private mutating func sendGossip(on host: inout some NodeHost) {
        guard hasQueuedGossip else { return }
        let peers = randomGossipPeers(at: host.now)
        sendGossipPackets(to: peers[...], on: &host)
    }

    /// Chooses the receivers of a round of gossip. They may include the recently dead, which can
    /// then refute their death.
    private mutating func randomGossipPeers(at now: Instant) -> [NodeID] {
        let gossipToDeadTime = settings.gossipToDeadTime
        return randomMembers(count: gossipSettings.fanout) { _, entry in
            entry.status != .dead || now - entry.since <= gossipToDeadTime
        }
    }

    /// Returns true if some node was declared dead so recently that it may still receive gossip.
    func gossipsToDead(at now: Instant) -> Bool {
        memberList.updatedEntries.contains {
            $0.entry.status == .dead && now - $0.entry.since <= settings.gossipToDeadTime
        }
    }

    private mutating func sendGossipPackets(
        to peers: ArraySlice<NodeID>, on host: inout some NodeHost
    ) {
        for peer in peers {
            let piggyback = nextPiggyback(on: &host)
            if piggyback.isEmpty { return }
            sendGossipPacket(piggyback, to: peer, on: &host)
        }
    }

    /// Without updates, the packet is a plain batch of values, which does not count as `traffic` of
    /// the failure detector.
    private mutating func sendGossipPacket(
        _ piggyback: Piggyback, to destination: NodeID, on host: inout some NodeHost
    ) {
        if piggyback.updates.isEmpty {
            let content = Message.Content(kind: .dissemination, payload: .batch(piggyback.values))
            return host.send(content, to: destination)
        }
        send(.gossip, with: piggyback, to: destination, on: &host)
    }

    // MARK: Pauses

    mutating func stall() { isStalled = true }

    /// Runs a round of gossip up to its first send, where the stall blocks it: the peers are
    /// chosen, and the first peer's packet is built. Further rounds in this stall are skipped.
    private mutating func holdBackGossip(on host: inout some NodeHost) {
        guard stalledGossip == nil, hasQueuedGossip else { return }
        let peers = randomGossipPeers(at: host.now)
        stalledGossip = (peers: peers, firstPacket: nextPiggyback(on: &host))
    }

    /// Ends a stall, and continues the round of gossip from the send that blocked it.
    mutating func endStall(on host: inout some NodeHost) {
        isStalled = false
        guard let round = stalledGossip else { return }

        stalledGossip = nil
        if let firstPeer = round.peers.first {
            sendGossipPacket(round.firstPacket, to: firstPeer, on: &host)
        }
        sendGossipPackets(to: round.peers.dropFirst(), on: &host)
    }

    mutating func postponeDeadlines(by gap: TimeSpan) {
        nextGossipTime = nextGossipTime + gap
        memberList.postpone(by: gap)
    }
}
