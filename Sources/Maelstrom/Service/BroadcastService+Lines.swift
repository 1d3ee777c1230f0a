public import Engine

/// The way from a line of input to the node. A line such as
///
///     {"src":"c1","dest":"n0","body":{"type":"broadcast","msg_id":1,"message":7}}
///
/// takes one of two paths, which have the same result:
///
/// - The fast path reads the usual broadcasts, reads and gossip into a `FastPathRequest`.
/// - The general path parses any line into a `Packet` (sender, receiver and JSON body), and the
///   body into a `Request`. It also handles `init`, `topology`, fragments and all errors.
///
/// Both use `host.identity`, the node's name and cluster, which is nil before `init`, and
/// `host.interner`, which gives each JSON value the number by which the node knows it.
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

    /// The general, slower path of `receive(_:at:)`, which handles any line.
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
            // A fragment is a piece of a line that was too long to be sent whole. Only nodes of the
            // cluster may send fragments. For any other sender, `serve` reports an unknown request.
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

    /// Sends `error` to the sender of `packet`, or logs it if the sender expects no reply.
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
            let hasOwnTopology = settings.overlay != nil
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

    /// Keeps a fragment, and serves its line if that is now complete.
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

    /// Passes gossip on to the node.
    ///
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
