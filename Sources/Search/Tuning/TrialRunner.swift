import Engine

/// Runs the settings that a `SettingSearch` wants to try, and decides how many runs they get.
///
/// A trial runs one choice of settings under each condition, with several seeds. If the goals must
/// be met with 100 and with 1000 nodes, a trial with 10 seeds has 20 runs. A trial is nil if its
/// settings are inconsistent.
///
/// There are two kinds of trial:
///
/// - A *quick* trial has one seed, and its run is *shortened*: it has fewer broadcasts and ends
///   sooner. A miss rules the settings out, but a success may be luck.
/// - A *full* trial has all seeds, unless so many runs have missed the goals that the rest cannot
///   change the verdict.
struct TrialRunner: Sendable {
    let goals: [Goal]
    let cost: Quantity
    /// The number of seeds in a full trial.
    let seedCount: Int
    /// True if the goals are about failure detection. The runs then have no clients.
    let isAboutFailureDetection: Bool
    private let scenarios: @Sendable ([SearchSpace.SettingChoice]) -> [Scenario]?

    /// The number of seeds with which a full trial begins.
    private static let firstSeedCount = 4
    /// The number of values that clients broadcast in a shortened run.
    private static let shortenedValueCount = 200.0

    init(
        goals: [Goal], cost: Quantity, seedCount: Int,
        scenarios: @escaping @Sendable ([SearchSpace.SettingChoice]) -> [Scenario]?
    ) {
        self.goals = goals
        self.cost = cost
        self.seedCount = seedCount
        self.scenarios = scenarios
        isAboutFailureDetection = goals.contains(where: \.isAboutFailureDetection)
    }

    // MARK: Running

    func quickTrials(
        of choices: [[SearchSpace.SettingChoice]], with cache: RunCache
    ) throws -> [Trial?] {
        try trials(of: choices, seedCount: 1, isShortened: true, with: cache)
    }

    /// Returns a full trial for each choice. The number of seeds doubles as long as the goals can
    /// still be met.
    func fullTrials(
        of choices: [[SearchSpace.SettingChoice]], with cache: RunCache
    ) throws -> [Trial?] {
        var results = [Trial?](repeating: nil, count: choices.count)
        var openIndices = Array(choices.indices)
        var count = min(Self.firstSeedCount, seedCount)
        while !openIndices.isEmpty {
            let newTrials = try trials(
                of: openIndices.map { choices[$0] }, seedCount: count, with: cache)
            for (index, trial) in zip(openIndices, newTrials) { results[index] = trial }
            if count == seedCount { break }

            openIndices = openIndices.filter { results[$0].map(mayStillMeetGoals) ?? false }
            count = min(2 * count, seedCount)
        }
        return results
    }

    func fullTrial(
        of settings: [SearchSpace.SettingChoice], with cache: RunCache
    ) throws -> Trial? {
        try fullTrials(of: [settings], with: cache)[0]
    }

    private func mayStillMeetGoals(_ trial: Trial) -> Bool {
        zip(trial.scenarios, trial.results).allSatisfy { condition, result in
            result.tally.mayBeEnough(of: runCount(of: condition, seedCount: seedCount))
        }
    }

    /// Returns a trial for each choice. If `isShortened` is true, runs without faults end sooner.
    private func trials(
        of choices: [[SearchSpace.SettingChoice]], seedCount: Int, isShortened: Bool = false,
        with cache: RunCache
    ) throws -> [Trial?] {
        let conditionsPerChoice = choices.map(conditions(with:))

        // 1. Make all runs in one batch, so that they run in parallel.
        var batch: [Scenario] = []
        let conditionsOfConsistentChoices = conditionsPerChoice.compactMap(\.self)
        for condition in conditionsOfConsistentChoices.joined() {
            let scenario = isShortened ? shortened(condition) : condition
            for number in 0..<runCount(of: condition, seedCount: seedCount) {
                batch.append(scenarioForRun(number, of: scenario))
            }
        }
        let results = try cache.runs(
            of: batch, measuring: goals.quantities, isAboutFailureDetection: isAboutFailureDetection
        )

        // 2. Hand the results out to the choices and their conditions, in the same order.
        var remaining = results[...]
        return zip(choices, conditionsPerChoice).map { settings, conditions in
            guard let conditions else { return nil }

            var withRuns: [(Scenario, runs: [TrialRun])] = []
            for condition in conditions {
                let count = runCount(of: condition, seedCount: seedCount)
                withRuns.append((condition, Array(remaining.prefix(count))))
                remaining = remaining.dropFirst(count)
            }
            return Trial(of: settings, in: withRuns, goals: goals, cost: highestCost(in: withRuns))
        }
    }

