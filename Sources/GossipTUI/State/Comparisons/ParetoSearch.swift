import Charts
import Engine

/// The search for the Pareto front of latency and messages, and the user's choice of a point on it.
/// The *front* consists of the combinations of settings that no other combination *dominates*, by
/// being better in one of the two and no worse in the other.
///
/// The `plan` lists combinations of settings, and each is run with several seeds. This type runs
/// nothing itself: after `search`, the model runs the `remainingRuns` in the background, and passes
/// their outcomes to `add` in the same order. Each call computes the front again, so `TradeOffPane`
/// can draw it while the search goes on.
///
/// The *challenges* are the Gossip Glomers exercises 3d and 3e, which limit latency and messages.
/// For their standard setup there is a ready-made plan (`plan.isForChallenge`). Any other plan
/// varies the user's own scenario, `plan.baseScenario`.
struct ParetoSearch: Hashable {
    /// A combination of settings on the front.
    struct Combination: Hashable {
        let scenario: Scenario
        /// The settings in which the combinations differ: `tree4, 50 ms`.
        let name: String
        /// The short name, for labelling a point in the chart.
        let label: String
        /// The position in the chart: the mean latency and messages of its runs.
        let tradeOff: TradeOff
        /// The verdicts on its runs; empty unless they have the load of the challenges.
        let results: [ChallengeResult]
    }

    private(set) var plan = ParetoPlan.challenge
    /// The outcomes of the runs finished so far: of every combination with the first seed, then of
    /// every combination with the second seed, and so on.
    private var outcomes: [RunOutcome] = []
    /// True while the search is running.
    private(set) var isSearching = false
    /// The front, by ascending latency.
    private(set) var combinations: [Combination] = []
    /// The chart positions of the dominated combinations.
    private(set) var dominatedPoints: [TradeOff] = []
    /// The recommended combination, which the chart marks with a star; nil if there is none. It has
    /// the fewest messages among those that pass the challenges or, in any other plan, among those
    /// that are no slower than the user's own settings.
    private(set) var best: Combination?
    /// The scenario to which the user has moved the cursor on the front; nil before any move.
    @Indirect private var cursorScenario: Scenario?
    /// The scenario from the front that the user has last applied to the cluster; nil if none.
    @Indirect var appliedScenario: Scenario?

    private var runCount: Int { plan.scenarios.count * plan.seedCount }

    /// The share of the runs that are finished, 0...1.
    var finishedFraction: Double { Double(outcomes.count) / Double(runCount) }

    /// The runs that are not finished, in the order of `outcomes`.
    var remainingRuns: [Scenario] {
        let runs = (0..<UInt64(plan.seedCount)).flatMap { seed in
            plan.scenarios.map { $0.seeded(seed) }
        }
        return Array(runs.dropFirst(outcomes.count))
    }

    /// True if all runs are finished, and none of the combinations can be compared.
    var hasFailed: Bool { outcomes.count == runCount && combinations.isEmpty }

    /// True if the searched scenario has the cluster and the load of the challenges, so that the
    /// chart shows their limits.
    var showsChallengeLimits: Bool { ChallengeLimits.areMeant(for: plan.baseScenario) }

    /// The combination under the cursor: the one to which the user has moved it, or else `best`, or
    /// else the fastest. Nil if there is no front.
    var selectedCombination: Combination? {
        combinations.first { $0.scenario == cursorScenario } ?? best ?? combinations.first
    }

    // MARK: The user's actions

    /// Starts a search, or resumes it if the plan is the same. Does nothing if it is complete.
    mutating func search(_ plan: ParetoPlan) {
        if plan != self.plan {
            // Start afresh, but remember what the user has applied.
            let appliedScenario = appliedScenario
            self = ParetoSearch()
            self.plan = plan
            self.appliedScenario = appliedScenario
        }
        isSearching = outcomes.count < runCount
    }

    mutating func stop() { isSearching = false }

    /// Moves the cursor by `step` places along the front, and stops at its ends.
    mutating func choose(_ step: Int) {
        guard let selectedCombination, let index = combinations.firstIndex(of: selectedCombination)
        else { return }
        let newIndex = min(max(0, index + step), combinations.count - 1)
        cursorScenario = combinations[newIndex].scenario
    }

    // MARK: Computing the front

    /// Adds the outcomes of the next runs.
    mutating func add(_ finished: [RunOutcome]) {
        guard !finished.isEmpty else { return }
        outcomes += finished
        if outcomes.count == runCount { isSearching = false }
        updateFront(SweepReport(outcomesByCombination()))
    }

    /// Groups the outcomes by combination. With three combinations A, B and C, they are in the
    /// order A B C A B C …, so those of one combination are three places apart.
    private func outcomesByCombination() -> [SweepReport.Combination] {
        let combinationCount = plan.scenarios.count
        let scenariosWithOutcome = plan.scenarios.prefix(outcomes.count)
        return scenariosWithOutcome.enumerated().map { index, scenario in
            let ownIndices = stride(from: index, to: outcomes.count, by: combinationCount)
            return SweepReport.Combination(
                scenario: scenario, outcomes: ownIndices.map { outcomes[$0] })
        }
    }

    /// Replaces `combinations`, `best` and `dominatedPoints` with the results in `report`.
    mutating func updateFront(_ report: SweepReport) {
        let latencyMetric = report.latencyMetric
        let front = report.front.map { report.combinations[$0] }
        combinations = front.compactMap { combination in
            guard let place = TradeOff(combination, by: latencyMetric) else { return nil }
            let scenario = combination.scenario
            return Combination(
                scenario: scenario, name: plan.name(of: scenario), label: plan.label(of: scenario),
                tradeOff: place, results: report.challenges.map(combination.result))
        }

        if plan.isForChallenge {
            best = bestForChallenge(among: front)
        } else {
            // The user's own settings are the plan's first combination. They may be off the front.
            best = cheapest(noSlowerThan: report.combinations.first, by: latencyMetric)
        }

        let frontIndices = Set(report.front)
        let dominated = report.combinations.indices
            .filter { !frontIndices.contains($0) }
            .map { report.combinations[$0] }
        // A combination with a failed or unmeasured run is not drawn.
        dominatedPoints = dominated.filter { $0.isComparable(by: report.axes) }
            .compactMap { TradeOff($0, by: latencyMetric) }
    }

    /// Returns the combination with the fewest messages that passes 3d and 3e, or else 3e alone.
    private func bestForChallenge(among front: [SweepReport.Combination]) -> Combination? {
        let candidates = SweepReport(front)
        let both = BroadcastChallenge.withLimits
        let winner =
            candidates.cheapest(passing: both)
            ?? candidates.cheapest(passing: both.filter { $0.limits == .challenge3e })
        return combinations.first { $0.scenario == winner?.scenario }
    }

    /// Returns the combination on the front with the fewest messages that is no slower than `own`.
    private func cheapest(noSlowerThan own: SweepReport.Combination?, by latencyMetric: Metric)
        -> Combination?
    {
        guard let own, let ownPlace = TradeOff(own, by: latencyMetric) else { return nil }
        // `x` is the latency. Along the front it rises while the messages fall, so the last
        // combination that is fast enough is the cheapest.
        return combinations.last { $0.tradeOff.x <= ownPlace.x }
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
