package import Engine
import JSON
import Text

extension ProtocolField {
    /// Returns the value as text, with the nodes under their `names`.
    package func text(names: NodeNames) -> String {
        switch value {
        case .number(nil): "–"
        case .number(let number?):
            number == number.rounded() || !(abs(number) < 1e12)
                ? number.compactText : number.fixed(abs(number) < 0.01 ? 6 : 3)
        case .flag(let isOn): isOn ? "yes" : "no"
        case .text(let text): text
        case .nodes(let nodes):
            nodes.isEmpty ? "none" : nodes.map { names[$0] }.joined(separator: " ")
        case .values(let values): values.setNotation()
        }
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
    /// The members, or else the metrics, as JSON; nil if the protocol has neither.
    var json: JSONValue? {
        let pairs =
            jsonFields.isEmpty
            ? metrics.entries.map { ($0.metric.name, JSONValue($0.value)) }
            : jsonFields.map { ($0.name, $0.json) }
        // A plain `nil` would be JSON's null.
        return pairs.isEmpty ? .none : JSONValue(members: pairs)
    }
}
