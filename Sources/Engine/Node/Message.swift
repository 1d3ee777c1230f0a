/// A message on the network, from one node to another.
public struct Message: Hashable, Sendable {
    /// The number of messages that were sent before this message in the run. If the network
    /// duplicates the message, both copies have the same number.
    public let number: Int
    /// The sender.
    public let source: NodeID
    /// The receiver, which may be the sender itself.
    public let destination: NodeID
    /// The purpose and the values.
    public let content: Content
    /// The time of sending.
    public let sentAt: Instant

    /// Creates a message from one node to another.
    @inline(__always)
    public init(
        number: Int, source: NodeID, destination: NodeID, content: Content, sentAt: Instant
    ) {
        self.number = number
        self.source = source
        self.destination = destination
        self.content = content
        self.sentAt = sentAt
    }
}

extension Message {
    /// The purpose of a message.
    public enum Kind: String, Hashable, Sendable {
        /// Carries new values.
        case dissemination
        /// Carries values that repair a loss, as in anti-entropy, and needs no reply. A message
        /// that only steers a protocol, such as an acknowledgement, can have this kind too.
        case repair
        /// Asks a peer for a reply in an anti-entropy exchange. The `Payload` decides the reply:
        ///
        /// - For a `digest`, the peer replies with the `difference` between the two nodes.
        /// - For a `difference`, it replies with the `wanted` values.
        /// - For any other payload, it replies with all its values.
        case request
    }

    /// The values in a message. Two cases avoid a list: `one` stores a single value inline, and
    /// `all` uses a set, whose storage the messages to several peers can share.
    public enum Payload: Hashable, Sendable {
        /// A single value.
        case one(ValueID)
        /// A list of values, in sending order.
        case batch([ValueID])
        /// All the values that the sender holds.
        case all(ValueSet)
        /// A summary that names the values that the sender holds, but does not deliver them.
        case digest(ValueSet)
        /// The reply to a digest: the values missing from the digest, and the `wanted` values,
        /// which the replying node lacks.
        indirect case difference([ValueID], wanted: ValueSet)
    }

    /// The part of a message that its sender decides, without the addresses and the time.
    public struct Content: Hashable, Sendable {
        /// The purpose.
        public let kind: Kind
        /// The values.
        public let payload: Payload
        /// The protocol-specific part, if any: an array of at most one element. An optional would
        /// store the large `ControlMessage` inline, while an array takes one word.
        let controlMessages: [ControlMessage]

        /// Creates the content of a message.
        @inline(__always)
        public init(kind: Kind, payload: Payload) {
            self.init(kind: kind, payload: payload, controlMessages: [])
        }

        @inline(__always)
        init(kind: Kind, payload: Payload, controlMessages: [ControlMessage]) {
            self.kind = kind
            self.payload = payload
            self.controlMessages = controlMessages
        }

        @inline(__always)
        static func disseminating(_ value: ValueID) -> Content {
            Content(kind: .dissemination, payload: .one(value))
        }
    }
}

extension Message.Content {
    /// The number of values carried; 0 for a digest. O(1), except for the payload `all`.
    public var valueCount: Int {
        switch payload {
        case .one: 1
        case .batch(let values), .difference(let values, _): values.count
        case .all(let values): values.count
        case .digest: 0
        }
    }

    /// The values carried, in the order in which they are sent.
    public var values: [ValueID] {
        switch payload {
        case .one(let value): [value]
        case .batch(let values), .difference(let values, _): values
        case .all(let values): Array(values)
        case .digest: []
        }
    }

    /// True if `value` is among the values carried. O(1), but O(n) for a list of n values.
    public func carries(_ value: ValueID) -> Bool {
        switch payload {
        case .one(let single): single == value
        case .batch(let values), .difference(let values, _): values.contains(value)
        case .all(let values): values.contains(value)
        case .digest: false
        }
    }
}
