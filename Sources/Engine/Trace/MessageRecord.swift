/// Everything that is known about one message, between nodes and services or with a client.
package struct MessageRecord: Hashable, Sendable {
    package enum Kind: Hashable, Sendable {
        /// A message between nodes or services, with its number in the trace.
        case message(Int)
        /// A client's request to `destination`.
        case request(ClientOperation)
        /// The reply of `source` to a client. A reply that never came has the fate `timedOut`.
        case reply(ClientOperation, OperationFailure?)
    }

    package enum Fate: Hashable, Sendable {
        case inFlight
        case delivered
        case dropped(DropReason)
        case timedOut
    }

    /// The number of the event that sent the message. It orders all messages of a run.
    package let event: Int
    package let kind: Kind
    /// The sender and the receiver. With a client, both are its node.
    package let source: NodeID
    package let destination: NodeID
    package let content: Message.Content
    package let sentAt: Instant
    /// The fate of the message; `delivered` as soon as any copy is.
    package internal(set) var fate = Fate.inFlight
    /// The time of that fate; nil while the message is in flight.
    package internal(set) var endedAt: Instant?
    /// The time at which it reached a paused node; nil if it did not.
    package internal(set) var waitingSince: Instant?
    /// The time in its sender's uplink; zero without a bandwidth limit.
    package internal(set) var transmission = Transmission()
    /// The delay that commands have added.
    package internal(set) var delay = TimeSpan.zero
    /// The number of duplicates, and the number of all copies that are still in flight.
    package internal(set) var duplicateCount: Int32 = 0
    package internal(set) var copiesInFlight: Int32 = 1
    /// True if a command, and not the network, dropped it.
    package internal(set) var isDroppedByCommand = false
    /// True if it has brought its receiver a new value.
    package internal(set) var wasUseful = false
    /// The new values of a message that carries more than one.
    var newAmongSeveral: [ValueID] = []
    /// The text of a real node's message; nil for simulated nodes.
    package var body: MessageBody?

    /// The number in the trace; nil for a client's request or reply.
    package var number: Int? { if case .message(let number) = kind { number } else { nil } }

    /// The outcome so far; nil for a client's request or reply.
    package var outcome: MessageOutcome? {
        guard number != nil else { return nil }
        guard fate == .delivered else { return .undelivered }
        return wasUseful ? .useful : content.outcomeUnlessUseful
    }

    /// The values that its receiver did not have before.
    package var newValues: [ValueID] {
        wasUseful && newAmongSeveral.isEmpty ? content.values : newAmongSeveral
    }
}

/// The body of a message of real nodes.
package struct MessageBody: Hashable, Sendable {
    /// The number of bytes that are kept of a body. The run's log has all of them.
    package static let maxLength = 2_048

    private let bytes: [UInt8]
    /// True if the body was longer than `maxLength`.
    package let isTruncated: Bool
    /// A short description; nil if the type and the values describe the message.
    package var words: String?

    /// Creates a body from the compact JSON text of an object.
    package init(_ text: [UInt8], words: String? = nil) {
        isTruncated = text.count > Self.maxLength
        bytes = isTruncated ? Array(text.prefix(Self.maxLength)) : text
        self.words = words
    }

    var byteCount: Int { bytes.count }

    package var text: String { String(decoding: bytes, as: UTF8.self) }

    /// The member `type`, with any escapes as they are written; nil if it is not a string.
    package var type: String? {
        let key = Array(#""type":""#.utf8)
        var (index, depth) = (0, 0)
        while index < bytes.count {
            switch bytes[index] {
            case UInt8(ascii: "{"), UInt8(ascii: "["): depth += 1
            case UInt8(ascii: "}"), UInt8(ascii: "]"): depth -= 1
            case UInt8(ascii: "\""):
                if depth == 1, bytes[index...].starts(with: key) {
                    let start = index + key.count
                    return String(decoding: bytes[start..<endOfString(from: start)], as: UTF8.self)
                }
                index = endOfString(from: index + 1)
            default: break
            }
            index += 1
        }
        return nil
    }

    private func endOfString(from start: Int) -> Int {
        var index = start
        while index < bytes.count, bytes[index] != UInt8(ascii: "\"") {
            index += bytes[index] == UInt8(ascii: "\\") ? 2 : 1
        }
        return min(index, bytes.count)
    }
}

/// The messages that a sequence diagram shows.
package enum MessageFilter: Hashable, Sendable {
    case all
    /// The messages that spread a value, or name it.
    case value(ValueID)
    /// The messages between these nodes or, if there is only one, all of its messages.
    case nodes(NodeSet)
    case inFlight
}
