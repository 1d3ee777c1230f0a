import ArgumentParser
import Engine
import Files
import Formats
import Maelstrom
import Search

/// `gossip-lab race`: runs two to four scenarios with the same seeds, and says which is better.
///
/// In `gossip-lab race grid heap --loss 0.01`, `grid` and `heap` are the contenders. A `RacePlan`
/// runs them.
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
            '--node-count' and the clients' schedule, such as '--rate', '--rest' and \
            '--time-limit', must be equal. The exception: if a client is still waiting for a \
            reply, as can happen in Maelstrom's network, another client sends the request.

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
        QuickBuild.relaunchOptimized(ifLarge: scenarios, seedCount: race.seeds.count)
        printWarnings(about: race, with: scenarios)

        CombinationNames.labelProtocolOutput(of: scenarios)

        let runCount = scenarios.count * race.seeds.count
        let progressLine = ProgressLine()
        let pairs = race.runPairs { progress in
            progressLine.update { progress().text(totalCount: runCount) }
        }
        progressLine.clear()

        Scenario.warnAboutUnusedCommands(in: pairs.flatMap(\.series).flatMap(\.outcomes))

        if pairs.count == 1 {
            try format.write(pairs[0].text, pairs[0].json)
        } else {
            try format.write(RaceReport.text(ofPairs: pairs), ["pairs": .array(pairs.map(\.json))])
        }
        // All pairs cover the same seeds, so the first shows whether Ctrl-C has ended the race.
        if pairs[0].isPartial { throw ExitCode.interrupted }
    }

    private func printWarnings(about race: RacePlan, with scenarios: [Scenario]) {
        // Warn that a protocol ignores the topology only if the user has chosen a topology.
        let namesTopology = arguments.contains { argument in
            argument.contains("--topology") || ClusterTopology.named(argument) != nil
        }
        if namesTopology { Scenario.warnAboutUnusedTopology(in: scenarios) }
        Scenario.warnAboutSettingsAndCost(of: scenarios)
        Scenario.printWarnings(race.warnings)
    }
}
