import ArgumentParser
package import Engine
import Platform
import Text

/// Metrics and their values as people read and write them: names such as `p99` or `--latency`, and
/// values such as `800 ms` or `18 %`.
extension Metric {
    // MARK: Names

    private static let byName = Dictionary(zip(all.map(\.name), all)) { first, _ in first }

    /// Returns the metric or the numeric setting called `name`; nil if there is none. `--latency`
    /// is the setting, and `latency` the metric.
    static func find(_ name: some StringProtocol) -> Metric? {
        let word = name.lowercased()
        // Tables call the median p50.
        if let metric = byName[word.replacing("p50", with: "median")] { return metric }
        // The maximum is the quantile 1.
        if word == "latency-max" { return .latency(1) }
        return numericSetting(called: word)
    }

    /// Returns the metric that reads a setting such as `loss` or `--latency`; nil if there is no
    /// such setting, or if its value is no number.
    private static func numericSetting(called word: String) -> Metric? {
        let spelling = String(word.trimmingPrefix("--"))
        guard !spelling.hasPrefix("no-"),
            let canonicalName = Setting.canonicalNames(for: spelling).first,
            let unit = Setting.named(canonicalName)?.unit
        else { return nil }

        // The dashes stay only where they tell the setting from a metric.
        let name = byName[spelling] == nil ? spelling : word
        return .setting(name, unit) { scenario in
            // The scenario decides which setting `fanout` stands for.
            let activeName = Setting.canonicalNames(for: spelling, in: scenario)[0]
            return switch Setting.requireNamed(activeName).value(scenario) {
            case .duration(let span): span.inMilliseconds
            case .integer(let integer): Double(integer)
            // A time without a unit of its own is in seconds.
            case .number(let number): unit == .milliseconds ? number * 1_000 : number
            case .text, .flag, .texts, .absent: nil
            }
        }
    }

    /// Like `find`, but also knows what a protocol file records, such as `estimate.mean`. Throws a
    /// `ValidationError` that suggests a name, or lists all metrics.
    static func named(_ name: String) throws -> Metric {
        if let metric = find(name) { return metric }
        if let recorded = ProtocolMetric(ofFile: name) { return of(recorded) }

        if let setting = Setting.named(name.lowercased().trimmingPrefix("--")) {
            throw ValidationError(
                "the setting '\(setting.name)' cannot be measured: use a metric, or a setting such "
                    + "as fanout")
        }
        throw unknownMetricError(name)
    }

    /// Returns an error such as `there is no metric 'roundz'; did you mean 'rounds'?`, with the
    /// first advice that applies:
    ///
    /// 1. A metric or a numeric setting with nearly the same spelling.
    /// 2. A metric with which `name` begins, or which continues `name` after a hyphen.
    /// 3. The list of all metrics.
    private static func unknownMetricError(_ name: String) -> ValidationError {
        let word = name.lowercased()
        let shownName = name.shortened(to: 30)
        let metricNames = all.map(\.name)
        let settingNames = Setting.all.filter { $0.unit != nil }.map(\.name)

        let withSameStart =
            metricNames.last { word.hasPrefix($0) }
            ?? metricNames.first { $0.hasPrefix(word + "-") }
        let fallback =
            if let withSameStart {
                "; did you mean '\(withSameStart)'?"
            } else {
                ": use \(nameList(of: all)), or '\(shownName).mean' for a number that a protocol "
                    + "file records"
            }

        let advice = name.didYouMeanSuffix(among: metricNames + settingNames, or: fallback)
        return ValidationError("there is no metric '\(shownName)'" + advice)
    }

    /// Returns the names of `metrics`, separated by commas, with one name for all kinds of
    /// messages.
    static func nameList(of metrics: [Metric]) -> String {
        var names: [String] = []
        for name in metrics.map(\.nameInList) where name != names.last {
            names.append(name)
        }
        return names.joined(separator: ", ")
    }

    /// The name, or a pattern such as `KIND-messages` if the metric counts one kind of message.
    private var nameInList: String {
        guard jsonPath.starts(with: Self.kindsPath) else { return name }
        return unit == .bytes ? "KIND-bytes (such as ihave-bytes)" : "KIND-messages"
    }

    // MARK: Values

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
            // A small ratio keeps two significant digits: 0.0042 gets four decimals.
            let digits = (2..<9).first { abs(value) * pow(10, Double($0)) >= 10 } ?? 9
            return Self.rounded(value, digits: digits)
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

    /// Returns the number with at most `digits` decimals, and without zeros at the end.
    private static func rounded(_ value: Double, digits: Int) -> String {
        guard abs(value) < 1e12 else { return "\(value)" }

        var text = value.fixed(digits, isGrouped: true)
        while text.last == "0" { text.removeLast() }
        if text.last == "." { text.removeLast() }
        return text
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
