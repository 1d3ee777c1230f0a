import Charts
import Engine
import Files
import Formats
import Text

/// The report of a sweep as text.
///
/// The report has up to four sections: the facts about all runs, a `SweepTable`, a chart, and the
/// best combination. This file writes the first section, and joins all four:
///
///     common       node-count 25, rate 100, time-limit 20, latency 100
///     seeds        2 for each, from 42 to 43
extension SweepReport {
    static var outputColumnCount: Int {
        guard StandardOutput.isTerminal, let columns = StandardOutput.columns else { return 80 }
        return min(max(columns, 60), 200)
    }

    /// The table, the answer and commands may exceed `columns`.
    func text(
        columns: Int, goals: [Goal] = [], isUTF8: Bool = CharacterEncoding.isUTF8
    ) -> String {
        let names = CombinationNames(self)
        let evaluation = GoalEvaluation(goals: goals, report: self, names: names)

        let sections: [[String]] = [
            openingLines(names, columns: columns),
            SweepTable(self, names, evaluation, isUTF8: isUTF8).lines(columns: columns),
            chartSection(names, columns: columns, isUTF8: isUTF8),
            goals.isEmpty ? answerLines(names, columns: columns) : evaluation.facts.map(\.line),
        ]
        let paragraphs = sections.filter { !$0.isEmpty }.map { $0.joined(separator: "\n") }
        return paragraphs.joined(separator: "\n\n")
    }

    // MARK: Chart

    private func chartSection(_ names: CombinationNames, columns: Int, isUTF8: Bool) -> [String] {
        if let growth = GrowthChart(self, names) { return [growth.text(isUTF8: isUTF8)] }
        guard hasTradeOffChart else { return [] }
        return [TradeOffChart(self, names).text(columns: columns, isUTF8: isUTF8)]
    }

    private var hasTradeOffChart: Bool {
        guard hasClients else { return hasChartWithoutClients }
        if chosenAxes != nil { return true }

        // A single value has no trade-off between latency and messages per operation.
        return !endsAtConvergence
    }

    /// True if runs without clients get a chart: if the x axis shows an option, as in a plot of the
    /// messages against the fan-out, or if the user has replaced the default axes for such runs.
    private var hasChartWithoutClients: Bool {
        let hasOptionOnXAxis = axes.x.metric.subject == .settings
        return hasOptionOnXAxis || axes != axesWithoutClients
    }

    // MARK: Facts about all runs

    private var series: [RunSeries] { combinations.map { ($0.scenario, $0.outcomes) } }

    private func openingLines(_ names: CombinationNames, columns: Int) -> [String] {
        var lines = openingFacts(names).flatMap { $0.lines(columns: columns) }
        lines += Fact.cautionLines(on: series, columns: columns)
        if let explanationFact { lines.append(explanationFact.line) }
        return lines
    }

    private func openingFacts(_ names: CombinationNames) -> [Fact] {
        var facts = [Fact("common", names.commonText), Fact("seeds", seedsText)]
        facts.removeAll(where: \.text.isEmpty)
        facts += inputCautions(names)
        if let earlyEnds = Fact(earlyEndsIn: series) { facts.append(earlyEnds) }

        // Runs until convergence get facts on down nodes and convergence, in place of the front's.
        let runs = combinations.flatMap(\.outcomes)
        if endsAtConvergence {
            if let downNodes = Fact(downNodesOf: runs) { facts.append(downNodes) }
            if let unconvergedFact { facts.append(unconvergedFact) }
        } else {
            facts += exclusionsFromFront(among: runs)
        }
        return facts
    }

    private func inputCautions(_ names: CombinationNames) -> [Fact] {
        var cautions: [Fact] = []
        if names.variedOptions.contains("topology"),
            let remark = combinations.lazy.compactMap(\.scenario.unusedTopologyRemark).first
        {
            cautions.append(Fact("caution", remark))
        }

        for (file, versionCount) in combinations.map(\.scenario).filesWithSeveralVersions {
            let text =
                "the runs have \(versionCount) versions of \(file.name), which the column "
                + "\(file.hashColumnName) keeps apart"
            cautions.append(Fact("caution", text))
        }
        return cautions
    }

