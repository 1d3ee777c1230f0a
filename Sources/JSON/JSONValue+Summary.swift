/// Helpers for code that checks the type of a value, and reports a wrong value.
extension JSONValue {
    /// The value as an `Int`; nil if it is not a whole number or does not fit.
    package var integer: Int? {
        guard case .number(let number) = self else { return nil }
        return number.integer
    }

    /// True if the value is a whole number of any size.
    package var isWholeNumber: Bool {
        if case .number(let number) = self { number.isWhole } else { false }
    }

    /// A short description of the value for error messages, on one line: `null`, `1.5`, `"n1"`,
    /// `an array` or `an object`. Long numbers and strings end in `…`.
    package var summary: String {
        switch self {
        case .null, .bool: description
        case .number(let number): Self.shorten(number.text)
        case .string(let string): JSONValue.string(Self.shorten(string)).description
        case .array: "an array"
        case .object: "an object"
        }
    }

    /// The most Unicode scalars that a summary shows of a number or a string.
    private static let summaryLength = 40

    /// Returns `text` if it is short enough, and otherwise its beginning and `…`.
    private static func shorten(_ text: String) -> String {
        let beginning = text.unicodeScalars.prefix(summaryLength)
        return beginning.endIndex == text.endIndex ? text : String(beginning) + "…"
    }
}
