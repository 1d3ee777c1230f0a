import Engine

/// The host of a service's node: its values, neighbours, timers, client and unwritten lines.
///
/// The node's actions are carried out at once, so that memory holds only one buffer of lines,
/// however many a request causes.
struct ServiceHost: Sendable {
    /// The node's name and cluster; nil before `init`.
    var member: ClusterMember?
    var interner = MessageInterner()
    /// The time of the latest line or timer.
    var now = Instant.zero
    private(set) var values = ValueSet()
    var neighbors: ArraySlice<NodeID> = [] {
        didSet { connectionVersion += 1 }
    }
    private(set) var connectionVersion = 0
    /// `deadlines[i]` is the time at which timer i fires; nil if it is not set.
    var deadlines: [Instant?] = []
    /// The sender of the request that the node is serving; nil if no reply is expected.
    private var client: Packet.Sender?
    private var requestCount = 0
    /// The number of the latest line that was sent in fragments.
    private var fragmentedLine = 0
    /// Complete lines that have not been written yet.
    private var lines: [UInt8] = []
    /// The first error of `output`, the disk or a protocol file, after which all lines are dropped;
    /// nil if there was none.
    private(set) var failure: (any Error)?
    var output: any ServiceOutput
    /// The values of clients that survive a crash; nil if the node is not durable.
    var valueStore: ValueStore?

    init(output: any ServiceOutput, valueStore: ValueStore?) {
        self.output = output
        self.valueStore = valueStore
    }

    /// Returns the ID under which the node replies to `sender`, valid until the next request. If
    /// `sender` is nil, the reply is discarded.
    mutating func register(_ sender: Packet.Sender?) -> RequestID {
        requestCount += 1
        client = sender
        return RequestID(requestCount)
    }

    /// Replies to `packet` if it asks for a reply.
    mutating func reply(_ reply: Reply, to packet: Packet) {
        let lineStart = member?.lineStart ?? Packet.lineStart(from: packet.destination)
        self.reply(reply, to: packet.sender, after: lineStart)
    }

    private mutating func reply(_ reply: Reply, to request: RequestID) {
        precondition(request.rawValue == requestCount, "a reply to an earlier request")
        if let member { self.reply(reply, to: client, after: member.lineStart) }
    }

    /// Replies to `sender` unless it is nil. All lines of the node begin with `lineStart`.
    mutating func reply(_ reply: Reply, to sender: Packet.Sender?, after lineStart: [UInt8]) {
        guard failure == nil, let sender else { return }
        // The article's program gossips with msg_id 0. Maelstrom's Go library takes a reply to 0
        // for a request of an unknown type, and exits.
        if case .gossipOK = reply, sender.messageID == 0 { return }

        lines += lineStart
        lines.append(json: sender.name)
        reply.writeRest(inReplyTo: sender.messageID, interner, into: &lines)
        writeLines(ifMoreThan: 256 << 10)
    }

    /// Sends a message to a node, divided into several lines if one would be longer than
    /// `Packet.lineLimit`.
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
        writeLines(ifMoreThan: 256 << 10)
    }

    /// Replaces the last line, which begins at `start`, with its fragments.
    private mutating func fragmentLine(at start: Int, from source: String, to destination: String) {
        // With the time as its lower bound, a number is not used again after a restart.
        fragmentedLine = max(fragmentedLine + 1, Int(now.microseconds))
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

extension ServiceHost: NodeHost {
    /// With 25 processes on two busy cores, nearly all messages came less than 40 ms late.
    var headStart: TimeSpan { .milliseconds(30) }

    var storedValues: [ValueID] { valueStore.map { Array($0.values) } ?? [] }

    func sequenceNumber(ofStored value: ValueID) -> Int? { valueStore?.sequenceNumber(of: value) }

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

    var isStopped: Bool { failure != nil }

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

/// The name of a node and the names of all nodes in its cluster, as given by `init`.
///
/// It is immutable, and a class so that a copy costs a single reference.
final class ClusterMember: Sendable {
    let name: String
    let names: NodeNames
    /// The beginning of all lines of this node, up to the receiver's name.
    let lineStart: [UInt8]
    /// `gossipStarts[i]` follows `lineStart` in all gossip to node i, up to the first value.
    let gossipStarts: [[UInt8]]
    /// The length, in bytes of JSON, of the longest value that fits into a line of plain gossip
    /// between two nodes.
    ///
    /// Replies to clients have no limit: the reply to a read holds all values and cannot be split.
    /// Maelstrom reads lines of any length; only our nodes refuse long lines.
    let messageSizeLimit: Int

    init(name: String, names: NodeNames) {
        self.name = name
        self.names = names
        lineStart = Packet.lineStart(from: name)
        gossipStarts = (0..<names.count).map { index in
            var start: [UInt8] = []
            start.append(json: names.name(NodeID(index)))
            start += Gossip.bodyStart.utf8
            return start
        }
        // A digest has the largest overhead of all lines with a single value.
        let digest = Message.Content(kind: .request, payload: .digest(ValueSet()))
        let frame = Gossip.line(
            digest, from: names.longest, to: names.longest, MessageInterner())
        messageSizeLimit = Packet.lineLimit - frame.count
    }

    /// Returns the neighbours that `lists` suggest for this node, without duplicates.
    ///
    /// Throws if a list names an unknown node, or if this node has no list.
    func neighbors(in lists: [Request.NeighborList]) throws(RequestError) -> [NodeID] {
        var own: [NodeID]?
        for list in lists {
            _ = try number(of: list.node)
            var neighbors: [NodeID] = []
            var seen = NodeSet()
            for name in list.neighbors {
                let neighbor = try number(of: name)
                if seen.contains(neighbor) { continue }
                seen.insert(neighbor)
                neighbors.append(neighbor)
            }
            if list.node.hasSameScalars(as: name) { own = neighbors }
        }
        guard let own else { throw .malformed("topology: \(name) is missing; it needs a list") }
        return own
    }

    private func number(of name: String) throws(RequestError) -> NodeID {
        guard let number = names.number(of: name) else {
            let summary = JSONValue.string(name).summary
            throw .malformed("topology: \(summary) is not one of the node_ids in init")
        }
        return number
    }
}
