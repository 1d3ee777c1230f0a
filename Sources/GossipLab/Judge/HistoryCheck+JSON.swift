import Checkers
import Harness
import Maelstrom
import Workloads

/// The JSON that `gossip-lab judge` prints: a full report for a single history, or one line for
/// each history in a file of many. Most names are Maelstrom's, where `f` is an operation's
/// function.
extension HistoryCheck {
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

    /// Returns the output line for one of a file's many histories, and the checker's validity.
    /// Transactions get a verdict per consistency model, and the worst of them counts:
    ///
    ///     {"id":"a","verdict":{"valid":true}}
    ///     {"id":"b","verdict":{"read-committed":{"valid":true},"serializable":{"valid":true}}}
    ///
    /// That verdict is the checker's alone, and a checker accepts requests that never succeed. If
    /// it had no reply to check for some type of request, the line keeps "valid" and adds the
    /// reason, but the returned validity is unknown.
    func verdictLine(id: JSONValue) -> (json: JSONValue, validity: Validity) {
        let (verdictJSON, validity) = maelstromVerdict()
        var line: JSONObject = ["id": id, "verdict": verdictJSON]

        if validity == .valid, let reason = unjudgedReason ?? missingSuccessReason {
            line["unjudged"] = .string(reason)
            return (.object(line), .unknown)
        }
        return (.object(line), validity)
    }

    private var missingSuccessReason: String? {
        judge.typesWithoutSuccess.first.map { "no \($0) ever succeeded" }
    }

    private func maelstromVerdict() -> (json: JSONValue, validity: Validity) {
        let models = options.consistencyModels

        // Only the checker of transactions has findings for each model.
        if obstacle == nil, let findingsByModel = judge.checker.findings(underEach: models) {
            let members = zip(models, findingsByModel).map { model, findings in
                (model.name, findings.briefJSON)
            }
            let worst = findingsByModel.map(\.validity).min() ?? .valid
            return (JSONValue(members: members), worst)
        }

        let findings = judge.verdict(obstacle: obstacle).findings
        return (findings.briefJSON, findings.validity)
    }
}
