import Maelstrom

/// A request to a key-value service, with the answer.
struct StoreAccess {
    let request: Conversation.Message
    /// The message with the answer; nil if the node expected none.
    let answer: Conversation.Message?
    let body: JSONObject
    let result: JSONObject
    /// The newest value of the key when the service got the request; nil if there was none.
    let newest: JSONValue?

    var store: String { request.destination }
    var node: String { request.sender }
    var key: JSONValue { body["key"] ?? .null }

    /// True if the request has changed the key.
    var isChange: Bool { request.type != "read" && result["type"] != "error" }

    /// The value that the request was to leave; nil for a read.
    var change: JSONValue? {
        switch request.type {
        case "write": body["value"]
        case "cas": body["to"]
        default: nil
        }
    }

    /// The number that the change adds; nil if it is none.
    var difference: Int? {
        guard let new = change?.integer else { return nil }
        if request.type == "cas" { return body["from"]?.integer.map { new &- $0 } }
        return new &- (newest?.integer ?? 0)
    }

    /// The request with its answer, such as `cas "sum" from 3 to 5 → ok`.
    var words: String { "\(body.words) → \(result.answerWords)" }

    /// Returns all requests in the order in which the services got them.
    static func all(in conversation: Conversation) -> [StoreAccess] {
        var newest: [[JSONValue]: JSONValue] = [:]
        let requests = conversation.messages.filter {
            ["lin-kv", "seq-kv", "lww-kv"].contains($0.destination) && $0.arrival != nil
        }
        return requests.sorted { $0.arrival ?? 0 < $1.arrival ?? 0 }.compactMap { request in
            let answer = conversation.answer(to: request)
            let body = request.body
            let place = [.string(request.destination), body["key"] ?? .null]
            let access = StoreAccess(
                request: request, answer: answer, body: body, result: answer?.body ?? [:],
                newest: newest[place])
            if access.isChange, let value = access.change { newest[place] = value }
            return access
        }
    }
}
