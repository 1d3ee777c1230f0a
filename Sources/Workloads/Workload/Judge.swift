public import Engine
public import Histories

/// Judges the operations of a run as Maelstrom does: by the workload's checker, and by the share of
/// operations that succeeded.
///
/// They come from a live run, from its log, or from a history that was recorded elsewhere.
public struct Judge: Sendable {
    private let workload: any JudgedWorkload
    private var checker: any HistoryChecker
    private var recorder: HistoryRecorder
    /// The latest read of each client in the quiet time, if only that counts: clients of old logs
    /// may have read early.
    private var lastReads: [(client: Int, read: HistoryOperation)] = []
    /// The number of entries after which old operations are settled next.
    private var nextSettling = 1_024
    /// The counts for each type of request, in the order of their first appearance.
    private var counts: [(type: String, counts: OutcomeCounts)] = []

    /// Creates the judge of a run at its start.
    public init(
        _ workload: any JudgedWorkload, _ options: WorkloadOptions = WorkloadOptions(),
        clientCount: Int = 1
    ) {
        self.workload = workload
        checker = workload.checker(options)
        recorder = HistoryRecorder(workload, clientCount: clientCount)
    }

    /// Adds an event with the message that belongs to it. Returns the operations that it begins or
    /// ends, and a remark if the reply shows a mistake.
    public mutating func record(
        _ event: TraceEvent, at instant: Instant, _ message: ClientMessage?
    ) -> (operations: [HistoryOperation], remark: Remark?) {
        let operations = recorder.record(event, at: instant, message)
        var remark: Remark?
        for operation in operations where operation.outcome != .open {
            // Sets judge all reads together.
            if operation.isFinal && workload.hasRepeatableReads && workload.valueKeys.isEmpty {
                let client = operation.process % recorder.clientCount
                count(operation)
                lastReads.removeAll { $0.client == client }
                lastReads.append((client, operation))
            } else {
                remark = add(operation)
            }
        }
        if recorder.place >= nextSettling {
            nextSettling = recorder.place + 1_024
            checker.settle(before: recorder.oldestPlace)
        }
        return (operations, remark)
    }

    /// Adds an operation that has ended, or one that is still open at the end of its history.
    /// Returns a remark if the reply shows a mistake of a live node.
    @discardableResult
    public mutating func add(_ operation: HistoryOperation) -> Remark? {
        count(operation)
        return checker.add(operation)
    }

    private mutating func count(_ operation: HistoryOperation) {
        let index = counts.firstIndex { $0.type == operation.function } ?? counts.count
        if index == counts.count { counts.append((operation.function, OutcomeCounts())) }
        switch operation.outcome {
        case .ok: counts[index].counts.ok += 1
        case .failed: counts[index].counts.failed += 1
        case .unclear, .open: counts[index].counts.unclear += 1
        }
    }

    /// Returns everything that happened to a key, in the order of time; nil if no client used it,
    /// and for workloads without keys.
    public func life(ofKey key: String) -> [Evidence]? { checker.life(ofKey: key) }

    /// Returns the verdict on everything so far. `availability` is the share of operations that
    /// must succeed; nil if any share will do. If the run `isPartial`, missing values may have been
    /// on their way, so the findings are unknown unless each reply counts for itself. An `obstacle`
    /// is a reason why there are no findings, without its full stop.
    public func verdict(
        availability: Double? = nil, isPartial: Bool = false, obstacle: String? = nil
    ) -> Verdict {
        var checker = checker
        for (_, read) in lastReads { checker.add(read) }
        var findings = obstacle.map { Findings.unknown(because: $0) } ?? checker.findings()
        if recorder.lacksLastReads && obstacle == nil {
            findings.anomalies.removeAll { !$0.isCertain }
            findings.reason = findings.firstFault?.summary ?? findings.reason
        }
        if isPartial && workload.hasFinalReads && obstacle == nil {
            findings.validity = .unknown
            findings.reason = "missing values may still have been on their way"
            findings.firstLost = nil
            findings.anomalies.removeAll { !$0.isCertain }
        }
        return Verdict(findings: findings, counts: counts, availability: availability)
    }

    /// Returns the findings under each of several consistency models; nil for workloads without
    /// transactions. The history is analysed only once.
    package func findings(ofEach models: [ConsistencyModel]) -> [Findings]? {
        (checker as? TransactionChecker)?.findings(ofEach: models.map { [$0] })
    }

    /// The value that registers had before any write, or `any` if they had several; nil if there is
    /// none but nil, and for workloads without registers.
    package var shownInitialValue: InitialValue? {
        (checker as? RegisterChecker)?.shownInitialValue
    }
}
