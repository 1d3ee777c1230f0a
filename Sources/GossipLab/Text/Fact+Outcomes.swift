import Engine
import Text

/// The traffic by outcome: `12.50 useful + 16.66 redundant msgs/op`.
extension Fact {
    static let outcomesName = "by outcome"

    /// Creates the fact for a run; nil if nothing was sent. Without `messagesPerOperation`, it
    /// shows numbers of messages.
    init?(_ counts: OutcomeCounts, messagesPerOperation: Double?) {
        self.init(Self.outcomesName, outcomesOfRuns: [(counts, messagesPerOperation)])
    }

    /// Creates the fact with the means over several runs; nil if nothing was sent.
    init?(_ name: String, outcomesOf runs: [RunOutcome], in scenario: Scenario) {
        let costs = runs.map {
            scenario.endsAtConvergence ? nil : Metric.messagesPerOperation.value(in: $0)
        }
        self.init(name, outcomesOfRuns: Array(zip(runs.map(\.messageOutcomes), costs)))
    }

    private init?(
        _ name: String, outcomesOfRuns runs: [(counts: OutcomeCounts, perOperation: Double?)]
    ) {
        let isPerOperation = runs.contains { $0.perOperation != nil }
        let runs = runs.filter { $0.perOperation != nil || !isPerOperation }

        let parts = MessageOutcome.allCases.compactMap { outcome -> String? in
            let sum = runs.reduce(0.0) { sum, run in
                let weight = run.perOperation.map { $0 / Double(max(1, run.counts.total)) } ?? 1
                return sum + Double(run.counts[outcome]) * weight
            }
            guard sum > 0 else { return nil }
            let mean = (sum / Double(runs.count)).fixedOrBound(isPerOperation ? 2 : 0)
            return "\(mean) \(outcome.rawValue)".nonBreaking
        }
        guard !parts.isEmpty else { return nil }

        let unit = Self.nonBreakingSpace + (isPerOperation ? "msgs/op" : "messages")
        let remark = Self.meanRemark(runCount: runs.count)
        self.init(name, parts.joined(separator: " + ") + unit + remark)
    }
}
