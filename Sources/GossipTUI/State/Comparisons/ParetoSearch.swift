import Charts
import Engine

/// The search for the `ParetoFront`, and the user's choice of a point on it.
///
/// This type runs nothing itself: after `search`, the model runs the `remainingRuns` in the
/// background, and passes their outcomes to `add` in the same order. Each call computes the front
/// again, so `TradeOffPane` can draw it while the search goes on.
struct ParetoSearch: Hashable {
    private(set) var plan = ParetoPlan.challenge
    /// The outcomes of the runs finished so far: of every combination with the first seed, then of
    /// every combination with the second seed, and so on.
    private var outcomes: [RunOutcome] = []
    private(set) var isSearching = false
    private var front = ParetoFront()
    /// The scenario to which the user has moved the cursor on the front; nil before any move.
    @Indirect private var cursorScenario: Scenario?
    /// The scenario from the front that the user has last applied to the cluster; nil if none.
    @Indirect var appliedScenario: Scenario?

    var combinations: [ParetoFront.Point] { front.points }
    var dominatedPoints: [TradeOff] { front.dominatedPositions }
    var best: ParetoFront.Point? { front.best }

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
    var hasFailed: Bool { outcomes.count == runCount && front.points.isEmpty }

    /// True if the searched scenario has the cluster and the load of the challenges, so that the
    /// chart shows their limits.
    var showsChallengeLimits: Bool { ChallengeLimits.areMeant(for: plan.baseScenario) }

    /// The combination under the cursor: the one to which the user has moved it, or else `best`, or
    /// else the fastest. Nil if there is no front.
    var selectedCombination: ParetoFront.Point? {
        front.points.first { $0.scenario == cursorScenario } ?? best ?? front.points.first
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
        guard let selectedCombination, let index = front.points.firstIndex(of: selectedCombination)
        else { return }
        let newIndex = min(max(0, index + step), front.points.count - 1)
        cursorScenario = front.points[newIndex].scenario
    }

    // MARK: Computing the front

    /// Adds the outcomes of the next runs.
    mutating func add(_ finished: [RunOutcome]) {
        guard !finished.isEmpty else { return }
        outcomes += finished
        if outcomes.count == runCount { isSearching = false }
        updateFront(SweepReport(outcomesByCombination()))
    }

    /// Groups the outcomes by the plan's combinations. With three combinations A, B and C, they
    /// are in the order A B C A B C …, so those of one combination are three places apart.
    private func outcomesByCombination() -> [SweepReport.Combination] {
        let combinationCount = plan.scenarios.count
        let scenariosWithOutcome = plan.scenarios.prefix(outcomes.count)
        return scenariosWithOutcome.enumerated().map { index, scenario in
            let ownIndices = stride(from: index, to: outcomes.count, by: combinationCount)
            return SweepReport.Combination(
                scenario: scenario, outcomes: ownIndices.map { outcomes[$0] })
        }
    }

    mutating func updateFront(_ report: SweepReport) {
        front = ParetoFront(from: report, of: plan)
    }
}
