package import Checkers
package import Engine
package import Maelstrom
import Text

/// Judges the operations of a run as Maelstrom does: by the workload's checker, and by the share of
/// operations that succeeded.
///
/// The operations come from a live run, from its log, or from a history recorded elsewhere.
package struct Judge: Sendable {
    private let workload: any MaelstromWorkload
    /// The checker of the workload.
    package private(set) var checker: any HistoryChecker
    private var recorder: HistoryRecorder
    /// Each client's latest final read, in workloads where only that read counts. Clients in old
    /// logs may have read early.
    private var finalReads: [(client: Int, read: HistoryOperation)] = []
    /// The entry count at which old operations are next settled.
    private var nextSettling = 1_024
    /// The counts for each type of request, in the order of their first appearance.
    private var counts: [(type: String, counts: OperationCounts)] = []
    private var total = OperationCounts()

    /// Creates the judge of a run at its start.
    package init(
        _ workload: any MaelstromWorkload, _ options: WorkloadOptions = WorkloadOptions(),
        clientCount: Int = 1
    ) {
        self.workload = workload
        checker = workload.makeChecker(options)
        recorder = HistoryRecorder(workload, clientCount: clientCount)
    }

    /// Adds an event with the message that belongs to it. Returns the operations that it begins or
    /// ends, and a remark if the reply shows a mistake.
    package mutating func record(
        _ event: RunEvent, at instant: Instant, _ message: ClientMessage?
    ) -> (operations: [HistoryOperation], remark: ReplyMistake?) {
        let operations = recorder.record(event, at: instant, message)
        var remark: ReplyMistake?
        for operation in operations where operation.outcome != .open {
            // A counter counts only each client's latest final read; sets count all reads.
            if operation.isFinal && workload.kind == .counter {
                let client = operation.process % recorder.clientCount
                count(operation)
                finalReads.removeAll { $0.client == client }
                finalReads.append((client, operation))
            } else {
                remark = add(operation)
            }
        }
        if recorder.index >= nextSettling {
            nextSettling = recorder.index + 1_024
            settle(before: recorder.oldestIndex)
        }
        return (operations, remark)
    }

    /// Frees the state that is needed only for concurrent operations. Every operation invoked
    /// before the entry `index` must have been added.
    package mutating func settle(before index: Int) { checker.settle(before: index) }

    /// Adds an operation that has ended, or one that is still open at the end of its history.
    /// Returns a remark if the reply shows a mistake of a live node.
    @discardableResult
    package mutating func add(_ operation: HistoryOperation) -> ReplyMistake? {
        count(operation)
        return checker.add(operation)
    }

    private mutating func count(_ operation: HistoryOperation) {
        let index = counts.firstIndex { $0.type == operation.function } ?? counts.count
        if index == counts.count { counts.append((operation.function, OperationCounts())) }
        counts[index].counts.add(operation.outcome)
        total.add(operation.outcome)
    }

    /// Returns the verdict on everything so far. `availability` is the fraction of operations that
    /// must succeed; nil for no requirement. If the run `isPartial`, missing values may still have
    /// been in flight, so a workload with final reads is unknown. An `obstacle` is a reason,
    /// without a full stop, why there are no findings.
    package func verdict(
        availability: Double? = nil, isPartial: Bool = false, obstacle: String? = nil
    ) -> Verdict {
        var checker = checker
        for (_, read) in finalReads { checker.add(read) }
        var findings = obstacle.map { Findings.unknown(because: $0) } ?? checker.findings()
        if recorder.lacksFinalReads && obstacle == nil {
            findings.anomalies.removeAll { !$0.isCertain }
            findings.reason = findings.worstForbiddenAnomaly?.summary ?? findings.reason
        }
        if isPartial && workload.hasFinalReads && obstacle == nil {
            findings.validity = .unknown
            findings.reason = "missing values may still have been in flight"
            findings.firstLost = nil
            findings.anomalies.removeAll { !$0.isCertain }
        }
        return Verdict(
            findings: findings, countsByType: counts, total: total,
            requiredAvailability: availability)
    }
}

/// The number of operations with each outcome.
package struct OperationCounts: Hashable, Sendable {
    package internal(set) var ok = 0
    package internal(set) var failed = 0
    package internal(set) var indeterminate = 0

    /// All operations.
    package var all: Int { ok + failed + indeterminate }

    mutating func add(_ outcome: HistoryOperation.Outcome) {
        switch outcome {
        case .ok: ok += 1
        case .failed: failed += 1
        case .indeterminate, .open: indeterminate += 1
        }
    }

    /// Returns the counts with Maelstrom's names.
    func json(isValid: Bool) -> JSONObject {
        [
            "valid?": .bool(isValid), "count": JSONValue(all), "ok-count": JSONValue(ok),
            "fail-count": JSONValue(failed), "info-count": JSONValue(indeterminate),
        ]
    }

    /// Returns true if any operation succeeded, or if `type` is `crash`, which never succeeds.
    func hasSuccess(for type: String) -> Bool { ok > 0 || type == "crash" }
}

