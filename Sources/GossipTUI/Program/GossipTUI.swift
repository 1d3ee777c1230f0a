import ArgumentParser
import Engine
import Files
import Formats

/// Runs the program `gossip-tui`. Without a `tester`, it refuses `test` and `--replay`.
package func runGossipTUI(tester: (any NodeTester.Type)? = nil) {
    UnoptimizedBuild.adviseIfSlowToStart()
    FirstWordCommands.$tester.withValue(tester ?? MissingTester.self) { GossipTUI.main() }
}

/// The dashboard's command line, `gossip-tui` without a subcommand.
///
/// It opens one of three things: a session; a stored run of real nodes, with `--replay`; or a new
/// scenario. With `--print`, the screen is written to standard output instead. `main` hands `wave`,
/// `test`, `race` and `lesson` to their own commands, which `FirstWordCommands` lists.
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
        subcommands: FirstWordCommands.subcommands)

    /// The properties that are parsed from arguments, which are all but `session`.
    private enum CodingKeys: CodingKey {
        case options, sessionOptions, replay, screen, intro, output
    }

    @OptionGroup(title: "Scenario") var options: ScenarioOptions

    @OptionGroup(title: "Repeat a run") var sessionOptions: SessionOptions

    @Option(
        help: ArgumentHelp(
            "Replay a run of 'gossip-tui test' or 'gossip-lab test', such as store/latest.",
            valueName: "folder"), completion: .directory)
    var replay: String?

    /// The session that the options describe. `validate` keeps it for `run`, because its file may
    /// be a pipe, which can be read only once.
    private var session: Session?

    @OptionGroup(title: "Screen") var screen: ScreenOptions

    @Flag(
        inversion: .prefixedNo,
        help: "Whether to begin with a 16 s introduction to gossip. (default: no)")
    var intro: Bool?

    @OptionGroup(title: "Output without a terminal")
    var output: PrintOptions

    // MARK: Choosing the command

    /// Advice for users who have not written a node yet.
    private static let testIntroduction = """
        A node is a program that reads a JSON message per line from standard input, and prints its replies.
        This one of 30 lines works; change it, or write your own in any language:
          gossip-tui test --challenge 3b --bin docs/examples/node.py
        """

    /// Runs the `FirstWordCommand` that the first argument names, or else this command. `test`
    /// alone only prints an introduction.
    static func main() {
        var words = Swift.CommandLine.arguments.dropFirst()
        // `help race` means `race --help`.
        if words.first == "help", words.count > 1 { words = words.dropFirst() + ["--help"] }

        let isTestWithoutOptions = words == [FirstWordCommands.tester.command.word]
        if isTestWithoutOptions {
            StandardError.writeLine(testIntroduction)
            exit(withError: ExitCode.usageError)
        }

        if let command = FirstWordCommands.commands.first(where: { $0.word == words.first }) {
            command.runAndExit(Array(words.dropFirst()))
        }
        runAndExit()
    }

    // MARK: Reading the options

    mutating func validate() throws {
        // `words` are the arguments without an option's name, such as `heap`. If they begin with a
        // command, it is misplaced: `main` would have run it if it had been the first argument.
        if let word = sessionOptions.words.first,
            FirstWordCommands.commands.contains(where: { $0.word == word })
        {
            throw ValidationError(
                "'\(word)' comes before its options: gossip-tui \(sessionOptions.words.shellCommand) ..."
            )
        }

        options = try sessionOptions.moveBareWords(to: options)
        let describesRun = sessionOptions.areGiven || !options.given.isEmpty
        if let replay, describesRun {
            throw ValidationError(
                "'--replay \(replay)' describes the whole run: leave the other scenario options out."
            )
        }
        if intro == true, replay != nil || describesRun {
            throw ValidationError(
                "'--intro' ends in the default cluster: leave it out to open another scenario.")
        }

        let defaults = Scenario.interactiveDefault
        session = try sessionOptions.session(
            with: options,
            defaults: commandsDeferAntiEntropy ? defaults.withoutAntiEntropy : defaults)
        if let session { try sessionOptions.checkAreClear(options, in: session.scenario) }
    }

    /// True if the run of `--do` begins without anti-entropy, as it would without the commands.
    /// Commands that lose messages need it from the start, as `--fault` does.
    private var commandsDeferAntiEntropy: Bool {
        guard sessionOptions.hasCommands else { return false }

        // An option or a command that tunes anti-entropy is an error without it.
        let defaults = Scenario.interactiveDefault.withoutAntiEntropy
        guard
            let session = try? sessionOptions.session(
                with: options, defaults: defaults, checksMessages: false)
        else { return false }

        return !session.needsAntiEntropy && session.scenario.broadcastProtocol.antiEntropy == nil
            && DefaultScenario.standard.defersAntiEntropy(in: session.scenario, with: options)
    }

    func run() throws {
        // `--print` ignores the default configuration file, so that its output is the same for
        // everybody.
        var configuration = try screen.configuration(readsDefaultFile: !output.isRequested)
        configuration.challenge = options.given.challenge ?? session?.challenge

        if let session {
            try openSession(session, configuration)
        } else if let replay {
            try openReplay(of: replay, configuration)
        } else {
            try openScenario(configuration)
        }
    }

    // MARK: Opening a run

    private func openReplay(of path: String, _ configuration: Configuration) throws {
        let run = ClusterRun(try FirstWordCommands.tester.replay(path))
        if try output.printIfRequested(
            run, defaultMoment: .distantFuture, speed: .realTime, configuration)
        {
            return
        }
        try screen.openDashboard(on: run, speed: .realTime, configuration)
    }

    /// Opens the scenario of the configuration file or the standard one, changed by the options.
    private func openScenario(_ configuration: Configuration) throws {
        let opening = configuration.scenario ?? .standard
        let scenario = try opening.scenario(with: options)
        try sessionOptions.checkAreClear(options, in: scenario)
        UnoptimizedBuild.relaunchOptimized(ifLarge: [scenario])

        let defersAntiEntropy = opening.defersAntiEntropy(in: scenario, with: options)
        let run = ClusterRun(defersAntiEntropy ? scenario.withoutAntiEntropy : scenario)

        let warnings = scenario.warnings + options.given.idleOptionWarnings(in: [scenario])
        if output.isRequested {
            for warning in warnings { StandardError.writeLine("gossip-tui: \(warning)") }
        }

        let speed = options.presetWasGiven ? .realTime : opening.speed
        let hasIntro = beginsWithIntro(configuration)

        if hasIntro {
            if try printIntroIfRequested(configuration) { return }
        } else {
            if try output.printIfRequested(run, speed: speed, configuration) { return }
        }

        try screen.openDashboard(on: run, speed: speed, configuration) { model in
            if let warning = warnings.last { model.announce(Notice(warning)) }
            model.state.run.exploration.enablesAntiEntropyAtFault = defersAntiEntropy
            model.state.run.exploration.hasChosenPace = scenario.hasChosenPace(with: options)
            model.rememberSettingsForReset()
            if hasIntro { model.replaceInitialRun(with: .run(.playIntro), speed: .realTime) }
        }
    }

    /// Returns true if the opening animation plays first. `--intro` and `--no-intro` decide that.
    /// Without them, it plays if the configuration file asks for it, and if neither that file nor
    /// the command line chooses a scenario, a speed or a view.
    private func beginsWithIntro(_ configuration: Configuration) -> Bool {
        if let intro { return intro }

        let hasChosenScenario = configuration.scenario != nil || !options.given.isEmpty
        let hasChosenDisplay = configuration.speed != nil || configuration.view != nil
        return configuration.hasIntro && !hasChosenScenario && !hasChosenDisplay
    }

    /// Prints the opening animation. Returns false if `--print` was not given.
    private func printIntroIfRequested(_ configuration: Configuration) throws -> Bool {
        try output.printIfRequested(ClusterRun(Intro.scene), speed: .realTime, configuration) {
            state in
            state.run.mode = .intro(IntroMode())
        }
    }

    // MARK: Opening a session

    /// Shows `session`, from `--scenario` or `--do`, in the dashboard, or prints it if `--print`
    /// was given.
    ///
    /// A session that the dashboard has exported has a digest, and opens paused at its end. Any
    /// other session plays from the start.
    private func openSession(_ session: Session, _ configuration: Configuration) throws {
        UnoptimizedBuild.relaunchOptimized(ifLarge: [session.scenario])

        guard session.digest != nil else {
            return try playFromStart(session.checkedByRunning(), configuration)
        }

        let run = simulateToEnd(session)
        let digest = run.session.digest
        if let fallback = try sessionOptions.fallbackSession(for: session, replayDigest: digest) {
            try openAtEnd(fallback, in: simulateToEnd(fallback), configuration)
        } else {
            try openAtEnd(session, in: run, configuration)
        }
    }

    // MARK: A session at its end

    /// Returns the run at the end of `session`. A session that was exported before anything had
    /// happened has no recording, and ends at time 0.
    private func simulateToEnd(_ session: Session) -> ClusterRun {
        session.hasActivity ? ClusterRun(session) : ClusterRun(session.scenario)
    }

    private func openAtEnd(
        _ session: Session, in run: ClusterRun, _ configuration: Configuration
    ) throws {
        let time = defaultPrintTime(of: session)
        if try printIfRequested(session, in: run, at: time, speed: .realTime, configuration) {
            return
        }

        try screen.openDashboard(on: run, speed: .realTime, configuration) { model in
            model.state.run.clock.playback = .paused
            // The run is at the session's end already, so playback need not stop there.
            model.state.run.clock.sessionEnd = nil
            finishOpening(session, in: &model)
        }
    }

    // MARK: A session from its start

    private func playFromStart(_ session: Session, _ configuration: Configuration) throws {
        // Playback repeats the commands in the run's history. To put them there, simulate up to the
        // last command; the run is rewound below.
        let withoutEnd = Session(scenario: session.scenario, entries: session.entries)
        var run = session.hasActivity ? ClusterRun(withoutEnd) : ClusterRun(session.scenario)

        let speed = playbackSpeed(for: session)
        let end = session.end?.instant
        let time = end ?? defaultPrintTime(of: session)
        if try printIfRequested(session, in: run, at: time, speed: speed, configuration) {
            return
        }

        run.seek(to: .zero)
        try screen.openDashboard(on: run, speed: speed, configuration) { model in
            model.state.run.clock.playback = .playing
            model.state.run.clock.sessionEnd = end
            finishOpening(session, in: &model)
        }
    }

    /// Returns slow motion for a recording, so that the eye can follow its messages. A preset is
    /// watched in real time, with or without a recording.
    private func playbackSpeed(for session: Session) -> Speed {
        let slowMotion = Speed.opening
        return session.hasActivity && !options.presetWasGiven ? slowMotion : .realTime
    }

    // MARK: Steps of both ways to open

    /// Returns the time that `--print` shows by default. It is nil for a recorded session, which is
    /// shown as far as it has been simulated.
    private func defaultPrintTime(of session: Session) -> Instant? {
        session.hasActivity ? nil : PrintOptions.defaultPrintTime
    }

    /// Prints the session's warnings (`notes`) and its `run`. Returns false without `--print`.
    ///
    /// Unless `--at` names a time, the run is shown at `time`, or as it is if that is nil.
    private func printIfRequested(
        _ session: Session, in run: ClusterRun, at time: Instant?, speed: Speed,
        _ configuration: Configuration
    ) throws -> Bool {
        guard output.isRequested else { return false }
        for note in session.notes { StandardError.writeLine("gossip-tui: \(note)") }

        return try output.printIfRequested(run, defaultMoment: time, speed: speed, configuration)
    }

    private func finishOpening(_ session: Session, in model: inout DashboardModel) {
        // Two settings give the pace of broadcasts. In a session, `value-interval` counts as the
        // user's choice. `rest` does not, because a command line that the dashboard has printed
        // spells out even the default pace.
        let hasValueInterval = session.scenario.workload.valueInterval != nil
        model.state.run.exploration.hasChosenPace = hasValueInterval
        model.state.run.exploration.enablesAntiEntropyAtFault = commandsDeferAntiEntropy

        model.rememberSettingsForReset()
        model.announceWarnings(session.notes)
    }
}
