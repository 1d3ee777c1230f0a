/// The results of a race of two contenders, `a` and `b`, compared seed by seed.
///
/// The two runs under one seed are a `Heat`. A `Comparison` summarizes one metric over all heats,
/// and the `verdict` says which side is cheaper and which is faster.
package struct RaceReport: Sendable {
    /// One of the two scenarios of a race.
    package enum Side: String, CaseIterable, Hashable, Sendable {
        case a
        case b

        /// The opposite side.
        package var other: Side { self == .a ? .b : .a }
    }

    /// One of the two scenarios, with its name.
    package struct Contender: Hashable, Sendable {
        /// The name in reports.
        package let name: String
        /// The scenario, with the first seed.
        package let scenario: Scenario

        /// Creates a contender.
        package init(name: String, scenario: Scenario) {
            self.name = name
            self.scenario = scenario
        }
    }

    /// The runs of both contenders under the same seed.
    package struct Heat: Hashable, Sendable {
        package let a: RunOutcome
        package let b: RunOutcome

        /// Creates a heat of two runs, which must have the same seed.
        package init(a: RunOutcome, b: RunOutcome) {
            precondition(
                a.seed == b.seed,
                "both runs of a heat need the same seed, not \(a.seed) and \(b.seed)")
            self.a = a
            self.b = b
        }

        /// The seed of both runs.
        package var seed: UInt64 { a.seed }

        /// The run of one side.
        package subscript(side: Side) -> RunOutcome { side == .a ? a : b }
    }

    /// A statistic of both contenders, over the seeds under which both measured it.
    package struct Comparison: Hashable, Sendable {
        package let a: MeanEstimate
        package let b: MeanEstimate
        /// The paired estimate of a minus b. Pairing by seed keeps random effects that are common
        /// to both from widening the confidence interval.
        package let difference: MeanEstimate

        /// The estimate for one side.
        package subscript(side: Side) -> MeanEstimate { side == .a ? a : b }

        /// The side with the lower mean; nil if the confidence interval of the difference contains
        /// 0 or is unknown.
        package var lower: Side? {
            guard let interval = difference.interval, !interval.contains(0) else { return nil }
            return interval.upperBound < 0 ? .a : .b
        }
    }

    package let a: Contender
    package let b: Contender
    /// The number of seeds that were asked for.
    package let requestedCount: Int
    /// The runs under the seeds that both finished, by ascending seeds.
    package let heats: [Heat]
    /// The challenge by which the user has asked to judge the runs; nil for none.
    package var chosenChallenge: BroadcastChallenge?

    /// Creates the report on `heats`, in any order.
    package init(a: Contender, b: Contender, requestedCount: Int, heats: [Heat]) {
        self.a = a
        self.b = b
        self.requestedCount = requestedCount
        self.heats = heats.sorted { $0.seed < $1.seed }
    }

    /// The contender on one side.
    package subscript(side: Side) -> Contender { side == .a ? a : b }

    /// True if the race was stopped before its last run.
    package var isPartial: Bool { heats.count < requestedCount }

    /// Returns the seeds under which the runs of `side` are not valid, ascending.
    package func invalidSeeds(of side: Side) -> [UInt64] {
        heats.lazy.filter { !$0[side].isValid }.map(\.seed)
    }

    /// Returns the number of runs of `side` that stay below `limits`.
    package func count(within limits: ChallengeLimits, of side: Side) -> Int {
        heats.count { $0[side].isWithin(limits) }
    }

    package func results(of side: Side) -> [ChallengeResult] {
        let scenario = self[side].scenario
        return BroadcastChallenge.applicable(scenario, chosen: chosenChallenge).map { challenge in
            challenge.result(of: heats.map { $0[side] }, in: scenario)
        }
    }

    /// Returns the comparison in `metric` over the seeds under which both contenders measured it.
    package func comparison(by metric: Metric) -> Comparison {
        let pairs = heats.compactMap { heat -> (a: Double, b: Double)? in
            guard let a = metric.value(in: heat.a), let b = metric.value(in: heat.b) else {
                return nil
            }
            return (a, b)
        }
        return Comparison(
            a: MeanEstimate(of: pairs.map(\.a)), b: MeanEstimate(of: pairs.map(\.b)),
            difference: MeanEstimate(of: pairs.map { $0.a - $0.b }))
    }

    /// The metrics that decide the race: usually the messages per client operation, and the maximum
    /// latency.
    ///
    /// If the clients of `a` send values at a fixed interval, they never read, whereas the usual
    /// cost counts reads among the operations. The bytes and the mean delivery time then decide.
    package var decidingMetrics: (cost: Metric, speed: Metric) {
        let sendsValuesAtInterval = a.scenario.workload.valueInterval != nil
        if sendsValuesAtInterval { return (cost: .bytes, speed: .meanDeliveryLatency) }

        let maximumLatency = Metric.latency(1)  // The quantile 1 is the maximum.
        return (cost: .messagesPerOperation, speed: maximumLatency)
    }

    /// The side whose values reach clearly fewer nodes; nil if both reach about as many, if
    /// the reach is unknown, or if an early end of the runs explains the difference.
    package var sideWithLowerReach: Side? {
        let reach = comparison(by: .reachedShare)
        guard let a = reach.a.mean, let b = reach.b.mean, !Metric.isSameReach(a, b) else {
            return nil
        }
        let side: Side = a < b ? .a : .b

        // A scenario's script can end its runs early, while values are still under way. If nothing
        // had gone wrong by then, the lower reach does not count against the side.
        let wasOnlyCutShort = heats.allSatisfy { $0[side].endsEarly && !$0[side].hasFailed }
        return wasOnlyCutShort ? nil : side
    }

    /// Returns the better side in `metric`; nil if neither is. The `sideWithLowerReach` loses in
    /// reach, and never wins in another metric, because it may have saved time and messages merely
    /// by leaving nodes out. In those other metrics, the significantly lower side is better.
    package func betterSide(in metric: Metric) -> Side? {
        guard isModelReliable else { return nil }
        if metric == .reachedShare { return sideWithLowerReach?.other }
        guard let lower = comparison(by: metric).lower, lower != sideWithLowerReach else {
            return nil
        }
        return lower
    }

    /// The verdict on the heats so far.
    package var verdict: RaceVerdict {
        let latencies = comparison(by: decidingMetrics.speed)
        let sidesWithOnlyValidRuns = Side.allCases.filter { invalidSeeds(of: $0).isEmpty }
        var verdict = RaceVerdict(
            complete: sidesWithOnlyValidRuns,
            cheaper: betterSide(in: decidingMetrics.cost),
            faster: betterSide(in: decidingMetrics.speed))
        verdict.areLatenciesKnown = latencies.difference.mean != nil
        verdict.isModelReliable = isModelReliable
        return verdict
    }

    /// The `Scenario.modelCaveat` of either side.
    package var modelCaveat: String? { a.scenario.modelCaveat ?? b.scenario.modelCaveat }

    private var isModelReliable: Bool { modelCaveat == nil }
}
