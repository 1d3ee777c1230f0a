import Engine
import Formats

/// Finds the place of each stored run in the plan of a sweep, so that the sweep can resume.
///
/// A run's place follows from its scenario: with 4 combinations, the run of combination 1 with the
/// seed at index 2 is run 2 × 4 + 1 = 9 of the plan.
///
/// A file from an earlier release may have runs with *legacy models*, the behaviour of that
/// release. The matcher then changes `plan` to use the same models, so that the stored runs and the
/// new runs are comparable.
struct StoredRunMatcher {
    /// The plan, with the legacy models that the runs so far have shown.
    private(set) var plan: SweepPlan
    /// The runs so far, by their indices in `plan`.
    private(set) var runs: [Int: StoredRun] = [:]
    /// The error about the first run from an engine that gives other events; nil if there is none.
    private(set) var firstLineOfOtherEngine: InvalidLine?

    /// The index of each combination in `plan`, by its stored scenario.
    private var combinationIndices: [Scenario: Int]
    private let seedIndices: [UInt64: Int]

    init(_ plan: SweepPlan) {
        self.plan = plan
        combinationIndices = plan.combinationIndices
        seedIndices = Dictionary(uniqueKeysWithValues: zip(plan.seeds, 0...))
    }

    /// Adds `run` at its place. Throws if it is no run of the plan, or if an earlier line has other
    /// results for the same run.
    mutating func add(_ run: RunLine, fromLine lineNumber: Int) throws(InvalidLine.Flaw) {
        let combinationIndex = findCombination(of: run)
        guard let combinationIndex, let seedIndex = seedIndices[run.scenario.seed] else {
            throw .otherSweep(option: plan.unknownOption(of: run.scenario))
        }

        let index = seedIndex * plan.combinations.count + combinationIndex
        let storedRun = StoredRun(run, line: lineNumber)
        if runs[index] == nil {
            runs[index] = storedRun
        } else {
            try runs[index]?.merge(storedRun, of: run.scenario)
        }

        if firstLineOfOtherEngine == nil, !run.origin.engine.hasSameEvents(as: .current) {
            firstLineOfOtherEngine = InvalidLine(
                lineNumber: lineNumber, flaw: .otherEngine(run.origin))
        }
    }

    /// Returns the index of the combination of `run`, by the first rule that applies; nil if none
    /// does. Rules 2 and 3 change `plan`.
    ///
    /// 1. The plan has the run's scenario.
    /// 2. The plan has it after adopting the run's legacy models.
    /// 3. The plan has it after adjusting its legacy flags, the options that select the models. For
    ///    example, some releases stored `--legacy-memberlist` even for runs without probes, on
    ///    which it has no effect.
    private mutating func findCombination(of run: RunLine) -> Int? {
        // 1. The plan's combinations all have the first seed.
        let stored = run.scenario.seeded(plan.seeds[0]).asStored
        if let index = combinationIndices[stored] { return index }

        // 2. Adopt the run's legacy models.
        let release = run.origin.release
        adoptLegacyModels(of: stored, writtenBy: release)
        if let index = combinationIndices[stored] { return index }

        // 3. Give the run the legacy flags that the plan would have. The plan notes this, because a
        // report cannot tell which runs are missing if stored flags differ from the planned ones.
        let adjusted = plan.legacyModels.counterpart(of: stored, by: release)
        plan.hasRunsInLegacyForm = true

        // If these flags change how the run behaves, its release had continued the sweep without
        // one of the models. A warning will name that version.
        if adjusted.isDifferent { plan.versionWithoutLegacyModels = run.origin.version }
        return combinationIndices[adjusted.scenario]
    }

    /// Switches to the plan with the models of `stored`, if the runs so far also belong to it.
    private mutating func adoptLegacyModels(of stored: Scenario, writtenBy release: ReleaseNumber) {
        guard let olderPlan = plan.withLegacyModelsOfRun(stored, writtenBy: release) else { return }
        let renumberedRuns = runsRenumbered(for: olderPlan)
        let keepsAllRuns = renumberedRuns.count == runs.count
        guard keepsAllRuns else { return }

        plan = olderPlan
        runs = renumberedRuns
        combinationIndices = olderPlan.combinationIndices
    }

    /// Returns `runs` by their indices in `otherPlan`, without those that it does not have.
    private func runsRenumbered(for otherPlan: SweepPlan) -> [Int: StoredRun] {
        let otherIndices = otherPlan.combinationIndices
        var renumbered: [Int: StoredRun] = [:]
        for (index, run) in runs {
            let seedIndex = index / plan.combinations.count
            let combination = plan.combinations[index % plan.combinations.count]
            guard let otherIndex = otherIndices[combination.asStored] else { continue }
            renumbered[seedIndex * otherPlan.combinations.count + otherIndex] = run
        }
        return renumbered
    }
}

extension Scenario {
    /// The scenario as it is stored: probe settings are omitted if there are no probes.
    var asStored: Scenario {
        var scenario = self
        if !detectsFailures { scenario.membership = MembershipSettings() }
        return scenario
    }
}

extension SweepPlan {
    /// The index of each combination, by its stored scenario.
    fileprivate var combinationIndices: [Scenario: Int] {
        Dictionary(zip(combinations.map(\.asStored), 0...)) { first, _ in first }
    }

    /// Returns the first option of `scenario` with a value that no run of the plan has, such as
    /// `--topology ring`; nil if only the combination is unknown.
    fileprivate func unknownOption(of scenario: Scenario) -> String? {
        // `settingValues` lists the same settings in the same order for every scenario.
        let plannedValues = combinations.map(\.settingValues)
        for (index, option) in scenario.settingValues.enumerated() {
            let isPlanned =
                option.name == "seed"
                ? seeds.contains(scenario.seed)
                : plannedValues.contains { $0[index].value == option.value }
            if isPlanned { continue }

            if option.value == .absent { return "no --\(option.name)" }
            return "--\(option.name) \(option.value.text)"
        }

        guard let file = scenario.protocolFile else { return nil }
        let isCodePlanned = combinations.contains { $0.protocolFile?.hash == file.hash }
        return isCodePlanned ? nil : "--protocol \(file.path), in another version"
    }
}
