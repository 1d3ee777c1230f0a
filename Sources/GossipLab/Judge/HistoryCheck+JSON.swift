import Checkers
import Harness
import Maelstrom
import Workloads

/// The JSON that `gossip-lab judge` prints about a recorded history of clients' operations: a full
/// report for a single history, or one line for each history in a file of many.
///
/// Transactions are judged by *consistency models*, such as `serializable`. The names in the JSON
/// are those of the test tool Maelstrom, where `f` is an operation's function, such as `read`.
extension HistoryCheck {
    /// The full report: the results, the anomalies with their evidence, and the clients' errors.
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

        // An obstacle, such as an empty history, prevents all findings. Only the checker of
        // transactions has findings for each model.
        if obstacle == nil, let findingsByModel = judge.checker.findings(underEach: models) {
            let members = zip(models, findingsByModel).map { model, findings in
                (model.name, findings.briefJSON)
            }
            verdictJSON = JSONValue(members: members)
            worst = findingsByModel.map(\.validity).min() ?? .valid
        } else {
            // This is the judge's plain verdict, which is valid even if no reply was checked.
            let findings = judge.verdict(obstacle: obstacle).findings
            verdictJSON = findings.briefJSON
            worst = findings.validity
        }

        // If no reply was checked, the line keeps "valid" and gives the reason beside it, but the
        // returned verdict is unknown.
        var line: JSONObject = ["id": id, "verdict": verdictJSON]
        if worst == .valid, let unjudgedReason {
            line["unjudged"] = .string(unjudgedReason)
            worst = .unknown
        }
        return (.object(line), worst)
    }
}
