import Checkers
import Maelstrom
import Workloads

/// A sequential implementation of every workload, with one copy of the data for all nodes. It
/// gives the replies of the correct nodes in a `ReferenceMachine`.
///
/// For example, a counter at 3 answers `{"type": "read", "msg_id": 5}` with
/// `{"in_reply_to": 5, "type": "read_ok", "value": 3}`.
struct SequentialModel {
    // Maelstrom's error codes.
    private static let keyDoesNotExist = 20
    private static let preconditionFailed = 22

    private let workload: any MaelstromWorkload
    /// The sum of a counter, or the latest unique ID that a `generate` request got.
    private var number = 0
    private var elements: [JSONValue] = []
    /// The register, list or log of each key.
    private var values: [JSONValue: JSONValue] = [:]

    init(workload: any MaelstromWorkload) { self.workload = workload }

    mutating func reply(to request: JSONObject) -> JSONObject {
        var reply: JSONObject = ["in_reply_to": request["msg_id"] ?? .null]
        if let code = errorCode(for: request) {
            reply["type"] = "error"
            reply["code"] = JSONValue(code)
            return reply
        }

        reply["type"] = .string("\(request.type)_ok")
        let result = execute(request)
        // A reply has at most one field for a result, such as `value` in a `read_ok`.
        if let field = workload.replyFieldsByType[request.type]?.first {
            reply[field.name] = result
        }
        return reply
    }

    /// Returns the error for a missing register, or for a compare-and-set (`cas`) that expects
    /// another value; nil if the request can be executed.
    private func errorCode(for request: JSONObject) -> Int? {
        // The read of a set or a counter has no key, and never fails.
        guard ["read", "cas"].contains(request.type), let key = request["key"] else { return nil }
        guard let value = values[key] else { return Self.keyDoesNotExist }

        let expectsOtherValue = request.type == "cas" && value != request["from"]
        return expectsOtherValue ? Self.preconditionFailed : nil
    }

    /// Executes a request, and returns the value of its reply's field; null if it has none.
    private mutating func execute(_ request: JSONObject) -> JSONValue {
        func field(_ name: String) -> JSONValue { request[name] ?? .null }

        switch (workload.kind, request.type) {
        case (_, "echo"): return field("echo")
        case (_, "generate"):
            number += 1
            return JSONValue(number)

        // Sets and counters.
        case (.set, "read"): return .array(elements)
        case (.set, "broadcast"), (.set, "add"):
            let element = workload.historyValue(of: request)
            elements.append(element)
        case (.counter, "read"): return JSONValue(number)
        case (.counter, "add"): number += field("delta").integer ?? 0

        // Logs, which are lists of `[offset, message]` pairs.
        case (_, "send"):
            let offset = JSONValue(list(at: field("key")).count)
            append([offset, field("msg")], to: field("key"))
            return offset
        case (_, "poll"): return messages(from: field("offsets"))
        // Commits are not stored, so there are none to list.
        case (_, "list_committed_offsets"): return .object(JSONObject())

        // Registers and transactions.
        case (_, "read"): return values[field("key")] ?? .null
        case (_, "write"): values[field("key")] = field("value")
        case (_, "cas"): values[field("key")] = field("to")
        case (_, "txn"):
            return .array(field("txn").arrayOrEmpty.map { execute(step: $0.arrayOrEmpty) })

        // Requests such as `init`, `topology` and `commit_offsets` only need an acknowledgement.
        default: break
        }
        return .null
    }

    /// Answers a poll. For the `offsets` `{"9": 2}`, it returns log "9" from offset 2 on, such as
    /// `{"9": [[2, 40], [3, 41]]}`.
    private func messages(from offsets: JSONValue) -> JSONValue {
        let requested = offsets.object?.members ?? []
        return JSONValue(
            members: requested.map { member in
                let log = list(at: .string(member.key))
                let firstOffset = member.value.integer ?? 0
                return (member.key, .array(Array(log.dropFirst(firstOffset))))
            })
    }

    /// Executes a step of a transaction, such as `["r", 7, null]` or `["append", 7, 3]`, and
    /// returns it as in the reply.
    private mutating func execute(step: [JSONValue]) -> JSONValue {
        let function = step[0]
        let key = step[1]
        switch function {
        case "r": return [function, key, values[key] ?? .null]
        case "append": append(step[2], to: key)
        default: values[key] = step[2]  // A write: ["w", 7, 3]
        }
        return .array(step)
    }

    private func list(at key: JSONValue) -> [JSONValue] { values[key]?.arrayOrEmpty ?? [] }

    private mutating func append(_ element: JSONValue, to key: JSONValue) {
        values[key] = .array(list(at: key) + [element])
    }
}
