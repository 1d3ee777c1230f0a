import ArgumentParser
import Engine
import Files
import Formats

/// `gossip-tui race`: two to four clusters side by side, which spread the same values.
struct WatchRaceCommand: FirstWordCommand {
    static let word = "race"

    static func command(called name: String) -> CommandConfiguration {
        CommandConfiguration(
            commandName: name,
            abstract: "Watch which of two to four clusters spreads values fastest.",
            usage: "gossip-tui race <a> <b> [<c> [<d>]] [<options>]",
            discussion: """
                The same value starts in all at the same moment, in slow motion, and then the next one at another \
                node. Y shows the tree along which it travels, and P statistics over a thousand values. A contender is the name of a preset, a topology, a protocol, push, pull or push-pull, a protocol file, \
                options of a scenario in quotes, or a file that 'gossip-lab run --format json' or 'gossip-lab trace' has written. \
                Options of a scenario outside of quotes are for all. For example: gossip-tui race grid \
                '--topology tree4 --batch-interval 50ms' --loss 0.01

                'gossip-lab race' compares them with many seeds, without a screen.
                """,
            version: Release.description)
    }

    /// The properties that are parsed from arguments, which are all but `contenders`.
    private enum CodingKeys: CodingKey {
        case screen, output, arguments
    }

    @OptionGroup(title: "Screen") var screen: ScreenOptions
    @OptionGroup(title: "Output without a terminal") var output: PrintOptions

    @Argument(
        parsing: .allUnrecognized,
        help: ArgumentHelp(
            "A topology, a protocol, a preset, a file, or options in quotes. Other options apply to all.",
            valueName: "contenders"),
        completion: .list(BareWord.allNames))
    var arguments: [String] = []

    /// The contenders from the arguments. `validate` keeps them for `run`, because a file may be
    /// a pipe, which can be read only once.
    private var contenders: Contenders?

    mutating func validate() throws {
        if let view = screen.view, ![.map, .spread, .statistics].contains(view) {
            throw ValidationError("a race has no view '\(view)': choose map, spread or statistics.")
        }
        contenders = try Contenders(arguments, program: "gossip-tui race", isInteractive: true)
    }

    func run() throws {
        guard let contenders else { throw ExitCode.internalError }
        let configuration = try screen.configuration(readsDefaultFile: !output.isRequested)
        let scenarios = contenders.scenarios
        UnoptimizedBuild.relaunchOptimized(ifLarge: scenarios)
        let names = Race.names(of: scenarios, given: contenders.names)
        let notes = [unusedTopologyRemark(about: contenders)]
        let remarks = notes.compactMap(\.self) + contenders.warnings

        if try output.printIfRequested(race: scenarios, names: names, configuration) {
            for remark in remarks { StandardError.writeLine("gossip-tui: \(remark)") }
            return
        }

        // The dashboard needs a run to open on, which `replaceInitialRun` replaces with the race.
        let initialRun = ClusterRun(scenarios[0].forRace)
        try screen.openDashboard(on: initialRun, speed: .realTime, configuration) { model in
            model.replaceInitialRun(
                with: .run(.race(scenarios, names: names)), speed: configuration.speed)
            model.state.run.views.open(configuration.view ?? .map)

            guard !remarks.isEmpty else { return }
            model.announce(.long(remarks.joined(separator: "; ")))
        }
    }

    /// Returns a remark if the user has chosen a topology for a contender whose protocol ignores
    /// the topology, such as by gossiping with random peers.
    private func unusedTopologyRemark(about contenders: Contenders) -> String? {
        for (scenario, hasChosen) in zip(contenders.scenarios, contenders.hasChosenTopology) {
            if hasChosen, let remark = scenario.unusedTopologyRemark { return remark }
        }
        return nil
    }
}
