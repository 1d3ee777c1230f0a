import Engine

/// A reply of a node to a request.
///
/// It is written as bytes, without building JSON values. The caller writes the line up to the name
/// of the receiver, and `writeRest` adds the body:
///
///     {"src":"n0","dest":"c1","body":{"type":"read_ok","in_reply_to":2,"messages":[7,8]}}
///                            ^ writeRest begins here
enum Reply {
    case initializeOK
    case topologyOK
    case broadcastOK
    case readOK(messages: ValueSet)
    /// The reply to gossip that has a `msg_id` other than 0. Such gossip comes from other programs,
    /// because our own nodes send gossip without a `msg_id`.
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
    /// this `msg_id`. `interner` has the JSON texts of the values in the reply to a read.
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
