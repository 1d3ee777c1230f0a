import ArgumentParser
import Drawing
import Engine
import Files
import Formats
import Text

/// Options for the look of the dashboard and for its configuration file, which all commands of
/// `gossip-tui` share.
///
/// A command merges them with the file by calling `configuration(readsDefaultFile:)`, and passes
/// the result to `openDashboard`.
struct ScreenOptions: ParsableArguments {
    @Flag(help: "Draw with ASCII characters only, as with --glyphs ascii.")
    var ascii = false

    @Option(
        help: ArgumentHelp(
            "The symbols to draw with. (default: those that the terminal can show)",
            valueName: "name"))
    var glyphs: GlyphSet?

    @Option(
        help: ArgumentHelp(
            "The colour theme, even if NO_COLOR is set. (default: terminal)", valueName: "name"))
    var theme: Theme?

    @Option(help: ArgumentHelp("The view to open with. (default: map)", valueName: "name"))
    var view: ViewKind?

    static let projectorWindowRequirement =
        "a window of at least \(LargeText.minWindow.columns)x\(LargeText.minWindow.rows)"

    @Flag(help: "Show a challenge's verdict in large letters, in \(projectorWindowRequirement).")
    var projector = false

    @Option(
        parsing: .unconditional,
        help: ArgumentHelp(
            "The playback speed. (default: 0.25; 1 with a preset, a challenge or a stored run; "
                + "slow motion while a value of --value-interval spreads; faster for a flood that "
                + "takes long in a large cluster)",
            valueName: "multiple"),
        transform: Speed.init(text:))
    var speed: Speed?

    @Option(
        parsing: .unconditional,
        help: ArgumentHelp("Frames per second, 1 to 60. (default: 25)", valueName: "number"),
        transform: { try OptionText.wholeNumber($0, in: 1...60) })
    var fps: Int?

    @Option(
        help: ArgumentHelp(
            "Record the whole session: .svg plays in a web page, .cast in asciinema.",
            valueName: "file"), completion: .file())
    var record: String?

    @Option(
        help: ArgumentHelp(
            "A TOML file with defaults and key bindings.",
            discussion: """
                By default $XDG_CONFIG_HOME/gossip-tui/config.toml, or \
                ~/.config/gossip-tui/config.toml; not with --print.
                """,
            valueName: "file"), completion: .file())
    var config: String?

    @Flag(help: "Read no configuration file.")
    var noConfig = false

    func validate() throws {
        if ascii, let glyphs, glyphs != .ascii {
            throw ValidationError(
                "'--ascii' and '--glyphs \(glyphs.rawValue)' contradict each other: leave one out.")
        }
        if let config, noConfig {
            throw ValidationError(
                "'--config \(config)' and '--no-config' contradict each other: leave one out.")
        }
    }

    /// Returns the settings of the configuration file, overridden by these options.
    ///
    /// The file is that of `--config`. Without that option, it is the default file if
    /// `readsDefaultFile` is true and `--no-config` was not given, and otherwise there is none.
    func configuration(readsDefaultFile: Bool) throws -> Configuration {
        var configuration = Configuration()
        if let config {
            configuration = try orExit { try Configuration(path: config, mayBeMissing: false) }
        } else if readsDefaultFile, !noConfig, let path = Configuration.defaultPath() {
            configuration = try orExit { try Configuration(path: path, mayBeMissing: true) }
        }

        let chosenGlyphs: GlyphSet? = ascii ? .ascii : glyphs
        configuration.glyphs = chosenGlyphs ?? configuration.glyphs
        configuration.theme = theme ?? configuration.theme
        configuration.speed = speed ?? configuration.speed
        configuration.framesPerSecond = fps ?? configuration.framesPerSecond

        // These two come only from the command line.
        configuration.isForProjector = projector
        configuration.view = view
        return configuration
    }

    /// Returns the result of `body`. If `body` throws, this prints `prefix` and the error, and
    /// throws an `ExitCode`, with which the argument parser exits without printing anything more.
    private func orExit<Value: ~Copyable>(
        _ prefix: String = "", _ body: () throws -> Value
    ) throws -> Value {
        do {
            return try body()
        } catch {
            StandardError.writeLine("gossip-tui: \(prefix)\(error)")
            throw ExitCode.usageError
        }
    }

    // MARK: The life of the dashboard

    private static let defaultFramesPerSecond = 25

