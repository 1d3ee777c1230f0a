import Engine
import Formats
import Text

/// Sweeps over gossip in rounds.
extension SweepReport {
    /// True if some combination gossips in rounds.
    var hasRounds: Bool {
        combinations.contains { $0.scenario.broadcastProtocol.roundInterval != nil }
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
        let rounds = scenario.broadcastProtocol.roundInterval.map {
            "\(time.microseconds / $0.microseconds) rounds"
        }
        let failure =
            scenario.broadcastProtocol.traits.goal != nil
            ? "settled on a wrong value" : "died out before all nodes had the value"
        return Fact(
            "unconverged",
            "\(count.of("run")) \(failure), or reached the limit of \(rounds ?? time.spaced)")
    }
}

extension SweepReport.Combination {
    /// The mean number of messages per node in runs that end at convergence.
    var messagesPerNode: MeanEstimate {
        // Each node has one final read, and the only other operation is the broadcast.
        let nodeCount = Double(scenario.nodeCount)
        let operationCount = nodeCount + (scenario.broadcastProtocol.traits.goal == nil ? 1 : 0)
        return MeanEstimate(
            of: outcomes.compactMap { Metric.messagesPerOperation.value(in: $0) }
                .map { $0 * operationCount / nodeCount })
    }
}
