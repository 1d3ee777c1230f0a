package import JSON

/// Shorthands for reading JSON of an unknown shape, such as the values of a history.
extension JSONValue {
    /// The text of a string; nil for any other value.
    package var string: String? { if case .string(let text) = self { text } else { nil } }

    /// The elements of an array; empty for any other value.
    package var arrayOrEmpty: [JSONValue] { if case .array(let list) = self { list } else { [] } }

    /// The object; nil for any other value.
    package var object: JSONObject? { if case .object(let object) = self { object } else { nil } }

    /// The text of a string without its quotation marks, and the JSON text of any other value.
    package var plainText: String { string ?? description }

    /// True for a step of a transaction, such as `["r", 7, null]`.
    package var isTransactionStep: Bool {
        arrayOrEmpty.count == 3 && ["r", "w", "append"].contains(arrayOrEmpty[0])
    }

    /// The value as an integer; nil if it is not a number or has a nonzero fraction.
    package var wholeNumber: Int? {
        guard case .number(let number) = self else { return nil }
        return number.integer ?? Double(number.text).flatMap { Int(exactly: $0) }
    }

    /// Returns the strings in the array under `key`, as in `"nodes":["n0","n1"]`; none if there is
    /// no such array.
    package func stringElements(at key: String) -> [String] {
        value(at: key)?.arrayOrEmpty.compactMap(\.string) ?? []
    }
}

extension JSONObject {
    /// The `type` of a message; empty if it has none.
    package var type: String { self["type"]?.string ?? "" }
}
