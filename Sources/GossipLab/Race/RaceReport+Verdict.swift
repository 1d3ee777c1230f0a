import Charts
import Engine
import Formats
import Text

/// The verdicts of a race in words.
extension RaceReport {
    /// Returns the contender that wins all its pairs, or else those that lose none.
    static func winnerText(ofPairs pairs: [RaceReport]) -> String {
        let first = pairs[0]
        guard !first.heats.isEmpty, first.a.scenario.hasClients else { return first.verdictText }
        if pairs.allSatisfy({ $0.verdict.complete.isEmpty }) {
            return "no contender is valid in all runs."
        }
        let names = [first.a.name] + pairs.filter { $0.a == first.a }.map(\.b.name)
        let results = pairs.compactMap { pair in
            pair.verdict.winner.map { (winner: pair[$0].name, loser: pair[$0.other].name) }
        }

        for name in names where results.count(where: { $0.winner == name }) == names.count - 1 {
            return "\(name) beats each of the others."
        }
        let unbeaten = names.filter { name in !results.contains { $0.loser == name } }
        return "no contender beats all the others"
            + (unbeaten.isEmpty ? "." : "; unbeaten: \(unbeaten.joined(separator: ", ")).")
    }

    /// The verdict in a sentence or two: the winner, if there is one, and its advantages.
    var verdictText: String {
        guard !heats.isEmpty else { return "none: no seed was finished by both." }
        guard a.scenario.hasClients else {
            return "none: without clients, only the table compares them."
        }
        let verdict = verdict
        let areValid = verdict.complete.count == 2
        if !areValid || endsEarly, let side = sideWithLowerReach {
            let reach = comparison(by: .reachedShare)
            let shares = [side, side.other].map { (100 * (reach[$0].mean ?? 0)).fixed(1) }
            return (areValid ? "on" : "\(validityText) On")
                + " average, a value reaches \(shares[0]) % of the nodes with "
                + "\(self[side].name), and \(shares[1]) % with \(self[side.other].name), so their "
                + "costs and latencies are not comparable.\(repairText)"
        }
        let cost = comparison(by: decidingMetrics.cost)
        let speed = comparison(by: decidingMetrics.speed)
        let costName = decidingMetrics.cost.name
        let speedName = decidingMetrics.speed.title
        let metrics = verdict.text(
            names: [a.name, b.name], verb: areValid && verdict.areLatenciesKnown ? "wins" : nil,
            cost: (
                cost.advantage { "needs \((100 * (1 - $0 / $1)).brief) % fewer \(costName)" },
                "no significant difference in \(costName)"
            ),
            speed: (
                speed.advantage { "is faster, by \(($1 - $0).brief) ms in \(speedName)" },
                speed.difference.mean == nil
                    ? "no run of both has a latency to compare"
                    : "no significant difference in \(speedName)"
            ))
        let remark = meansText.map { " (\($0))" } ?? ""
        let text = (metrics.map { "\($0)\(remark)." } ?? sameText) + repairText
        return areValid ? text : "\(validityText) Otherwise, \(text)"
    }

    /// True if the commands have ended any run early.
    var endsEarly: Bool { heats.contains { $0.a.endsEarly || $0.b.endsEarly } }

    /// A sentence that notes that only one contender repairs losses; otherwise empty.
    private var repairText: String {
        let repairing = Side.allCases.filter {
            self[$0].scenario.broadcastProtocol.survivesPartitions == true
        }
        // A protocol with a goal is not judged by its values.
        guard repairing.count == 1, let side = repairing.first,
            self[side.other].scenario.broadcastProtocol.survivesPartitions == false,
            self[side].scenario.broadcastProtocol.traits.goal == nil
        else { return "" }
        if let limit = self[side.other].scenario.broadcastProtocol.repairLimit {
            return " In \(self[side.other].name), \(limit); \(self[side].name) recovers all."
        }
        return
            " Values dropped by a cut are never delivered by \(self[side.other].name), which "
            + "has no repair; "
            + "\(self[side].name) delivers them later."
    }

    /// A sentence about the invalid runs.
    private var validityText: String {
        let counts = Side.allCases.map { invalidSeeds(of: $0).count }
        let ofRuns = "of \(heats.count.withNoun("run"))"
        let hasGoals = [a, b].contains { $0.scenario.broadcastProtocol.traits.goal != nil }
        guard let winner = verdict.winner else {
            return "both \(hasGoals ? "miss their goal" : "leave values missing"), \(a.name) in "
                + "\(counts[0]) \(ofRuns) and \(b.name) in \(counts[1])."
        }
        let loser = self[winner.other]
        let node = loser.scenario.convergesOnLiveNodes && loser.scenario.hasFaults ? "live " : ""
        let failure =
            loser.scenario.broadcastProtocol.traits.goal.map { "not \($0.condition)" }
            ?? "values are lost or missing at some \(node)node"
        return "\(self[winner].name) wins: in \(counts[0] + counts[1]) \(ofRuns) of "
            + "\(loser.name) \(failure) in the end."
    }

    private var sameText: String {
        if heats.allSatisfy({ $0.a.digest == $0.b.digest }) {
            return "all runs were identical: the difference has no effect here."
        }
        if heats.count == 1 {
            return isPartial
                ? "the one seed that both finished shows no difference."
                : "one seed shows no difference: take '--runs 2' or more."
        }
        return "no significant difference at 95 %, in \(decidingMetrics.cost.name) or in "
            + "\(decidingMetrics.speed.title): more '--runs' may show one."
    }
}

extension RaceReport.Comparison {
    /// Returns `text` for the lower and the higher mean; empty if the difference is not
    /// significant.
    fileprivate func advantage(_ text: (_ low: Double, _ high: Double) -> String) -> String {
        guard let lower, let low = self[lower].mean, let high = self[lower.other].mean else {
            return ""
        }
        return text(low, high)
    }
}

extension Double {
    /// The positive number with at least two significant digits, but at most four decimals.
    fileprivate var brief: String {
        fixed(self >= 10 ? 0 : self >= 1 ? 1 : self >= 0.1 ? 2 : 4)
    }
}
