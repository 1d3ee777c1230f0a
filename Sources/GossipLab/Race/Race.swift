import ArgumentParser
import Engine
import Runs
import Settings

/// Two scenarios to be run with the same seeds.
struct Race: Equatable {
    private static let longestName = 32

    let a: RaceReport.Contender
    let b: RaceReport.Contender
    /// Consecutive seeds, starting with the scenarios' own.
    let seeds: [UInt64]
    /// A note that the commands in the contenders' files are ignored; nil if there are none.
    let omission: String?

    /// Creates the race that `arguments` describe: two contenders, and options for both.
    ///
    /// Throws a `ValidationError` about the first mistake.
    init(arguments: [String], seedCount: Int) throws {
        let contenders = try Contenders(arguments, of: "gossip-lab race")
        seeds = try contenders.scenarios[0].seed.seeds(seedCount)
        let scenarios = contenders.scenarios
        let names = Self.names(of: scenarios, given: contenders.names)
        a = RaceReport.Contender(name: names[0], scenario: scenarios[0])
        b = RaceReport.Contender(name: names[1], scenario: scenarios[1])
        omission = contenders.omission
    }

    /// Runs both scenarios with every seed, on all cores, and returns the report.
    ///
    /// `isWanted` is called as by `RunPool`. If it returns false, the report covers only the seeds
    /// before the first one that either scenario has not finished.
    func run(
        while isWanted: @escaping @Sendable (_ progress: () -> RunPool.Progress) -> Bool
    ) -> RaceReport {
        let scenarios = seeds.flatMap { [a.scenario.seeded($0), b.scenario.seeded($0)] }
        let outcomes = RunPool(scenarios: scenarios).outcomes(while: isWanted)
        let heats = (0..<outcomes.count / 2).map { index in
            RaceReport.Heat(a: outcomes[2 * index], b: outcomes[2 * index + 1])
        }
        return RaceReport(a: a, b: b, requestedCount: seeds.count, heats: heats)
    }

    /// Returns the names for the reports: those `given`, or else the options in which the scenarios
    /// differ. A and B stand for names that are equal, empty or too long.
    private static func names(of scenarios: [Scenario], given: [String?]) -> [String] {
        let combinations = scenarios.map { SweepReport.Combination(scenario: $0, outcomes: []) }
        let sweepNames = SweepNames(SweepReport(combinations))
        // A comma would split the name when it is part of a sentence.
        let names = zip(given, combinations).map { name, combination in
            name ?? sweepNames.name(of: combination).replacing(", ", with: " ")
        }
        guard names[0] != names[1] else { return ["A", "B"] }
        return zip(names, ["A", "B"]).map { name, letter in
            name.isEmpty || name.count > longestName ? letter : name
        }
    }
}
