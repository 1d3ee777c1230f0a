package import Checkers
package import Engine
package import Maelstrom

/// A workload: its clients, its checker, and how the dashboard shows its operations.
///
/// `Workloads.all` lists the workloads.
package protocol MaelstromWorkload: Sendable {
    /// A field of a reply besides `type`, `in_reply_to` and an optional `msg_id`.
    typealias ReplyField = (name: String, kind: FieldKind)

    /// The name in Maelstrom, such as `unique-ids`.
    var name: String { get }
    /// The data type that the nodes implement.
    var kind: WorkloadKind { get }
    /// The fields of the reply to each type of client request.
    var replyFieldsByType: [String: [ReplyField]] { get }
    /// The names of operations in Jepsen's histories.
    var operationNames: Set<String> { get }
    /// The names of the steps of transactions in such histories.
    var transactionStepNames: Set<String> { get }
    /// The kinds of requests from which the simulation draws uniformly. If the clients choose their
    /// own requests, one kind is enough.
    var requestKinds: [RequestKind] { get }
    /// The types of operations that change nothing, for which a time-out counts as a failure.
    var readOnlyTypes: Set<String> { get }
    /// True if a node's error can mean that an operation did not take effect.
    var hasDefiniteErrors: Bool { get }
    /// The error codes that correct nodes also return.
    var expectedErrorCodes: Set<Int> { get }
    /// The options that apply to this workload.
    var supportedOptions: Set<WorkloadOption> { get }
    /// The keys under which messages between nodes carry values.
    var valueKeys: Set<String> { get }
    /// The advice for nodes that need each other's data but exchange no messages.
    var replicationAdvice: String { get }

    /// Returns true if the workload has such operations.
    func recognizes(_ operation: HistoryOperation) -> Bool

    /// Returns why the clients cannot start and how to fix that, without a full stop; nil if they
    /// can.
    func setupProblem(in setup: WorkloadSetup) -> String?

    /// Returns the request that every node gets before the first operation; nil for none.
    ///
    /// `neighbors` has the names of each node's neighbours.
    func setupRequest(neighbors: [(node: String, neighbors: [String])]) -> ClientRequest?

    /// Creates the clients of a run.
    func makeClients(_ setup: WorkloadSetup) -> any WorkloadClients

    /// Returns the value of a request in the form of Jepsen's histories.
    func historyValue(of request: JSONObject) -> JSONValue

    /// Returns the value of a successful outcome in the form of Jepsen's histories.
    func historyValue(of reply: JSONObject, to request: JSONObject) -> JSONValue

    /// Returns a remark if a well-formed reply does not match its request.
    func mismatch(between reply: JSONObject, and request: JSONObject) -> ReplyMistake?

    /// Creates the checker of a run.
    func makeChecker(_ options: WorkloadOptions) -> any HistoryChecker

    /// Returns the dashboard's view of a successful operation with this value; nil to show nothing.
    func keyedAnswer(_ value: JSONValue, to function: String) -> KeyedAnswer?
}

extension MaelstromWorkload {
    package var operationNames: Set<String> { Set(replyFieldsByType.keys) }
    package var transactionStepNames: Set<String> { [] }
    package var requestKinds: [RequestKind] { [.call(0...0)] }
    package var readOnlyTypes: Set<String> { [] }
    package var hasDefiniteErrors: Bool { true }
    package var expectedErrorCodes: Set<Int> { [] }
    package var supportedOptions: Set<WorkloadOption> { [] }
    package var valueKeys: Set<String> { [] }
    package var replicationAdvice: String {
        "Let one node own each key and ask it, or keep the data in lin-kv."
    }

    /// True if nodes are told their neighbours.
    package var hasTopology: Bool { setupRequest(neighbors: []) != nil }

    package func recognizes(_ operation: HistoryOperation) -> Bool { hasRequest(of: operation) }

    /// Returns true if the workload has such a request, whatever its outcome.
    func hasRequest(of operation: HistoryOperation) -> Bool {
        guard operationNames.contains(operation.function) else { return false }
        return operation.function != "txn"
            || operation.request.arrayOrEmpty.allSatisfy {
                $0.arrayOrEmpty.first?.string.map(transactionStepNames.contains) ?? true
            }
    }

