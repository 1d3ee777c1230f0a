import Checkers
import Maelstrom

/// The short form of a checker's findings, which `gossip-lab judge` prints for each history in a
/// file of many:
///
///     {"valid":true,"stable":4,"lost":0,…}
///
/// The full findings are in `results`, under Maelstrom's names. Each kind of checker fills in only
/// some of them.
extension Findings {
    /// The results that `briefJSON` copies: Maelstrom's name for each, and the name of its copy.
    private static let briefNamesByResult: KeyValuePairs<String, String> = [
        "anomaly-types": "errors",  // From the checker of transactions.
        "bad-error-types": "errors",  // From the checker of Kafka-style logs.
        "stable-count": "stable",
        "lost-count": "lost",
        "never-read-count": "never-read",
        "stale-count": "stale",
        "stable-latencies": "stable-latencies",
        "lost-latencies": "lost-latencies",
        "acceptable": "acceptable",
        "final-reads": "final-reads",
        "error": "error",
    ]

    var briefJSON: JSONValue {
        var verdict: JSONObject = ["valid": validity.json]
        for (resultName, briefName) in Self.briefNamesByResult {
            guard let value = results[resultName] else { continue }
            let isEmptyListOfErrors = briefName == "errors" && value == []
            if !isEmptyListOfErrors { verdict[briefName] = value }
        }

        if let lost = results["lost"], lost != [] { verdict["lost-values"] = lost }

        // The checker of registers lists the keys that failed: `[7]` becomes `{"7":false}`.
        if let failedKeys = results["failures"]?.arrayOrEmpty, !failedKeys.isEmpty {
            let members = failedKeys.map { ($0.plainText, JSONValue.bool(false)) }
            verdict["keys"] = JSONValue(members: members)
        }
        return .object(verdict)
    }
}
