public import Engine

/// A node for Maelstrom's broadcast test. The service does no I/O itself: it is given lines of JSON
/// and the time, and produces lines.
///
/// It runs the same `HostedNode` as the simulator, and adds the names of nodes, requests and
/// replies. An invalid request changes nothing: its sender gets an error if the line is a valid
/// `Packet` that asks for a reply; otherwise the error goes to `ServiceOutput.report(_:)`.
///
/// The caller passes each line to `receive(_:at:)`, calls `fireTimers(at:)` when `nextDeadline` has
/// come, and calls `flush()` before it waits for more input. The service goes through three stages:
///
/// 1. It waits for `init`, which creates `node`.
/// 2. It sends nothing to other nodes until it is started, usually by the next request.
/// 3. It runs: it serves requests and fires timers.
public struct BroadcastService: Sendable {
    private let settings: NodeSettings
    /// Nil before `init`.
    private var node: HostedNode?
    private var hasStarted = false
    /// The time at which a node that has found stored values starts without a request; nil for
    /// other nodes, and once it has started.
    private var startDeadline: Instant?
    /// The time at which the node tells the others that it has restarted; nil if no announcement is
    /// pending. Maelstrom sends a `topology` request only at the start of a test, so a node that
    /// gets none by this time concludes that it was restarted.
    private var restartAnnouncementTime: Instant?
    /// For each other node, the pieces received so far of its overlong lines.
    private var fragments: [NodeID: ReassemblyBuffer] = [:]
    private var host: ServiceHost

    /// Creates a node that waits for its `init` request and writes to `output`.
    public init(settings: NodeSettings, output: any ServiceOutput) {
        self.init(settings: settings, output: output, storage: nil)
    }

    /// Creates a node that waits for its `init` request and writes to `output`. Unless `storage` is
    /// nil, it stores the values of its clients there, and loads them after a restart.
    public init(
        settings: NodeSettings, output: any ServiceOutput, storage: (any ServiceStorage)?
    ) {
        self.settings = settings
        // A protocol with version vectors needs each stored value's sequence number as well.
        let valueStore = storage.map {
            ValueStore($0, needsSequenceNumbers: settings.broadcastProtocol.keepsVersionVectors)
        }
        host = ServiceHost(output: output, valueStore: valueStore)
    }

    /// The receiver of the node's lines. Lines may be buffered until `flush`.
    public var output: any ServiceOutput {
        get { host.output }
        set { host.output = newValue }
    }

    /// Writes the buffered lines.
    ///
    /// Throws if these or earlier lines could not be written, or if their values could not be
    /// synced to disk. All later lines are then dropped.
    public mutating func flush() throws {
        host.writeLines()
        if let failure = host.failure { throw failure }
    }

    /// Tells a running node that its input has ended.
    package mutating func stop(at now: Instant) {
        host.now = now
        node?.stop(on: &host)
    }

    // MARK: Time

    /// The time at which `fireTimers` must be called; nil if no timer is set.
    public var nextDeadline: Instant? {
        // `startDeadline` is set only before the start, when the node has no timers yet.
        let startOrTimer = startDeadline ?? host.deadlines.earliest
        guard let restartAnnouncementTime else { return startOrTimer }
        guard let startOrTimer else { return restartAnnouncementTime }
        return min(restartAnnouncementTime, startOrTimer)
    }

    /// Fires the timers that are due at `now`, the earliest deadline first. `now` must not decrease
    /// from call to call.
    public mutating func fireTimers(at now: Instant) {
        if let startDeadline, startDeadline <= now { advanceAndStartIfNeeded(to: now) }

        if let deadline = restartAnnouncementTime, deadline <= now {
            restartAnnouncementTime = nil
            advanceAndStartIfNeeded(to: now)
            node?.announceRestart(on: &host)
        }

        // The node's own timers. The loop reads `host.deadlines` directly: this method runs for
        // every batch of input, and a call of `nextDeadline` would copy the whole service.
        while let deadline = host.deadlines.earliest, deadline <= now,
            let timer = host.deadlines.firstIndex(of: deadline)
        {
            host.deadlines[timer] = nil
            advanceAndStartIfNeeded(to: now)
            node?.fire(timer, on: &host)
        }
    }

    /// Sets the node's clock to `now`, and starts the node unless it is running already.
    ///
    /// The node starts at the first request after `init`, and not at `init` itself. Maelstrom
    /// launches all nodes at the same time, and stops reading from a node that sends to a peer too
    /// early. Requests arrive only when all nodes are up.
    ///
    /// A node with stored values also starts at `startDeadline`, without a request. It may hold the
    /// only copy of those values, and a request may never come.
    private mutating func advanceAndStartIfNeeded(to now: Instant) {
        host.now = now
        if hasStarted { return }

        hasStarted = true
        startDeadline = nil
        node?.start(on: &host)
    }

