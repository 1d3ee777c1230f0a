package import JSON

/// Shorthands for reading JSON of an unknown shape, such as the requests and replies in a test.
extension JSONValue {
    package var string: String? { if case .string(let text) = self { text } else { nil } }

    /// The elements of an array; empty for any other value.
    package var arrayOrEmpty: [JSONValue] { if case .array(let list) = self { list } else { [] } }

    package var object: JSONObject? { if case .object(let object) = self { object } else { nil } }

    /// The text of a string without its quotation marks, and the JSON text of any other value.
    package var plainText: String { string ?? description }

    /// True for a step of a transaction, which is a read, a write or an append with its key and its
    /// value: `["r", 7, null]`, `["w", 7, 3]`, `["append", 7, 3]`.
    package var isTransactionStep: Bool {
        arrayOrEmpty.count == 3 && ["r", "w", "append"].contains(arrayOrEmpty[0])
    }

    /// The value as an integer; nil if it is not a number or has a nonzero fraction.
    package var wholeNumber: Int? {
        guard case .number(let number) = self else { return nil }
        // The detour through `Double` also reads `12.0`.
        return number.integer ?? Double(number.text).flatMap { Int(exactly: $0) }
    }

    /// Returns the strings in the array under `key`, as in `"nodes":["n0","n1"]`; none if there is
    /// no such array.
    package func stringElements(at key: String) -> [String] {
        value(at: key)?.arrayOrEmpty.compactMap(\.string) ?? []
    }
}

extension JSONObject {
    /// The field `type` of a message, such as `read` in `{"type": "read"}`; empty if it has none.
    package var type: String { self["type"]?.string ?? "" }
}
