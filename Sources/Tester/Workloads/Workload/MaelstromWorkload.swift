package import Checkers
package import Engine
package import Maelstrom

/// A workload: its clients, its checker, and how the dashboard shows its operations.
///
/// In `broadcast`, for example, clients send `broadcast` and `read` requests to the nodes, and the
/// checker verifies that no value is lost. In the history that the checker reads, each operation
/// has a *function*, such as `read`, and one *value*, such as `[0, 1, 2]`.
///
/// Most requirements have defaults. `Workloads.all` lists the workloads.
package protocol MaelstromWorkload: Sendable {
    /// A field of a reply besides `type`, `in_reply_to` and an optional `msg_id`.
    typealias ReplyField = (name: String, kind: FieldKind)

    /// The name in Maelstrom, such as `unique-ids`.
    var name: String { get }
    /// The data type that the nodes implement.
    var kind: WorkloadKind { get }
    /// The fields of the reply to each type of client request.
    var replyFieldsByType: [String: [ReplyField]] { get }
    /// The functions that a history of this workload may have, such as `read` and `broadcast`.
    var operationNames: Set<String> { get }
    /// The names that the steps of a transaction may have in a history, such as `r` and `w`.
    var transactionStepNames: Set<String> { get }
    /// The list from which the kind of each request is drawn at random. The kinds are:
    ///
    /// - `.read`, which asks for what a node holds;
    /// - `.broadcast`, which adds the next of the values 0, 1, 2 …;
    /// - `.call(0...4)`, any other request, here with a random argument from 0 to 4.
    ///
    /// With `[.read, .read, .call(0...4)]`, two thirds of the requests are reads.
    var requestKinds: [RequestKind] { get }
    /// The types of operations that change nothing, for which a time-out counts as a failure.
    var readOnlyTypes: Set<String> { get }
    /// True if a node's error can prove that an operation did not take effect. If false, the
    /// outcome after any error is unknown.
    var hasDefiniteErrors: Bool { get }
    /// The error codes that correct nodes also return.
    var expectedErrorCodes: Set<Int> { get }
    var supportedOptions: Set<WorkloadOption> { get }
    /// The fields in which messages between nodes carry the values that clients added to a set,
    /// such as `messages`; empty if the workload has no set.
    var valueKeys: Set<String> { get }
    /// The advice for nodes that need each other's data but exchange no messages.
    var replicationAdvice: String { get }

    /// Returns true if a history with `operation` may be of this workload. By default, only the
    /// request decides. Sets and counters have the same requests, so they also look at the result.
    func recognizes(_ operation: HistoryOperation) -> Bool

    /// Returns why the clients cannot start and how to fix that, without a full stop; nil if they
    /// can.
    func setupProblem(in setup: WorkloadSetup) -> String?

    /// Returns the request that every node gets before the first operation; nil for none.
    ///
    /// `neighbors` has the names of each node's neighbours.
    func setupRequest(neighbors: [(node: String, neighbors: [String])]) -> ClientRequest?

    func makeClients(_ setup: WorkloadSetup) -> any WorkloadClients

    /// Returns the value that the history records for a request.
    func historyValue(of request: JSONObject) -> JSONValue

    /// Returns the value that the history records for a successful reply.
    func historyValue(of reply: JSONObject, to request: JSONObject) -> JSONValue

    /// Returns a remark if a well-formed reply does not match its request.
    func mismatch(between reply: JSONObject, and request: JSONObject) -> ReplyMistake?

    func makeChecker(_ options: WorkloadOptions) -> any HistoryChecker

    /// Returns the dashboard's view of a successful operation with this value; nil to show nothing.
    /// For example, a `write` with the value `[7, 3]` is shown as `w3` under the key 7.
    func keyedAnswer(_ value: JSONValue, to function: String) -> KeyedAnswer?
}

extension MaelstromWorkload {
    package var operationNames: Set<String> { Set(replyFieldsByType.keys) }
    package var transactionStepNames: Set<String> { [] }
    /// A single kind of request, whose argument is always 0.
    package var requestKinds: [RequestKind] { [.call(0...0)] }
    package var readOnlyTypes: Set<String> { [] }
    package var hasDefiniteErrors: Bool { true }
    package var expectedErrorCodes: Set<Int> { [] }
    package var supportedOptions: Set<WorkloadOption> { [] }
    package var valueKeys: Set<String> { [] }
    package var replicationAdvice: String {
        "Let one node own each key and ask it, or keep the data in lin-kv."
    }

    /// True if nodes are told their neighbours, which is the only use of a setup request.
    package var hasTopology: Bool { setupRequest(neighbors: []) != nil }

    package func recognizes(_ operation: HistoryOperation) -> Bool {
        supportsRequest(of: operation)
    }

    /// Returns true if the workload has the operation's function and, for a transaction, the name
    /// of each step. The outcome does not matter.
    func supportsRequest(of operation: HistoryOperation) -> Bool {
        guard operationNames.contains(operation.function) else { return false }
        guard operation.function == "txn" else { return true }

        // Each step of a transaction begins with its name: [["r", 7, null], ["w", 7, 3]]. A step
        // without a name is malformed in any workload, so it does not rule this one out.
        return operation.request.arrayOrEmpty.allSatisfy { step in
            guard let name = step.arrayOrEmpty.first?.string else { return true }
            return transactionStepNames.contains(name)
        }
    }

    package func setupProblem(in setup: WorkloadSetup) -> String? { nil }

    package func setupRequest(neighbors: [(node: String, neighbors: [String])]) -> ClientRequest? {
        nil
    }

    /// Returns the first field besides `type`: 2 for `{"type": "add", "element": 2}`.
    package func historyValue(of request: JSONObject) -> JSONValue {
        request.members.first { $0.key != "type" }?.value ?? .null
    }

    /// Returns the reply's first field in `replyFieldsByType`: `[0, 1]` for a `read_ok` with
    /// `"messages": [0, 1]`. A reply without fields, such as `add_ok`, repeats the request's value.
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

    /// True for `broadcast` and `g-set`, whose nodes spread a set of values.
    package var spreadsValues: Bool { !valueKeys.isEmpty }

    /// Returns the values that a successful reply shows to be in the set: the added value for an
    /// addition, and the listed values for a read. Empty if the workload has no set.
    package func values(
        shownBy reply: JSONObject, to action: ClientOperation.Action
    ) -> [JSONValue] {
        guard spreadsValues else { return [] }
        if case .broadcast(let value) = action { return [JSONValue(value.index)] }

        // The only other request to a set is a read.
        let read: JSONObject = ["type": "read"]
        return historyValue(of: reply, to: read).arrayOrEmpty
    }
}

extension JSONValue {
    /// The value in a few characters for the screen: `3` for a number, `…5` for a list that ends
    /// in 5, and a dash for null or an empty list.
    var briefText: String {
        switch self {
        case .null: "–"
        case .array(let elements): elements.last.map { "…\($0.briefText)" } ?? "–"
        default: plainText
        }
    }
}

extension [JSONValue] {
    /// Returns the elements that are among the `count` values 0, 1, 2 … that clients have added.
    /// With a count of 3, `[0, 2, 7, "a"]` gives the IDs 0 and 2.
    package func valueIDs(below count: Int) -> [ValueID] {
        compactMap { element in
            guard let number = element.integer, (0..<count).contains(number) else { return nil }
            return ValueID(number)
        }
    }
}
