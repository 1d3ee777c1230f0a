/// The state of a branch-and-bound search for the longest period that meets the goals, for each
/// choice of the other settings.
///
/// A *candidate* is one choice of the other settings, such as a fan-out of 3, and a trial simulates
/// a candidate at one period.
///
/// For each candidate, an exponential search goes from slow to fast until a period meets the goals,
/// and a binary search then finds the longest such period. With 20 periods, of which those up to
/// index 14 meet the goals, it tries 19 (missed), 17 (missed), 13 (met), 15 (missed) and 14 (met).
///
/// A candidate *dominates* another if its nodes send more, as with a fan-out of 4 against 3. If a
/// candidate misses the goals at a period, those that it dominates are taken to miss them too.
///
/// The search makes no runs itself. Its owner runs the candidates at `indicesToTry()` and calls
/// `record` for each, until none are left. If more runs show that a success was luck, `refute`
/// reopens that candidate.
struct PeriodSearch {
    /// One choice of the other settings, with what is known about its periods.
    ///
    ///     short period: fast, costly                  long period: slow, cheap
    ///     ── meets the goals ──┬──── unknown ────┬── misses the goals ──▶
    ///                      goodIndex          badIndex
    ///
    /// All indices refer to the values of `SearchSpace.period`.
    struct Candidate {
        let others: [SearchSpace.SettingChoice]

        /// The longest period that met the goals; -1 if there is none yet.
        fileprivate(set) var goodIndex = -1
        /// The trial at `goodIndex`.
        fileprivate(set) var goodTrial: Trial?
        /// True once a quick trial has met the goals by luck. Further quick trials would too.
        fileprivate(set) var needsFullTrials = false

        /// The shortest period that is known to miss the goals; initially past the end.
        fileprivate var badIndex: Int
        /// The cost in the latest trial that missed the goals, a lower bound for all shorter
        /// periods.
        fileprivate var badCost = 0.0

        /// The period that has missed the goals most narrowly, by `closestLimitRatio`.
        fileprivate(set) var closestIndex = 0
        /// The lowest `Trial.worstRatioToGoalLimit` of a miss.
        fileprivate(set) var closestLimitRatio = Double.infinity

        /// The step size while no period has met the goals.
        fileprivate var stride = 1

        var hasMetGoals: Bool { goodIndex >= 0 }
        var goodCost: Double { goodTrial?.cost ?? .infinity }

        fileprivate var hasUnknownPeriods: Bool { badIndex - goodIndex > 1 }

        /// The next period to try.
        var nextIndex: Int {
            if hasMetGoals { return (goodIndex + badIndex) / 2 }

            // Start at the slow end, because long periods are quick to simulate.
            return max(0, badIndex - stride)
        }
    }

    private(set) var candidates: [Candidate]
    /// The names of the settings with which sending more may make the goals harder to meet.
    private let nonMonotonicNames: Set<String>
    /// True if the step size doubles after each miss.
    private let maySkipPeriods: Bool

    init(in space: SearchSpace, maySkipPeriods: Bool) {
        let choicesPerSetting = space.others.map { setting in
            setting.values.map(setting.withValue)
        }
        candidates = choicesPerSetting.cartesianProduct().map { others in
            Candidate(others: others, badIndex: space.period.values.count)
        }
        nonMonotonicNames = space.nonMonotonicNames
        self.maySkipPeriods = maySkipPeriods
    }

    /// Returns the indices of the candidates to try next; none if the search is over.
    func indicesToTry() -> [Int] {
        // A candidate is open while it may still become the cheapest.
        let lowestCost = candidates.map(\.goodCost).min() ?? .infinity
        let openIndices = candidates.indices.filter { index in
            candidates[index].hasUnknownPeriods && candidates[index].badCost < lowestCost
        }

        // A candidate waits while an open candidate dominates it, whose misses may save it runs.
        return openIndices.filter { index in
            !openIndices.contains { other in dominates(candidates[other], candidates[index]) }
        }
    }

    /// Records the trial of the candidate at `index` with its next period. `trial` is nil if the
    /// settings are inconsistent.
    mutating func record(_ trial: Trial?, at index: Int) {
        guard let trial else {
            // The settings are taken to be inconsistent at every period.
            candidates[index].goodIndex = -1
            candidates[index].goodTrial = nil
            candidates[index].badIndex = 0
            return
        }

        let periodIndex = candidates[index].nextIndex
        if trial.meetsGoals {
            candidates[index].goodIndex = periodIndex
            candidates[index].goodTrial = trial
        } else {
            recordMiss(trial, at: index, periodIndex: periodIndex)
        }
    }

    /// Records that the good period of the candidate at `index` misses the goals in a full `trial`.
    mutating func refute(at index: Int, by trial: Trial) {
        let periodIndex = candidates[index].goodIndex
        candidates[index].goodIndex = -1
        candidates[index].goodTrial = nil
        candidates[index].needsFullTrials = true
        recordMiss(trial, at: index, periodIndex: periodIndex)
        // The next period is the most likely to suffice.
        candidates[index].stride = 1
    }

    private mutating func recordMiss(_ trial: Trial, at index: Int, periodIndex: Int) {
        let limitRatio = trial.worstRatioToGoalLimit
        if limitRatio < candidates[index].closestLimitRatio {
            candidates[index].closestIndex = periodIndex
            candidates[index].closestLimitRatio = limitRatio
        }

        candidates[index].badIndex = periodIndex
        candidates[index].badCost = trial.cost
        if maySkipPeriods { candidates[index].stride *= 2 }
        ruleOut(periodIndex, forCandidatesDominatedBy: candidates[index])
    }

    // MARK: Dominance

    /// Rules out the period at which `failed` missed the goals, and all longer ones, for the
    /// candidates whose nodes send less.
    private mutating func ruleOut(_ periodIndex: Int, forCandidatesDominatedBy failed: Candidate) {
        for index in candidates.indices where dominates(failed, candidates[index]) {
            // A period that has already met the goals stays good.
            let bound = max(periodIndex, candidates[index].goodIndex + 1)
            candidates[index].badIndex = min(candidates[index].badIndex, bound)
        }
    }

    /// Returns true if `candidate` meets the goals more easily than `other` at the same period. The
    /// two must differ, and every difference must make the nodes of `candidate` send more. The
    /// non-monotonic settings must be equal, because sending more may not help there.
    private func dominates(_ candidate: Candidate, _ other: Candidate) -> Bool {
        guard candidate.others != other.others else { return false }

        for (setting, otherSetting) in zip(candidate.others, other.others) {
            if setting == otherSetting { continue }
            if nonMonotonicNames.contains(setting.name) { return false }
            guard Self.sendsMore(with: setting.text, than: otherSetting.text) else { return false }
        }
        return true
    }

    /// Returns true if `value` is a higher number than `other` (`4` against `3`), or a shorter
    /// interval between anti-entropy exchanges (`5s` against `30s`). Other values, such as
    /// topologies, have no order.
    private static func sendsMore(with value: String, than other: String) -> Bool {
        if let number = Int(value), let otherNumber = Int(other) { return number > otherNumber }

        let longestFirst = SearchSpace.antiEntropyIntervals
        guard let position = longestFirst.firstIndex(of: value),
            let otherPosition = longestFirst.firstIndex(of: other)
        else { return false }
        return position > otherPosition
    }
}
