import Charts
import Engine
import Formats
import Search
import Text

/// The chart in the result of `advise`, with a row for each of several intervals between messages:
///
///       gossip_interval      p99, ms                                  msgs/op  meets
///       150ms                    644  ███████████████         │         36.04  unsure
///     ▶ 200ms                    830  ████████████████████    │         30.10  yes
///       300ms                   1076  ████████████████████████│▒        23.02  no
///
/// Each row is a trial. The bars show the first goal on a time, or else the first goal, and the
/// vertical line is its limit. The quantities of the other goals follow as numbers, and last the
/// cost that the search minimizes. The arrow marks the answer.
extension AdviceReport {
    func chartLines(isUTF8: Bool) -> [String] {
        let goal = search.goals.first(where: \.metric.isTime) ?? search.goals[0]
        let otherQuantities = quantities.filter { $0 != goal.quantity }
        let otherNames = otherQuantities.map { name(of: $0) }
        let columns = ChartColumns(numberNames: otherNames)

        // The scale extends a quarter beyond the upper limit. Without one, it ends at the highest
        // mean. A trial has no mean if its result is infinite or unmeasured; its bar is then full.
        let means = advice.trials.map { estimate(of: goal.quantity, in: $0).mean }
        let highestMean = means.compactMap(\.self).max()
        let scaleEnd = goal.upperLimit.map { $0 * 1.25 } ?? highestMean ?? 1
        let bar = Bar(
            upTo: scaleEnd, width: columns.barWidth, limit: goal.upperLimit, isUTF8: isUTF8)

        let intervalName = SearchSpace.libraryName(
            of: advice.trials[0].intervalSetting.name, for: baselineScenario)
        let goalName = goal.quantity.text + (goal.metric.isTime ? ", ms" : "")
        let heading = columns.row(
            interval: intervalName, mean: goalName, bar: "", numbers: otherNames)
        var lines = ["  \(heading)  meets"]

        let arrow = isUTF8 ? "▶" : ">"
        for (index, trial) in advice.trials.enumerated() {
            let mark = index == advice.bestIndex ? arrow : " "
            let row = columns.row(
                interval: trial.intervalSetting.text,
                mean: Self.numberText(means[index], of: goal.quantity),
                bar: bar.text(means[index] ?? scaleEnd),
                numbers: otherQuantities.map { cellText(for: $0, in: trial) })
            lines.append("\(mark) \(row)  \(Self.verdictWord(for: trial))")
        }

        if advice.trials.contains(where: \.isUndecided) {
            lines.append(
                "  unsure: too few runs, so the 95 % interval includes the limit; raise --runs")
        }
        return lines
    }

    private func cellText(for quantity: Quantity, in trial: Trial) -> String {
        let value = quantity == search.cost ? trial.cost : estimate(of: quantity, in: trial).mean
        return Self.numberText(value, of: quantity)
    }

    private static func verdictWord(for trial: Trial) -> String {
        if trial.meetsGoals { return "yes" }
        return trial.isUndecided ? "unsure" : "no"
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

    func row(interval: String, mean: String, bar: String, numbers: [String]) -> String {
        var row = interval.padded(to: 16) + mean.rightAligned(to: 12)
        row += "  " + bar.padded(to: barWidth)
        for (number, width) in zip(numbers, numberWidths) { row += number.rightAligned(to: width) }
        return row
    }
}
