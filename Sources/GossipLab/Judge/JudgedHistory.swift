import Histories
import Maelstrom
import Workloads

/// A recorded history with the verdict on it.
struct JudgedHistory {
    let verdict: Verdict
    private let judge: Judge
    private let history: RecordedHistory
    private let workload: any JudgedWorkload
    private let options: WorkloadOptions
    /// The origin of the consistency models; nil for the command line.
    private let source: String?

    /// Judges `history` by the rules of `workload` and `options`.
    init(
        _ history: RecordedHistory, workload: any JudgedWorkload, options: WorkloadOptions,
        source: String?
    ) {
        (self.history, self.workload) = (history, workload)
        (self.options, self.source) = (options, source)
        var judge = Judge(workload, options)
        let obstacle = history.obstacle(to: workload)
        if obstacle == nil { for operation in history.operations { judge.add(operation) } }
        self.judge = judge
        var verdict = judge.verdict(obstacle: obstacle)
        if verdict.findings.validity == .valid, let gap = history.gap(in: workload) {
            verdict.findings.validity = .unknown
            verdict.findings.reason = "nothing was judged: \(gap)"
        }
        if obstacle == nil, let doubt = history.doubt(in: workload) {
            verdict.findings.notes.append(doubt)
        }
        self.verdict = verdict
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
            json["consistency-models"] = .array(
                options.consistencyModels.map { .string($0.name) })
        }
        return .object(json)
    }

    /// The usual reason is that a message got lost, but a history has no messages.
    private static let cureForLosses =
        "Send a value again until the other side has acknowledged it."

    /// The verdict, the shortest story that proves it, and the cure.
    var text: String {
        let findings = verdict.findings
        let headline = Fact(verdict.validity.word, verdict.reason)
        var lines: [String]
        if let first = findings.firstFault {
            let remedy = findings.firstLost == nil ? first.remedy : Self.cureForLosses
            lines = [headline.line] + Evidence.lines(of: first.evidence) + remedy.wrappedLines
        } else {
            lines = headline.lines()
        }
        lines +=
            FaultText(findings: findings, workload: workload, options: options, source: source)
            .lines
        if verdict.validity != .valid,
            let error = CommonestError(
                of: history.errors, in: workload, neverSuccessful: verdict.neverSuccessful.first)
        {
            lines += Fact("error", error.text).lines()
        }
        let notes = findings.notes + (judge.checker.adviceOnInitialValue.map { [$0] } ?? [])
        lines += notes.flatMap { Fact("note", $0).lines() }
        return lines.joined(separator: "\n")
    }

    /// Returns everything that happened to a key or a value as text; nil if no operation uses it.
    func life(of name: String) -> String? {
        let life =
            judge.checker.life(ofKey: name)
            ?? history.operations.filter { $0.shows(name) }
            .sorted { $0.begin.place < $1.begin.place }.map { $0.evidence(about: name) }
        return life.isEmpty ? nil : Evidence.lines(of: life).joined(separator: "\n")
    }
}

extension HistoryOperation {
    /// True if the operation adds or shows the value with this text.
    fileprivate func shows(_ text: String) -> Bool {
        if case .array(let elements) = result { return elements.contains { $0.plainText == text } }
        return result.plainText == text
    }

    fileprivate func evidence(about value: String) -> Evidence {
        let isRead = function == "read"
        let ending =
            switch outcome {
            case .ok: isRead ? "showed it" : "was answered"
            case .failed: "failed"
            case .unclear, .open: "got no clear answer"
            }
        return Evidence(
            process, at: end ?? begin, "\(isRead ? "a read" : "\(function) \(request)") \(ending)")
    }
}
