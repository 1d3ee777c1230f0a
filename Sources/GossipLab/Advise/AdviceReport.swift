import Engine
import Files
import Formats
import Search
import Text

/// The result of `advise`, as text.
///
///     goal         99 % of the values are at all nodes within 1 s
///     cluster      30 nodes, links 20 ms, 20 requests/s (assumed: --rate)
///     protocol     memberlist; change it with --protocol
///
///     ANSWER       gossip_interval 200ms, gossip_nodes 3, retransmit_mult 4, …
///                  p99 830 ms, 30.10 msgs/op, max 28.8 s
///                  meets the goal in 97 of 100 runs
///
/// A chart of nearby intervals follows (`+Chart`), then a line for each program that is built on
/// memberlist (`+Programs`), and last the command that repeats the runs. `AdviceQuestion` explains
/// the conditions and the baseline.
struct AdviceReport {
    let advice: Advice
    let question: AdviceQuestion
    let programAdvice: [ProgramAdvice]

    /// Runs the search. Throws a `CancellationError` if `runs` stops it.
    init(answering question: AdviceQuestion, with runs: RunCache) throws {
        self.question = question
        advice = try question.search.advice(with: runs)

        let bestSettings = advice.bestTrial?.settings ?? []
        programAdvice = try question.programs.map {
            try ProgramAdvice($0, in: question, best: bestSettings, with: runs)
        }
    }

    var search: SettingSearch { question.search }

    /// The baseline under the first condition.
    var baselineScenario: Scenario { question.conditionScenarios[0] }

    /// The answer, or else the trial that comes closest to the goals.
    var shownTrial: Trial {
        advice.bestTrial ?? advice.trials.min {
            $0.worstRatioToGoalLimit < $1.worstRatioToGoalLimit
        } ?? advice.trials[0]
    }

    func text(isUTF8: Bool = CharacterEncoding.isUTF8) -> String {
        var lines = headlineLines
        lines += questionFacts.flatMap { $0.lines() }
        lines.append("")

        lines += answerFacts.flatMap { $0.lines() }
        lines.append("")

        lines += chartLines(isUTF8: isUTF8)
        lines.append("")

        if let baselineFact { lines += baselineFact.lines() }
        lines += programAdvice.flatMap(programLines(for:))
        if let longerPauseNote { lines += longerPauseNote.lines() }
        lines.append(commandFact.line)
        return lines.joined(separator: "\n")
    }

    // MARK: Question

    private var questionFacts: [Fact] {
        var facts = search.goals.facts
        facts.append(Fact("cluster", clusterText))
        if !question.isAboutFailureDetection { facts.append(Fact("protocol", protocolText)) }
        return facts
    }

    /// The cluster with its conditions:
    /// `5 and 9 nodes, links 20 ms, 20 requests/s, also with partition`.
    private var clusterText: String {
        let nodeCounts = Set(question.conditionScenarios.map(\.nodeCount)).sorted()
        var parts = [nodeCounts.map(String.init).joined(separator: " and ") + " nodes"]

        let phrases = baselineScenario.nonProtocolPhrases(
            isBrief: !question.isAboutFailureDetection)
        parts += phrases.compactMap(clusterPhrase(for:))

        let faultKindsPerCondition = question.conditionScenarios.map(\.nemesis.families)
        if let faultKinds = faultKindsPerCondition.first(where: { !$0.isEmpty }) {
            parts.append("also with " + faultKinds.map(\.rawValue).joined(separator: ","))
        }
        return parts.joined(separator: ", ")
    }

    /// Returns nil for a phrase that the cluster's line leaves out.
    private func clusterPhrase(for phrase: String) -> String? {
        let rateUnit = "requests/s"
        if phrase.hasPrefix("seed") { return nil }
        // The failure detector runs without clients.
        if question.isAboutFailureDetection && phrase.hasSuffix(rateUnit) { return nil }

        // `links 20 ms, ideal` becomes `links 20 ms`: the name of the network model is left out.
        let text = phrase.replacing(", ideal", with: "")
        let isAssumedRate = question.isRateAssumed && text.hasSuffix(rateUnit)
        return isAssumedRate ? "\(text) (assumed: --rate)" : text
    }

    private var protocolText: String {
        let rule = baselineScenario.broadcastProtocol.rule
        if baselineScenario.usesMemberlist { return "\(rule.name); change it with --protocol" }
        if let name = baselineScenario.textbookGossipName { return "\(name) (anti-entropy only)" }
        if rule.sendsNothing { return "anti-entropy only" }
        return "\(rule.name) (\(rule.traits.wording.summary))"
    }

    // MARK: Answer

