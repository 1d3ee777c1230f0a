import Checkers
import Engine
import Maelstrom

/// A node's request to a key-value service (a *store*), with the reply, such as
/// `cas "sum" from 3 to 5 → ok`. The request is a `read`, a `write` or a `cas` (compare-and-set).
///
/// A *change* is a `write` or a `cas` that the service has accepted.
///
/// `all(in:)` replays the requests of a run, so each access also knows the newest value of its key.
/// That shows whether a read was stale, or how much a write has added.
struct StoreAccess {
    struct StoreKey: Hashable {
        let store: String
        let key: JSONValue
    }

    /// The services: linearizable, sequentially consistent, and last-write-wins.
    private static let storeNames = ["lin-kv", "seq-kv", "lww-kv"]
    private static let missingKeyCode: JSONValue = 20

    let request: TrafficLog.Message
    let answer: TrafficLog.Message?
    let requestBody: JSONObject
    /// Empty if there is no reply.
    let replyBody: JSONObject
    /// The newest value of the key when the service got the request; nil if there was none.
    let latestStoredValue: JSONValue?

    var store: String { request.destination }
    var node: String { request.sender }
    var key: JSONValue { requestBody["key"] ?? .null }
    var storeKey: StoreKey { StoreKey(store: store, key: key) }
    var isRead: Bool { request.type == "read" }

    /// True if the service has accepted a `write` or a `cas`. A `write` without a reply counts as
    /// accepted, and so does a `cas` without a reply if it matches the newest value.
    var isAcceptedChange: Bool {
        let isChange = attemptedValue != nil
        guard isChange else { return false }
        if replyBody["type"] == "error" { return false }

        let isUnansweredCAS = answer == nil && request.type == "cas"
        return isUnansweredCAS ? casMatchesLatestValue : true
    }

    /// True if a `cas` expects the newest value or, if there is none, may create the key.
    private var casMatchesLatestValue: Bool {
        if let latestStoredValue { return latestStoredValue == requestBody["from"] }
        return requestBody["create_if_not_exists"] == .bool(true)
    }

    /// Nil for a read.
    var attemptedValue: JSONValue? {
        switch request.type {
        case "write": requestBody["value"]
        case "cas": requestBody["to"]
        default: nil
        }
    }

    /// The number that a `cas` tries to add, or that a `write` adds to the newest value; nil unless
    /// the request stores an integer. A newest value that is missing or no integer counts as 0.
    var attemptedIncrement: Int? {
        guard let new = attemptedValue?.integer else { return nil }
        if request.type == "cas", let old = requestBody["from"]?.integer { return new &- old }
        return new &- (latestStoredValue?.integer ?? 0)
    }

    /// True if a read has returned something other than the newest value.
    var isStale: Bool { isRead && answer != nil && replyBody["value"] != latestStoredValue }

    // MARK: Text

    /// The request with its reply, such as `cas "sum" from 3 to 5 → ok`.
    var summary: String { "\(requestBody.bodySummary) → \(replyBody.replySummary)" }

    /// The access as one line, with the time at which the service carried it out:
    /// `0.229 s  n1 asks seq-kv: read "sum" → 3 (the last write was 5)`.
    var line: String {
        var text = "\(request.time.secondsText)  \(node) asks \(store): "
        text += "\(requestText) → \(outcomeText)"
        if isStale { text += " (the last write was \(latestStoredValue?.abridged ?? "none"))" }
        let isReplyLost = answer?.dropReason != nil
        if isReplyLost { text += " (the reply was lost)" }
        return text
    }

    /// The request, such as `read "sum"`, `write "sum" 5` or `cas "sum" from 3 to 5`.
    private var requestText: String {
        let typeAndKey = "\(request.type) \(key.abridged)"
        if request.type == "cas" {
            let old = requestBody["from"] ?? .null
            let new = attemptedValue ?? .null
            return "\(typeAndKey) from \(old.abridged) to \(new.abridged)"
        }
        guard let attemptedValue else { return typeAndKey }
        return "\(typeAndKey) \(attemptedValue.abridged)"
    }

    /// The outcome, such as `3`, `ok`, `error 22` or `no reply`.
    private var outcomeText: String {
        guard answer != nil else { return "no reply" }
        if let value = replyBody["value"] { return value.abridged }
        guard let code = replyBody["code"] else { return "ok" }
        return code == Self.missingKeyCode ? "error \(code) (no such key)" : "error \(code)"
    }

    // MARK: Replay

    /// Returns all requests in the order in which the services got them.
    static func all(in trafficLog: TrafficLog) -> [StoreAccess] {
        let requests = trafficLog.messages
            .filter { storeNames.contains($0.destination) && $0.arrivalOrder != nil }
            .sorted { ($0.arrivalOrder ?? 0) < ($1.arrivalOrder ?? 0) }

        var latestValues: [StoreKey: JSONValue] = [:]
        return requests.map { request in
            let answer = trafficLog.answer(to: request)
            let requestBody = request.body
            let replyBody = answer?.body ?? [:]
            let storeKey = StoreKey(store: request.destination, key: requestBody["key"] ?? .null)

            // The log of a long run lacks the oldest messages, perhaps with the key's last write.
            // Then the value in the reply is taken as the newest.
            let presumedValue = trafficLog.isComplete ? nil : replyBody["value"]
            let access = StoreAccess(
                request: request, answer: answer, requestBody: requestBody, replyBody: replyBody,
                latestStoredValue: latestValues[storeKey] ?? presumedValue)

            if access.isAcceptedChange { latestValues[storeKey] = access.attemptedValue }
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
