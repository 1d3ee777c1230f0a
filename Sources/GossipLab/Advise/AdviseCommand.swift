import ArgumentParser
import Engine
import Files
import Formats
import Search

/// `gossip-lab advise`: finds the cheapest settings with which a cluster meets some goals.
///
/// People paste the advice into production, so it is conservative: a program such as Consul keeps
/// its defaults if they meet the goals, and no settings are recommended on the evidence of a few
/// runs.
struct AdviseCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "advise",
        abstract:
            "Find the cheapest settings with which memberlist, or another protocol, meets your goals.",
        usage: "gossip-lab advise --goal <goal> … [<options>] [<scenario options>]",
        discussion: """
            \(GoalText.help)

            For 'detect' and 'false-deaths', the failure detector runs without clients, and a \
            node crashes in each run.

            Describe your cluster with the options of 'gossip-lab run', such as '--node-count', \
            '--latency-map' and '--rate'. The default protocol is memberlist, which Consul, Nomad, \
            Mimir, Loki and Alertmanager use. Its settings keep their memberlist names: \
            '--gossip-interval', '--gossip-nodes', '--retransmit-mult', '--push-pull-interval' and \
            '--rejoin-interval'; spellings such as '-memberlist.gossip-interval=200ms' work too. \
            Select another protocol with, for example, '--protocol infect-and-die' or \
            '--protocol none --gossip-mode push-pull-digest'.

            Settings that you give are fixed. A list restricts a setting to some values, as in \
            '--gossip-interval 100ms,200ms'; a list of node counts, rates or losses means that the \
            goals must be met with each of them.

            If memberlist's defaults meet the goals, they are the answer, even if others are \
            cheaper: add a goal such as '--goal "msgs/op <= 10"' for those. The last lines are for \
            the programs, each simulated with its own defaults. No configuration file is read.

            Latencies are true propagation times in the simulation, not estimates from reads.

            Examples:

              gossip-lab advise --node-count 200 --goal 'p99 <= 1s'
              gossip-lab advise --node-count 100,1000 --latency 300 --goal 'max <= 5s'
              gossip-lab advise --goal 'p99 <= 30s' --under partition
              gossip-lab advise --goal 'detect <= 10s' --goal 'false-deaths <= 0' --under pause

            Exit status: 0 with an answer, 1 if nothing meets the goals, 2 when the options are \
            wrong, 70 when the program failed, 130 after Ctrl-C.
            """)

    enum Cost: String, CaseIterable, ExpressibleByArgument {
        case messages
        case bytes
    }

    @Option(
        name: .customLong("goal"), parsing: .unconditionalSingleValue,
        help: ArgumentHelp(
            "A goal, such as 'p99 <= 1s'. May be repeated.", valueName: "goal"),
        transform: GoalText.parse)
    var goalLists: [[Goal]] = []

    /// The goals of all `--goal` options, each of which may have several.
    var goals: [Goal] { goalLists.flatMap(\.self) }

    @Option(
        help: ArgumentHelp(
            "Faults under which the goals must be met, too, as for '--nemesis'.", valueName: "list")
    )
    var under: String?

    @Option(help: "The cost to minimize: messages or bytes per operation. (default: messages)")
    var cost = Cost.messages

    @Option(
        runs: """
            The number of runs that confirm a choice of settings. (default: 100, or down to 20 in \
            a large cluster; 60 for failure detection)
            """,
        in: 2...10_000)
    var seeds: Int?

    @Option(help: ReportFormat.help)
    var format = ReportFormat.text

    @Argument(
        parsing: .allUnrecognized,
        help: ArgumentHelp(
            "Your cluster, as for 'gossip-lab run'. The defaults are those of the preset "
                + "memberlist-lan. With another protocol, which --topology or --gossip-mode alone "
                + "also select, they are those of 'run' instead.", valueName: "scenario options"))
    var arguments: [String] = []

    /// The question; nil before validation. `run` must not build it again, because an option such
    /// as `--latency-map /dev/stdin` may name a pipe, which can be read only once.
    private var question: AdviceQuestion?

    private enum CodingKeys: String, CodingKey {
        case goalLists, under, cost, seeds, format, arguments
    }

    mutating func validate() throws {
        let translated = try TranslatedArguments(
            arguments,
            isAboutFailureDetection: goals.contains(where: \.isAboutFailureDetection))
        guard !goals.isEmpty else {
            throw ValidationError("say what to achieve: add a goal, such as --goal 'p99 <= 1s'.")
        }

        do {
            question = try AdviceQuestion(
                arguments: translated.arguments, under: under, goals: goals,
                cost: Quantity(cost == .messages ? .messagesPerOperation : .bytesPerOperation),
                seedCount: seeds)
        } catch let error as ValidationError {
            throw translated.restoringUserSpelling(error)
        }
    }

    func run() throws {
        guard let question else { throw ExitCode.internalError }

        let progress = ProgressLine()
        let runs = RunCache { count in progress.update { "searching: \(count) runs" } }
        // The search throws only when it is cancelled.
        let answer = try? AdviceReport(answering: question, with: runs)
        progress.clear()
        guard let answer else {
            StandardError.writeLine("gossip-lab: ended before there was an answer")
            throw ExitCode.interrupted
        }

        try format.write(answer.text(), answer.json)
        let areGoalsMet = answer.advice.bestIndex != nil
        if !areGoalsMet { throw ExitCode.invalidRun }
    }
}
