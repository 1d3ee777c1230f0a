import Engine

/// The surroundings of the protocol's node in a `BroadcastService`. It keeps the node's values,
/// neighbours and timers, and turns the node's messages and replies into lines of JSON.
///
///     HostedNode ── send, acknowledge, answer ──▶ lines ── writeLines ──▶ output
///
/// The node's actions are carried out at once, and a full buffer is written at once. So memory
/// holds only one buffer of lines, however many a request causes.
struct ServiceHost: Sendable {
    /// The size of `lines`, in bytes, above which they are written without waiting for a flush.
    private static var bufferLimit: Int { 256 << 10 }

    /// The node's name and cluster; nil before `init`.
    var member: ClusterMember?
    /// The JSON text of each value. The node knows a value only by its number.
    var interner = MessageInterner()
    /// The time of the latest line or timer.
    var now = Instant.zero
    /// The values that the node holds.
    private(set) var values = ValueSet()
    var neighbors: ArraySlice<NodeID> = [] {
        didSet { connectionVersion += 1 }
    }
    /// A counter by which protocols notice that `neighbors` may have changed.
    private(set) var connectionVersion = 0
    /// `deadlines[i]` is the time at which timer i fires; nil if it is not set.
    var deadlines: [Instant?] = []

    /// The sender of the request that the node is serving; nil if no reply is expected.
    private var client: Packet.Sender?
    /// The number of requests so far, which is also the ID of the request that is being served.
    private var requestCount = 0

    /// The number of the latest line that was sent in fragments.
    private var fragmentedLine = 0
    /// Complete lines that have not been written yet.
    private var lines: [UInt8] = []
    /// The first error of `output`, the disk or a protocol file (a protocol written in Python),
    /// after which all lines are dropped; nil if there was none.
    private(set) var failure: (any Error)?
    var output: any ServiceOutput
    /// The values of clients that survive a crash; nil if the node is not durable.
    var valueStore: ValueStore?

    init(output: any ServiceOutput, valueStore: ValueStore?) {
        self.output = output
        self.valueStore = valueStore
    }

    // MARK: Replies

    /// Returns the ID under which the node replies to `sender`, valid until the next request. If
    /// `sender` is nil, the reply is discarded.
    mutating func register(_ sender: Packet.Sender?) -> RequestID {
        requestCount += 1
        client = sender
        return RequestID(requestCount)
    }

    /// Replies to `packet` if it asks for a reply.
    mutating func reply(_ reply: Reply, to packet: Packet) {
        // Before `init`, the node has no name, and uses the name to which the packet was sent.
        let lineStart = member?.lineStart ?? Packet.lineStart(from: packet.destination)
        self.reply(reply, to: packet.sender, after: lineStart)
    }

    /// Replies to the client of `request`, which must be the latest registered request.
    private mutating func reply(_ reply: Reply, to request: RequestID) {
        precondition(request.rawValue == requestCount, "a reply to an earlier request")
        if let member { self.reply(reply, to: client, after: member.lineStart) }
    }

    /// Replies to `sender` unless it is nil. All lines of the node begin with `lineStart`.
    ///
    ///     {"src":"n0","dest":"c1","body":{"type":"broadcast_ok","in_reply_to":1}}
    mutating func reply(_ reply: Reply, to sender: Packet.Sender?, after lineStart: [UInt8]) {
        guard failure == nil, let sender else { return }
        // The Go program of the article on which this project is based gossips with msg_id 0.
        // Maelstrom's Go library takes a reply to 0 for a request of an unknown type, and exits.
        if case .gossipOK = reply, sender.messageID == 0 { return }

        lines += lineStart
        lines.append(json: sender.name)
        reply.writeRest(inReplyTo: sender.messageID, interner, into: &lines)
        writeLines(ifMoreThan: Self.bufferLimit)
    }

    // MARK: Messages to other nodes

