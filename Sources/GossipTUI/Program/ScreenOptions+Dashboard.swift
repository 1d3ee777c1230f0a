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
    /// `prepare` may start a race or a lesson instead of the run.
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
        UnoptimizedBuild.noteStart()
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
            model.keepProgress(at: "\(folder)/progress.ndjson")
        }
        model.speedAdvice = UnoptimizedBuild.advice
        prepare(&model)
        if projector, !LargeText.fits(state) {
            let missing = state.glyphs == .ascii ? "block characters" : Self.projectorNeeds
            model.announce(Notice("the large letters of --projector need \(missing)"))
        }

        // 3. Run until the user quits, or a signal ends the program.
        var dashboard = Dashboard(terminal: terminal, model)
        dashboard.recorder = recorder.take()
        let signal = dashboard.runUntilQuit()
        try shutDown(&dashboard, on: terminal, after: signal)
    }

    private func openTerminal(with configuration: Configuration) throws -> Terminal {
        // One binary is several programs, and a copy under an unknown name is the dashboard. A user
        // who meant it to be the node gets an explanation before the error about the terminal.
        let name = (Swift.CommandLine.arguments.first ?? "").pathParts.name
        let explanation =
            name.hasPrefix("gossip")
            ? ""
            : "the file's name selects the program, so '\(name)' is the dashboard; call it maelstrom-broadcast for the node. For the dashboard, "

        return try orExit(explanation) {
            try Terminal(
                glyphs: configuration.glyphs, theme: configuration.theme ?? .terminal,
                wantsColor: theme != nil)
        }
    }

    /// Saves the recording, stops the model, and prints the exit message. If a `signal` has ended
    /// the main loop, the process then dies of that signal.
    private func shutDown(_ dashboard: inout Dashboard, on terminal: Terminal, after signal: Int32?)
        throws
    {
        // Release the terminal first: the remaining work may be slow in a large cluster.
        terminal.leave()

        // After a signal there is little time left, so the recording is saved first.
        let recordingError = dashboard.recorder.take()?.finish()
        if let recordingError {
            StandardError.writeLine("gossip-tui: '--record \(record ?? "")' \(recordingError)")
        }

        // Stopping waits for the model, which would never end if a protocol file's code hangs.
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
        if recordingError != nil { throw ExitCode.internalError }
    }
}
