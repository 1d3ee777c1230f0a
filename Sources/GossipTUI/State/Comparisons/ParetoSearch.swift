import Charts
import Engine

/// The search for the `ParetoFront`, and the user's choice of a point on it.
///
/// This type runs nothing itself: after `search`, the model runs the `remainingRuns` in the
/// background, and passes their outcomes to `add` in the same order. Each call computes the front
/// again, so `TradeOffPane` can draw it while the search goes on.
///
/// A *survey* runs every combination with a few seeds. The best one may merely have been lucky, so
/// it is then *confirmed* with more seeds. If it fails, the next best is confirmed.
struct ParetoSearch: Hashable {
    private(set) var plan = ParetoPlan.challenge
    /// The outcomes of the `runs` that are finished, in that order.
    private var outcomes: [RunOutcome] = []
    /// The combinations that have got more seeds, as indices of the plan's scenarios.
    private var confirmedIndices: [Int] = []
    private(set) var isSearching = false
    private var front = ParetoFront()
    /// The scenario to which the user has moved the cursor on the front; nil before any move.
    @Indirect private var cursorScenario: Scenario?
    /// The scenario from the front that the user has last applied to the cluster; nil if none.
    @Indirect var appliedScenario: Scenario?

    var combinations: [ParetoFront.Point] { front.points }
    var dominatedPoints: [TradeOff] { front.dominatedPositions }
    var best: ParetoFront.Point? { front.best }

    private var surveyRunCount: Int { plan.scenarios.count * plan.seedCount }

    /// The runs that are planned so far. The survey has every combination with the first seed, then
    /// every combination with the second seed, and so on.
    private var runs: [(index: Int, seed: Int)] {
        let survey = (0..<plan.seedCount).flatMap { seed in
            plan.scenarios.indices.map { (index: $0, seed: seed) }
        }
        let confirmations = confirmedIndices.flatMap { index in
            (plan.seedCount..<RunTally.usualRunCount).map { (index: index, seed: $0) }
        }
        return survey + confirmations
    }

    private var isComplete: Bool { outcomes.count == runs.count }

    /// The progress, 0...1. The number of confirmations is not known beforehand.
    var finishedFraction: Double {
        isComplete ? 1 : min(0.99, Double(outcomes.count) / Double(surveyRunCount))
    }

    /// The planned runs that are not finished. Once they are, there may be others.
    var remainingRuns: [Scenario] {
        runs.dropFirst(outcomes.count).map { plan.scenarios[$0.index].seeded(UInt64($0.seed)) }
    }

    /// True if all runs are finished, and none of the combinations can be compared.
    var hasFailed: Bool { front.points.isEmpty && isComplete }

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
        isSearching = !isComplete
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
        let combinations = outcomesByCombination()
        updateFront(SweepReport(combinations))
        guard isComplete else { return }

        // The user's own settings, which come first, set the limit that the best must keep.
        let best = combinations.firstIndex { $0.scenario == front.best?.scenario }
        let deciding = plan.isForChallenge || front.points.isEmpty ? [best] : [0, best]
        let unconfirmed = deciding.compactMap(\.self).first { !confirmedIndices.contains($0) }
        if let unconfirmed {
            confirmedIndices.append(unconfirmed)
        } else {
            isSearching = false
        }
    }

    /// Returns the combinations that have outcomes, in the order of the plan.
    private func outcomesByCombination() -> [SweepReport.Combination] {
        var grouped = [[RunOutcome]](repeating: [], count: plan.scenarios.count)
        for (run, outcome) in zip(runs, outcomes) { grouped[run.index].append(outcome) }
        return zip(plan.scenarios, grouped).prefix(outcomes.count).map(SweepReport.Combination.init)
    }

    mutating func updateFront(_ report: SweepReport) {
        front = ParetoFront(from: report, of: plan)
    }
}
