import Engine
import Formats
import Text

/// The parts of a sweep's report that concern gossip in rounds, and runs until convergence.
///
/// A sweep runs each *combination* of options with several seeds; each run has an outcome.
/// A run *converges* when its single value has reached every live node, or when its protocol has
/// met its own goal, such as an estimate of a mean. `--preset epidemic` makes such runs.
extension SweepReport {
    /// True if some combination spreads values only in rounds, that is, at a fixed interval.
    var hasRounds: Bool {
        combinations.contains { $0.scenario.broadcastProtocol.intervalIfOnlyRounds != nil }
    }

    /// True if every run is meant to end when it converges.
    var endsAtConvergence: Bool {
        !combinations.isEmpty && combinations.allSatisfy(\.scenario.endsAtConvergence)
    }

    /// True if the number of rounds until convergence takes the place of the latency.
    var isMeasuredInRounds: Bool { endsAtConvergence && hasRounds }

    /// The number of runs that did not converge, with the possible reasons; nil if all did.
    ///
    ///     unconverged  5 runs died out before all nodes had the value, or reached the
    ///                  limit of 50000 rounds
    var unconvergedFact: Fact? {
        // A run that is meant to converge is invalid if it does not.
        let failing = combinations.filter { !$0.isValid }
        guard let firstFailing = failing.first else { return nil }

        let runCount = failing.flatMap(\.outcomes).count { !$0.isValid }
        let reasons = Self.reasonsNotToConverge(in: failing.map(\.scenario)).joined(separator: ", ")
        let limit = Self.timeLimitText(of: firstFailing.scenario)
        return Fact(
            "unconverged",
            "\(runCount.withNoun("run")) \(reasons), or reached the limit of \(limit)")
    }

    /// Returns what may keep the runs of `scenarios` from converging, apart from the time limit.
    private static func reasonsNotToConverge(in scenarios: [Scenario]) -> [String] {
        // A protocol either has a goal of its own, or spreads a value. A sweep may have both kinds.
        let hasOwnGoal = scenarios.contains { $0.broadcastProtocol.traits.goal != nil }
        let spreadsValue = scenarios.contains { $0.broadcastProtocol.traits.goal == nil }
        let hasFaults = scenarios.contains(where: \.hasFaults)

        var reasons: [String] = []
        if hasOwnGoal { reasons.append("settled on a wrong value") }
        if spreadsValue {
            let nodes = hasFaults ? "live nodes" : "nodes"
            reasons.append("died out before all \(nodes) had the value")
        }
        if hasFaults { reasons.append("had nodes cut off by faults") }
        return reasons
    }

    /// Returns the time limit, as a number of rounds if the protocol has rounds.
    private static func timeLimitText(of scenario: Scenario) -> String {
        let limit = scenario.workload.timeLimit ?? .zero
        guard let roundLength = scenario.broadcastProtocol.intervalIfOnlyRounds else {
            return limit.spaced
        }
        return "\(limit.microseconds / roundLength.microseconds) rounds"
    }
}

extension SweepReport.Combination {
    /// The mean number of messages per live node. Runs without live nodes are left out.
    var messagesPerNode: MeanEstimate {
        let sample = outcomes.compactMap { outcome -> Double? in
            let downCount = Metric.down.value(in: outcome) ?? 0
            let liveCount = Double(scenario.nodeCount) - downCount
            guard liveCount > 0, let messages = Metric.messages.value(in: outcome) else {
                return nil
            }
            return messages / liveCount
        }
        return MeanEstimate(of: sample)
    }
}
