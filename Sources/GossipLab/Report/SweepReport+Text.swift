import Charts
import Engine
import Files
import Formats
import Text

extension SweepReport {
    /// The width of a report on standard output, in characters.
    static var outputColumnCount: Int {
        let columns = StandardOutput.isTerminal ? StandardOutput.columns ?? 80 : 80
        return min(max(columns, 60), 200)
    }

    /// Returns the report as text: common facts, a table, the chart, and the best combination. Only
    /// names and commands may be wider than `columns`.
    func text(
        columns: Int, goals: [Goal] = [], isUTF8: Bool = CharacterEncoding.isUTF8
    ) -> String {
        let names = CombinationNames(self)
        let goals = GoalEvaluation(goals: goals, report: self, names: names)
        // A single value has no trade-off between latency and messages per operation.
        let hasTradeOff =
            hasClients
            ? !endsAtConvergence || chosenAxes != nil
            : axes != axesWithoutClients || axes.x.metric.subject == .settings
        let chart =
            GrowthChart(self, names)?.text(isUTF8: isUTF8)
            ?? (hasTradeOff
                ? TradeOffChart(self, names).text(columns: columns, isUTF8: isUTF8) : nil)
        let parts: [[String]] = [
            head(names).flatMap { $0.lines(columns: columns) }
                + Fact.cautionLines(on: series, columns: columns) + explanationLines,
            SweepTable(self, names, goals, isUTF8: isUTF8).lines(columns: columns),
            chart.map { [$0] } ?? [],
            goals.goals.isEmpty ? answer(names, columns: columns) : goals.facts.map(\.line),
        ]
        return parts.filter { !$0.isEmpty }.map { $0.joined(separator: "\n") }
            .joined(separator: "\n\n")
    }

    // MARK: Common facts

    private var series: [RunSeries] { combinations.map { ($0.scenario, $0.outcomes) } }

    private func head(_ names: CombinationNames) -> [Fact] {
        let runs = combinations.flatMap(\.outcomes)
        let invalidCount = runs.count { !$0.isValid }
        let axes = axes
        let unmeasuredCount =
            runs.count - combinations.reduce(0) { $0 + $1.measuredCount(by: axes) }
        let unequal = names.conditionOptions.filter {
            $0 != "node-count" || !names.isNodeCountSweep
        }
        var facts = [Fact("common", names.commonText), Fact("seeds", seedsText)]
            .filter { !$0.text.isEmpty }
        if names.variedOptions.contains("topology"),
            let remark = combinations.lazy.compactMap(\.scenario.unusedTopologyRemark).first
        {
            facts.append(Fact("caution", remark))
        }
        facts += combinations.map(\.scenario).filesWithSeveralVersions.map {
            Fact(
                "caution",
                "the runs have \($0.versionCount) versions of \($0.file.name), which the column "
                    + "\($0.file.hashColumnName) keeps apart"
            )
        }
        if let earlyEnds = Fact(earlyEndsIn: series) { facts.append(earlyEnds) }
        if runs.contains(where: \.hasStoppedValues), !endsAtConvergence {
            facts.append(Fact("", "combinations with such a value are not on the front"))
        }
        if endsAtConvergence {
            return facts + [Fact(downNodesOf: runs), unconvergedFact].compactMap(\.self)
        }
        if invalidCount > 0 {
            facts.append(
                Fact(
                    "invalid",
                    "\(invalidCount.withNoun("run")) lost a value or left it missing: such "
                        + "combinations are not on the front"))
        }
        if unmeasuredCount > 0 {
            let lack = chosenAxes == nil ? "latency to measure" : "finite value on an axis"
            facts.append(
                Fact(
                    "unmeasured",
                    "\(unmeasuredCount.withNoun("run")) had no \(lack): such "
                        + "combinations are not on the front, and their means are over the other "
                        + "runs"))
        }
        if !unequal.isEmpty, chosenAxes == nil {
            facts.append(
                Fact(
                    "caution",
                    "the conditions differ in \(unequal.joined(separator: ", ")): the "
                        + "front compares unequal tasks"))
        }
        return facts
    }

    /// The command that explains the first run that has failed; empty if there is none.
    private var explanationLines: [String] {
        guard let failed = combinations.first(where: { $0.outcomes.contains(where: \.hasFailed) }),
            let outcome = failed.outcomes.first(where: \.hasFailed)
        else { return [] }
        let preset = chosenPresets[failed.scenario.seeded(0)]
        let fact = Fact(explaining: failed.scenario.seeded(outcome.seed), preset: preset)
        return fact.map { [$0.line] } ?? []
    }

