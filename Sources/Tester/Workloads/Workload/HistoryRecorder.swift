import Checkers
import Engine
import Maelstrom

/// Turns the events of a run into the operations of its history, for the `Judge`.
///
/// The event `invoked` opens an operation, and `completed`, `timedOut` or `failed` ends it. Each of
/// these events is one entry of the history.
///
/// As in Jepsen, a client becomes a new *process* after an indeterminate operation. Among 5
/// clients, client 2 is process 2, then process 7, then process 12.
struct HistoryRecorder: Sendable {
    private struct PendingOperation: Sendable {
        var operation: HistoryOperation
        let request: JSONObject
        let client: Int
    }

    let clientCount: Int
    private let workload: any MaelstromWorkload
    /// The number of times that each client has become a new process.
    private var replacementCounts: [Int: Int] = [:]
    /// The operations that have not ended, by their numbers in the run.
    private var pending: [Int: PendingOperation] = [:]
    /// True from the recovery period on, if the workload has final reads.
    private var isInFinalPhase = false
    private(set) var hasEndedBeforeFinalReads = false
    private(set) var entryCount = 0

    /// The history index of the oldest pending invocation; `entryCount` if there is none.
    var oldestPendingIndex: Int { pending.values.map(\.operation.begin.index).min() ?? entryCount }

    init(_ workload: any MaelstromWorkload, clientCount: Int) {
        self.workload = workload
        self.clientCount = clientCount
    }

    /// Returns the operations that an event begins or ends. `message` is the request or the reply
    /// that belongs to the event, if there is one.
    mutating func record(
        _ event: TraceEvent, at instant: Instant, _ message: ClientMessage?
    ) -> [HistoryOperation] {
        switch event {
        case .invoked(let operation):
            return [begin(operation, message, at: instant)]
        case .completed(let operation):
            return end(operation.number, as: .ok, message: message, at: instant)
        case .timedOut(let operation):
            // An operation that changes nothing cannot take effect later.
            let function = pending[operation.number]?.operation.function ?? ""
            let isReadOnly = workload.readOnlyTypes.contains(function)
            let outcome: HistoryOperation.Outcome = isReadOnly ? .failed : .indeterminate
            return end(operation.number, as: outcome, error: "net-timeout", at: instant)
        case .failed(let operation, let failure):
            // Only a refusal proves that the operation did not take effect.
            let outcome: HistoryOperation.Outcome = failure == .refused ? .failed : .indeterminate
            return end(operation.number, as: outcome, error: Self.error(in: message), at: instant)
        case .entered(.recovering):
            isInFinalPhase = workload.hasFinalReads
            return []
        case .entered(.finished):
            hasEndedBeforeFinalReads = workload.hasFinalReads && !isInFinalPhase
            // Only operations that no client waited for are still open.
            return pending.keys.sorted().flatMap { end($0, as: .indeterminate, at: instant) }
        default:
            return []
        }
    }

    private mutating func begin(
        _ operation: ClientOperation, _ message: ClientMessage?, at instant: Instant
    ) -> HistoryOperation {
        let request: JSONObject
        if case .request(let body, _)? = message {
            request = body
        } else {
            request = reconstructedRequest(of: operation, at: instant)
        }

        // A request from a command such as `broadcast n4`, or from an old log, names no client.
        // The node's index then stands in for the client's number.
        let client = message?.client ?? operation.node.index
        let process = client + replacementCounts[client, default: 0] * clientCount

        var begun = HistoryOperation(
            process: process, function: request.type, request: workload.historyValue(of: request),
            begin: addEntry(at: instant), isFinal: isInFinalPhase)
        begun.node = operation.node.index
        pending[operation.number] = PendingOperation(
            operation: begun, request: request, client: client)
        return begun
    }

    /// Returns the request of an operation from a log of version 0.4.0, which records no requests.
    ///
    /// That version has only clients whose request follows from the operation's `action` alone. So
    /// client 0 of a default scenario makes the same request as the real client did.
    private func reconstructedRequest(
        of operation: ClientOperation, at instant: Instant
    ) -> JSONObject {
        var clients = workload.makeClients(WorkloadSetup(Scenario()))
        let turn = ClientTurn(client: 0, action: operation.action, at: instant)
        return clients.begin(turn).request
    }

    /// Ends the operation with this number. Returns it as the only element; an empty list if it is
    /// not pending.
    private mutating func end(
        _ number: Int, as outcome: HistoryOperation.Outcome, message: ClientMessage? = nil,
        error: JSONValue = .null, at instant: Instant
    ) -> [HistoryOperation] {
        guard let ended = pending.removeValue(forKey: number) else { return [] }
        if outcome == .indeterminate { replacementCounts[ended.client, default: 0] += 1 }

        // Unless a successful reply gives a result, the entry repeats the value of the request.
        var operation = ended.operation
        var result = operation.request
        if case .values(let readValues, _, _)? = message, workload.spreadsValues {
            // The values of a set's read stay in their compact set in place of a result, because a
            // JSON list grows with the run.
            operation.compactReadValues = readValues
        } else if outcome == .ok {
            result = workload.historyValue(of: message?.reply ?? JSONObject(), to: ended.request)
        }

        operation.finish(at: addEntry(at: instant), outcome, result)
        operation.error = error
        return [operation]
    }

    private mutating func addEntry(at instant: Instant) -> HistoryOperation.Moment {
        defer { entryCount += 1 }
        return HistoryOperation.Moment(index: entryCount, nanoseconds: instant.microseconds * 1_000)
    }

    /// Returns the error of a failed operation, as Maelstrom writes it:
    ///
    ///     {"type": "error", "code": 14, "text": "later"}   →   ["abort", "later"]
    ///     any other reply                                  →   "malformed-rpc-response"
    ///     no reply                                         →   null
    private static func error(in message: ClientMessage?) -> JSONValue {
        guard let reply = message?.reply else { return .null }
        guard reply["type"] == "error" else { return "malformed-rpc-response" }
        let name = reply["code"]?.integer.flatMap { RecordedError.namesByCode[$0] } ?? "unknown"
        return [.string(name), reply["text"] ?? .null]
    }
}
