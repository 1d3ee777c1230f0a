/// A node of libp2p's GossipSub 1.2, with one topic and without scoring.
///
/// The node pushes each value to its `Mesh`, a few of its neighbours. At each heartbeat it gossips
/// about recent values to some of the others (IHAVE), which request those that they lack (IWANT).
/// On receiving a large value, it asks its mesh not to send further copies (IDONTWANT).
///
///     take ──▶ `validations` ──▶ forward ──▶ `cache`, which feeds IHAVE and answers IWANT
///
/// Validation is the time for which the node checks a value from a peer; a client's value skips it.
/// A refusal is an IDONTWANT that the node has received. Refusals and cached values are stamped
/// with `heartbeatCount`, and expire a few heartbeats later.
///
/// Vyzovitis et al., "GossipSub: Attack-Resilient Message Propagation in the Filecoin and ETH2.0
/// Networks", 2020. Where the specification leaves a choice, it follows go-libp2p-pubsub 0.13.1.
struct GossipSubNode: DisseminationStrategy {
    /// The verbs of messages. A value that is pushed to the mesh has none.
    enum Verb {
        /// Asks the receiver to add the sender to its mesh.
        static let graft = MessageVerb("GRAFT", .control)
        /// Ends a link of the mesh. Its number is the back-off in milliseconds.
        static let prune = MessageVerb("PRUNE", .control)
        static let ihave = MessageVerb("IHAVE", .control)
        static let iwant = MessageVerb("IWANT", .control)
        static let idontwant = MessageVerb("IDONTWANT", .control)
        /// Carries the values that an IWANT has named.
        static let reply = MessageVerb("reply", .repair)

        static let all = [graft, prune, ihave, iwant, idontwant, reply]
    }

    /// A value that the node has received, and may not forward yet.
    private struct Validation: Sendable {
        let value: ValueID
        let source: NodeID
        let end: Instant
    }

    /// A peer's IDONTWANT, with the `heartbeatCount` at its arrival.
    private struct Refusal: Sendable {
        let value: ValueID
        let peer: NodeID
        let heartbeat: Int
    }

    private static let heartbeatTimer = firstStrategyTimer
    private static let validationTimer = firstStrategyTimer + 1
    /// The heartbeats for which an IDONTWANT holds.
    private static let refusalLifetime = 3

    /// The schedule of the heartbeats; nil before the start.
    private var ticker: Ticker?
    private var heartbeatCount = 0
    /// The latest forwarded values, each with the `heartbeatCount` at that time, oldest first.
    private var cache: [(value: ValueID, heartbeat: Int)] = []
    /// The values under validation, and the refusals, oldest first.
    private var validations: [Validation] = []
    private var refusals: [Refusal] = []
    private(set) var mesh: Mesh
    private var random: RandomStream
    private var parameters: GossipSubParameters
    private let id: NodeID

    init(
        id: NodeID, nodeCount: Int, in broadcastProtocol: BroadcastProtocol,
        random: inout RandomStream
    ) {
        self.id = id
        parameters = GossipSubParameters(broadcastProtocol.rule)
        self.random = RandomStream(state: random.next())
        mesh = Mesh(of: id)
    }

    var isSilent: Bool { parameters.isSilent(id) }

    var unsent: [ValueID] { validations.map(\.value) }

    var maySendLater: Bool { !validations.isEmpty || hasGossip }

    func plannedSends(awaiting _: AwaitedEvent) -> [PlannedSend] {
        var gossip = PlannedSend(gossipedValues, awaiting: AwaitedEvent(noun: "the next heartbeat"))
        gossip.skippedPeers = peersSkippedByGossip
        return [PlannedSend(unsent, awaiting: .validation), gossip]
    }

    var backlog: Int { cache.count + refusals.count + validations.count + mesh.listedCount }

    var estimatedBytes: Int {
        MemoryLayout<Self>.size + mesh.estimatedBytes + cache.bufferBytes + validations.bufferBytes
            + refusals.bufferBytes
    }

    func report(neighbors: ArraySlice<NodeID>) -> NodeReport {
        let peers = mesh.peers.sorted()
        let fields = [
            ProtocolField("validating", .values(unsent)),
            ProtocolField("gossips", .values(gossipedValues)),
            ProtocolField("back-off", .nodes(mesh.backedOffPeers.sorted())),
        ]
        return NodeReport(fields: fields, links: peers)
    }

