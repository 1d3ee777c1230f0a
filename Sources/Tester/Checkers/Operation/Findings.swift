package import JSON

/// The result of checking a history: the verdict, its reason, and the anomalies behind it.
///
/// For example, the verdict is invalid, the reason is `a message was lost: key 7, message 3`, and
/// an anomaly of the type `lost-write` has the operations that prove it.
///
/// Verdicts and results follow Maelstrom's.
package struct Findings: Sendable {
    package var validity: Validity
    /// The results with Maelstrom's names, without the verdict.
    package var results: JSONObject
    /// The anomalies found, the most severe first. The consistency model may allow some of them.
    package var anomalies: [Anomaly]
    /// The reason for the verdict, in a sentence without its full stop.
    package var reason: String
    /// Notes on mistakes that do not change the verdict.
    package var notes: [String]
    /// A mistake that the history proves although Maelstrom lets it pass, as a clause such as `all
    /// reads returned null`; nil if there is none. It is the first such mistake in `notes`.
    package var defect: String?
    /// The failure in a few words, without counts or keys, such as `lost values`; nil if there is
    /// no failure, or if the types of `anomalies` describe it.
    package var failureKind: String?
    /// The stable latencies of the values, in ascending milliseconds. Empty unless the clients add
    /// values to a set and read it.
    package var stableLatencies: [Int] = []
    /// The first value that was known to be in the set, but is missing from the last read; nil if
    /// there is none.
    package var firstLost: Int?

    package init(
        _ validity: Validity, reason: String, results: JSONObject = [:],
        anomalies: [Anomaly] = [], notes: [String] = [], failureKind: String? = nil
    ) {
        self.validity = validity
        self.results = results
        self.anomalies = anomalies
        self.reason = reason
        self.notes = notes
        self.failureKind = failureKind
    }

    package var worstForbiddenAnomaly: Anomaly? { anomalies.first(where: \.isForbidden) }

    package static func unknown(because reason: String, _ anomalies: [Anomaly] = []) -> Findings {
        Findings(
            .unknown, reason: reason, results: ["error": .string(reason)], anomalies: anomalies)
    }

    /// The results with the verdict, as Maelstrom reports them.
    package var json: JSONValue {
        let members = results.members.map { ($0.key, $0.value) }
        return JSONValue(members: [("valid?", validity.json)] + members)
    }
}

/// A verdict, ordered from worst to best.
package enum Validity: Comparable, Sendable {
    case invalid
    /// There was nothing to judge, or the checker could not judge it.
    case unknown
    case valid

    package var uppercasedName: String { "\(self)".uppercased() }

    /// Maelstrom's exit status for this verdict.
    package var exitStatus: Int32 {
        switch self {
        case .valid: 0
        case .invalid: 1
        case .unknown: 2
        }
    }

    /// The verdict in Maelstrom's results.
    package var json: JSONValue {
        switch self {
        case .invalid: false
        case .unknown: "unknown"
        case .valid: true
        }
    }
}
