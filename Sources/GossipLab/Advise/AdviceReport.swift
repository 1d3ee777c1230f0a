import Charts
import Engine
import Files
import Formats
import Maelstrom
import Search
import Text

/// The result of `advise`, as one screen of text or as JSON.
struct AdviceReport {
    private static let barWidth = 30

    let advice: Advice
    let question: AdviceQuestion
    /// The advice for each program that the question may apply to.
    let programAdvice: [ProgramAdvice]

    /// Runs the search. Throws a `CancellationError` if `runs` stops it.
    init(answering question: AdviceQuestion, with runs: RunCache) throws {
        let advice = try question.search.advice(with: runs)
        (self.advice, self.question) = (advice, question)
        programAdvice = try question.programs.map {
            try ProgramAdvice($0, in: question, best: advice.bestTrial?.settings ?? [], with: runs)
        }
    }

    private var search: SettingSearch { question.search }
    private var usual: Scenario { question.scenarios[0] }

    /// The answer, or else the trial that comes closest to the goals.
    private var shown: Trial {
        advice.bestTrial ?? advice.trials.min { $0.limitRatio < $1.limitRatio } ?? advice.trials[0]
    }

    func text(isUTF8: Bool = CharacterEncoding.isUTF8) -> String {
        var facts = search.goals.facts + [Fact("cluster", clusterText)]
        if !question.isAboutFailureDetection { facts.append(Fact("protocol", protocolText)) }
        var lines = verdict + facts.flatMap { $0.lines() } + [""]
        lines += answer.flatMap { $0.lines() } + [""] + chart(isUTF8: isUTF8) + [""]
        lines += baselineFact.flatMap { $0.lines() }
        if !advice.alternatives.isEmpty {
            let others = advice.alternatives.prefix(3).map { settings, cost in
                text(withTimeout: different(settings))
                    + " (\(cost.fixed(cost < 10 ? 1 : 0)) \(name(of: search.cost)))"
            }
            lines += Fact("also", others.joined(separator: "; ")).lines()
        }
        lines += programAdvice.flatMap(answer)
        if question.isAboutFailureDetection, advice.keepsCurrent, !usual.faults.isEmpty {
            lines += Fact(
                "note",
                "a longer pause may still cause false positives: try --fault 'pause n0-n3 at "
                    + "10s for 10s'"
            ).lines()
        }
        let hardest = shown.scenarios[shown.hardestCondition(for: search.goals[0])]
        let title = question.isAboutFailureDetection ? "one crash" : "repeat"
        lines.append(Fact(title, command(for: hardest, shown)).line)
        return lines.joined(separator: "\n")
    }

    // MARK: Question

    private var metrics: [Quantity] {
        search.goals.quantities.filter { $0 != search.cost } + [search.cost]
    }

    private func name(of quantity: Quantity) -> String {
        quantity == search.cost && question.isAboutFailureDetection
            ? "packets/s" : quantity.text
    }

    private var clusterText: String {
        let counts = question.scenarios.map(\.nodeCount)
        let size = Set(counts).sorted().map(String.init).joined(separator: " and ")
        let words = usual.nonProtocolPhrases(isBrief: !question.isAboutFailureDetection)
            .filter {
                !$0.hasPrefix("seed")
                    && !(question.isAboutFailureDetection && $0.hasSuffix("requests/s"))
            }
            .map { $0.replacing(", ideal", with: "") }
            .map {
                $0.hasSuffix("requests/s") && question.isRateAssumed
                    ? "\($0) (assumed: --rate)" : $0
            }
        let families = question.scenarios.map(\.nemesis.families).first { !$0.isEmpty }
        let faults = families.map { ["also with " + $0.map(\.rawValue).joined(separator: ",")] }
        return (["\(size) nodes"] + words + (faults ?? [])).joined(separator: ", ")
    }

    private var protocolText: String {
        let rule = usual.broadcastProtocol.rule
        if usual.usesMemberlist {
            return "\(rule.name); change it with --protocol"
        }
        if let name = usual.textbookGossipName { return "\(name) (anti-entropy only)" }
        return rule.sendsNothing
            ? "anti-entropy only" : "\(rule.name) (\(rule.traits.wording.summary))"
    }

