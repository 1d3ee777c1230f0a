package import Engine
import Platform
import Text

/// The values of metrics as people read and write them, such as `800 ms` or `18 %`. A `Metric`
/// writes a value, and its `MetricUnit` reads one.
///
/// A time is stored in milliseconds, and a *share* as a fraction from 0 to 1. The units `number`,
/// `decimal` and `real` are all plain numbers, which are rounded in different ways.
extension Metric {
    /// True if an infinite value means that something never happens. That holds for times, and for
    /// the *coverage* metrics, such as the rounds or messages until a value has reached all nodes.
    var canBeNever: Bool { isTime || Self.allCoverageMetrics.contains(self) }

    /// The word for an infinite value.
    package var infinityText: String { canBeNever ? "never" : "infinite" }

    /// Returns `value` with its unit: `800 ms`, `18 %`, `1,240`. Returns a dash for nil.
    package func text(of value: Double?) -> String {
        guard let value else { return "–" }
        guard value.isFinite else { return infinityText }

        switch unit {
        case .count where value == value.rounded() && value < 1e12: return value.withNoDecimals
        case .count, .number, .bytes: return Self.rounded(value, digits: abs(value) < 1 ? 3 : 1)
        case .real: return value.significant()
        case .decimal:
            // Take the fewest decimals, from 2 to 9, that show two significant digits: four for
            // 0.0042, because 0.0042 * 10^4 = 42.
            let decimalCount = (2..<9).first { decimals in
                let shifted = abs(value) * pow(10, Double(decimals))
                return shifted >= 10
            }
            return Self.rounded(value, digits: decimalCount ?? 9)
        case .share: return Self.rounded(value * 100, digits: value < 0.02 ? 2 : 1) + " %"
        case .milliseconds:
            if abs(value) < 3_000 { return value.withNoDecimals + " ms" }
            return Self.rounded(value / 1_000, digits: 1) + " s"
        }
    }

    /// Like `text(of:)`, but with more digits if `other` would look the same although it differs.
    package func text(of value: Double?, distinctFrom other: Double?) -> String {
        let usualText = text(of: value)
        guard let value, let other else { return usualText }

        let isDifferenceHidden = abs(value - other) > 1e-9 && usualText == text(of: other)
        guard isDifferenceHidden else { return usualText }

        return switch unit {
        case .milliseconds: Self.rounded(value, digits: 6) + " ms"
        case .share: Self.rounded(value * 100, digits: 6) + " %"
        case .count, .number, .decimal, .real, .bytes: Self.rounded(value, digits: 6)
        }
    }

    /// Returns the number with at most `digits` decimals, and without zeros at the end. A huge
    /// number is written as Swift prints it.
    private static func rounded(_ value: Double, digits: Int) -> String {
        guard abs(value) < 1e12 else { return "\(value)" }

        var text = value.fixed(digits, isGrouped: true)
        while text.last == "0" { text.removeLast() }
        if text.last == "." { text.removeLast() }
        return text
    }

    /// Returns a mean over runs for a table. The column's heading names the unit, so a share of
    /// 0.18 is just `18.00`.
    package func tableCellText(_ value: Double) -> String {
        guard value != .infinity else { return infinityText }
        guard unit != .real, abs(value) < 1e14 else { return value.significant() }

        let isWhole = isTime || unit == .bytes || unit == .count
        return (value * displayFactor).fixed(isWhole ? 0 : 2)
    }
}

extension MetricUnit {
    /// Returns the value in `text`, such as `800ms`, `5 %` or `1,240`; nil if it is not in this
    /// unit.
    func value(in text: String) -> Double? {
        guard let text = Self.withoutSeparators(text) else { return nil }

        switch self {
        case .milliseconds:
            return text == "never" ? .infinity : OptionText.timeSpan(text)?.inMilliseconds
        case .share: return OptionText.share(text)
        case .real:
            guard let number = Double(text), number.isFinite else { return nil }
            return number
        case .count, .number, .decimal, .bytes:
            // Bytes may have a unit, as in `10kB`.
            if self == .bytes, let byteCount = OptionText.bytes(text) { return Double(byteCount) }
            guard let number = Double(text), number.isFinite, number >= 0 else { return nil }
            return number
        }
    }

    /// Returns `text` without spaces and without the commas between thousands: `1240ms` for
    /// `1,240 ms`. Nil for `1,5`, because a decimal comma must not be mistaken for such a comma.
    private static func withoutSeparators(_ text: String) -> Substring? {
        let groups = text.filter { $0 != " " }.split(separator: ",")
        let areThousands = groups.dropFirst().allSatisfy { $0.prefix(while: \.isNumber).count == 3 }
        return areThousands ? groups.joined()[...] : nil
    }

    /// An example of a value, for error messages.
    var example: String {
        switch self {
        case .milliseconds: "800ms"
        case .share: "5%"
        case .count, .number, .decimal, .real, .bytes: "20"
        }
    }
}
