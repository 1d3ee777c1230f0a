import Checkers
import Engine
import Formats
import Harness
import Text
import Workloads

extension TestPlan {
    /// The run in one line, such as `5 nodes of ./node.py, 100 ms, 10 op/s for 20 s, seed 7`.
    var summary: String {
        // The scenario's other phrases describe the protocol, which the program chooses.
        let program = command.joined(separator: " ")
        let faults =
            scenario.nemesis.families.map(\.rawValue)
            + scenario.faults.map { scenario.network.substitutingGroupNames("\($0)") }
        let limit = scenario.workload.timeLimit.map { " for \($0.spaced)" } ?? ""
        return
            ([nodeNames.count.withNoun("node") + " of \(program)", scenario.network.latencyPhrase]
            + faults
            + ["\(scenario.workload.rate.compactText) op/s\(limit)", "seed \(scenario.seed)"])
            .joined(separator: ", ")
    }
}

extension TestRecord {
    /// Returns the report: the verdict, the costs against the challenge's limits, and the
    /// statistics. `path` is the path of the log.
    func reportText(logPath path: String) -> String {
        ResultText(run: self, verdict: verdict, judgement: judgement, path: path).text
    }
}

/// The report on a run. It holds the verdict, so that the verdict is computed only once.
private struct ResultText {
    let run: TestRecord
    let verdict: Verdict
    let judgement: Judgement
    let path: String

    var text: String {
        var facts = [messagesFact].compactMap(\.self) + outcomeFacts
        facts += [latencyFact, operationsFact, faultsFact, outagesFact].compactMap(
            \.self)
        facts += untestedFaults.map { Fact("untested", $0) }
        facts += notes.map { Fact("note", $0) }

        let lines = { (facts: [Fact]) in facts.flatMap { $0.lines() } }
        let caution = judgement.busyMachineWarning.map { Fact("caution", $0).lines() } ?? []
        // A command or a path stays in one line, so that it can be copied.
        let parts: [[String]] = [
            headline, caution, counterexample, observations, hypothesis, anomalies, otherMistakes,
            challengeLines, lines(facts), commands.map(\.line), lines(settingFacts),
            [Fact("log", path).line],
        ]
        return parts.joined().joined(separator: "\n")
    }

    /// The commands that tell more about a failure.
    private var commands: [Fact] {
        var facts: [Fact] = []
        if let value = run.firstMissingValue {
            let command = "gossip-lab explain \(value) --trace \(path.shellQuoted)"
            facts.append(Fact("explain", "\(command) shows where it got stuck"))
        }
        if let key = firstKey {
            let command = "gossip-lab explain \("\(key)".shellQuoted) --trace \(path.shellQuoted)"
            facts.append(Fact("explain", "\(command) shows that key's history"))
        }
        if judgement.isValid == false && run.isJudged {
            let folder = path.hasSuffix("/log.ndjson") ? String(path.dropLast(11)) : path
            let command = "gossip-lab shrink \(folder.shellQuoted)"
            facts.append(Fact("shrink", "\(command) finds a minimal run that fails like this"))
        }
        return facts
    }

    /// The way in which the test ran.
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

    /// The mistake that the verdict is about; nil if there is none.
    private var mainMistake: Mistake? {
        judgement.cause ?? judgement.mistakes.first(where: isInReason)
    }

    /// The verdict and its reason. If a single line proves the mistake, that line, the advice and
    /// the result follow. An inferred cause is printed later, after the observations.
    private var headline: [String] {
        let first = Fact(judgement.verdictWord, judgement.reason).lines()
        let result = judgement.checkerFinding.map { Fact("result", $0).lines() } ?? []
        guard let mistake = mainMistake else {
            return first + (mainObservation?.evidence ?? []).map { "    \($0)" } + result
        }
        if isInferred(mistake) {
            guard judgement.isValid != true, let result = judgement.checkerFinding else {
                return first
            }
            return Fact(judgement.verdictWord, result).lines()
        }
        let finding = isInReason(mistake) ? [] : Fact("", mistake.sentence).lines()
        return first + finding + details(of: mistake) + result
    }

    /// True if the mistake is a hypothesis that the headline does not need.
    private func isInferred(_ mistake: Mistake) -> Bool {
        mistake.kind.isHypothesis && !(judgement.isValid == true && isInReason(mistake))
    }

    /// The observation that the headline is about; nil if there is none.
    private var mainObservation: Observation? {
        run.observations.first { judgement.reason.contains($0.text) }
    }

    private var observations: [String] {
        // The causes of missed limits say more about the traffic than its summary does.
        let isTrafficExplained = !missedLimits.isEmpty && run.trafficFindings?.outcomes != nil
        return run.observations.filter {
            $0 != mainObservation
                && !(isTrafficExplained && $0.kind == .traffic && $0.evidence.isEmpty)
        }.flatMap {
            Fact("observed", $0.text).lines() + $0.evidence.map { "    \($0)" }
        }
    }

