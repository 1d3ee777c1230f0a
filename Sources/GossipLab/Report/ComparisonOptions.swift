import ArgumentParser
import Engine
import Formats

/// The options that choose the metrics of a sweep's chart, and its goals, such as
/// `--x-axis d --y-axis bytes --goal 'p99 <= 1s'`.
///
/// The values are checked at once, but kept as text, which a sweep stores with its runs.
struct ComparisonOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "The metric or numeric option along the chart, such as bytes.", valueName: "metric"),
        transform: Self.checkedAxis)
    var xAxis: String?

    @Option(
        help: ArgumentHelp(
            "The metric up the chart, such as delivery-p95.", valueName: "metric"),
        transform: Self.checkedAxis)
    var yAxis: String?

    @Option(
        name: .customLong("goal"), parsing: .unconditionalSingleValue,
        help: ArgumentHelp(
            "A condition on a metric, such as 'p99 <= 1s'. May be repeated.", valueName: "goal"),
        transform: Self.checkedGoal)
    var goals: [String] = []

    var criteriaText: SweepCriteriaText {
        SweepCriteriaText(goals: goals, xAxis: xAxis, yAxis: yAxis)
    }

    /// Returns `text` if an axis can show it, such as `d` or `bytes / 1000`, and throws otherwise.
    private static func checkedAxis(_ text: String) throws -> String {
        _ = try Quantity(parsing: text)
        return text
    }

    private static func checkedGoal(_ text: String) throws -> String {
        _ = try GoalText.parse(text)
        return text
    }
}
