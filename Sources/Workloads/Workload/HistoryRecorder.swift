import Engine
import Histories
import Maelstrom

/// Turns the events of a run into the operations of its history.
struct HistoryRecorder: Sendable {
    private struct OpenOperation: Sendable {
        var operation: HistoryOperation
        let request: JSONObject
        let client: Int
    }

    let clientCount: Int
    private let workload: any JudgedWorkload
    /// The number of times that another process has taken the place of each client.
    private var replacementCounts: [Int: Int] = [:]
    private var open: [Int: OpenOperation] = [:]
    private var isRecovering = false
    /// True if the run has ended before clients could make their last reads.
    private(set) var lacksLastReads = false
    /// The number of entries of the history so far.
    private(set) var place = 0

    /// The entry with which the first operation under way began.
    var oldestPlace: Int { open.values.map(\.operation.begin.place).min() ?? place }

    init(_ workload: any JudgedWorkload, clientCount: Int) {
        self.workload = workload
        self.clientCount = clientCount
    }

    /// Returns the operations that an event begins or ends.
    mutating func record(
        _ event: TraceEvent, at instant: Instant, _ message: ClientMessage?
    ) -> [HistoryOperation] {
        switch event {
        case .invoked(let operation): return [begin(operation, message, at: instant)]
        case .completed(let operation): return end(operation.number, .ok, message, at: instant)
        case .timedOut(let operation):
            let isHarmless = open[operation.number].map {
                workload.harmlessTypes.contains($0.operation.function)
            }
            return end(
                operation.number, isHarmless == true ? .failed : .unclear, nil, "net-timeout",
                at: instant)
        case .failed(let operation, let failure):
            return end(
                operation.number, failure == .refused ? .failed : .unclear, nil,
                Self.error(message), at: instant)
        case .entered(.recovering): isRecovering = workload.hasFinalReads
        case .entered(.finished):
            lacksLastReads = workload.hasFinalReads && !isRecovering
            // Only operations that nobody waited for are still open.
            return open.keys.sorted().flatMap { end($0, .unclear, nil, at: instant) }
        default: break
        }
        return []
    }

    private mutating func begin(
        _ operation: ClientOperation, _ message: ClientMessage?, at instant: Instant
    ) -> HistoryOperation {
        var (body, client) = (JSONObject(), operation.node.index)
        if case .request(let request, let number)? = message {
            (body, client) = (request, number ?? client)
        } else {
            // Logs of version 0.4.0 have no requests, and only clients that remember nothing.
            var clients = workload.clients(WorkloadSetup(Scenario()))
            let turn = ClientTurn(client: 0, action: operation.action, at: instant)
            body = clients.begin(turn).request
        }
        var begun = HistoryOperation(
            process: client + replacementCounts[client, default: 0] * clientCount,
            function: body.type,
            request: workload.value(of: body), begin: nextMoment(at: instant),
            isFinal: isRecovering)
        begun.node = operation.node.index
        open[operation.number] = OpenOperation(operation: begun, request: body, client: client)
        return begun
    }

    private mutating func end(
        _ number: Int, _ outcome: HistoryOperation.Outcome, _ message: ClientMessage?,
        _ error: JSONValue = .null, at instant: Instant
    ) -> [HistoryOperation] {
        guard let open = open.removeValue(forKey: number) else { return [] }
        if outcome == .unclear { replacementCounts[open.client, default: 0] += 1 }
        var (operation, result) = (open.operation, open.operation.request)
        if case .values(let values, _, let rest)? = message {
            if workload.valueKeys.isEmpty {
                result = workload.value(of: message?.reply ?? rest, to: open.request)
            } else {
                operation.listed = values
            }
        } else if outcome == .ok {
            result = workload.value(of: message?.reply ?? JSONObject(), to: open.request)
        }
        operation.finish(at: nextMoment(at: instant), outcome, result)
        operation.error = error
        return [operation]
    }

    private mutating func nextMoment(at instant: Instant) -> HistoryOperation.Moment {
        defer { place += 1 }
        return HistoryOperation.Moment(
            place: place, nanoseconds: instant.microseconds * 1_000)
    }

    /// Returns the error that a client got, as Maelstrom writes it; null if it got none.
    private static func error(_ message: ClientMessage?) -> JSONValue {
        guard let reply = message?.reply else { return .null }
        guard reply["type"] == "error" else { return "malformed-rpc-response" }
        let name = reply["code"]?.integer.flatMap { RecordedError.names[$0] } ?? "unknown"
        return [.string(name), reply["text"] ?? .null]
    }
}
