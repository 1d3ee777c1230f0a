import Charts
import Engine
import Formats
import Search
import Text

/// The chart in the result of `advise`, with a row for each of several intervals between messages:
///
///       gossip_interval    p99, ms                          msgs/op     runs  meets
///     ▶ 150ms                  844  █████████████████  │      36.04   98/100  yes
///       200ms                 1076  ███████████████████│▒     30.10    26/32  no
///
/// Each row is a trial. The bars show the first goal on a time, or else the first goal, and the
/// vertical line is its limit. The quantities of the other goals follow as numbers, and last the
/// cost that the search minimizes. `runs` counts the runs that meet the goals. The arrow marks the
/// answer.
extension AdviceReport {
    func chartLines(isUTF8: Bool) -> [String] {
        let goal = search.goals.first(where: \.metric.isTime) ?? search.goals[0]
        let otherQuantities = quantities.filter { $0 != goal.quantity }
        let otherNames = otherQuantities.map { name(of: $0) } + ["runs"]
        let columns = ChartColumns(numberNames: otherNames)

        // The scale extends a quarter beyond the upper limit. Without one, it ends at the highest
        // value. The bar of an infinite or unmeasured value is full.
        let values = advice.trials.map { value(of: goal.quantity, in: $0) }
        let finiteValues = values.map { $0?.isFinite == true ? $0 : nil }
        let highest = finiteValues.compactMap(\.self).max()
        let scaleEnd = goal.upperLimit.map { $0 * 1.25 } ?? highest ?? 1
        let bar = Bar(
            upTo: scaleEnd, width: columns.barWidth, limit: goal.upperLimit, isUTF8: isUTF8)

        let intervalName = SearchSpace.libraryName(
            of: advice.trials[0].intervalSetting.name, for: baselineScenario)
        let goalName = goal.quantity.text + (goal.metric.isTime ? ", ms" : "")
        let heading = columns.row(
            interval: intervalName, value: goalName, bar: "", numbers: otherNames)
        var lines = ["  \(heading)  meets"]

        let arrow = isUTF8 ? "▶" : ">"
        for (index, trial) in advice.trials.enumerated() {
            let mark = index == advice.bestIndex ? arrow : " "
            let numbers = otherQuantities.map { Self.numberText(value(of: $0, in: trial), of: $0) }
            let row = columns.row(
                interval: trial.intervalSetting.text,
                value: Self.numberText(values[index], of: goal.quantity),
                bar: bar.text(finiteValues[index] ?? scaleEnd),
                numbers: numbers + [trial.tally.fraction])
            lines.append("\(mark) \(row)  \(trial.meetsGoals ? "yes" : "no")")
        }
        lines.append("  \(GoalText.ruleNote)")
        return lines
    }
}

extension Trial {
    /// The interval between messages, which is always the first setting.
    fileprivate var intervalSetting: SearchSpace.SettingChoice { settings[0] }
}

/// The widths of the chart's columns. The bar gives up room to the numbers after it.
private struct ChartColumns {
    private static let minNumberWidth = 9
    private static let minBarWidth = 10
    /// The room that the bar and the numbers share, unless the bar would be too narrow.
    private static let sharedWidth = 39

    let barWidth: Int
    private let numberWidths: [Int]

    init(numberNames: [String]) {
        numberWidths = numberNames.map { max(Self.minNumberWidth, $0.count + 2) }
        barWidth = max(Self.minBarWidth, Self.sharedWidth - numberWidths.reduce(0, +))
    }

    func row(interval: String, value: String, bar: String, numbers: [String]) -> String {
        var row = interval.padded(to: 16) + value.rightAligned(to: 12)
        row += "  " + bar.padded(to: barWidth)
        for (number, width) in zip(numbers, numberWidths) { row += number.rightAligned(to: width) }
        return row
    }
}
