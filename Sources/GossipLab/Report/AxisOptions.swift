import ArgumentParser
import Engine
import Formats

/// The options that choose the metrics of a sweep's chart.
struct AxisOptions: ParsableArguments {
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

    /// The quantities that runs must have for the chosen axes. Settings need no run.
    var operands: [Quantity] {
        [xAxis, yAxis].compactMap(\.self).flatMap(\.operands)
            .filter { $0.metric.subject != .settings }
    }
}
