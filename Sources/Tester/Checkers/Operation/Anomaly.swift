package import JSON

/// One type of misbehaviour in a history, with the operations that prove one instance of it.
///
/// For example, an anomaly of the type `inconsistent-offsets` has this summary and evidence:
///
///     two messages got the same offset: key 7, offset 12
///     0.020 s   process 0   sent 3, and got offset 12
///     0.030 s   process 4   sent 8, and got offset 12
package struct Anomaly: Sendable {
    private static var maxEvidenceCount: Int { 6 }

    /// The name, such as `lost-write`; Maelstrom's if it has one.
    package let type: String
    /// True if the anomaly makes the history invalid.
    package var isForbidden = true
    package var count: Int
    /// The first or clearest instance in a few words, such as `a message was lost: key 7`.
    package let summary: String
    /// A short counterexample for the instance, in reading order. At most six lines; a longer
    /// counterexample is abridged.
    package let evidence: [Evidence]
    /// The conclusion and the suggested fix; empty if the history alone suggests none.
    package var advice: String
    /// False if later operations can disprove the anomaly.
    package var isCertain: Bool

    package init(
        _ type: String, count: Int = 1, summary: String, evidence: [Evidence], advice: String = "",
        isCertain: Bool = true
    ) {
        self.type = type
        self.isCertain = isCertain
        self.count = count
        self.summary = summary
        self.evidence = Self.abridged(evidence)
        self.advice = advice
    }

    /// The anomaly as JSON. Unlike Maelstrom's results, it includes the evidence, as the `story`.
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

    /// Returns the evidence, or if it is too long, its first lines, a line such as
    /// `… 3 more steps …`, and its last line.
    private static func abridged(_ evidence: [Evidence]) -> [Evidence] {
        guard evidence.count > maxEvidenceCount, let last = evidence.last else { return evidence }

        // Two lines are reserved: one for the gap, and one for the last step.
        let headCount = maxEvidenceCount - 2
        let omittedCount = evidence.count - headCount - 1
        let firstOmitted = evidence[headCount]
        let gap = Evidence(
            firstOmitted.process, at: firstOmitted.moment, "… \(omittedCount) more steps …")
        return evidence[..<headCount] + [gap, last]
    }
}

extension [Anomaly] {
    /// Adds an instance of an anomaly. The first instance of a type gets the summary and the lines
    /// of evidence that are not nil. Later instances are only counted.
    mutating func add(
        _ type: String, _ summary: @autoclosure () -> String,
        _ evidence: @autoclosure () -> [Evidence?]
    ) {
        if let index = firstIndex(where: { $0.type == type }) {
            self[index].count += 1
        } else {
            append(Anomaly(type, summary: summary(), evidence: evidence().compactMap(\.self)))
        }
    }

    /// Returns the anomalies in the order of `table`, each with the advice that `table` has for its
    /// type. A type that is not in `table` is left out.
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
    package let process: Int
    package let moment: HistoryOperation.Moment
    /// A clause without its subject, such as `read 3 from key 7`.
    package let text: String

    package init(_ process: Int, at moment: HistoryOperation.Moment, _ text: String) {
        self.process = process
        self.moment = moment
        self.text = text
    }
}

extension [Evidence] {
    package var inHistoryOrder: [Evidence] { sorted { $0.moment.index < $1.moment.index } }
}
