import Checkers
import Engine
import Formats
import Harness
import Text
import Workloads

/// The text report on a run of real nodes, which `gossip-lab test` prints at the end.
extension TestRecord {
    /// `hasChallengeVerdicts` is false if the report follows a `ChallengeAnswer`.
    func reportText(logPath path: String, hasChallengeVerdicts: Bool = true) -> String {
        ResultText(
            run: self, verdict: verdict, judgement: judgement, path: path,
            hasChallengeVerdicts: hasChallengeVerdicts
        ).text
    }
}

/// The report on a run. It holds the verdict, so that the verdict is computed only once.
///
///     VALID        no acknowledged value was lost, but too slow and too costly for 3d
///     cause        The nodes are too slow: the slowest value took 8 hops of 100 ms.
///     …
///     seed         7
///
/// The text after `VALID` or `INVALID` is the *reason*. `verdict` has the findings of the checker,
/// which sees only the clients' operations. `judgement` puts them into words, and adds the nodes'
/// mistakes.
///
/// The report gives facts before guesses. A mistake that was seen directly, such as a malformed
/// reply, may stand at the top. A *hypothesis*, a mistake that a rule has inferred, is usually
/// *postponed*:
///
///     INVALID      the checker's finding, such as lost values
///     observed     what was seen in the run, such as requests without a reply
///     cause        the hypothesis, such as a node that never retries
private struct ResultText {
    private static let maxOtherMistakes = 3
    private static let maxListedNodes = 5

    let run: TestRecord
    let verdict: Verdict
    let judgement: Judgement
    /// The path of the log, or of the run's folder.
    let path: String
    let hasChallengeVerdicts: Bool

    var text: String {
        let statistics = TestRunFacts(run: run, verdict: verdict, judgement: judgement).all
        let sections: [[String]] = [
            headline,
            caution,
            counterexample,
            observations,
            postponedCause,
            anomalies,
            otherMistakes,
            Fact.lines("advice", paragraphs: run.adviceOnUnjudgedLimits),
            challengeLines,
            wrapped(statistics + notes),
            // A command or a path stays in one line, so that it can be copied.
            commands.map(\.line),
            wrapped(settingFacts),
            [Fact("log", path).line],
        ]
        return sections.joined().joined(separator: "\n")
    }

    private func wrapped(_ facts: [Fact]) -> [String] { facts.flatMap { $0.lines() } }

    private func indented(_ evidence: [String]) -> [String] { evidence.map { "    \($0)" } }

    // MARK: The verdict

    /// False if the run is invalid, or has no verdict.
    private var isValid: Bool { judgement.isValid ?? false }

    /// The mistake that the verdict is about: the judgement's cause, or else the first mistake that
    /// the reason states; nil if there is neither.
    private var mainMistake: Mistake? {
        judgement.cause ?? judgement.mistakes.first(where: isInReason)
    }

    private var mainObservation: Observation? {
        run.observations.first { judgement.reason.contains($0.text) }
    }

    private func isInReason(_ mistake: Mistake) -> Bool {
        judgement.reason.contains(mistake.finding)
    }

    /// Returns true if the mistake is a hypothesis that is printed after the observations. It stays
    /// in the headline only if the run is valid and the verdict's reason states it.
    private func isPostponed(_ mistake: Mistake) -> Bool {
        guard mistake.kind.isHypothesis else { return false }
        let staysInHeadline = isValid && isInReason(mistake)
        return !staysInHeadline
    }

    /// The first lines of the report: the verdict, and the evidence for its reason.
    private var headline: [String] {
        guard let mistake = mainMistake else {
            let evidence = indented(mainObservation?.evidence ?? [])
            return verdictLines + evidence + checkerResultLines
        }
        if isPostponed(mistake) { return verdictLinesBeforeHypothesis }

        var lines = verdictLines
        if !isInReason(mistake) { lines += Fact("", mistake.sentence).lines() }
        lines += details(of: mistake)
        lines += checkerResultLines
        return lines
    }

