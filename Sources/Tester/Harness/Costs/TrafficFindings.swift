import Checkers
package import Engine
import Maelstrom
import Text

/// The result of a `TrafficAudit`, as reports show it and the log stores it: how many messages were
/// useful, retries, acknowledgements and so on, and the advice on how to send fewer.
///
/// The values must be found in the JSON of the messages before these can be given a `MessageRole`.
package struct TrafficFindings: Hashable, Sendable {
    /// The number of messages with each role; empty if the values could not be found.
    var countsByRole: [MessageRole: Int] = [:]
    /// True if some value is hidden (see `MessageReader`).
    var hasHiddenValues = false
    /// The fields, such as `gossip.seen`, in which a search after the run found values; empty for
    /// none.
    var valueFields: [String] = []
    /// Nil if the values could not be found, or none has reached all nodes.
    package internal(set) var propagation: PropagationTimes?
    /// The lines of the advice; empty unless the run has missed a limit.
    var advice: [String] = []
    /// The messages per client operation if the advice were followed; nil without advice.
    ///
    /// Logs of version 0.12.0 have advice without this number. Such advice is not shown, because it
    /// can make a node lose values.
    var predictedCost: Double?

    /// The number of messages with each outcome; nil if the values could not be found.
    package var outcomes: OutcomeCounts? {
        guard !countsByRole.isEmpty else { return nil }

        var outcomes = OutcomeCounts()
        for (role, count) in countsByRole { outcomes.add(count, to: role.outcome) }
        return outcomes
    }

    /// The details that `outcomes` leaves out: the roles of the redundant messages, and the
    /// acknowledgements and errors among those with the outcome "control".
    package var outcomeBreakdown: [(label: String, count: Int)] {
        MessageRole.allCases.compactMap { role in
            let isDetail = role.outcome == .redundant || role == .acknowledgement || role == .error
            guard isDetail, let count = countsByRole[role] else { return nil }
            return (label: role.label, count: count)
        }
    }

    /// Returns the messages per value by role, such as `24 useful, 24 acknowledgements`. Roles
    /// that round to 0 are left out.
    func breakdownText(per valueCount: Int) -> String {
        var parts: [String] = []
        for role in MessageRole.allCases {
            let amount = countsByRole[role, default: 0].textPerValue(valueCount)
            if amount != "0" { parts.append("\(amount) \(role.label)") }
        }
        return parts.joined(separator: ", ")
    }
}

/// The findings as the member `traffic` in the last line of a log.
extension TrafficFindings {
    var json: JSONValue {
        var counts: [(String, JSONValue)] = []
        for role in MessageRole.allCases {
            if let count = countsByRole[role] { counts.append((role.rawValue, JSONValue(count))) }
        }

        return [
            "counts": JSONValue(members: counts),
            "hidden-values": .bool(hasHiddenValues),
            "propagation": propagation?.json ?? .null,
            "advice": .array(advice.map { .string($0) }),
            "predicted-msgs-per-op": JSONValue(predictedCost),
            "value-fields": .array(valueFields.map { .string($0) }),
        ]
    }

    /// Reads the findings; nil if the log has none. Any member may be missing, and a count that is
    /// not positive or absurdly large is skipped.
    ///
    ///     {"counts":{"useful":20},"hidden-values":true,"advice":[]}
    init?(_ json: JSONValue?) {
        guard let json, json.object != nil else { return nil }

        let plausibleCounts = 1..<(1 << 40)
        for role in MessageRole.allCases {
            if let count = json.value(at: "counts", role.rawValue)?.integer,
                plausibleCounts.contains(count)
            {
                countsByRole[role] = count
            }
        }

        hasHiddenValues = json.value(at: "hidden-values") == .bool(true)
        propagation = PropagationTimes(json.value(at: "propagation"))
        advice = json.stringElements(at: "advice")
        valueFields = json.stringElements(at: "value-fields")
        if case .number(let cost) = json.value(at: "predicted-msgs-per-op") {
            predictedCost = Double(cost.text)
        }
    }
}

extension Int {
    /// Returns this number of messages per value, with at most one decimal: `24`, `7.5`.
    func textPerValue(_ valueCount: Int) -> String {
        let tenths = 10 * Double(self) / Double(Swift.max(1, valueCount))
        return (tenths.rounded() / 10).compactText
    }
}
