import ArgumentParser
import Engine
import Formats
import Search

/// The runs of a sweep: `--topology grid,heap --batch-interval 0ms,100ms --runs 3` has 4
/// combinations and 12 runs. Any option of a scenario can be varied: its values go through the same
/// parser as those of `gossip-lab run`.
struct SweepPlan {
    private static let defaultSeedCount = 10

    /// The default number of seeds for a large cluster whose clients broadcast regularly, with
    /// `--value-interval`. The results of each such run are already means over thousands of
    /// deliveries. The default depends only on the scenario, so that a sweep can be resumed on any
    /// machine.
    private static let fewSeedCount = 3

    /// One scenario per combination, with the first seed. The values of the last option change
    /// fastest.
    let combinations: [Scenario]
    let seeds: [UInt64]
    /// The settings of all axes together, which tell whether the user gave an option at all.
    let givenSettings: GivenSettings
    /// The settings of each value of each axis.
    private let settingsPerValue: [GivenSettings]
    /// The value of `--preset` for each combination that has one. A key is the combination's
    /// scenario with the seed 0, so that the runs with all seeds have the same key.
    private(set) var presets: [Scenario: String] = [:]
    /// The value of `--challenge` for each combination that has one, keyed like `presets`.
    private(set) var challenges: [Scenario: BroadcastChallenge] = [:]

    private let arguments: [String]
    /// The value of `--runs`.
    private let seedCount: Int?
    /// The value of `--do`.
    private let commands: String?

    /// Creates the plan for `arguments`: options of a scenario, with lists and ranges among the
    /// values.
    ///
    /// `seedCount` is the number of consecutive seeds, starting with the scenario's own; nil means
    /// `defaultSeedCount` or `fewSeedCount`. It must be nil if `--seed` is a list. Throws a
    /// `ValidationError` about the first mistake.
    init(arguments: [String], seedCount: Int?, commands: String? = nil) throws {
        self.arguments = arguments
        self.seedCount = seedCount
        self.commands = commands

        // 1. The seeds. `--seed` is no axis, because the seed is no part of a combination.
        var axes = try SweepAxis.axes(of: arguments)
        let seedValues = axes.first { $0.option == "--seed" }?.argumentsPerValue ?? []
        axes.removeAll { $0.option == "--seed" }
        let allSeeds = try Self.seeds(from: seedValues, count: seedCount)
        try Self.checkRunCount(of: axes, seedCount: allSeeds.count)

        // 2. The combinations, each as its run with the first seed. Two combinations with the same
        // scenario are an error, unless they differ in an option without effect. The second
        // combination is then left out.
        let space = try ParameterSpace(axes)
        let found = try space.combinations { settings, skipsInactive in
            try settings.scenario(
                seed: allSeeds[0], commandText: commands, skipsInactive: skipsInactive)
        }
        let scenarios = found.map(\.scenario)
        combinations = scenarios
        for combination in found {
            let key = combination.scenario.seeded(0)
            presets[key] = combination.settings.presetName
            challenges[key] = combination.settings.challenge
        }

        settingsPerValue = Array(space.settingsPerAxis.joined())
        givenSettings = settingsPerValue.reduce(GivenSettings()) { $0.adding($1) }

        // 3. The final number of seeds. Its default depends on the scenarios of step 2.
        let hasSeedList = seedValues.count > 1
        let hasDefaultSeedCount = seedCount == nil && !hasSeedList
        let needsFewSeeds = hasDefaultSeedCount && scenarios.contains(where: Self.hasManyDeliveries)
        seeds = needsFewSeeds ? Array(allSeeds.prefix(Self.fewSeedCount)) : allSeeds
    }

    /// Throws a `ValidationError` if a typed value is ambiguous, or has no effect in any
    /// combination. With `--do`, a command may yet give most options an effect.
    func checkTypedOptions() throws {
        for value in settingsPerValue {
            let settings = givenSettings.adding(value)
            try settings.checkValuesAreClear(in: combinations)
            if commands == nil { try settings.checkEffects(in: combinations) }
        }
        try givenSettings.checkGossipIntervalIsClear(in: combinations)
    }

    /// Returns the seeds for the values of `--seed`, such as `[["--seed", "1"], ["--seed", "5"]]`.
    /// A single seed, or the default seed, is the first of `count` consecutive seeds.
    private static func seeds(from seedValues: [[String]], count: Int?) throws -> [UInt64] {
        let givenSeeds = try seedValues.map {
            try ScenarioOptions.parse(reading: $0).scenario().seed
        }
        guard givenSeeds.count > 1 else {
            let firstSeed = givenSeeds.first ?? Scenario().seed
            return try firstSeed.consecutiveSeeds(count ?? defaultSeedCount)
        }

        guard count == nil else {
            throw ValidationError(
                "'--runs' counts up from one seed: give '--seed' a single value, or leave "
                    + "'--runs' out.")
        }
        guard Set(givenSeeds).count == givenSeeds.count else {
            throw ValidationError("'--seed' has the same seed twice: leave one out.")
        }
        return givenSeeds
    }

    private static func checkRunCount(of axes: [SweepAxis], seedCount: Int) throws {
        // The product of long lists may not fit into an integer.
        var runCount = Double(seedCount)
        for axis in axes { runCount *= Double(axis.argumentsPerValue.count) }

        guard runCount <= Double(SweepOutline.maxRunCount) else {
            // The number in the message is capped, so that converting it to `Int` cannot overflow.
            throw ValidationError(
                "these are \(Int(min(runCount, 1e15))) runs, and a sweep has at most "
                    + "\(SweepOutline.maxRunCount): shorten a list, or take fewer '--runs'.")
        }
    }

    private static func hasManyDeliveries(_ scenario: Scenario) -> Bool {
        scenario.workload.valueInterval != nil && scenario.nodeCount >= 1_000
    }

    // MARK: The runs

    var runCount: Int { combinations.count * seeds.count }

    /// The run at `index`. Every combination runs with the first seed, then every combination with
    /// the second, and so on. If the sweep ends early, it has about as many runs of each.
    ///
    /// Lines are written in this order too, so the output depends neither on the number of cores
    /// nor on interruptions.
    subscript(index: Int) -> Scenario {
        combinations[index % combinations.count].seeded(seeds[index / combinations.count])
    }

    /// Returns the indices of the runs in `shard`, ascending; those of all runs if it is nil.
    func indices(in shard: Shard?) -> [Int] {
        shard?.runIndices(of: combinations, seedCount: seeds.count) ?? Array(0..<runCount)
    }

    func jobFactory(comparing criteria: SweepCriteriaText, in shard: Shard?)
        -> @Sendable (Int) -> SweepJob
    {
        let outline = outline(comparing: criteria)
        return { index in
            let combination = self[index].seeded(0)
            return SweepJob(
                outline: outline, runNumber: index + 1, preset: presets[combination],
                challenge: challenges[combination], shard: shard)
        }
    }

    func outline(comparing criteria: SweepCriteriaText) -> SweepOutline {
        var allArguments = arguments.withInlineInputs(of: combinations)
        if let seedCount { allArguments += ["--runs", String(seedCount)] }
        if let commands { allArguments += ["--do", commands] }

        return SweepOutline(
            id: SweepOutline.id(of: combinations), combinationCount: combinations.count,
            seeds: RangeList(seeds), arguments: allArguments, criteria: criteria)
    }
}
