/// A message of the failure detector SWIM (see `SWIMNode`), without the membership updates and
/// values that ride on it. An `ack` or `nack` repeats the sequence number of its request.
enum SWIMMessage: Hashable, Sendable {
    /// Asks the receiver for an `ack`.
    case ping(sequenceNumber: Int)
    case ack(sequenceNumber: Int)
    /// Asks the receiver to ping `target`, and to pass the `ack` on: an indirect probe.
    case pingRequest(sequenceNumber: Int, target: NodeID)
    /// Says that the target of an indirect probe has not replied in time. It comes from Lifeguard.
    case nack(sequenceNumber: Int)
    /// Only carries updates and values.
    case gossip
    /// Carries the sender's whole member list over TCP, and asks for the receiver's.
    case pushPull
    /// Answers a `pushPull` with the sender's whole member list.
    case pushPullReply

    /// The kind of a message. It has two names: the raw value is sent between the nodes, and so
    /// appears in the trace of a run, whereas `displayName` is only for people.
    enum Verb: String, CaseIterable {
        case ping, ack
        case pingRequest = "ask"
        case nack = "refuse"
        case gossip = "news"
        case pushPull = "list"
        case pushPullReply = "list-back"

        /// The name on the screen, which follows the papers and memberlist.
        var displayName: String {
            switch self {
            case .ping, .ack: rawValue
            case .pingRequest: "ping-req"
            case .nack: "nack"
            case .gossip: "gossip"
            case .pushPull: "push-pull"
            case .pushPullReply: "push-pull-ack"
            }
        }
    }

    /// The bytes that the message takes in a packet of memberlist; 0 for a push/pull, which is not
    /// sent as a packet.
    var size: Int {
        switch self {
        case .ping: 76
        case .pingRequest: 92
        case .ack, .nack: 19
        case .gossip: 5
        case .pushPull, .pushPullReply: 0
        }
    }
}

/// The encoding as a `ControlMessage`. Its numbers are the fields of the case, such as its sequence
/// number, followed by the membership updates.
extension SWIMMessage {
    private var header: (verb: Verb, fields: [Int]) {
        switch self {
        case .ping(let number): (.ping, [number])
        case .ack(let number): (.ack, [number])
        case .pingRequest(let number, let target): (.pingRequest, [number, target.index])
        case .nack(let number): (.nack, [number])
        case .gossip: (.gossip, [])
        case .pushPull: (.pushPull, [])
        case .pushPullReply: (.pushPullReply, [])
        }
    }

    func encoded(with updates: [MembershipUpdate]) -> ControlMessage {
        let header = header
        return ControlMessage(header.verb.rawValue, numbers: header.fields + updates.numbers)
    }

    /// Returns a message and its updates; nil if it is malformed, or belongs to another protocol.
    static func decode(
        _ controlMessage: ControlMessage, nodeCount: Int
    ) -> (message: SWIMMessage, updates: [MembershipUpdate])? {
        var numbers = controlMessage.numbers[...]
        guard let verb = Verb(rawValue: controlMessage.verb),
            let message = decode(verb, fields: &numbers, nodeCount: nodeCount),
            let updates = [MembershipUpdate](numbers, nodeCount: nodeCount)
        else { return nil }
        return (message, updates)
    }

    /// Returns the message with `verb`, and removes its fields from the front of `fields`.
    private static func decode(
        _ verb: Verb, fields: inout ArraySlice<Int>, nodeCount: Int
    ) -> SWIMMessage? {
        switch verb {
        case .ping: return fields.popFirst().map(Self.ping)
        case .ack: return fields.popFirst().map(Self.ack)
        case .nack: return fields.popFirst().map(Self.nack)
        case .gossip: return .gossip
        case .pushPull: return .pushPull
        case .pushPullReply: return .pushPullReply
        case .pingRequest:
            guard let number = fields.popFirst(), let target = fields.popFirst(),
                (0..<nodeCount).contains(target)
            else { return nil }
            return .pingRequest(sequenceNumber: number, target: NodeID(target))
        }
    }

    /// Returns a label such as `ping, n7 suspect`; nil for a message of another protocol. If n7 has
    /// raised its incarnation number from the initial 1, the label shows it: `n7 suspect #2`.
    @Sendable static func words(for controlMessage: ControlMessage) -> MessageWords? {
        // The size of the cluster is not known here, so accept any node ID.
        let largestNodeCount = Int(Int32.max)
        guard let (message, updates) = decode(controlMessage, nodeCount: largestNodeCount) else {
            return nil
        }

        var name = message.header.verb.displayName
        if case .pingRequest(_, let target) = message { name += " \(target)" }
        let claims = updates.map { update -> String in
            let claim = "\(update.node) \(update.status)"
            let isIncarnationRaised = update.incarnation > 1
            return isIncarnationRaised ? "\(claim) #\(update.incarnation)" : claim
        }

        // Gossip says nothing of its own, so its label consists of the claims alone.
        let parts = message == .gossip ? claims : [name] + claims
        return MessageWords(label: parts.joined(separator: ", "))
    }
}
