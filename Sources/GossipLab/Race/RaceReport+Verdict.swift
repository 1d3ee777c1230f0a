import Charts
import Engine
import Formats
import Text

/// The verdicts of a race in words, such as "heap wins: it needs 36 % fewer msgs/op and is faster,
/// by 240 ms in max latency (mean of 3 runs)."
///
/// `RaceVerdict` decides between two contenders; this file supplies the numbers and the caveats.
///
/// The *reach* is the share of the nodes that get a value. A side may save time and messages merely
/// by leaving nodes out, so a lower reach can make cost and speed incomparable.
extension RaceReport {
    /// Returns a sentence on a race of more than two contenders, which has a report on each pair.
    /// It names the contender that wins all its pairs, or else those that lose none.
    static func winnerText(ofPairs pairs: [RaceReport]) -> String {
        let firstPair = pairs[0]

        // With nothing to judge, the verdict on the first pair says why.
        let canBeJudged = !firstPair.heats.isEmpty && firstPair.a.scenario.hasClients
        guard canBeJudged else { return firstPair.verdictText }
        if let pair = pairs.first(where: { $0.modelCaveat != nil }) { return pair.verdictText }
        if pairs.allSatisfy({ $0.verdict.validSideCount == 0 }) {
            return "no contender is valid in all runs."
        }

        var winCounts: [String: Int] = [:]
        var losers: Set<String> = []
        for pair in pairs {
            guard let winner = pair.verdict.winner else { continue }
            winCounts[pair[winner].name, default: 0] += 1
            losers.insert(pair[winner.other].name)
        }

        let names = entrants(ofPairs: pairs).map(\.contender.name)
        let opponentCount = names.count - 1
        if let champion = names.first(where: { winCounts[$0, default: 0] == opponentCount }) {
            return "\(champion) beats each of the others."
        }

        let unbeaten = names.filter { !losers.contains($0) }
        if unbeaten.isEmpty { return "no contender beats all the others." }
        return "no contender beats all the others; unbeaten: \(unbeaten.joined(separator: ", "))."
    }

    /// The verdict in a sentence or two: the winner, if there is one, and its advantages.
    ///
    /// It has up to three parts, in this order:
    ///
    /// 1. The invalid runs, if there are any.
    /// 2. The comparison of cost and speed, or the reason why they are not comparable.
    /// 3. A caveat if only one contender repairs losses.
    var verdictText: String {
        guard !heats.isEmpty else { return "none: no seed was finished by both." }
        guard a.scenario.hasClients else {
            return "none: without clients, only the table compares them."
        }
        guard modelCaveat == nil else {
            return "none: the model is unreliable, as the caution explains."
        }

        let verdict = verdict
        let areAllRunsValid = verdict.validSideCount == 2
        let result = areAllRunsValid ? textOnValidRuns(verdict) : textWithInvalidRuns(verdict)
        return result + repairText
    }

    private func textOnValidRuns(_ verdict: RaceVerdict) -> String {
        // Here, a lower reach rules the comparison out only if some run has ended early.
        if endsEarly, let side = sideWithLowerReach {
            return "on average, \(unequalReachText(lowerSide: side))"
        }

        // If no latencies can be compared, fewer messages alone do not win a race.
        let canWin = verdict.areLatenciesKnown
        return advantagesText(in: verdict, declaresWinner: canWin) ?? tieText
    }

    private func textWithInvalidRuns(_ verdict: RaceVerdict) -> String {
        if let side = sideWithLowerReach {
            return "\(validityText) On average, \(unequalReachText(lowerSide: side))"
        }

        // `validityText` has already named the winner, if there is one.
        let comparisonText = advantagesText(in: verdict, declaresWinner: false) ?? tieText
        return "\(validityText) Otherwise, \(comparisonText)"
    }

    var endsEarly: Bool { heats.contains { $0.a.endsEarly || $0.b.endsEarly } }

    // MARK: Invalid runs

    /// A sentence about the invalid runs, of which there must be some: "both leave values missing,
    /// grid in 1 of 3 runs and heap in 3."
    private var validityText: String {
        let ofRuns = "of \(heats.count.withNoun("run"))"
        // With invalid runs in the race, the winner is the side that has none. So without a winner,
        // both sides have some.
        guard let winner = verdict.winner else {
            let hasGoals = [a, b].contains { $0.scenario.broadcastProtocol.traits.goal != nil }
            let failure = hasGoals ? "miss their goal" : "leave values missing"
            return "both \(failure), \(a.name) in \(invalidSeeds(of: .a).count) \(ofRuns) and "
                + "\(b.name) in \(invalidSeeds(of: .b).count)."
        }

        let loser = self[winner.other]
        let invalidCount = invalidSeeds(of: winner.other).count
        return "\(self[winner].name) wins: in \(invalidCount) \(ofRuns) of \(loser.name) "
            + "\(Self.failureText(in: loser.scenario)) in the end."
    }