    /// The verdict with its reason, such as `INVALID      2 of 3 values were lost: 70 90`.
    private var verdictLines: [String] { Fact(judgement.verdictWord, judgement.reason).lines() }

    /// The checker's finding, such as `result       2 of 3 values were lost: 70 90`. It is empty
    /// unless the reason states a mistake in place of that finding.
    private var checkerResultLines: [String] {
        judgement.checkerFinding.map { Fact("result", $0).lines() } ?? []
    }

    /// The whole headline if the main mistake is postponed.
    ///
    /// The reason of an invalid run may state the hypothesis, which is to come later. So the
    /// checker's finding, if there is one, is printed in place of the reason.
    private var verdictLinesBeforeHypothesis: [String] {
        guard !isValid, let finding = judgement.checkerFinding else { return verdictLines }
        return Fact(judgement.verdictWord, finding).lines()
    }

    private var caution: [String] {
        judgement.busyMachineWarning.map { Fact("caution", $0).lines() } ?? []
    }

    // MARK: Evidence and causes

    /// The counterexample of the worst anomaly, and the rule that it breaks.
    private var counterexample: [String] {
        // The observations explain lost values better than the clients' history does.
        if run.observations.contains(where: { $0.kind == .missingValues }) { return [] }

        guard let counterexample = judgement.counterexample else { return [] }
        return counterexample.lines + counterexample.advice.wrapped()
    }

    /// The observations that the headline does not show, each with its evidence.
    private var observations: [String] {
        // An observation on the traffic without evidence is only a summary. It is left out if the
        // causes of missed limits say more, which they do once each message has an outcome.
        let areMessagesClassified = run.trafficFindings?.outcomes != nil
        let isTrafficExplained = !missedLimits.isEmpty && areMessagesClassified

        var lines: [String] = []
        for observation in run.observations where observation != mainObservation {
            let isTrafficSummary = observation.kind == .traffic && observation.evidence.isEmpty
            if isTrafficSummary && isTrafficExplained { continue }
            lines += Fact("observed", observation.text).lines()
            lines += indented(observation.evidence)
        }
        return lines
    }

    /// The main mistake with its evidence and advice, if the headline has left it out.
    private var postponedCause: [String] {
        guard let mistake = mainMistake, isPostponed(mistake) else { return [] }
        guard mistake.kind.isMissedLimit else {
            return Fact("cause", mistake.sentence).lines() + details(of: mistake)
        }

        // All missed limits are listed together, after the habits that have led to them, and above
        // the advice of the main one.
        let causes = judgement.mistakes.filter(\.kind.isHabit) + missedLimits
        let advice = mistake.advice.split(separator: "\n").map(String.init)
        return Fact.lines("cause", paragraphs: causes.map(\.sentence))
            + Fact.lines("advice", paragraphs: advice)
    }

    private var missedLimits: [Mistake] { judgement.mistakes.filter(\.kind.isMissedLimit) }

    private func details(of mistake: Mistake) -> [String] {
        let advice = mistake.advice.split(separator: "\n").flatMap { String($0).wrapped() }
        return indented(mistake.shownEvidence) + advice
    }

    private var anomalies: [String] {
        let isDefault = run.plan.options.consistencyModels.map(\.name) == ["strict-serializable"]
        let modelSource = isDefault ? "the default; --consistency-models names others" : nil
        return verdict.findings.anomalyLines(
            in: run.plan.workload, run.plan.options, modelSource: modelSource)
    }

    /// The mistakes that do not explain the verdict, the worst first. Missed limits and their
    /// habits are left to `postponedCause`, and missing replies to an observation on open requests.
    private var otherMistakes: [String] {
        let hasOpenRequests = run.observations.contains { $0.kind == .openRequests }
        let others = judgement.mistakes.filter { mistake in
            let explainsVerdict = mistake == mainMistake || isInReason(mistake)
            let repeatsObservation = mistake.kind == .noReply && hasOpenRequests
            let isAboutLimits =
                mistake.kind.isMissedLimit || (mistake.kind.isHabit && !missedLimits.isEmpty)
            return !explainsVerdict && !repeatsObservation && !isAboutLimits
        }
        return others.prefix(Self.maxOtherMistakes).flatMap { mistake in
            Fact("also", mistake.sentence).lines() + details(of: mistake)
        }
    }