    // MARK: Answer

    private var answer: [Fact] {
        let settings = text(withTimeout: shown.settings)
        // The goal's own max is the median of the runs.
        let longest = metrics.contains { $0.metric == .timeToAllNodes(1) } ? "at worst" : "max"
        let measured = Fact(
            "",
            metricsText(of: shown)
                + (question.isAboutFailureDetection ? "" : ", \(longest) \(slowest)")
                + ", from \(shown.runs[0].count) runs")
        if advice.bestIndex != nil {
            let shortfall = shortfall(of: shown).map { [Fact("", $0)] } ?? []
            return [Fact("ANSWER", settings), measured] + shortfall
        }
        let hint = Fact("", "Nothing repairs losses here: add --gossip-mode push-pull-digest.")
        return [Fact("NONE", "no settings meet \(goalWords). Nearest: \(settings)"), measured]
            + (usual.broadcastProtocol.hasFullLossRepair ? [] : [hint])
    }

    /// Returns the number of runs that meet the goals, in words; nil if all do.
    private func shortfall(of trial: Trial) -> String? {
        trial.runsMeetingGoals.map { "meets \(goalWords) in \($0.metCount) of \($0.runCount) runs" }
    }

    /// The max latency over all runs, such as `1.2 s`.
    private var slowest: String {
        guard let longest = shown.maxLatencyMilliseconds.max(), longest.isFinite else {
            return "unbounded"
        }
        return TimeSpan.milliseconds(Int64(longest)).adaptiveUnitText
    }

    /// The results with the baseline settings; empty if the baseline is the answer.
    private var baselineFact: [Fact] {
        guard let baseline = advice.baseline, baseline.settings != shown.settings else { return [] }
        let verdict =
            baseline.meetsGoals
            ? "enough" : baseline.isUndecided ? "inconclusive" : "not enough"
        let settings = text(withTimeout: different(baseline.settings))
        return [Fact("usual", "\(settings): \(verdict), \(metricsText(of: baseline))")]
    }

    /// Returns the settings that differ from those of the answer.
    private func different(_ settings: [SearchSpace.SettingChoice]) -> [SearchSpace.SettingChoice] {
        settings.filter { !shown.settings.contains($0) }
    }

    private func metricsText(of trial: Trial) -> String {
        metrics.map { quantityText($0, of: trial) }.joined(separator: ", ")
    }

    private func quantityText(_ quantity: Quantity, of trial: Trial) -> String {
        let name = name(of: quantity)
        if quantity == search.cost { return "\(Self.number(trial.cost, quantity)) \(name)" }
        let (condition, estimate) = estimate(of: quantity, in: trial)
        guard let mean = estimate.mean else {
            return
                "\(name): \(estimate.count > 0 ? Self.infinity(of: quantity) : "nothing to measure")"
        }
        guard quantity.metric.isTime else { return "\(Self.number(mean, quantity)) \(name)" }
        let range = estimate.interval.map {
            " (\(Self.number($0.lowerBound, quantity)) to \(Self.number($0.upperBound, quantity)))"
        }
        let counts = Set(question.scenarios.map(\.nodeCount))
        let size =
            counts.count > 1 ? " with \(trial.scenarios[condition].nodeCount) nodes" : ""
        return "\(name) \(Self.number(mean, quantity)) ms\(range ?? "")\(size)"
    }

    /// Returns the condition under which the quantity's goal is hardest to meet, and the estimate
    /// there.
    private func estimate(
        of quantity: Quantity, in trial: Trial
    ) -> (condition: Int, estimate: MeanEstimate) {
        let goal = search.goals.first { $0.quantities.contains(quantity) }
        let condition = goal.map(trial.hardestCondition) ?? 0
        return (condition, trial.estimate(of: quantity, under: condition))
    }

    /// Returns the words for an infinite value.
    private static func infinity(of quantity: Quantity) -> String {
        quantity.metric.subject == .run ? "not all arrive" : quantity.metric.text(of: .infinity)
    }

