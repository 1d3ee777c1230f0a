import Engine

/// The `NodeHost` of a real node. A `BroadcastService` owns both. The host keeps the node's values,
/// neighbours and timers, and turns the node's messages and replies into lines of JSON.
///
///     HostedNode ── send, acknowledge, answer ──▶ lines ── writeLines ──▶ output
///
/// Each message or reply is appended to the buffer `lines`. The buffer is written when the service
/// flushes it, and also as soon as it is full, so a request that causes very many lines does not
/// pile them up in memory.
struct ServiceHost: Sendable {
    /// The size of `lines`, in bytes, above which they are written without waiting for a flush.
    private static var bufferLimit: Int { 256 << 10 }

    // MARK: The node's state

    /// Nil before `init`.
    var identity: NodeIdentity?
    var interner = MessageInterner()
    /// The current time, which the service sets before it calls the node.
    var now = Instant.zero
    private(set) var values = ValueSet()
    var neighbors: ArraySlice<NodeID> = [] {
        didSet { connectionVersion += 1 }
    }
    private(set) var connectionVersion = 0
    /// `deadlines[i]` is the time at which timer i fires; nil if it is not set.
    var deadlines: [Instant?] = []

    /// The file that keeps the clients' values through a crash; nil if the node has none.
    var valueStore: ValueStore?

    // MARK: The current request

    /// The sender of the request that the node is serving; nil if no reply is expected.
    private var client: Packet.Sender?
    /// The number of calls of `register` so far, which is also the ID of the latest request.
    private var requestCount = 0

    // MARK: The state of the output

    /// The `Fragment.lineNumber` of the latest line that was sent in fragments.
    private var fragmentedLineNumber = 0
    /// The bytes of the complete lines that have not been written yet.
    private var lines: [UInt8] = []
    /// The first fatal error; nil if there was none. It comes from writing to `output`, from
    /// syncing the disk, or from a protocol file. After such an error, no more lines are written.
    private(set) var failure: (any Error)?
    var output: any ServiceOutput

    init(output: any ServiceOutput, valueStore: ValueStore?) {
        self.output = output
        self.valueStore = valueStore
    }

    // MARK: Replies

    /// Makes `sender` the current client, and returns an ID for its request. The node passes that
    /// ID back when it replies, which it must do before the next request is registered. If `sender`
    /// is nil, the reply is discarded.
    mutating func register(_ sender: Packet.Sender?) -> RequestID {
        requestCount += 1
        client = sender
        return RequestID(requestCount)
    }

    mutating func reply(_ reply: Reply, to packet: Packet) {
        // Before `init`, the node has no name, and uses the name to which the packet was sent.
        let lineStart = identity?.lineStart ?? Packet.lineStart(from: packet.destination)
        self.reply(reply, to: packet.sender, after: lineStart)
    }

    private mutating func replyToClient(of request: RequestID, with reply: Reply) {
        precondition(request.rawValue == requestCount, "a reply to an earlier request")
        if let identity { self.reply(reply, to: client, after: identity.lineStart) }
    }

    /// Appends the line of a reply to `sender`; does nothing if `sender` is nil.
    ///
    ///     {"src":"n0","dest":"c1","body":{"type":"broadcast_ok","in_reply_to":1}}
    ///     └─── lineStart ───┘
    mutating func reply(_ reply: Reply, to sender: Packet.Sender?, after lineStart: [UInt8]) {
        guard failure == nil, let sender else { return }

        // Gossip with msg_id 0 gets no reply. Such gossip comes from the article's Go program. Its
        // library takes `"in_reply_to":0` to mean "not a reply", so it would see a request of an
        // unknown type, and exit.
        if case .gossipOK = reply, sender.messageID == 0 { return }

        lines += lineStart
        lines.append(json: sender.name)
        reply.writeRest(inReplyTo: sender.messageID, interner, into: &lines)
        writeLinesIfFull()
    }

    // MARK: Messages to other nodes

