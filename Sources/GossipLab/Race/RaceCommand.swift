import ArgumentParser
import Engine
import Files
import Formats
import Maelstrom
import Search

/// `gossip-lab race`: runs two to four scenarios with the same seeds, and says which is better.
struct RaceCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "race",
        abstract: "Run two to four scenarios with the same seeds and compare them.",
        usage: "gossip-lab race <a> <b> [<c> [<d>]] [<options>]",
        discussion: """
            A contender is the name of a preset, a topology, a protocol, push, pull or push-pull, \
            arguments of 'gossip-lab run' in quotes, or a file from \
            'gossip-lab run --format json' or 'gossip-lab trace', whose \
            seed is ignored. Options outside of quotes apply to both: they override a preset or a \
            file, and a contender's own options override them. Faults from both places are \
            combined. For example: gossip-lab race grid 'tree4 --batch-interval 50ms' \
            --loss 0.01. A flag that is given both ways makes two contenders: gossip-lab race \
            --idontwant --no-idontwant --preset ethereum

            For each seed, both get the same operations at the same times and nodes, so \
            '--node-count', '--rate' and '--time-limit' must be equal. The exception: if a client \
            is still waiting for a reply, as can happen in Maelstrom's network, another client \
            sends the request.

            More than two contenders are compared in pairs. \
            Lower is better. Differences are paired by seed, with a 95 % confidence interval \
            (Student's t); an interval that contains 0 is not significant. The winner is better in \
            msgs/op or in max latency (with --value-interval: in bytes or in mean delivery \
            latency), and worse in neither; a contender with invalid runs loses \
            to a contender without any. Ctrl-C ends the race and reports the seeds before the \
            first unfinished run. Exit status: 0 after the race, whether or not the runs are \
            valid, 2 when the options are wrong, 70 when the program failed, 130 after Ctrl-C.
            """)

    private enum CodingKeys: CodingKey {
        case format, seeds, commands, arguments
    }

    @Option(help: ReportFormat.help)
    var format = ReportFormat.text

    @Option(runs: "The number of runs of each contender, with seeds from --seed on. (default: 20)")
    var seeds: Int?

    @Option(name: .customLong("do"), help: .commandsForEveryRun)
    var commands: String?

    @Argument(
        parsing: .allUnrecognized,
        help: ArgumentHelp(
            "A topology, a protocol, a preset, a file, or options in quotes. Other options apply to all.",
            valueName: "contenders"))
    var arguments: [String] = []

    /// The race; nil before the arguments are validated. It is kept because some files, such as
    /// pipes, can be read only once.
    private var race: RacePlan?

    mutating func validate() throws {
        race = try RacePlan(arguments: arguments, seedCount: seeds ?? 20, commands: commands)
    }

    func run() throws {
        guard let race else { throw ExitCode.internalError }
        let scenarios = race.contenders.map(\.scenario)
        if arguments.contains(where: { $0.contains("--topology") || Overlay.named($0) != nil }) {
            Scenario.warnAboutUnusedTopology(in: scenarios)
        }
        Scenario.warnAboutSettingsAndCost(of: scenarios)
        Scenario.printWarnings(race.warnings)
        if format != .text { LegacyNotice(on: scenarios).printWarnings() }
        CombinationNames.labelProtocolOutput(of: scenarios)
        let line = ProgressLine()
        let pairs = race.runPairs { progress in
            line.update { progress().text(totalCount: scenarios.count * race.seeds.count) }
        }
        line.clear()
        Scenario.warnAboutUnusedCommands(in: pairs.flatMap(\.series).flatMap(\.outcomes))
        if let ignoredCommandsNote = race.ignoredCommandsNote {
            StandardError.writeLine("gossip-lab: \(ignoredCommandsNote)")
        }
        if pairs.count == 1 {
            try format.write(pairs[0].text, pairs[0].json)
        } else {
            try format.write(RaceReport.text(ofPairs: pairs), ["pairs": .array(pairs.map(\.json))])
        }
        if pairs[0].isPartial { throw ExitCode.interrupted }
    }
}

/// Two to four scenarios to be run with the same seeds.
struct RacePlan: Equatable {
    private static let longestName = 32

    let contenders: [RaceReport.Contender]
    let warnings: [String]
    private let challenge: BroadcastChallenge?
    /// Consecutive seeds, starting with the scenarios' own.
    let seeds: [UInt64]
    /// A note that the commands in the contenders' files are ignored; nil if there are none.
    let ignoredCommandsNote: String?

    /// Creates the race that `arguments` describe: contenders, and options for all. `commands` is
    /// the text of `--do`; nil if there is none.
    ///
    /// Throws a `ValidationError` about the first mistake.
    init(arguments: [String], seedCount: Int, commands: String? = nil) throws {
        let contenders = try Contenders(arguments, program: "gossip-lab race", commands: commands)
        seeds = try contenders.scenarios[0].seed.consecutiveSeeds(seedCount)
        let scenarios = contenders.scenarios
        let names = Self.names(of: scenarios, given: contenders.names)
        self.contenders = zip(names, scenarios).map { RaceReport.Contender(name: $0, scenario: $1) }
        warnings = contenders.warnings
        challenge = contenders.challenge
        ignoredCommandsNote = contenders.ignoredCommandsNote
    }

    /// Runs all scenarios with every seed, on all cores, and returns a report on each pair.
    ///
    /// `shouldContinue` is called as by `RunPool`. If it returns false, the report covers only the
    /// seeds before the first one that any scenario has not finished.
    func runPairs(
        while shouldContinue: @escaping @Sendable (_ progress: () -> RunPool.Progress) -> Bool
    ) -> [RaceReport] {
        let scenarios = seeds.flatMap { seed in contenders.map { $0.scenario.seeded(seed) } }
        let (outcomes, count) = (
            RunPool(scenarios: scenarios).outcomes(while: shouldContinue), contenders.count
        )
        return contenders.indices.flatMap { a in
            (a + 1..<count).map { b in
                let heats = (0..<outcomes.count / count).map {
                    RaceReport.Heat(a: outcomes[count * $0 + a], b: outcomes[count * $0 + b])
                }
                var report = RaceReport(
                    a: contenders[a], b: contenders[b], requestedCount: seeds.count, heats: heats)
                report.chosenChallenge = challenge
                return report
            }
        }
    }

    /// Returns the names for the reports: the `given` names, or else the options in which the
    /// scenarios differ. Letters replace names that are equal, empty or too long.
    private static func names(of scenarios: [Scenario], given: [String?]) -> [String] {
        let combinations = scenarios.map { SweepReport.Combination(scenario: $0, outcomes: []) }
        let sweepNames = CombinationNames(SweepReport(combinations))
        // A comma would split the name when it is part of a sentence.
        let names = zip(given, combinations).map { name, combination in
            name ?? sweepNames.name(of: combination).replacing(", ", with: " ")
        }
        let letters = ["A", "B", "C", "D"]
        guard Set(names).count == names.count else { return letters }
        return zip(names, letters).map { name, letter in
            name.isEmpty || name.count > longestName ? letter : name
        }
    }
}
