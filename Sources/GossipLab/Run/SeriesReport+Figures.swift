import Engine
import Formats
import Text

/// The main figures of a series, under the labels that a single run has.
extension SeriesReport {
    /// The means over the runs. If each run has one value, its times are quantiles over the runs.
    var statisticsFacts: [Fact] {
        guard scenario.hasClients else { return [] }
        let costs = [
            scenario.endsAtConvergence ? nil : mean(.messagesPerOperation).map { "\($0) msgs/op" },
            mean(.messagesPerBroadcast).map { "\($0) per broadcast" },
        ].compactMap(\.self)
        let costText = costs.joined(separator: ", ") + meansRemark(on: .messagesPerBroadcast)
        let stable =
            hasOnlyFinalReads ? RunReport.unmeasuredStableText : meanQuantiles(Metric.stableLatency)

        let facts = [
            costs.isEmpty ? nil : Fact("messages", costText),
            hasReads ? stable.map { Fact("stable", $0) } : nil,
        ]
        return facts.compactMap(\.self) + (hasOneValue ? factsOnOneValue : factsOnManyValues)
    }

    /// False if clients only send single values.
    var hasReads: Bool { scenario.workload.valueInterval == nil && !scenario.endsAtConvergence }

    var hasOnlyFinalReads: Bool { !outcomes.isEmpty && outcomes.allSatisfy(\.hasOnlyFinalReads) }

    /// True if clients broadcast exactly one value in every run.
    var hasOneValue: Bool {
        !outcomes.isEmpty
            && outcomes.allSatisfy { outcome in
                // An outcome does not count its values, but its ratio shows if there is only one.
                guard let ratio = Metric.messagesPerBroadcast.value(in: outcome) else {
                    return false
                }
                return ratio == Metric.messages.value(in: outcome)
                    && (ratio > 0 || scenario.endsAtConvergence)
            }
    }

    // MARK: Means

    private func mean(_ metric: Metric) -> String? {
        outcomes.mean(of: metric).mean.map(metric.tableCellText)
    }

    /// Returns the end of a line with means, which counts the runs that have `metric`.
    private func meansRemark(on metric: Metric) -> String {
        let count = outcomes.mean(of: metric).count
        let isOneOfMany = count == 1 && outcomes.count > 1
        return isOneOfMany ? " " + "(in 1 run)".nonBreaking : Fact.meanRemark(runCount: count)
    }

    /// Returns the mean of each quantile that the runs have taken over their values.
    private func meanQuantiles(_ metric: (Double) -> Metric) -> String? {
        let texts = Quantiles<Int>.shares.compactMap { share in
            mean(metric(share)).map { "\(share.percentileLabel) \($0)" }
        }
        guard !texts.isEmpty else { return nil }
        return texts.joined(separator: "  ") + " ms" + meansRemark(on: metric(1))
    }

    private var factsOnManyValues: [Fact] {
        guard let text = meanQuantiles(Metric.latency) else { return [] }
        return [
            Fact("propagation", text),
            Fact("", "until all nodes have a value: the latency in the table"),
        ]
    }

    // MARK: Quantiles over the runs

    private var factsOnOneValue: [Fact] {
        // A run that does not converge has no rounds.
        let rounds = hasRounds ? outcomes.map { Metric.rounds.value(in: $0) ?? .infinity } : []
        let runs = outcomes.count.groupedWithNoun("run")
        var facts = Self.facts(
            "propagation", [(values(of: .timeToAllNodes(1)), "ms"), (rounds, "rounds")])
        facts.append(Fact("", "until all nodes have the value: quantiles over \(runs)"))

        for level in Coverage.Level.allCases {
            let samples = zip(Metric.coverage(level).map(values), ["ms", "rounds", "messages"])
            facts += Self.facts("to \(level.rawValue) %", Array(samples))
        }
        return facts + [Fact("", "until that share of the nodes has it: quantiles over \(runs)")]
    }

    func values(of metric: Metric) -> [Double] { outcomes.compactMap { metric.value(in: $0) } }

    /// Returns a line with the quantiles of each sample, or a single "never".
    private static func facts(_ name: String, _ samples: [(values: [Double], unit: String)])
        -> [Fact]
    {
        guard samples.contains(where: { $0.values.contains(where: \.isFinite) }) else {
            return [Fact(name, "never")]
        }
        return samples.filter { !$0.values.isEmpty }.enumerated().map { index, sample in
            Fact(index == 0 ? name : "", quantilesText(of: sample.values, in: sample.unit))
        }
    }

    /// Returns the quantiles of `values`, with the unit after the last that is not "never".
    private static func quantilesText(of values: [Double], in unit: String) -> String {
        let digits = unit == "rounds" && values.contains { $0 != $0.rounded() } ? 1 : 0
        let entries = Quantiles(sorted: values.sorted()).entries
        let lastNumber = entries.lastIndex(where: \.value.isFinite)
        return entries.enumerated().map { index, entry in
            let value = entry.value.isFinite ? entry.value.fixed(digits) : "never"
            return "\(entry.share.percentileLabel) \(value)\(index == lastNumber ? " \(unit)" : "")"
        }.joined(separator: "  ")
    }
}