    /// Returns the clause that says what is wrong in an invalid run of `scenario`.
    private static func failureText(in scenario: Scenario) -> String {
        if let goal = scenario.broadcastProtocol.traits.goal { return "not \(goal.condition)" }

        // A run until convergence does not wait for the nodes that faults have crashed.
        let excusesCrashedNodes = scenario.endsAtConvergence && scenario.hasFaults
        let node = excusesCrashedNodes ? "live node" : "node"
        return "values are lost or missing at some \(node)"
    }

    // MARK: Cost and speed

    /// Returns a text such as "a value reaches 80.0 % of the nodes with grid, and 100.0 % with
    /// heap, so their costs and latencies are not comparable."
    private func unequalReachText(lowerSide side: Side) -> String {
        let reach = comparison(by: .reachedShare)
        func percentage(of side: Side) -> String { (100 * (reach[side].mean ?? 0)).fixed(1) }

        return "a value reaches \(percentage(of: side)) % of the nodes with \(self[side].name), "
            + "and \(percentage(of: side.other)) % with \(self[side.other].name), so their costs "
            + "and latencies are not comparable."
    }

    /// Returns the sentence that says which side is cheaper and which is faster, and by how much;
    /// nil if neither side is either. With `declaresWinner`, it begins "heap wins: it needs …"
    /// instead of "heap needs …", unless each side has an advantage.
    private func advantagesText(in verdict: RaceVerdict, declaresWinner: Bool) -> String? {
        let costName = decidingMetrics.cost.name
        let cheaper = comparison(by: decidingMetrics.cost).advantage { low, high in
            let savedPercentage = 100 * (1 - low / high)
            return "needs \(savedPercentage.briefText) % fewer \(costName)"
        }
        let sameCost = "no significant difference in \(costName)"

        let speedName = decidingMetrics.speed.title
        let speed = comparison(by: decidingMetrics.speed)
        let faster = speed.advantage { low, high in
            "is faster, by \((high - low).briefText) ms in \(speedName)"
        }
        let areLatenciesKnown = speed.difference.mean != nil
        let sameSpeed =
            areLatenciesKnown
            ? "no significant difference in \(speedName)"
            : "no run of both has a latency to compare"

        let advantages = verdict.text(
            names: [a.name, b.name], verb: declaresWinner ? "wins" : nil,
            cost: (better: cheaper, equal: sameCost),
            speed: (better: faster, equal: sameSpeed))
        guard let advantages else { return nil }

        guard let meansText else { return "\(advantages)." }
        return "\(advantages) (\(meansText))."
    }

    /// The sentence for a race in which neither side is cheaper or faster.
    private var tieText: String {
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

    // MARK: Repair

    /// A sentence, after a space, that notes that only one contender repairs losses; otherwise
    /// empty.
    private var repairText: String {
        guard let side = onlySideSurvivingPartitions else { return "" }
        let repairing = self[side]
        let other = self[side.other]

        // A protocol with a goal is not judged by its values.
        let hasOwnGoal = repairing.scenario.broadcastProtocol.traits.goal != nil
        if hasOwnGoal { return "" }

        // The other side may have a partial repair: "retries do not recover what a crash erases".
        if let limit = other.scenario.broadcastProtocol.repairLimitClause {
            return " In \(other.name), \(limit); \(repairing.name) recovers all."
        }
        return " Values dropped by a cut are never delivered by \(other.name), which has no "
            + "repair; \(repairing.name) delivers them later."
    }

    /// The side whose values cross a healed partition, if it is known that those of the other side
    /// do not; otherwise nil.
    private var onlySideSurvivingPartitions: Side? {
        guard let doesASurvive = a.scenario.broadcastProtocol.survivesPartitions,
            let doesBSurvive = b.scenario.broadcastProtocol.survivesPartitions,
            doesASurvive != doesBSurvive
        else { return nil }
        return doesASurvive ? .a : .b
    }
}

extension RaceVerdict {
    /// The number of sides without an invalid run, which `complete` lists: 0, 1 or 2.
    fileprivate var validSideCount: Int { complete.count }
}

extension RaceReport.Comparison {
    /// Returns the phrase that `text` makes of the two sides' means; empty if their difference is
    /// not significant.
    fileprivate func advantage(_ text: (_ low: Double, _ high: Double) -> String) -> String {
        guard let lower, let low = self[lower].mean, let high = self[lower.other].mean else {
            return ""
        }
        return text(low, high)
    }
}

extension Double {
    /// The positive number with at least two significant digits, but at most four decimals.
    fileprivate var briefText: String {
        if self >= 10 { return fixed(0) }
        if self >= 1 { return fixed(1) }
        if self >= 0.1 { return fixed(2) }
        return fixed(4)
    }
}
