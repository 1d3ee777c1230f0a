import Engine
import Formats
import Text

/// The last lines of a sweep's report if the user has set no goals: which combination is the best.
///
/// In a challenge, the best is the cheapest combination that passes:
///
///     fewest messages per operation among the combinations that pass:
///     challenge 3d tree4: 12.41 msgs/op, stable 357 / 502 ms (median / max)
///                  passed without partitions
///     challenge 3e tree4: 12.41 msgs/op, stable 357 / 502 ms (median / max)
///     both         tree4: 12.41 msgs/op, stable 357 / 502 ms (median / max)
///     repeat       gossip-lab run --runs 2 --topology tree4 --seed 42
///
/// Otherwise the answer is the two ends of the Pareto front.
extension SweepReport {
    /// Returns the answer, in lines of about `columns` characters. For example:
    ///
    ///     no challenges                                   the ends of the Pareto front
    ///     3d and 3e                                       the winner of each challenge
    ///     3b, or runs that are too short to be judged     the ends, and then the winners
    ///
    /// The winners are followed by the command that repeats the last winner's runs.
    func answerLines(_ names: CombinationNames, columns: Int) -> [String] {
        guard !challengeSets.isEmpty else {
            return (paretoExtremeFacts(names) + unreliableTaskFacts(names)).map(\.line)
        }

        var lines: [String] = []
        let areWinnersWholeAnswer = doChallengeLimitsApply && !areChallengesUndecided
        if !areWinnersWholeAnswer { lines = paretoExtremeFacts(names).map(\.line) }

        lines.append("fewest messages per operation among the combinations that pass:")
        for set in challengeSets {
            lines += winnerLines(titled: set.name, in: set.challenges, names, columns: columns)
        }

        if let lastSet = challengeSets.last, let winner = cheapest(passing: lastSet.challenges),
            let command = repeatCommand(of: winner)
        {
            lines.append(Fact("repeat", command).line)
        }
        return lines
    }

    /// True if all combinations have the cluster and load of 3d and 3e, and are compared by the
    /// latency and the messages that these challenges limit.
    private var doChallengeLimitsApply: Bool { isChallenge }

    /// Returns the command that repeats the runs of `combination`; nil unless their seeds are
    /// consecutive, as those of `--runs` are.
    func repeatCommand(of combination: Combination) -> String? {
        let seeds = combination.outcomes.map(\.seed)
        let areConsecutive = zip(seeds, seeds.dropFirst()).allSatisfy { seed, next in
            next - seed == 1
        }
        guard areConsecutive else { return nil }

        let unseeded = combination.scenario.seeded(0)
        return combination.scenario.command(
            extraOptions: ["--runs", "\(seeds.count)"], preset: chosenPresets[unseeded],
            challenge: chosenChallenges[unseeded])
    }

    private func paretoExtremeFacts(_ names: CombinationNames) -> [Fact] {
        if chosenAxes != nil { return lowestOnAxesFacts(names) }

        // The cluster size is a given, not a setting to optimize.
        if names.isNodeCountSweep { return [] }
        // Such a run spreads one value until all nodes have it, so there is no trade-off between
        // latency and messages per operation.
        if endsAtConvergence { return [] }

        guard combinations.contains(where: \.isValid) else {
            return [Fact("front", "empty: no combination has only valid runs")]
        }
        let fronts = paretoFronts(names)
        if !fronts.isEmpty, fronts.allSatisfy(\.isEmpty) {
            return [Fact("front", "empty: the valid combinations cannot be compared")]
        }
        return facts("fastest", fronts.map(\.first)) { description(of: $0, names) }
            + facts("cheapest", fronts.map(\.last)) { description(of: $0, names) }
    }

