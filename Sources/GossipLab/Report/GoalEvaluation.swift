import Engine
import Formats
import Text

/// The evaluation of goals against the results of a sweep.
///
/// For the goal `delivery-mean <= 200ms`, the answer may give a combination's options, its result
/// and its cost:
///
///     cheapest     2kB, d 4, idontwant: delivery-mean 152, 3 MB; met in 3 of 3 runs
///
/// A combination's *reach* is the share of the nodes that its values get to. `CombinationNames`
/// divides the combinations into tasks and series.
struct GoalEvaluation {
    let goals: [Goal]
    let report: SweepReport
    let names: CombinationNames

    var quantities: [Quantity] { goals.quantities }

    func result(of combination: SweepReport.Combination) -> GoalResult {
        GoalResult(of: goals, in: combination.outcomes)
    }

    func isMet(by combination: SweepReport.Combination) -> Bool { result(of: combination).isMet }

    /// Returns true if a run that passed its checks was stored without a metric that the goals
    /// need. The table's column `meets goals` then shows `?`.
    func isUnknown(for combination: SweepReport.Combination) -> Bool {
        let neededMetrics = quantities.flatMap(\.operands)
        return combination.outcomes.contains { outcome in
            outcome.isValid && !neededMetrics.allSatisfy(outcome.hasMeasured)
        }
    }

    var facts: [Fact] { goals.facts + answer }

    /// The answer, by the first rule that applies:
    ///
    /// 1. Some runs lack a metric, and either the sweep is over the node count or no combination
    ///    meets the goals: `not judged`.
    /// 2. The sweep is over the node count: the cluster sizes that meet the goals.
    /// 3. Otherwise, the best combination of each task.
    ///
    /// Rules 2 and 3 leave out what the model cannot judge.
    private var answer: [Fact] {
        let unknownCount = report.combinations.count(where: isUnknown)
        var isMetByNone: Bool { !report.combinations.contains(where: isMet) }
        if unknownCount > 0, names.isNodeCountSweep || isMetByNone {
            let subject = unknownCount.groupedWithNoun(
                "combination has", plural: "combinations have")
            return [Fact("not judged", "\(subject) runs without these metrics")]
        }

        // The smallest cluster is usually the cheapest, so report the sizes instead.
        let facts = names.isNodeCountSweep ? clusterSizeFacts : bestCombinationFacts
        return facts + report.unreliableTaskFacts(names)
    }

    // MARK: The best combination

    /// For each task, the cheapest combination that meets the goals, or else the nearest.
    private var bestCombinationFacts: [Fact] {
        let tasks = names.tasks(of: report).filter(report.isModelReliable)
        guard tasks.count <= SweepReport.maxAnsweredTasks else {
            let metCount = tasks.count { $0.contains { isMet(by: report.combinations[$0]) } }
            return [Fact("met", "under \(metCount) of \(tasks.count) sets of conditions")]
        }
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
        let ratio = result(of: one).limitRatio
        let otherRatio = result(of: other).limitRatio
        if ratio != otherRatio { return ratio < otherRatio }
        return reach(of: one) > reach(of: other)
    }

    /// Returns the name of `combination` with the metrics of the goals, its cost and its reach:
    /// `2kB, d 4, idontwant: delivery-mean 152, 3 MB; met in 3 of 3 runs`.
    private func description(of combination: SweepReport.Combination, cost: Metric) -> String {
        let result = result(of: combination)
        var phrases: [String] = []
        // A goal on the cost is skipped here, because the cost follows below.
        for quantity in quantities where quantity != Quantity(cost) {
            let decisiveValue = result.decisiveValue(of: quantity)
            let name = quantity.text
            let value = quantity.cellText(of: decisiveValue)
            let isNumber = decisiveValue?.isFinite ?? false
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

        let figures = phrases.joined(separator: ", ")
        return "\(names.name(of: combination)): \(figures); met in \(result.tally.text)"
    }

    private static func text(of amount: Double, as cost: Metric) -> String {
        if cost == .bytes { return amount.byteText }
        if cost == .messages { return "\(amount.withNoDecimals) messages" }
        return "\(amount.fixed(2)) msgs/op"
    }

    // MARK: Cluster sizes

    private var clusterSizeFacts: [Fact] {
        names.combinationsBySeries(of: report).compactMap { seriesName, clusters in
            guard clusters.allSatisfy({ $0.scenario.modelCaveat == nil }) else { return nil }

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
    /// Returns `value` as a cell of a table; `-` if it is nil.
    func cellText(of value: Double?) -> String {
        guard let value else { return "-" }
        guard value.isFinite else { return metric.infinityText }

        let isFractionalCount = metric.unit == .count && value != value.rounded()
        return isFractionalCount ? value.fixed(2) : metric.tableCellText(value)
    }
}