    // MARK: Requests

    // In these methods, `client` is nil if no reply is due, as for a request without a `msg_id`.

    /// Gives the node a value from `client`. The node sends the reply.
    private mutating func broadcast(_ value: ValueID, for client: Packet.Sender?, at now: Instant) {
        advanceAndStartIfNeeded(to: now)
        node?.broadcast(value, host.register(client), on: &host)
    }

    private mutating func read(for client: Packet.Sender?, at now: Instant) {
        advanceAndStartIfNeeded(to: now)
        if client == nil { host.output.report("read skipped: it needs a msg_id to get a reply") }
        host.answer(host.register(client))
    }

    private mutating func deliver(_ message: Message.Content, from source: NodeID, at now: Instant)
    {
        advanceAndStartIfNeeded(to: now)
        node?.receive(message, from: source, on: &host)
    }
}

// MARK: Initialization

extension BroadcastService {
    /// The time after `init` at which a restarted node acts without being asked: it spreads its
    /// stored values, and announces its restart. Simulated nodes wait just as long.
    private static let dormancy = TimeSpan.seconds(2)

    private mutating func initialize(
        _ name: String, among names: [String], at now: Instant
    ) throws(RequestError) {
        if let identity = host.identity {
            throw .malformed(
                "init: the node is already \(identity.name); init must be sent only once")
        }
        guard let nodeNames = NodeNames(names) else {
            throw .malformed("init: node_ids must not name a node twice")
        }
        guard let id = nodeNames.number(of: name) else {
            let summary = JSONValue.string(name).summary
            throw .malformed("init: node_id must be one of node_ids, and \(summary) is not")
        }

        // These two steps may fail too, so the node is created only after them.
        let neighbors = try settings.firstNeighbors(of: id, among: nodeNames)
        try loadStoredValues(of: name)

        host.neighbors = neighbors[...]
        // Probes for failed nodes are switched off: they need TCP streams, which Maelstrom lacks.
        node = HostedNode(
            id: id, nodeCount: nodeNames.count, protocol: settings.broadcastProtocol.withoutProbes,
            random: RandomStream(seed: settings.seed, purpose: .node, index: id.index))
        host.identity = NodeIdentity(name: name, names: nodeNames)

        if !host.storedValues.isEmpty { startDeadline = now + Self.dormancy }
        // The node cannot tell yet whether this is a restart. At the start of a test, a `topology`
        // request follows, and cancels the announcement.
        if settings.broadcastProtocol.announcesRestarts {
            restartAnnouncementTime = now + Self.dormancy
        }
    }

    /// Reads the values that the node stored before a restart, if it has a `ValueStore`.
    private mutating func loadStoredValues(of name: String) throws(RequestError) {
        do throws(ValueStore.Failure) {
            if let warning = try host.valueStore?.open(for: name, &host.interner) {
                host.output.report(warning)
            }
        } catch {
            host.output.report("not started: \(error)")
            throw RequestError(code: .temporarilyUnavailable, text: "init: \(error)")
        }
    }
}

// MARK: Lines of input

/// A line takes one of two paths, which have the same result:
///
/// - The fast path reads the usual broadcasts, reads and gossip into a `FastPathRequest`.
/// - The general path parses any line into a `Packet`, and its body into a `Request`. It also
///   handles `init`, `topology`, fragments and all errors.
extension BroadcastService {
    /// Handles one line, given without its line break. `now` must not decrease from call to call.
    public mutating func receive(_ line: ArraySlice<UInt8>, at now: Instant) {
        if let request = FastPathRequest(parsing: line),
            serveIfPossible(request, lineLength: line.count, at: now)
        {
            return
        }
        receiveOnGeneralPath(line, at: now)
    }

    // MARK: The fast path

    /// Carries out a request that was read without building JSON values.
    ///
    /// Returns false, and changes nothing, if the request needs the general path.
    private mutating func serveIfPossible(
        _ request: FastPathRequest, lineLength: Int, at now: Instant
    ) -> Bool {
        // The general path reports a missing `init`, and checks the values of a very long line.
        guard let identity = host.identity, lineLength <= identity.valueSizeLimit else {
            return false
        }

        switch request.content {
        case .broadcast(let integer):
            let value = host.interner.number(of: integer)
            broadcast(value, for: request.sender, at: now)
        case .read:
            read(for: request.sender, at: now)
        case .gossip(let integers, let isRepair):
            // Gossip from outside the cluster needs the general path.
            guard let source = identity.names.number(of: request.source) else { return false }
            let values = integers.map { host.interner.number(of: $0) }
            let message = Message.Content(
                kind: isRepair ? .repair : .dissemination, payload: .batch(values))
            deliver(message, from: source, at: now)
            host.reply(.gossipOK, to: request.sender, after: identity.lineStart)
        }
        return true
    }