    /// Sends a message to a node, divided into several lines if one would be longer than
    /// `Packet.lineLimit`.
    ///
    ///     {"src":"n0","dest":"n1","body":{"type":"gossip","messages":[7,8]}}
    ///
    /// Plain gossip is halved, so that any node understands each part. A control message cannot be
    /// halved, because only its protocol knows what its numbers mean. Its line travels in
    /// `Fragment`s instead.
    mutating func send(_ message: Message.Content, to destination: NodeID) {
        guard failure == nil, let member else { return }

        let start = lines.count
        lines += member.lineStart
        lines += member.gossipStarts[destination.index]
        Gossip.writeRest(of: message, interner, into: &lines)

        if lines.count - start > Packet.lineLimit {
            if let (first, second) = message.halves {
                lines.removeSubrange(start...)
                send(first, to: destination)
                send(second, to: destination)
            } else {
                fragmentLine(at: start, from: member.name, to: member.names.name(destination))
            }
        }
        writeLines(ifMoreThan: Self.bufferLimit)
    }

    /// Replaces the last line, which begins at `start`, with its fragments.
    private mutating func fragmentLine(at start: Int, from source: String, to destination: String) {
        // With the time as its lower bound, a number is not used again after a restart.
        fragmentedLine = max(fragmentedLine + 1, Int(now.microseconds))
        // The line break is not part of the fragments.
        let fragments = Fragment.all(of: lines[start...].dropLast(), line: fragmentedLine)

        lines.removeSubrange(start...)
        for fragment in fragments {
            let packet: JSONValue = [
                "src": .string(source), "dest": .string(destination), "body": fragment.body,
            ]
            packet.write(into: &lines)
            lines.append(UInt8(ascii: "\n"))
        }
    }

    // MARK: Output

    /// Writes the waiting lines to `output` if they have more than `byteCount` bytes.
    mutating func writeLines(ifMoreThan byteCount: Int = 0) {
        guard failure == nil, lines.count > byteCount else { return }
        do {
            // Group commit: one sync covers all requests since the last write. No line may mention
            // their values before it.
            try valueStore?.synchronize()
            try output.write(lines)
        } catch {
            failure = error
        }
        lines.removeAll(keepingCapacity: true)
    }
}

/// The services that the protocol's node asks of its host. `NodeHost` documents each of them.
extension ServiceHost: NodeHost {
    /// The margin by which a time-critical message is sent early. With 25 processes on two busy
    /// cores, nearly all messages came less than 40 ms late.
    var headStart: TimeSpan { .milliseconds(30) }

    var storedValues: [ValueID] { valueStore.map { Array($0.values) } ?? [] }

    func sequenceNumber(ofStored value: ValueID) -> Int? { valueStore?.sequenceNumber(of: value) }

    /// Writes a client's value to the file of a durable node. If that fails, it replies with an
    /// error and returns false.
    mutating func store(_ value: ValueID, _ request: RequestID) -> Bool {
        do throws(ValueStore.Failure) {
            try valueStore?.insert(value, interner)
            return true
        } catch {
            let refusal = RequestError(
                code: .temporarilyUnavailable, text: "broadcast: the value is not stored: \(error)")
            if client == nil { output.report("value dropped: \(refusal)") }
            reply(.error(refusal), to: request)
            return false
        }
    }

    func holds(_ value: ValueID) -> Bool { values.contains(value) }

    func size(of value: ValueID) -> Int { interner.size(of: value) }

    mutating func learn(_ value: ValueID, from source: NodeID?) -> Bool { values.insert(value) }

    mutating func set(_ timer: Int, at deadline: Instant?) {
        while deadlines.count <= timer { deadlines.append(nil) }
        deadlines[timer] = deadline
    }

    var hasFailed: Bool { failure != nil }

    /// Stops after an error in a protocol file. The lines from before the error are still written.
    mutating func stop(after failure: ProtocolFailure) {
        writeLines()
        self.failure = self.failure ?? failure
    }

    mutating func log(_ line: NodeLogLine) { output.report(line.text) }

    mutating func acknowledge(_ request: RequestID) { reply(.broadcastOK, to: request) }

    mutating func answer(_ request: RequestID) {
        reply(.readOK(messages: values), to: request)
    }
}
