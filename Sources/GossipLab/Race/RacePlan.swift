import Engine
import Formats
import Search

/// The two to four contenders of a race, to be run with the same seeds.
///
/// Each contender runs once per seed, but they are compared in pairs: `grid heap tree4` gives
/// reports on grid and heap, grid and tree4, and heap and tree4.
struct RacePlan: Equatable {
    private static let maxNameLength = 32

    let contenders: [RaceReport.Contender]
    let warnings: [String]
    /// The challenge by which the user wants the runs judged; nil for none.
    private let challenge: BroadcastChallenge?
    /// Consecutive seeds, starting with the scenarios' own.
    let seeds: [UInt64]

    /// `arguments` are the contenders, and options for all. `commands` is the text of `--do`, the
    /// commands for every run.
    ///
    /// Throws a `ValidationError` about the first mistake.
    init(arguments: [String], seedCount: Int, commands: String? = nil) throws {
        let parsed = try Contenders(arguments, program: "gossip-lab race", commands: commands)
        let scenarios = parsed.scenarios
        seeds = try scenarios[0].seed.consecutiveSeeds(seedCount)

        let names = Self.names(of: scenarios, given: parsed.names)
        contenders = zip(names, scenarios).map { RaceReport.Contender(name: $0, scenario: $1) }
        warnings = parsed.warnings + Self.loadWarnings(about: scenarios)
        challenge = parsed.challenge
    }

    /// Returns the warnings about loads that differ, although the race is allowed.
    private static func loadWarnings(about scenarios: [Scenario]) -> [String] {
        var warnings: [String] = []
        if Set(scenarios.map(\.workload.valueSize)).count > 1 {
            warnings.append("the contenders differ in '--value-size', so their loads are unequal")
        }

        let workload = scenarios[0].workload
        if workload.pauseAfterSpread != nil, workload.rate > 0, !workload.isUntilConverged {
            warnings.append(
                "with '--rest', a faster contender gets more values, which affects msgs/op: "
                    + "'--value-interval' gives all the same load")
        }
        return warnings
    }

    /// Runs all scenarios with every seed, on all cores, and returns a report on each pair.
    ///
    /// `shouldContinue` is called repeatedly while the runs go on. If it returns false, the reports
    /// cover only the seeds before the first seed that some contender has not finished.
    func runPairs(
        while shouldContinue: @escaping @Sendable (_ progress: () -> RunPool.Progress) -> Bool
    ) -> [RaceReport] {
        let scenarios = seeds.flatMap { seed in contenders.map { $0.scenario.seeded(seed) } }
        let outcomes = RunPool(scenarios: scenarios).outcomes(while: shouldContinue)

        var reports: [RaceReport] = []
        for a in contenders.indices {
            for b in (a + 1)..<contenders.count {
                reports.append(report(comparing: a, with: b, in: outcomes))
            }
        }
        return reports
    }

    /// `outcomes` has the runs of all contenders with the first seed, then those with the second
    /// seed, and so on.
    private func report(comparing a: Int, with b: Int, in outcomes: [RunOutcome]) -> RaceReport {
        let finishedSeedCount = outcomes.count / contenders.count
        let heats = (0..<finishedSeedCount).map { seedIndex in
            let start = seedIndex * contenders.count
            return RaceReport.Heat(a: outcomes[start + a], b: outcomes[start + b])
        }

        var report = RaceReport(
            a: contenders[a], b: contenders[b], requestedCount: seeds.count, heats: heats)
        report.chosenChallenge = challenge
        return report
    }

    /// Returns the names for the reports: the `given` names, or else the options in which the
    /// scenarios differ. A letter replaces a name that is empty or too long. If any two names are
    /// equal, all contenders get letters.
    private static func names(of scenarios: [Scenario], given: [String?]) -> [String] {
        // The report on a sweep already names scenarios by the options in which they differ. To
        // borrow those names, present the scenarios as a sweep without runs.
        let combinations = scenarios.map { SweepReport.Combination(scenario: $0, outcomes: []) }
        let sweepNames = CombinationNames(SweepReport(combinations))
        // A comma would split the name when it is part of a sentence.
        let names = zip(given, combinations).map { name, combination in
            name ?? sweepNames.name(of: combination).replacing(", ", with: " ")
        }

        let letters = RaceReport.contenderLetters
        let areDistinct = Set(names).count == names.count
        guard areDistinct else { return letters }
        return zip(names, letters).map { name, letter in
            name.isEmpty || name.count > maxNameLength ? letter : name
        }
    }
}
