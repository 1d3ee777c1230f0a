import ArgumentParser
import Engine
import Settings

/// `gossip-tui race`: two to four clusters side by side.
struct WatchRaceCommand: FirstWordCommand {
    static let word = "race"

    static func command(called name: String) -> CommandConfiguration {
        CommandConfiguration(
            commandName: name,
            abstract: "Watch which of two to four clusters spreads values fastest.",
            usage: "gossip-tui race <a> <b> [<c> [<d>]] [<screen options>] [<scenario options>]",
            discussion: """
                The same value starts in all at the same moment, in slow motion, and then the next one at another \
                node. P shows statistics over a thousand values. A contender is the name of a preset, a topology, push, pull or push-pull, \
                options of a scenario in quotes, or a file that 'gossip-lab run --format json' or 'gossip-lab trace' has written. \
                Options of a scenario outside of quotes are for all. For example: gossip-tui race grid \
                '--topology tree4 --batch-interval 50ms' --loss 0.01

                'gossip-lab race' compares two with many seeds, without a screen.
                """,
            version: Release.description)
    }

    private enum CodingKeys: CodingKey {
        case screen, output, arguments
    }

    @OptionGroup(title: "Screen") var screen: ScreenOptions
    @OptionGroup(title: "Output without a terminal") var output: PrintOptions

    @Argument(
        parsing: .allUnrecognized,
        help: ArgumentHelp(
            "The contenders, and options of a scenario for all.",
            valueName: "a b scenario options"),
        completion: .list(Contenders.names))
    var arguments: [String] = []

    /// The contenders from the arguments; a file may be readable only once.
    private var contenders: Contenders?

    mutating func validate() throws {
        contenders = try Contenders(
            arguments, of: "gossip-tui race", allowsNoTimeLimit: true, maxCount: Contenders.maxCount
        )
    }

    func run() throws {
        guard let contenders else { throw ExitCode.internalError }
        let configuration = try screen.configuration(readsDefaultFile: output.print == nil)
        let scenarios = contenders.scenarios
        let names = Race.names(of: scenarios, given: contenders.names)
        if try output.write(race: scenarios, names: names, configuration) { return }
        let run = ClusterRun(scenarios[0].forRace)
        try screen.openDashboard(on: run, speed: .real, configuration) {
            $0.begin(with: .race(scenarios, names: names), speed: configuration.speed)
            if let remark = contenders.ignoredCommandsNote { $0.showNotice(remark) }
        }
    }
}
