import Engine
import Formats
import Text

extension SettingValue {
    /// The value as tables show it: mostly its `text` on a command line, but `none` for an empty
    /// list, and `-` for an option that does not apply.
    var tableText: String {
        switch self {
        case .flag(let isSet): isSet ? "yes" : "no"
        case .texts([]): "none"
        case .absent: "-"
        case .number, .integer, .duration, .text, .texts: text
        }
    }

    /// Returns the value of the option `name` on one line. For `value-size`, whole kilobytes or
    /// megabytes get a unit: 128000 becomes `128kB`.
    func text(of name: String) -> String {
        if name == "value-size", case .integer(let bytes) = self, bytes > 0 {
            if bytes.isMultiple(of: 1_000_000) { return "\(bytes / 1_000_000)MB" }
            if bytes.isMultiple(of: 1_000) { return "\(bytes / 1_000)kB" }
        }
        return text.onOneLine
    }

    /// `other` must be a value of the same option. Numbers are compared by size, so `50ms` comes
    /// before `100ms`.
    func comesBefore(_ other: SettingValue) -> Bool {
        if let number = numericValue, let otherNumber = other.numericValue {
            return number < otherNumber
        }
        return text < other.text
    }

    /// The value as a number: a duration in microseconds, and a bandwidth such as `38Mbit` in bits
    /// per second. Nil for a value that is not numeric.
    var numericValue: Double? {
        switch self {
        case .integer(let integer): Double(integer)
        case .number(let number): number
        case .duration(let duration): Double(duration.microseconds)
        case .text(let text) where text.hasSuffix("bit"):
            OptionText.bitsPerSecond(text[...]).map { Double($0) }
        case .text, .flag, .texts, .absent: nil
        }
    }

    var isDuration: Bool {
        if case .duration = self { true } else { false }
    }
}
