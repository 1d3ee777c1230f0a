package import Engine

/// A search for the cheapest settings with which a cluster meets all goals. It answers questions
/// such as: which settings send the fewest messages, and still meet `p99 <= 1s`?
///
/// The *period* is the interval between a node's messages; a longer period is taken to be slower
/// and cheaper. The *others* are the remaining settings, such as the topology.
///
/// A *trial* is a choice of settings with the results of its simulated runs, and the *baseline* is
/// the trial of the user's current settings. The goals must be met under each *condition*, such as
/// 100 and 1000 nodes. They are about *dissemination*, how fast values spread, or about *failure
/// detection*, how the nodes notice a crash.
///
/// The search repeats two steps, so that only the likely answer gets many runs:
///
/// 1. A `PeriodSearch` finds the longest period that meets the goals for each choice of the other
///    settings, with quick trials. It drops a choice once it cannot beat the cheapest so far.
/// 2. The cheapest choice gets a full trial. If that misses the goals, step 1 goes on without it.
package struct SettingSearch: Sendable {
    package private(set) var space: SearchSpace
    /// The settings before the search, in the order of `space.axes`: the period first.
    package private(set) var current: [SearchSpace.SettingChoice]
    /// True if the current settings win whenever they meet the goals, even at a higher cost.
    private let keepsCurrent: Bool
    private let runner: TrialRunner
    /// The number of periods to show on each side of the answer.
    private let neighborCount: Int

    /// The smallest ratio of two costs that counts as a difference.
    private static let significantCostRatio = 1.05

    package var goals: [Goal] { runner.goals }
    /// The metric to minimize.
    package var cost: Quantity { runner.cost }
    /// The number of seeds for a full trial.
    package var seedCount: Int { runner.seedCount }

    /// `scenarios` returns a scenario with the given settings for each condition; nil if the
    /// settings are inconsistent. If `isBrief` is true, the answer has only the best period.
    package init(
        _ space: SearchSpace, current: [SearchSpace.SettingChoice], keepsCurrent: Bool = false,
        goals: [Goal], cost: Quantity, seedCount: Int, isBrief: Bool = false,
        scenarios: @escaping @Sendable ([SearchSpace.SettingChoice]) -> [Scenario]?
    ) {
        self.space = space
        self.current = current
        self.keepsCurrent = keepsCurrent
        runner = TrialRunner(goals: goals, cost: cost, seedCount: seedCount, scenarios: scenarios)

        let neighborsPerSide = runner.isAboutFailureDetection ? 1 : 2
        neighborCount = isBrief ? 0 : neighborsPerSide
    }

    /// Runs the search, using and extending `cache`. The first rule that applies decides:
    ///
    /// 1. The current settings are to be kept, are in the space and meet the goals: they win.
    /// 2. The cluster stays partitioned, and may get a rejoin interval: search with that interval.
    /// 3. Otherwise, search the space as it is.
    package func advice(with cache: RunCache) throws -> Advice {
        // There is no baseline if the current settings are inconsistent.
        let baseline = try trial(of: current, with: cache)
        if let baseline {
            if let advice = try adviceToKeepCurrent(baseline, with: cache) { return advice }
            if try needsRejoinInterval(baseline, with: cache) {
                return try adviceWithRejoinInterval(with: cache)
            }
        }
        return try adviceFromSearch(baseline: baseline, with: cache)
    }

    /// Returns the full trial of `settings`; nil if they are inconsistent.
    package func trial(
        of settings: [SearchSpace.SettingChoice], with cache: RunCache
    ) throws -> Trial? {
        try runner.fullTrial(of: settings, with: cache)
    }

    /// Returns the scenario that the search uses for run `number` of `scenario`, counted from 0.
    package func scenarioForRun(_ number: Int, of scenario: Scenario) -> Scenario {
        runner.scenarioForRun(number, of: scenario)
    }

    // MARK: Searching

    private func adviceFromSearch(baseline: Trial?, with cache: RunCache) throws -> Advice {
        let (others, periodIndex) = try bestChoice(with: cache)
        let trials = try neighborTrials(around: periodIndex, others: others, with: cache)

        // The trials are in the order of their periods, and the longest period is the cheapest.
        return Advice(
            trials: trials, bestIndex: trials.lastIndex(where: \.meetsGoals), baseline: baseline,
            runCount: cache.count)
    }

    /// Returns the cheapest settings that meet the goals, or else those that come closest.
    private func bestChoice(with cache: RunCache) throws -> (
        others: [SearchSpace.SettingChoice], periodIndex: Int
    ) {
        // In failure detection, a long period notices crashes late, and a short period declares
        // live nodes dead. Perhaps only one period does neither, so none may be skipped.
        var search = PeriodSearch(in: space, maySkipPeriods: !runner.isAboutFailureDetection)

        try searchPeriods(in: &search, with: cache)
        while let index = preferredIndex(among: search.candidates) {
            let candidate = search.candidates[index]
            let settings = space.settings(
                periodIndex: candidate.goodIndex, others: candidate.others)
            guard let trial = try trial(of: settings, with: cache), !trial.meetsGoals else {
                return (candidate.others, candidate.goodIndex)
            }

            search.refute(at: index, by: trial)
            try searchPeriods(in: &search, with: cache)
        }

        let closest = search.candidates.min { $0.closestLimitRatio < $1.closestLimitRatio }
        // There are no candidates only if an axis has no values.
        guard let closest else { throw CancellationError() }
        return (closest.others, closest.closestIndex)
    }

    private func searchPeriods(in search: inout PeriodSearch, with cache: RunCache) throws {
        while case let indices = search.indicesToTry(), !indices.isEmpty {
            // Quick trials come first, because their results may make full trials needless.
            let quickIndices = indices.filter { !search.candidates[$0].needsFullTrials }
            let areQuick = !quickIndices.isEmpty
            let chosenIndices = areQuick ? quickIndices : indices

            let choices = chosenIndices.map { index in
                let candidate = search.candidates[index]
                return space.settings(periodIndex: candidate.nextIndex, others: candidate.others)
            }
            let run = areQuick ? runner.quickTrials : runner.fullTrials
            for (index, trial) in zip(chosenIndices, try run(choices, cache)) {
                search.record(trial, at: index)
            }
        }
    }

    /// Returns the index of the cheapest candidate that has met the goals; nil if none has. Of
    /// those that nearly tie, the nearest to the current settings wins, and then the one that is
    /// furthest from the limits.
    private func preferredIndex(among candidates: [PeriodSearch.Candidate]) -> Int? {
        let successful = candidates.indices.filter { candidates[$0].hasMetGoals }
        guard let lowestCost = successful.map({ candidates[$0].goodCost }).min() else { return nil }

        func rank(_ index: Int) -> (distance: Int, limitRatio: Double) {
            let candidate = candidates[index]
            let limitRatio = candidate.goodTrial?.worstRatioToGoalLimit ?? .infinity
            return (distanceFromCurrent(candidate.others), limitRatio)
        }
        let maxTiedCost = lowestCost * Self.significantCostRatio
        let tied = successful.filter { candidates[$0].goodCost <= maxTiedCost }
        return tied.min { rank($0) < rank($1) }
    }

    /// Runs `others` in full at the period with `periodIndex` and at the periods next to it.
    /// Returns the trials by ascending period, without those whose settings are inconsistent.
    private func neighborTrials(
        around periodIndex: Int, others: [SearchSpace.SettingChoice], with cache: RunCache
    ) throws -> [Trial] {
        let wanted = (periodIndex - neighborCount)..<(periodIndex + neighborCount + 1)
        let periodIndices = space.period.values.indices.clamped(to: wanted)
        let choices = periodIndices.map { space.settings(periodIndex: $0, others: others) }
        return try runner.fullTrials(of: choices, with: cache).compactMap(\.self)
    }

    // MARK: Current settings

    private var currentPeriod: SearchSpace.SettingChoice { current[0] }

    private var currentOthers: ArraySlice<SearchSpace.SettingChoice> { current.dropFirst() }

    /// Returns the size of the change from the current settings, not counting the period. It breaks
    /// ties between candidates. For goals about the spread of values, any change has the size 1.
    private func distanceFromCurrent(_ others: [SearchSpace.SettingChoice]) -> Int {
        if runner.isAboutFailureDetection { return changeInSuspicionMultiplier(others) }

        let hasChanges = zip(others, currentOthers).contains { new, old in new != old }
        return hasChanges ? 1 : 0
    }

    /// Returns the change in `suspicion-mult`, the only setting of failure detection besides the
    /// period: 2 for a change from 4 to 6. Its size matters, because a short suspicion time-out is
    /// as cheap as a long one, but kills paused nodes.
    private func changeInSuspicionMultiplier(_ others: [SearchSpace.SettingChoice]) -> Int {
        var distance = 0
        for (new, old) in zip(others, currentOthers) where new != old {
            // The values are texts, such as `4`. If neither is a number, the change counts as 1.
            let newNumber = Int(new.text) ?? 0
            let oldNumber = Int(old.text) ?? 1
            distance += abs(newNumber - oldNumber)
        }
        return distance
    }

    /// Returns the advice to keep the current settings; nil if a search is needed. They are kept
    /// only if the space offers each of their values.
    private func adviceToKeepCurrent(_ baseline: Trial, with cache: RunCache) throws -> Advice? {
        guard keepsCurrent, baseline.meetsGoals else { return nil }

        let isCurrentInSpace = zip(space.axes, current).allSatisfy { axis, setting in
            axis.values.contains(setting.text)
        }
        guard isCurrentInSpace,
            let periodIndex = space.period.values.firstIndex(of: currentPeriod.text)
        else { return nil }

        let trials = try neighborTrials(
            around: periodIndex, others: Array(currentOthers), with: cache)
        guard let index = trials.firstIndex(where: { $0.settings == current }) else { return nil }
        return Advice(
            trials: trials, bestIndex: index, baseline: baseline, keepsCurrent: true,
            runCount: cache.count)
    }

    // MARK: Rejoining

    /// Returns true if a rejoin interval may be added, and the cluster needs one: values stay
    /// missing, and live nodes consider each other dead until the end (split brain). Faster gossip
    /// cannot repair that.
    private func needsRejoinInterval(_ baseline: Trial, with cache: RunCache) throws -> Bool {
        guard space.mayAddRejoinInterval, !baseline.meetsGoals else { return false }

        let doValuesStayMissing = baseline.maxLatencyMilliseconds == .infinity
        guard doValuesStayMissing else { return false }

        let faulty = baseline.scenarios.filter { $0.hasFaults || $0.network.loss > 0 }
        for number in baseline.runs[0].indices {
            // Only a run that measures failure detection reports who was declared dead.
            let results = try cache.runs(
                of: faulty.map { scenarioForRun(number, of: $0) }, measuring: [],
                isAboutFailureDetection: true)

            // A false positive has no duration if some nodes never considered the node alive again.
            let falsePositives = results.compactMap(\.membershipReport).flatMap(\.falsePositives)
            let isAnyPermanent = falsePositives.contains { $0.duration == nil }
            if isAnyPermanent { return true }
        }
        return false
    }

    /// Runs the search with the longest rejoin interval at which the current settings meet the
    /// goals, or with the shortest interval if they never do.
    private func adviceWithRejoinInterval(with cache: RunCache) throws -> Advice {
        var search = self
        let longestFirst = SearchSpace.rejoinAxis.values
        for interval in longestFirst {
            search.space = space.rejoining(every: interval)
            search.current = current + [SearchSpace.rejoinAxis.withValue(interval)]
            let trial = try trial(of: search.current, with: cache)
            if let trial, trial.meetsGoals { break }
        }

        // `rejoining` has cleared `mayAddRejoinInterval`, so this call does not come back here.
        var advice = try search.advice(with: cache)

        // `search` counts the interval among its current settings, but to the user it is new. So
        // the baseline is the trial with `0s`, which turns rejoining off.
        let withoutRejoining = current + [SearchSpace.rejoinAxis.withValue("0s")]
        advice.baseline = try trial(of: withoutRejoining, with: cache)
        advice.keepsCurrent = false
        return advice
    }
}
