import Checkers
import Maelstrom

/// The top-level members of a message's body, as far as they show what the message is for.
///
/// `{"type":"gossip","msg_id":4,"messages":[1,2]}` has the kind `gossip` and the `id` 4.
///
/// Most nodes are users' programs, but this project has one too: `maelstrom-broadcast`. It sends
/// messages for different purposes under the same type, and tells them apart by a verb under
/// `says`. `{"type":"gossip","repair":true,"says":"graft","about":[7]}` has the kind `graft`.
struct MessageHeading: Sendable {
    /// The messages that a program presumably sends for one purpose.
    struct Kind: Hashable, Sendable {
        /// The `type` or, if the body has one, the verb under `says`.
        let name: String
        let hasReplyID: Bool
        /// True for a member such as `"ack": true` or `"acks": [7]`.
        let hasAcknowledgementKey: Bool
    }

    let kind: Kind
    let id: Int?
    let inReplyTo: Int?
    let memberKeys: [String]
    /// True if a key for values has a list or null, as in `"messages":[1,2]` or `"messages":null`.
    let hasValueList: Bool
    /// True for `"repair":true`, with which `maelstrom-broadcast` marks every message that is not
    /// part of the first spreading of a value.
    let isRepair: Bool

    /// Reads the JSON text of a body, and skips what is nested in it:
    /// `{"type":"gossip","messages":[1,2]}` is read as `{"type":"gossip","messages":[]}`.
    /// `valueKeys` are the keys under which messages carry values, such as `messages`.
    init(_ text: [UInt8], valueKeys: Set<String>) {
        var outline = JSONOutline(depth: 1)
        outline.append(text[...])
        let body = (try? JSONValue(parsing: outline.text[...]))?.object ?? [:]

        id = body["msg_id"]?.integer
        inReplyTo = body["in_reply_to"]?.integer
        memberKeys = body.members.map(\.key)
        isRepair = body["repair"] == .bool(true)

        hasValueList = body.members.contains { member in
            guard valueKeys.contains(member.key) else { return false }
            // The outline has emptied every list, so `[]` matches any list.
            return member.value == .array([]) || member.value == .null
        }

        let hasAcknowledgementKey = body.members.contains { member in
            guard Self.isAcknowledgementKey(member.key) else { return false }
            let isSwitchedOff = member.value == .bool(false) || member.value == .null
            return !isSwitchedOff
        }
        let name = body["says"]?.string ?? body.type.displayedTypeName
        kind = Kind(
            name: name, hasReplyID: inReplyTo != nil, hasAcknowledgementKey: hasAcknowledgementKey)
    }

    private static func isAcknowledgementKey(_ key: String) -> Bool {
        key == "ack" || key == "acks" || key == "acked" || key == "is_ack"
    }
}

extension String {
    var displayedTypeName: String { isEmpty ? "untyped" : self }

    /// True for a type such as `ack`, `gossip_ack` or `GossipAck`.
    var isAcknowledgementType: Bool {
        let words = lowercased().split { !$0.isLetter }
        return words.contains("ack") || hasSuffix("Ack")
    }
}