    /// Returns the highest mean cost under any condition. The cost of failure detection is the
    /// packets per second of an idle node, under the first condition.
    private func highestCost(in conditions: [(Scenario, runs: [TrialRun])]) -> Double {
        if isAboutFailureDetection {
            return Experiment(conditions[0].0).probeTraffic.packetsPerSecond
        }

        let means = conditions.map { condition in
            let costs = condition.runs.compactMap { $0.outcome?.value(of: cost) }
            return MeanEstimate(of: costs).mean ?? .infinity
        }
        return means.max() ?? .infinity
    }

    // MARK: The scenarios of the runs

    /// Returns the scenario under each condition; nil if the settings are inconsistent.
    ///
    /// For failure detection, a condition with faults becomes two: one with its faults, and one
    /// without, in whose runs `scenarioForRun` crashes a single node.
    private func conditions(with settings: [SearchSpace.SettingChoice]) -> [Scenario]? {
        guard let given = scenarios(settings) else { return nil }
        guard isAboutFailureDetection else { return given }
        return given.flatMap { $0.hasFaults ? [$0.withoutFaults, $0] : [$0] }
    }

    private func runCount(of condition: Scenario, seedCount: Int) -> Int {
        // For failure detection, a run with a single crash tests one node. A condition's own faults
        // test many nodes in each run, so fewer runs suffice.
        let needsFewerRuns = isAboutFailureDetection && condition.hasFaults
        return needsFewerRuns ? max(min(2, seedCount), seedCount / 3) : seedCount
    }

    /// Returns run `number` of a scenario, which has a seed of its own.
    ///
    /// For failure detection without other faults, one node crashes in each run, each time a
    /// little later. The upper half of the nodes take turns, from the last node down. Of 10
    /// nodes, n9 crashes at 10 s in run 0, n8 at 10.217 s in run 1, and n9 again in run 5.
    func scenarioForRun(_ number: Int, of scenario: Scenario) -> Scenario {
        var run = scenario.seeded(scenario.seed &+ UInt64(number))
        guard isAboutFailureDetection, !scenario.hasFaults else { return run }

        let victimCount = run.nodeCount / 2
        let victim = NodeID(run.nodeCount - 1 - number % victimCount)
        let onlyVictim = NodeGroup.nodes(NodeSet([victim]))
        let crash = Fault.kill(.nodes(onlyVictim))

        let firstCrashTime = TimeSpan.seconds(10)
        let millisecondsLaterPerRun: Int64 = 217
        let crashTime = firstCrashTime + .milliseconds(Int64(number) * millisecondsLaterPerRun)
        run.faults = [ScheduledFault(crash, from: crashTime)]
        return run
    }

    /// Returns the scenario for a shortened run. It is unchanged if it has faults, no requests or
    /// no time limit, or if the goals are about failure detection.
    private func shortened(_ scenario: Scenario) -> Scenario {
        let workload = scenario.workload
        guard !scenario.hasFaults, !isAboutFailureDetection, workload.rate > 0,
            let timeLimit = workload.timeLimit
        else { return scenario }
        var shortened = scenario

        // The clients stop once they have had the time for `shortenedValueCount` broadcasts.
        let seconds = workload.warmUp.inSeconds + Self.shortenedValueCount / workload.valueRate
        let timeForValues = TimeSpan.microseconds(Int64(seconds.rounded(.up) * 1_000_000))
        shortened.workload.timeLimit = min(timeLimit, timeForValues)

        // The last value needs only the longest time that any goal allows, and gets a second more.
        let limitsInMilliseconds = goals.filter(\.metric.isTime).compactMap(\.upperLimit)
        let longestMicroseconds = Int64((limitsInMilliseconds.max() ?? 0) * 1_000)
        shortened.recovery = min(scenario.recovery, .microseconds(longestMicroseconds + 1_000_000))
        return shortened
    }
}

extension Scenario {
    var withoutFaults: Scenario {
        var scenario = self
        scenario.nemesis.families = []
        scenario.faults = []
        return scenario
    }
}
