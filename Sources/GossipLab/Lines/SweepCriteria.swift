import Engine
import Formats

/// The goals of a sweep and the axes of its chart, as they were typed.
struct SweepCriteriaText: Hashable {
    var goals: [String] = []
    var xAxis: String?
    var yAxis: String?

    /// The options that give these goals and axes.
    var arguments: [String] {
        let axes = [("--x-axis", xAxis), ("--y-axis", yAxis)].flatMap { option, text in
            text.map { [option, $0] } ?? []
        }
        return goals.flatMap { ["--goal", $0] } + axes
    }

    /// Returns the text with the goals and axes of `defaults` where it has none.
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

    /// Throws a `ValidationError` about the first mistake in `text`.
    init(parsing text: SweepCriteriaText) throws {
        goals = try text.goals.flatMap(GoalText.parse)
        xAxis = try text.xAxis.map { try Quantity(parsing: $0) }
        yAxis = try text.yAxis.map { try Quantity(parsing: $0) }
    }

    /// The quantities that each run must have. An axis that is a setting needs no run.
    var requiredQuantities: [Quantity] {
        let ofAxes = [xAxis, yAxis].compactMap(\.self).flatMap(\.operands)
        return ofAxes.filter { $0.metric.subject != .settings }
            + goals.quantities.flatMap(\.operands)
    }
}
