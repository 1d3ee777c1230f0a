import ArgumentParser
import Engine
import Text

/// Finds a metric by the name that a user has written, such as `p99` in the goal `p99 <= 800ms`.
///
/// A setting with a numeric value, such as `loss` or `--latency`, can serve as a metric too.
extension Metric {
    private static let byName = Dictionary(zip(all.map(\.name), all)) { first, _ in first }

    /// Returns the metric or the numeric setting called `name`; nil if there is none. `--latency`
    /// is the setting, and `latency` the metric.
    static func find(_ name: some StringProtocol) -> Metric? {
        let word = name.lowercased()
        // `p50` is an alias of `median`, also within a longer name.
        if let metric = byName[word.replacing("p50", with: "median")] { return metric }
        if word == "latency-max" { return .latency(1) }
        return numericSetting(called: word)
    }

    /// Returns the metric that reads a setting such as `loss` or `--latency`; nil if there is no
    /// such setting, or if its value is no number.
    private static func numericSetting(called word: String) -> Metric? {
        let option = String(word.trimmingPrefix("--"))
        let isNegatedFlag = option.hasPrefix("no-")
        if isNegatedFlag { return nil }

        // `option` may be an alias, such as `nodes` for `node-count`. Only numbers have a unit.
        guard let canonicalName = Setting.canonicalNames(for: option).first,
            let unit = Setting.named(canonicalName)?.unit
        else { return nil }

        // The dashes stay only where they tell the setting from a metric, as in `--latency`.
        let isAlsoMetric = byName[option] != nil
        let metricName = isAlsoMetric ? word : option

        return .setting(metricName, unit) { scenario in
            // The alias `fanout` stands for different settings in different scenarios.
            let activeName = Setting.canonicalNames(for: option, in: scenario)[0]
            return switch Setting.requireNamed(activeName).value(scenario) {
            case .duration(let span): span.inMilliseconds
            case .integer(let integer): Double(integer)
            // A time without a unit of its own is in seconds.
            case .number(let number): unit == .milliseconds ? number * 1_000 : number
            case .text, .flag, .texts, .absent: nil
            }
        }
    }

    /// Like `find`, but also knows the numbers that a protocol file records, such as
    /// `estimate.mean`. Throws a `ValidationError` that suggests a name, or lists all metrics.
    static func named(_ name: String) throws -> Metric {
        if let metric = find(name) { return metric }
        if let recorded = ProtocolMetric(ofFile: name) { return Metric.of(recorded) }

        // `find` has taken the numeric settings, so any setting here is not a number.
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
    /// 2. A metric with which `name` begins, such as `rounds` for `rounds-in-total`, or else one
    ///    that continues `name` after a hyphen.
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

    /// Returns the names of `metrics`, separated by commas. Metrics for a single kind of message
    /// appear as a pattern, such as `KIND-messages`, and consecutive equal entries are merged.
    static func nameList(of metrics: [Metric]) -> String {
        var names: [String] = []
        for name in metrics.map(\.nameInList) where name != names.last {
            names.append(name)
        }
        return names.joined(separator: ", ")
    }

    /// The name, or a pattern such as `KIND-messages` if the metric counts one kind of message.
    private var nameInList: String {
        // Such metrics are recognized by their place in the JSON report.
        let isForOneKind = jsonPath.starts(with: Self.kindsPath)
        guard isForOneKind else { return name }
        return unit == .bytes ? "KIND-bytes (such as ihave-bytes)" : "KIND-messages"
    }
}
