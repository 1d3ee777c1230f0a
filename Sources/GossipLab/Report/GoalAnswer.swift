import Engine
import Formats
import Text

/// The evaluation of goals against the results of a sweep.
struct GoalAnswer {
    let goals: [Goal]
    let report: SweepReport
    let names: SweepNames

    /// Returns true if all runs of a combination together meet every goal.
    func isMet(by combination: SweepReport.Combination) -> Bool {
        !combination.outcomes.isEmpty && limitRatio(combination) <= 1
    }

    private func limitRatio(_ combination: SweepReport.Combination) -> Double {
        goals.reduce(0) { max($0, $1.limitRatio(in: combination.outcomes)) }
    }

    /// The goals, the cheapest combination that meets them or the one that comes nearest, and the
    /// largest cluster if there are several.
    var facts: [Fact] {
        var facts = goals.facts
        let cost = { (combination: SweepReport.Combination) in
            combination.mean(of: .messagesPerOperation).mean ?? .infinity
        }
        // The smallest cluster is always the cheapest, so report the sizes instead.
        if names.showsGrowth { return facts + sizes }
        let met = report.combinations.filter(isMet)
        if let best = met.min(by: { cost($0) < cost($1) }) {
            facts.append(Fact("cheapest", description(of: best)))
            if let command = SweepReport.command(of: best) { facts.append(Fact("repeat", command)) }
        } else if let nearest = report.combinations.min(by: { limitRatio($0) < limitRatio($1) }) {
            facts.append(Fact("none", "nearest is \(description(of: nearest))"))
        }
        return facts
    }

    private func description(of combination: SweepReport.Combination) -> String {
        let metrics = goals.map { goal in
            let name = GoalText.name(of: goal.metric)
            let mean = goal.estimate(in: combination.outcomes).mean
            let decimals = goal.metric.isTime ? 0 : goal.metric == .residue ? 4 : 2
            return mean.map { "\(name) \($0.fixed(decimals))" } ?? "\(name) late"
        }
        let cost = combination.mean(of: .messagesPerOperation).mean
        return "\(names.name(of: combination)): "
            + (metrics + (cost.map { ["\($0.fixed(2)) msgs/op"] } ?? [])).joined(separator: ", ")
    }

    /// The cluster sizes that meet the goals, for each series of a sweep over the node count.
    private var sizes: [Fact] {
        names.clusters(of: report).map { name, clusters in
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
        enumerated().map { Fact($0 == 0 ? "goal" : "", GoalText.words(for: $1)) }
    }
}