    /// Sends a message to a node, divided into several lines if one would be longer than
    /// `Packet.lineLimit`.
    ///
    ///     {"src":"n0","dest":"n1","body":{"type":"gossip","messages":[7,8]}}
    ///
    /// A list of values is halved until the parts fit, and each part is ordinary gossip. If the
    /// message cannot be halved, the text of its line is cut into `Fragment`s instead.
    mutating func send(_ message: Message.Content, to destination: NodeID) {
        guard failure == nil, let identity else { return }

        let start = lines.count
        lines += identity.lineStart
        lines += identity.gossipStarts[destination.index]
        Gossip.writeRest(of: message, interner, into: &lines)

        if lines.count - start > Packet.lineLimit {
            if let (first, second) = message.halves {
                lines.removeSubrange(start...)
                send(first, to: destination)
                send(second, to: destination)
            } else {
                fragmentLine(at: start, from: identity.name, to: identity.names.name(destination))
            }
        }
        writeLinesIfFull()
    }

    /// Replaces the last line, which begins at `start`, with its fragments.
    private mutating func fragmentLine(at start: Int, from source: String, to destination: String) {
        // The receiver joins fragments by this number. A plain counter would repeat its numbers
        // after a restart, so the number is at least the time in microseconds.
        fragmentedLineNumber = max(fragmentedLineNumber + 1, Int(now.microseconds))
        // The line break is not part of the fragments.
        let fragments = Fragment.all(of: lines[start...].dropLast(), line: fragmentedLineNumber)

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

    private mutating func writeLinesIfFull() {
        if lines.count > Self.bufferLimit { writeLines() }
    }

    /// Writes the waiting lines to `output`. An error is kept in `failure`.
    mutating func writeLines() {
        guard failure == nil, !lines.isEmpty else { return }
        do {
            // Sync first: the lines may acknowledge or forward clients' values, which must be on
            // the disk by then. One sync covers all requests since the last write (group commit).
            try valueStore?.synchronize()
            try output.write(lines)
        } catch {
            failure = error
        }
        lines.removeAll(keepingCapacity: true)
    }
}

extension ServiceHost: NodeHost {
    /// The margin for processes that run late. With 25 processes on two busy cores, nearly all
    /// messages came less than 40 ms late. Without a margin, values missed the hub's batch by up to
    /// 20 ms.
    var headStart: TimeSpan { .milliseconds(30) }

    // MARK: Values

    var storedValues: [ValueID] { valueStore.map { Array($0.values) } ?? [] }

    func sequenceNumber(ofStored value: ValueID) -> Int? { valueStore?.sequenceNumber(of: value) }

    mutating func store(_ value: ValueID, _ request: RequestID) -> Bool {
        do throws(ValueStore.Failure) {
            try valueStore?.insert(value, interner)
            return true
        } catch {
            let refusal = RequestError(
                code: .temporarilyUnavailable, text: "broadcast: the value is not stored: \(error)")
            // A client that expects no reply will not see the error, so it goes to the log.
            if client == nil { output.report("value dropped: \(refusal)") }
            replyToClient(of: request, with: .error(refusal))
            return false
        }
    }

    func holds(_ value: ValueID) -> Bool { values.contains(value) }

    func size(of value: ValueID) -> Int { interner.size(of: value) }

    mutating func learn(_ value: ValueID, from source: NodeID?) -> Bool { values.insert(value) }

    // MARK: Clients and timers

    mutating func acknowledge(_ request: RequestID) {
        replyToClient(of: request, with: .broadcastOK)
    }

    mutating func answer(_ request: RequestID) {
        replyToClient(of: request, with: .readOK(messages: values))
    }

    mutating func set(_ timer: Int, at deadline: Instant?) {
        while deadlines.count <= timer { deadlines.append(nil) }
        deadlines[timer] = deadline
    }

    // MARK: Protocol files

    var hasFailed: Bool { failure != nil }

    /// Stops after an error in a protocol file. The lines from before the error are still written.
    mutating func stop(after failure: ProtocolFailure) {
        writeLines()
        // An earlier error, perhaps from the write above, is kept.
        self.failure = self.failure ?? failure
    }

    mutating func log(_ line: NodeLogLine) { output.report(line.text) }
}