    package func setupProblem(in setup: WorkloadSetup) -> String? { nil }

    package func setupRequest(neighbors: [(node: String, neighbors: [String])]) -> ClientRequest? {
        nil
    }

    package func historyValue(of request: JSONObject) -> JSONValue {
        request.members.first { $0.key != "type" }?.value ?? .null
    }

    package func historyValue(of reply: JSONObject, to request: JSONObject) -> JSONValue {
        guard let field = replyFieldsByType[request.type]?.first else {
            return historyValue(of: request)
        }
        return reply[field.name] ?? .null
    }

    package func mismatch(between reply: JSONObject, and request: JSONObject) -> ReplyMistake? {
        nil
    }

    package func keyedAnswer(_ value: JSONValue, to function: String) -> KeyedAnswer? { nil }

    /// Returns the values that a reply shows, or that it acknowledges; empty if clients add none.
    package func values(
        shownBy reply: JSONObject, to action: ClientOperation.Action
    ) -> [JSONValue] {
        if valueKeys.isEmpty { return [] }
        if case .broadcast(let value) = action { return [JSONValue(value.index)] }
        return historyValue(of: reply, to: ["type": "read"]).arrayOrEmpty
    }
}

extension JSONValue {
    /// The value in a few characters for the screen: a number, the last element of a list, or a
    /// dash.
    var briefText: String {
        switch self {
        case .null: "–"
        case .array(let elements): elements.last.map { "…\($0.briefText)" } ?? "–"
        default: plainText
        }
    }
}

/// The meaning of a reply for its client.
package enum ReplyCheck: Sendable {
    /// The reply is well-formed.
    case ok
    /// The node replied with an error. `isDefinite` is true if the operation did not take effect.
    case error(isDefinite: Bool)
    /// The reply has the wrong type or the wrong fields, so the client cannot use it.
    case malformed(ReplyMistake)
}

/// Maelstrom's definite error codes, which mean that the operation did not take effect.
private let definiteErrors: Set = [1, 10, 11, 12, 14, 20, 21, 22, 30]

extension MaelstromWorkload {
    /// Checks the reply to a request of this type as Maelstrom does: it must have exactly the
    /// fields of its type.
    package func check(_ reply: JSONObject, to type: String) -> ReplyCheck {
        if reply["type"] == "error" {
            let code = reply["code"]?.integer ?? -1
            return .error(isDefinite: definiteErrors.contains(code))
        }
        let replyType = "\(type)_ok"
        guard reply["type"] == .string(replyType) else {
            let found = (reply["type"] ?? .null).summary
            return .malformed(
                ReplyMistake(
                    "answered \(type) with the type \(found)",
                    advice: "The type of the reply must be \"\(replyType)\"."))
        }
        let common = ["type", "in_reply_to", "msg_id"]
        let replyFields = replyFieldsByType[type] ?? []
        let names = replyFields.map(\.name)
        let wrong = { (name: String, expected: String, value: JSONValue?) in
            let mistake = value.map { "in which '\(name)' is \($0.summary)" } ?? "without '\(name)'"
            return ReplyMistake(
                "answered \(type) with a reply \(mistake)",
                advice: "In \(replyType), '\(name)' must be \(expected).")
        }
        if let id = reply["msg_id"], !id.isWholeNumber {
            return .malformed(wrong("msg_id", "a whole number", id))
        }
        for (name, kind) in replyFields {
            guard let value = reply[name] else {
                return .malformed(wrong(name, kind.text, nil))
            }
            if case .messages = kind, let remark = Self.missingOffsets(in: value) {
                return .malformed(remark)
            }
            if let (part, advice) = kind.wrongPart(of: value) {
                return .malformed(
                    ReplyMistake(
                        "answered \(type) with a reply in which '\(name)' has \(part)",
                        advice: advice))
            }
            if !kind.accepts(value) { return .malformed(wrong(name, kind.text, value)) }
        }
        if let extra = reply.members.first(where: { !(common + names).contains($0.key) }) {
            let fields = (["type", "in_reply_to"] + names).joined(separator: ", ")
            let key = JSONValue.string(extra.key).summary
            return .malformed(
                ReplyMistake(
                    "answered \(type) with an unexpected field: \(key)",
                    advice: "\(replyType) has only \(fields). Make a new body for the reply, and "
                        + "do not send the request's fields back."))
        }
        return .ok
    }