    private var seedsText: String {
        let counts = combinations.map(\.outcomes.count)
        guard let fewest = counts.min(), let most = counts.max() else { return "" }
        let seeds = combinations.flatMap { $0.outcomes.map(\.seed) }
        guard let first = seeds.min(), let last = seeds.max(), first < last else {
            return "\(seeds.first ?? 0)"
        }
        let count = fewest == most ? "\(most)" : "\(fewest) to \(most)"
        let range =
            UInt64(most - 1) == last - first
            ? "from \(first) to \(last)" : "between \(first) and \(last)"
        let areEqual = Set(combinations.map { $0.outcomes.map(\.seed) }).count == 1
        return "\(count) for each, \(range)"
            + (areEqual ? "" : "; they differ, so not all are compared fairly")
    }

    // MARK: The best combination

    /// Returns the best combination for each challenge and for both, and the command that repeats
    /// the last. If no run could be judged, it begins with the two ends of the Pareto front.
    private func answer(_ names: CombinationNames, columns: Int) -> [String] {
        guard !challenges.isEmpty else { return extremes(names).map(\.line) }
        var lines: [String] = []
        let verdicts = combinations.flatMap { challenges.map($0.result).map(\.overallVerdict) }
        if !isChallenge || (!verdicts.contains(.passed) && verdicts.contains { !$0.gaps.isEmpty }) {
            lines = extremes(names).map(\.line)
        }

        lines.append("fewest messages per operation among the combinations that pass:")
        for question in challengeSets {
            lines += answer(to: question, names, columns: columns)
        }
        let line = challengeSets.last.flatMap { cheapest(passing: $0.challenges) }.flatMap(
            repeatCommand(of:))
        return lines + (line.map { [Fact("repeat", $0).line] } ?? [])
    }

    private func extremes(_ names: CombinationNames) -> [Fact] {
        if chosenAxes != nil { return lowestOnAxesFacts(names) }
        // The cluster size is a given, not a setting to optimize.
        return names.isNodeCountSweep || endsAtConvergence ? [] : ends(names)
    }

    private func ends(_ names: CombinationNames) -> [Fact] {
        guard let fastest = front.first, let cheapest = front.last else {
            return [Fact("front", "empty: no combination has only valid runs")]
        }
        return [
            Fact("fastest", description(of: combinations[fastest], names)),
            Fact("cheapest", description(of: combinations[cheapest], names)),
        ]
    }

    private func answer(
        to question: (name: String, challenges: [BroadcastChallenge]), _ names: CombinationNames,
        columns: Int
    ) -> [String] {
        guard let best = cheapest(passing: question.challenges) else {
            return Fact(question.name, shortfall(in: question.challenges, names)).lines(
                columns: columns)
        }
        let provisos =
            question.challenges.count == 1
            ? question.challenges.compactMap { best.result(in: $0).proviso } : []
        return [Fact(question.name, description(of: best, names)).line]
            + provisos.map { Fact("", "passed \($0)").line }
    }

    /// Returns the reason why no combination passes all `challenges`.
    private func shortfall(in challenges: [BroadcastChallenge], _ names: CombinationNames) -> String
    {
        let combinations = combinations.filter { combination in
            challenges.allSatisfy { takesPart(combination, in: $0) }
        }
        let results: [[ChallengeResult]] = combinations.map { challenges.map($0.result) }
        let unrefuted = results.first { $0.allSatisfy(\.overallVerdict.failures.isEmpty) }
        if let open = unrefuted?.first(where: { $0.overallVerdict != .passed }) {
            return open.verdictText
        }

        let counts = zip(combinations, results).map { combination, results in
            combination.outcomes.indices.count { run in
                results.allSatisfy { $0.verdicts[run] == .passed }
            }
        }
        guard let most = counts.max(), most > 0, let index = counts.firstIndex(of: most) else {
            return "none, in no run"
        }
        let nearest = combinations[index]
        return "none; nearest is \(names.name(of: nearest)), in \(most) of "
            + "\(nearest.outcomes.count) runs"
    }

    private func description(of combination: Combination, _ names: CombinationNames) -> String {
        let latencies: [Metric] =
            isChallenge
            ? [.stableLatency(0.5), .stableLatency(1)]
            : [.latency(0.5), .latency(1)]
        let means = ([.messagesPerOperation] + latencies).map {
            combination.outcomes.mean(of: $0).mean.map($0.tableCellText) ?? "-"
        }
        return "\(names.name(of: combination)): \(means[0]) msgs/op, "
            + "\(isChallenge ? "stable " : "")\(means[1]) / \(means[2]) ms (median / max)"
    }

    /// Returns the command that repeats the runs of `combination`; nil if their seeds have gaps.
    func repeatCommand(of combination: Combination) -> String? {
        let seeds = combination.outcomes.map(\.seed)
        guard zip(seeds, seeds.dropFirst()).allSatisfy({ $1 - $0 == 1 }) else { return nil }
        let key = combination.scenario.seeded(0)
        return combination.scenario.command(
            extraOptions: ["--runs", "\(seeds.count)"], preset: chosenPresets[key],
            challenge: chosenChallenges[key])
    }
}
