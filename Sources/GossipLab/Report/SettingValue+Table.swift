import Engine
import Formats
import Text

extension SettingValue {
    /// The value as tables show it.
    var tableText: String {
        switch self {
        case .flag(let isSet): isSet ? "yes" : "no"
        case .texts([]): "none"
        case .absent: "-"
        case .number, .integer, .duration, .text, .texts: text
        }
    }

    /// Returns the value of the option `name` on one line, a round value size with its unit.
    func text(of name: String) -> String {
        guard name == "value-size", case .integer(let size) = self, size > 0, size % 1_000 == 0
        else { return text.onOneLine }
        return size % 1_000_000 == 0 ? "\(size / 1_000_000)MB" : "\(size / 1_000)kB"
    }

    /// Returns true if this value sorts before `other`, another value of the same option.
    func comesBefore(_ other: SettingValue) -> Bool {
        if let numericValue, let other = other.numericValue { return numericValue < other }
        return text < other.text
    }

    /// The value as a number, a duration in microseconds, a bandwidth in bits per second; nil for
    /// anything else.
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
