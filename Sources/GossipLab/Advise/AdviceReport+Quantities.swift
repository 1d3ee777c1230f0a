import Engine
import Formats
import Search
import Text

/// The measurements of a trial in words: `p99 830 ms (792 to 880), 30.10 msgs/op`.
///
/// A condition is identified by its index.
extension AdviceReport {
    var quantities: [Quantity] {
        search.goals.quantities.filter { $0 != search.cost } + [search.cost]
    }

    func name(of quantity: Quantity) -> String {
        // For failure detection, the cost is the traffic of an idle node.
        let isIdleTraffic = quantity == search.cost && question.isAboutFailureDetection
        return isIdleTraffic ? "packets/s" : quantity.text
    }

    func quantitiesText(of trial: Trial) -> String {
        quantities.map { quantityText($0, of: trial) }.joined(separator: ", ")
    }

    /// Returns a text such as `30.10 msgs/op`. A time has its confidence interval, and its node
    /// count if there are several: `p99 830 ms (792 to 880) with 100 nodes`.
    func quantityText(_ quantity: Quantity, of trial: Trial) -> String {
        let name = name(of: quantity)
        if quantity == search.cost { return "\(Self.numberText(trial.cost, of: quantity)) \(name)" }

        let condition = hardestCondition(for: quantity, in: trial)
        let estimate = trial.estimate(of: quantity, under: condition)
        guard let mean = estimate.mean else {
            // An estimate has no mean if its samples are mostly infinite, or if it has none.
            let hasSamples = estimate.count > 0
            let reason = hasSamples ? Self.infinityText(of: quantity) : "nothing to measure"
            return "\(name): \(reason)"
        }

        let meanText = Self.numberText(mean, of: quantity)
        guard quantity.metric.isTime else { return "\(meanText) \(name)" }

        var text = "\(name) \(meanText) ms"
        if let interval = estimate.interval {
            let low = Self.numberText(interval.lowerBound, of: quantity)
            let high = Self.numberText(interval.upperBound, of: quantity)
            text += " (\(low) to \(high))"
        }
        let hasSeveralSizes = Set(question.conditionScenarios.map(\.nodeCount)).count > 1
        if hasSeveralSizes { text += " with \(trial.scenarios[condition].nodeCount) nodes" }
        return text
    }

    func estimate(of quantity: Quantity, in trial: Trial) -> MeanEstimate {
        trial.estimate(of: quantity, under: hardestCondition(for: quantity, in: trial))
    }

    /// Returns the condition under which the quantity's goal is hardest to meet; the first
    /// condition if the quantity has no goal.
    private func hardestCondition(for quantity: Quantity, in trial: Trial) -> Int {
        guard let goal = search.goals.first(where: { $0.quantities.contains(quantity) }) else {
            return 0
        }
        return trial.hardestCondition(for: goal)
    }

    /// Returns the words for an infinite result. For a latency, it means that some values never
    /// arrive. Other metrics, such as those of failure detection, have their own words.
    private static func infinityText(of quantity: Quantity) -> String {
        quantity.metric.isAboutValuesOrMessages
            ? "not all arrive" : quantity.metric.text(of: .infinity)
    }

    /// Returns `value` without the quantity's name: `830`, `30.10`, `never`. If `value` is nil,
    /// the estimate has no mean, and the text is a short form of `infinityText`.
    static func numberText(_ value: Double?, of quantity: Quantity) -> String {
        let metric = quantity.metric
        guard let value else {
            return metric.isAboutValuesOrMessages ? "not all" : metric.text(of: .infinity)
        }
        guard value.isFinite else { return "never" }

        // A mean of counts, such as 0.25 false deaths per run, keeps its decimals.
        let isFractionalCount = metric.unit == .count && value != value.rounded()
        if isFractionalCount { return value.fixed(2) }

        let number = metric.tableCellText(value)
        let isPercentage = metric.unit == .share
        return isPercentage ? "\(number) %" : number
    }
}

extension Metric {
    /// True for a latency or a message count; false for a metric of the failure detector, say.
    fileprivate var isAboutValuesOrMessages: Bool { subject == .run }
}
