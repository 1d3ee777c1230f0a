import ArgumentParser
import Engine
import Files
import Formats

/// Runs the program `gossip-tui`. Without a `tester`, it refuses `test` and `--replay`.
package func runGossipTUI(tester: (any NodeTester.Type)? = nil) {
    UnoptimizedBuild.adviseIfSlowToStart()
    LeadingCommands.$tester.withValue(tester ?? MissingTester.self) { GossipTUI.main() }
}

/// The dashboard's command line, `gossip-tui` without a subcommand.
///
/// It opens one of three things: a *session*, which is a scenario with the commands that a user
/// gave; a stored run of real nodes, with `--replay`; or a new scenario. With `--print`, the screen
/// is written to standard output instead. `main` hands `wave`, `test`, `race` and `lesson` to their
/// own commands, which `LeadingCommands` lists.
struct GossipTUI: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "gossip-tui",
        abstract: "Watch values spread through a gossiping cluster. Press ? for the keys.",
        usage: "gossip-tui [<name> ... | <subcommand>] [<options>]",
        discussion: """
            Without options, it opens on a grid of 25 nodes to experiment with. A preset or a \
            challenge replaces the defaults below with its own.
            """,
        version: Release.description,
        subcommands: LeadingCommands.subcommands)

    /// The properties that are parsed from arguments, which are all but `session`.
    private enum CodingKeys: CodingKey {
        case options, repetition, replay, screen, intro, output
    }

    @OptionGroup(title: "Scenario") var options: ScenarioOptions

    @OptionGroup(title: "Repeat a run") var repetition: SessionOptions

    @Option(
        help: ArgumentHelp(
            "Replay a run of 'gossip-tui test' or 'gossip-lab test', such as store/latest.",
            valueName: "folder"), completion: .directory)
    var replay: String?

    /// The session that the options describe. `validate` keeps it for `run`, because its file may
    /// be readable only once.
    private var session: Session?

    @OptionGroup(title: "Screen") var screen: ScreenOptions

    @Flag(
        inversion: .prefixedNo,
        help: "Whether to begin with a 14 s introduction to gossip. (default: no)")
    var intro: Bool?

    @OptionGroup(title: "Output without a terminal")
    var output: PrintOptions

    mutating func validate() throws {
        if let word = repetition.words.first,
            LeadingCommands.commands.contains(where: { $0.word == word })
        {
            throw ValidationError(
                "'\(word)' comes before its options: gossip-tui \(repetition.words.shellCommand) ..."
            )
        }

        options = try repetition.movingWords(to: options)
        let describesRun = repetition.areGiven || !options.given.isEmpty
        if let replay, describesRun {
            throw ValidationError(
                "'--replay \(replay)' describes the whole run: leave the other scenario options out."
            )
        }
        if intro == true, replay != nil || describesRun {
            throw ValidationError(
                "'--intro' ends in the default cluster: leave it out to open another scenario.")
        }

        session = try repetition.session(with: options)
    }

    func run() throws {
        // `--print` ignores the default configuration file, so that its output is the same for
        // everybody.
        var configuration = try screen.configuration(readsDefaultFile: output.print == nil)
        configuration.challenge = options.given.challenge ?? session?.challenge

        if let session { return try open(session, configuration) }
        if let replay {
            let run = ClusterRun(try LeadingCommands.tester.replay(replay))
            if try output.write(run, at: .distantFuture, speed: .real, configuration) { return }
            return try screen.openDashboard(on: run, speed: .real, configuration)
        }
        try openScenario(configuration)
    }

    /// Opens the default scenario, changed by the options.
    private func openScenario(_ configuration: Configuration) throws {
        let opening = configuration.scenario ?? .standard
        let scenario = try opening.scenario(with: options)
        // An unoptimized build may restart here as an optimized program.
        UnoptimizedBuild.handOver(ifLarge: [scenario])

        // Deferred anti-entropy is off until the first fault that loses values.
        let defersAntiEntropy = opening.defersAntiEntropy(in: scenario, with: options)
        let run = ClusterRun(defersAntiEntropy ? scenario.withoutAntiEntropy : scenario)

        let warnings = scenario.warnings + options.given.warnings(in: [scenario])
        if output.print != nil {
            for warning in warnings { StandardError.writeLine("gossip-tui: \(warning)") }
        }

        // A preset runs at normal speed, the opening scenario slowly.
        let speed = options.presetWasGiven ? .real : opening.speed
        let isUsualStart =
            configuration.scenario == nil && options.given.isEmpty && configuration.speed == nil
            && configuration.view == nil
        let hasIntro = intro ?? (configuration.hasIntro && isUsualStart)

        let isWritten =
            if hasIntro {
                try output.write(ClusterRun(Intro.scene), speed: .real, configuration) { state in
                    state.run.mode = .intro(IntroMode())
                }
            } else {
                try output.write(run, speed: speed, configuration)
            }
        if isWritten { return }

        try screen.openDashboard(on: run, speed: speed, configuration) { model in
            if let warning = warnings.last { model.announce(Notice(warning)) }
            model.state.run.exploration.defersAntiEntropy = defersAntiEntropy
            model.state.run.exploration.hasChosenPace = scenario.hasChosenPace(with: options)
            model.noteOpening()
            if hasIntro { model.begin(with: .run(.intro), speed: .real) }
        }
    }

    /// Opens a session. An *exported* session, which has a digest of its events, opens paused at
    /// its end. Other sessions play from the start.
    private func open(_ session: Session, _ configuration: Configuration) throws {
        UnoptimizedBuild.handOver(ifLarge: [session.scenario])

        // Only an exported session is simulated to its end now; others get there as they play.
        let isExported = session.digest != nil
        let simulated =
            isExported ? session : Session(scenario: session.scenario, entries: session.entries)
        var run = session.isRecorded ? ClusterRun(simulated) : ClusterRun(session.scenario)

        // If the digests differ, the session is refused, unless another version may be the cause.
        // Its commands are then repeated by their times alone.
        if isExported,
            let substitute = try repetition.substitute(for: session, endingWith: run.session.digest)
        {
            return try open(substitute, configuration)
        }

        let playsInRealTime = isExported || !session.isRecorded || options.presetWasGiven
        let speed: Speed = playsInRealTime ? .real : .opening
        let endToPlayTo = isExported ? nil : session.end?.instant

        if output.print != nil {
            for note in session.notes { StandardError.writeLine("gossip-tui: \(note)") }
        }
        // Without a moment, the run is printed as it stands. An exported session needs that,
        // because it may end between two events of the same instant.
        let moment = endToPlayTo ?? (session.isRecorded ? nil : PrintOptions.defaultMoment)
        if try output.write(run, at: moment, speed: speed, configuration) { return }

        if !isExported { run.seek(to: .zero) }
        try screen.openDashboard(on: run, speed: speed, configuration) { model in
            model.state.run.clock.playback = isExported ? .paused : .playing
            model.state.run.clock.sessionEnd = endToPlayTo
            // The options do not show whether the user chose the clients' pace, because a printed
            // command spells out the opening pace too.
            model.state.run.exploration.hasChosenPace =
                session.scenario.workload.valueInterval != nil
            model.noteOpening()
            model.hint(session.notes)
        }
    }

    /// Advice for users who have not written a node yet.
    private static let testIntroduction = """
        A node is a program that reads a JSON message per line from standard input, and prints its replies.
        This one of 30 lines works; change it, or write your own in any language:
          gossip-tui test --challenge 3b --bin docs/examples/node.py
        """

    /// Runs the `FirstWordCommand` that the first argument names, or else this command.
    static func main() {
        var words = Swift.CommandLine.arguments.dropFirst()
        // `help race` means `race --help`.
        if words.first == "help", words.count > 1 { words = words.dropFirst() + ["--help"] }

        // `gossip-tui test` without any option.
        if words == [LeadingCommands.tester.command.word] {
            StandardError.writeLine(testIntroduction)
            exit(withError: ExitCode.usageError)
        }

        if let command = LeadingCommands.commands.first(where: { $0.word == words.first }) {
            command.runAndExit(Array(words.dropFirst()))
        }
        runAndExit()
    }
}
