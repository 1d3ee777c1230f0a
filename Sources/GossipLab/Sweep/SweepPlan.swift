import ArgumentParser
import Engine
import Formats
import Search

/// The runs of a sweep: every combination of the values of its options, each with every seed.
struct SweepPlan {
    private static let maxRuns = 1_000_000
    /// The default number of seeds if a large cluster gets values at an interval. Each such run
    /// averages thousands of deliveries.
    private static let fewSeedCount = 3

    /// One scenario per combination, with the first seed. The values of the last option change
    /// fastest.
    private(set) var combinations: [Scenario]
    /// The seeds that every combination is run with.
    let seeds: [UInt64]
    /// The option that was added to reproduce an earlier engine; nil if there is none.
    private(set) var addedOption: String?
    /// True if the file also has runs without that option.
    var hasRunsWithoutOption = false
    /// The protocol that skips the options of anti-entropy, as in the file's version; else nil.
    private(set) var protocolWithoutAntiEntropy: String?
    private let arguments: [String]
    private let seedCount: Int?
    /// The text of `--do`; nil if there is none.
    private let commands: String?
    /// The warnings about options without an effect in any combination, and about ambiguous values.
    let warnings: [String]
    /// The presets that were named, by the combinations with seed 0.
    private(set) var presets: [Scenario: String] = [:]
    /// The challenge that was named for all combinations; nil for none.
    let challenge: BroadcastChallenge?

    /// Creates the plan for `arguments`: options of a scenario, with lists and ranges among the
    /// values.
    ///
    /// `seedCount` is the number of consecutive seeds, starting with the scenario's own; nil means
    /// 10, or `fewSeedCount`. It must be nil if `--seed` is a list. Throws a `ValidationError`
    /// about the first mistake.
    init(arguments: [String], seedCount: Int?, commands: String? = nil) throws {
        var axes = try SweepAxis.axes(of: arguments)
        let seedAxis = axes.first { $0.option == "--seed" }
        axes.removeAll { $0.option == "--seed" }
        var seeds = try Self.seeds(from: seedAxis, count: seedCount)
        // The product of long lists may not fit into an integer.
        let runCount = axes.reduce(Double(seeds.count)) { $0 * Double($1.choices.count) }
        guard runCount <= Double(Self.maxRuns) else {
            throw ValidationError(
                "these are \(Int(min(runCount, 1e15))) runs, and a sweep has at most "
                    + "\(Self.maxRuns): shorten a list, or take fewer '--runs'.")
        }
        // Each value is parsed once: that is slow, and there are many more combinations than
        // values.
        let settings = try axes.map { axis in
            try axis.choices.map { try ScenarioOptions.parse(reading: $0, isTyped: true).given }
        }
        let resolved = try Self.combinations(
            of: axes, settings, firstSeed: seeds[0], commands: commands)
        let scenarios = resolved.map(\.scenario)
        combinations = scenarios
        for case (let scenario, let preset?) in resolved { presets[scenario.seeded(0)] = preset }

        let given = settings.joined().reduce(GivenSettings()) { $0.adding($1) }
        challenge = settings.joined().count { $0.challenge != nil } == 1 ? given.challenge : nil
        self.commands = commands
        warnings =
            (commands == nil ? given.ineffectiveOptions(in: scenarios) : [])
            + settings.flatMap { $0.firstAmbiguities(in: scenarios) }
        if seedCount == nil, seedAxis?.choices.count ?? 0 <= 1,
            combinations.contains(where: {
                $0.workload.valueInterval != nil && $0.nodeCount >= 1_000
            })
        {
            seeds = Array(seeds.prefix(Self.fewSeedCount))
        }
        (self.seeds, self.arguments, self.seedCount) = (seeds, arguments, seedCount)
    }

    /// Returns the plan that the same arguments meant in an earlier engine with a different
    /// memberlist model; nil if the meaning is unchanged, or the arguments exclude that model.
    func meaning(in engine: EngineVersion) -> SweepPlan? {
        let (option, opposite) =
            engine.hasProbes
            ? ("--legacy-memberlist", "--no-legacy-memberlist") : ("--no-probes", "--probes")
        guard engine.hasLegacyMemberlist, !arguments.contains(opposite) else { return nil }
        return adding(option)
    }

    /// Returns the plan with one more option; nil if the option does not fit.
    func adding(_ option: String) -> SweepPlan? {
        var plan = try? SweepPlan(
            arguments: arguments + [option], seedCount: seedCount, commands: commands)
        plan?.addedOption = option
        return plan
    }

