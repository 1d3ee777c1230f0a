import Engine
import Formats

/// The goals of a sweep and the axes of its chart, as they were typed, such as
/// `--goal 'p99 <= 700ms' --x-axis d --y-axis bytes`. `SweepCriteria` is the parsed form.
struct SweepCriteriaText: Hashable {
    var goals: [String] = []
    var xAxis: String?
    var yAxis: String?

    var arguments: [String] {
        var arguments = goals.flatMap { ["--goal", $0] }
        if let xAxis { arguments += ["--x-axis", xAxis] }
        if let yAxis { arguments += ["--y-axis", yAxis] }
        return arguments
    }

    func withDefaults(from defaults: SweepCriteriaText) -> SweepCriteriaText {
        SweepCriteriaText(
            goals: goals.isEmpty ? defaults.goals : goals, xAxis: xAxis ?? defaults.xAxis,
            yAxis: yAxis ?? defaults.yAxis)
    }
}

/// The goals and the axes by which a sweep compares its combinations.
struct SweepCriteria {
    let goals: [Goal]
    /// The chosen axes; nil for the defaults.
    let xAxis: Quantity?
    let yAxis: Quantity?

    init(parsing text: SweepCriteriaText) throws {
        goals = try text.goals.flatMap(GoalText.parse)
        xAxis = try text.xAxis.map { try Quantity(parsing: $0) }
        yAxis = try text.yAxis.map { try Quantity(parsing: $0) }
    }

    /// The quantities to measure in each run. A quantity that is computed from others is replaced
    /// by those `operands`. An axis that is a setting, such as `d`, needs no measurement.
    var requiredQuantities: [Quantity] {
        let operandsOfAxes = [xAxis, yAxis].compactMap(\.self).flatMap(\.operands)
        let operandsOfGoals = goals.quantities.flatMap(\.operands)
        return operandsOfAxes.filter { $0.metric.subject != .settings } + operandsOfGoals
    }
}
