import Checkers
import Maelstrom

/// The top-level members of a message's body, as far as they show what the message is for.
struct MessageHeading: Sendable {
    /// The messages that a program presumably sends for one purpose.
    struct Kind: Hashable, Sendable {
        let name: String
        let hasReplyID: Bool
        /// True for a member such as `"ack": true` or `"acks": [7]`.
        let hasAcknowledgementKey: Bool
    }

    let kind: Kind
    /// The message's `msg_id`, and its `in_reply_to`; nil if it has none.
    let id: Int?
    let inReplyTo: Int?
    let keys: [String]
    /// True if the message has a place for a list of values, even if that list is empty.
    let hasValueList: Bool
    /// True if our own node has marked the message as not being part of dissemination.
    let isRepair: Bool

    /// Reads the JSON text of a body, and skips what is nested in it.
    init(_ text: [UInt8], valueKeys: Set<String>) {
        var outline = JSONOutline(depth: 1)
        outline.append(text[...])
        let body = (try? JSONValue(parsing: outline.text[...]))?.object ?? [:]

        id = body["msg_id"]?.integer
        inReplyTo = body["in_reply_to"]?.integer
        let hasAcknowledgementKey = body.members.contains {
            ["ack", "acks", "acked", "is_ack"].contains($0.key) && $0.value != .bool(false)
                && $0.value != .null
        }
        // All messages of our own node have one type, and differ in their verbs.
        kind = Kind(
            name: body["says"]?.string ?? body.type.displayedTypeName, hasReplyID: inReplyTo != nil,
            hasAcknowledgementKey: hasAcknowledgementKey)
        isRepair = body["repair"] == true
        keys = body.members.map(\.key)
        hasValueList = body.members.contains {
            valueKeys.contains($0.key) && ($0.value == .array([]) || $0.value == .null)
        }
    }
}

/// The `type` of a message.
extension String {
    /// The type as a report shows it.
    var displayedTypeName: String { isEmpty ? "untyped" : self }

    /// True for a type such as `ack`, `gossip_ack` or `GossipAck`.
    var isAcknowledgementType: Bool {
        lowercased().split { !$0.isLetter }.contains("ack") || hasSuffix("Ack")
    }
}
