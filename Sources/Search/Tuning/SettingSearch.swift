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
/// The search has three phases, with ever fewer settings and more runs for each:
///
/// 1. A `PeriodSearch` finds the longest period that meets the goals for each choice of the other
///    settings, with quick trials. It drops a choice once it cannot beat the cheapest so far.
/// 2. The cheapest choices, the *finalists*, are ranked with several seeds.
/// 3. The best finalists are run *in full*, with all seeds and for the whole time, at their own
///    period and at the periods next to it.
package struct SettingSearch: Sendable {
    /// A choice of settings that met the goals in the first phase.
    private struct Finalist {
        let others: [SearchSpace.SettingChoice]
        /// The index of the period among the values of `space.period`.
        var periodIndex: Int
        /// The cost in the latest trial that met the goals.
        var cost: Double
        /// The tail latency in the second phase, which breaks ties.
        var tailLatencyMilliseconds = 0.0
    }

    /// A finalist that met the goals in the third phase.
    private struct Winner {
        let others: [SearchSpace.SettingChoice]
        /// The trials at the periods around the finalist's, the shortest period first.
        let trials: [Trial]
        /// The cost at the longest of those periods that meets the goals.
        let cost: Double
    }

    package private(set) var space: SearchSpace
    /// The settings before the search, in the order of `space.axes`: the period first.
    package private(set) var current: [SearchSpace.SettingChoice]
    /// True if the current settings win whenever they meet the goals, even at a higher cost.
    private let keepsCurrent: Bool
    private let runner: TrialRunner
    /// The number of shorter periods to show next to the answer.
    private let fasterNeighborCount: Int
    /// The number of longer periods to show next to the answer.
    private let slowerNeighborCount: Int

    private static let maxFinalistCount = 4
    /// The smallest ratio of two costs that counts as a difference.
    private static let significantCostRatio = 1.05

    package var goals: [Goal] { runner.goals }
    /// The metric to minimize.
    package var cost: Quantity { runner.cost }
    /// The number of seeds for a trial in full.
    package var seedCount: Int { runner.seedCount }

    /// `scenarios` returns a scenario with the given settings for each condition; nil if the
    /// settings are inconsistent. If `isBrief` is true, the answer shows only the next shorter
    /// period beside the best period.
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
        fasterNeighborCount = isBrief ? 1 : neighborsPerSide
        slowerNeighborCount = isBrief ? 0 : neighborsPerSide
    }

    /// Runs the search, using and extending `cache`. The first rule that applies decides:
    ///
    /// 1. The current settings are to be kept, are in the space and meet the goals: they win.
    /// 2. The cluster stays partitioned, and may get a rejoin interval: search with that interval.
    /// 3. Otherwise, search the space as it is.
    package func advice(with cache: RunCache) throws -> Advice {
        // A baseline that may be the answer gets more seeds until it clearly meets or misses the
        // goals. There is no baseline if the current settings are inconsistent.
        let baseline =
            if keepsCurrent {
                try runner.trialUntilDecided(of: current, with: cache)
            } else {
                try runner.trial(of: current, seedCount: seedCount, with: cache)
            }

        if let baseline {
            if let advice = try adviceToKeepCurrent(baseline, with: cache) { return advice }
            if try needsRejoinInterval(baseline, with: cache) {
                return try adviceWithRejoinInterval(with: cache)
            }
        }
        return try adviceFromSearch(baseline: baseline, with: cache)
    }

    /// Runs `settings` with few seeds if they are far from the limits, and with more if the verdict
    /// is close. Returns nil if the settings are inconsistent.
    package func trial(
        of settings: [SearchSpace.SettingChoice], with cache: RunCache
    ) throws -> Trial? {
        try runner.trialWithSeedsAsNeeded(of: settings, with: cache)
    }

    /// Returns the scenario that the search uses for run `number` of `scenario`, counted from 0.
    package func scenarioForRun(_ number: Int, of scenario: Scenario) -> Scenario {
        runner.scenarioForRun(number, of: scenario)
    }

    // MARK: The three phases

    private func adviceFromSearch(baseline: Trial?, with cache: RunCache) throws -> Advice {
        // 1. Find a period for each choice of the other settings.
        let candidates = try searchPeriods(with: cache)

        // 2. Rank the cheapest choices.
        let finalists = try confirmed(finalists(among: candidates), with: cache)
        let ranking = ranked(finalists)

        // 3. Run the best in full. The answer shows the `trials` of one choice at several periods.
        let trials: [Trial]
        var runnersUp: [Finalist] = []
        if let winner = try winner(in: ranking, with: cache) {
            trials = winner.trials
            runnersUp = ranking.filter { $0.others != winner.others }
        } else {
            // No finalist meets the goals, so show the candidate that came closest, at the period
            // where it did.
            let closest = candidates.min { $0.closestLimitRatio < $1.closestLimitRatio }
            // There are no candidates only if an axis has no values.
            guard let closest else { throw CancellationError() }
            trials = try neighborTrials(
                around: closest.closestIndex, others: closest.others, with: cache)
        }

        // The trials are in the order of their periods, and the longest period is the cheapest.
        return Advice(
            trials: trials, bestIndex: trials.lastIndex(where: \.meetsGoals), baseline: baseline,
            runCount: cache.count,
            alternatives: runnersUp.map { (settings: settings(of: $0), cost: $0.cost) })
    }

    private func searchPeriods(with cache: RunCache) throws -> [PeriodSearch.Candidate] {
        // In failure detection, a long period notices crashes late, and a short period declares
        // live nodes dead. Perhaps only one period does neither, so none may be skipped.
        var search = PeriodSearch(in: space, maySkipPeriods: !runner.isAboutFailureDetection)

        while true {
            let indices = search.indicesToTry()
            if indices.isEmpty { return search.candidates }

            let choices = indices.map { index in
                let candidate = search.candidates[index]
                return space.settings(periodIndex: candidate.nextIndex, others: candidate.others)
            }
            let trials = try runner.quickTrials(of: choices, with: cache)
            for (index, trial) in zip(indices, trials) { search.record(trial, at: index) }
        }
    }

    /// Returns the cheapest few candidates that have met the goals. Ties go to those nearest to the
    /// current settings.
    private func finalists(among candidates: [PeriodSearch.Candidate]) -> [Finalist] {
        let successful = candidates.filter(\.hasMetGoals).map { candidate in
            Finalist(
                others: candidate.others, periodIndex: candidate.goodIndex, cost: candidate.goodCost
            )
        }
        let cheapestFirst = successful.sorted {
            ($0.cost, distanceFromCurrent($0)) < ($1.cost, distanceFromCurrent($1))
        }
        return Array(cheapestFirst.prefix(Self.maxFinalistCount))
    }

    /// Runs the finalists with several seeds, and shortens the period of each until it meets the
    /// goals. A finalist that misses them even at the shortest period is dropped.
    private func confirmed(_ finalists: [Finalist], with cache: RunCache) throws -> [Finalist] {
        var confirmed: [Finalist] = []
        var pending = finalists
        while !pending.isEmpty {
            let trials = try runner.trials(
                of: pending.map(settings(of:)), seedCount: max(2, seedCount / 2), isShortened: true,
                with: cache)

            var toRetry: [Finalist] = []
            for (var finalist, trial) in zip(pending, trials) {
                if let trial, trial.meetsGoals {
                    finalist.cost = trial.cost
                    finalist.tailLatencyMilliseconds = trial.tailLatencyMilliseconds
                    confirmed.append(finalist)
                } else if finalist.periodIndex > 0 {
                    finalist.periodIndex -= 1
                    toRetry.append(finalist)
                }
            }
            pending = toRetry
        }
        return confirmed
    }

    /// Returns the finalists, the cheapest first. Those that nearly tie with the cheapest are
    /// ordered by their distance from the current settings, and then by their tail latency.
    private func ranked(_ finalists: [Finalist]) -> [Finalist] {
        let cheapestFirst = finalists.sorted { $0.cost < $1.cost }
        guard let cheapest = cheapestFirst.first else { return [] }

        let maxTiedCost = cheapest.cost * Self.significantCostRatio
        var tied = Array(cheapestFirst.prefix { $0.cost <= maxTiedCost })
        tied.sort {
            (distanceFromCurrent($0), $0.tailLatencyMilliseconds)
                < (distanceFromCurrent($1), $1.tailLatencyMilliseconds)
        }
        return tied + cheapestFirst.dropFirst(tied.count)
    }

    /// Runs the finalists in full, in the order of `ranking`, and returns the first that meets the
    /// goals, unless a later one is significantly cheaper. Returns nil if none meets them.
    private func winner(in ranking: [Finalist], with cache: RunCache) throws -> Winner? {
        var winner: Winner?
        for finalist in ranking {
            // The winner's cost is from its runs in full, and may be higher than in the ranking. Go
            // on only if the next finalist now promises to be significantly cheaper.
            if let winner, winner.cost <= finalist.cost * Self.significantCostRatio { break }

            let trials = try neighborTrials(
                around: finalist.periodIndex, others: finalist.others, with: cache)
            guard let cost = trials.last(where: \.meetsGoals)?.cost else { continue }

            let isBetter = winner.map { cost * Self.significantCostRatio < $0.cost } ?? true
            if isBetter { winner = Winner(others: finalist.others, trials: trials, cost: cost) }
        }
        return winner
    }

    /// Runs `others` in full at the period with `periodIndex` and at the periods next to it.
    /// Returns the trials by ascending period, without those whose settings are inconsistent.
    private func neighborTrials(
        around periodIndex: Int, others: [SearchSpace.SettingChoice], with cache: RunCache
    ) throws -> [Trial] {
        let wanted = (periodIndex - fasterNeighborCount)..<(periodIndex + slowerNeighborCount + 1)
        let periodIndices = space.period.values.indices.clamped(to: wanted)
        let choices = periodIndices.map { space.settings(periodIndex: $0, others: others) }
        return try runner.trials(of: choices, seedCount: seedCount, with: cache).compactMap(\.self)
    }

    private func settings(of finalist: Finalist) -> [SearchSpace.SettingChoice] {
        space.settings(periodIndex: finalist.periodIndex, others: finalist.others)
    }

    // MARK: Current settings

    private var currentPeriod: SearchSpace.SettingChoice { current[0] }

    private var currentOthers: ArraySlice<SearchSpace.SettingChoice> { current.dropFirst() }

    /// Returns the size of the change from the current settings, not counting the period. It breaks
    /// ties between finalists. For goals about the spread of values, any change has the size 1.
    private func distanceFromCurrent(_ finalist: Finalist) -> Int {
        if runner.isAboutFailureDetection { return changeInSuspicionMultiplier(finalist) }

        let hasChanges = zip(finalist.others, currentOthers).contains { new, old in new != old }
        return hasChanges ? 1 : 0
    }

    /// Returns the change in `suspicion-mult`, the only setting of failure detection besides the
    /// period: 2 for a change from 4 to 6. Its size matters, because a short suspicion time-out is
    /// as cheap as a long one, but kills paused nodes.
    private func changeInSuspicionMultiplier(_ finalist: Finalist) -> Int {
        var distance = 0
        for (new, old) in zip(finalist.others, currentOthers) where new != old {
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

        var trials = try neighborTrials(
            around: periodIndex, others: Array(currentOthers), with: cache)
        guard let index = trials.firstIndex(where: { $0.settings == current }) else { return nil }

        // Show the baseline in place of the new trial of the same settings: it may have more seeds.
        trials[index] = baseline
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

        let doValuesStayMissing = baseline.maxLatencyMilliseconds.contains(.infinity)
        guard doValuesStayMissing else { return false }

        let faulty = baseline.scenarios.filter { $0.hasFaults || $0.network.loss > 0 }
        for number in 0..<seedCount {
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
            let trial = try runner.trialUntilDecided(of: search.current, with: cache)
            if let trial, trial.meetsGoals { break }
        }

        // `rejoining` has cleared `mayAddRejoinInterval`, so this call does not come back here.
        var advice = try search.advice(with: cache)

        // `search` counts the interval among its current settings, but to the user it is new. So
        // the baseline is the trial with `0s`, which turns rejoining off.
        let withoutRejoining = current + [SearchSpace.rejoinAxis.withValue("0s")]
        advice.baseline = try runner.trialUntilDecided(of: withoutRejoining, with: cache)
        advice.keepsCurrent = false
        return advice
    }
}
