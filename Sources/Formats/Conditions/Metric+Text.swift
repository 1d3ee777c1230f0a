import ArgumentParser
package import Engine
import Platform
import Text

/// Metrics and their values as people read and write them.
extension Metric {
    /// Returns the metric or the numeric setting called `name`; nil if there is none. `--latency`
    /// is the setting, and `latency` the metric.
    static func find(_ name: some StringProtocol) -> Metric? {
        let word = name.lowercased()
        // Tables call the median p50.
        if let metric = byName[word.replacing("p50", with: "median")] { return metric }
        if word == "latency-max" { return .latency(1) }
        let spelling = String(word.trimmingPrefix("--"))
        guard !spelling.hasPrefix("no-"),
            let unit = Setting.canonicalNames(for: spelling).first.flatMap(Setting.named)?.unit
        else { return nil }

        return .setting(byName[spelling] == nil ? spelling : word, unit) { scenario in
            let setting = Setting.requireNamed(
                Setting.canonicalNames(for: spelling, in: scenario)[0])
            return switch setting.value(scenario) {
            case .duration(let span): span.inMilliseconds
            case .integer(let integer): Double(integer)
            // A time without a unit of its own is in seconds.
            case .number(let number): unit == .milliseconds ? number * 1_000 : number
            case .text, .flag, .texts, .absent: nil
            }
        }
    }

    private static let byName = Dictionary(zip(all.map(\.name), all)) { first, _ in first }

    /// Like `find`, but throws a `ValidationError` that lists all metrics.
    static func named(_ name: String) throws -> Metric {
        if let metric = find(name) ?? ProtocolMetric(ofFile: name).map(of) { return metric }
        let word = name.lowercased()
        if let setting = Setting.named(word.trimmingPrefix("--")) {
            throw ValidationError(
                "the setting '\(setting.name)' cannot be measured: use a metric, or a setting such "
                    + "as fanout")
        }
        let settings = Setting.all.filter { $0.unit != nil }.map(\.name)
        let names = all.map(\.name)
        let similar = names.last { word.hasPrefix($0) } ?? names.first { $0.hasPrefix(word + "-") }
        let advice =
            similar.map { "; did you mean '\($0)'?" }
            ?? ": use \(nameList(of: all)), or '\(name.shortened(to: 30)).mean' for a number that a protocol file records"
        throw ValidationError(
            "there is no metric '\(name.shortened(to: 30))'"
                + name.didYouMeanSuffix(among: names + settings, or: advice))
    }

    /// Returns the names of `metrics`, with one name for all kinds of messages.
    static func nameList(of metrics: [Metric]) -> String {
        let names = metrics.map { metric in
            guard metric.jsonPath.starts(with: kindsPath) else { return metric.name }
            return metric.unit == .bytes ? "KIND-bytes (such as ihave-bytes)" : "KIND-messages"
        }
        return names.reduce([]) { $0.last == $1 ? $0 : $0 + [$1] }.joined(separator: ", ")
    }

    /// True if an infinite value means that something never happens.
    var canBeNever: Bool { isTime || Self.allCoverageMetrics.contains(self) }

    /// The word for an infinite value.
    package var infinityText: String { canBeNever ? "never" : "infinite" }

    /// Returns `value` with its unit: `800 ms`, `18 %`, `1,240`.
    package func text(of value: Double?) -> String {
        guard let value else { return "–" }
        guard value.isFinite else { return infinityText }
        switch unit {
        case .count where value == value.rounded() && value < 1e12: return value.withNoDecimals
        case .count, .number, .bytes: return Self.rounded(value, digits: abs(value) < 1 ? 3 : 1)
        case .real: return value.significant()
        case .decimal:
            // A small ratio keeps two significant digits.
            let digits = (2..<9).first { abs(value) * pow(10, Double($0)) >= 10 } ?? 9
            return Self.rounded(value, digits: digits)
        case .share: return Self.rounded(value * 100, digits: value < 0.02 ? 2 : 1) + " %"
        case .milliseconds:
            return abs(value) < 3_000
                ? value.withNoDecimals + " ms" : Self.rounded(value / 1_000, digits: 1) + " s"
        }
    }

    /// Like `text(of:)`, but with more digits if `other` would look the same although it differs.
    package func text(of value: Double?, distinctFrom other: Double?) -> String {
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

    /// Returns a mean over runs for a table, in the unit of `heading`.
    package func tableCellText(_ value: Double) -> String {
        guard value != .infinity else { return infinityText }
        guard unit != .real, abs(value) < 1e14 else { return value.significant() }
        let isWhole = isTime || unit == .bytes || unit == .count
        return (value * displayFactor).fixed(isWhole ? 0 : 2)
    }
}

extension MetricUnit {
    /// Returns the value in `text`, such as `800ms` or `5%`; nil if it is not in this unit.
    func value(in text: String) -> Double? {
        // A comma separates thousands. A decimal comma must not be mistaken for that.
        let groups = text.filter { $0 != " " }.split(separator: ",")
        guard groups.dropFirst().allSatisfy({ $0.prefix(while: \.isNumber).count == 3 }) else {
            return nil
        }
        let text = groups.joined()[...]
        switch self {
        case .milliseconds:
            return text == "never" ? .infinity : OptionText.timeSpan(text)?.inMilliseconds
        case .share: return OptionText.share(text)
        case .real: return Double(text).flatMap { $0.isFinite ? $0 : nil }
        case .count, .number, .decimal, .bytes:
            let bytes = self == .bytes ? OptionText.bytes(text).map(Double.init) : nil
            return bytes ?? Double(text).flatMap { $0 >= 0 && $0.isFinite ? $0 : nil }
        }
    }

    /// An example of a value.
    var example: String { self == .milliseconds ? "800ms" : self == .share ? "5%" : "20" }
}
