package import JSON

/// A verdict, ordered from worst to best.
package enum Validity: Comparable, Sendable {
    case invalid
    /// There was nothing to judge, or the checker could not judge it.
    case unknown
    case valid

    /// The verdict in capitals, such as `VALID`.
    package var uppercasedName: String { "\(self)".uppercased() }

    /// Maelstrom's exit status for this verdict.
    package var exitStatus: Int32 { self == .valid ? 0 : self == .invalid ? 1 : 2 }

    /// The verdict in Maelstrom's results.
    package var json: JSONValue {
        switch self {
        case .invalid: false
        case .unknown: "unknown"
        case .valid: true
        }
    }
}

/// The findings of a checker.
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
    /// The first of these mistakes that the history proves, as a clause; nil if there is none.
    package var defect: String?
    /// A short description of the failure that does not depend on its extent; nil if there is no
    /// failure, or if the types of `anomalies` describe it.
    package var failureKind: String?
    /// The stable latencies in whole milliseconds, ascending; empty unless the workload has them.
    package var stableLatencies: [Int] = []
    /// The first lost value; nil if there is none.
    package var firstLost: Int?

    /// Creates the findings of a checker.
    package init(
        _ validity: Validity, reason: String, results: JSONObject = [:],
        anomalies: [Anomaly] = [], notes: [String] = [], failureKind fault: String? = nil
    ) {
        self.validity = validity
        self.results = results
        self.anomalies = anomalies
        self.reason = reason
        self.notes = notes
        self.failureKind = fault
    }

    /// The most severe anomaly that makes the history invalid; nil if there is none.
    package var worstForbiddenAnomaly: Anomaly? { anomalies.first(where: \.isForbidden) }

    /// Returns the findings on a history that cannot be judged, for this reason.
    package static func unknown(because reason: String, _ anomalies: [Anomaly] = []) -> Findings {
        Findings(
            .unknown, reason: reason, results: ["error": .string(reason)], anomalies: anomalies)
    }

    /// The results with the verdict, as Maelstrom reports them.
    package var json: JSONValue {
        JSONValue(members: [("valid?", validity.json)] + results.members.map { ($0.key, $0.value) })
    }
}

/// An anomaly of one type, with the operations that prove it.
package struct Anomaly: Sendable {
    /// The name in Maelstrom, such as `G1a`.
    package let type: String
    /// True if the anomaly makes the history invalid.
    package var isForbidden = true
    /// The number of instances found.
    package var count: Int
    /// The first or clearest instance in a few words, such as `a message was lost: key 7`.
    package let summary: String
    /// The shortest counterexample for the instance, in reading order. At most six lines; a longer
    /// counterexample is abridged.
    package let evidence: [Evidence]
    /// The conclusion and the suggested fix; empty if the history alone suggests none.
    package var advice: String
    /// False if later operations can disprove the anomaly.
    package var isCertain: Bool

    /// Creates an anomaly.
    package init(
        _ type: String, count: Int = 1, summary: String, evidence: [Evidence], advice: String = "",
        isCertain: Bool = true
    ) {
        self.type = type
        self.isCertain = isCertain
        self.count = count
        self.summary = summary
        self.evidence = Self.shortened(evidence)
        self.advice = advice
    }

    /// The anomaly with its evidence, which Maelstrom's results do not include.
    package var json: JSONValue {
        let lines = evidence.map { line -> JSONValue in
            [
                "time": JSONValue(line.moment.nanoseconds), "process": JSONValue(line.process),
                "text": .string(line.text),
            ]
        }
        return [
            "type": .string(type), "allowed": .bool(!isForbidden), "count": JSONValue(count),
            "summary": .string(summary), "story": .array(lines), "remedy": .string(advice),
        ]
    }

    private static func shortened(_ evidence: [Evidence]) -> [Evidence] {
        guard evidence.count > 6, let last = evidence.last else { return evidence }
        let next = evidence[4]
        let gap = Evidence(next.process, at: next.moment, "… \(evidence.count - 5) more steps …")
        return evidence[..<4] + [gap, last]
    }
}

extension [Anomaly] {
    /// Adds an instance of an anomaly. Only the first instance of each type is described; nil
    /// evidence is dropped.
    mutating func add(
        _ type: String, _ summary: @autoclosure () -> String,
        _ evidence: @autoclosure () -> [Evidence?]
    ) {
        if let index = firstIndex(where: { $0.type == type }) { return self[index].count += 1 }
        append(Anomaly(type, summary: summary(), evidence: evidence().compactMap(\.self)))
    }

    /// Returns the anomalies in the order of `table`, which maps every type to its advice.
    func ranked(by table: KeyValuePairs<String, String>) -> [Anomaly] {
        table.compactMap { type, advice in
            var anomaly = first { $0.type == type }
            anomaly?.advice = advice
            return anomaly
        }
    }
}

/// A line of a counterexample: something that a client did or observed.
package struct Evidence: Hashable, Sendable {
    /// The number of the client.
    package let process: Int
    /// The entry of the history that shows it.
    package let moment: HistoryOperation.Moment
    /// A clause without its subject, such as `read 3 from key 7`.
    package let text: String

    /// Creates a line.
    package init(_ process: Int, at moment: HistoryOperation.Moment, _ text: String) {
        self.process = process
        self.moment = moment
        self.text = text
    }
}

extension [Evidence] {
    /// The lines in history order.
    package var inHistoryOrder: [Evidence] { sorted { $0.moment.index < $1.moment.index } }
}

/// A checker that takes the operations of one run, one at a time.
package protocol HistoryChecker: Sendable {
    /// Adds an operation that has ended, or one that is still open when the run ends. Returns a
    /// remark if the reply alone shows a mistake of a live node.
    ///
    /// Operations may come in any order.
    @discardableResult
    mutating func add(_ operation: HistoryOperation) -> ReplyMistake?

    /// Frees the state that is needed only for concurrent operations. Every operation invoked
    /// before the history entry `index` must have completed.
    mutating func settle(before index: Int)

    /// Returns the findings on all operations so far.
    func findings() -> Findings

    /// Returns all operations on a key in chronological order; nil if no operation uses the key, or
    /// if the workload has no keys. The number 7 and the string "7" are the same key.
    func keyHistory(ofKey key: String) -> [Evidence]?

    /// Returns the findings under each of several consistency models, from a single analysis; nil
    /// for workloads without transactions.
    func findings(underEach models: [ConsistencyModel]) -> [Findings]?

    /// Advice to pass `--initial-value` if registers had a value before any write; otherwise nil.
    var initialValueAdvice: String? { get }
}

extension HistoryChecker {
    package mutating func settle(before index: Int) {}
    package func keyHistory(ofKey key: String) -> [Evidence]? { nil }
    package func findings(underEach models: [ConsistencyModel]) -> [Findings]? { nil }
    package var initialValueAdvice: String? { nil }
}

/// A mistake of a node, and how to fix it.
package struct ReplyMistake: Hashable, Sendable {
    /// The mistake, as the rest of a sentence that starts with the node's name.
    package let finding: String
    /// A sentence or two that say what would be right.
    package let advice: String
    /// True if the mistake makes the result incorrect.
    package let isHarmful: Bool

    package init(_ finding: String, advice: String, isHarmful: Bool = true) {
        self.finding = finding
        self.advice = advice
        self.isHarmful = isHarmful
    }
}
