import ArgumentParser
import Engine
import Formats

/// The options that choose the metrics of a sweep's chart, and its goals.
struct ComparisonOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "The metric or numeric option along the chart, such as bytes.", valueName: "metric"),
        transform: Self.axis)
    var xAxis: String?

    @Option(
        help: ArgumentHelp(
            "The metric up the chart, such as delivery-p95.", valueName: "metric"),
        transform: Self.axis)
    var yAxis: String?

    @Option(
        name: .customLong("goal"), parsing: .unconditionalSingleValue,
        help: ArgumentHelp(
            "A condition on a metric, such as 'p99 <= 1s'. May be repeated.", valueName: "goal"),
        transform: Self.goal)
    var goals: [String] = []

    var criteriaText: SweepCriteriaText {
        SweepCriteriaText(goals: goals, xAxis: xAxis, yAxis: yAxis)
    }

    /// Returns `text`, after checking it.
    private static func axis(_ text: String) throws -> String {
        _ = try Quantity(parsing: text)
        return text
    }

    private static func goal(_ text: String) throws -> String {
        _ = try GoalText.parse(text)
        return text
    }
}
