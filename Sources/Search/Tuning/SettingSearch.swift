package import Engine

/// A branch-and-bound search for the cheapest settings with which a cluster meets all goals.
///
/// A longer period between messages makes every protocol slower and cheaper. For each choice of the
/// other settings, an exponential search from slow to fast and then a binary search find the
/// longest period that meets the goals, with one short run per step. A choice is pruned as soon as
/// another is cheaper. Only the finalists are run in full, with several seeds.
package struct SettingSearch: Sendable {
    /// The goals, all to be met under each condition.
    package let goals: [Goal]
    /// The metric to minimize.
    package let cost: Quantity
    /// The number of runs per estimate in the answer.
    package let seedCount: Int
    package private(set) var space: SearchSpace
    /// The settings before the search.
    package private(set) var current: [SearchSpace.SettingChoice]
    /// True if the current settings win whenever they meet the goals, even at a higher cost.
    private let keepsCurrent: Bool
    /// True if the goals are about failure detection. The runs then have no workload.
    private let isAboutFailureDetection: Bool
    /// The numbers of shorter and longer periods to show next to the answer.
    private let neighborCounts: (faster: Int, slower: Int)
    /// Returns the scenario under each condition; nil if the settings are inconsistent.
    private let scenarios: @Sendable ([SearchSpace.SettingChoice]) -> [Scenario]?

    /// The number of choices that are run in full.
    private static let finalistCount = 4
    /// The maximum number of runs for a close verdict, as a multiple of `seedCount`.
    private static let maxSeedFactor = 16
    /// The work limit for a close verdict: the operations of all runs times the node count.
    private static let maxWork = 2_000_000.0
    /// The number of runs that suffices for settings far from the limits.
    private static let minSeedCount = 3
    /// The smallest ratio of two costs that counts as a difference.
    private static let significantCostRatio = 1.05
    /// The number of values in a short run.
    private static let quickValueCount = 200.0

    /// Creates a search. `scenarios` returns the scenario under each condition, or nil if the
    /// settings are inconsistent. If `isBrief` is true, the answer has only one neighbouring row.
    package init(
        _ space: SearchSpace, current: [SearchSpace.SettingChoice], keepsCurrent: Bool = false,
        goals: [Goal],
        cost: Quantity, seedCount: Int, isBrief: Bool = false,
        scenarios: @escaping @Sendable ([SearchSpace.SettingChoice]) -> [Scenario]?
    ) {
        (self.space, self.goals, self.cost) = (space, goals, cost)
        (self.seedCount, self.scenarios) = (seedCount, scenarios)
        (self.current, self.keepsCurrent) = (current, keepsCurrent)
        isAboutFailureDetection = goals.contains(where: \.isAboutFailureDetection)
        neighborCounts =
            isBrief
            ? (faster: 1, slower: 0) : isAboutFailureDetection ? (1, 1) : (faster: 2, slower: 2)
    }

    /// One choice of the other settings, with the state of the search for its period.
    private struct Candidate {
        /// The values of the other settings.
        let others: [SearchSpace.SettingChoice]
        /// The index of the longest period that met the goals; -1 if there is none yet.
        var good = -1
        /// The index of the shortest period that missed the goals; initially past the end.
        var bad: Int
        var goodCost = Double.infinity
        /// The tail latency in the runs at `good`.
        var tail = 0.0
        /// The cost at `bad`, a lower bound for all shorter periods.
        var badCost = 0.0
        /// The step size while no period has met the goals. Long periods are quick to simulate.
        var stride = 1
        /// The lowest ratio of a metric to its limit so far, and its period.
        var nearest = (limitRatio: Double.infinity, period: 0)

        var isOpen: Bool { bad - good > 1 }
        /// The next period to try.
        var next: Int { good < 0 ? max(0, bad - stride) : (good + bad) / 2 }

        /// Returns true if this choice dominates `other` at the same period: nodes send more, and
        /// the `nonMonotonic` settings are equal.
        func isEasier(than other: Candidate, nonMonotonic: Set<String>) -> Bool {
            others != other.others
                && zip(others, other.others).allSatisfy { own, other in
                    if own == other { return true }
                    if nonMonotonic.contains(own.name) { return false }
                    if let own = Int(own.text), let other = Int(other.text) { return own > other }
                    let indices = [own, other].map {
                        SearchSpace.antiEntropyIntervals.firstIndex(of: $0.text)
                    }
                    guard let own = indices[0], let other = indices[1] else { return false }
                    return own > other
                }
        }
    }

    /// Runs the search, using and extending the cache `runs`.
    package func advice(with runs: RunCache) throws -> Advice {
        let baseline =
            keepsCurrent ? try decide(current, runs) : try measure([current], seedCount, runs)[0]
        if let answer = try keeping(baseline, runs) { return answer }
        if let baseline, try staysPartitioned(baseline, runs) { return try adviceWithRejoin(runs) }
        var candidates = space.others.map { $0.values.map($0.at) }.cartesianProduct()
            .map { Candidate(others: $0, bad: space.period.values.count) }
        while case let open = openIndices(in: candidates), !open.isEmpty {
            let choices = open.map { settings(of: candidates[$0], period: candidates[$0].next) }
            for (index, trial) in zip(open, try measureQuickly(choices, runs)) {
                take(trial, at: index, into: &candidates)
            }
        }
        let finalists = candidates.filter { $0.good >= 0 }
            .sorted { ($0.goodCost, deviation(of: $0)) < ($1.goodCost, deviation(of: $1)) }
        let ranked = try rank(Array(finalists.prefix(Self.finalistCount)), runs)
        var answer: (candidate: Candidate, rows: [Trial], cost: Double)?
        for candidate in ranked {
            // With more seeds, the answer may have become costlier than the next finalist.
            if let answer, answer.cost <= candidate.goodCost * Self.significantCostRatio { break }
            let rows = try neighbors(of: candidate.good, in: candidate, runs)
            guard let cost = rows.last(where: \.meetsGoals)?.cost else { continue }
            if answer.map({ cost * Self.significantCostRatio < $0.cost }) ?? true {
                answer = (candidate, rows, cost)
            }
        }
        let nearest = candidates.min { $0.nearest.limitRatio < $1.nearest.limitRatio }
        let rows =
            try answer?.rows ?? nearest.map { try neighbors(of: $0.nearest.period, in: $0, runs) }
        // Without any choice, there is nothing to search.
        guard let rows else { throw CancellationError() }
        let others = ranked.filter { answer != nil && $0.others != answer?.candidate.others }
        return Advice(
            trials: rows, bestIndex: rows.lastIndex(where: \.meetsGoals), baseline: baseline,
            runCount: runs.count,
            alternatives: others.map { (settings(of: $0, period: $0.good), $0.goodCost) })
    }

    /// Runs each choice once. A single crash says little, so failure detection gets a third of the
    /// seeds, and all of them if the verdict is close.
    private func measureQuickly(_ choices: [[SearchSpace.SettingChoice]], _ runs: RunCache) throws
        -> [Trial?]
    {
        guard isAboutFailureDetection else { return try measure(choices, 1, runs, isQuick: true) }
        var trials = try measure(choices, max(2, seedCount / 3), runs)
        let close = trials.indices.filter { trials[$0]?.hasClearVerdict == false }
        let exact = try measure(close.map { choices[$0] }, seedCount, runs)
        for (index, trial) in zip(close, exact) { trials[index] = trial }
        return trials
    }

    /// Returns the indices of the candidates to try next: those that may still be cheapest, and
    /// that no other open candidate dominates. A miss by a candidate also bounds those it
    /// dominates.
    private func openIndices(in candidates: [Candidate]) -> [Int] {
        let best = candidates.map(\.goodCost).min() ?? .infinity
        let open = candidates.indices.filter {
            candidates[$0].isOpen && candidates[$0].badCost < best
        }
        return open.filter { index in
            !open.contains {
                candidates[$0].isEasier(than: candidates[index], nonMonotonic: space.nonMonotonic)
            }
        }
    }

    private func take(_ trial: Trial?, at index: Int, into candidates: inout [Candidate]) {
        let period = candidates[index].next
        guard let trial else {
            // The settings are inconsistent at any period.
            (candidates[index].good, candidates[index].bad) = (-1, 0)
            return
        }
        let (limitRatio, cost) = (trial.limitRatio, trial.cost)
        if limitRatio < candidates[index].nearest.limitRatio {
            candidates[index].nearest = (limitRatio, period)
        }
        if limitRatio <= 1 {
            (candidates[index].good, candidates[index].goodCost) = (period, cost)
            return
        }
        (candidates[index].bad, candidates[index].badCost) = (period, cost)
        // Only one period may lie between slow detection and false positives, so skip none.
        if !isAboutFailureDetection { candidates[index].stride *= 2 }
        let candidate = candidates[index]
        for other in candidates.indices
        where candidate.isEasier(than: candidates[other], nonMonotonic: space.nonMonotonic) {
            candidates[other].bad = min(
                candidates[other].bad, max(period, candidates[other].good + 1))
        }
    }

    /// Runs the candidates with several seeds, shortens the period of any that miss a goal, and
    /// returns those that meet all goals, the cheapest first.
    private func rank(_ candidates: [Candidate], _ runs: RunCache) throws -> [Candidate] {
        var (open, ranked) = (candidates, [Candidate]())
        while !open.isEmpty {
            let choices = open.map { settings(of: $0, period: $0.good) }
            let trials = try measure(choices, max(2, seedCount / 2), runs, isQuick: true)
            var next: [Candidate] = []
            for (var candidate, trial) in zip(open, trials) {
                if let trial, trial.meetsGoals {
                    (candidate.goodCost, candidate.tail) = (
                        trial.cost, trial.tailLatencyMilliseconds
                    )
                    ranked.append(candidate)
                } else if candidate.good > 0 {
                    candidate.good -= 1
                    next.append(candidate)
                }
            }
            open = next
        }
        ranked.sort { $0.goodCost < $1.goodCost }
        // Near-ties in cost go to the defaults, and then to the shortest tail latency.
        let limit = (ranked.first?.goodCost ?? 0) * Self.significantCostRatio
        let equals = ranked.prefix { $0.goodCost <= limit }
            .sorted { (deviation(of: $0), $0.tail) < (deviation(of: $1), $1.tail) }
        return equals + ranked.dropFirst(equals.count)
    }

    /// Returns 0 if only the period differs from the current settings, and otherwise 1. A suspicion
    /// time-out counts by its distance, because a short one is as cheap but kills paused nodes.
    private func deviation(of candidate: Candidate) -> Int {
        let changes = zip(candidate.others, current.dropFirst()).filter { $0 != $1 }
        guard isAboutFailureDetection else { return min(1, changes.count) }
        return changes.reduce(0) { $0 + abs((Int($1.0.text) ?? 0) - (Int($1.1.text) ?? 1)) }
    }

    /// Runs the settings of `candidate` with several periods around `period`.
    private func neighbors(of period: Int, in candidate: Candidate, _ runs: RunCache) throws
        -> [Trial]
    {
        let periods = space.period.values.indices.clamped(
            to: (period - neighborCounts.faster)..<(period + neighborCounts.slower + 1))
        return try measure(periods.map { settings(of: candidate, period: $0) }, seedCount, runs)
            .compactMap(
                \.self)
    }

    // MARK: Current settings

    /// Runs `settings` with few seeds if they are far from the limits, and with more if the verdict
    /// is close. Returns nil if the settings are inconsistent.
    package func trial(of settings: [SearchSpace.SettingChoice], with runs: RunCache) throws
        -> Trial?
    {
        let few = isAboutFailureDetection ? seedCount : min(Self.minSeedCount, seedCount)
        if let trial = try measure([settings], few, runs)[0], trial.hasClearVerdict { return trial }
        return try decide(settings, runs)
    }

    /// Samples sequentially: doubles the number of seeds until the confidence intervals decide the
    /// verdict. If a limit on the runs or the work comes first, the goals count as missed.
    private func decide(_ settings: [SearchSpace.SettingChoice], _ runs: RunCache) throws -> Trial?
    {
        var count = seedCount
        while let trial = try measure([settings], count, runs)[0] {
            let work = trial.scenarios.reduce(0) { work, scenario in
                let seconds = scenario.workload.timeLimit?.inSeconds ?? 0
                return work + 2 * scenario.workload.valueRate * seconds * Double(scenario.nodeCount)
            }
            guard trial.isUndecided, count < Self.maxSeedFactor * seedCount,
                Double(2 * count) * work <= Self.maxWork
            else { return trial }
            count *= 2
        }
        return nil
    }

    /// Returns the advice to keep the current settings; nil if they must change.
    private func keeping(_ baseline: Trial?, _ runs: RunCache) throws -> Advice? {
        guard keepsCurrent, let baseline, baseline.meetsGoals,
            zip(space.axes, current).allSatisfy({ $0.values.contains($1.text) }),
            let period = space.period.values.firstIndex(of: current[0].text)
        else { return nil }
        let candidate = Candidate(others: Array(current.dropFirst()), bad: period + 1)
        var rows = try neighbors(of: period, in: candidate, runs)
        guard let index = rows.firstIndex(where: { $0.settings == current }) else { return nil }
        rows[index] = baseline
        return Advice(
            trials: rows, bestIndex: index, baseline: baseline, keepsCurrent: true,
            runCount: runs.count)
    }

    private func settings(of candidate: Candidate, period: Int) -> [SearchSpace.SettingChoice] {
        [space.period.at(space.period.values[period])] + candidate.others
    }

    // MARK: Rejoining

    /// Returns true if values stay missing and live nodes consider each other dead until the end
    /// (split brain). Faster gossip cannot repair that.
    private func staysPartitioned(_ trial: Trial, _ runs: RunCache) throws -> Bool {
        guard space.mayAddRejoinInterval, !trial.meetsGoals,
            trial.maxLatencyMilliseconds.contains(.infinity)
        else {
            return false
        }
        let faulty = trial.scenarios.filter { $0.hasFaults || $0.network.loss > 0 }
        return try (0..<seedCount).contains { number in
            try runs.runs(
                of: faulty.map { scenarioForRun(number, of: $0) }, measuring: [],
                isAboutFailureDetection: true
            )
            .contains {
                guard case .failureDetection(let report) = $0 else { return false }
                return report.falsePositives.contains { $0.duration == nil }
            }
        }
    }

    /// Runs the search with the longest rejoin interval that suffices by itself, or the shortest.
    private func adviceWithRejoin(_ runs: RunCache) throws -> Advice {
        var search = self
        for interval in SearchSpace.rejoinAxis.values {
            search.space = space.rejoining(every: interval)
            search.current = current + [SearchSpace.rejoinAxis.at(interval)]
            if try decide(search.current, runs)?.meetsGoals == true { break }
        }
        var advice = try search.advice(with: runs)
        advice.baseline = try decide(current + [SearchSpace.rejoinAxis.at("0s")], runs)
        advice.keepsCurrent = false
        return advice
    }

    // MARK: Runs

    /// Runs each choice under each condition. An element is nil for inconsistent settings.
    private func measure(
        _ choices: [[SearchSpace.SettingChoice]], _ seedCount: Int, _ runs: RunCache,
        isQuick: Bool = false
    ) throws -> [Trial?] {
        let clusters = choices.map(conditions)
        let all = clusters.flatMap { conditions in
            (conditions ?? []).flatMap { scenario in
                (0..<runCount(of: scenario, seedCount)).map {
                    scenarioForRun($0, of: isQuick ? quick(scenario) : scenario)
                }
            }
        }
        var made = try runs.runs(
            of: all, measuring: goals.quantities, isAboutFailureDetection: isAboutFailureDetection)[
                ...]
        return zip(choices, clusters).map { choice, conditions in
            guard let conditions else { return nil }
            let own = conditions.map { scenario in
                let count = runCount(of: scenario, seedCount)
                defer { made = made.dropFirst(count) }
                return Array(made.prefix(count))
            }
            return Trial(
                settings: choice, scenarios: conditions, runs: own,
                packetsPerSecond: isAboutFailureDetection
                    ? Experiment(conditions[0]).probeTraffic.packetsPerSecond : nil,
                goals: goals, costQuantity: cost)
        }
    }

    /// Returns the scenario under each condition; nil if the settings are inconsistent. For failure
    /// detection, each faulty condition is also run without its faults.
    private func conditions(with settings: [SearchSpace.SettingChoice]) -> [Scenario]? {
        let given = scenarios(settings)
        return isAboutFailureDetection
            ? given?.flatMap { $0.hasFaults ? [$0.withoutFaults, $0] : [$0] } : given
    }

    /// A crash samples one node and other faults sample many, so those need fewer runs.
    private func runCount(of scenario: Scenario, _ seedCount: Int) -> Int {
        isAboutFailureDetection && scenario.hasFaults ? max(2, seedCount / 3) : seedCount
    }

    /// Returns run `number` of a scenario. For failure detection without other faults, a different
    /// node crashes in each run, at a different time.
    package func scenarioForRun(_ number: Int, of scenario: Scenario) -> Scenario {
        var run = scenario.seeded(scenario.seed &+ UInt64(number))
        guard isAboutFailureDetection, !scenario.hasFaults else { return run }
        let victim = NodeID(run.nodeCount - 1 - number % (run.nodeCount / 2))
        let time = TimeSpan.seconds(10) + .milliseconds(Int64(number) * 217)
        run.faults = [ScheduledFault(.kill(.nodes(.nodes(NodeSet([victim])))), from: time)]
        return run
    }

    /// Returns a shorter scenario, with fewer values and no recovery time beyond what the goals
    /// allow. A scenario with faults is unchanged.
    private func quick(_ scenario: Scenario) -> Scenario {
        guard !scenario.hasFaults, !isAboutFailureDetection, scenario.workload.rate > 0,
            let timeLimit = scenario.workload.timeLimit
        else { return scenario }
        var scenario = scenario
        let workload = scenario.workload
        let seconds = workload.warmUp.inSeconds + Self.quickValueCount / workload.valueRate
        scenario.workload.timeLimit = min(
            timeLimit, .microseconds(Int64(seconds.rounded(.up) * 1_000_000)))
        let longest = goals.filter(\.metric.isTime).compactMap(\.upperLimit).max() ?? 0
        scenario.recovery = min(
            scenario.recovery, .microseconds(Int64(longest * 1_000) + 1_000_000))
        return scenario
    }
}

extension Scenario {
    /// The scenario without any faults.
    var withoutFaults: Scenario {
        var withoutFaults = self
        (withoutFaults.nemesis.families, withoutFaults.faults) = ([], [])
        return withoutFaults
    }
}
