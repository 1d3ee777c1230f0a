import ArgumentParser
import Engine
import Formats
import Search

/// The runs of a sweep: every combination of the values of its options, each with every seed.
///
/// Any option can be varied, because the values go through the same parser as those of `run`.
struct SweepPlan {
    /// The default number of seeds if a large cluster gets values at an interval. Each such run
    /// averages thousands of deliveries. The default depends only on the scenario, so that a sweep
    /// can be resumed on any machine.
    private static let fewSeedCount = 3

    /// One scenario per combination, with the first seed. The values of the last option change
    /// fastest.
    private(set) var combinations: [Scenario]
    /// The seeds that every combination is run with.
    let seeds: [UInt64]
    /// The earlier models with which the sweep's file was begun; empty for a new sweep.
    let legacyModels: [LegacyModel]
    /// The version that has continued the file without those models; nil if none has.
    var versionWithoutLegacyModels: String?
    /// True if the file has runs in a form that only stands for one of the `combinations`.
    var hasRunsInLegacyForm = false
    /// The settings among all the choices.
    let givenSettings: GivenSettings
    private let arguments: [String]
    private let seedCount: Int?
    /// The text of `--do`; nil if there is none.
    private let commands: String?
    /// The warnings about options without an effect in any combination, and about ambiguous values.
    let warnings: [String]
    /// The presets that were named, by the combinations with seed 0.
    private(set) var presets: [Scenario: String] = [:]
    /// The challenges that were named, by the combinations with seed 0.
    private(set) var challenges: [Scenario: BroadcastChallenge] = [:]

    /// Creates the plan for `arguments`: options of a scenario, with lists and ranges among the
    /// values.
    ///
    /// `seedCount` is the number of consecutive seeds, starting with the scenario's own; nil means
    /// 10, or `fewSeedCount`. It must be nil if `--seed` is a list. Throws a `ValidationError`
    /// about the first mistake.
    init(
        arguments: [String], seedCount: Int?, commands: String? = nil,
        legacyModels models: [LegacyModel] = []
    )
        throws
    {
        var axes = try SweepAxis.axes(of: arguments)
        let seedAxis = axes.first { $0.option == "--seed" }
        axes.removeAll { $0.option == "--seed" }
        var seeds = try Self.seeds(from: seedAxis, count: seedCount)
        // The product of long lists may not fit into an integer.
        let runCount = axes.reduce(Double(seeds.count)) { $0 * Double($1.argumentsPerValue.count) }
        guard runCount <= Double(SweepOutline.maxRunCount) else {
            throw ValidationError(
                "these are \(Int(min(runCount, 1e15))) runs, and a sweep has at most "
                    + "\(SweepOutline.maxRunCount): shorten a list, or take fewer '--runs'.")
        }
        // Each value is parsed once: that is slow, and there are many more combinations than
        // values.
        let settings = try axes.map { axis in
            try axis.argumentsPerValue.map {
                try ScenarioOptions.parse(reading: $0, isTyped: true).given
            }
        }
        let firstSeed = seeds[0]
        // Under an earlier model, choices that differ today may give the same run.
        let resolved = try Self.combinations(of: axes, settings, mayRepeat: !models.isEmpty) {
            try $0.firstRun(
                seed: firstSeed, commandText: commands, models: models, skipsInactive: $1)
        }
        let scenarios = resolved.map(\.scenario)
        combinations = scenarios
        for (scenario, choices) in resolved {
            presets[scenario.seeded(0)] = choices.presetName
            challenges[scenario.seeded(0)] = choices.challenge
        }

        givenSettings = settings.joined().reduce(GivenSettings()) { $0.adding($1) }
        self.legacyModels = models
        self.commands = commands
        warnings =
            (commands == nil ? givenSettings.ineffectiveOptionWarnings(in: scenarios) : [])
            + settings.flatMap { $0.firstAmbiguityWarnings(in: scenarios) }
        if seedCount == nil, seedAxis?.argumentsPerValue.count ?? 0 <= 1,
            combinations.contains(where: {
                $0.workload.valueInterval != nil && $0.nodeCount >= 1_000
            })
        {
            seeds = Array(seeds.prefix(Self.fewSeedCount))
        }
        (self.seeds, self.arguments, self.seedCount) = (seeds, arguments, seedCount)
    }

    /// Returns the plan with the earlier models that the `stored` run of `release` has; nil if the
    /// arguments allow none that makes a difference.
    func withLegacyModelsOfRun(_ stored: Scenario, writtenBy release: ReleaseNumber) -> SweepPlan? {
        var plan = self
        for model in LegacyModel.candidates(for: stored, of: release, among: combinations) {
            plan = plan.adding(model) ?? plan
        }
        return plan.legacyModels == legacyModels ? nil : plan
    }

    /// Returns the plan with the earlier models under which `collection` has runs of this very
    /// sweep, such as the shards of an earlier release; otherwise the plan itself.
    func withLegacyModels(ofSweepIn collection: RunCollection) -> SweepPlan {
        let ids = collection.namedSweeps.map(\.outline.id)
        guard !ids.isEmpty, !ids.contains(SweepOutline.id(of: combinations)) else { return self }

        for sweep in collection.namedSweeps {
            guard let index = sweep.combinationIndices.min(),
                let older = withLegacyModelsOfRun(
                    collection.combinations[index], writtenBy: .current),
                SweepOutline.id(of: older.combinations) == sweep.outline.id
            else { continue }
            return older
        }
        return self
    }