    /// Returns a fact for each reason why some of the `runs` keep their combinations off the front.
    private func exclusionsFromFront(among runs: [RunOutcome]) -> [Fact] {
        var facts: [Fact] = []

        // This fact has no name, because it continues the fact about early ends, whose last words
        // are like "but in 2, a value had stopped spreading".
        if runs.contains(where: \.hasStoppedValues) {
            facts.append(Fact("", "combinations with such a value are not on the front"))
        }

        let invalidCount = runs.count { !$0.isValid }
        if invalidCount > 0 {
            let text =
                "\(invalidCount.withNoun("run")) lost a value or left it missing: "
                + "such combinations are not on the front"
            facts.append(Fact("invalid", text))
        }

        let axes = axes
        let measuredCount = combinations.reduce(0) { $0 + $1.measuredCount(by: axes) }
        let unmeasuredCount = runs.count - measuredCount
        if unmeasuredCount > 0 {
            let lack = chosenAxes == nil ? "latency to measure" : "finite value on an axis"
            let text =
                "\(unmeasuredCount.withNoun("run")) had no \(lack): such combinations are not on "
                + "the front, and their means are over the other runs"
            facts.append(Fact("unmeasured", text))
        }
        return facts
    }

    private var explanationFact: Fact? {
        for combination in combinations {
            guard let failedRun = combination.outcomes.first(where: \.hasFailed) else { continue }

            let preset = chosenPresets[combination.scenario.seeded(0)]
            return Fact(explaining: combination.scenario.seeded(failedRun.seed), preset: preset)
        }
        return nil
    }

    // MARK: Runs that did not converge

    /// The number of runs that did not converge, with the possible reasons; nil if all did.
    ///
    ///     unconverged  5 runs died out before all nodes had the value, or reached the
    ///                  limit of 50000 rounds
    private var unconvergedFact: Fact? {
        // A run that is meant to converge is invalid if it does not.
        let failing = combinations.filter { !$0.isValid }
        guard let firstFailing = failing.first else { return nil }

        let runCount = failing.flatMap(\.outcomes).count { !$0.isValid }
        let reasons = Self.reasonsNotToConverge(in: failing.map(\.scenario)).joined(separator: ", ")
        let limit = Self.timeLimitText(of: firstFailing.scenario)
        return Fact(
            "unconverged",
            "\(runCount.withNoun("run")) \(reasons), or reached the limit of \(limit)")
    }

    /// Returns what may keep the runs of `scenarios` from converging, apart from the time limit.
    private static func reasonsNotToConverge(in scenarios: [Scenario]) -> [String] {
        // A protocol either has a goal of its own, or spreads a value. A sweep may have both kinds.
        let hasOwnGoal = scenarios.contains { $0.broadcastProtocol.traits.goal != nil }
        let spreadsValue = scenarios.contains { $0.broadcastProtocol.traits.goal == nil }
        let hasFaults = scenarios.contains(where: \.hasFaults)

        var reasons: [String] = []
        if hasOwnGoal { reasons.append("settled on a wrong value") }
        if spreadsValue {
            let nodes = hasFaults ? "live nodes" : "nodes"
            reasons.append("died out before all \(nodes) had the value")
        }
        if hasFaults { reasons.append("had nodes cut off by faults") }
        return reasons
    }

    private static func timeLimitText(of scenario: Scenario) -> String {
        let limit = scenario.workload.timeLimit ?? .zero
        guard let roundLength = scenario.broadcastProtocol.intervalIfOnlyRounds else {
            return limit.spaced
        }
        return "\(limit.microseconds / roundLength.microseconds) rounds"
    }

    // MARK: Seeds

    var hasSeveralSeeds: Bool { combinations.contains { $0.outcomes.count > 1 } }

    /// The number of seeds per combination: `20`, or `1 to 3` if the number varies.
    var seedCountText: String {
        let counts = combinations.map(\.outcomes.count)
        let fewest = counts.min() ?? 0
        let most = counts.max() ?? 0
        return fewest == most ? "\(most)" : "\(fewest) to \(most)"
    }

    /// The seeds of the runs: `42`, or `3 for each, from 42 to 44`, or, if no combination has the
    /// whole range, `2 for each, between 42 and 44`.
    private var seedsText: String {
        let seedLists = combinations.map { $0.outcomes.map(\.seed) }
        guard let longestCount = seedLists.map(\.count).max() else { return "" }

        let first = seedLists.joined().min() ?? 0
        let last = seedLists.joined().max() ?? 0
        guard first < last else { return "\(first)" }

        let hasWholeRange = UInt64(longestCount - 1) == last - first
        let range = hasWholeRange ? "from \(first) to \(last)" : "between \(first) and \(last)"
        let haveSameSeeds = Set(seedLists).count == 1
        let warning = haveSameSeeds ? "" : "; they differ, so not all are compared fairly"
        return "\(seedCountText) for each, \(range)\(warning)"
    }
}
