import Histories
import Maelstrom
import Workloads

/// The verdict on one of many histories, in the form that a file of recorded histories has.
struct RecordedVerdict {
    let json: JSONValue
    /// The worst verdict.
    let validity: Validity

    /// Judges `history`; each of the consistency models has a verdict of its own.
    init(_ history: RecordedHistory, workload: any JudgedWorkload, options: WorkloadOptions) {
        var judge = Judge(workload, options)
        let obstacle = history.obstacle(to: workload)
        if obstacle == nil { for operation in history.operations { judge.add(operation) } }
        let models = options.consistencyModels
        let verdict: JSONValue
        let worst: Validity
        if obstacle == nil, let findings = judge.checker.findings(underEach: models) {
            verdict = .object(
                JSONObject(zip(models, findings).map { ($0.name, Self.verdict(on: $1)) }))
            worst = findings.map(\.validity).min() ?? .valid
        } else {
            let findings = judge.verdict(obstacle: obstacle).findings
            verdict = Self.verdict(on: findings)
            worst = findings.validity
        }
        var json: JSONObject = ["id": history.id, "verdict": verdict]
        let gap = worst == .valid ? history.gap(in: workload) : nil
        if let gap { json["unjudged"] = .string(gap) }
        self.json = .object(json)
        validity = gap == nil ? worst : .unknown
    }

    private static func verdict(on findings: Findings) -> JSONValue {
        var verdict: JSONObject = ["valid": findings.validity.json]
        let results = findings.results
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
        if case .array(let keys)? = results["failures"], !keys.isEmpty {
            verdict["keys"] = .object(JSONObject(keys.map { ($0.plainText, false) }))
        }
        return .object(verdict)
    }
}
