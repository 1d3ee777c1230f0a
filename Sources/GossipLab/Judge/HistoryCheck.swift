import Checkers
import Harness
import Maelstrom
import Text
import Workloads

/// The check of a recorded history, whose operations are added as they are read and are not kept.
///
/// A `Judge` applies the workload's rules. This class adds two cases that only a history from
/// elsewhere has:
///
/// - An *obstacle*: the history is empty, or has operations of another workload.
/// - An *unjudged* history: Maelstrom finds it valid, but only because it checks no reply.
///
/// Add all operations, and then ask for `text`, `json`, `verdictLine` or `keyHistoryText`.
final class HistoryCheck {
    /// The operations that are not part of the workload, such as a `txn` under `-w lin-kv`.
    private struct ForeignOperations {
        var count = 1
        var earliest: HistoryOperation
    }

    /// An operation that adds or returns the value after `--explain`.
    private struct Sighting {
        let invocationIndex: Int
        let evidence: Evidence
    }

    /// The least number of operations between two requests to the judge to free old state.
    private static var settlingInterval: Int { 512 }

    private let workload: any MaelstromWorkload
    private let options: WorkloadOptions
    private var judge: Judge
    private var operationCount = 0
    /// The operation count at which old operations are next settled.
    private var nextSettling = 0
    private var errors = RecordedErrors()

    /// Nil as long as all operations are part of the workload.
    private var foreignOperations: ForeignOperations?
    /// The workloads that fit all operations so far, for the advice after a wrong `-w`.
    private var candidateWorkloads = CandidateWorkloads()

    /// True once a successful operation has revealed the state of a key, as a read or a `cas` does.
    private var hasObservedKey = false
    /// True once a read has succeeded.
    private var hasRead = false
    /// True once a read of the final phase has succeeded.
    private var hasFinalRead = false

    /// The key or value after `--explain`, which `keyHistoryText` describes; nil for none.
    private let nameToExplain: String?
    private var sightings: [Sighting] = []

    /// Creates the check of an empty history, with the rules of `workload` and `options`.
    init(workload: any MaelstromWorkload, options: WorkloadOptions, explaining name: String? = nil)
    {
        self.workload = workload
        self.options = options
        nameToExplain = name
        judge = Judge(workload, options)
    }

    // MARK: Adding operations

    /// Adds the next operations.
    ///
    /// `oldestIndex` is the position in the history of the oldest invocation that is still open.
    /// No operation that was invoked before it may come later, so the judge can free old state.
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

