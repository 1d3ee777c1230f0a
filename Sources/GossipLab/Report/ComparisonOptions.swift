import ArgumentParser
import Engine
import Formats

/// The options that choose the metrics of a sweep's chart, and its goals.
struct ComparisonOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "The metric or numeric option along the chart, such as bytes.", valueName: "metric"),
        transform: { try Quantity(parsing: $0) })
    var xAxis: Quantity?

    @Option(
        help: ArgumentHelp(
            "The metric up the chart, such as delivery-p95.", valueName: "metric"),
        transform: { try Quantity(parsing: $0) })
    var yAxis: Quantity?

    @Option(
        name: .customLong("goal"), parsing: .unconditionalSingleValue,
        help: ArgumentHelp(
            "A condition on a metric, such as 'p99 <= 1s'. May be repeated.", valueName: "goal"),
        transform: GoalText.parse)
    var goalLists: [[Goal]] = []

    var goals: [Goal] { goalLists.flatMap(\.self) }

    /// The quantities that runs must have for the chosen axes. Settings need no run.
    var operands: [Quantity] {
        [xAxis, yAxis].compactMap(\.self).flatMap(\.operands)
            .filter { $0.metric.subject != .settings }
    }
}
