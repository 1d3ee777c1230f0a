import Histories
import Maelstrom
import Processes
import Workloads

/// A recorded history with the verdict on it.
final class JudgedHistory {
    private let history: RecordedHistory
    private let workload: any JudgedWorkload
    private let options: WorkloadOptions
    private var judge: Judge
    /// The reason why the history cannot be one of the workload; nil if it can.
    private let obstacle: String?

    /// Judges `history` by the rules of `workload` and `options`.
    init(_ history: RecordedHistory, workload: any JudgedWorkload, options: WorkloadOptions) {
        (self.history, self.workload, self.options) = (history, workload, options)
        judge = Judge(workload, options)
        obstacle = history.obstacle(to: workload)
        if obstacle == nil { for operation in history.operations { judge.add(operation) } }
    }

    /// Maelstrom's verdict, but unknown if it has looked at no answer.
    private(set) lazy var verdict: Verdict = {
        var verdict = judge.verdict(obstacle: obstacle)
        if verdict.findings.validity == .valid, let gap {
            verdict.findings.validity = .unknown
            verdict.findings.reason = "nothing was judged: \(gap)"
        }
        if obstacle == nil, workload.hasRegisters, !history.operations.contains(where: \.hasRead) {
            verdict.findings.notes.append(
                "No read succeeded, so that this proves nothing about the store.")
        }
        return verdict
    }()

    /// The reason why Maelstrom accepts the history without a look at any answer; nil if it has
    /// judged some.
    private var gap: String? {
        guard workload.hasSum else { return nil }
        let reads = history.operations.filter { $0.function == "read" && $0.outcome == .ok }
        guard !reads.contains(where: \.isFinal) else { return nil }
        return reads.isEmpty
            ? "no final read succeeded"
            : "only final reads count, and no read is marked with ':final? true'"
    }

    /// The results with Maelstrom's names, and the faults with their stories.
    var json: JSONValue {
        let errors = history.errors.map { error -> JSONValue in
            [
                "f": .string(error.function), "count": JSONValue(error.count),
                "text": .string(error.text),
            ]
        }
        var json = JSONObject(verdict.json + [("errors", .array(errors))])
        if workload.options.contains(.consistencyModels) {
            json["consistency-models"] = .array(options.consistencyModels.map { .string($0.name) })
        }
        return .object(json)
    }

    /// The verdict in a line of a file with many histories, in which each consistency model has one
    /// of its own; and the worst of them.
    var line: (json: JSONValue, validity: Validity) {
        let models = options.consistencyModels
        let each = obstacle == nil ? judge.checker.findings(underEach: models) : nil
        let all = each ?? [judge.verdict(obstacle: obstacle).findings]
        let byModels = each.map {
            JSONValue(members: zip(models, $0).map { ($0.name, $1.briefJSON) })
        }
        var json: JSONObject = ["id": history.id, "verdict": byModels ?? all[0].briefJSON]
        let worst = all.map(\.validity).min() ?? .valid
        guard worst == .valid, let gap else { return (.object(json), worst) }
        json["unjudged"] = .string(gap)
        return (.object(json), .unknown)
    }

    /// Returns the verdict, the shortest story that proves it, and the cure. `source` is the origin
    /// of the consistency models; nil for the command line.
    func text(source: String?) -> String {
        let findings = verdict.findings
        let headline = Fact(verdict.validity.word, verdict.reason)
        var lines = headline.lines()
        if let first = findings.firstFault {
            // The usual reason is that a message got lost, but a history has no messages.
            let remedy = findings.firstLost == nil ? first.remedy : Story.cureForLosses
            lines = [headline.line] + Evidence.lines(of: first.evidence) + remedy.wrapped()
        }
        lines += findings.lines(in: workload, options, source: source)
        if verdict.validity != .valid, let commonestError {
            lines += Fact("error", commonestError).lines()
        }
        let notes = findings.notes + [judge.checker.adviceOnInitialValue].compactMap(\.self)
        return (lines + notes.flatMap { Fact("note", $0).lines() }).joined(separator: "\n")
    }

    /// The error that explains best why the history is not valid, with its cure if there is one.
    ///
    /// It is about the kind of request that never succeeded, if there is one; otherwise, errors
    /// that right nodes give as well do not count.
    private var commonestError: String? {
        let hopeless = verdict.neverSuccessful.first
        let error = history.errors.first { error in
            hopeless.map { $0 == error.function }
                ?? !(error.code.map(workload.usualErrors.contains) ?? false)
        }
        guard let error else { return nil }
        let times = error.count.times
        if let (request, reply) = error.refusal, workload.replies[request.type] != nil,
            case .malformed(let remark) = workload.check(reply, to: request.type)
        {
            return "\(times), a node \(remark.finding). \(remark.advice)"
        }
        if error.code != nil {
            return "\(times), a node answered \(error.function) with \(error.summary)."
        }
        guard error.isTimeout else { return "\(times), \(error.function) met: \(error.summary)" }
        let advice = " A history has no messages: 'gossip-lab test' looks for the reason in them."
        return "\(times), \(error.function) got no answer in time."
            + (hopeless == nil ? "" : advice)
    }

    /// Returns everything that happened to a key or a value as text; nil if no operation uses it.
    func life(of name: String) -> String? {
        let life =
            judge.checker.life(ofKey: name)
            ?? history.operations.filter { $0.shows(name) }
            .sorted { $0.begin.place < $1.begin.place }.map(\.evidenceOfValue)
        return life.isEmpty ? nil : Evidence.lines(of: life).joined(separator: "\n")
    }
}

/// The workload of a history, which its operations tell.
extension RecordedHistory {
    /// The workloads to give, after a colon; empty if nobody can tell.
    var workloadAdvice: String {
        let fitting = Workloads.all.filter { operations.allSatisfy($0.contains) }
        if !operations.isEmpty, !fitting.isEmpty {
            return ": give " + fitting.map { "'-w \($0.name)'" }.joined(separator: " or ")
        }
        let stranger = operations.first { operation in
            !Workloads.all.contains { $0.contains(operation) }
        }
        return stranger.map { ": no workload of Maelstrom has '\($0.function)'" } ?? ""
    }

    fileprivate func obstacle(to workload: any JudgedWorkload) -> String? {
        guard !operations.isEmpty else {
            return "the history has no operation of a client, so there is nothing to judge"
        }
        let strangers = operations.filter { !workload.contains($0) }
        guard let first = strangers.min(by: { $0.begin.place < $1.begin.place }) else { return nil }
        let example = "\(first.function) \(first.result)"
        let count = operations.count
        let share = strangers.count == count ? "all" : "\(strangers.count) of"
        return "\(share) \(count) operations are no requests of \(workload.name), such as "
            + (example.count > 80 ? "\(example.prefix(80)) …" : example) + workloadAdvice
    }
}

extension HistoryOperation {
    /// True if the operation has succeeded, and has looked at a key.
    fileprivate var hasRead: Bool {
        guard outcome == .ok, function == "txn" else {
            return outcome == .ok && function != "write"
        }
        return result.list.contains { $0.list.first == "r" || $0.list.first == "read" }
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
            case .ok: isRead ? "showed it" : "was answered"
            case .failed: "failed"
            case .unclear, .open: "got no clear answer"
            }
        return evidence("\(isRead ? "a read" : "\(function) \(request)") \(ending)")
    }
}

extension Findings {
    /// The findings in the form that a file of recorded histories has.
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
        if let keys = results["failures"]?.list, !keys.isEmpty {
            verdict["keys"] = JSONValue(members: keys.map { ($0.plainText, JSONValue.bool(false)) })
        }
        return .object(verdict)
    }
}
