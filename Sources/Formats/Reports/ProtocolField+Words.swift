package import Engine
import JSON
import Text

/// The value of a field in which a protocol reports its own state, as text and as JSON. For
/// example, a flag is `yes` in text and `true` in JSON.
extension ProtocolField {
    /// Returns the value as text, with the nodes under their `names`.
    package func text(names: NodeNames) -> String {
        switch value {
        case .number(nil): "–"
        case .number(let number?): Self.text(of: number)
        case .flag(let isOn): isOn ? "yes" : "no"
        case .text(let text): text
        case .nodes(let nodes):
            nodes.isEmpty ? "none" : nodes.map { names[$0] }.joined(separator: " ")
        case .values(let values): values.setNotation()
        }
    }

    /// Returns a fraction with three decimals, or with six if it is tiny: `2.500`, `0.001250`.
    /// Whole and huge numbers are not rounded.
    private static func text(of number: Double) -> String {
        let isWhole = number == number.rounded()
        let isModerate = abs(number) < 1e12
        guard !isWhole, isModerate else { return number.compactText }

        let isTiny = abs(number) < 0.01
        return number.fixed(isTiny ? 6 : 3)
    }

    var json: JSONValue {
        switch value {
        case .number(let number): JSONValue(number)
        case .flag(let isOn): .bool(isOn)
        case .text(let text): .string(text)
        case .nodes(let nodes): .array(nodes.map { .string("\($0)") })
        case .values(let values): .array(values.map { JSONValue($0.index) })
        }
    }
}

extension ProtocolReport {
    /// The protocol's own part of a JSON report. It has the fields that the protocol has chosen for
    /// JSON or, if there are none, the protocol's metrics. Nil if there are no metrics either.
    var json: JSONValue? {
        let members =
            jsonFields.isEmpty
            ? metrics.entries.map { ($0.metric.name, JSONValue($0.value)) }
            : jsonFields.map { ($0.name, $0.json) }
        // `.none` is the empty optional. The literal `nil` would become JSON's null here.
        return members.isEmpty ? .none : JSONValue(members: members)
    }
}
