import Engine
import Formats
import Text

/// Sweeps over gossip in rounds.
extension SweepReport {
    /// True if some combination gossips in rounds.
    var hasRounds: Bool {
        combinations.contains { $0.scenario.broadcastProtocol.intervalIfOnlyRounds != nil }
    }

    /// True if every run spreads a single value, or pursues its own goal, until it converges.
    var endsAtConvergence: Bool {
        !combinations.isEmpty && combinations.allSatisfy(\.scenario.endsAtConvergence)
    }

    /// The number of runs that did not converge, with the possible reasons; nil if all did.
    var unconvergedFact: Fact? {
        let failing = combinations.filter { !$0.isValid }
        guard let scenario = failing.first?.scenario else { return nil }
        let count = failing.reduce(0) { $0 + $1.outcomes.count { !$0.isValid } }
        let time = scenario.workload.timeLimit ?? .zero
        let rounds = scenario.broadcastProtocol.intervalIfOnlyRounds.map {
            "\(time.microseconds / $0.microseconds) rounds"
        }
        let hasGoals = failing.map { $0.scenario.broadcastProtocol.traits.goal != nil }
        let hasFaults = failing.contains(where: \.scenario.hasFaults)
        let failure = [
            (hasGoals.contains(true), "settled on a wrong value"),
            (
                hasGoals.contains(false),
                "died out before all \(hasFaults ? "live " : "")nodes had the value"
            ), (hasFaults, "had nodes cut off by faults"),
        ].filter(\.0).map(\.1).joined(separator: ", ")
        return Fact(
            "unconverged",
            "\(count.withNoun("run")) \(failure), or reached the limit of \(rounds ?? time.spaced)")
    }
}

extension SweepReport.Combination {
    /// The mean number of messages per live node.
    var messagesPerNode: MeanEstimate {
        MeanEstimate(
            of: outcomes.compactMap { outcome in
                let liveCount = Double(scenario.nodeCount) - (Metric.down.value(in: outcome) ?? 0)
                return liveCount > 0
                    ? Metric.messages.value(in: outcome).map { $0 / liveCount } : nil
            })
    }
}
