public import Engine
// Re-exported, so that users of this library get the JSON types. They are a separate module so that
// other modules can be compiled in parallel with the engine.
@_exported public import JSON

/// A message of Maelstrom's protocol, with its sender and receiver.
public struct Packet: Hashable, Sendable {
    /// The maximum length, in bytes, of the lines that our nodes read, and send to each other.
    public static let lineLimit = 64 << 20

    /// The name of the sender, a node or a client.
    public let source: String
    /// The name of the receiver.
    public let destination: String
    /// The content of the message, which has a `type`.
    public let body: JSONObject
    /// The `msg_id` that a reply must refer to, possibly 0; nil if the sender does not ask for a
    /// reply.
    public let messageID: Int?

    /// Creates a packet from a line of JSON. Unknown keys and a null `msg_id` are ignored.
    public init(parsing line: ArraySlice<UInt8>) throws(PacketError) {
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
        if let id = body["msg_id"], id != .null, id.integer == nil {
            throw .wrong(
                key: "body.msg_id", expected: "a whole number of 64 bits", found: id.summary)
        }
        self.body = body
        messageID = body["msg_id"]?.integer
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

    /// True if the packet is a reply: it has a reply's type, or it has an `in_reply_to` and is not
    /// a request that a node serves.
    var isReply: Bool {
        guard let type = body["type"], case .string = type, Request.Kind(type) == nil else {
            return false
        }
        return Reply.types.contains(type) || (body["in_reply_to"] ?? .null) != .null
    }

    /// The sender of a request, and the `msg_id` that the reply must refer to.
    struct Sender: Sendable {
        let name: String
        let messageID: Int
    }

    /// The sender of the request; nil if it does not ask for a reply.
    var sender: Sender? { messageID.map { Sender(name: source, messageID: $0) } }

    /// Returns the beginning of a packet's line, up to the name of its receiver.
    static func lineStart(from source: String) -> [UInt8] {
        var start = Array(#"{"src":"#.utf8)
        start.append(json: source)
        start += #","dest":"#.utf8
        return start
    }
}

/// A reply of a node to a request.
enum Reply {
    case initializeOK
    case topologyOK
    case broadcastOK
    /// All values that the node holds.
    case readOK(messages: ValueSet)
    /// The node has received gossip with a `msg_id` other than 0. Our nodes add no `msg_id`.
    case gossipOK
    case error(RequestError)

    /// The `type` of every kind of reply.
    static let types: Set<JSONValue> = [
        "init_ok", "topology_ok", "broadcast_ok", "read_ok", "gossip_ok", "error",
    ]

    /// The part of a line between the name of its receiver and the `msg_id` of the request.
    private var bodyStart: String {
        switch self {
        case .initializeOK: #","body":{"type":"init_ok","in_reply_to":"#
        case .topologyOK: #","body":{"type":"topology_ok","in_reply_to":"#
        case .broadcastOK: #","body":{"type":"broadcast_ok","in_reply_to":"#
        case .readOK: #","body":{"type":"read_ok","in_reply_to":"#
        case .gossipOK: #","body":{"type":"gossip_ok","in_reply_to":"#
        case .error: #","body":{"type":"error","in_reply_to":"#
        }
    }

    /// Appends the rest of a line after the name of its receiver, as the reply to the request with
    /// this `msg_id`.
    func writeRest(
        inReplyTo messageID: Int, _ interner: MessageInterner, into line: inout [UInt8]
    ) {
        line += bodyStart.utf8
        line.append(decimal: messageID)
        switch self {
        case .readOK(let messages):
            line += #","messages":["#.utf8
            interner.write(messages, into: &line)
            line.append(UInt8(ascii: "]"))
        case .error(let error):
            line += #","code":\#(error.code.rawValue),"text":"#.utf8
            line.append(json: error.text)
        case .initializeOK, .topologyOK, .broadcastOK, .gossipOK:
            break
        }
        line += "}}\n".utf8
    }
}

/// An error in a line that makes it unreadable as a packet, so that it has no sender to reply to.
public enum PacketError: Error, Hashable, Sendable {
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
    public var description: String {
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

/// The names of a cluster's nodes, and the number that the engine uses for each.
public struct NodeNames: Sendable {
    private let names: [String]
    private let numbers: [JSONValue: NodeID]

    /// Creates a numbering of `names` by their order; nil if a name occurs twice.
    public init?(_ names: [String]) {
        self.names = names
        numbers = Dictionary(
            zip(names.map(JSONValue.string), names.indices.map(NodeID.init)),
            uniquingKeysWith: { first, _ in first })
        guard numbers.count == names.count else { return nil }
    }

    /// The number of nodes.
    public var count: Int { names.count }

    /// The name with the longest JSON text; empty if there are no nodes.
    var longest: String {
        let sizes = names.map { JSONValue.string($0).description.utf8.count }
        return zip(names, sizes).max { $0.1 < $1.1 }?.0 ?? ""
    }

    /// Returns the number of the node called `name`; nil if there is none.
    public func number(of name: String) -> NodeID? { numbers[.string(name)] }

    /// Returns the name of `node`, which must be in the cluster.
    public func name(_ node: NodeID) -> String { names[node.index] }
}