    // MARK: The general path

    mutating func receiveOnGeneralPath(_ line: ArraySlice<UInt8>, at now: Instant) {
        let packet: Packet
        do throws(PacketError) {
            packet = try Packet(parsing: line)
        } catch {
            return host.output.report("line skipped: \(error)")
        }
        // The node waits for no replies, so it ignores them.
        if packet.isReply { return }

        do throws(RequestError) {
            // Only nodes of the cluster may send fragments. For any other sender, `serve` reports
            // an unknown request.
            if packet.body["type"] == Fragment.type,
                let source = host.identity?.names.number(of: packet.source)
            {
                return try reassemble(Fragment(body: packet.body), from: source, at: now)
            }

            let reply = try serve(packet, lineLength: line.count, at: now)
            if let reply { host.reply(reply, to: packet) }
        } catch {
            refuse(packet, with: error)
        }
    }

    private mutating func refuse(_ packet: Packet, with error: RequestError) {
        if packet.messageID == nil {
            let source = JSONValue.string(packet.source).summary
            host.output.report("request from \(source) skipped: \(error)")
        } else {
            host.reply(.error(error), to: packet)
        }
    }

    /// Carries out the request in `packet`, whose line has `lineLength` bytes. If it throws,
    /// nothing has changed.
    ///
    /// Returns the reply, without sending it. It is nil for a broadcast or a read, because
    /// `broadcast` and `read` see to their own replies.
    private mutating func serve(
        _ packet: Packet, lineLength: Int, at now: Instant
    ) throws(RequestError) -> Reply? {
        let request = try Request(body: packet.body)
        switch request {
        case .initialize(let name, let names):
            try initialize(name, among: names, at: now)
            return .initializeOK
        case .topology(let lists):
            let identity = try admit(request, lineLength: lineLength)
            let neighbors = try identity.neighbors(in: lists)
            // A topology in the node's own settings overrides Maelstrom's suggestion.
            let hasOwnTopology = settings.clusterTopology != nil
            if !hasOwnTopology { host.neighbors = neighbors[...] }
            // This request comes only at the start of a test, so there is no restart to announce.
            restartAnnouncementTime = nil
            advanceAndStartIfNeeded(to: now)
            return .topologyOK
        case .broadcast(let json):
            try admit(request, lineLength: lineLength)
            let value = host.interner.number(of: json)
            broadcast(value, for: packet.sender, at: now)
            return nil
        case .read:
            try admit(request, lineLength: lineLength)
            read(for: packet.sender, at: now)
            return nil
        case .gossip(let gossip):
            try admit(request, lineLength: lineLength)
            deliverGossip(gossip, from: packet.source, at: now)
            return .gossipOK
        }
    }

    /// Throws unless the node is initialized, and the values of `request` are short enough to be
    /// passed on in a line of gossip. Returns the node's name and cluster.
    @discardableResult
    private mutating func admit(_ request: Request, lineLength: Int) throws(RequestError)
        -> NodeIdentity
    {
        guard let identity = host.identity else {
            throw RequestError(
                code: .temporarilyUnavailable,
                text: "the node is not initialized yet: send init first, then try again")
        }

        // No value is longer than the line that it came in, so only long lines need the check.
        if lineLength > identity.valueSizeLimit {
            try request.checkValues(sizeLimit: identity.valueSizeLimit)
        }
        return identity
    }

    // MARK: Messages from other nodes

    private mutating func reassemble(
        _ fragment: Fragment, from source: NodeID, at now: Instant
    ) throws(RequestError) {
        guard let line = fragments[source, default: ReassemblyBuffer()].add(fragment) else {
            return
        }

        let packet: Packet
        do throws(PacketError) {
            packet = try Packet(parsing: line[...])
        } catch {
            throw .malformed("fragment: the whole line is \(error)")
        }
        // Gossip that arrives in fragments is not acknowledged, so the reply is discarded.
        _ = try serve(packet, lineLength: line.count, at: now)
    }

    /// If the sender is not a node of the cluster, its values are treated as a client's broadcasts.
    /// Such a sender gets no values in return, even if it asks for them.
    private mutating func deliverGossip(_ gossip: Gossip, from source: String, at now: Instant) {
        let message = gossip.message(&host.interner)
        guard let sourceID = host.identity?.names.number(of: source) else {
            let name = JSONValue.string(source).summary
            host.output.report(
                "gossip from \(name), which is not one of node_ids, "
                    + "treated as a client's broadcast")
            for value in message.values { broadcast(value, for: nil, at: now) }
            return
        }
        deliver(message, from: sourceID, at: now)
    }
}

extension [Instant?] {
    fileprivate var earliest: Instant? { lazy.compactMap { $0 }.min() }
}
