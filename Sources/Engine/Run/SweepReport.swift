/// The results of a sweep.
///
/// Each scenario with its runs is a `Combination`. The report compares the combinations on two
/// `axes`, by default latency and messages per operation, and finds the best trade-offs (`front`)
/// and the cheapest combination that meets a challenge (`cheapest`).
///
/// Only challenges 3d and 3e have limits, and these two prescribe the same cluster and load.
package struct SweepReport: Sendable {
    /// The two quantities by which combinations are compared.
    package struct Axes: Hashable, Sendable {
        package let x: Quantity
        package let y: Quantity

        package init(x: Quantity, y: Quantity) {
            self.x = x
            self.y = y
        }
    }

    /// The combinations, in the order in which they are listed to the user.
    package let combinations: [Combination]
    /// The axes that the user has chosen; nil for the default `axes`.
    package var chosenAxes: Axes?
    /// The challenge that the user has named for a combination, if any. The key is the
    /// combination's scenario with its seed set to 0, so that the seed does not matter.
    package var chosenChallenges: [Scenario: BroadcastChallenge] = [:]
    /// The preset that the user has named for a combination, if any, with the same keys.
    package var chosenPresets: [Scenario: String] = [:]
    /// True if some runs of the sweep are known to be missing.
    package var isPartial = false

    /// Creates the report on `combinations`.
    package init(_ combinations: [Combination]) {
        self.combinations = combinations
    }

    // MARK: Challenges

    /// True if the limits of 3d and 3e apply: every scenario has their cluster and load, and the
    /// sweep has the default axes.
    package var isChallenge: Bool {
        !combinations.isEmpty && chosenAxes == nil
            && combinations.allSatisfy { ChallengeLimits.areMeant(for: $0.scenario) }
    }

    /// The challenges in which the combinations are judged: those that the user has chosen. Where
    /// the limits of 3d and 3e apply, it is both of these, unless the user has chosen another one.
    package var challenges: [BroadcastChallenge] {
        let chosen = BroadcastChallenge.all.filter(chosenChallenges.values.contains)
        let hasChosenAnother = chosen.contains { !$0.is3dOr3e }
        if !hasChosenAnother, isChallenge { return BroadcastChallenge.withLimits }
        return chosen
    }

    /// Returns true if `combination` takes part in `challenge`. A combination that was made for one
    /// challenge takes part in no other, except that 3d and 3e accept each other's combinations.
    package func takesPart(_ combination: Combination, in challenge: BroadcastChallenge) -> Bool {
        guard let chosen = chosenChallenges[combination.scenario.seeded(0)] else { return true }
        return chosen == challenge || (chosen.is3dOr3e && challenge.is3dOr3e)
    }

    // MARK: Trade-offs

    /// The default latency by which combinations are compared: the maximum stable latency if the
    /// limits of 3d and 3e apply, and otherwise the true maximum time until all nodes have a value.
    package var latencyMetric: Metric {
        isChallenge ? .maxStableLatency : .maxLatency
    }

    /// The chosen axes, or else `latencyMetric` as x and messages per operation as y.
    package var axes: Axes {
        chosenAxes ?? Axes(x: Quantity(latencyMetric), y: Quantity(.messagesPerOperation))
    }

    /// The Pareto front: indices in `combinations`, by ascending x. O(c log c) for c combinations.
    ///
    /// It holds the combinations that no other dominates, by a mean that is lower on one of the
    /// `axes` and higher on neither. Combinations with a failed or unmeasured run are left out.
    package var front: [Int] { front(among: Array(combinations.indices)) }

    /// Returns the Pareto front of some combinations on the `axes`, by ascending x.
    package func front(among indices: [Int]) -> [Int] {
        let axes = axes
        let points = indices.compactMap { index -> FrontPoint? in
            guard combinations[index].isComparable(by: axes),
                let x = combinations[index].mean(of: axes.x).mean,
                let y = combinations[index].mean(of: axes.y).mean
            else { return nil }
            return FrontPoint(index: index, x: x, y: y)
        }

        // In order of x, a point is on the front if it is lower than the front's last point, or
        // coincides with it.
        var front: [FrontPoint] = []
        for point in points.sorted(by: FrontPoint.comesFirst) {
            if let last = front.last {
                let isSamePlace = point.x == last.x && point.y == last.y
                guard point.y < last.y || isSamePlace else { continue }
            }
            front.append(point)
        }
        return front.map(\.index)
    }

    /// Returns the combination with the fewest mean messages per operation among those whose runs
    /// all stay below each of `limits`; nil if there is none.
    package func cheapest(within limits: [ChallengeLimits]) -> Combination? {
        cheapest { limits.allSatisfy($0.isWithin) }
    }

    /// Returns the combination with the fewest mean messages per operation among those that pass
    /// all `challenges`; nil if there is none.
    package func cheapest(passing challenges: [BroadcastChallenge]) -> Combination? {
        cheapest { combination in
            challenges.allSatisfy {
                takesPart(combination, in: $0)
                    && combination.result(in: $0).overallVerdict == .passed
            }
        }
    }

    private func cheapest(where isEligible: (Combination) -> Bool) -> Combination? {
        let candidates = combinations.indices.filter { index in
            isEligible(combinations[index]) && mean(of: .messagesPerOperation, at: index) != nil
        }
        return cheapest(among: candidates, by: .messagesPerOperation)
    }

    /// Returns the combination with the lowest mean `cost` among those at `indices`; nil if there
    /// are none. An unknown cost counts as the highest.
    ///
    /// Ties are common: without batches, all trees send the same number of messages. The winner of
    /// a tie is on the `front` if possible, and otherwise at least not dominated by a tied rival.
    package func cheapest(among indices: [Int], by cost: Metric) -> Combination? {
        let costs = indices.map { mean(of: cost, at: $0) ?? .infinity }
        guard let lowestCost = costs.min() else { return nil }

        let tied = zip(indices, costs).filter { $1 == lowestCost }.map(\.0)
        guard tied.count > 1 else { return tied.first.map { combinations[$0] } }

        let undominated = front(among: tied)
        let winner = undominated.first(where: front.contains) ?? undominated.first ?? tied[0]
        return combinations[winner]
    }

    private func mean(of metric: Metric, at index: Int) -> Double? {
        combinations[index].outcomes.mean(of: metric).mean
    }
}

