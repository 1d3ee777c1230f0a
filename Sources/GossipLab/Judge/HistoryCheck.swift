import Checkers
import Harness
import Maelstrom
import Text
import Workloads

/// The check of a recorded history, whose operations are added as they are read and are not kept.
final class HistoryCheck {
    private let workload: any MaelstromWorkload
    private let options: WorkloadOptions
    private var judge: Judge
    private var operationCount = 0
    /// The number of operations that are not part of the workload, and the earliest of them.
    private var foreignOperations: (count: Int, first: HistoryOperation)?
    private var candidates = CandidateWorkloads()
    private var errors = RecordedErrors()
    /// True once, respectively, a key has been observed, a read has succeeded, and a final read has
    /// succeeded.
    private var (hasObservedKey, hasRead, hasFinalRead) = (false, false, false)
    /// The key or value that `keyHistoryText` describes; nil for none.
    private let explained: String?
    /// The operations that add or return that value, with their invocation indices.
    private var sightings: [(index: Int, evidence: Evidence)] = []
    /// The operation count at which old operations are next settled.
    private var nextSettling = 0

    /// Creates the check of an empty history, with the rules of `workload` and `options`.
    init(workload: any MaelstromWorkload, options: WorkloadOptions, explaining name: String? = nil)
    {
        (self.workload, self.options, explained) = (workload, options, name)
        judge = Judge(workload, options)
    }

    /// Adds the next operations, after which all that were invoked before `oldestIndex` must be
    /// present.
    func add(_ operations: [HistoryOperation], oldestIndex: Int = 0) {
        for operation in operations { add(operation) }
        guard operationCount >= nextSettling else { return }
        nextSettling = operationCount + 512
        judge.settle(before: oldestIndex)
    }

    private func add(_ operation: HistoryOperation) {
        operationCount += 1
        candidates.add(operation)
        errors.add(operation)
        hasObservedKey = hasObservedKey || operation.hasRead
        if operation.function == "read", operation.outcome == .ok {
            (hasRead, hasFinalRead) = (true, hasFinalRead || operation.isFinal)
        }
        if let explained, operation.shows(explained) {
            sightings.append((operation.begin.index, operation.evidenceOfValue))
        }
        if !workload.recognizes(operation) {
            let (count, first) = foreignOperations ?? (0, operation)
            foreignOperations = (
                count + 1, first.begin.index < operation.begin.index ? first : operation
            )
            // The history belongs to another workload, so discard what was judged so far.
            if count == 0 { judge = Judge(workload, options) }
        }
        if foreignOperations == nil { judge.add(operation) }
    }

    /// The reason why the history cannot belong to the workload; nil if it can.
    private var obstacle: String? {
        guard operationCount > 0 else {
            return "the history has no operation of a client, so there is nothing to judge"
        }
        guard let (count, first) = foreignOperations else { return nil }
        let example = "\(first.function) \(first.result)"
        let share = count == operationCount ? "all" : "\(count) of"
        return
            "\(share) \(operationCount) operations are not requests of \(workload.name), such as "
            + (example.count > 80 ? "\(example.prefix(80)) …" : example) + candidates.advice
    }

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

    /// The reason why Maelstrom accepts the history without checking any reply; nil if it checks
    /// some.
    private var unjudgedReason: String? {
        guard workload.kind == .counter, !hasFinalRead else { return nil }
        return hasRead
            ? "only final reads count, and no read is marked with ':final? true'"
            : "no final read succeeded"
    }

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

    /// Returns the output line for one of a file's many histories, with a verdict per consistency
    /// model, and the worst of those verdicts.
    func verdictLine(id: JSONValue) -> (json: JSONValue, validity: Validity) {
        let models = options.consistencyModels
        let each = obstacle == nil ? judge.checker.findings(underEach: models) : nil
        let all = each ?? [judge.verdict(obstacle: obstacle).findings]
        let byModels = each.map {
            JSONValue(members: zip(models, $0).map { ($0.name, $1.briefJSON) })
        }
        var json: JSONObject = ["id": id, "verdict": byModels ?? all[0].briefJSON]
        let worst = all.map(\.validity).min() ?? .valid
        guard worst == .valid, let unjudgedReason else { return (.object(json), worst) }
        json["unjudged"] = .string(unjudgedReason)
        return (.object(json), .unknown)
    }