    mutating func start(on host: inout some NodeHost) { scheduleHeartbeats(on: &host) }

    /// Starts the series of heartbeats, in place of any earlier series.
    private mutating func scheduleHeartbeats(on host: inout some NodeHost) {
        ticker = Ticker(
            every: parameters.heartbeatInterval, clock: .periodic, start: host.now, random: &random)
        host.set(Self.heartbeatTimer, at: ticker?.deadline)
    }

    /// The node keeps its mesh, which the next heartbeat brings within the new bounds.
    mutating func change(
        to broadcastProtocol: BroadcastProtocol, on host: inout some NodeHost
    ) -> Bool {
        guard broadcastProtocol.strategyType is Self.Type else { return false }
        parameters = GossipSubParameters(broadcastProtocol.rule)
        mesh.boundsHaveChanged()
        if ticker?.interval != parameters.heartbeatInterval { scheduleHeartbeats(on: &host) }
        return true
    }

    // MARK: Values

    mutating func take(_ value: ValueID, from source: NodeID?, on host: inout some NodeHost) {
        guard let source else { return forward(value, from: nil, on: &host) }

        // Ask the mesh for no further copies of a large value, without waiting for its validation.
        if let threshold = parameters.idontwantThreshold, host.valueSize >= threshold {
            let idontwant = Message.Content(Verb.idontwant, naming: [value])
            for peer in mesh.peers { host.send(idontwant, to: peer) }
        }

        if parameters.validationTime == .zero { return forward(value, from: source, on: &host) }

        // The timer is set for the oldest validation only.
        let end = host.now + parameters.validationTime
        if validations.isEmpty { host.set(Self.validationTimer, at: end) }
        validations.append(Validation(value: value, source: source, end: end))
    }

    /// Pushes a valid value to the mesh, in random order. An IDONTWANT that arrives later does not
    /// stop a copy, even if the copy is still queued for upload.
    private mutating func forward(
        _ value: ValueID, from source: NodeID?, on host: inout some NodeHost
    ) {
        let isFromClient = source == nil
        if !isFromClient && isSilent { return }
        cache.append((value, heartbeatCount))

        // Heartbeats keep the mesh up to date, but a value may come before the first heartbeat, or
        // just after connections have changed.
        if mesh.needsConnectionUpdate(on: &host) { maintainMesh(on: &host) }
        var receivers = mesh.peers
        receivers.removeAll { $0 == source || isRefused(value, by: $0) }
        random.shuffle(&receivers)

        // Flood publishing: a client's value also goes to neighbours outside the mesh, as long as
        // all copies together fit into the budget of bytes.
        if isFromClient, parameters.floodPublishBytes > 0 {
            var others = mesh.connectedNonMeshNeighbors()
            random.shuffle(&others)
            let copyCount = parameters.floodPublishBytes / max(1, host.valueSize)
            receivers += others.prefix(max(0, copyCount - receivers.count))
        }

        for peer in receivers { host.send(.disseminating(value), to: peer) }
    }

    private func isRefused(_ value: ValueID, by peer: NodeID) -> Bool {
        refusals.contains { $0.value == value && $0.peer == peer }
    }

    // MARK: Messages

    mutating func receive(
        _ values: [ValueID], _ controlMessage: ControlMessage, from source: NodeID,
        on host: inout some NodeHost
    ) {
        learnAndTake(values, from: source, on: &host)

        let named = controlMessage.namedValues
        switch controlMessage.verb {
        case Verb.idontwant.name:
            for value in named {
                // Store a refusal only if the push that it should prevent is still to come.
                let isInTime = !host.holds(value) || validations.contains { $0.value == value }
                guard isInTime else { continue }
                refusals.append(Refusal(value: value, peer: source, heartbeat: heartbeatCount))
            }

        case Verb.ihave.name:
            var wanted: [ValueID] = []
            for value in named where !host.holds(value) { wanted.append(value) }
            if !wanted.isEmpty {
                host.send(Message.Content(Verb.iwant, naming: wanted), to: source)
            }

        case Verb.iwant.name:
            let found = cache.map(\.value).filter {
                named.contains($0) && !isRefused($0, by: source)
            }
            if !found.isEmpty {
                host.send(Message.Content(Verb.reply, payload: .batch(found)), to: source)
            }

        case Verb.graft.name:
            // The sender may be a lost mesh peer that has reconnected since the latest update.
            if mesh.suspendedPeers.contains(source) { maintainMesh(on: &host) }
            mesh.handleGraft(from: source, parameters, on: &host)

        case Verb.prune.name:
            // Clamp the peer's number, so that the conversion to a time cannot overflow.
            let milliseconds = Int32(clamping: controlMessage.numbers.first ?? 0)
            mesh.handlePrune(
                from: source, backoffEnd: host.now + .milliseconds(Int64(milliseconds)))

        default: break
        }
    }

