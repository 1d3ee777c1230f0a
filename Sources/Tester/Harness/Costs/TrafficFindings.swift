import Checkers
package import Engine
import Maelstrom
import Text

/// The result of a `TrafficAudit`, as reports show it and the log stores it.
package struct TrafficFindings: Hashable, Sendable {
    /// The number of messages with each role; empty if the values could not be found.
    var countsByRole: [MessageRole: Int] = [:]
    /// True if nodes got values that the log's events do not list in any message to them.
    var hasHiddenValues = false
    /// The fields in which those values were found; empty if there are none.
    var valueFields: [String] = []
    /// The lines of the recommendation; empty unless the run has missed a limit.
    var advice: [String] = []
    /// The msgs/op that the recommendation would leave; nil without one. The advice in logs of
    /// 0.12.0 has none, and is not shown, because it can make a node lose values.
    var predictedCost: Double?

    /// The messages by outcome; nil if the values could not be found.
    package var outcomes: OutcomeCounts? {
        guard !countsByRole.isEmpty else { return nil }
        return countsByRole.reduce(into: OutcomeCounts()) { $0.add($1.value, to: $1.key.outcome) }
    }

    /// The parts of the redundant messages, the acknowledgements and the errors.
    package var details: [(label: String, count: Int)] {
        MessageRole.allCases.filter {
            $0.outcome == .redundant || $0 == .acknowledgement || $0 == .error
        }
        .compactMap { role in countsByRole[role].map { (role.label, $0) } }
    }

    /// Returns the roles that matter as a list, such as `24 useful, 24 acknowledgements`.
    func breakdownText(per valueCount: Int) -> String {
        MessageRole.allCases.compactMap { role in
            let amount = countsByRole[role, default: 0].textPerValue(valueCount)
            return amount == "0" ? nil : "\(amount) \(role.label)"
        }.joined(separator: ", ")
    }
}

extension TrafficFindings {
    var json: JSONValue {
        let roles = MessageRole.allCases.compactMap { role in
            countsByRole[role].map { (role.rawValue, JSONValue($0)) }
        }
        return [
            "counts": JSONValue(members: roles), "hidden-values": .bool(hasHiddenValues),
            "advice": .array(advice.map { .string($0) }),
            "predicted-msgs-per-op": JSONValue(predictedCost),
            "value-fields": .array(valueFields.map { .string($0) }),
        ]
    }

    /// Reads the findings; nil if the log has none.
    init?(_ json: JSONValue?) {
        guard let json, json.object != nil else { return nil }
        for role in MessageRole.allCases {
            guard let count = json.value(at: "counts", role.rawValue)?.integer,
                (1..<1 << 40).contains(count)
            else { continue }
            countsByRole[role] = count
        }
        hasHiddenValues = json.value(at: "hidden-values") == true
        advice = json.value(at: "advice")?.arrayOrEmpty.compactMap(\.string) ?? []
        valueFields = json.value(at: "value-fields")?.arrayOrEmpty.compactMap(\.string) ?? []
        if case .number(let cost) = json.value(at: "predicted-msgs-per-op") {
            predictedCost = Double(cost.text)
        }
    }
}

extension Int {
    /// Returns this number of messages per value, with at most one decimal: `24`, `7.5`.
    func textPerValue(_ valueCount: Int) -> String {
        ((10 * Double(self) / Double(Swift.max(1, valueCount))).rounded() / 10).compactText
    }
}
