import Engine
import Formats
import Text

/// The text that `gossip-lab run --runs` prints.
///
/// Between the verdict and the description of the runs, a table shows the mean of each metric, with
/// its 95 % confidence interval:
///
///                                       mean   95 % from          to
///     msgs/op                           5.88        5.81        5.95
extension SeriesReport {
    var text: String { text(for: RunRequest(scenario)) }

    /// `membership` has the results of the failure detector, if there is one.
    func text(
        for request: RunRequest, membership: MembershipSeries? = nil, answer: ChallengeAnswer? = nil
    ) -> String {
        func seriesCommand(for variant: Scenario) -> String {
            request.command(for: variant, extraOptions: ["--runs", "\(requestedCount)"])
        }

        // The verdict, and the cautions about it.
        var lines =
            answer?.openingLines(with: verdictFacts, for: request)
            ?? (verdictFacts + challengeFacts(request.challenge)).wrappedLines
        lines += Fact.cautionLines(on: [(scenario, outcomes)])
        if let caution = Fact(forcedHealingIn: outcomes) { lines += caution.lines() }

        // The commands to try next. Each stays in one line, so that it can be copied.
        lines += commandsForFailure(of: request).map(\.line)

        // The measurements.
        if let membership { lines += membership.lines + [""] }
        lines += statisticsFacts.wrappedLines + [""]
        lines += tableLines + [""]

        lines += detailFacts(for: request).wrappedLines
        lines.append(Fact("repeat", seriesCommand(for: scenario)).line)
        return lines.joined(separator: "\n")
    }

    // MARK: Verdict

    /// A line for each way in which the series falls short, such as `INVALID  2 of 20 runs: seeds
    /// 43 51`; or else `valid`.
    private var verdictFacts: [Fact] {
        var facts: [Fact] = []
        if !invalidSeeds.isEmpty {
            let seeds = invalidSeeds.listed(atMost: 5)
            facts.append(
                Fact("INVALID", "\(invalidSeeds.count) of \(outcomes.count) runs: seeds \(seeds)"))
        }
        if isPartial {
            facts.append(
                Fact("PARTIAL", "ended after \(outcomes.count) of \(requestedCount) runs"))
        }
        if let earlyEnds = Fact(earlyEndsIn: [(scenario, outcomes)]) { facts.append(earlyEnds) }

        return facts.isEmpty ? [Fact("valid", "every run")] : facts
    }

    private func challengeFacts(_ chosen: BroadcastChallenge?) -> [Fact] {
        guard !outcomes.isEmpty else { return [] }
        return BroadcastChallenge.applicable(scenario, chosen: chosen).map {
            Fact($0.result(of: evidence))
        }
    }

    private func commandsForFailure(of request: RunRequest) -> [Fact] {
        guard let seed = outcomes.first(where: \.hasFailed)?.seed else { return [] }
        let run = scenario.seeded(seed)

        var facts = [Fact("look at one", request.command(for: run))]
        if let explain = Fact(explaining: run, preset: request.preset) { facts.append(explain) }
        return facts
    }

    // MARK: Table

    private var tableLines: [String] {
        var lines = [Self.row("", ["mean", "95 % from", "to"])]
        lines += (tableMetrics + outcomes.protocolMetrics).map(metricRow)
        lines.append(Self.estimateRow("valid runs, %", validShare, times: 100))
        return lines
    }

    private var tableMetrics: [Metric] {
        let rounds: [Metric] = hasRounds ? [.rounds] : []
        guard scenario.hasClients else { return [.messages, .messagesPerSecond, .bytes] + rounds }

        let quantiles = Quantiles<Int>.shares
        var omitted: [Metric] = []
        // The stable latencies need some reads before the final ones.
        if !hasReads || hasOnlyFinalReads { omitted += quantiles.map(Metric.stableLatency) }
        // All quantiles of a single value are equal, so only the maximum stays.
        if hasOneValue { omitted += quantiles.dropLast().map(Metric.latency) }

        var metrics = Metric.basicColumns.filter { !omitted.contains($0) }
        metrics += [.meanDeliveryLatency, .deliveryLatency(0.95), .duplicatesPerNode]
        metrics += rounds

        let meanReachedShare = outcomes.mean(of: .reachedShare).mean ?? 1
        if hasRounds || meanReachedShare < 1 { metrics.append(.reachedShare) }
        return metrics + coverageMetrics
    }

    /// The time, the rounds and the messages until a value has reached certain shares of the nodes;
    /// none unless gossip runs in rounds, or a single value spreads.
    var coverageMetrics: [Metric] {
        guard hasRounds || hasOneValue else { return [] }
        return Metric.allCoverageMetrics.filter { !values(of: $0).isEmpty }
    }

    /// Returns the row with the mean of `metric`. It counts the runs if only some have a number.
    private func metricRow(for metric: Metric) -> String {
        let values = values(of: metric)

        // A time is infinite if its event never happened. One such run leaves no mean to show.
        let infiniteCount = values.count(where: \.isInfinite)
        if infiniteCount > 0 {
            let row = Self.row(metric.shortHeading, [metric.infinityText, "-", "-"])
            return "\(row)  in \(infiniteCount.groupedWithNoun("run"))"
        }

        let estimate = MeanEstimate(of: values)
        let isInSomeRunsOnly = !values.isEmpty && values.count < outcomes.count
        let remark = isInSomeRunsOnly ? "  of \(values.count.groupedWithNoun("run"))" : ""

        // Numbers of the unit `.real` may have any size and sign. They keep their sign and their
        // significant digits.
        if metric.unit == .real {
            let numbers = [
                estimate.mean, estimate.interval?.lowerBound, estimate.interval?.upperBound,
            ]
            let cells = numbers.map { $0.map(metric.tableCellText) ?? "-" }
            return Self.row(metric.name, cells) + remark
        }
        return Self.estimateRow(metric.shortHeading, estimate, times: metric.displayFactor) + remark
    }

    private static func estimateRow(_ title: String, _ estimate: MeanEstimate, times factor: Double)
        -> String
    {
        func cell(_ number: Double?) -> String {
            guard let number else { return "-" }
            return (number * factor).fixed(2)
        }

        // No built-in metric can be negative.
        let low = estimate.interval.map { max(0, $0.lowerBound) }
        return row(title, [cell(estimate.mean), cell(low), cell(estimate.interval?.upperBound)])
    }

    static func row(_ title: String, _ cells: [String]) -> String {
        let titleWidth = 26
        let cellWidth = 11
        let alignedCells = cells.map { " " + $0.rightAligned(to: cellWidth) }
        return title.padded(to: titleWidth) + alignedCells.joined()
    }

    // MARK: Details

    private func detailFacts(for request: RunRequest) -> [Fact] {
        let groupCount = scenario.network.latencyMap?.groups.count ?? 0
        let facts: [Fact?] = [
            Fact(Fact.outcomesName, outcomesOf: outcomes, in: scenario),
            Fact("by kind", kindsOf: outcomes, in: scenario),
            Fact(downNodesOf: outcomes),
            groupCount > 1 ? Fact("groups", "a run without --runs has statistics per group") : nil,
            Fact("scenario", scenario.summaryWithoutSeed),
            scenario.commandsFact,
            Fact("seeds", seedsText),
        ]
        return facts.compactMap(\.self)
    }

    /// The seeds of the finished runs: `20, from 42 to 61`, or `42` for a single run.
    private var seedsText: String {
        guard let last = outcomes.last?.seed else { return "no run finished" }
        if outcomes.count == 1 { return "\(last)" }
        return "\(outcomes.count), from \(scenario.seed) to \(last)"
    }
}