        if let nameToExplain, operation.shows(nameToExplain) {
            let evidence = operation.evidenceOfValue
            sightings.append(Sighting(invocationIndex: operation.begin.index, evidence: evidence))
        }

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
        if obstacle == nil, workload.kind == .register, !hasObservedKey {
            verdict.findings.notes.append(
                "No read succeeded, so this proves nothing about the store.")
        }
        return verdict
    }()

    /// The reason why the history cannot belong to the workload; nil if it can. It begins like
    /// "all 2 operations are not requests of lin-kv, such as txn [["w",1,1]]".
    private var obstacle: String? {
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
    /// some.
    private var unjudgedReason: String? {
        guard workload.kind == .counter, !hasFinalRead else { return nil }
        return hasRead
            ? "only final reads count, and no read is marked with ':final? true'"
            : "no final read succeeded"
    }

    // MARK: JSON

    /// The results with Maelstrom's names, and the anomalies with their evidence.
    var json: JSONValue {
        let errors = self.errors.ranked.map { error -> JSONValue in
            [
                "f": .string(error.function), "count": JSONValue(error.count),
                "text": .string(error.text),
            ]
        }
        var json = JSONObject(verdict.jsonMembers + [("errors", .array(errors))])
        if workload.supportedOptions.contains(.consistencyModels) {
            json["consistency-models"] = .array(options.consistencyModels.map { .string($0.name) })
        }
        return .object(json)
    }

    /// Returns the output line for one of a file's many histories, and the worst verdict in it.
    /// Transactions get a verdict per consistency model:
    ///
    ///     {"id":"a","verdict":{"valid":true}}
    ///     {"id":"b","verdict":{"read-committed":{"valid":true},"serializable":{"valid":true}}}
    func verdictLine(id: JSONValue) -> (json: JSONValue, validity: Validity) {
        let models = options.consistencyModels
        let verdictJSON: JSONValue
        var worst: Validity
        if obstacle == nil, let findingsByModel = judge.checker.findings(underEach: models) {
            let members = zip(models, findingsByModel).map { model, findings in
                (model.name, findings.briefJSON)
            }
            verdictJSON = JSONValue(members: members)
            worst = findingsByModel.map(\.validity).min() ?? .valid
        } else {
            // Unlike in `verdict`, an unjudged history stays valid here, and gets its own member.
            let findings = judge.verdict(obstacle: obstacle).findings
            verdictJSON = findings.briefJSON
            worst = findings.validity
        }

        var line: JSONObject = ["id": id, "verdict": verdictJSON]
        if worst == .valid, let unjudgedReason {
            line["unjudged"] = .string(unjudgedReason)
            worst = .unknown
        }
        return (.object(line), worst)
    }

    // MARK: Text

    /// Returns the verdict, the shortest counterexample and the advice. `source` is the origin of
    /// the consistency models; nil for the command line.
    func text(modelSource source: String?) -> String {
        let findings = verdict.findings
        let headline = Fact(verdict.validity.uppercasedName, verdict.reason)
        var lines: [String]
        if let anomaly = findings.worstForbiddenAnomaly {
            lines = [headline.line] + Evidence.lines(of: anomaly.evidence)
            lines += anomaly.advice.wrapped()
        } else {
            lines = headline.lines()
        }
        lines += findings.anomalyLines(in: workload, options, modelSource: source)

        if verdict.validity != .valid, let error = mostTellingError {
            lines += Fact("error", sentences(about: error)).lines()
        }

        var notes = findings.notes
        if let advice = judge.checker.initialValueAdvice { notes.append(advice) }
        for note in notes { lines += Fact("note", note).lines() }
        return lines.joined(separator: "\n")
    }

    /// The most frequent of the errors that may explain why the history is not valid.
    ///
    /// If a kind of request never succeeded, the error is about that kind. Otherwise, errors that
    /// correct nodes also return are ignored.
    private var mostTellingError: RecordedError? {
        if let failingFunction = verdict.typesWithoutSuccess.first {
            return errors.ranked.first { $0.function == failingFunction }
        }
        return errors.ranked.first { error in
            guard let code = error.code else { return true }
            return !workload.expectedErrorCodes.contains(code)
        }
    }

    /// Returns a text such as "3 times, read timed out.", with advice if there is any.
    private func sentences(about error: RecordedError) -> String {
        let times = error.count.times
        if let mistake = mistakeInRejectedReply(of: error) {
            return "\(times), a node \(mistake.finding). \(mistake.advice)"
        }
        if error.code != nil {
            return "\(times), a node answered \(error.function) with \(error.summary)."
        }
        guard error.isTimeout else { return "\(times), \(error.function) failed: \(error.summary)" }

        let timeout = "\(times), \(error.function) timed out."
        let hasNeverSucceeded = !verdict.typesWithoutSuccess.isEmpty
        guard hasNeverSucceeded else { return timeout }
        return timeout
            + " A history has no messages: 'gossip-lab test' looks for the reason in them."
    }

    /// Returns what our own check finds wrong with a reply that Maelstrom has refused; nil if
    /// `error` is about no such reply, or if the check finds nothing.
    private func mistakeInRejectedReply(of error: RecordedError) -> ReplyMistake? {
        guard let (request, reply) = error.rejectedExchange,
            workload.replyFieldsByType[request.type] != nil,
            case .malformed(let mistake) = workload.check(reply, to: request.type)
        else { return nil }
        return mistake
    }

    // MARK: --explain

    /// Everything that happened to the key or value after `--explain`, as text; nil if no operation
    /// uses it. If the checker knows no such key, the name is taken for a value.
    var keyHistoryText: String? {
        guard let nameToExplain else { return nil }
        let keyHistory =
            judge.checker.keyHistory(ofKey: nameToExplain)
            ?? sightings.sorted { $0.invocationIndex < $1.invocationIndex }.map(\.evidence)
        return keyHistory.isEmpty ? nil : Evidence.lines(of: keyHistory).joined(separator: "\n")
    }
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

    /// Returns true if the operation adds or shows the value with this text.
    fileprivate func shows(_ text: String) -> Bool {
        if case .array(let elements) = result { return elements.contains { $0.plainText == text } }
        return result.plainText == text
    }

    /// A line about an operation that adds or shows a value: "broadcast 7 was acknowledged", or
    /// "a read showed it".
    fileprivate var evidenceOfValue: Evidence {
        let isRead = function == "read"
        let subject = isRead ? "a read" : "\(function) \(request)"
        let ending =
            switch outcome {
            case .ok: isRead ? "showed it" : "was acknowledged"
            case .failed: "failed"
            case .indeterminate, .open: "has an unknown outcome"
            }
        return evidence("\(subject) \(ending)")
    }
}
