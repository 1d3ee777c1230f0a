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
        let challenges = BroadcastChallenge.applicable(scenario, chosen: challenge)
        let results = outcomes.isEmpty ? [] : challenges.map { Fact($0.result(of: evidence)) }
        let runs = ["--runs", "\(requestedCount)"]
        let cautions = Fact.cautionLines(on: [(scenario, outcomes)]) {
            request.command(for: $0, extraOptions: runs)
        }
        let test = Fact(
            testCommandCompleting: challenge?.result(of: evidence), of: scenario, preset: preset)

        let lines = { (facts: [Fact]) in facts.flatMap { $0.lines() } }
        let parts: [[String]] = [
            lines(verdict + results), cautions,
            Fact(forcedHealingIn: outcomes)?.lines() ?? [],
            commandsForFailure(of: request).map(\.line), test.map { [$0.line] } ?? [],
            membership.map { $0.lines + [""] } ?? [], lines(statisticsFacts), [""], tableLines,
            [""],
            lines(details(of: request)),
            [Fact("repeat", request.command(for: scenario, extraOptions: runs)).line],
        ]
        return parts.joined().joined(separator: "\n")
    }

    /// The rows of the table.
    private var tableMetrics: [Metric] {
        let rounds: [Metric] = hasRounds ? [.rounds] : []
        guard scenario.hasClients else { return [.messages, .messagesPerSecond, .bytes] + rounds }

        var omitted =
            hasReads && !hasOnlyFinalReads ? [] : Quantiles<Int>.shares.map(Metric.stableLatency)
        // All quantiles of a single value are equal.
        if hasOneValue { omitted += Quantiles<Int>.shares.dropLast().map(Metric.latency) }
        var metrics = Metric.basicColumns.filter { !omitted.contains($0) }
        metrics += [.meanDeliveryLatency, .deliveryLatency(0.95), .duplicatesPerNode]
        metrics += rounds
        if hasRounds || outcomes.mean(of: .reachedShare).mean ?? 1 < 1 {
            metrics.append(.reachedShare)
        }
        return metrics + coverageMetrics
    }

    /// The metrics of coverage; none unless gossip runs in rounds, or a single value spreads.
    private var coverageMetrics: [Metric] {
        guard hasRounds || hasOneValue else { return [] }
        return Metric.allCoverageMetrics.filter { !values(of: $0).isEmpty }
    }

    private var tableLines: [String] {
        let rows = (tableMetrics + outcomes.protocolMetrics).map(row(of:))
        return [Self.row("", ["mean", "95 % from", "to"])] + rows
            + [Self.row("valid runs, %", validShare, times: 100)]
    }

    /// Returns the row with the mean of `metric`. It counts the runs if only some have a number.
    private func row(of metric: Metric) -> String {
        let values = values(of: metric)
        if case let count = values.count(where: \.isInfinite), count > 0 {
            let cells = [metric.infinityText, "-", "-"]
            return Self.row(metric.shortHeading, cells) + "  in \(count.groupedWithNoun("run"))"
        }

        let estimate = MeanEstimate(of: values)
        let isOfSome = !values.isEmpty && values.count < outcomes.count
        let remark = isOfSome ? "  of \(values.count.groupedWithNoun("run"))" : ""
        guard metric.unit == .real else {
            return Self.row(metric.shortHeading, estimate, times: metric.displayFactor) + remark
        }
        let numbers = [estimate.mean, estimate.interval?.lowerBound, estimate.interval?.upperBound]
        return Self.row(metric.name, numbers.map { $0.map(metric.tableCellText) ?? "-" }) + remark
    }

    private func details(of request: RunRequest) -> [Fact] {
        let hasGroups = scenario.network.latencyMap?.groups.count ?? 0 > 1
        return [
            Fact(Fact.outcomesName, outcomesOf: outcomes, in: scenario),
            Fact("by kind", kindsOf: outcomes, in: scenario), Fact(downNodesOf: outcomes),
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

    var hasRounds: Bool { scenario.broadcastProtocol.intervalIfOnlyRounds != nil }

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
        var metrics = Metric.basicColumns + [.reachedShare] + (hasRounds ? [.rounds] : [])
        if outcomes.mean(of: .down).mean ?? 0 > 0 { metrics.append(.down) }
        let means = (metrics + Metric.deliveryColumns).map {
            ($0.exportKey, outcomes.mean(of: $0).json)
        }
        let own = outcomes.protocolMetrics.filter { $0.unit == .real }.map {
            ($0.name, outcomes.mean(of: $0).json)
        }
        let coverage = coverageMetrics.map { ($0.exportKey, coverageJSON(of: $0)) }
        let earlySeeds = outcomes.filter(\.endsEarly).map { JSONValue($0.seed) }
        let endsEarly = !earlySeeds.isEmpty
        let results: JSONObject = [
            "scenario": scenario.json,
            "seeds": ["first": JSONValue(scenario.seed), "count": JSONValue(outcomes.count)],
            "digests": .array(outcomes.map { .string($0.digest.digestText) }),
            "means": JSONValue(
                members: means + [("valid-share", validShare.json)] + own + coverage),
            "invalid-seeds": .array(invalidSeeds.map { JSONValue($0) }),
            "valid?": (isPartial || endsEarly) && isValid ? "unknown" : .bool(isValid),
        ]
        return .report(by: Provenance.current.jsonMembers, results, isPartial: isPartial)
            .appendingMember("ended-early-seeds", endsEarly ? .array(earlySeeds) : .none)
    }

    /// Returns the mean of `metric`, which is null if it is "never" in any run.
    private func coverageJSON(of metric: Metric) -> JSONValue {
        let values = values(of: metric)
        let neverCount = values.count(where: \.isInfinite)
        let estimate = neverCount > 0 ? MeanEstimate(of: []) : MeanEstimate(of: values)
        return estimate.json.appendingMember("never-count", JSONValue(neverCount))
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
