import ArgumentParser
import Drawing
import Engine
import Files
import Settings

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

    @Flag(help: "Show less, and larger, for a large room.")
    var projector = false

    @Option(
        parsing: .unconditional,
        help: ArgumentHelp(
            "The speed of the cluster's time. (default: 1, for the opening scene 0.25, in the "
                + "lesson as each chapter says, in a race slow motion)",
            valueName: "multiple"),
        transform: Speed.init(text:))
    var speed: Speed?

    @Option(
        parsing: .unconditional,
        help: ArgumentHelp("Frames a second, 1 to 60. (default: 30)", valueName: "number"),
        transform: { try OptionText.wholeNumber($0, in: 1...60) })
    var fps: Int?

    @Option(
        help: ArgumentHelp(
            "Record the whole session: .svg plays in a web page, .cast in asciinema.",
            valueName: "file"), completion: .file())
    var record: String?

    @Option(
        help: ArgumentHelp(
            "A file with other defaults and keys, in TOML.",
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

    /// Returns the configuration. The usual file is read only if `readsUsual`.
    ///
    /// Prints a message and exits if the file is invalid.
    func configuration(readsUsual: Bool) throws -> Configuration {
        do {
            if let config { return try Configuration(path: config) }
            guard readsUsual, !noConfig, let path = Configuration.usualPath() else {
                return Configuration()
            }
            return try Configuration(path: path, mayBeMissing: true)
        } catch {
            StandardError.writeLine("gossip-tui: \(error)")
            throw ExitCode.wrongUsage
        }
    }

    /// Returns the recorder for the session; nil if none was asked for.
    private func recorder() throws -> Recorder? {
        guard let record else { return nil }
        do throws(SystemFailure) {
            return try Recorder(path: record)
        } catch {
            StandardError.writeLine(
                "gossip-tui: '--record \(record)' cannot be written: \(error)")
            throw ExitCode.wrongUsage
        }
    }

    /// The characters to draw with; nil to use the terminal's.
    func glyphs(or configuration: Configuration) -> GlyphSet? {
        ascii ? .ascii : glyphs ?? configuration.glyphs
    }

    /// Returns the screen on which `run` begins.
    func state(
        showing run: ClusterRun, columns: Int, rows: Int, glyphs: GlyphSet, speed: Speed,
        _ configuration: Configuration
    ) -> DashboardState {
        var state = DashboardState(
            snapshot: run.snapshot(columns: columns), speed: speed, glyphs: glyphs,
            columns: columns, rows: rows)
        state.theme = theme ?? configuration.theme ?? .terminal
        state.keys = configuration.keys
        state.arrangement = projector ? .projector : .everything
        return state
    }

    /// Opens the dashboard and runs it until the user quits.
    ///
    /// `prepare` may start a race or a lesson instead of the run.
    func openDashboard(
        on run: ClusterRun, isPaused: Bool = false, speed: Speed, _ configuration: Configuration,
        prepare: (inout DashboardModel) -> Void = { _ in }
    ) throws {
        var recorder = try recorder()
        let terminal: Terminal
        do {
            terminal = try Terminal.open(
                glyphs: glyphs(or: configuration),
                theme: theme ?? configuration.theme ?? .terminal, wantsColor: theme != nil)
        } catch {
            StandardError.writeLine("gossip-tui: \(error)")
            throw ExitCode.wrongUsage
        }
        var state = state(
            showing: run, columns: terminal.columns, rows: terminal.rows, glyphs: terminal.glyphs,
            speed: speed, configuration)
        (state.hasColor, state.hasFewColors) =
            (terminal.screen.hasColor, terminal.screen.hasFewColors)
        // Nodes that collect no values have no paths to show.
        if state.snapshot.answers != nil { state.detail = .log }
        // A judged run has its limits among the other panes.
        let isJudged =
            run.canBeRebuilt || run.store != nil || ChallengeLimits.areMeant(for: run.scenario)
        if !isJudged { state.arrangement = .projector }
        if isPaused { state.playback = .paused }
        var model = DashboardModel(
            run, state, framesPerSecond: fps ?? configuration.framesPerSecond ?? 30)
        prepare(&model)
        var dashboard = Dashboard(terminal: terminal, model)
        dashboard.recorder = recorder.take()
        let signal = dashboard.runUntilQuit()
        // The user gets the terminal back at once. What is left may take time in a large cluster.
        terminal.leave()
        let results = Result { () throws(SystemFailure) in try dashboard.stop() }
        let flaw = dashboard.recorder.take()?.finish()
        if let flaw { StandardError.writeLine("gossip-tui: '--record \(record ?? "")' \(flaw)") }
        // From here on, Ctrl-C ends the program.
        terminal.close()
        let session =
            signal == nil
            ? Result { () throws(SystemFailure) in try dashboard.farewell() } : .success([])
        for lines in [results, session] {
            switch lines {
            case .success(let lines): for line in lines { StandardError.writeLine(line) }
            case .failure(let error):
                StandardError.writeLine("gossip-tui: the session cannot be kept: \(error)")
            }
        }
        if let signal { Terminal.die(of: signal) }
        if flaw != nil { throw ExitCode.internalError }
    }
}

extension GlyphSet: ExpressibleByArgument {}

extension Theme: ExpressibleByArgument {}