    /// Opens the dashboard and runs it until the user quits, at `speed` unless the user has chosen
    /// another. Every command of `gossip-tui` ends here, unless it has only printed.
    ///
    /// `prepare` may change the model before the first frame, such as to start a race or a lesson
    /// in place of `run`.
    func openDashboard(
        on run: ClusterRun, speed: Speed, _ configuration: Configuration,
        prepare: (inout DashboardModel) -> Void = { _ in }
    ) throws {
        // 1. Open the file of `--record`, and the terminal.
        var recorder: Recorder?
        if let record {
            recorder = try orExit("'--record \(record)' cannot be written: ") {
                try Recorder(path: record)
            }
        }
        UnoptimizedBuild.noteScreenOpened()
        let terminal = try openTerminal(with: configuration)

        // 2. Create the first screen, and the model that holds it with the run.
        var state = configuration.state(
            showing: run, size: terminal.size, glyphs: terminal.glyphs, speed: speed)
        state.display.hasUnicode = terminal.hasUnicode
        state.display.hasColor = terminal.screen.hasColor
        state.display.hasFewColors = terminal.screen.hasFewColors

        var model = DashboardModel(
            run, state,
            framesPerSecond: configuration.framesPerSecond ?? Self.defaultFramesPerSecond)
        if let folder = UserFolder.state.path() {
            model.useProgressFile(at: "\(folder)/progress.ndjson")
        }
        model.optimizedBuildAdvice = UnoptimizedBuild.advice
        prepare(&model)
        if projector, !LargeText.fits(state) {
            let missing =
                state.glyphs == .ascii ? "block characters" : Self.projectorWindowRequirement
            model.announce(Notice("the large letters of --projector need \(missing)"))
        }

        // 3. Run until the user quits, or a signal ends the program.
        var dashboard = Dashboard(terminal: terminal, model)
        dashboard.recorder = recorder.take()
        let signal = dashboard.runUntilQuit()
        try shutDown(&dashboard, on: terminal, after: signal)
    }

    private func openTerminal(with configuration: Configuration) throws -> Terminal {
        // The option `--theme` asks for colour even if NO_COLOR is set.
        try orExit(Self.terminalErrorPrefix) {
            try Terminal(
                glyphs: configuration.glyphs, theme: configuration.theme ?? .terminal,
                wantsColor: theme != nil)
        }
    }

    /// An explanation to put before the error that the terminal cannot be opened; usually empty.
    ///
    /// One binary contains several programs, and its file name selects one. A copy that is meant as
    /// a node, but has the wrong name, starts the dashboard and finds no terminal.
    private static var terminalErrorPrefix: String {
        let name = (Swift.CommandLine.arguments.first ?? "").pathParts.name
        let hasUsualName = name.hasPrefix("gossip")
        if hasUsualName { return "" }

        return "the file's name selects the program, so '\(name)' is the dashboard; "
            + "call it maelstrom-broadcast for the node. For the dashboard, "
    }

    // MARK: Shutting down

    /// Saves the recording, stops the model, and prints the exit message. If a `signal` has ended
    /// the main loop, the process then dies of that signal.
    private func shutDown(_ dashboard: inout Dashboard, on terminal: Terminal, after signal: Int32?)
        throws
    {
        // Give the user the normal screen back first: the rest may be slow in a large cluster. Our
        // signal handlers stay in place until `terminal.close()`.
        terminal.returnToShell()

        // After a signal there is little time left, so the recording is saved first.
        let recordingError = dashboard.recorder.take()?.finish()
        if let recordingError {
            StandardError.writeLine("gossip-tui: '--record \(record ?? "")' \(recordingError)")
        }

        // Stopping waits for the model's current work. That would never end if the model hangs in
        // the code of a protocol file, so such a model is not stopped.
        let isStuck = dashboard.isStuckInProtocolFile()
        let lines = Dashboard.announcingDelay {
            if isStuck {
                terminal.close()
                return dashboard.stuckMessage
            }
            return stopModel(of: dashboard, closing: terminal, hasUserQuit: signal == nil)
        }
        for line in lines { StandardError.writeLine(line) }

        if let signal { Terminal.die(of: signal) }
        if recordingError != nil { throw ExitCode.internalError }
    }

    private func stopModel(
        of dashboard: borrowing Dashboard, closing terminal: Terminal, hasUserQuit: Bool
    ) -> [String] {
        // End any real nodes. The lines are the results of their test, or an error.
        let results = dashboard.finishModel { model in try model.stop() }
        // Once the terminal is closed, Ctrl-C ends the program.
        terminal.close()

        return hasUserQuit ? results + dashboard.exitMessage() : results
    }
}

extension Configuration {
    /// Returns the dashboard's first state for `run`, with the user's preferences. It plays at
    /// `defaultSpeed` unless the user has chosen a speed.
    func state(
        showing run: ClusterRun, size: (columns: Int, rows: Int), glyphs: GlyphSet,
        speed defaultSpeed: Speed
    ) -> DashboardState {
        var state = DashboardState(
            snapshot: run.snapshot(recentValueCount: size.columns), speed: speed ?? defaultSpeed,
            glyphs: glyphs, columns: size.columns, rows: size.rows)
        state.preferences.theme = theme ?? .terminal
        state.preferences.keys = keys
        state.preferences.isForProjector = isForProjector
        state.preferences.challenge = challenge
        state.preferences.hasAutomaticSpeed = speed == nil
        if let view { state.run.views.open(view) }
        return state
    }
}

extension ViewKind: ExpressibleByArgument {
    static var allValueStrings: [String] { typeableKinds.map(\.rawValue) }
}

extension GlyphSet: ExpressibleByArgument {}

extension Theme: ExpressibleByArgument {}
