import Engine
import Formats
import Maelstrom
import Search
import Text

extension SeriesReport {
    /// Creates the report on new runs of `scenario` with `seedCount` consecutive seeds, starting
    /// with its own.
    ///
    /// `shouldContinue` is called as by `RunPool`. If it returns false, the report covers only the
    /// runs before the first unfinished one.
    init(
        running scenario: Scenario, seedCount: Int,
        while shouldContinue: @escaping @Sendable (_ progress: () -> RunPool.Progress) -> Bool
    ) {
        let runs = (0..<UInt64(seedCount)).map { scenario.seeded(scenario.seed + $0) }
        self.init(
            scenario: scenario, requestedCount: seedCount,
            outcomes: RunPool(scenarios: runs).outcomes(while: shouldContinue))
    }

    var evidence: [ChallengeEvidence] { outcomes.map { ChallengeEvidence($0, of: scenario) } }

    /// The report as text: one metric per line, the verdict first.
    var text: String { text(for: RunRequest(scenario)) }

    /// Returns the text for the runs that `request` asks for.
    func text(for request: RunRequest, membership: MembershipSeries? = nil) -> String {
        let challenge = request.challenge
        let preset = request.preset
        let challenges = BroadcastChallenge.judging(scenario, chosen: challenge)
        let results = outcomes.isEmpty ? [] : challenges.map { Fact($0.result(of: evidence)) }
        let runs = ["--runs", "\(requestedCount)"]
        let cautions = Fact.cautionLines(on: [(scenario, outcomes)]) {
            request.command(for: $0, beside: runs)
        }
        let test = Fact(completing: challenge?.result(of: evidence), of: scenario, preset: preset)

        let lines = { (facts: [Fact]) in facts.flatMap { $0.lines() } }
        let parts: [[String]] = [
            lines(verdict + results), cautions,
            Fact(forcedHealingIn: outcomes)?.lines() ?? [],
            commandsForFailure(of: request).map(\.line), test.map { [$0.line] } ?? [],
            membership.map { $0.lines + [""] } ?? [], lines(figures), [""], tableLines, [""],
            lines(details(of: request)),
            [Fact("repeat", request.command(for: scenario, beside: runs)).line],
        ]
        return parts.joined().joined(separator: "\n")
    }

    /// The means of the main figures, under the labels that a single run has.
    private var figures: [Fact] {
        guard scenario.hasClients else { return [] }
        let mean = { (metric: Metric) in outcomes.mean(of: metric).mean.map(metric.cell) }
        func quantiles(_ metric: (Double) -> Metric) -> String? {
            let texts = Quantiles<Int>.shares.compactMap { share in
                mean(metric(share)).map { "\(share.percentileLabel) \($0)" }
            }
            return texts.isEmpty ? nil : texts.joined(separator: "  ") + " ms"
        }

        let costs = [
            scenario.endsAtConvergence ? nil : mean(.messagesPerOperation).map { "\($0) msgs/op" },
            mean(.messagesPerBroadcast).map { "\($0) per broadcast" },
        ].compactMap(\.self)
        let stable = hasOnlyFinalReads ? RunReport.unmeasuredStableText : quantiles(Metric.stable)
        let meaning = "until all nodes have a value: the latency in the table".unbroken
        return [
            costs.isEmpty ? nil : Fact("messages", costs.joined(separator: ", ")),
            hasReads ? stable.map { Fact("stable", $0) } : nil,
            quantiles(Metric.latency).map { Fact("propagation", "\($0) \(meaning)") },
        ].compactMap(\.self)
    }

    /// False if clients only send single values.
    private var hasReads: Bool {
        scenario.workload.valueInterval == nil && !scenario.endsAtConvergence
    }

    private var hasOnlyFinalReads: Bool {
        !outcomes.isEmpty && outcomes.allSatisfy(\.hasOnlyFinalReads)
    }

    private var tableLines: [String] {
        let unmeasured =
            hasReads && !hasOnlyFinalReads ? [] : Quantiles<Int>.shares.map(Metric.stable)
        var metrics = Metric.columns.filter { !unmeasured.contains($0) }
        metrics += [.deliveryMean, .delivery(0.95), .duplicatesPerNode]
        if hasRounds { metrics.append(.rounds) }
        if hasRounds || outcomes.mean(of: .reachedShare).mean ?? 1 < 1 {
            metrics += [.reachedShare]
        }
        if !scenario.hasClients {
            metrics = [.messages, .messagesPerSecond, .bytes] + (hasRounds ? [.rounds] : [])
        }
        let rows: [String] = (metrics + outcomes.protocolMetrics).map { metric in
            let estimate = outcomes.mean(of: metric)
            guard metric.unit == .real else {
                return Self.row(metric.shortHeading, estimate, times: metric.scale)
            }
            let numbers = [
                estimate.mean, estimate.interval?.lowerBound, estimate.interval?.upperBound,
            ]
            return Self.row(metric.name, numbers.map { $0.map(metric.cell) ?? "-" })
        }
        return [Self.row("", ["mean", "95 % from", "to"])] + rows
            + [Self.row("valid runs, %", validShare, times: 100)]
    }