    /// The inferred cause, with its evidence and advice.
    private var hypothesis: [String] {
        guard let mistake = mainMistake, isInferred(mistake) else { return [] }
        guard mistake.kind.isMissedLimit else {
            return Fact("cause", mistake.sentence).lines() + details(of: mistake)
        }

        let advice = mistake.advice.split(separator: "\n").map(String.init)
        return Fact.lines("cause", paragraphs: missedLimits.map(\.sentence))
            + Fact.lines("advice", paragraphs: advice)
    }

    private var missedLimits: [Mistake] { judgement.mistakes.filter(\.kind.isMissedLimit) }

    private func isInReason(_ mistake: Mistake) -> Bool {
        judgement.reason.contains(mistake.finding)
    }

    /// Returns the evidence for a mistake, and its advice.
    private func details(of mistake: Mistake) -> [String] {
        mistake.shownEvidence.map { "    \($0)" }
            + mistake.advice.split(separator: "\n").flatMap { String($0).wrapped() }
    }

    /// The mistakes that do not explain the verdict, the worst first.
    private var otherMistakes: [String] {
        let hasOpenRequests = run.observations.contains { $0.kind == .openRequests }
        return judgement.mistakes.filter {
            $0 != mainMistake && !$0.kind.isMissedLimit && !isInReason($0)
                && !($0.kind == .noReply && hasOpenRequests)
        }.prefix(3)
            .flatMap { Fact("also", $0.sentence).lines() + details(of: $0) }
    }

    /// The first key in the counterexample of the first anomaly; nil if there is none.
    private var firstKey: Substring? {
        verdict.findings.worstForbiddenAnomaly.flatMap { fault in
            ([fault.summary] + fault.evidence.map(\.text)).lazy
                .compactMap { $0.firstMatch(of: /key ([^\s,;:]+)/)?.1 }.first
        }
    }

    /// The counterexample of the first anomaly, and the rule that it breaks.
    private var counterexample: [String] {
        // The observations explain lost values better than the clients' history does.
        if run.observations.contains(where: { $0.kind == .missingValues }) { return [] }
        return judgement.counterexample.map { $0.lines + $0.advice.wrapped() } ?? []
    }

    /// The names and counts of all anomalies.
    private var anomalies: [String] {
        let isDefault = run.plan.options.consistencyModels.map(\.name) == ["strict-serializable"]
        let source = isDefault ? "the default; --consistency-models names others" : nil
        return verdict.findings.anomalyLines(
            in: run.plan.workload, run.plan.options, modelSource: source)
    }

    /// Sentences about mistakes that do not change the verdict.
    private var notes: [String] {
        // A decisive mistake is more informative than these notes.
        if judgement.mistakes.contains(where: \.kind.isDecisive) { return [] }
        // History checkers know only processes, so add the names of their nodes.
        return verdict.findings.notes.map { note in
            note.replacing(/process (\d+)/) { match in
                Int(match.1).map(run.plan.name(ofProcess:)) ?? String(match.0)
            }
        }
    }

    private var nodesFact: Fact {
        let names = run.plan.nodeNames
        let more = names.count > 5 ? " …" : ""
        return Fact("nodes", "\(names.count): \(names.prefix(5).joined(separator: " "))\(more)")
    }

    private var challengeLines: [String] {
        guard run.isJudged else { return [] }
        return judgement.challengeResults.flatMap { Fact($0).lines() }
            + run.plan.linesOnUntestedPartitions(after: judgement.decisiveResults)
    }

    private var messagesFact: Fact? {
        let traffic = run.measurements.traffic
        guard traffic.serverSendCount + run.forwardCount > 0 else { return nil }
        let ratios = [
            traffic.messagesPerOperation.map { "\($0.fixed(2)) msgs/op" },
            traffic.broadcastCount > 0
                ? traffic.messagesPerBroadcast.map { "\($0.fixed(2)) per value" } : nil,
            "\(traffic.serverSendCount) between nodes",
            run.forwardCount > 0 ? "\(run.forwardCount) forwarded for clients" : nil,
        ]
        return Fact("messages", ratios.compactMap(\.self).joined(separator: ", "))
    }

    /// The messages per operation by outcome, and the parts of those that were not useful.
    private var outcomeFacts: [Fact] {
        guard let findings = run.trafficFindings else { return [] }
        let traffic = run.measurements.traffic
        guard let outcomes = findings.outcomes else {
            let text =
                "unknown: the values could not be found in the messages. If they are plain "
                + "numbers, name their fields with --value-keys"
            return [Fact(Fact.outcomesName, text)]
        }

        let details = findings.details.compactMap { label, count in
            traffic.perOperation(count).map { "\($0.fixedOrBound(2)) \(label)".nonBreaking }
        }
        let areInCause = missedLimits.contains { $0.kind == .tooCostly }
        let facts = [
            Fact(outcomes, messagesPerOperation: traffic.messagesPerOperation),
            details.isEmpty || areInCause ? nil : Fact("of these", details.joined(separator: ", ")),
        ]
        return facts.compactMap(\.self)
    }

