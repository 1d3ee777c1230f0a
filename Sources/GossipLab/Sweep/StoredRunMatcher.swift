import Engine
import Formats

/// Finds the place of each stored run in the plan of a sweep, so that the sweep can resume.
///
/// A run's place follows from its scenario: with 4 combinations, the run of combination 1 with the
/// seed at index 2 is run 2 × 4 + 1 = 9 of the plan.
struct StoredRunMatcher {
    let plan: SweepPlan
    /// The runs so far, by their indices in `plan`.
    private(set) var runs: [Int: StoredRun] = [:]

    /// The index of each combination in `plan`, by its scenario `asStored`.
    private let combinationIndices: [Scenario: Int]
    private let seedIndices: [UInt64: Int]

    init(_ plan: SweepPlan) {
        self.plan = plan
        combinationIndices = plan.combinationIndices
        seedIndices = Dictionary(uniqueKeysWithValues: zip(plan.seeds, 0...))
    }

    /// Throws if `run` is no run of the plan, or if an earlier line has other results for it.
    mutating func add(_ run: RunLine, fromLine lineNumber: Int) throws(InvalidLine.Flaw) {
        if run.hasRemovedModel { throw .removedModel(run.origin) }

        // The plan's combinations have the first seed.
        let stored = run.scenario.seeded(plan.seeds[0]).asStored
        let combinationIndex =
            combinationIndices[stored] ?? combinationIndices[stored.withComparableScript]
        guard let combinationIndex, let seedIndex = seedIndices[run.scenario.seed] else {
            throw flaw(ofUnplanned: run)
        }

        let index = seedIndex * plan.combinations.count + combinationIndex
        let storedRun = StoredRun(run, line: lineNumber)
        if runs[index] == nil {
            runs[index] = storedRun
        } else {
            try runs[index]?.merge(storedRun)
        }
    }

    /// Returns the reason why `run` is not in the plan. If an earlier version made it, even the
    /// command that wrote the file may mean other runs today.
    private func flaw(ofUnplanned run: RunLine) -> InvalidLine.Flaw {
        let option = plan.unknownOption(of: run.scenario)
        guard run.origin.release < .current else { return .otherSweep(option: option) }
        guard let outline = run.job?.outline else {
            return .otherDefaults(run.origin, option: option, command: nil)
        }

        // Suggesting the command that the user has just given would be no help.
        let isGiven = outline.arguments == plan.outline(comparing: outline.criteria).arguments
        guard !isGiven, outline.canRepeat(run.scenario) else { return .removedModel(run.origin) }
        return .otherDefaults(
            run.origin, option: option, command: outline.command(for: [run.scenario]))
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
            if case .flag = option.value { return option.value.arguments(of: option.name).joined() }
            return "--\(option.name) \(option.value.text)"
        }

        if let script = scenario.script, !combinations.contains(where: { $0.script == script }) {
            return "--do \(script.argument(in: scenario).shellQuoted)"
        }

        // All options are planned, but the code in a protocol file may have been edited since.
        guard let file = scenario.protocolFile else { return nil }
        let isCodePlanned = combinations.contains { $0.protocolFile?.hash == file.hash }
        return isCodePlanned ? nil : "--protocol \(file.path), in another version"
    }
}