/// The verdict on a run, with its parts as in Maelstrom. The worst part decides.
package struct Verdict: Sendable {
    /// The findings of the workload's checker.
    package var findings: Findings
    /// The counts for each type of request.
    package let countsByType: [(type: String, counts: OperationCounts)]
    /// The counts of all types together.
    package let total: OperationCounts
    /// The share of operations that must succeed; nil if there is no requirement.
    package let requiredAvailability: Double?

    /// The share of operations that succeeded.
    package var okShare: Double { total.all == 0 ? 1 : Double(total.ok) / Double(total.all) }

    /// The types of requests that never succeeded. Any such type makes a run invalid.
    package var typesWithoutSuccess: [String] {
        countsByType.filter { !$0.counts.hasSuccess(for: $0.type) }.map(\.type)
    }

    /// True if enough operations succeeded.
    package var isAvailable: Bool { requiredAvailability.map { okShare >= $0 } ?? true }

    /// The verdict on the whole run.
    package var validity: Validity {
        typesWithoutSuccess.isEmpty && isAvailable ? findings.validity : .invalid
    }

    /// The reason for the verdict, in a sentence without its full stop.
    package var reason: String {
        if findings.validity == .invalid { return findings.reason }
        if let type = typesWithoutSuccess.first { return "no \(type) ever succeeded" }
        if !isAvailable {
            let failedCount = total.all - total.ok
            let share = requiredAvailability == 1 ? "all" : "more"
            return "\(failedCount.withNoun("operation")) failed, and \(share) must succeed"
        }
        return findings.reason
    }

    /// The verdict's sections of the results, with Maelstrom's names.
    package var jsonMembers: [(String, JSONValue)] {
        var stats = total.json(isValid: typesWithoutSuccess.isEmpty)
        let kinds = countsByType.map {
            ($0, JSONValue.object($1.json(isValid: $1.hasSuccess(for: $0))))
        }
        stats["by-f"] = JSONValue(members: kinds)
        return [
            ("stats", .object(stats)),
            ("availability", ["valid?": .bool(isAvailable), "ok-fraction": JSONValue(okShare)]),
            ("workload", findings.json), ("found", .array(findings.anomalies.map(\.json))),
            ("notes", .array(findings.notes.map { .string($0) })), ("valid?", validity.json),
        ]
    }
}

/// Turns the events of a run into the operations of its history.
private struct HistoryRecorder: Sendable {
    private struct OpenOperation: Sendable {
        var operation: HistoryOperation
        let request: JSONObject
        let client: Int
    }

    let clientCount: Int
    private let workload: any MaelstromWorkload
    /// The number of times that each client has become a new process.
    private var replacementCounts: [Int: Int] = [:]
    private var open: [Int: OpenOperation] = [:]
    private var isRecovering = false
    /// True if the run ended before the final reads.
    private(set) var lacksFinalReads = false
    /// The number of entries of the history so far.
    private(set) var index = 0

    /// The history index of the oldest pending invocation.
    var oldestIndex: Int { open.values.map(\.operation.begin.index).min() ?? index }

    init(_ workload: any MaelstromWorkload, clientCount: Int) {
        self.workload = workload
        self.clientCount = clientCount
    }

    /// Returns the operations that an event begins or ends.
    mutating func record(
        _ event: RunEvent, at instant: Instant, _ message: ClientMessage?
    ) -> [HistoryOperation] {
        switch event {
        case .invoked(let operation): return [begin(operation, message, at: instant)]
        case .completed(let operation): return end(operation.number, .ok, message, at: instant)
        case .timedOut(let operation):
            let function = open[operation.number]?.operation.function ?? ""
            let isReadOnly = workload.readOnlyTypes.contains(function)
            return end(
                operation.number, isReadOnly ? .failed : .indeterminate, nil, "net-timeout",
                at: instant)
        case .failed(let operation, let failure):
            return end(
                operation.number, failure == .refused ? .failed : .indeterminate, nil,
                Self.error(message), at: instant)
        case .entered(.recovering): isRecovering = workload.hasFinalReads
        case .entered(.finished):
            lacksFinalReads = workload.hasFinalReads && !isRecovering
            // Only operations that no client waited for are still open.
            return open.keys.sorted().flatMap { end($0, .indeterminate, nil, at: instant) }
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
            // Logs of version 0.4.0 have no requests, and only stateless clients.
            var clients = workload.makeClients(WorkloadSetup(Scenario()))
            let turn = ClientTurn(client: 0, action: operation.action, at: instant)
            body = clients.begin(turn).request
        }
        var begun = HistoryOperation(
            process: client + replacementCounts[client, default: 0] * clientCount,
            function: body.type,
            request: workload.historyValue(of: body), begin: nextMoment(at: instant),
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
        if outcome == .indeterminate { replacementCounts[open.client, default: 0] += 1 }
        var (operation, result) = (open.operation, open.operation.request)
        if case .values(let values, _, _)? = message, !workload.valueKeys.isEmpty {
            operation.compactReadValues = values
        } else if outcome == .ok {
            result = workload.historyValue(of: message?.reply ?? JSONObject(), to: open.request)
        }
        operation.finish(at: nextMoment(at: instant), outcome, result)
        operation.error = error
        return [operation]
    }

    private mutating func nextMoment(at instant: Instant) -> HistoryOperation.Moment {
        defer { index += 1 }
        return HistoryOperation.Moment(index: index, nanoseconds: instant.microseconds * 1_000)
    }

    /// Returns the error that a client got, as Maelstrom writes it; null if it got none.
    private static func error(_ message: ClientMessage?) -> JSONValue {
        guard let reply = message?.reply else { return .null }
        guard reply["type"] == "error" else { return "malformed-rpc-response" }
        let name = reply["code"]?.integer.flatMap { RecordedError.namesByCode[$0] } ?? "unknown"
        return [.string(name), reply["text"] ?? .null]
    }
}
