import Engine
import Text

/// The line of a report that divides the traffic by what became of each message, its
/// `MessageOutcome`:
///
///     by outcome   12.50 useful + 16.66 redundant msgs/op
///
/// A `Fact` is such a line: a name, and the text beside it. A run's *cost* is its messages per
/// operation of a client, `msgs/op`. A `RunOutcome`, unlike a message's, is the results of a run.
extension Fact {
    static let outcomesName = "by outcome"

    /// Creates the fact for a run; nil if nothing was sent. Without `messagesPerOperation`, it
    /// shows numbers of messages.
    init?(_ counts: OutcomeCounts, messagesPerOperation: Double?) {
        let traffic = RunTraffic(counts: counts, messagesPerOperation: messagesPerOperation)
        self.init(Self.outcomesName, trafficOfRuns: [traffic])
    }

    /// Creates the fact with the means over several runs; nil if nothing was sent. For runs that
    /// `--until-converged` ends, it shows numbers of messages rather than costs.
    init?(_ name: String, outcomesOf runs: [RunOutcome], in scenario: Scenario) {
        let traffic = runs.map { run in
            let cost = scenario.endsAtConvergence ? nil : Metric.messagesPerOperation.value(in: run)
            return RunTraffic(counts: run.messageOutcomes, messagesPerOperation: cost)
        }
        self.init(name, trafficOfRuns: traffic)
    }

    private init?(_ name: String, trafficOfRuns allRuns: [RunTraffic]) {
        // A mean needs one unit, so if any run has a cost per operation, only such runs count.
        let runsWithCost = allRuns.filter { $0.messagesPerOperation != nil }
        let isPerOperation = !runsWithCost.isEmpty
        let runs = isPerOperation ? runsWithCost : allRuns

        var terms: [String] = []
        for outcome in MessageOutcome.allCases {
            let sum = runs.map { $0.amount(of: outcome) }.reduce(0, +)
            guard sum > 0 else { continue }
            let decimalCount = isPerOperation ? 2 : 0
            // A mean that would round to zero is written as a bound, such as `<0.01`.
            let mean = (sum / Double(runs.count)).fixedOrLessThan(decimalCount)
            terms.append("\(mean) \(outcome.rawValue)".nonBreaking)
        }
        guard !terms.isEmpty else { return nil }

        let unit = Self.nonBreakingSpace + (isPerOperation ? "msgs/op" : "messages")
        let remark = Self.meanRemark(runCount: runs.count)
        self.init(name, terms.joined(separator: " + ") + unit + remark)
    }
}

/// The messages of one run, by outcome.
private struct RunTraffic {
    let counts: OutcomeCounts
    let messagesPerOperation: Double?

    /// Returns the part of `messagesPerOperation` that has `outcome`. If that cost is nil, returns
    /// the number of such messages.
    func amount(of outcome: MessageOutcome) -> Double {
        let messageCount = Double(counts[outcome])
        guard let messagesPerOperation else { return messageCount }
        let costPerMessage = messagesPerOperation / Double(max(1, counts.total))
        return messageCount * costPerMessage
    }
}