    private var challengeLines: [String] {
        guard run.isJudged else { return [] }

        let results = hasChallengeVerdicts ? judgement.challengeResults : []
        return results.flatMap { Fact($0).lines() }
            + run.plan.linesOnUntestedPartitions(after: judgement.decisiveResults)
    }

    /// The checker's notes on mistakes that do not change the verdict.
    private var notes: [Fact] {
        // A decisive mistake, which explains a wrong result, is more informative than these notes.
        if judgement.mistakes.contains(where: \.kind.isDecisive) { return [] }
        return verdict.findings.notes.map { Fact("note", namingNodes(in: $0)) }
    }

    /// Returns `note` with each phrase such as `process 7` extended to `process 7 at n2`, because
    /// the checker knows a client only by its process number, and not the node that it calls.
    private func namingNodes(in note: String) -> String {
        note.replacing(/process (\d+)/) { match in
            let (phrase, digits) = match.output
            guard let process = Int(digits) else { return String(phrase) }
            return run.plan.name(ofProcess: process)
        }
    }

    // MARK: Next steps and settings

    /// The commands that tell more about a failure.
    private var commands: [Fact] {
        var facts: [Fact] = []
        if let value = run.firstMissingValue {
            let command = Launcher.lab.command(["explain", "\(value)", "--trace", path])
            facts.append(Fact("explain", "\(command) shows where it got stuck"))
        }
        if let key = anomalousKey {
            let command = Launcher.lab.command(["explain", key, "--trace", path])
            facts.append(Fact("explain", "\(command) shows that key's history"))
        }
        if let isValid = judgement.isValid, !isValid, run.isJudged {
            let command = Launcher.lab.command(["shrink", folder.asPathArgument])
            facts.append(Fact("shrink", "\(command) finds a minimal run that fails like this"))
        }
        return facts
    }

    /// The path without the name of the log: `store/latest` for `store/latest/log.ndjson`.
    private var folder: String {
        let logSuffix = "/log.ndjson"
        return path.hasSuffix(logSuffix) ? String(path.dropLast(logSuffix.count)) : path
    }

    /// The first key that the worst anomaly mentions, which is `7` in `key 7: …`; nil if there is
    /// none.
    private var anomalousKey: String? {
        guard let anomaly = verdict.findings.worstForbiddenAnomaly else { return nil }

        for sentence in [anomaly.summary] + anomaly.evidence.map(\.text) {
            guard let match = sentence.firstMatch(of: /key (?<key>[^\s,;:]+)/) else { continue }
            return String(match.key)
        }
        return nil
    }

    private var settingFacts: [Fact] {
        var facts: [Fact] = []
        if run.skippedTime > .zero {
            let time = "\(run.skippedTime.inSeconds.fixed(1)) s"
            facts.append(Fact("idle time", "\(time) were skipped while all nodes slept"))
        }
        if let obstacle = run.virtualTimeObstacle {
            facts.append(Fact("real time", "because \(obstacle)"))
        }
        if run.plan.isStressed { facts.append(.stress) }
        return facts + [nodesFact, Fact("seed", "\(run.plan.scenario.seed)")]
    }

    /// For example, `nodes        25: n0 n1 n2 n3 n4 …`.
    private var nodesFact: Fact {
        let names = run.plan.nodeNames
        let listed = names.prefix(Self.maxListedNodes).joined(separator: " ")
        let ellipsis = names.count > Self.maxListedNodes ? " …" : ""
        return Fact("nodes", "\(names.count): \(listed)\(ellipsis)")
    }
}
