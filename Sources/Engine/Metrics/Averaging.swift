/// The state of push-sum at one instant.
package struct Averaging: Hashable, Sendable {
    /// The range of the estimates at the end of a round.
    package struct Sample: Hashable, Sendable {
        package let instant: Instant
        package let estimates: ClosedRange<Double>
        /// The true mean at that time.
        package let mean: Double

        /// The largest error of an estimate, relative to the true mean.
        package var error: Double {
            max(mean - estimates.lowerBound, estimates.upperBound - mean) / mean
        }

        /// True if the estimates are so close to each other that they will hardly change again.
        package var isSettled: Bool {
            estimates.upperBound - estimates.lowerBound <= mean * Averaging.tolerance / 10
        }
    }

    /// The relative error up to which an estimate counts as right: 0.1 %.
    package static let tolerance = 0.001

    /// Entry i is the estimate of node i; nil if the node is down.
    package let estimates: [Double?]
    /// The present range of the estimates; nil if all nodes are down.
    package let latest: Sample?
    /// The true mean of all inputs.
    package let mean: Double
    /// The mass that neither a live node nor a message holds. It is negative if duplicates have
    /// added more than was lost.
    package let lost: PushSumMass
    /// The value that the estimates approach if no more mass is lost; nil if none is left.
    package let limit: Double?
    /// The number of rounds that have begun since push-sum started or an input changed.
    package let roundCount: Int
    /// The number of those rounds until every estimate was within `tolerance`; nil before.
    package let convergedAfter: Int?
    /// The latest rounds, oldest first. Only the dashboard keeps them.
    package let history: [Sample]

    /// True if mass was lost or added, beyond rounding errors.
    package var isMassChanged: Bool { abs(lost.weight) > 1e-6 || abs(lost.sum) > mean * 1e-6 }
}

/// The results of a run in the terms of epidemic protocols.
package struct EpidemicResults: Sendable {
    /// The reason why a run that waits for convergence has ended.
    package enum Ending: String, Sendable {
        /// All live nodes have the value, or an estimate within the tolerance.
        case converged
        /// No node passes the value on, and some nodes lack it.
        case diedOut = "died-out"
        /// The estimates agree on a wrong value.
        case shifted
        /// The time limit has been reached.
        case limit
    }

    /// The mean number of rounds until all live nodes had a value, or an estimate within the
    /// tolerance; nil if that never happened, or if gossip does not run in rounds.
    package var rounds: Double?
    /// The mean share of the nodes that hold a value at the end, 0...1; nil without values.
    package var reachedShare: Double?
    /// Nil unless the run waits for convergence and has ended.
    package var ending: Ending?
    /// Nil unless the nodes run push-sum.
    package var averaging: Averaging?
}
