/// A request to a node, read from the body of a `Packet`. There is one case for each `type`:
///
///     {"type":"init","msg_id":1,"node_id":"n0","node_ids":["n0","n1"]}
///     {"type":"topology","msg_id":2,"topology":{"n0":["n1"],"n1":["n0"]}}
///     {"type":"broadcast","msg_id":3,"message":7}
///     {"type":"read","msg_id":4}
///     {"type":"gossip","messages":[7,8]}
///
/// The first four are Maelstrom's. Nodes send the last to each other.
package enum Request: Hashable, Sendable {
    /// Tells the node its name, and the names of all nodes including its own.
    case initialize(nodeName: String, nodeNames: [String])
    /// Suggests neighbours for each node.
    case topology([NeighborList])
    /// Asks the node to spread a value.
    case broadcast(JSONValue)
    /// Asks for all values that the node holds.
    case read
    /// Carries values, or asks for values, on behalf of another node.
    case gossip(Gossip)

    /// The `type` of each request.
    enum Kind: String, CaseIterable {
        case initialize = "init"
        case topology
        case broadcast
        case read
        case gossip

        init?(_ type: JSONValue) {
            guard case .string(let name) = type,
                let kind = Self.allCases.first(where: { name.equalsASCII($0.rawValue) })
            else { return nil }
            self = kind
        }
    }

    /// A node and the neighbours suggested for it.
    package struct NeighborList: Hashable, Sendable {
        /// The node's name.
        package let node: String
        /// The neighbours' names.
        package let neighbors: [String]
    }

    /// The maximum nesting depth of a broadcast value, which Maelstrom calls a message. Gossip puts
    /// the value three levels deep: in the packet, its body and the array `messages`. That line
    /// must still be within the limit of the receiver's JSON reader.
    static let messageDepthLimit = JSONValue.depthLimit - 3

    /// Creates a request from the body of a packet.
    package init(body: JSONObject) throws(RequestError) {
        let fields = RequestFields(body: body)
        switch try fields.kind {
        case .initialize:
            self = .initialize(
                nodeName: try fields.string("node_id"), nodeNames: try fields.strings("node_ids"))
        case .topology:
            self = .topology(try fields.neighborLists("topology"))
        case .broadcast:
            let message = try fields.value("message")
            guard message.depth <= Self.messageDepthLimit else {
                throw .malformed(
                    "broadcast: message must be nested at most \(Self.messageDepthLimit) deep, "
                        + "not \(message.depth)")
            }
            self = .broadcast(message)
        case .read:
            self = .read
        case .gossip:
            self = .gossip(try fields.gossip)
        }
    }

    /// Throws if the JSON text of a broadcast value in the request has more than `sizeLimit` bytes.
    func checkValues(sizeLimit: Int) throws(RequestError) {
        switch self {
        case .initialize, .topology, .read:
            break
        case .broadcast(let message):
            try Self.check([message], sizeLimit: sizeLimit, subject: "broadcast: message")
        case .gossip(let gossip):
            try Self.check(gossip.allValues, sizeLimit: sizeLimit, subject: "gossip: each value")
        }
    }

    /// Throws if one of `values` is too long. The error's text begins with `subject`.
    private static func check(
        _ values: [JSONValue], sizeLimit: Int, subject: String
    ) throws(RequestError) {
        var text: [UInt8] = []
        for value in values {
            text.removeAll(keepingCapacity: true)
            value.write(into: &text)
            guard text.count <= sizeLimit else {
                throw .malformed(
                    "\(subject) must be at most \(sizeLimit) bytes long, not \(text.count), to fit "
                        + "in a line between nodes")
            }
        }
    }
}

/// An error that a node replies with, in Maelstrom's terms.
package struct RequestError: Error, Hashable, Sendable {
    /// Maelstrom's error codes.
    package enum Code: Int, Hashable, Sendable {
        /// The node does not support requests of this type.
        case notSupported = 10
        /// The node cannot serve the request yet.
        case temporarilyUnavailable = 11
        /// A key of the request is missing or has a wrong value.
        case malformedRequest = 12
    }

    /// The kind of error.
    package let code: Code
    /// A message that says what is wrong and what is expected.
    package let text: String

    static func malformed(_ text: String) -> RequestError {
        RequestError(code: .malformedRequest, text: text)
    }
}

extension RequestError: CustomStringConvertible {
    /// The message with the error code.
    package var description: String { "\(text) (error \(code.rawValue))" }
}