    /// Returns the plan with one more model; nil if the arguments rule that out, or if it makes no
    /// difference.
    private func adding(_ model: LegacyModel) -> SweepPlan? {
        guard !legacyModels.contains(model), !model.isOverruled(by: givenSettings) else {
            return nil
        }
        var older = try? SweepPlan(
            arguments: arguments, seedCount: seedCount, commands: commands,
            legacyModels: legacyModels + [model]
        )
        older?.versionWithoutLegacyModels = versionWithoutLegacyModels
        older?.hasRunsInLegacyForm = hasRunsInLegacyForm
        return older?.combinations == combinations ? nil : older
    }

    var runCount: Int { combinations.count * seeds.count }

    /// The run at `index`. Every combination runs with the first seed, then every combination with
    /// the second, and so on. If the sweep ends early, it has about as many runs of each.
    ///
    /// Lines are written in this order too, so the output depends neither on the number of cores
    /// nor on interruptions.
    subscript(index: Int) -> Scenario {
        combinations[index % combinations.count].seeded(seeds[index / combinations.count])
    }

    /// Returns the indices of the runs of `shard`, ascending; all if it is nil.
    func indices(in shard: Shard?) -> [Int] {
        shard?.runIndices(of: combinations, seedCount: seeds.count) ?? Array(0..<runCount)
    }

    /// Returns the function that gives the job of the run at an index.
    func jobFactory(comparing comparison: SweepCriteriaText, in shard: Shard?)
        -> @Sendable (Int) -> SweepJob
    {
        let options = [("--runs", seedCount.map(String.init)), ("--do", commands)]
        let outline = SweepOutline(
            id: SweepOutline.id(of: combinations),
            // A report cannot tell which runs such a file lacks.
            combinationCount: hasRunsInLegacyForm ? 0 : combinations.count, seeds: RangeList(seeds),
            arguments: arguments.withInlineInputs(of: combinations)
                + options.flatMap { name, value in value.map { [name, $0] } ?? [] },
            criteria: comparison)
        return { index in
            let combination = self[index].seeded(0)
            return SweepJob(
                outline: outline, runNumber: index + 1, preset: presets[combination],
                challenge: challenges[combination], shard: shard)
        }
    }

    private static func seeds(from axis: SweepAxis?, count: Int?) throws -> [UInt64] {
        let seeds = try (axis?.argumentsPerValue ?? []).map { choice in
            try ScenarioOptions.parse(reading: choice).scenario().seed
        }
        if seeds.count > 1 {
            guard count == nil else {
                throw ValidationError(
                    "'--runs' counts up from one seed: give '--seed' a single value, or leave "
                        + "'--runs' out.")
            }
            guard Set(seeds).count == seeds.count else {
                throw ValidationError("'--seed' has the same seed twice: leave one out.")
            }
            return seeds
        }
        return try (seeds.first ?? Scenario().seed).consecutiveSeeds(count ?? 10)
    }

    /// Returns the scenario of each combination, with its settings. `resolve` makes a scenario of
    /// settings, and may be asked to skip those that are inactive.
    private static func combinations(
        of axes: [SweepAxis], _ settings: [[GivenSettings]], mayRepeat: Bool,
        resolve: (GivenSettings, _ skipsInactive: Bool) throws -> Scenario
    ) throws -> [(scenario: Scenario, given: GivenSettings)] {
        let indices = axes.map { Array($0.argumentsPerValue.indices) }.cartesianProduct()
        var found: [Scenario: (indices: [Int], isReduced: Bool)] = [:]
        var refusal: (any Error)?
        let combinations = try indices.compactMap { indices -> (Scenario, GivenSettings)? in
            let choices = zip(settings, indices).reduce(GivenSettings()) {
                $0.adding($1.0[$1.1])
            }
            var scenario: Scenario
            var isReduced = false
            do {
                scenario = try resolve(choices, false)
            } catch {
                // Leave out options without an effect in this combination; they may matter in other
                // combinations.
                guard let reduced = try? resolve(choices, true) else {
                    throw axes.allSatisfy { $0.argumentsPerValue.count == 1 }
                        ? error
                        : ValidationError("\(error)\nThis is about '\(words(axes, indices))'.")
                }
                scenario = reduced
                isReduced = true
                refusal = refusal ?? error
            }
            if let other = found[scenario] {
                if mayRepeat || isReduced || other.isReduced { return nil }
                throw ValidationError(
                    "'\(words(axes, other.indices))' and '\(words(axes, indices))' "
                        + "are the same scenario: leave one out.")
            }
            found[scenario] = (indices, isReduced)
            return (scenario, choices)
        }
        // No combination can use all of the options.
        if let refusal, found.values.allSatisfy(\.isReduced) { throw refusal }
        return combinations
    }

    /// Returns the arguments of a combination. `indices` has the index of its choice on each axis.
    private static func words(_ axes: [SweepAxis], _ indices: [Int]) -> String {
        zip(axes, indices).flatMap { $0.argumentsPerValue[$1] }.joined(separator: " ")
    }
}
