import Engine

/// Runs the settings that a `SettingSearch` wants to try, and decides how many runs they get.
///
/// A trial runs one choice of settings under each condition, with several seeds. If the goals must
/// be met with 100 and with 1000 nodes, a trial with 10 seeds has 20 runs. A trial is nil if its
/// settings are inconsistent.
///
/// A trial's *verdict* is that the goals are met or missed. Two tests say how sure it is:
///
/// - It is *clear* if the metrics are far from their limits, as 500 ms is from a limit of 1 s. Few
///   seeds then suffice. Any other verdict is *close*, and is worth all `seedCount` seeds.
/// - It is *undecided* if the goals are missed, but their limits are within the confidence
///   intervals, as with 1020 ± 50 ms. The trial then gets even more seeds.
///
/// A *shortened* run has fewer broadcasts and ends sooner, for a quick estimate.
struct TrialRunner: Sendable {
    let goals: [Goal]
    let cost: Quantity
    /// The number of seeds in a full trial.
    let seedCount: Int
    /// True if the goals are about failure detection. The runs then have no clients.
    let isAboutFailureDetection: Bool
    private let scenarios: @Sendable ([SearchSpace.SettingChoice]) -> [Scenario]?

    /// The number of seeds that suffices for settings far from the limits.
    private static let minSeedCount = 3
    /// The maximum number of seeds for an undecided verdict, as a multiple of `seedCount`.
    private static let maxSeedFactor = 16
    /// The work limit for an undecided verdict: the client operations of all runs times the node
    /// count.
    private static let maxWork = 2_000_000.0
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

    // MARK: Choosing the number of seeds

    private static func reduced(_ seedCount: Int) -> Int { max(2, seedCount / 3) }

    /// Returns a rough trial of each choice, from one shortened run per condition.
    ///
    /// Failure detection gets more runs, because a run has only one crash, which says little: a
    /// third of the seeds, and all of them if the verdict is close.
    func quickTrials(
        of choices: [[SearchSpace.SettingChoice]], with cache: RunCache
    ) throws -> [Trial?] {
        guard isAboutFailureDetection else {
            return try trials(of: choices, seedCount: 1, isShortened: true, with: cache)
        }
        var results = try trials(of: choices, seedCount: Self.reduced(seedCount), with: cache)

        let closeIndices = results.indices.filter { index in
            guard let trial = results[index] else { return false }
            return !trial.hasClearVerdict
        }
        let closeChoices = closeIndices.map { choices[$0] }
        let fullTrials = try trials(of: closeChoices, seedCount: seedCount, with: cache)
        for (index, trial) in zip(closeIndices, fullTrials) { results[index] = trial }
        return results
    }

    /// Runs `settings` with few seeds if that gives a clear verdict, and otherwise with more.
    func trialWithSeedsAsNeeded(
        of settings: [SearchSpace.SettingChoice], with cache: RunCache
    ) throws -> Trial? {
        // A run of failure detection has only one crash, so a few seeds would say too little.
        let firstCount = isAboutFailureDetection ? seedCount : min(Self.minSeedCount, seedCount)
        let first = try trial(of: settings, seedCount: firstCount, with: cache)
        if let first, first.hasClearVerdict { return first }

        return try trialUntilDecided(of: settings, with: cache)
    }

    /// Begins with `seedCount` seeds, and doubles their number as long as the verdict is undecided.
    /// If a limit on the seeds or the work comes first, the goals count as missed.
    func trialUntilDecided(
        of settings: [SearchSpace.SettingChoice], with cache: RunCache
    ) throws -> Trial? {
        var count = seedCount
        while let trial = try trial(of: settings, seedCount: count, with: cache) {
            guard trial.isUndecided, mayDouble(count, for: trial.scenarios) else { return trial }
            count *= 2
        }
        return nil
    }

    private func mayDouble(_ count: Int, for conditions: [Scenario]) -> Bool {
        guard count < Self.maxSeedFactor * seedCount else { return false }

        var workPerSeed = 0.0
        for scenario in conditions {
            // By default, half of the operations broadcast a value, and the others are reads.
            let operationRate = 2 * scenario.workload.valueRate
            let seconds = scenario.workload.timeLimit?.inSeconds ?? 0
            workPerSeed += operationRate * seconds * Double(scenario.nodeCount)
        }
        let doubledCount = 2 * count
        return Double(doubledCount) * workPerSeed <= Self.maxWork
    }

    // MARK: Running

    func trial(
        of settings: [SearchSpace.SettingChoice], seedCount: Int, with cache: RunCache
    ) throws -> Trial? {
        try trials(of: [settings], seedCount: seedCount, with: cache)[0]
    }

    /// Returns a trial for each choice. If `isShortened` is true, runs without faults end sooner.
    func trials(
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

            var runsPerCondition: [[TrialRun]] = []
            for condition in conditions {
                let count = runCount(of: condition, seedCount: seedCount)
                runsPerCondition.append(Array(remaining.prefix(count)))
                remaining = remaining.dropFirst(count)
            }
            return Trial(
                settings: settings, scenarios: conditions, runs: runsPerCondition,
                probePacketsPerSecond: probePacketsPerSecond(under: conditions), goals: goals,
                costQuantity: cost)
        }
    }

    /// Returns the cost of failure detection, the packets per second of an idle node under the
    /// first condition; nil if the goals are about something else.
    private func probePacketsPerSecond(under conditions: [Scenario]) -> Double? {
        guard isAboutFailureDetection else { return nil }
        return Experiment(conditions[0]).probeTraffic.packetsPerSecond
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
        return needsFewerRuns ? Self.reduced(seedCount) : seedCount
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
