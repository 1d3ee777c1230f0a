import Checkers
import Engine
import Maelstrom
import Workloads

/// The reads and changes of keys that clients saw, for the rules about registers and transactions.
///
/// A *change* is a `write`, a `cas` (compare-and-set) or an append. Each step of a transaction
/// counts on its own, so `[["r", 7, 3], ["w", 8, 4]]` is a read of key 7 and a change of key 8.
///
/// Times are *positions* in the `TrafficLog`, which numbers all sends and arrivals in order.
struct KeyOperations {
    /// A `write` or `cas` that may or may not have taken effect.
    struct IndeterminateChange {
        /// The position at which the client sent it.
        let start: Int
        let value: JSONValue
    }

    /// The successful reads, in the order of their replies.
    private(set) var reads: [KeyOperation] = []
    /// The successful changes of each key, in the order of their replies.
    private(set) var changes: [JSONValue: [KeyOperation]] = [:]
    private(set) var indeterminateChanges: [JSONValue: [IndeterminateChange]] = [:]
    /// The largest distance between the positions of a request and its reply.
    private var maxCallSpan = 0

    // MARK: Queries

    /// The changes of each key, with the keys ordered by their first change.
    var changeHistories: [[KeyOperation]] {
        changes.values.sorted { one, other in
            if one[0].end != other[0].end { return one[0].end < other[0].end }
            // One transaction made the first change of both keys.
            return "\(one[0].key)" < "\(other[0].key)"
        }
    }

    /// Returns all changes of a key that began before a position. Some that began shortly after it
    /// may be included too. O(log count).
    func changes(of key: JSONValue, before position: Int) -> ArraySlice<KeyOperation> {
        // The binary search goes by `end`, and no change ends more than `maxCallSpan` after it
        // began.
        let endBound = position + maxCallSpan
        return (changes[key] ?? []).between(
            TrafficLog.positionBeforeStart, and: endBound, by: \.end)
    }

    /// Returns true if a key's `write` or `cas` of unknown outcome was sent before a position.
    func hasIndeterminateChange(of key: JSONValue, before position: Int) -> Bool {
        indeterminateChanges[key]?.contains { $0.start < position } ?? false
    }

    // MARK: Recording

    fileprivate mutating func addIndeterminateChange(_ request: TrafficLog.Message) {
        let body = request.body
        // A `write` has its new value in `value`, and a `cas` in `to`.
        let newValue = body["value"] ?? body["to"] ?? .null
        let change = IndeterminateChange(start: request.sendOrder, value: newValue)
        indeterminateChanges[body["key"] ?? .null, default: []].append(change)
    }

    /// Adds the operations of a `read`, `write`, `cas` or `txn`. Calls must be added in the order
    /// of their replies.
    fileprivate mutating func addSuccessfulCall(_ call: CompletedCall) {
        maxCallSpan = max(maxCallSpan, call.end - call.start)

        switch call.request.type {
        case "read":
            // The reply: {"type": "read_ok", "value": 3}
            let value = call.answer.body["value"] ?? .null
            reads.append(KeyOperation(call: call, key: call.key, value: value))
        case "write":
            // {"type": "write", "key": 7, "value": 3}
            let value = call.request.body["value"] ?? .null
            addChange(KeyOperation(call: call, key: call.key, value: value))
        case "cas":
            // {"type": "cas", "key": 7, "from": 3, "to": 4}
            let body = call.request.body
            var change = KeyOperation(call: call, key: call.key, value: body["to"] ?? .null)
            change.expected = body["from"] ?? .null
            addChange(change)
        default:
            addSteps(ofTransaction: call)
        }
    }

    /// Reads a reply such as `{"type": "txn_ok", "txn": [["r", 7, [1, 2]], ["append", 7, 3]]}`.
    private mutating func addSteps(ofTransaction call: CompletedCall) {
        for step in call.answer.body["txn"]?.arrayOrEmpty ?? [] {
            // A step is `[action, key, value]`.
            let parts = step.arrayOrEmpty
            guard parts.count == 3 else { continue }

            let operation = KeyOperation(call: call, key: parts[1], value: parts[2])
            if parts[0] == "r" {
                reads.append(operation)
            } else {
                addChange(operation)
            }
        }
    }

    private mutating func addChange(_ change: KeyOperation) {
        changes[change.key, default: []].append(change)
    }
}

/// A read or a change of a key, as its client saw it.
struct KeyOperation {
    let call: CompletedCall
    let key: JSONValue
    /// The value that was read, written or appended.
    let value: JSONValue
    /// The value that a `cas` expected; nil for all others.
    var expected: JSONValue?

    var node: String { call.node }
    var start: Int { call.start }
    var end: Int { call.end }
}

/// An error with which a correct register also answers.
enum RegisterError {
    case keyDoesNotExist
    /// A `cas` found another value than it expected.
    case preconditionFailed
}

extension CompletedCall {
    /// The error in the reply; nil for a success, and for all other errors. Each use parses the
    /// reply.
    var registerError: RegisterError? {
        switch answer.body["code"] ?? .null {
        case 20: .keyDoesNotExist
        case 22: .preconditionFailed
        default: nil
        }
    }
}

extension Diagnosis {
    /// Computes the reads and changes of keys; none unless the workload is of the kind `register`,
    /// which covers `lin-kv` and the transactions.
    func allKeyOperations() -> KeyOperations {
        var operations = KeyOperations()
        guard workload.kind == .register else { return operations }

        // A change that was refused with one of Maelstrom's definite errors, such as 14 (`abort`),
        // has not taken effect. With any other code, or no reply, its outcome counts as unknown.
        let definiteErrorCodes: Set<JSONValue> = [10, 11, 12, 14, 20, 21, 22, 30]
        for (request, answer) in nodeNames.flatMap({ calls(to: $0, ["write", "cas"]) }) {
            if let answer {
                if answer.isOk { continue }
                if definiteErrorCodes.contains(answer.body["code"] ?? .null) { continue }
            }
            operations.addIndeterminateChange(request)
        }

        let successes = completedCalls("read", "write", "cas", "txn").filter(\.answer.isOk)
        for call in successes.sorted(by: { $0.end < $1.end }) {
            operations.addSuccessfulCall(call)
        }
        return operations
    }
}
