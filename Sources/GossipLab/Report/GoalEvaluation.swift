import Engine
import Formats
import Text

/// The evaluation of goals against the results of a sweep.
///
/// For the goal `delivery-mean <= 200ms`, the answer may give a combination's options, its result
/// and its cost:
///
///     cheapest     2kB, d 4, idontwant: delivery-mean 152, 3 MB
///
/// A combination's *reach* is the share of the nodes that its values get to. `CombinationNames`
/// divides the combinations into tasks and series.
struct GoalEvaluation {
    let goals: [Goal]
    let report: SweepReport
    let names: CombinationNames

    var quantities: [Quantity] { goals.quantities }

    /// Returns true if all runs of a combination together meet every goal.
    func isMet(by combination: SweepReport.Combination) -> Bool {
        !combination.outcomes.isEmpty && worstLimitRatio(of: combination) <= 1
    }

    /// Returns true if a run that passed its checks was stored without a metric that the goals
    /// need. The table's column `meets goals` then shows `?`.
    func isUnknown(for combination: SweepReport.Combination) -> Bool {
        let neededMetrics = quantities.flatMap(\.operands)
        return combination.outcomes.contains { outcome in
            outcome.isValid && !neededMetrics.allSatisfy(outcome.hasMeasured)
        }
    }

    /// Returns how far the worst goal is from its limit, as a ratio: 1.5 for 300 ms against a limit
    /// of 200 ms. The goals are met at 1 or less.
    private func worstLimitRatio(of combination: SweepReport.Combination) -> Double {
        goals.reduce(0) { worst, goal in max(worst, goal.limitRatio(in: combination.outcomes)) }
    }

    var facts: [Fact] { goals.facts + answer }

    /// The answer, by the first rule that applies:
    ///
    /// 1. Some runs lack a metric, and either the sweep is over the node count or no combination
    ///    meets the goals: `not judged`.
    /// 2. The sweep is over the node count: the cluster sizes that meet the goals.
    /// 3. Otherwise, the best combination of each task.
    private var answer: [Fact] {
        let unknownCount = report.combinations.count(where: isUnknown)
        var isMetByNone: Bool { !report.combinations.contains(where: isMet) }
        if unknownCount > 0, names.isNodeCountSweep || isMetByNone {
            let subject = unknownCount.groupedWithNoun(
                "combination has", plural: "combinations have")
            return [Fact("not judged", "\(subject) runs without these metrics")]
        }

        // The smallest cluster is usually the cheapest, so report the sizes instead.
        if names.isNodeCountSweep { return clusterSizeFacts }

        return bestCombinationFacts
    }

    // MARK: The best combination

    /// For each task, the cheapest combination that meets the goals, or else the nearest. If the
    /// tasks are too many for a line each, all combinations compete as one task.
    private var bestCombinationFacts: [Fact] {
        var tasks = names.tasks(of: report)
        if tasks.count > SweepReport.maxAnsweredTasks { tasks = [Array(tasks.joined())] }
        let cost = costMetric

        var facts: [Fact] = []
        for indicesOfTask in tasks {
            let indices = candidateIndices(among: indicesOfTask)
            let candidates = indices.map { report.combinations[$0] }
            let successful = indices.filter { isMet(by: report.combinations[$0]) }
            if let best = report.cheapest(among: successful, by: cost) {
                facts.append(Fact("cheapest", description(of: best, cost: cost)))
                if tasks.count == 1, let command = report.repeatCommand(of: best) {
                    facts.append(Fact("repeat", command))
                }
            } else if let nearest = candidates.min(by: isNearerToGoals) {
                facts.append(Fact("none", "nearest is \(description(of: nearest, cost: cost))"))
            }
        }
        return facts
    }

    private var costMetric: Metric {
        // Without clients, there are no operations by which to divide the messages.
        guard report.hasClients else { return .messages }
        return report.comparesDeliveryLatency ? .bytes : .messagesPerOperation
    }

    /// Returns the combinations that may be the answer: all of them if a goal takes account of the
    /// reach, as one on `reached-share` does, and otherwise those within 1 % of the highest reach.
    private func candidateIndices(among all: [Int]) -> [Int] {
        let goalsAccountForReach = quantities.contains(where: \.demandsReachAsGoal)
        if goalsAccountForReach { return all }

        let reaches = all.map { reach(of: report.combinations[$0]) }
        guard let highestReach = reaches.max() else { return all }
        return zip(all, reaches).filter { Metric.isSameReach($1, highestReach) }.map(\.0)
    }

