import Engine
import Formats

/// Finds the place of each stored run in the plan of a sweep, so that the sweep can resume.
///
/// A run's place follows from its scenario: with 4 combinations, the run of combination 1 with the
/// seed at index 2 is run 2 × 4 + 1 = 9 of the plan.
///
/// A file from an earlier release may have runs with a `LegacyModel`. The matcher then changes
/// `plan` to use the same models, so that the stored runs and the new runs are comparable.
struct StoredRunMatcher {
    /// The plan, with the legacy models that the runs so far have shown.
    private(set) var plan: SweepPlan
    /// The runs so far, by their indices in `plan`.
    private(set) var runs: [Int: StoredRun] = [:]
    /// The error about the first run whose engine gives other events than the current one; nil if
    /// there is none.
    private(set) var firstLineOfOtherEngine: InvalidLine?

    /// The index of each combination in `plan`, by its scenario `asStored`.
    private var combinationIndices: [Scenario: Int]
    private let seedIndices: [UInt64: Int]

    init(_ plan: SweepPlan) {
        self.plan = plan
        combinationIndices = plan.combinationIndices
        seedIndices = Dictionary(uniqueKeysWithValues: zip(plan.seeds, 0...))
    }

    /// Throws if `run` is no run of the plan, or if an earlier line has other results for it.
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
            try runs[index]?.merge(storedRun)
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
    /// 2. The plan has the scenario once the plan adopts the run's legacy models.
    /// 3. The plan has the scenario once the scenario's legacy flags are corrected.
    private mutating func findCombination(of run: RunLine) -> Int? {
        // The plan's combinations have the first seed.
        let stored = run.scenario.seeded(plan.seeds[0]).asStored
        if let index = combinationIndices[stored] { return index }

        adoptLegacyModels(of: stored, writtenBy: run.origin.release)
        if let index = combinationIndices[stored] { return index }

        let corrected = correctLegacyFlags(of: stored, in: run)
        return combinationIndices[corrected]
    }

    /// Returns `stored`, the scenario of `run`, with the legacy flags that the plan would give it.
    /// There are two cases:
    ///
    /// - A flag is cleared if it has no effect on the run, like `--legacy-memberlist` without a
    ///   failure detector. Some releases stored it anyway.
    /// - A flag is set if the run's release did not have it yet. For example, a sweep from 0.8 is
    ///   planned with `--legacy-copying`. If 0.9 has continued that sweep, its runs have neither
    ///   the flag nor the old behaviour. They are accepted, and the user gets a warning.
    private mutating func correctLegacyFlags(of stored: Scenario, in run: RunLine) -> Scenario {
        let (corrected, behavesDifferently) = plan.legacyModels.counterpart(
            of: stored, by: run.origin.release)
        plan.recordRunInLegacyForm(by: run.origin.version, behavesDifferently: behavesDifferently)
        return corrected
    }

    /// Switches to a plan with the legacy models of `stored`, unless that plan lacks one of the
    /// runs so far.
    private mutating func adoptLegacyModels(of stored: Scenario, writtenBy release: ReleaseNumber) {
        guard let olderPlan = plan.withLegacyModelsOfRun(stored, writtenBy: release) else { return }
        let renumberedRuns = runsRenumbered(for: olderPlan)
        let keepsAllRuns = renumberedRuns.count == runs.count
        guard keepsAllRuns else { return }

        plan = olderPlan
        runs = renumberedRuns
        combinationIndices = olderPlan.combinationIndices
    }

    /// Returns `runs` by their indices in `otherPlan`, without the runs that `otherPlan` lacks.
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
    /// The scenario as it is read back from a file. Without a failure detector, the file omits the
    /// detector's settings (`membership`), so they have their defaults.
    var asStored: Scenario {
        var scenario = self
        if !detectsFailures { scenario.membership = MembershipSettings() }
        return scenario
    }
}

extension SweepPlan {
    /// The index of each combination, by its stored scenario; the first index if several are equal.
    fileprivate var combinationIndices: [Scenario: Int] {
        Dictionary(zip(combinations.map(\.asStored), 0...)) { first, _ in first }
    }

    /// Returns the first option of `scenario` with a value that no run of the plan has, such as
    /// `--topology ring`; nil if each value occurs in the plan, but not in this combination.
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

        // All options are planned, but the code in a protocol file may have been edited since.
        guard let file = scenario.protocolFile else { return nil }
        let isCodePlanned = combinations.contains { $0.protocolFile?.hash == file.hash }
        return isCodePlanned ? nil : "--protocol \(file.path), in another version"
    }
}
