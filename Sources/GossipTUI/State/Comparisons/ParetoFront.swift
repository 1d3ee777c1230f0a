import Charts
import Engine

/// The Pareto front of latency and messages, as far as a `ParetoSearch` has found it.
///
/// One combination *dominates* another if it is better in latency or messages, and no worse in the
/// other. The front consists of the combinations that are not dominated.
struct ParetoFront: Hashable {
    struct Point: Hashable {
        let scenario: Scenario
        /// The settings in which the combinations differ: `tree4, 50 ms`.
        let name: String
        /// The short name, for labelling the point in the chart.
        let label: String
        /// The position in the chart: the mean latency and messages of its runs.
        let tradeOff: TradeOff
        /// The verdicts on its runs; empty unless they have the load of the challenges.
        let results: [ChallengeResult]
        /// The runs that are no slower than the user's own settings; nil in a search for the
        /// challenges.
        var noSlowerTally: RunTally?
    }

    /// The points of the front, by ascending latency.
    private(set) var points: [Point] = []
    /// The recommended point, which the chart marks with a star; nil if there is none. It has the
    /// fewest messages among those that pass the challenges or, if the plan varies the user's own
    /// settings, among those that are no slower than these.
    private(set) var best: Point?
    private(set) var dominatedPositions: [TradeOff] = []

    init() {}

    /// Creates the front from `report`, which has the outcomes of the combinations of `plan`.
    init(from report: SweepReport, of plan: ParetoPlan) {
        let latencyMetric = report.latencyMetric
        let frontIndices = Set(report.front)
        let undominated = report.front.map { report.combinations[$0] }
        let dominated = report.combinations.indices
            .filter { !frontIndices.contains($0) }
            .map { report.combinations[$0] }

        // The user's own settings are the plan's first combination. They may be off the front.
        let own = plan.isForChallenge ? nil : report.combinations.first
        let ownLatency = own?.latencies(by: latencyMetric).decisiveRun(by: \.self)

        points = undominated.compactMap { combination in
            guard let position = TradeOff(combination, by: latencyMetric) else { return nil }
            let scenario = combination.scenario
            let latencies = combination.latencies(by: latencyMetric)
            return Point(
                scenario: scenario, name: plan.name(of: scenario), label: plan.label(of: scenario),
                tradeOff: position, results: report.challenges.map(combination.result),
                noSlowerTally: ownLatency.map { limit in
                    RunTally(latencies.count { $0 <= limit }, of: latencies.count)
                })
        }

        if plan.isForChallenge {
            best = bestForChallenges(among: undominated)
        } else {
            // Along the front, the latency rises while the messages fall.
            best = points.last { $0.noSlowerTally?.isEnough ?? false }
        }

        // A combination with a failed or unmeasured run is not drawn.
        dominatedPositions = dominated.filter { $0.isComparable(by: report.axes) }
            .compactMap { TradeOff($0, by: latencyMetric) }
    }

    /// Returns the point with the fewest messages that passes 3d and 3e, or else 3e alone.
    private func bestForChallenges(among undominated: [SweepReport.Combination]) -> Point? {
        let challenges3dAnd3e = BroadcastChallenge.withLimits
        let only3e = challenges3dAnd3e.filter { $0.limits == .challenge3e }
        let candidates = SweepReport(undominated)
        let winner =
            candidates.cheapest(passing: challenges3dAnd3e) ?? candidates.cheapest(passing: only3e)
        return points.first { $0.scenario == winner?.scenario }
    }
}

extension SweepReport.Combination {
    /// Returns the latency of each run; infinity where there was none to measure.
    fileprivate func latencies(by metric: Metric) -> [Double] {
        outcomes.map { metric.value(in: $0) ?? .infinity }
    }
}

extension TradeOff {
    /// Creates the chart position of a sweep's combination; nil if a statistic is missing.
    fileprivate init?(_ combination: SweepReport.Combination, by latencyMetric: Metric) {
        guard let latency = combination.outcomes.mean(of: latencyMetric).mean,
            let messages = combination.outcomes.mean(of: .messagesPerOperation).mean
        else { return nil }
        self.init(latency: latency, messages: messages)
    }
}
