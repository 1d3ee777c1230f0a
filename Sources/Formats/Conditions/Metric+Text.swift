import ArgumentParser
package import Engine
import Text

/// Metrics and their values as people read and write them.
extension Metric {
    /// Returns the metric called `name`, or throws a `ValidationError` that lists all.
    static func named(_ name: String) throws -> Metric {
        let word = name.lowercased()
        if let metric = all.first(where: { $0.name == word }) { return metric }
        let names = all.map(\.name)
        let similar = names.last { word.hasPrefix($0) } ?? names.first { $0.hasPrefix(word + "-") }
        let advice =
            similar.map { "; did you mean '\($0)'?" } ?? ": use \(names.joined(separator: ", "))"
        throw ValidationError(
            "there is no metric '\(name.shortened(to: 30))'"
                + name.suggestion(among: names, or: advice))
    }

    /// Returns `value` with its unit: `800 ms`, `18 %`, `1,240`.
    package func text(of value: Double?) -> String {
        guard let value else { return "–" }
        guard value.isFinite else { return unit == .milliseconds ? "never" : "infinite" }
        switch unit {
        case .count where value == value.rounded() && value < 1e12: return value.whole
        case .count, .number, .bytes: return Self.rounded(value, digits: value < 1 ? 3 : 1)
        case .decimal: return Self.rounded(value, digits: 2)
        case .share: return Self.rounded(value * 100, digits: value < 0.02 ? 2 : 1) + " %"
        case .milliseconds:
            return value < 3_000
                ? value.whole + " ms" : Self.rounded(value / 1_000, digits: 1) + " s"
        }
    }

    /// Like `text(of:)`, but with more digits if `other` would look the same although it differs.
    package func text(of value: Double?, beside other: Double?) -> String {
        guard let value, let other, abs(value - other) > 1e-9, text(of: value) == text(of: other)
        else { return text(of: value) }
        let suffix = unit == .milliseconds ? " ms" : unit == .share ? " %" : ""
        return Self.rounded(unit == .share ? value * 100 : value, digits: 6) + suffix
    }

    /// Returns the number with at most `digits` decimals, and without zeros at the end.
    private static func rounded(_ value: Double, digits: Int) -> String {
        guard abs(value) < 1e12 else { return "\(value)" }
        var text = value.fixed(digits, isGrouped: true)
        while text.last == "0" { text.removeLast() }
        return text.last == "." ? String(text.dropLast()) : text
    }

    /// Returns the value in `text`, such as `800ms` or `5%`; nil if it is not one of this metric.
    func value(in text: String) -> Double? {
        // A comma separates thousands. A decimal comma must not be mistaken for that.
        let groups = text.filter { $0 != " " }.split(separator: ",")
        guard groups.dropFirst().allSatisfy({ $0.prefix(while: \.isNumber).count == 3 }) else {
            return nil
        }
        let text = groups.joined()[...]
        switch unit {
        case .milliseconds:
            return text == "never" ? .infinity : OptionText.span(text)?.inMilliseconds
        case .share: return OptionText.share(text)
        case .count, .number, .decimal, .bytes:
            let bytes = unit == .bytes ? OptionText.bytes(text).map(Double.init) : nil
            return bytes ?? Double(text).flatMap { $0 >= 0 && $0.isFinite ? $0 : nil }
        }
    }

    /// An example of a value.
    var example: String { unit == .milliseconds ? "800ms" : unit == .share ? "5%" : "20" }

    /// Returns a mean over runs for a table, in the unit of `heading`.
    package func cell(_ value: Double) -> String {
        let isWhole = isTime || unit == .bytes || unit == .count
        return (value * scale).fixed(isWhole ? 0 : 2)
    }
}
