import Engine
import Files
import Formats

/// The opening of a *session*: a scenario, and perhaps a recording of the user's commands in it.
/// It comes from a file (`--scenario`) or from the command line (`--do`).
///
/// A session that the dashboard has exported also has a *digest*, the checksum of its events. Such
/// a session opens paused at its end. Any other session plays from the start.
extension GossipTUI {
    /// Shows `session` in the dashboard, or prints it if `--print` was given.
    func openSession(_ session: Session, _ configuration: Configuration) throws {
        // For a large cluster, a debug build may replace itself here with an optimized build.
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

    // MARK: Opening at the end

    /// Returns the run at the end of `session`. A session that was exported before anything had
    /// happened has no recording, and ends at time 0.
    private func simulateToEnd(_ session: Session) -> ClusterRun {
        session.hasActivity ? ClusterRun(session) : ClusterRun(session.scenario)
    }

    /// Shows `run`, which has been simulated to the end of `session`.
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

    // MARK: Playing from the start

    /// Plays `session` from time 0, and repeats its commands at their times.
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

    /// Returns slow motion for a recording, so that the eye can follow its messages. A preset (a
    /// named scenario) is watched in real time, with or without a recording.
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

    /// Remembers the opening settings for `:reset`, and shows the session's warnings.
    private func finishOpening(_ session: Session, in model: inout DashboardModel) {
        // The dashboard may change the *pace*, how often clients broadcast, unless the user has
        // chosen it. Two settings give the pace. In a session, `value-interval` counts as the
        // user's choice. `rest` does not, because a command line that the dashboard has printed
        // spells out even the default pace.
        let hasValueInterval = session.scenario.workload.valueInterval != nil
        model.state.run.exploration.hasChosenPace = hasValueInterval

        model.rememberSettingsForReset()
        model.announceWarnings(session.notes)
    }
}
