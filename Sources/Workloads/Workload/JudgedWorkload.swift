public import Engine
public import Histories
public import Maelstrom

/// A workload: its clients, the judgement of their operations, and what the screen shows of them.
///
/// `Workloads.all` lists them.
public protocol JudgedWorkload: Sendable {
    /// A field of a reply beside `type`, `in_reply_to` and an optional `msg_id`.
    typealias ReplyField = (name: String, kind: FieldKind)

    /// The name in Maelstrom, such as `unique-ids`.
    var name: String { get }
    /// The requests of clients by their types, with the fields of the replies.
    var replies: [String: [ReplyField]] { get }
    /// The names of operations in Jepsen's histories.
    var functions: Set<String> { get }
    /// The names of the steps of transactions in such histories.
    var steps: Set<String> { get }
    /// The kinds of requests among which the bench chooses, each equally likely. Clients that
    /// choose themselves need only one.
    var requests: [RequestKind] { get }
    /// The types of operations that change nothing, so that they have failed if there is no reply.
    var harmlessTypes: Set<String> { get }
    /// True if every client reads once more after a quiet time.
    var hasFinalReads: Bool { get }
    /// True if operations have keys, about which the screen tells.
    var hasKeys: Bool { get }
    /// True if a node's error can mean that an operation did not take place.
    var trustsErrors: Bool { get }
    /// The numbers of errors that belong to the answers of right nodes.
    var usualErrors: Set<Int> { get }
    /// The options of transactions and logs that mean something here.
    var options: Set<WorkloadOption> { get }
    /// The keys under which messages between nodes carry values.
    var valueKeys: Set<String> { get }

    /// Returns true if the workload has such operations.
    func contains(_ operation: HistoryOperation) -> Bool

    /// Returns the reason why no client can begin, and the cure, without a full stop; nil if all is
    /// well.
    func obstacle(to setup: WorkloadSetup) -> String?

    /// Returns the request that every node gets before the first operation; nil for none.
    ///
    /// `neighbors` has the names of each node's neighbours.
    func preparation(neighbors: [(node: String, neighbors: [String])]) -> Call?

    /// Creates the clients of a run.
    func clients(_ setup: WorkloadSetup) -> any WorkloadClients

    /// Returns the value of a request in the form of Jepsen's histories.
    func value(of request: JSONObject) -> JSONValue

    /// Returns the value of a successful outcome in the form of Jepsen's histories.
    func value(of reply: JSONObject, to request: JSONObject) -> JSONValue

    /// Returns a remark if a proper reply does not belong to its request.
    func flaw(of reply: JSONObject, to request: JSONObject) -> Remark?

    /// Creates the checker of a run.
    func checker(_ options: WorkloadOptions) -> any HistoryChecker

    /// Returns what the screen shows of a successful outcome with this value; nil for nothing.
    func answer(_ value: JSONValue, to function: String) -> KeyedAnswer?
}

extension JudgedWorkload {
    public var functions: Set<String> { Set(replies.keys) }
    public var steps: Set<String> { [] }
    public var requests: [RequestKind] { [.call(0...0)] }
    public var harmlessTypes: Set<String> { [] }
    public var hasFinalReads: Bool { false }
    public var hasKeys: Bool { false }
    public var trustsErrors: Bool { true }
    public var usualErrors: Set<Int> { [] }
    public var options: Set<WorkloadOption> { [] }
    public var valueKeys: Set<String> { [] }

    /// True if the last reads may be repeated: each shows all that its node knows, and the latest
    /// one of a client decides.
    public var hasRepeatableReads: Bool { hasFinalReads && !hasKeys }
    /// True if nodes need each other's data for right answers.
    public var needsExchange: Bool { hasFinalReads || hasKeys }

    public func contains(_ operation: HistoryOperation) -> Bool { hasRequest(of: operation) }

    /// Returns true if the workload has such a request, whatever its outcome.
    func hasRequest(of operation: HistoryOperation) -> Bool {
        guard functions.contains(operation.function) else { return false }
        return operation.function != "txn"
            || operation.request.list.allSatisfy {
                $0.list.first?.string.map(steps.contains) ?? true
            }
    }

    public func obstacle(to setup: WorkloadSetup) -> String? { nil }

    public func preparation(neighbors: [(node: String, neighbors: [String])]) -> Call? { nil }

    public func value(of request: JSONObject) -> JSONValue {
        request.members.first { $0.key != "type" }?.value ?? .null
    }

    public func value(of reply: JSONObject, to request: JSONObject) -> JSONValue {
        guard let field = replies[request.type]?.first else { return value(of: request) }
        return reply[field.name] ?? .null
    }

    public func flaw(of reply: JSONObject, to request: JSONObject) -> Remark? { nil }

    public func answer(_ value: JSONValue, to function: String) -> KeyedAnswer? { nil }

    /// Returns what the screen shows of a proper reply; nil for nothing.
    public func answer(_ reply: JSONObject, to request: JSONObject) -> KeyedAnswer? {
        answer(value(of: reply, to: request), to: request.type)
    }

    /// Returns the values that a reply shows, or that it acknowledges; empty if clients add none.
    public func values(
        shownBy reply: JSONObject, to action: ClientOperation.Action
    ) -> [JSONValue] {
        if valueKeys.isEmpty { return [] }
        if case .broadcast(let value) = action { return [JSONValue(value.index)] }
        return value(of: reply, to: ["type": "read"]).list
    }
}