    private var latencyFact: Fact? {
        let latencies = verdict.findings.stableLatencies
        if latencies.isEmpty { return nil }
        return Fact("stable", Quantiles(sorted: latencies).text { "\($0)" } ?? "nothing")
    }

    private var operationsFact: Fact {
        let texts = verdict.countsByType.map { type, counts in
            let parts = [
                (counts.ok, "ok"), (counts.failed, "failed"), (counts.indeterminate, "unknown"),
            ]
            return "\(type): "
                + parts.filter { $0.0 > 0 }.map { "\($0.0) \($0.1)" }.joined(separator: ", ")
        }
        return Fact("operations", texts.isEmpty ? "none" : texts.joined(separator: "; "))
    }

    private var faultsFact: Fact? {
        let traffic = run.measurements.traffic
        let counts = [
            (traffic.cutCount, "cut"), (traffic.lostCount, "lost"),
            (traffic.downCount, "at nodes that were down"),
        ].filter { $0.0 > 0 }
        guard !counts.isEmpty else { return nil }
        return Fact(
            "faults", counts.map { "\($0.0.withNoun("message")) \($0.1)" }.joined(separator: ", "))
    }

    /// Sentences about faults that were requested or required, but never took effect.
    private var untestedFaults: [String] {
        guard run.isJudged else { return [] }
        let (traffic, families) = (run.measurements.traffic, run.plan.scenario.nemesis.families)
        if run.lacksPartitions && families.isEmpty {
            return [
                "partitions, which challenge \(run.plan.challengeName ?? "") also requires: "
                    + "--must-pass makes a second run, with --nemesis partition"
            ]
        }
        return families.compactMap { family in
            if family == .partition, judgement.reasonsNotJudged.contains(.noPartitions) {
                return unsuitablePartitions
            }
            let fact: String? =
                switch family {
                case .partition: run.hasCutLinks ? nil : "no link was ever cut"
                case .kill: run.outageCounts[.killed] == nil ? "no node was ever killed" : nil
                case .pause: run.outageCounts[.paused] == nil ? "no node was ever paused" : nil
                case .loss: traffic.lostCount == 0 ? "no message was ever lost" : nil
                case .duplicate: traffic.duplicateCount == 0 ? "no message came twice" : nil
                case .clog: nil
                }
            return fact.map { "--nemesis \(family.rawValue): \($0) in this run" }
        }
    }

    /// The reason why this run's partitions do not count for its challenge, and the next step.
    private var unsuitablePartitions: String {
        let reason =
            run.hasCutLinks
            ? "each partition was short, or left a path between all nodes" : "no link was ever cut"
        return "--nemesis partition: with this seed, \(reason). Leave out --seed, or add "
            + "--must-pass, which makes a second run with a long partition"
    }

    /// The counts of kills and pauses; nil if there were none.
    private var outagesFact: Fact? {
        let texts = [(NodeChange.killed, "killed"), (.paused, "paused")].flatMap { change, verb in
            let counts = (run.outageCounts[change] ?? [:]).sorted { $0.key < $1.key }
            if counts.count > 3 {
                let sum = counts.reduce(0) { $0 + $1.value }
                return ["\(counts.count) nodes were \(verb) \(sum) times in all"]
            }
            return counts.map { "\(run.plan.nodeNames[$0.index]) was \(verb) \($1.times)" }
        }
        return texts.isEmpty ? nil : Fact("outages", texts.joined(separator: ", "))
    }
}

extension Findings {
    /// Returns the lines after the counterexample: the anomalies by name, and the consistency
    /// models. `source` says where the models came from, such as `the default`; nil for the command
    /// line.
    func anomalyLines(
        in workload: any MaelstromWorkload, _ options: WorkloadOptions, modelSource source: String?
    )
        -> [String]
    {
        // Anomalies that Maelstrom does not name have the workload's name as their type.
        let named = anomalies.filter { $0.type != workload.name }
        var facts = [("found", true), ("allowed", false)].map { title, isForbidden in
            let texts = named.filter { $0.isForbidden == isForbidden }.map {
                "\($0.type) (\($0.count))"
            }
            return Fact(title, texts.joined(separator: ", "))
        }
        if workload.supportedOptions.contains(.consistencyModels) {
            let models = options.consistencyModels.map(\.name).joined(separator: ", ")
            let order = options.keyOrder == .ofTransactions ? "" : ", \(options.keyOrder) keys"
            facts.append(Fact("judged by", models + (source.map { " (\($0))" } ?? "") + order))
        }
        return facts.filter { !$0.text.isEmpty }.flatMap { $0.lines() }
    }
}