    private func details(of request: RunRequest) -> [Fact] {
        let hasGroups = scenario.network.latencyMap?.groups.count ?? 0 > 1
        return [
            Fact("by kind", kindsOf: outcomes), Fact(downNodesOf: outcomes),
            hasGroups ? Fact("groups", "a run without --runs has statistics per group") : nil,
            Fact("scenario", scenario.summaryWithoutSeed), scenario.commandsFact,
            request.defaultsFact, Fact("seeds", seedsText),
        ].compactMap(\.self)
    }

    /// Returns the commands for the first run that has failed; none if there is no such run.
    private func commandsForFailure(of request: RunRequest) -> [Fact] {
        guard let seed = outcomes.first(where: \.hasFailed)?.seed else { return [] }
        let run = scenario.seeded(seed)
        return [
            Fact("look at one", request.command(for: run)),
            Fact(explaining: run, preset: request.preset),
        ].compactMap(\.self)
    }

    private var hasRounds: Bool { scenario.broadcastProtocol.roundInterval != nil }

    private var seedsText: String {
        guard let last = outcomes.last?.seed else { return "no run finished" }
        return outcomes.count == 1
            ? "\(last)" : "\(outcomes.count), from \(scenario.seed) to \(last)"
    }

    private var verdict: [Fact] {
        var facts: [Fact] = []
        if !invalidSeeds.isEmpty {
            let seeds = invalidSeeds.listed(atMost: 5)
            facts = [
                Fact("INVALID", "\(invalidSeeds.count) of \(outcomes.count) runs: seeds \(seeds)")
            ]
        }
        if isPartial {
            facts.append(
                Fact("PARTIAL", "ended after \(outcomes.count) of \(requestedCount) runs"))
        }
        if let earlyEnds = Fact(earlyEndsIn: [(scenario, outcomes)]) { facts.append(earlyEnds) }
        return facts.isEmpty ? [Fact("valid", "every run")] : facts
    }

    /// Returns a line of a table with a title and several metrics.
    static func row(_ title: String, _ cells: [String]) -> String {
        title.padded(to: 26) + cells.map { " " + $0.rightAligned(to: 11) }.joined()
    }

    private static func row(
        _ title: String, _ estimate: MeanEstimate, times factor: Double = 1
    ) -> String {
        // No built-in metric can be negative.
        let low = estimate.interval.map { max(0, $0.lowerBound) }
        let numbers = [estimate.mean, low, estimate.interval?.upperBound]
        return row(title, numbers.map { $0.map { ($0 * factor).fixed(2) } ?? "-" })
    }

    /// The report as a JSON object; the mean and the interval of an unmeasured metric are null.
    var json: JSONValue {
        var metrics = Metric.columns + [.reachedShare] + (hasRounds ? [.rounds] : [])
        if outcomes.mean(of: .down).mean ?? 0 > 0 { metrics.append(.down) }
        let means = (metrics + Metric.deliveryColumns).map { ($0.key, outcomes.mean(of: $0).json) }
        let own = outcomes.protocolMetrics.filter { $0.unit == .real }.map {
            ($0.name, outcomes.mean(of: $0).json)
        }
        let earlySeeds = outcomes.filter(\.endsEarly).map { JSONValue($0.seed) }
        let endsEarly = !earlySeeds.isEmpty
        let results: JSONObject = [
            "scenario": scenario.json,
            "seeds": ["first": JSONValue(scenario.seed), "count": JSONValue(outcomes.count)],
            "digests": .array(outcomes.map { .string($0.digest.digestText) }),
            "means": JSONValue(members: means + [("valid-share", validShare.json)] + own),
            "invalid-seeds": .array(invalidSeeds.map { JSONValue($0) }),
            "valid?": (isPartial || endsEarly) && isValid ? "unknown" : .bool(isValid),
        ]
        return .report(by: Origin.current.members, results, isPartial: isPartial)
            .with("ended-early-seeds", endsEarly ? .array(earlySeeds) : .none)
    }
}

extension MeanEstimate {
    /// The mean, the ends of its interval, and the size of the sample; null for missing values.
    var json: JSONValue {
        [
            "mean": JSONValue(mean), "low": JSONValue(interval?.lowerBound),
            // The interval of a median is unbounded if some values never arrive.
            "high": JSONValue(interval?.upperBound),
            "count": JSONValue(count),
        ]
    }
}
