import Checkers
import Harness
import Maelstrom
import Workloads

/// The check of a recorded history. The operations are added as they are read, and the checker
/// keeps what it needs of them.
///
/// A `Judge` applies the rules of the workload as Maelstrom does. This class adds two cases, in
/// both of which the verdict is unknown:
///
/// - An *obstacle*: the history is empty, or has operations of another workload.
/// - An *unjudged* history: Maelstrom finds it valid, but only because it checks no reply.
///
/// Add all operations, and then ask for the `verdict`, or for a report (`+Text`, `+JSON`).
final class HistoryCheck {
    /// The operations that are not part of the workload, such as a `txn` under `-w lin-kv`.
    private struct ForeignOperations {
        var count = 1
        var earliest: HistoryOperation
    }

    /// The least number of operations between two *settlings*, in which the judge frees the state
    /// that it has kept about old operations.
    private static var settlingInterval: Int { 512 }

    let workload: any MaelstromWorkload
    let options: WorkloadOptions
    private(set) var judge: Judge
    private var operationCount = 0
    private var nextSettling = 0
    private(set) var errors = RecordedErrors()

    /// Nil as long as all operations are part of the workload.
    private var foreignOperations: ForeignOperations?
    private var candidateWorkloads = CandidateWorkloads()

    /// True once a successful operation has revealed the state of a key, as a read or a
    /// compare-and-set does.
    private var hasObservedKey = false
    private var hasRead = false
    /// True once a read that is marked as final has succeeded.
    private var hasFinalRead = false

    private var explainQuery: ExplainQuery?

    /// `name` is the key or value after `--explain`.
    init(workload: any MaelstromWorkload, options: WorkloadOptions, explaining name: String? = nil)
    {
        self.workload = workload
        self.options = options
        explainQuery = name.map { ExplainQuery(name: $0) }
        judge = Judge(workload, options)
    }

    // MARK: Adding operations

    /// `oldestIndex` is the position in the history of the oldest request that has no outcome yet.
    /// Passing 70 promises that no later call adds an operation that began before position 70, so
    /// the judge may settle that part of the history. The default, 0, lets it settle nothing.
    func add(_ operations: [HistoryOperation], oldestIndex: Int = 0) {
        for operation in operations { add(operation) }

        guard operationCount >= nextSettling else { return }
        nextSettling = operationCount + Self.settlingInterval
        judge.settle(before: oldestIndex)
    }

    private func add(_ operation: HistoryOperation) {
        operationCount += 1
        candidateWorkloads.add(operation)
        errors.add(operation)

        if !hasObservedKey, operation.hasObservedKey { hasObservedKey = true }
        if operation.function == "read", operation.outcome == .ok {
            hasRead = true
            if operation.isFinal { hasFinalRead = true }
        }

        explainQuery?.add(operation)

        // After the first foreign operation there can be no verdict, so the judge gets no more.
        if !workload.recognizes(operation) {
            addForeign(operation)
        } else if foreignOperations == nil {
            judge.add(operation)
        }
    }

    private func addForeign(_ operation: HistoryOperation) {
        guard var foreign = foreignOperations else {
            foreignOperations = ForeignOperations(earliest: operation)
            // The history belongs to another workload, so discard what was judged so far.
            judge = Judge(workload, options)
            return
        }

        foreign.count += 1
        if operation.begin.index <= foreign.earliest.begin.index { foreign.earliest = operation }
        foreignOperations = foreign
    }

    // MARK: The verdict

    /// Maelstrom's verdict, except that it is unknown if no reply was checked.
    private(set) lazy var verdict: Verdict = {
        var verdict = judge.verdict(obstacle: obstacle)
        if verdict.findings.validity == .valid, let unjudgedReason {
            verdict.findings.validity = .unknown
            verdict.findings.reason = "nothing was judged: \(unjudgedReason)"
        }

        let isKeyValueStore = workload.kind == .register
        if obstacle == nil, isKeyValueStore, !hasObservedKey {
            verdict.findings.notes.append(
                "No read succeeded, so this proves nothing about the store.")
        }
        return verdict
    }()

    /// The reason why the history cannot belong to the workload; nil if it can. It begins like
    /// "all 2 operations are not requests of lin-kv, such as txn [["w",1,1]]".
    var obstacle: String? {
        guard operationCount > 0 else {
            return "the history has no operation of a client, so there is nothing to judge"
        }
        guard let foreign = foreignOperations else { return nil }

        let maxExampleLength = 80
        var example = "\(foreign.earliest.function) \(foreign.earliest.result)"
        if example.count > maxExampleLength { example = "\(example.prefix(maxExampleLength)) …" }

        let share = foreign.count == operationCount ? "all" : "\(foreign.count) of"
        return "\(share) \(operationCount) operations are not requests of \(workload.name), "
            + "such as \(example)\(candidateWorkloads.advice)"
    }

    /// The reason why Maelstrom accepts the history without checking any reply; nil if it checks
    /// some. This happens with a counter, of which only the final reads are checked.
    var unjudgedReason: String? {
        guard workload.kind == .counter, !hasFinalRead else { return nil }
        return hasRead
            ? "only final reads count, and no read is marked with ':final? true'"
            : "no final read succeeded"
    }

    /// Everything that happened to the key or value after `--explain`, as text; nil if no operation
    /// uses it.
    var keyHistoryText: String? { explainQuery?.answer(from: judge.checker) }
}

extension HistoryOperation {
    /// True if the operation succeeded and observed a key. A plain write observes nothing, and a
    /// transaction needs a read among its steps, as in `[["w",1,1],["r",2,null]]`.
    fileprivate var hasObservedKey: Bool {
        guard outcome == .ok else { return false }
        guard function == "txn" else { return function != "write" }
        return result.arrayOrEmpty.contains { step in
            let stepFunction = step.arrayOrEmpty.first
            return stepFunction == "r" || stepFunction == "read"
        }
    }
}