extension SweepReport {
    /// One scenario of a sweep, with its runs, which differ only in their seeds.
    package struct Combination: Sendable {
        /// The scenario, with the seed of the first run.
        package let scenario: Scenario
        /// The runs, by ascending seeds.
        package let outcomes: [RunOutcome]
        /// True if the runs were stored with a model that only an earlier version had.
        package var hasRemovedModel = false

        /// Creates a combination from the runs of `scenario`, in any order.
        package init(scenario: Scenario, outcomes: [RunOutcome]) {
            self.outcomes = outcomes.sorted { $0.seed < $1.seed }
            self.scenario = scenario.seeded(self.outcomes.first?.seed ?? scenario.seed)
        }

        /// True if there are runs and none of them is invalid.
        package var isValid: Bool { !outcomes.isEmpty && outcomes.allSatisfy(\.isValid) }

        /// True if there are runs and none has failed. This is stricter than `isValid`: a run that
        /// ended early counts as valid, but has failed if a missing value had already stopped
        /// spreading.
        private var isFreeOfFailures: Bool {
            !outcomes.isEmpty && !outcomes.contains(where: \.hasFailed)
        }

        // MARK: On the axes of a sweep

        /// Returns the mean of `quantity` over the runs in which it is known and finite.
        package func mean(of quantity: Quantity) -> MeanEstimate {
            MeanEstimate(of: outcomes.compactMap { value(of: quantity, in: $0) })
        }

        /// Returns the number of runs that have the quantities of both `axes`.
        package func measuredCount(by axes: Axes) -> Int {
            outcomes.count { value(of: axes.x, in: $0) != nil && value(of: axes.y, in: $0) != nil }
        }

        /// True if no run has failed, and all have the quantities of both `axes`.
        package func isComparable(by axes: Axes) -> Bool {
            isFreeOfFailures && measuredCount(by: axes) == outcomes.count
        }

        /// Returns the value of `quantity`; nil if it is unknown or not finite.
        private func value(of quantity: Quantity, in outcome: RunOutcome) -> Double? {
            let value = quantity.value { operand in
                operand.metric.setting(in: scenario) ?? outcome.value(of: operand)
            }
            guard let value, value.isFinite else { return nil }
            return value
        }

        // MARK: In a challenge

        /// The number of runs that have both quantities that challenges limit: messages per
        /// operation, and the stable latency. The sweep's axes play no part here.
        package var measuredCount: Int { outcomes.count(where: \.isMeasured) }

        /// True if no run has failed, and all have both quantities that challenges limit.
        package var isComparable: Bool { isFreeOfFailures && measuredCount == outcomes.count }

        package func result(in challenge: BroadcastChallenge) -> ChallengeResult {
            challenge.result(of: outcomes, in: scenario)
        }

        /// Returns the number of runs that stay below `limits`.
        package func count(within limits: ChallengeLimits) -> Int {
            outcomes.count { $0.isWithin(limits) }
        }

        /// True if there are runs and all of them stay below `limits`.
        package func isWithin(_ limits: ChallengeLimits) -> Bool {
            !outcomes.isEmpty && count(within: limits) == outcomes.count
        }
    }
}

extension BroadcastChallenge {
    fileprivate var is3dOr3e: Bool { limits != nil }
}

/// The means of the combination at `index` on both axes.
private struct FrontPoint {
    let index: Int
    let x: Double
    let y: Double

    static func comesFirst(_ left: FrontPoint, _ right: FrontPoint) -> Bool {
        (left.x, left.y, left.index) < (right.x, right.y, right.index)
    }
}
