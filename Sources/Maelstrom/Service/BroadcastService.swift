public import Engine

/// A node of Maelstrom's broadcast workload that does no I/O itself: it is given lines and the
/// time, and produces lines.
///
/// It runs the same `HostedNode` as the simulator, and adds names, requests and replies. An
/// invalid request changes nothing: its sender gets an error if it asked for a reply; otherwise the
/// error goes to `ServiceOutput.report(_:)`.
public struct BroadcastService: Sendable {
    let settings: NodeSettings
    /// The protocol's node; nil before `init`.
    private var node: HostedNode?
    private var hasStarted = false
    /// The time at which a node with stored values starts if no request arrives earlier.
    private var awakening: Instant?
    /// The time at which the node concludes that it has restarted, unless a `topology` request
    /// arrives earlier. Maelstrom sends that request only at the start of a test.
    private var restartDeadline: Instant?
    /// The fragments from each node.
    private var fragments: [NodeID: ReassemblyBuffer] = [:]
    var host: ServiceHost

    /// Creates a node that waits for its `init` request and writes to `output`.
    public init(settings: NodeSettings, output: any ServiceOutput) {
        self.init(settings: settings, output: output, storage: nil)
    }

    /// Creates a node that waits for its `init` request and writes to `output`. Unless `storage` is
    /// nil, it keeps the values of its clients there, and has them again after a restart.
    public init(
        settings: NodeSettings, output: any ServiceOutput, storage: (any ServiceStorage)?
    ) {
        self.settings = settings
        let valueStore = storage.map {
            ValueStore($0, numbersValues: settings.broadcastProtocol.usesVectors)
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
        let next = awakening ?? host.deadlines.earliest
        return restartDeadline.map { min($0, next ?? $0) } ?? next
    }

    /// Fires the timers that are due at `now`, the earliest deadline first. `now` must not decrease
    /// from call to call.
    public mutating func fireTimers(at now: Instant) {
        if let awakening, awakening <= now { start(at: now) }
        if let deadline = restartDeadline, deadline <= now {
            restartDeadline = nil
            start(at: now)
            node?.announceRestart(on: &host)
        }
        // Avoids `nextDeadline`, which would copy the whole service for every line.
        while let deadline = host.deadlines.earliest, deadline <= now,
            let timer = host.deadlines.firstIndex(of: deadline)
        {
            host.deadlines[timer] = nil
            start(at: now)
            node?.fire(timer, on: &host)
        }
    }

    /// Tells the node the time, and starts it and its timers unless they are running.
    ///
    /// The first request after `init` starts them, not `init` itself. Maelstrom starts all nodes at
    /// the same time, and stops reading from a node that sends to a peer too early. Requests arrive
    /// only when all nodes are up. A node with stored values does not wait forever, since it may
    /// have their only copy.
    private mutating func start(at now: Instant) {
        host.now = now
        if hasStarted { return }
        hasStarted = true
        awakening = nil
        node?.start(on: &host)
    }

    // MARK: Requests

    /// Gives the node a value from `client`, which is nil if no reply is expected.
    mutating func broadcast(_ value: ValueID, for client: Packet.Sender?, at now: Instant) {
        start(at: now)
        node?.broadcast(value, host.register(client), on: &host)
    }

    /// Replies to `client` with all values that the node holds.
    mutating func read(for client: Packet.Sender?, at now: Instant) {
        start(at: now)
        if client == nil { host.output.report("read skipped: it needs a msg_id to get a reply") }
        host.answer(host.register(client))
    }

    /// Gives the node a message from another node.
    mutating func take(_ message: Message.Content, from source: NodeID, at now: Instant) {
        start(at: now)
        node?.receive(message, from: source, on: &host)
    }

    // MARK: Lines

    /// Handles one line, given without its line break. `now` must not decrease from call to call.
    public mutating func receive(_ line: ArraySlice<UInt8>, at now: Instant) {
        if let request = PlainRequest(parsing: line),
            serve(request, lineLength: line.count, at: now)
        {
            return
        }
        receiveAny(line, at: now)
    }

    /// The general, slower path of `receive(_:at:)`, which handles any line.
    mutating func receiveAny(_ line: ArraySlice<UInt8>, at now: Instant) {
        let packet: Packet
        do throws(PacketError) {
            packet = try Packet(parsing: line)
        } catch {
            return host.output.report("line skipped: \(error)")
        }
        if packet.isReply { return }
        do throws(RequestError) {
            if packet.body["type"] == Fragment.type,
                let source = host.member?.names.number(of: packet.source)
            {
                return try receive(Fragment(body: packet.body), from: source, at: now)
            }
            let reply = try serve(packet, lineLength: line.count, at: now)
            if let reply { host.reply(reply, to: packet) }
        } catch {
            if packet.messageID == nil {
                let source = JSONValue.string(packet.source).summary
                host.output.report("request from \(source) skipped: \(error)")
            }
            host.reply(.error(error), to: packet)
        }
    }
}

extension BroadcastService {
    /// The fast path: carries out a request that was read without building JSON values.
    ///
    /// Returns false, and changes nothing, if the request needs the general path.
    private mutating func serve(_ request: PlainRequest, lineLength: Int, at now: Instant) -> Bool {
        guard let member = host.member, lineLength <= member.messageSizeLimit else { return false }
        switch request.content {
        case .broadcast(let integer):
            let value = host.interner.number(of: integer)
            broadcast(value, for: request.sender, at: now)
        case .read:
            read(for: request.sender, at: now)
        case .gossip(let integers, let isRepair):
            guard let source = member.names.number(of: request.source) else { return false }
            let values = integers.map { host.interner.number(of: $0) }
            let message = Message.Content(
                kind: isRepair ? .repair : .dissemination, payload: .batch(values))
            take(message, from: source, at: now)
            host.reply(.gossipOK, to: request.sender, after: member.lineStart)
        }
        return true
    }

