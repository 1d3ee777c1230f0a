import Engine
import Formats
import Text

/// The main figures of a series, under the labels that a single run has.
///
/// If each run has many values, it has its own quantiles, and the report shows their means:
///
///     messages     5.88 msgs/op, 11.29 per broadcast (mean of 20 runs)
///     propagation  min 419  p50 726  p95 820  p99 862  max 915 ms (mean of 20 runs)
///
/// If each run has one value, the report shows quantiles over the runs:
///
///     propagation  min 900  p50 1100  p95 1500 ms  p99 never  max never
extension SeriesReport {
    /// The numbers that the runs have measured for one metric. Infinity stands for "never".
    private struct Sample {
        let numbers: [Double]
        let unit: String
    }

    var statisticsFacts: [Fact] {
        guard scenario.hasClients else { return [] }

        var facts: [Fact] = []
        if let messagesText { facts.append(Fact("messages", messagesText)) }
        if hasReads, let stableText { facts.append(Fact("stable", stableText)) }
        return facts + (hasOneValue ? factsOnOneValue : factsOnManyValues)
    }

    var hasRounds: Bool { scenario.broadcastProtocol.intervalIfOnlyRounds != nil }

    /// True if clients read as well as broadcast. They do not if they send values at a fixed
    /// interval, or if the run ends once its gossip has converged.
    var hasReads: Bool { scenario.workload.valueInterval == nil && !scenario.endsAtConvergence }

    /// True if no client read before the end in any run. The stable latencies then mean nothing.
    var hasOnlyFinalReads: Bool { !outcomes.isEmpty && outcomes.allSatisfy(\.hasOnlyFinalReads) }

    var hasOneValue: Bool { !outcomes.isEmpty && outcomes.allSatisfy(isOfOneValue) }

    private func isOfOneValue(_ outcome: RunOutcome) -> Bool {
        // An outcome does not count its values. But with only one, the messages per broadcast
        // equal the messages.
        guard let perBroadcast = Metric.messagesPerBroadcast.value(in: outcome),
            perBroadcast == Metric.messages.value(in: outcome)
        else { return false }

        // Without any messages, the two are equal for any number of values. But a run that ends at
        // convergence is known to have only one.
        return perBroadcast > 0 || scenario.endsAtConvergence
    }

    func values(of metric: Metric) -> [Double] { outcomes.compactMap { metric.value(in: $0) } }

    // MARK: Means

    private var messagesText: String? {
        var parts: [String] = []
        if !scenario.endsAtConvergence, let perOperation = meanText(of: .messagesPerOperation) {
            parts.append("\(perOperation) msgs/op")
        }
        if let perBroadcast = meanText(of: .messagesPerBroadcast) {
            parts.append("\(perBroadcast) per broadcast")
        }

        guard !parts.isEmpty else { return nil }
        return parts.joined(separator: ", ") + meansRemark(on: .messagesPerBroadcast)
    }

    private var stableText: String? {
        if hasOnlyFinalReads { return RunReport.unmeasuredStableText }
        return meanQuantilesText(of: Metric.stableLatency)
    }

    private var factsOnManyValues: [Fact] {
        guard let text = meanQuantilesText(of: Metric.latency) else { return [] }
        return [
            Fact("propagation", text),
            Fact("", "until all nodes have a value: the latency in the table"),
        ]
    }

    private func meanText(of metric: Metric) -> String? {
        let estimate = outcomes.mean(of: metric)
        return estimate.mean.map(metric.tableCellText)
    }

    /// Returns the mean of each quantile that the runs have taken over their values. `metricAt`
    /// gives the metric for a quantile, such as 0.95.
    private func meanQuantilesText(of metricAt: (Double) -> Metric) -> String? {
        var numbers: [String] = []
        for share in Quantiles<Int>.shares {
            guard let mean = meanText(of: metricAt(share)) else { continue }
            numbers.append("\(share.percentileLabel) \(mean)")
        }

        guard !numbers.isEmpty else { return nil }
        return numbers.joined(separator: "  ") + " ms" + meansRemark(on: metricAt(1))
    }

    /// Returns the end of a line with means, such as ` (mean of 20 runs)`. It counts the runs that
    /// have `metric`. If only one of several has it, the remark is ` (in 1 run)`.
    private func meansRemark(on metric: Metric) -> String {
        let runCount = outcomes.mean(of: metric).count
        let isOneOfMany = runCount == 1 && outcomes.count > 1
        return isOneOfMany ? " " + "(in 1 run)".nonBreaking : Fact.meanRemark(runCount: runCount)
    }

    // MARK: Quantiles over the runs

    private var factsOnOneValue: [Fact] {
        let runs = outcomes.count.groupedWithNoun("run")

        // The quantile 1 is a run's slowest value, which here is its only value.
        var untilAllNodes = [Sample(numbers: values(of: .timeToAllNodes(1)), unit: "ms")]
        if hasRounds {
            // A run that does not converge has no rounds.
            let rounds = outcomes.map { Metric.rounds.value(in: $0) ?? .infinity }
            untilAllNodes.append(Sample(numbers: rounds, unit: "rounds"))
        }
        var facts = Self.quantileFacts("propagation", of: untilAllNodes)
        facts.append(Fact("", "until all nodes have the value: quantiles over \(runs)"))

        for level in Coverage.Level.allCases {
            let untilLevel = [
                Sample(numbers: values(of: .time(to: level)), unit: "ms"),
                Sample(numbers: values(of: .rounds(to: level)), unit: "rounds"),
                Sample(numbers: values(of: .messages(to: level)), unit: "messages"),
            ]
            facts += Self.quantileFacts("to \(level.rawValue) %", of: untilLevel)
        }
        facts.append(Fact("", "until that share of the nodes has it: quantiles over \(runs)"))
        return facts
    }

    private static func quantileFacts(_ name: String, of samples: [Sample]) -> [Fact] {
        let hasAnyNumber = samples.contains { $0.numbers.contains(where: \.isFinite) }
        guard hasAnyNumber else { return [Fact(name, "never")] }

        var facts: [Fact] = []
        for sample in samples where !sample.numbers.isEmpty {
            facts.append(Fact(facts.isEmpty ? name : "", quantilesText(of: sample)))
        }
        return facts
    }

    /// Returns the quantiles of `sample`, with the unit after the last that is not "never".
    private static func quantilesText(of sample: Sample) -> String {
        // Rounds get a decimal if any of them is not whole; times and messages never do.
        let hasPartialRounds =
            sample.unit == "rounds" && sample.numbers.contains { $0 != $0.rounded() }
        let decimalCount = hasPartialRounds ? 1 : 0

        let entries = Quantiles(sorted: sample.numbers.sorted()).entries
        var texts = entries.map { entry in
            let number = entry.value.isFinite ? entry.value.fixed(decimalCount) : "never"
            return "\(entry.share.percentileLabel) \(number)"
        }
        if let lastNumber = entries.lastIndex(where: \.value.isFinite) {
            texts[lastNumber] += " \(sample.unit)"
        }
        return texts.joined(separator: "  ")
    }
}