    private static func number(_ value: Double?, _ quantity: Quantity) -> String {
        guard let value else {
            return quantity.metric.subject == .run ? "not all" : quantity.metric.text(of: .infinity)
        }
        guard value.isFinite else { return "never" }
        let (kind, isPercent) = (quantity.metric, quantity.metric.unit == .share)
        let hasDecimals = kind.unit == .count && value != value.rounded()
        return hasDecimals ? value.fixed(2) : kind.tableCellText(value) + (isPercent ? " %" : "")
    }

    // MARK: Chart

    /// The results for several intervals: the first time goal as bars with its limit, and the other
    /// goals and the cost as numbers.
    private func chart(isUTF8: Bool) -> [String] {
        let goal = search.goals.first(where: \.metric.isTime) ?? search.goals[0]
        let means = advice.trials.compactMap { estimate(of: goal.quantity, in: $0).estimate.mean }
        let highest = goal.upperLimit.map { $0 * 1.25 } ?? means.max() ?? 1
        let others = metrics.filter { $0 != goal.quantity }
        let names = others.map(self.name)
        let widths = names.map { max(9, $0.count + 2) }
        let barWidth = max(10, Self.barWidth + 9 - widths.reduce(0, +))
        let bar = Bar(upTo: highest, width: barWidth, limit: goal.upperLimit, isUTF8: isUTF8)
        let period = SearchSpace.libraryName(of: advice.trials[0].settings[0].name, for: usual)
        let quantity = goal.quantity.text + (goal.metric.isTime ? ", ms" : "")
        let row = { (mark: String, cells: [String], bar: String, others: [String]) in
            mark + cells[0].padded(to: 16) + cells[1].rightAligned(to: 12) + "  "
                + bar.padded(to: barWidth)
                + zip(others, widths).map { $0.rightAligned(to: $1) }.joined()
        }
        let rows: [String] = advice.trials.enumerated().map { index, trial in
            let mean = estimate(of: goal.quantity, in: trial).estimate.mean
            let cells = [trial.settings[0].text, Self.number(mean, goal.quantity)]
            let numbers = others.map { quantity in
                let mean = estimate(of: quantity, in: trial).estimate.mean
                return Self.number(quantity == search.cost ? trial.cost : mean, quantity)
            }
            let mark = index == advice.bestIndex ? isUTF8 ? "▶ " : "> " : "  "
            let verdict = trial.meetsGoals ? "yes" : trial.isUndecided ? "unsure" : "no"
            return row(mark, cells, bar.text(mean ?? highest), numbers) + "  \(verdict)"
        }
        let legend = "  unsure: too few runs, so the 95 % interval includes the limit; raise --runs"
        return [row("  ", [period, quantity], "", names) + "  meets"] + rows
            + (advice.trials.contains(where: \.isUndecided) ? [legend] : [])
    }

    // MARK: Programs

    /// The headline if the baseline settings are the answer. It names the programs that can keep
    /// them, and is omitted if there are none.
    private var verdict: [String] {
        let kept = programAdvice.filter(\.givenSettingsSuffice).map(\.program.name)
        guard advice.keepsCurrent, !kept.isEmpty else { return [] }
        // With `--tcp`, the question leaves most programs out.
        let isOfAll = kept.count == programAdvice.count && programAdvice.count > 1
        let names = kept.joined(separator: ", ")
        let subject =
            question.givenValues.isEmpty
            ? "the defaults\(isOfAll ? "" : " of \(names)")"
            : "these settings\(isOfAll ? "" : " in \(names)")"
        let trials =
            [shown] + programAdvice.filter(\.givenSettingsSuffice).compactMap(\.recommendedTrial)
        let worst = trials.compactMap(\.runsMeetingGoals)
            .min { $0.metCount * $1.runCount < $1.metCount * $0.runCount }
        let runs = worst.map { " in \($0.metCount) of \($0.runCount) runs" } ?? ""
        return ["Keep \(subject): they suffice\(runs).", ""]
    }

    /// Returns the line for the program's users to copy, or the reason why there is none.
    private func answer(for own: ProgramAdvice) -> [String] {
        let condition = [own.recommendedTrial.flatMap(shortfall), condition(of: own)].compactMap(
            \.self
        )
        .flatMap { Fact("", "(\($0))").lines() }
        if let line = own.configurationLine, !line.isEmpty {
            return [Fact(own.program.name, line).line] + condition
        }
        let quantity = (own.recommendedTrial ?? own.baselineTrial).map {
            " (\(quantityText(search.goals[0].quantity, of: $0)))"
        }
        return Fact(own.program.name, reason(for: own, quantity ?? "")).lines() + condition
    }