    /// Returns the mean share of the nodes that a value reaches; 1 if it was not measured.
    private func reach(of combination: SweepReport.Combination) -> Double {
        mean(of: .reachedShare, in: combination) ?? 1
    }

    private func mean(of metric: Metric, in combination: SweepReport.Combination) -> Double? {
        combination.outcomes.mean(of: metric).mean
    }

    private func isNearerToGoals(_ one: SweepReport.Combination, _ other: SweepReport.Combination)
        -> Bool
    {
        let ratio = worstLimitRatio(of: one)
        let otherRatio = worstLimitRatio(of: other)
        if ratio != otherRatio { return ratio < otherRatio }
        return reach(of: one) > reach(of: other)
    }

    /// Returns the name of `combination` with the metrics of the goals, its cost and its reach:
    /// `2kB, d 4, idontwant: delivery-mean 152, 3 MB`.
    private func description(of combination: SweepReport.Combination, cost: Metric) -> String {
        var phrases: [String] = []
        // A goal on the cost is skipped here, because the cost follows below.
        for quantity in quantities where quantity != Quantity(cost) {
            let estimate = quantity.estimate(in: combination.outcomes)
            let name = quantity.text
            let value = quantity.text(of: estimate)
            let isNumber = estimate.mean != nil
            let unit = (isNumber && quantity.metric.unit == .share) ? " %" : ""
            phrases.append("\(name) \(value)\(unit)")
        }

        if let meanCost = mean(of: cost, in: combination) {
            phrases.append(Self.text(of: meanCost, as: cost))
        }

        // The reach is rounded down to a tenth of a percent, so that 99.99 % is not taken for all.
        let reachPercent = (1_000 * reach(of: combination)).rounded(.down) / 10
        // If a goal has shown the residue above, the reach would add nothing.
        let isResidueShown = quantities.contains { $0.metric == .residue }
        if reachPercent != 100, !isResidueShown {
            phrases.append("reaches \(reachPercent.compactText) % of the nodes")
        }

        return "\(names.name(of: combination)): \(phrases.joined(separator: ", "))"
    }

    private static func text(of amount: Double, as cost: Metric) -> String {
        if cost == .bytes { return amount.byteText }
        if cost == .messages { return "\(amount.withNoDecimals) messages" }
        return "\(amount.fixed(2)) msgs/op"
    }

    // MARK: Cluster sizes

    private var clusterSizeFacts: [Fact] {
        names.combinationsBySeries(of: report).map { seriesName, clusters in
            let met = clusters.filter(isMet).map(\.scenario.nodeCount)
            let missed = clusters.filter { !isMet(by: $0) }.map(\.scenario.nodeCount)
            let text = Self.text(ofSizesMet: met, missed: missed)
            return Fact("size", seriesName.isEmpty ? text : "\(seriesName): \(text)")
        }
    }

    /// Returns a text such as `met up to 16 nodes, missed with 64`. Both lists are ascending.
    private static func text(ofSizesMet met: [Int], missed: [Int]) -> String {
        guard let largestMet = met.last else { return "missed with every number of nodes" }
        guard let smallestMissed = missed.first else {
            return "met up to \(largestMet) nodes, the largest cluster tried"
        }
        if largestMet < smallestMissed {
            return "met up to \(largestMet) nodes, missed with \(smallestMissed)"
        }

        let metList = met.map(String.init).joined(separator: ", ")
        let missedList = missed.map(String.init).joined(separator: ", ")
        return "met with \(metList) nodes, missed with \(missedList)"
    }
}

extension [Goal] {
    var facts: [Fact] {
        enumerated().map { index, goal in
            Fact(index == 0 ? "goal" : "", GoalText.sentence(for: goal))
        }
    }
}

extension Quantity {
    /// Returns the typical value over several runs as a cell of a table; `-` without any runs.
    func text(of estimate: MeanEstimate) -> String {
        guard estimate.count > 0 else { return "-" }
        // Despite having runs, an estimate has no mean if the typical value is infinite.
        guard let mean = estimate.mean else { return metric.infinityText }

        let isFractionalCount = metric.unit == .count && mean != mean.rounded()
        return isFractionalCount ? mean.fixed(2) : metric.tableCellText(mean)
    }
}
