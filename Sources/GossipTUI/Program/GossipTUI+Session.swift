import Engine
import Files
import Formats

/// The opening of a *session*: a scenario with the commands that a user gave, from a file
/// (`--scenario`) or from the command line (`--do`).
///
/// An *exported* session has a digest, a checksum of its events. It is checked against the digest,
/// and opens paused at its end. Any other session plays from the start.
///
/// A session of either kind is *recorded* if it has more than a scenario, such as commands.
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

        // `substitute` compares the digests. If they differ, it throws, unless another version of
        // the program may be the cause. It then returns a similar session without a digest.
        let digest = run.session.digest
        if let substitute = try sessionOptions.substitute(for: session, endingWith: digest) {
            return try openSession(substitute, configuration)
        }

        if try printIfRequested(session, in: run, at: nil, speed: .real, configuration) { return }

        try screen.openDashboard(on: run, speed: .real, configuration) { model in
            model.state.run.clock.playback = .paused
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
        if try printIfRequested(session, in: run, at: end, speed: speed, configuration) { return }

        run.seek(to: .zero)
        try screen.openDashboard(on: run, speed: speed, configuration) { model in
            model.state.run.clock.playback = .playing
            model.state.run.clock.sessionEnd = end
            finishOpening(session, in: &model)
        }
    }

    /// Prints the session's notes, and its `run`. Returns false if `--print` was not given.
    ///
    /// Unless `--at` names a time, the run is shown at `moment`. If that is nil too, a recorded
    /// session is shown as far as `run` has got, and a bare scenario at the usual moment.
    private func printIfRequested(
        _ session: Session, in run: ClusterRun, at moment: Instant?, speed: Speed,
        _ configuration: Configuration
    ) throws -> Bool {
        guard output.isRequested else { return false }
        for note in session.notes { StandardError.writeLine("gossip-tui: \(note)") }

        let fallback: Instant? = session.isRecorded ? nil : PrintOptions.usualMoment
        return try output.printIfRequested(
            run, defaultMoment: moment ?? fallback, speed: speed, configuration)
    }

    /// Remembers the opening settings for `:reset`, and shows the session's notes.
    private func finishOpening(_ session: Session, in model: inout DashboardModel) {
        // Has the user chosen the pace at which clients broadcast? An option does not prove it: the
        // dashboard prints command lines that repeat a run, and they name the pace in any case. A
        // value interval proves it, because the built-in opening scenario has none.
        let hasValueInterval = session.scenario.workload.valueInterval != nil
        model.state.run.exploration.hasChosenPace = hasValueInterval

        model.noteOpening()
        model.hint(session.notes)
    }
}
