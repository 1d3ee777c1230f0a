import Engine
import Text

/// The facts that divide the traffic by kind of message, and by `MessageOutcome`:
///
///     by kind      push 29,400 (3.76 GB), graft 7,812 (703 kB)
///     by outcome   12.50 useful + 16.66 redundant msgs/op
extension Fact {
    // MARK: By kind

    /// Creates the fact for a run; nil if nothing was sent.
    init?(kindsOf traffic: TrafficCounts, in scenario: Scenario) {
        self.init("by kind", kindsOfRuns: [traffic.byKind], in: scenario)
    }

    /// Creates the fact with the means over several runs.
    init?(_ name: String, kindsOf outcomes: [RunOutcome], in scenario: Scenario) {
        self.init(name, kindsOfRuns: outcomes.map(\.trafficByKind), in: scenario)
    }

    private init?(_ name: String, kindsOfRuns runs: [[KindCounts.Entry]], in scenario: Scenario) {
        // The protocol's rule may have its own name for a kind.
        let rule = scenario.broadcastProtocol.rule
        let entries = runs.joined().map { $0.displayed(under: rule) }
        let kinds = entries.grouped(by: \.kind).map { kind, entriesOfKind in
            MeanTraffic(kind: kind, entries: entriesOfKind, runCount: runs.count)
        }
        guard !kinds.isEmpty else { return nil }

        let texts = kinds.sorted { $0.sortKey < $1.sortKey }.map(\.text)
        self.init(name, texts.joined(separator: ", ") + Self.meanRemark(runCount: runs.count))
    }

    // MARK: By outcome

    static let outcomesName = "by outcome"

    /// Creates the fact for a run; nil if nothing was sent. Without `messagesPerOperation`, it
    /// shows numbers of messages.
    init?(_ counts: OutcomeCounts, messagesPerOperation: Double?) {
        let traffic = RunTraffic(counts: counts, messagesPerOperation: messagesPerOperation)
        self.init(Self.outcomesName, trafficOfRuns: [traffic])
    }

    /// Creates the fact with the means over several runs. For runs that `--until-converged` ends,
    /// it shows numbers of messages rather than costs.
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

/// The traffic of one kind of message, as a mean over runs.
private struct MeanTraffic {
    let kind: String
    let messageCount: Double
    let byteCount: Double

    init(kind: String, entries: [KindCounts.Entry], runCount: Int) {
        self.kind = kind
        messageCount = Double(entries.map(\.messageCount).reduce(0, +)) / Double(runCount)
        byteCount = Double(entries.map(\.byteCount).reduce(0, +)) / Double(runCount)
    }

    /// A key that puts `push` first, and the other kinds in alphabetical order.
    var sortKey: String { kind == KindCounts.push ? "" : kind }

    /// The kind and its traffic: `graft 7,812 (703 kB)`. A mean count that rounds to 0 is `<1`.
    var text: String {
        "\(kind) \(messageCount.fixedOrLessThan(0)) (\(byteCount.byteText))".nonBreaking
    }
}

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