    /// The plan that the same arguments meant in version 0.9.0; nil if they exclude its restarts.
    var withLegacyRestarts: SweepPlan? {
        guard !arguments.contains("--no-legacy-restarts") else { return nil }
        var plan = self
        plan.addedOption = "--legacy-restarts"
        for index in combinations.indices {
            plan.combinations[index].hasLegacyRestarts =
                PlannedRun(combinations[index]).hadOtherRestarts
        }
        return plan
    }

    /// Returns the plan that the same arguments meant up to version 0.10.0, in which a protocol
    /// with its own repair skipped the options of anti-entropy; nil unless `stored` is such a run.
    func skippingAntiEntropy(like stored: Scenario) -> SweepPlan? {
        let spreading = stored.broadcastProtocol
        guard spreading.traits.ownRepair != nil, spreading.antiEntropy == nil,
            combinations.contains(where: { $0.broadcastProtocol.rule != spreading.rule })
        else { return nil }

        var plan = self
        plan.protocolWithoutAntiEntropy = spreading.rule.name
        plan.combinations = []
        var seen: Set<Scenario> = []
        for combination in combinations {
            let isSkipped = combination.broadcastProtocol.rule == spreading.rule
            let scenario = isSkipped ? combination.withoutAntiEntropy : combination
            if seen.insert(scenario).inserted { plan.combinations.append(scenario) }
            plan.presets[scenario.seeded(0)] = presets[combination.seeded(0)]
        }
        return plan.combinations == combinations ? nil : plan
    }

    /// Returns the plan with `--legacy-copying`; nil unless `stored` has it and the arguments allow
    /// it.
    func copying(like stored: Scenario) -> SweepPlan? {
        guard stored.hasLegacyCopying, !arguments.contains("--no-legacy-copying") else {
            return nil
        }
        return adding("--legacy-copying")
    }

    /// All runs: every combination with the first seed, then every combination with the second, and
    /// so on. If the sweep ends early, it has about as many runs of each combination.
    var runs: [Scenario] {
        seeds.flatMap { seed in combinations.map { $0.seeded(seed) } }
    }

    private static func seeds(from axis: SweepAxis?, count: Int?) throws -> [UInt64] {
        let seeds = try (axis?.choices ?? []).map { choice in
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
        return try (seeds.first ?? Scenario().seed).seeds(count ?? 10)
    }

    private static func combinations(
        of axes: [SweepAxis], _ settings: [[GivenSettings]], firstSeed: UInt64, commands: String?
    ) throws -> [(scenario: Scenario, preset: String?)] {
        func resolve(_ given: GivenSettings, skipsInactive: Bool = false) throws -> Scenario {
            try commands.map {
                try given.session(doing: $0, skipsInactive: skipsInactive).scripted()
            } ?? given.scenario(skipsInactive: skipsInactive)
        }
        let indices = axes.map { Array($0.choices.indices) }.combinations()
        var found: [Scenario: (indices: [Int], isReduced: Bool)] = [:]
        var refusal: (any Error)?
        let combinations = try indices.compactMap { indices -> (Scenario, String?)? in
            let choices = zip(settings, indices).reduce(GivenSettings()) {
                $0.adding($1.0[$1.1])
            }
            var scenario: Scenario
            var isReduced = false
            do {
                scenario = try resolve(choices)
            } catch {
                // Leave out options without an effect in this combination; they may matter in other
                // combinations.
                guard let reduced = try? resolve(choices, skipsInactive: true) else {
                    throw axes.allSatisfy { $0.choices.count == 1 }
                        ? error
                        : ValidationError("\(error)\nThis is about '\(words(axes, indices))'.")
                }
                scenario = reduced
                isReduced = true
                refusal = refusal ?? error
            }
            scenario.seed = firstSeed
            if let other = found[scenario] {
                if isReduced || other.isReduced { return nil }
                throw ValidationError(
                    "'\(words(axes, other.indices))' and '\(words(axes, indices))' "
                        + "are the same scenario: leave one out.")
            }
            found[scenario] = (indices, isReduced)
            return (scenario, choices.presetName)
        }
        // No combination can use all of the options.
        if let refusal, found.values.allSatisfy(\.isReduced) { throw refusal }
        return combinations
    }

    /// Returns the arguments of a combination. `indices` has the index of its choice on each axis.
    private static func words(_ axes: [SweepAxis], _ indices: [Int]) -> String {
        zip(axes, indices).flatMap { $0.choices[$1] }.joined(separator: " ")
    }
}
