import Checkers
import Engine
import Maelstrom

/// A request to a key-value service, with the reply.
struct StoreAccess {
    /// A key of one service.
    struct Cell: Hashable {
        let store: String
        let key: JSONValue
    }

    let request: TrafficLog.Message
    /// The message with the reply; nil if there is none.
    let answer: TrafficLog.Message?
    let body: JSONObject
    let result: JSONObject
    /// The newest value of the key when the service got the request; nil if there was none.
    let newest: JSONValue?

    var store: String { request.destination }
    var node: String { request.sender }
    var key: JSONValue { body["key"] ?? .null }
    var cell: Cell { Cell(store: store, key: key) }
    var isRead: Bool { request.type == "read" }

    /// True if the service has accepted a `write` or a `cas`. Without a reply, that is computed
    /// from the newest value.
    var isChange: Bool {
        guard change != nil, result["type"] != "error" else { return false }
        guard answer == nil, request.type == "cas" else { return true }
        return newest.map { $0 == body["from"] } ?? (body["create_if_not_exists"] == true)
    }

    /// The value that the request tries to store; nil for a read.
    var change: JSONValue? {
        switch request.type {
        case "write": body["value"]
        case "cas": body["to"]
        default: nil
        }
    }

    /// The number that a `cas` tries to add, or that a `write` adds to the newest value; nil if the
    /// values are not numbers.
    var difference: Int? {
        guard let new = change?.integer else { return nil }
        if request.type == "cas", let old = body["from"]?.integer { return new &- old }
        return new &- (newest?.integer ?? 0)
    }

    /// True if a read has returned something other than the newest value.
    var isStale: Bool { isRead && answer != nil && result["value"] != newest }

    /// The request with its reply, such as `cas "sum" from 3 to 5 → ok`.
    var words: String { "\(body.words) → \(result.replySummary)" }

    /// The access as one line, with the time at which the service carried it out.
    var line: String {
        let values =
            request.type == "cas"
            ? " from \((body["from"] ?? .null).abridged) to \((change ?? .null).abridged)"
            : change.map { " \($0.abridged)" } ?? ""
        let outcome =
            answer == nil
            ? "no reply"
            : result["value"]?.abridged ?? result["code"].map {
                "error \($0)\($0 == 20 ? " (no such key)" : "")"
            } ?? "ok"
        return "\(request.time.seconds)  \(node) asks \(store): \(request.type) \(key.abridged)"
            + "\(values) → \(outcome)"
            + (isStale ? " (the last write was \(newest?.abridged ?? "none"))" : "")
            + (answer?.loss == nil ? "" : " (the reply was lost)")
    }

    /// Returns all requests in the order in which the services got them.
    static func all(in trafficLog: TrafficLog) -> [StoreAccess] {
        var newest: [Cell: JSONValue] = [:]
        let requests = trafficLog.messages.filter {
            ["lin-kv", "seq-kv", "lww-kv"].contains($0.destination) && $0.arrival != nil
        }
        return requests.sorted { $0.arrival ?? 0 < $1.arrival ?? 0 }.map { request in
            let answer = trafficLog.answer(to: request)
            let (body, result) = (request.body, answer?.body ?? [:])
            let cell = Cell(store: request.destination, key: body["key"] ?? .null)
            // The write before it may be older than the part of the run that is kept.
            let first = trafficLog.isComplete ? nil : result["value"]
            let access = StoreAccess(
                request: request, answer: answer, body: body, result: result,
                newest: newest[cell] ?? first)
            if access.isChange { newest[cell] = access.change }
            return access
        }
    }
}

extension JSONValue {
    /// The JSON text; for a long value, only its beginning and its end.
    var abridged: String {
        let text = description
        return text.count > 64 ? "\(text.prefix(24)) … \(text.suffix(36))" : text
    }
}
