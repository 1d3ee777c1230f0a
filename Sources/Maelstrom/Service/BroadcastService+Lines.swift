public import Engine

/// The way from a line of input to the node. A line such as
///
///     {"src":"c1","dest":"n0","body":{"type":"broadcast","msg_id":1,"message":7}}
///
/// takes one of two paths, which have the same result:
///
///     fast, for the usual lines:   PlainRequest       -> serve -> broadcast, read or take
///     general, for any line:       Packet -> Request  -> serve -> the same, init or topology
extension BroadcastService {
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
            // Only nodes of the cluster may send fragments. From others, they are an unknown
            // request.
            if packet.body["type"] == Fragment.type,
                let source = host.member?.names.number(of: packet.source)
            {
                return try receive(Fragment(body: packet.body), from: source, at: now)
            }

            let reply = try serve(packet, lineLength: line.count, at: now)
            if let reply { host.reply(reply, to: packet) }
        } catch {
            // Without a `msg_id`, `reply` sends nothing, so the error goes to the log.
            if packet.messageID == nil {
                let source = JSONValue.string(packet.source).summary
                host.output.report("request from \(source) skipped: \(error)")
            }
            host.reply(.error(error), to: packet)
        }
    }

    // MARK: Requests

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

        // A value must fit in a line between nodes. No value is longer than the line it came in, so
        // only long lines need the check.
        if lineLength > member.messageSizeLimit {
            try request.checkValues(sizeLimit: member.messageSizeLimit)
        }

        switch request {
        case .initialize:
            // Not reached, because `init` was served above.
            return .initializeOK
        case .topology(let lists):
            let neighbors = try member.neighbors(in: lists)
            // A topology in the node's own settings overrides Maelstrom's suggestion.
            if settings.overlay == nil { host.neighbors = neighbors[...] }
            // This request comes only at the start of a test, so there is no restart to announce.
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

    // MARK: Messages from other nodes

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
        guard let sourceID = host.member?.names.number(of: source) else {
            let name = JSONValue.string(source).summary
            host.output.report(
                "gossip from \(name), which is not one of node_ids, "
                    + "treated as a client's broadcast")
            for value in message.values { broadcast(value, for: nil, at: now) }
            return
        }
        take(message, from: sourceID, at: now)
    }
}
