import ArgumentParser
import Drawing
import Engine
import Files
import Formats
import Text

/// The life of the interactive dashboard: opening the terminal, running the main loop, and shutting
/// down. Every command of `gossip-tui` ends here, unless it has only printed.
extension ScreenOptions {
    private static let defaultFramesPerSecond = 25

    /// Opens the dashboard and runs it until the user quits, at `speed` unless the user has chosen
    /// another.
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
        // From here on, a debug build must not print its advice about a slow start.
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
        // The user's progress in the lessons is kept between sessions.
        if let folder = UserFolder.state.path() {
            model.useProgressFile(at: "\(folder)/progress.ndjson")
        }
        // If the user has to wait for the simulation, a debug build advises an optimized build.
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
        let wantsColor = theme != nil
        return try orExit(Self.terminalErrorPrefix) {
            try Terminal(
                glyphs: configuration.glyphs, theme: configuration.theme ?? .terminal,
                wantsColor: wantsColor)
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
        // the code of a protocol written in Python, so such a model is not stopped.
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

    /// Stops the model, closes the terminal, and returns the lines to print.
    private func stopModel(
        of dashboard: borrowing Dashboard, closing terminal: Terminal, hasUserQuit: Bool
    ) -> [String] {
        // End the user's node programs, if any run. The lines are the results of their test, or an
        // error.
        let results = dashboard.finishModel { model in try model.stop() }
        // Once the terminal is closed, Ctrl-C ends the program.
        terminal.close()

        return hasUserQuit ? results + dashboard.exitMessage() : results
    }
}
