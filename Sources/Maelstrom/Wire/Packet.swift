// Re-exported, so that users of this library get the JSON types. Those types have a module of their
// own, so that code which needs only JSON can be compiled without waiting for the engine.
@_exported public import JSON

/// A message of Maelstrom's protocol, with its sender and receiver.
///
/// Nodes and clients exchange one packet per line:
///
///     {"src":"c1","dest":"n0","body":{"type":"broadcast","msg_id":1,"message":7}}
///
/// A packet checks only what is needed to reply to it. `Request` reads the rest of the body.
package struct Packet: Hashable, Sendable {
    /// The maximum length, in bytes, of the lines that our nodes read, and send to each other.
    package static let lineLimit = 64 << 20

    /// The name of the sender, a node or a client.
    package let source: String
    /// The name of the receiver.
    package let destination: String
    /// The content of the message, which has a `type`.
    package let body: JSONObject
    /// The `msg_id` that a reply must refer to, possibly 0; nil if the sender does not ask for a
    /// reply.
    package let messageID: Int?

    /// Creates a packet from a line of JSON. Unknown keys and a null `msg_id` are ignored.
    package init(parsing line: ArraySlice<UInt8>) throws(PacketError) {
        let value: JSONValue
        do throws(JSONSyntaxError) {
            value = try JSONValue(parsing: line)
        } catch {
            throw .notJSON(error)
        }
        guard case .object(let members) = value else { throw .notAnObject(found: value.summary) }

        source = try Self.string("src", in: members)
        destination = try Self.string("dest", in: members)

        guard let bodyValue = members["body"] else { throw .missing(key: "body") }
        guard case .object(let body) = bodyValue else {
            throw .wrong(key: "body", expected: "an object", found: bodyValue.summary)
        }
        guard body["type"] != nil else { throw .missing(key: "body.type") }

        let id: JSONValue = body["msg_id"] ?? .null
        guard id == .null || id.integer != nil else {
            throw .wrong(
                key: "body.msg_id", expected: "a whole number of 64 bits", found: id.summary)
        }

        self.body = body
        messageID = id.integer
    }

    private static func string(
        _ key: String, in members: JSONObject
    ) throws(PacketError) -> String {
        guard let value = members[key] else { throw .missing(key: key) }
        guard case .string(let string) = value else {
            throw .wrong(key: key, expected: "a string", found: value.summary)
        }
        return string
    }

    /// True if the packet is a reply, which a node ignores.
    ///
    /// A type of `Request` or `Reply` decides, whatever other keys the body has: `read` is a
    /// request, and `read_ok` a reply. With any other string, the packet is a reply if its
    /// `in_reply_to` is set. A type that is not a string counts as a request, so that `Request`
    /// reports the error.
    var isReply: Bool {
        guard let type = body["type"], case .string = type else { return false }
        let isKnownRequest = Request.Kind(type) != nil
        if isKnownRequest { return false }
        if Reply.types.contains(type) { return true }

        let inReplyTo: JSONValue = body["in_reply_to"] ?? .null
        return inReplyTo != .null
    }

    struct Sender: Sendable {
        let name: String
        let messageID: Int
    }

    /// The sender of the request; nil if it does not ask for a reply.
    var sender: Sender? { messageID.map { Sender(name: source, messageID: $0) } }

    /// Returns the beginning of a packet's line, up to the name of its receiver:
    /// `{"src":"n0","dest":`.
    static func lineStart(from source: String) -> [UInt8] {
        var start = Array(#"{"src":"#.utf8)
        start.append(json: source)
        start += #","dest":"#.utf8
        return start
    }
}

/// An error in a line that makes it unreadable as a packet, so that it has no sender to reply to.
package enum PacketError: Error, Hashable, Sendable {
    /// The line is not JSON.
    case notJSON(JSONSyntaxError)
    /// The line is JSON, but not an object.
    case notAnObject(found: String)
    /// A required key is missing.
    case missing(key: String)
    /// The value of a key has the wrong type.
    case wrong(key: String, expected: String, found: String)
}

extension PacketError: CustomStringConvertible {
    /// A message that says what is wrong and what is expected.
    package var description: String {
        switch self {
        case .notJSON(let error):
            "not JSON: \(error)"
        case .notAnObject(let found):
            "not a packet: expected an object with src, dest and body, found \(found)"
        case .missing(let key):
            "not a packet: \(key) is missing; src, dest, body and body.type are required"
        case .wrong(let key, let expected, let found):
            "not a packet: \(key) must be \(expected), not \(found)"
        }
    }
}
