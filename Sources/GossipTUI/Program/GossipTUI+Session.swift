import Engine
import Files
import Formats

/// The opening of a *session*: a scenario with the commands that a user gave, from a file
/// (`--scenario`) or from the command line (`--do`).
///
/// Two independent facts decide how it opens:
///
/// - An *exported* session has a digest, a checksum of its events. It is checked against the
///   digest, and opens paused at its end. Any other session plays from the start.
/// - A *recorded* session has more than a scenario, such as commands, and is restored from its
///   history. Any other session starts as a new run of its scenario, which may broadcast a value.
extension GossipTUI {
    /// Shows `session` in the dashboard, or prints it if `--print` was given.
    func openSession(_ session: Session, _ configuration: Configuration) throws {
        // For a large cluster, a debug build may replace itself here with an optimized build.
        UnoptimizedBuild.handOver(ifLarge: [session.scenario])

        let isExported = session.digest != nil
        if isExported {
            try openAtEnd(session, configuration)
        } else {
            try playFromStart(session, configuration)
        }
    }

    private func openAtEnd(_ session: Session, _ configuration: Configuration) throws {
        // `ClusterRun(session)` simulates the session up to its end.
        let run = session.isRecorded ? ClusterRun(session) : ClusterRun(session.scenario)

        // A run that ends with another digest is an error, unless another version of the program
        // may be the cause. In that case there may be a similar session to open instead.
        let digest = run.session.digest
        if let substitute = try sessionOptions.substitute(for: session, endingWith: digest) {
            return try openSession(substitute, configuration)
        }

        let moment = defaultPrintMoment(of: session)
        if try printIfRequested(session, in: run, at: moment, speed: .real, configuration) {
            return
        }

        try screen.openDashboard(on: run, speed: .real, configuration) { model in
            model.state.run.clock.playback = .paused
            // The run is at the session's end already, so playback need not stop there.
            model.state.run.clock.sessionEnd = nil
            finishOpening(session, in: &model)
        }
    }

    private func playFromStart(_ session: Session, _ configuration: Configuration) throws {
        // Without an end, the session is simulated only up to its last command. Playback does the
        // rest.
        let withoutEnd = Session(scenario: session.scenario, entries: session.entries)
        var run = session.isRecorded ? ClusterRun(withoutEnd) : ClusterRun(session.scenario)

        let playsSlowly = session.isRecorded && !options.presetWasGiven
        let speed: Speed = playsSlowly ? .opening : .real
        let end = session.end?.instant
        let moment = end ?? defaultPrintMoment(of: session)
        if try printIfRequested(session, in: run, at: moment, speed: speed, configuration) {
            return
        }

        run.seek(to: .zero)
        try screen.openDashboard(on: run, speed: speed, configuration) { model in
            model.state.run.clock.playback = .playing
            model.state.run.clock.sessionEnd = end
            finishOpening(session, in: &model)
        }
    }

    /// Returns the time that `--print` shows by default. It is nil for a recorded session, which is
    /// shown as far as it has been simulated.
    private func defaultPrintMoment(of session: Session) -> Instant? {
        session.isRecorded ? nil : PrintOptions.usualMoment
    }

    /// Prints the session's notes, and its `run`. Returns false if `--print` was not given.
    ///
    /// Unless `--at` names a time, the run is shown at `moment`, or as it is if that is nil.
    private func printIfRequested(
        _ session: Session, in run: ClusterRun, at moment: Instant?, speed: Speed,
        _ configuration: Configuration
    ) throws -> Bool {
        guard output.isRequested else { return false }
        for note in session.notes { StandardError.writeLine("gossip-tui: \(note)") }

        return try output.printIfRequested(run, defaultMoment: moment, speed: speed, configuration)
    }

    /// Remembers the opening settings for `:reset`, and shows the session's notes.
    private func finishOpening(_ session: Session, in model: inout DashboardModel) {
        // The dashboard may change how often clients broadcast, unless the user has chosen that
        // pace. Only a value interval counts as a choice here, because the built-in scenario has
        // none. Other options for the pace may come from a command line that the dashboard printed.
        let hasValueInterval = session.scenario.workload.valueInterval != nil
        model.state.run.exploration.hasChosenPace = hasValueInterval

        model.noteOpening()
        model.hint(session.notes)
    }
}