    private var answerFacts: [Fact] {
        let settings = textWithProbeTimeout(of: shownTrial.settings)
        let results = [Fact("", resultsText), Fact("", tallyText(of: shownTrial))]

        let hasAnswer = advice.bestIndex != nil
        guard hasAnswer else {
            var facts = [Fact("NONE", "no settings meet \(goalWords). Nearest: \(settings)")]
            facts += results
            if !baselineScenario.broadcastProtocol.hasFullLossRepair {
                facts.append(
                    Fact("", "Nothing repairs losses here: add --gossip-mode push-pull-digest."))
            }
            return facts
        }

        return [Fact("ANSWER", settings)] + results
    }

    /// The results of the `shownTrial`: `p99 830 ms, 30.10 msgs/op, max 28.8 s`.
    private var resultsText: String {
        let text = quantitiesText(of: shownTrial)
        guard !question.isAboutFailureDetection else { return text }

        // With a goal such as `max <= 5s`, the text already has a `max`, which 95 % of the runs
        // keep. The highest maximum then needs another label.
        let maxLatency = Metric.timeToAllNodes(1)  // The quantile 1 is the maximum.
        let hasGoalOnMax = quantities.contains { $0.metric == maxLatency }
        return text + ", \(hasGoalOnMax ? "at worst" : "max") \(maxLatencyText)"
    }

    /// The max latency over all runs, such as `1.2 s`.
    private var maxLatencyText: String {
        guard let longest = shownTrial.maxLatencyMilliseconds, longest.isFinite else {
            return "unbounded"
        }
        return TimeSpan.milliseconds(Int64(longest)).adaptiveUnitText
    }

    /// Returns words such as `meets the goal in 97 of 100 runs`.
    func tallyText(of trial: Trial) -> String {
        "meets \(goalWords) in \(trial.tally.text)"
    }

    var goalWords: String { search.goals.count == 1 ? "the goal" : "all goals" }

    // MARK: Below the chart

    /// The results with the baseline settings; nil if those are the settings that are shown.
    private var baselineFact: Fact? {
        guard let baseline = advice.baseline, baseline.settings != shownTrial.settings else {
            return nil
        }

        let verdict = baseline.meetsGoals ? "enough" : "not enough"
        let settings = textOfDifferences(in: baseline.settings)
        let results = "\(quantitiesText(of: baseline)); \(tallyText(of: baseline))"
        return Fact("usual", "\(settings): \(verdict), \(results)")
    }

    /// A caution if the failure detector's baseline settings suffice under the given faults.
    private var longerPauseNote: Fact? {
        let isBaselineTheAnswer = advice.keepsCurrent
        let hasFaults = !baselineScenario.faults.isEmpty
        guard question.isAboutFailureDetection, isBaselineTheAnswer, hasFaults else { return nil }
        return Fact(
            "note",
            "a longer pause may still cause false positives: try --fault 'pause n0-n3 at "
                + "10s for 10s'")
    }

    private var commandFact: Fact {
        let trial = shownTrial
        let hardest = trial.scenarios[trial.hardestCondition(for: search.goals[0])]
        let title = question.isAboutFailureDetection ? "one crash" : "repeat"
        return Fact(title, command(repeating: hardest, of: trial))
    }

    /// Returns the command that repeats the runs of a scenario. For failure detection it repeats
    /// only the first run, because a different node crashes in each.
    func command(repeating scenario: Scenario, of trial: Trial) -> String {
        let runOptions =
            question.isAboutFailureDetection ? [] : ["--runs", "\(trial.runCountOfFirstCondition)"]
        let firstRun = search.scenarioForRun(0, of: scenario)
        return firstRun.command(extraOptions: runOptions)
    }

    // MARK: Settings

    /// Returns `settings` under the names that the simulated library has for them:
    /// `gossip_interval 200ms, gossip_nodes 3`.
    func text(of settings: [SearchSpace.SettingChoice]) -> String {
        settings.map { text(ofSetting: $0.name, value: $0.text) }.joined(separator: ", ")
    }

    private func text(ofSetting name: String, value: String) -> String {
        let libraryName = SearchSpace.libraryName(of: name, for: baselineScenario)
        return "\(libraryName)\(Fact.nonBreakingSpace)\(value)"
    }

    private func textOfDifferences(in settings: [SearchSpace.SettingChoice]) -> String {
        textWithProbeTimeout(of: settings.filter { !shownTrial.settings.contains($0) })
    }

    private func textWithProbeTimeout(of settings: [SearchSpace.SettingChoice]) -> String {
        let settingsText = text(of: settings)
        guard let timeout = probeTimeout(impliedBy: settings) else { return settingsText }
        return settingsText + ", " + text(ofSetting: "probe-timeout", value: "\(timeout)")
    }