    /// Returns the name of `combination` with its means:
    /// `tree4: 12.41 msgs/op, stable 357 / 502 ms (median / max)`.
    private func description(of combination: Combination, _ names: CombinationNames) -> String {
        func meanText(of metric: Metric) -> String {
            combination.outcomes.mean(of: metric).mean.map(metric.tableCellText) ?? "-"
        }

        let isStable = doChallengeLimitsApply
        let median = meanText(of: isStable ? .stableLatency(0.5) : .latency(0.5))
        let maximum = meanText(of: isStable ? .stableLatency(1) : .latency(1))
        let latencies = "\(isStable ? "stable " : "")\(median) / \(maximum) ms (median / max)"

        let cost = meanText(of: .messagesPerOperation)
        return "\(names.name(of: combination)): \(cost) msgs/op, \(latencies)"
    }

    // MARK: Challenges

    /// The sets of challenges for which the report names the best combination: each challenge
    /// alone, with a name such as `challenge 3d`. If they are 3d and 3e, a last set named `both`
    /// has them together. There are none if the model cannot judge some combination.
    var challengeSets: [(name: String, challenges: [BroadcastChallenge])] {
        guard isModelReliable(among: Array(combinations.indices)) else { return [] }

        var sets = challenges.map { (name: "challenge \($0.name)", challenges: [$0]) }
        let are3dAnd3e = challenges == BroadcastChallenge.withLimits
        if are3dAnd3e {
            sets.append((name: "both", challenges: challenges))
        }
        return sets
    }

    /// True if no combination has passed a challenge, and some could not be judged.
    private var areChallengesUndecided: Bool {
        let verdicts = combinations.flatMap { combination in
            challenges.map { combination.result(in: $0).overallVerdict }
        }
        let isAnyNotJudged = verdicts.contains { !$0.gaps.isEmpty }
        return !verdicts.contains(.passed) && isAnyNotJudged
    }

    private func winnerLines(
        titled title: String, in challenges: [BroadcastChallenge], _ names: CombinationNames,
        columns: Int
    ) -> [String] {
        guard let winner = cheapest(passing: challenges) else {
            return Fact(title, reasonWhyNonePasses(challenges, names)).lines(columns: columns)
        }

        var lines = [Fact(title, description(of: winner, names)).line]
        // A proviso, such as `without partitions`, is shown under its own challenge only.
        if challenges.count == 1, let proviso = winner.result(in: challenges[0]).passQualifier {
            lines.append(Fact("", "passed \(proviso)").line)
        }
        return lines
    }

    /// Returns the reason why no combination passes all `challenges`, by the first rule that
    /// applies:
    ///
    /// 1. A combination has no failure, but could not be judged:
    ///    `not judged: it needs --time-limit 20, …`.
    /// 2. Some runs have passed: `none; nearest is heap, in 2 of 3 runs`.
    /// 3. Otherwise: `none, in no run`.
    private func reasonWhyNonePasses(
        _ challenges: [BroadcastChallenge], _ names: CombinationNames
    ) -> String {
        let entrants = combinations.filter { combination in
            challenges.allSatisfy { takesPart(combination, in: $0) }
        }
        let resultsByEntrant: [[ChallengeResult]] = entrants.map { challenges.map($0.result) }

        // Rule 1. A result that has neither failed nor passed has not been judged.
        let resultsWithoutFailure = resultsByEntrant.first { results in
            results.allSatisfy(\.overallVerdict.failures.isEmpty)
        }
        if let notJudged = resultsWithoutFailure?.first(where: { $0.overallVerdict != .passed }) {
            return notJudged.verdictText
        }

        // Rules 2 and 3.
        var nearest: Combination?
        var mostPassedRuns = 0
        for (entrant, results) in zip(entrants, resultsByEntrant) {
            let passedRuns = entrant.outcomes.indices.count { run in
                results.allSatisfy { $0.verdicts[run] == .passed }
            }
            if passedRuns > mostPassedRuns {
                nearest = entrant
                mostPassedRuns = passedRuns
            }
        }
        guard let nearest else { return "none, in no run" }

        let share = "\(mostPassedRuns) of \(nearest.outcomes.count) runs"
        return "none; nearest is \(names.name(of: nearest)), in \(share)"
    }
}