    /// Returns the condition under which the program was simulated; nil if there is none.
    private func condition(of own: ProgramAdvice) -> String? {
        guard own.isSimulated, let (nodeCount, words) = own.program.defaultsCaveat else {
            return nil
        }
        return question.scenarios.contains { $0.nodeCount >= nodeCount } ? words : nil
    }

    private func reason(for own: ProgramAdvice, _ quantity: String) -> String {
        if own.recommendedTrial != nil { return "keep the defaults\(quantity)" }
        guard own.isSimulated else {
            return
                "not simulated: it sends a change of over \(own.program.maxGossipValueBytes) bytes to "
                + "all peers by TCP"
        }
        let failure =
            own.isTunable
            ? "none of its settings meet \(goalWords)"
            : "does not meet \(goalWords)\(quantity), and has no settings for that"
        if own.defaultsSuffice { return "\(failure) with your settings, but its defaults do" }
        let best = advice.bestTrial?.settings ?? []
        let missing = own.unexposedSettings(
            from: best.filter { question.changeableSettingNames.contains($0.name) })
        return missing.isEmpty ? failure : "\(failure); it would need \(text(of: missing))"
    }

    private var goalWords: String { search.goals.count == 1 ? "the goal" : "all goals" }

    /// Returns the command that repeats the runs of a scenario. For failure detection it repeats
    /// only the first run, because a different node crashes in each.
    private func command(for scenario: Scenario, _ trial: Trial) -> String {
        search.scenarioForRun(0, of: scenario).command(
            extraOptions: question.isAboutFailureDetection
                ? [] : ["--runs", "\(trial.runs[0].count)"])
    }

    private func text(of settings: [SearchSpace.SettingChoice]) -> String {
        settings.map { text(of: $0.name, $0.text) }.joined(separator: ", ")
    }

    private func text(of name: String, _ value: String) -> String {
        "\(SearchSpace.libraryName(of: name, for: usual))\(Fact.nonBreakingSpace)\(value)"
    }

    /// Returns `settings` as text, with the probe time-out if that scales with a probe interval
    /// among them.
    private func text(withTimeout settings: [SearchSpace.SettingChoice]) -> String {
        guard question.givenValues["probe-timeout"] == nil,
            let chosen = settings.first(where: { $0.name == "probe-interval" }),
            let interval = OptionText.timeSpan(chosen.text[...]),
            settings != shown.settings || interval != usual.membership.probeInterval
        else { return text(of: settings) }
        let timeout = usual.membership.probeTimeout(following: interval)
        return "\(text(of: settings)), \(text(of: "probe-timeout", "\(timeout)"))"
    }

    // MARK: JSON

    var json: JSONValue {
        let rows = advice.trials.enumerated().map { index, trial -> JSONValue in
            let settings = trial.settings.map { ($0.name, JSONValue.string($0.text)) }
            let metrics = metrics.map { (name(of: $0), estimate(of: $0, in: trial).estimate.json) }
            return [
                "settings": JSONValue(members: settings), "figures": JSONValue(members: metrics),
                "meets-goals": .bool(trial.meetsGoals),
                "is-answer": .bool(index == advice.bestIndex),
                "command": .string(command(for: trial.scenarios[0], trial)),
            ]
        }
        let programs = programAdvice.map { own -> JSONValue in
            [
                "name": .string(own.program.name),
                "meets-goals": .bool(own.recommendedTrial != nil),
                "line": own.configurationLine.map { .string($0) } ?? .null,
                "condition": condition(of: own).map { .string($0) } ?? .null,
            ]
        }
        let results: JSONObject = [
            "goals": .array(search.goals.map { .string(GoalText.sentence(for: $0)) }),
            "scenario": usual.json, "run-count": JSONValue(advice.runCount), "rows": .array(rows),
            "keeps-settings": .bool(advice.keepsCurrent), "programs": .array(programs),
        ]
        return .report(by: Provenance.current.jsonMembers, results)
    }
}