    /// Carries out the request in `packet`, whose line has `lineLength` bytes. If it throws,
    /// nothing has changed.
    ///
    /// Returns the reply, or nil if the protocol's node has replied itself.
    mutating func serve(
        _ packet: Packet, lineLength: Int, at now: Instant
    ) throws(RequestError) -> Reply? {
        let request = try Request(body: packet.body)
        if case .initialize(let name, let names) = request {
            try initialize(name, among: names, at: now)
            return .initializeOK
        }
        guard let member = host.member else {
            throw RequestError(
                code: .temporarilyUnavailable,
                text: "the node is not initialized yet: send init first, then try again")
        }
        // No value is longer than the line it came in.
        if lineLength > member.messageSizeLimit {
            try request.checkValues(sizeLimit: member.messageSizeLimit)
        }
        switch request {
        case .initialize:
            return .initializeOK
        case .topology(let lists):
            let neighbors = try member.neighbors(in: lists)
            if settings.overlay == nil { host.neighbors = neighbors[...] }
            restartDeadline = nil
            start(at: now)
            return .topologyOK
        case .broadcast(let message):
            let value = host.interner.number(of: message)
            broadcast(value, for: packet.sender, at: now)
            return nil
        case .read:
            read(for: packet.sender, at: now)
            return nil
        case .gossip(let gossip):
            receive(gossip, from: packet.source, at: now)
            return .gossipOK
        }
    }

    private mutating func initialize(
        _ name: String, among names: [String], at now: Instant
    ) throws(RequestError) {
        if let member = host.member {
            throw .malformed(
                "init: the node is already \(member.name); init must be sent only once")
        }
        guard let nodeNames = NodeNames(names) else {
            throw .malformed("init: node_ids must not name a node twice")
        }
        guard let id = nodeNames.number(of: name) else {
            let summary = JSONValue.string(name).summary
            throw .malformed("init: node_id must be one of node_ids, and \(summary) is not")
        }
        let neighbors = try firstNeighbors(of: id, among: nodeNames)
        try openStore(of: name, at: now)
        host.neighbors = neighbors[...]
        node = HostedNode(
            id: id, nodeCount: nodeNames.count, protocol: settings.broadcastProtocol.withoutProbes,
            random: RandomStream(seed: settings.seed, purpose: .node, index: id.index))
        host.member = ClusterMember(name: name, names: nodeNames)
        if settings.broadcastProtocol.announcesRestarts { restartDeadline = now + Self.dormancy }
    }

    /// Returns the neighbours of node `id` before any `topology` message.
    private func firstNeighbors(
        of id: NodeID, among names: NodeNames
    ) throws(RequestError) -> [NodeID] {
        // Maelstrom does not resend the topology to a restarted node. Other nodes may depend on
        // this node for their values, so it sends to all nodes until it is told its neighbours.
        let overlay = settings.overlay ?? .total
        guard let count = overlay.fixedNodeCount else {
            return overlay.neighbors(of: id.index, nodeCount: names.count)
        }
        guard count == names.count else {
            throw .malformed(
                "init: node_ids must have the \(count) nodes of the topology, not \(names.count)")
        }
        // A graph's nodes are matched by name if all names agree, and otherwise by their order.
        let matched = overlay.names.compactMap(names.number(of:))
        let ids = matched.count == count ? matched : (0..<count).map(NodeID.init)
        return overlay.neighbors(of: ids.firstIndex(of: id) ?? id.index, nodeCount: count)
            .map { ids[$0.index] }
    }

    /// Reads the values that the node called `name` stored before a restart, if it is durable.
    private mutating func openStore(of name: String, at now: Instant) throws(RequestError) {
        do throws(ValueStore.Failure) {
            if let warning = try host.valueStore?.open(for: name, &host.interner) {
                host.output.report(warning)
            }
        } catch {
            host.output.report("not started: \(error)")
            throw RequestError(code: .temporarilyUnavailable, text: "init: \(error)")
        }
        if !host.storedValues.isEmpty { awakening = now + Self.dormancy }
    }

    /// The same as for restarted nodes in the simulation.
    private static let dormancy = TimeSpan.seconds(2)

    /// Keeps a fragment, and serves its line if that is now complete.
    private mutating func receive(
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
        _ = try serve(packet, lineLength: line.count, at: now)
    }

    /// Passes gossip on to the node.
    ///
    /// Values from a node outside the cluster are treated as a client's broadcasts, so that none is
    /// lost. That node gets no values in return.
    private mutating func receive(_ gossip: Gossip, from source: String, at now: Instant) {
        let message = gossip.message(&host.interner)
        guard let node = host.member?.names.number(of: source) else {
            let name = JSONValue.string(source).summary
            host.output.report(
                "gossip from \(name), which is not one of node_ids, "
                    + "treated as a client's broadcast")
            for value in message.values { broadcast(value, for: nil, at: now) }
            return
        }
        take(message, from: node, at: now)
    }
}

/// A receiver of the lines that a service writes, such as the output streams of a process.
public protocol ServiceOutput: Sendable {
    /// Writes complete lines to stdout, each with its line break.
    ///
    /// Blocks until there is room for more, so that a slow reader applies backpressure. Throws if
    /// no more lines can ever be written.
    mutating func write(_ lines: [UInt8]) throws

    /// Writes a line to stderr, given without its line break.
    mutating func report(_ diagnostic: String)
}

extension [Instant?] {
    /// The earliest time; nil if there is none.
    fileprivate var earliest: Instant? { lazy.compactMap { $0 }.min() }
}