    // MARK: Timers

    mutating func fire(_ timer: Int, on host: inout some NodeHost) {
        if timer == Self.heartbeatTimer { return runHeartbeat(on: &host) }
        if timer == Self.validationTimer { forwardValidatedValues(on: &host) }
    }

    private mutating func forwardValidatedValues(on host: inout some NodeHost) {
        while let next = validations.first, next.end <= host.now {
            validations.removeFirst()
            forward(next.value, from: next.source, on: &host)
        }

        if let next = validations.first {
            host.set(Self.validationTimer, at: next.end)
        } else {
            // Free the storage of the empty array.
            validations = []
        }
    }

    private mutating func runHeartbeat(on host: inout some NodeHost) {
        maintainMesh(on: &host)

        if hasGossip {
            let candidates = mesh.connectedNonMeshNeighbors()
            let count = gossipPeerCount(among: candidates.count)
            gossip(to: random.peers(count: count, of: id, among: candidates[...]), on: &host)
        }

        heartbeatCount += 1
        Self.expire(&cache, upTo: heartbeatCount - parameters.heartbeatsInCache) { $0.heartbeat }
        Self.expire(&refusals, upTo: heartbeatCount - Self.refusalLifetime) { $0.heartbeat }

        ticker?.advance(past: host.now, random: &random)
        host.set(Self.heartbeatTimer, at: ticker?.deadline)
    }

    /// Removes the entries whose stamp is `lastExpired` or less. The rest go into a new array, so
    /// an emptied list has no storage that each idle heartbeat would have to fetch from memory.
    @inline(__always)
    private static func expire<Entry>(
        _ entries: inout [Entry], upTo lastExpired: Int, by stamp: (Entry) -> Int
    ) {
        guard let oldest = entries.first, stamp(oldest) <= lastExpired else { return }
        entries = entries.filter { stamp($0) > lastExpired }
    }

    private mutating func maintainMesh(on host: inout some NodeHost) {
        if mesh.needsConnectionUpdate(on: &host) {
            // A peer that returns to the mesh has missed the pushes while it was disconnected. The
            // regular gossip skips the mesh, so announce the recent values to that peer now. Its
            // refusals no longer count, because it may have lost those values in a crash.
            let returned = mesh.updateConnections(on: &host)
            refusals.removeAll { returned.contains($0.peer) }
            gossip(to: returned, on: &host)
        }
        mesh.maintain(parameters, &random, on: &host)
    }

    // MARK: Gossip

    private func gossipPeerCount(among candidateCount: Int) -> Int {
        max(parameters.minGossipPeerCount, Int(parameters.gossipFactor * Double(candidateCount)))
    }

    /// The peers that a heartbeat's gossip cannot go to: the mesh or, if the settings make it pick
    /// nobody, the other connected neighbours too.
    private var peersSkippedByGossip: [NodeID] {
        let picksNobody =
            parameters.minGossipPeerCount <= 0
            && gossipPeerCount(among: mesh.connectedNonMeshNeighbors().count) <= 0
        return picksNobody ? mesh.peers + mesh.connectedNonMeshNeighbors() : mesh.peers
    }

    private func isGossiped(_ entry: (value: ValueID, heartbeat: Int)) -> Bool {
        entry.heartbeat > heartbeatCount - parameters.heartbeatsToGossip
    }

    /// True if there is a value to announce. The newest entry of the cache decides that.
    private var hasGossip: Bool {
        guard let newest = cache.last else { return false }
        return isGossiped(newest)
    }

    private var gossipedValues: [ValueID] { cache.filter(isGossiped).map(\.value) }

    private func gossip(to peers: [NodeID], on host: inout some NodeHost) {
        guard !peers.isEmpty else { return }
        let values = gossipedValues
        guard !values.isEmpty else { return }

        let announcement = Message.Content(Verb.ihave, naming: values)
        for peer in peers { host.send(announcement, to: peer) }
    }
}
