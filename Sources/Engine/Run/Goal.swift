/// A metric of a run for which users can set a goal.
package enum GoalMetric: Hashable, Sendable {
    /// The time in milliseconds until all nodes have a value. `share` selects the quantile over all
    /// values, including values that never reach all nodes.
    case everywhere(share: Double)
    /// The time in milliseconds until 99 % of the nodes have a value.
    case nearlyEverywhere(share: Double)
    case messagesPerOperation
    case bytesPerOperation
    /// The number of rounds until convergence.
    case rounds
    /// The share of the nodes that a value does not reach.
    case residue
    /// The p95 failure detection time: milliseconds until all nodes know that a node has crashed.
    case detection
    /// The number of false positives: live nodes that are declared dead in a run.
    case falseDeaths

    /// True if the metric measures failure detection rather than dissemination.
    package var isAboutFailureDetection: Bool { self == .detection || self == .falseDeaths }

    /// The metrics that measure a time.
    static let waits: [GoalMetric] =
        Quantiles<Int>.shares.map { .everywhere(share: $0) }
        + Quantiles<Int>.shares.map { .nearlyEverywhere(share: $0) }

    /// True if the metric is a time in milliseconds.
    package var isTime: Bool {
        switch self {
        case .everywhere, .nearlyEverywhere, .detection: true
        case .messagesPerOperation, .bytesPerOperation, .rounds, .residue, .falseDeaths: false
        }
    }

    /// Returns the time in `report`, in milliseconds; infinity if the value did not reach enough
    /// nodes, or if there were no values.
    func wait(in report: RunReport) -> Double {
        let time: TimeSpan? =
            switch self {
            case .everywhere(let share): report.propagation.waits[share]
            case .nearlyEverywhere(let share): report.propagation.nearlyAllLatencies[share]
            default: nil
            }
        return time.flatMap { $0 == .never ? nil : $0.inMilliseconds } ?? .infinity
    }

    /// Returns the metric of a run; nil if nothing was measured.
    package func value(in outcome: RunOutcome) -> Double? {
        switch self {
        case .messagesPerOperation: return outcome[.messagesPerOperation]
        case .bytesPerOperation: return outcome[.bytesPerOperation]
        case .rounds: return outcome.rounds
        case .residue: return outcome.reachedShare.map { 1 - $0 }
        case .detection, .falseDeaths: return nil
        case .everywhere, .nearlyEverywhere:
            if let index = Self.waits.firstIndex(of: self), index < outcome.waits.count {
                return outcome.waits[index]
            }
            // The run was stored by a version without goals.
            guard case .everywhere(let share) = self, outcome[.incompleteCount] == 0 else {
                return nil
            }
            return outcome[.propagation(share: share)]
        }
    }
}

/// An upper limit for a metric.
package struct Goal: Hashable, Sendable {
    package let metric: GoalMetric
    /// The highest value that meets the goal.
    package let limit: Double

    /// Creates a goal.
    package init(_ metric: GoalMetric, atMost limit: Double) {
        (self.metric, self.limit) = (metric, limit)
    }

    /// Returns the typical value of the metric over `outcomes`: the median of a time, or the mean
    /// of a cost. Nil if nothing was measured, or if values usually do not reach enough nodes.
    package func estimate(in outcomes: [RunOutcome]) -> MeanEstimate {
        let values = outcomes.compactMap { metric.value(in: $0) }
        guard values.count == outcomes.count else { return MeanEstimate(of: []) }
        return metric.isTime ? MeanEstimate(medianOf: values) : MeanEstimate(of: values)
    }

    /// Returns the ratio of the metric to the limit; the goal is met up to 1. Infinity if a value
    /// never reached enough nodes.
    ///
    /// It uses the upper end of the 95 % confidence interval, so that favourable seeds do not
    /// decide the result.
    package func limitRatio(in outcomes: [RunOutcome]) -> Double {
        let estimate = estimate(in: outcomes)
        guard let highest = estimate.interval?.upperBound ?? estimate.mean else { return .infinity }
        return limit > 0 ? highest / limit : highest > 0 ? .infinity : 0
    }
}