    /// Returns the verdict, the shortest counterexample and the advice. `source` is the origin of
    /// the consistency models; nil for the command line.
    func text(modelSource source: String?) -> String {
        let findings = verdict.findings
        let headline = Fact(verdict.validity.uppercasedName, verdict.reason)
        var lines = headline.lines()
        if let first = findings.worstForbiddenAnomaly {
            lines = [headline.line] + Evidence.lines(of: first.evidence) + first.advice.wrapped()
        }
        lines += findings.anomalyLines(in: workload, options, modelSource: source)
        if verdict.validity != .valid, let mostCommonError {
            lines += Fact("error", mostCommonError).lines()
        }
        let notes = findings.notes + [judge.checker.initialValueAdvice].compactMap(\.self)
        return (lines + notes.flatMap { Fact("note", $0).lines() }).joined(separator: "\n")
    }

    /// The error that best explains why the history is not valid, with advice if there is any.
    ///
    /// If a kind of request never succeeded, the error is about that kind. Otherwise, errors that
    /// correct nodes also return are ignored.
    private var mostCommonError: String? {
        let failingFunction = verdict.typesWithoutSuccess.first
        let error = errors.ranked.first { error in
            failingFunction.map { $0 == error.function }
                ?? !(error.code.map(workload.expectedErrorCodes.contains) ?? false)
        }
        guard let error else { return nil }
        let times = error.count.times
        if let (request, reply) = error.rejectedExchange,
            workload.replyFieldsByType[request.type] != nil,
            case .malformed(let remark) = workload.check(reply, to: request.type)
        {
            return "\(times), a node \(remark.finding). \(remark.advice)"
        }
        if error.code != nil {
            return "\(times), a node answered \(error.function) with \(error.summary)."
        }
        guard error.isTimeout else { return "\(times), \(error.function) failed: \(error.summary)" }
        let advice = " A history has no messages: 'gossip-lab test' looks for the reason in them."
        return "\(times), \(error.function) timed out."
            + (failingFunction == nil ? "" : advice)
    }

    /// Everything that happened to the key or value to be explained, as text; nil if no operation
    /// uses it.
    var keyHistoryText: String? {
        let keyHistory =
            explained.flatMap { judge.checker.keyHistory(ofKey: $0) }
            ?? sightings.sorted { $0.index < $1.index }.map(\.evidence)
        return keyHistory.isEmpty ? nil : Evidence.lines(of: keyHistory).joined(separator: "\n")
    }
}

extension HistoryOperation {
    /// True if the operation succeeded and observed a key.
    fileprivate var hasRead: Bool {
        guard outcome == .ok, function == "txn" else {
            return outcome == .ok && function != "write"
        }
        return result.arrayOrEmpty.contains {
            $0.arrayOrEmpty.first == "r" || $0.arrayOrEmpty.first == "read"
        }
    }

    /// True if the operation adds or shows the value with this text.
    fileprivate func shows(_ text: String) -> Bool {
        if case .array(let elements) = result { return elements.contains { $0.plainText == text } }
        return result.plainText == text
    }

    /// A line about an operation that adds or shows a value.
    fileprivate var evidenceOfValue: Evidence {
        let isRead = function == "read"
        let ending =
            switch outcome {
            case .ok: isRead ? "showed it" : "was acknowledged"
            case .failed: "failed"
            case .indeterminate, .open: "has an unknown outcome"
            }
        return evidence("\(isRead ? "a read" : "\(function) \(request)") \(ending)")
    }
}

extension Findings {
    /// The findings in the format of the verdicts in a file of many histories.
    fileprivate var briefJSON: JSONValue {
        var verdict: JSONObject = ["valid": validity.json]
        for (name, result) in [
            ("errors", "anomaly-types"), ("errors", "bad-error-types"), ("stable", "stable-count"),
            ("lost", "lost-count"), ("never-read", "never-read-count"), ("stale", "stale-count"),
            ("stable-latencies", "stable-latencies"), ("lost-latencies", "lost-latencies"),
            ("acceptable", "acceptable"), ("final-reads", "final-reads"), ("error", "error"),
        ] {
            if let value = results[result], value != [] || name != "errors" {
                verdict[name] = value
            }
        }
        if let lost = results["lost"], lost != [] { verdict["lost-values"] = lost }
        if let keys = results["failures"]?.arrayOrEmpty, !keys.isEmpty {
            verdict["keys"] = JSONValue(members: keys.map { ($0.plainText, JSONValue.bool(false)) })
        }
        return .object(verdict)
    }
}
