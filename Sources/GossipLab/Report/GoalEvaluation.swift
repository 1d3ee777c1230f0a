import Engine
import Formats
import Text

/// The evaluation of goals against the results of a sweep.
struct GoalEvaluation {
    let goals: [Goal]
    let report: SweepReport
    let names: CombinationNames

    var quantities: [Quantity] { goals.quantities }

    /// Returns true if all runs of a combination together meet every goal.
    func isMet(by combination: SweepReport.Combination) -> Bool {
        !combination.outcomes.isEmpty && limitRatio(combination) <= 1
    }

    /// Returns true if a valid run was stored without a quantity of the goals. The goal's column
    /// then shows `?`.
    func isUnknown(for combination: SweepReport.Combination) -> Bool {
        let operands = quantities.flatMap(\.operands)
        return combination.outcomes.contains { $0.isValid && !operands.allSatisfy($0.hasMeasured) }
    }

    private func limitRatio(_ combination: SweepReport.Combination) -> Double {
        goals.reduce(0) { max($0, $1.limitRatio(in: combination.outcomes)) }
    }

    /// The goals and, for each task, the cheapest combination that meets them or the one that comes
    /// nearest; or else the largest cluster.
    var facts: [Fact] {
        if case let count = report.combinations.count(where: isUnknown), count > 0,
            names.isNodeCountSweep || !report.combinations.contains(where: isMet)
        {
            let subject = count.groupedWithNoun("combination has", plural: "combinations have")
            return goals.facts + [Fact("not judged", "\(subject) runs without these metrics")]
        }
        // The smallest cluster is always the cheapest, so report the sizes instead.
        if names.isNodeCountSweep { return goals.facts + sizes }
        var tasks = names.tasks(of: report)
        if tasks.count > SweepReport.maxAnsweredTasks { tasks = [Array(tasks.joined())] }
        let cost: Metric =
            !report.hasClients
            ? .messages : report.isAboutDeliveries ? .bytes : .messagesPerOperation
        let mean = { (combination: SweepReport.Combination) in
            combination.outcomes.mean(of: cost).mean ?? .infinity
        }
        var facts = goals.facts
        for task in tasks {
            let combinations = candidates(among: task.map { report.combinations[$0] })
            if let best = combinations.filter(isMet).min(by: { mean($0) < mean($1) }) {
                facts.append(Fact("cheapest", description(of: best, cost: cost)))
                if tasks.count == 1, let command = report.repeatCommand(of: best) {
                    facts.append(Fact("repeat", command))
                }
            } else if let nearest = combinations.min(by: isNearer) {
                facts.append(Fact("none", "nearest is \(description(of: nearest, cost: cost))"))
            }
        }
        return facts
    }

    /// Returns the combinations that may be the answer. If the goals do not say how many nodes a
    /// value must reach, these are the combinations that reach the most.
    private func candidates(among all: [SweepReport.Combination]) -> [SweepReport.Combination] {
        guard !quantities.contains(where: \.demandsReachAsGoal),
            let most = all.map(reach).max()
        else { return all }
        return all.filter { Metric.isSameReach(reach(of: $0), most) }
    }

    private func reach(of combination: SweepReport.Combination) -> Double {
        combination.outcomes.mean(of: .reachedShare).mean ?? 1
    }

    private func isNearer(_ one: SweepReport.Combination, _ other: SweepReport.Combination) -> Bool
    {
        (limitRatio(one), reach(of: other)) < (limitRatio(other), reach(of: one))
    }

    private func description(of combination: SweepReport.Combination, cost: Metric) -> String {
        let metrics = quantities.filter { $0 != Quantity(cost) }.map { quantity in
            let estimate = quantity.estimate(in: combination.outcomes)
            let unit = quantity.metric.unit == .share && estimate.mean != nil ? " %" : ""
            return "\(quantity.text) \(quantity.text(of: estimate))\(unit)"
        }
        let costText = combination.outcomes.mean(of: cost).mean.map {
            cost == .bytes
                ? $0.byteText
                : cost == .messages ? "\($0.withNoDecimals) messages" : "\($0.fixed(2)) msgs/op"
        }
        let percent = (1_000 * reach(of: combination)).rounded(.down) / 10
        let isStated = percent == 100 || quantities.contains { $0.metric == .residue }
        let reachText: String? = isStated ? nil : "reaches \(percent.compactText) % of the nodes"
        return "\(names.name(of: combination)): "
            + (metrics + [costText, reachText].compactMap(\.self)).joined(separator: ", ")
    }

    /// The cluster sizes that meet the goals, for each series of a sweep over the node count.
    private var sizes: [Fact] {
        names.combinationsBySeries(of: report).map { name, clusters in
            let met = clusters.filter(isMet).map(\.scenario.nodeCount)
            let missed = clusters.filter { !isMet(by: $0) }.map(\.scenario.nodeCount)
            let list = { (sizes: [Int]) in sizes.map(String.init).joined(separator: ", ") }
            let text =
                if met.isEmpty {
                    "missed with every number of nodes"
                } else if missed.isEmpty {
                    "met up to \(met[met.count - 1]) nodes, the largest cluster tried"
                } else if met[met.count - 1] < missed[0] {
                    "met up to \(met[met.count - 1]) nodes, missed with \(missed[0])"
                } else {
                    "met with \(list(met)) nodes, missed with \(list(missed))"
                }
            return Fact("size", name.isEmpty ? text : "\(name): \(text)")
        }
    }
}

extension [Goal] {
    /// The goals in words, one per line.
    var facts: [Fact] {
        enumerated().map { Fact($0 == 0 ? "goal" : "", GoalText.sentence(for: $1)) }
    }
}

extension Quantity {
    /// Returns the typical value over several runs as a cell of a table.
    func text(of estimate: MeanEstimate) -> String {
        guard estimate.count > 0 else { return "-" }
        guard let mean = estimate.mean else { return metric.infinityText }
        return metric.unit == .count && mean != mean.rounded()
            ? mean.fixed(2) : metric.tableCellText(mean)
    }
}
