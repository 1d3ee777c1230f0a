import ArgumentParser
import Drawing
import Engine
import Files
import Formats
import Text

/// Options for the look of the dashboard and for its configuration file.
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

    /// The condition under which `--projector` shows large letters.
    static let projectorNeeds =
        "a window of at least \(LargeText.minWindow.columns)x\(LargeText.minWindow.rows)"

    @Flag(help: "Show a challenge's verdict in large letters, in \(projectorNeeds).")
    var projector = false

    @Option(
        parsing: .unconditional,
        help: ArgumentHelp(
            "The playback speed. (default: 0.25; 1 with a preset, a challenge or a stored run; "
                + "slow motion while a value of --value-interval spreads)",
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

    /// Returns the configuration, overridden by these options. The default file is read only if
    /// `readsDefaultFile` is true.
    func configuration(readsDefaultFile: Bool) throws -> Configuration {
        var configuration = Configuration()
        if let path = config ?? (readsDefaultFile && !noConfig ? Configuration.defaultPath() : nil)
        {
            configuration = try orExit {
                try Configuration(path: path, mayBeMissing: config == nil)
            }
        }
        configuration.glyphs = ascii ? .ascii : glyphs ?? configuration.glyphs
        configuration.theme = theme ?? configuration.theme
        configuration.speed = speed ?? configuration.speed
        configuration.framesPerSecond = fps ?? configuration.framesPerSecond
        configuration.isForProjector = projector
        configuration.view = view
        return configuration
    }

    /// Returns the result of `body`. If it throws, prints `start` and the error, without the usage,
    /// and throws the exit code.
    private func orExit<Value: ~Copyable>(
        _ start: String = "", _ body: () throws -> Value
    ) throws -> Value {
        do {
            return try body()
        } catch {
            StandardError.writeLine("gossip-tui: \(start)\(error)")
            throw ExitCode.usageError
        }
    }

    /// Opens the dashboard and runs it until the user quits, at `speed` unless the user has chosen
    /// another.
    ///
    /// `prepare` may start a race or a lesson instead of the run.
    func openDashboard(
        on run: ClusterRun, speed: Speed, _ configuration: Configuration,
        prepare: (inout DashboardModel) -> Void = { _ in }
    ) throws {
        var recorder: Recorder?
        if let record {
            recorder = try orExit("'--record \(record)' cannot be written: ") {
                try Recorder(path: record)
            }
        }
        UnoptimizedBuild.noteStart()
        // A copy of the multi-call binary under another name is the dashboard.
        let name = (Swift.CommandLine.arguments.first ?? "").pathParts.name
        let start =
            name.hasPrefix("gossip")
            ? ""
            : "the file's name selects the program, so '\(name)' is the dashboard; call it maelstrom-broadcast for the node. For the dashboard, "
        let terminal = try orExit(start) {
            try Terminal(
                glyphs: configuration.glyphs, theme: configuration.theme ?? .terminal,
                wantsColor: theme != nil)
        }
        var state = configuration.state(
            showing: run, size: terminal.size, glyphs: terminal.glyphs, speed: speed)
        state.display.hasUnicode = terminal.hasUnicode
        state.display.hasColor = terminal.screen.hasColor
        state.display.hasFewColors = terminal.screen.hasFewColors
        var model = DashboardModel(run, state, framesPerSecond: configuration.framesPerSecond ?? 25)
        if let folder = UserFolder.state.path() {
            model.keepProgress(at: "\(folder)/progress.ndjson")
        }
        model.speedAdvice = UnoptimizedBuild.advice
        prepare(&model)
        if projector, !LargeText.fits(state) {
            let missing = state.glyphs == .ascii ? "block characters" : Self.projectorNeeds
            model.announce(Notice("the large letters of --projector need \(missing)"))
        }
        var dashboard = Dashboard(terminal: terminal, model)
        dashboard.recorder = recorder.take()
        let signal = dashboard.runUntilQuit()
        // Release the terminal first: the remaining work may be slow in a large cluster.
        terminal.leave()
        // After a signal there is little time left, so the recording is saved first.
        let flaw = dashboard.recorder.take()?.finish()
        if let flaw { StandardError.writeLine("gossip-tui: '--record \(record ?? "")' \(flaw)") }
        let isStuck = dashboard.isStuckInProtocolFile()
        let lines = Dashboard.announcingDelay {
            guard !isStuck else {
                terminal.close()
                return dashboard.stuckMessage
            }
            let results = dashboard.lastLines { try $0.stop() }
            // From here on, Ctrl-C ends the program.
            terminal.close()
            return results + (signal == nil ? dashboard.exitMessage() : [])
        }
        for line in lines { StandardError.writeLine(line) }
        if let signal { Terminal.die(of: signal) }
        if flaw != nil { throw ExitCode.internalError }
    }
}

extension Configuration {
    /// Returns the screen on which `run` begins, at `speed` unless the user has chosen another.
    func state(
        showing run: ClusterRun, size: (columns: Int, rows: Int), glyphs: GlyphSet, speed: Speed
    ) -> DashboardState {
        var state = DashboardState(
            snapshot: run.snapshot(columns: size.columns), speed: self.speed ?? speed,
            glyphs: glyphs, columns: size.columns, rows: size.rows)
        state.preferences.theme = theme ?? .terminal
        state.preferences.keys = keys
        state.preferences.isForProjector = isForProjector
        state.preferences.challenge = challenge
        state.preferences.hasAutomaticSpeed = self.speed == nil
        if let view { state.run.views.open(view) }
        return state
    }
}

extension ViewKind: ExpressibleByArgument {
    static var allValueStrings: [String] { named.map(\.rawValue) }
}

extension GlyphSet: ExpressibleByArgument {}

extension Theme: ExpressibleByArgument {}
