package import Checkers
package import Engine

/// Judges the operations of a run as Maelstrom does: by the workload's checker, and by the share of
/// operations that succeeded.
///
/// The history comes from a live run, from its log, or from a file recorded elsewhere. The events
/// of a run pass through a `HistoryRecorder`, which pairs requests with their outcomes:
///
///     record(event) ─▶ HistoryRecorder ─▶ add(operation) ─▶ checker and counts ─▶ verdict()
///
/// To save memory in a long run, the checker regularly *settles* old operations: it frees the state
/// that it needs only while other operations overlap with them.
///
/// This is the main type of the module `Workloads`. A workload from `Workloads.all` and the events
/// or operations of a run go in, and a `Verdict` comes out. The module also has the clients of each
/// workload, and the `Service`s that nodes may call. Small checkers are beside their clients, and
/// the large checkers are in the module `Checkers`. Read `MaelstromWorkload.swift` next, and then
/// `EchoWorkload.swift` as an example.
package struct Judge: Sendable {
    /// The number of history entries after which `record` settles old operations again.
    private static var settlingInterval: Int { 1_024 }

    private struct FinalRead: Sendable {
        let client: Int
        let operation: HistoryOperation
    }

    private let workload: any MaelstromWorkload
    package private(set) var checker: any HistoryChecker
    private var recorder: HistoryRecorder
    /// Each client's latest final read of a counter; empty for other workloads. A client can have
    /// several final reads in old logs.
    private var finalReads: [FinalRead] = []
    private var nextSettling = Judge.settlingInterval
    /// The counts for each type of request, in the order of their first appearance.
    private var countsByType: [(type: String, counts: OperationCounts)] = []
    private var total = OperationCounts()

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
        _ event: TraceEvent, at instant: Instant, _ message: ClientMessage?
    ) -> (operations: [HistoryOperation], remark: ReplyMistake?) {
        let operations = recorder.record(event, at: instant, message)

        // An operation that has only begun is `open`, and is judged when it ends.
        var remark: ReplyMistake?
        for operation in operations where operation.outcome != .open {
            // A counter is judged by only the latest final read of each client. The other checkers
            // get each operation as soon as it ends.
            if operation.isFinal && workload.kind == .counter {
                replaceFinalRead(with: operation)
            } else {
                remark = add(operation)
            }
        }

        if recorder.entryCount >= nextSettling {
            nextSettling = recorder.entryCount + Self.settlingInterval
            settle(before: recorder.oldestPendingIndex)
        }
        return (operations, remark)
    }

    /// Counts a final read, but keeps it from the checker until the verdict, since a later read of
    /// its client may replace it.
    private mutating func replaceFinalRead(with operation: HistoryOperation) {
        count(operation)

        // A client's process numbers differ by multiples of the client count.
        let client = operation.process % recorder.clientCount
        finalReads.removeAll { $0.client == client }
        finalReads.append(FinalRead(client: client, operation: operation))
    }

    /// Frees the state that is needed only for concurrent operations. Every operation invoked
    /// before the entry `index` must have been added.
    package mutating func settle(before index: Int) { checker.settle(before: index) }

    /// Adds an operation that has ended, or one that is still open at the end of its history.
    /// Returns a remark if the reply alone shows a mistake of the node.
    @discardableResult
    package mutating func add(_ operation: HistoryOperation) -> ReplyMistake? {
        count(operation)
        return checker.add(operation)
    }

    private mutating func count(_ operation: HistoryOperation) {
        let type = operation.function
        let index = countsByType.firstIndex { $0.type == type } ?? countsByType.count
        if index == countsByType.count { countsByType.append((type, OperationCounts())) }
        countsByType[index].counts.add(operation.outcome)
        total.add(operation.outcome)
    }

    /// The types of requests that have never succeeded. Unlike a verdict, this runs no checker.
    package var typesWithoutSuccess: [String] {
        countsByType.filter { !$0.counts.hasSuccess(for: $0.type) }.map(\.type)
    }

    /// Returns the verdict on everything so far.
    ///
    /// - Parameters:
    ///   - availability: The fraction of operations that must succeed; nil for no requirement.
    ///   - isPartial: True if the run was cut short. Missing values may still have been in flight,
    ///     so the findings are "unknown" for a workload with final reads.
    ///   - obstacle: A reason, without a full stop, why the history cannot be judged; nil if it
    ///     can. With a reason, the checker is not asked, and the findings are "unknown".
    package func verdict(
        availability: Double? = nil, isPartial: Bool = false, obstacle: String? = nil
    ) -> Verdict {
        let findings =
            obstacle.map { Findings.unknown(because: $0) } ?? findings(isPartial: isPartial)
        return Verdict(
            findings: findings, countsByType: countsByType, total: total,
            typesWithoutSuccess: typesWithoutSuccess, requiredAvailability: availability)
    }

    /// Returns the checker's findings. If the final reads are missing, it drops the anomalies that
    /// a later read could disprove, such as a lost value.
    private func findings(isPartial: Bool) -> Findings {
        var checker = checker
        for read in finalReads { checker.add(read.operation) }
        var findings = checker.findings()

        // The run has finished, but without its final reads. It keeps its validity, and the worst
        // remaining anomaly that makes it invalid becomes the reason.
        if recorder.hasEndedBeforeFinalReads {
            findings.anomalies.removeAll { !$0.isCertain }
            findings.reason = findings.worstForbiddenAnomaly?.summary ?? findings.reason
        }

        // The run was cut short, so even its validity is unknown.
        if isPartial && workload.hasFinalReads {
            findings.validity = .unknown
            findings.reason = "missing values may still have been in flight"
            findings.firstLost = nil
            findings.anomalies.removeAll { !$0.isCertain }
        }
        return findings
    }
}