    /// Returns the time-out that goes with the probe interval among `settings`: half the baseline's
    /// interval implies half its time-out. Returns nil if:
    ///
    /// - the user has fixed the time-out,
    /// - `settings` have no probe interval, or
    /// - `settings` are the `shownTrial`'s and keep the baseline's interval, so that the user need
    ///   not change the time-out.
    ///
    /// The line `usual` lists how its settings differ from the `shownTrial`'s. So there,
    /// even the baseline's interval is followed by its time-out.
    private func probeTimeout(impliedBy settings: [SearchSpace.SettingChoice]) -> TimeSpan? {
        let hasUserGivenTimeout = question.givenValues["probe-timeout"] != nil
        if hasUserGivenTimeout { return nil }

        guard let chosen = settings.first(where: { $0.name == "probe-interval" }),
            let interval = OptionText.timeSpan(chosen.text[...])
        else { return nil }

        let baseline = baselineScenario.membership
        let isAnswerWithUnchangedInterval =
            settings == shownTrial.settings && interval == baseline.probeInterval
        if isAnswerWithUnchangedInterval { return nil }
        return baseline.probeTimeout(following: interval)
    }
}

extension Trial {
    fileprivate var runCountOfFirstCondition: Int { runs[0].count }
}

// MARK: Quantities

/// The measurements of a trial in words: `p99 830 ms, 30.10 msgs/op`. A quantity of a goal has its
/// `GoalResult.decisiveValue`, and the cost otherwise its mean.
///
/// A condition is identified by its index.
extension AdviceReport {
    var quantities: [Quantity] {
        search.goals.quantities.filter { $0 != search.cost } + [search.cost]
    }

    func name(of quantity: Quantity) -> String {
        // For failure detection, the cost is the traffic of an idle node.
        let isIdleTraffic = quantity == search.cost && question.isAboutFailureDetection
        return isIdleTraffic ? "packets/s" : quantity.text
    }

    private func quantitiesText(of trial: Trial) -> String {
        quantities.map { quantityText($0, of: trial) }.joined(separator: ", ")
    }

    /// Returns a text such as `30.10 msgs/op`. A time has its node count if there are several:
    /// `p99 830 ms with 100 nodes`.
    func quantityText(_ quantity: Quantity, of trial: Trial) -> String {
        let name = name(of: quantity)
        guard let value = value(of: quantity, in: trial) else {
            return "\(name): nothing to measure"
        }
        guard value.isFinite else { return "\(name): \(Self.infinityText(of: quantity))" }

        let number = Self.numberText(value, of: quantity)
        guard quantity.metric.isTime else { return "\(number) \(name)" }

        let hasSeveralSizes = Set(question.conditionScenarios.map(\.nodeCount)).count > 1
        let nodeCount = trial.scenarios[hardestCondition(for: quantity, in: trial)].nodeCount
        return "\(name) \(number) ms" + (hasSeveralSizes ? " with \(nodeCount) nodes" : "")
    }

    /// Returns the value that the report shows; nil if there was nothing to measure.
    func value(of quantity: Quantity, in trial: Trial) -> Double? {
        let hasGoal = search.goals.quantities.contains(quantity)
        guard hasGoal else { return trial.cost }
        return trial.results[hardestCondition(for: quantity, in: trial)].decisiveValue(of: quantity)
    }

    /// Returns the condition under which the quantity's goal is hardest to meet; the first
    /// condition if the quantity has no goal.
    private func hardestCondition(for quantity: Quantity, in trial: Trial) -> Int {
        guard let goal = search.goals.first(where: { $0.quantities.contains(quantity) }) else {
            return 0
        }
        return trial.hardestCondition(for: goal)
    }

    /// Returns the words for an infinite result. For a latency, it means that some values never
    /// arrive. Other metrics, such as those of failure detection, have their own words.
    private static func infinityText(of quantity: Quantity) -> String {
        quantity.metric.isAboutValuesOrMessages
            ? "not all arrive" : quantity.metric.text(of: .infinity)
    }

    /// Returns `value` without the quantity's name: `830`, `30.10`, `never`; `-` if it is nil.
    static func numberText(_ value: Double?, of quantity: Quantity) -> String {
        let metric = quantity.metric
        guard let value else { return "-" }
        guard value.isFinite else {
            return metric.isAboutValuesOrMessages ? "not all" : metric.text(of: .infinity)
        }

        let number = metric.tableCellText(value)
        let isPercentage = metric.unit == .share
        return isPercentage ? "\(number) %" : number
    }
}

extension Metric {
    /// True for a latency or a message count; false for a metric of the failure detector, say.
    fileprivate var isAboutValuesOrMessages: Bool { subject == .run }
}