    /// Returns a remark if polled messages lack integer offsets; otherwise nil.
    private static func missingOffsets(in value: JSONValue) -> ReplyMistake? {
        for list in value.object?.members ?? [] {
            let key = JSONValue.string(list.key)
            if let offset = list.value.arrayOrEmpty.lazy.compactMap(\.arrayOrEmpty.first).first,
                !offset.isWholeNumber
            {
                return ReplyMistake(
                    "answered poll with the offset \(offset.summary)",
                    advice: "Offsets must be whole numbers: {\(key): [[0, message], …]}.")
            }
            guard let first = list.value.arrayOrEmpty.first, first.arrayOrEmpty.isEmpty else {
                continue
            }
            return ReplyMistake(
                "answered poll with messages without their offsets: "
                    + "{\(key): [\(first)\(list.value.arrayOrEmpty.count > 1 ? ", …" : "")]}",
                advice:
                    "Each message must be a pair [offset, message]: {\(key): [[0, \(first)], …]}.")
        }
        return nil
    }
}

/// A kind of value in a reply.
package enum FieldKind: Sendable {
    case anything
    case integer
    /// A list, or null for an empty list.
    case list
    /// The steps of a transaction: a list of lists with a name, a key and a value.
    case steps
    /// An object with a list of messages for each key, each with its offset before it.
    case messages
    /// An object with an integer for each key.
    case offsets

    fileprivate var text: String {
        switch self {
        case .anything: "present"
        case .integer: "a whole number"
        case .list: "a list"
        case .steps: "a list of steps such as [\"r\", 7, null]"
        case .messages: "an object with lists such as {\"7\": [[offset, message]]}"
        case .offsets: "an object with offsets such as {\"7\": 12}"
        }
    }

    /// Returns true if the value is of this kind, apart from its elements.
    fileprivate func accepts(_ value: JSONValue) -> Bool {
        switch (self, value) {
        case (.anything, _), (.list, .array), (.list, .null), (.steps, .array): true
        case (.messages, .object), (.offsets, .object): true
        case (.integer, _): value.isWholeNumber
        default: false
        }
    }

    /// Returns the first wrong element of a list or an object, with advice; nil if there is none.
    fileprivate func wrongPart(of value: JSONValue) -> (part: String, advice: String)? {
        switch (self, value) {
        case (.steps, .array(let steps)):
            return steps.first { !$0.isTransactionStep }.map {
                (
                    "the step \($0.excerpt)",
                    "Each step is a list of its name, its key and its value: [\"r\", 7, null]."
                )
            }
        case (.offsets, .object(let offsets)):
            return offsets.members.first { !$0.value.isWholeNumber }.map {
                (
                    "\($0.value.summary) for the key \(JSONValue.string($0.key).summary)",
                    "Each offset must be a whole number. Leave out keys without an offset."
                )
            }
        case (.messages, .object(let lists)) where PolledMessages(value) == nil:
            let isWrong = { (list: JSONValue) in PolledMessages(["": list]) == nil }
            return lists.members.first { isWrong($0.value) }.map { list in
                let part = list.value.arrayOrEmpty.first { isWrong([$0]) } ?? list.value
                return (
                    "\(part.excerpt) for the key \(JSONValue.string(list.key).summary)",
                    "Each key has a list of pairs [offset, message], whose offsets are whole numbers."
                )
            }
        default: return nil
        }
    }
}

extension JSONValue {
    /// The JSON text, or its start if it is long.
    fileprivate var excerpt: String {
        let text = description
        return text.utf8.count > 60 ? "\(String(text.unicodeScalars.prefix(60))) …" : text
    }
}

extension [JSONValue] {
    /// Returns the IDs of the elements that are among the `count` values that clients have added.
    package func valueIDs(below count: Int) -> [ValueID] {
        compactMap { $0.integer.flatMap { (0..<count).contains($0) ? ValueID($0) : nil } }
    }
}
