import Checkers
import Engine
import Maelstrom

/// A request to a key-value service, with the reply.
struct StoreAccess {
    /// A key of one service.
    struct StoreKey: Hashable {
        let store: String
        let key: JSONValue
    }

    let request: TrafficLog.Message
    /// The message with the reply; nil if there is none.
    let answer: TrafficLog.Message?
    let requestBody: JSONObject
    let replyBody: JSONObject
    /// The newest value of the key when the service got the request; nil if there was none.
    let latestStoredValue: JSONValue?

    var store: String { request.destination }
    var node: String { request.sender }
    var key: JSONValue { requestBody["key"] ?? .null }
    var storeKey: StoreKey { StoreKey(store: store, key: key) }
    var isRead: Bool { request.type == "read" }

    /// True if the service has accepted a `write` or a `cas`. Without a reply, that is computed
    /// from the newest value.
    var isAcceptedChange: Bool {
        guard attemptedValue != nil, replyBody["type"] != "error" else { return false }
        guard answer == nil, request.type == "cas" else { return true }
        return latestStoredValue.map { $0 == requestBody["from"] }
            ?? (requestBody["create_if_not_exists"] == true)
    }

    /// The value that the request tries to store; nil for a read.
    var attemptedValue: JSONValue? {
        switch request.type {
        case "write": requestBody["value"]
        case "cas": requestBody["to"]
        default: nil
        }
    }

    /// The number that a `cas` tries to add, or that a `write` adds to the newest value; nil if the
    /// values are not numbers.
    var difference: Int? {
        guard let new = attemptedValue?.integer else { return nil }
        if request.type == "cas", let old = requestBody["from"]?.integer { return new &- old }
        return new &- (latestStoredValue?.integer ?? 0)
    }

    /// True if a read has returned something other than the newest value.
    var isStale: Bool { isRead && answer != nil && replyBody["value"] != latestStoredValue }

    /// The request with its reply, such as `cas "sum" from 3 to 5 → ok`.
    var summary: String { "\(requestBody.bodySummary) → \(replyBody.replySummary)" }

    /// The access as one line, with the time at which the service carried it out.
    var line: String {
        let values =
            request.type == "cas"
            ? " from \((requestBody["from"] ?? .null).abridged) to \((attemptedValue ?? .null).abridged)"
            : attemptedValue.map { " \($0.abridged)" } ?? ""
        let outcome =
            answer == nil
            ? "no reply"
            : replyBody["value"]?.abridged ?? replyBody["code"].map {
                "error \($0)\($0 == 20 ? " (no such key)" : "")"
            } ?? "ok"
        return "\(request.time.secondsText)  \(node) asks \(store): \(request.type) \(key.abridged)"
            + "\(values) → \(outcome)"
            + (isStale ? " (the last write was \(latestStoredValue?.abridged ?? "none"))" : "")
            + (answer?.dropReason == nil ? "" : " (the reply was lost)")
    }

    /// Returns all requests in the order in which the services got them.
    static func all(in trafficLog: TrafficLog) -> [StoreAccess] {
        var newest: [StoreKey: JSONValue] = [:]
        let requests = trafficLog.messages.filter {
            ["lin-kv", "seq-kv", "lww-kv"].contains($0.destination) && $0.arrivalOrder != nil
        }
        return requests.sorted { $0.arrivalOrder ?? 0 < $1.arrivalOrder ?? 0 }.map { request in
            let answer = trafficLog.answer(to: request)
            let (body, result) = (request.body, answer?.body ?? [:])
            let cell = StoreKey(store: request.destination, key: body["key"] ?? .null)
            // The write before it may be older than the part of the run that is kept.
            let first = trafficLog.isComplete ? nil : result["value"]
            let access = StoreAccess(
                request: request, answer: answer, requestBody: body, replyBody: result,
                latestStoredValue: newest[cell] ?? first)
            if access.isAcceptedChange { newest[cell] = access.attemptedValue }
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
