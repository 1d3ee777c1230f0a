/// A request to a node.
public enum Request: Hashable, Sendable {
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

        /// Creates a kind from the `type` of a request; nil if it is unknown.
        init?(_ type: JSONValue) {
            guard case .string(let name) = type,
                let kind = Self.allCases.first(where: { name.isName($0.rawValue) })
            else { return nil }
            self = kind
        }
    }

    /// A node and the neighbours suggested for it.
    public struct NeighborList: Hashable, Sendable {
        /// The node's name.
        public let node: String
        /// The neighbours' names.
        public let neighbors: [String]
    }

    /// The maximum depth of a broadcast value. Gossip adds three levels: the packet, its body and
    /// the list of messages.
    static let messageDepthLimit = JSONValue.depthLimit - 3

    /// Creates a request from the body of a packet.
    public init(body: JSONObject) throws(RequestError) {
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

    /// Throws if a value in the request is longer than `sizeLimit` bytes.
    func checkValues(sizeLimit: Int) throws(RequestError) {
        let (name, values): (String, [JSONValue]) =
            switch self {
            case .initialize, .topology, .read: ("", [])
            case .broadcast(let message): ("broadcast: message", [message])
            case .gossip(let gossip): ("gossip: each value", gossip.allValues)
            }
        var text: [UInt8] = []
        for value in values {
            text.removeAll(keepingCapacity: true)
            value.write(into: &text)
            guard text.count <= sizeLimit else {
                throw .malformed(
                    "\(name) must be at most \(sizeLimit) bytes long, not \(text.count), to fit in a "
                        + "line between nodes")
            }
        }
    }
}

/// Typed access to the keys of a request's body.
///
/// Errors name the request, the key, the value found and the type expected.
struct RequestFields {
    let body: JSONObject

    var kind: Request.Kind {
        get throws(RequestError) {
            let type = body["type"] ?? nil
            if let kind = Request.Kind(type) { return kind }
            guard case .string = type else {
                throw .malformed("type must be a string, not \(type.summary)")
            }
            let known = Request.Kind.allCases.map(\.rawValue).joined(separator: ", ")
            throw RequestError(
                code: .notSupported, text: "the type \(type.summary) is not one of \(known)")
        }
    }

    func value(_ key: String) throws(RequestError) -> JSONValue {
        guard let value = body[key] else { throw malformed(key, "any JSON value", nil) }
        return value
    }

    func string(_ key: String) throws(RequestError) -> String {
        guard case .string(let string) = body[key] else {
            throw malformed(key, "a string", body[key])
        }
        return string
    }

    func array(_ key: String) throws(RequestError) -> [JSONValue] {
        guard case .array(let elements) = body[key] else {
            throw malformed(key, "an array", body[key])
        }
        return elements
    }

    func strings(_ key: String) throws(RequestError) -> [String] {
        try strings(in: body[key], of: key)
    }

    /// Nil when the key is absent.
    func optionalArray(_ key: String) throws(RequestError) -> [JSONValue]? {
        body[key] == nil ? nil : try array(key)
    }

    /// Nil when the key is absent.
    func optionalBool(_ key: String) throws(RequestError) -> Bool? {
        switch body[key] {
        case nil: return nil
        case .bool(let bool): return bool
        case let other: throw malformed(key, "true or false", other)
        }
    }

    func neighborLists(_ key: String) throws(RequestError) -> [Request.NeighborList] {
        guard case .object(let lists) = body[key] else {
            throw malformed(key, "an object from each node to its neighbours", body[key])
        }
        var result: [Request.NeighborList] = []
        for list in lists.members {
            let name = JSONValue.string(list.key).summary
            let neighbors = try strings(in: list.value, of: "\(key)[\(name)]")
            result.append(Request.NeighborList(node: list.key, neighbors: neighbors))
        }
        return result
    }

    private func strings(
        in value: JSONValue?, of key: String
    ) throws(RequestError) -> [String] {
        guard case .array(let elements) = value else {
            throw malformed(key, "an array of strings", value)
        }
        var strings: [String] = []
        for element in elements {
            guard case .string(let string) = element else {
                throw malformed(
                    key, "an array of strings", found: "an array with \(element.summary)")
            }
            strings.append(string)
        }
        return strings
    }

    var gossip: Gossip {
        get throws(RequestError) {
            let messages = try array("messages")
            let repairs = try optionalBool("repair") ?? false
            let pulls = try optionalBool("pull") ?? false
            switch (try optionalArray("digest"), try optionalArray("wanted")) {
            case (nil, nil):
                let plain: Gossip.Purpose = repairs ? .repair : .dissemination
                return Gossip(
                    messages: messages, purpose: pulls ? .pull : plain,
                    controlMessage: try controlMessage)
            case (let digest?, nil) where !pulls:
                guard messages.isEmpty else {
                    throw .malformed(
                        "gossip: messages must be empty if there is a digest, "
                            + "not \(messages.count) long")
                }
                return Gossip(messages: [], purpose: .digest(digest))
            case (nil, let wanted?) where !pulls:
                return Gossip(messages: messages, purpose: .wanted(wanted))
            default:
                throw .malformed("gossip: a request may have only one of pull, digest and wanted")
            }
        }
    }

    /// The protocol's control message, if any.
    private var controlMessage: Gossip.ControlMessage? {
        get throws(RequestError) {
            if body["says"] == nil { return nil }
            var numbers: [Int] = []
            for element in try optionalArray("numbers") ?? [] {
                guard let number = element.integer else {
                    throw malformed(
                        "numbers", "an array of whole numbers",
                        found: "an array with \(element.summary)")
                }
                numbers.append(number)
            }
            return Gossip.ControlMessage(
                verb: try string("says"), named: try optionalArray("about") ?? [],
                numbers: numbers, data: body["data"] == nil ? "" : try string("data"))
        }
    }

    private func malformed(
        _ key: String, _ expected: String, _ found: JSONValue?
    ) -> RequestError {
        malformed(key, expected, found: found?.summary)
    }

    /// Returns the error that the value of `key` is `found` (nil if it is missing) instead of what
    /// was `expected`.
    private func malformed(_ key: String, _ expected: String, found: String?) -> RequestError {
        let request = (try? kind)?.rawValue ?? "request"
        let mistake = found.map { "must be \(expected), not \($0)" }
        return .malformed(
            "\(request): \(key) \(mistake ?? "is missing; it must be \(expected)")")
    }
}

/// An error that a node replies with, in Maelstrom's terms.
public struct RequestError: Error, Hashable, Sendable {
    /// Maelstrom's error codes.
    public enum Code: Int, Hashable, Sendable {
        /// The node does not support requests of this type.
        case notSupported = 10
        /// The node cannot serve the request yet.
        case temporarilyUnavailable = 11
        /// A key of the request is missing or has a wrong value.
        case malformedRequest = 12
    }

    /// The kind of error.
    public let code: Code
    /// A message that says what is wrong and what is expected.
    public let text: String

    /// Returns the error that a key of a request is missing or has a wrong value.
    static func malformed(_ text: String) -> RequestError {
        RequestError(code: .malformedRequest, text: text)
    }
}

extension RequestError: CustomStringConvertible {
    /// The message with the error code.
    public var description: String { "\(text) (error \(code.rawValue))" }
}
