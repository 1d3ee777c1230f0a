import Engine
import Files
import Formats

/// The opening of a *session*, which comes from a file (`--scenario`) or from the command line
/// (`--do`). A session is a scenario, with two optional parts that decide how it opens:
///
/// - A *recording* of what happened in a run, such as the user's commands and their times. A
///   session that has one (`isRecorded`) is repeated from it. A bare scenario starts as a new run.
/// - A *digest*, the checksum of the events, which the dashboard adds when it exports a session.
///   Such a session is checked against its digest, and opens paused at its end. Any other session
///   plays from the start.
extension GossipTUI {
    /// Shows `session` in the dashboard, or prints it if `--print` was given.
    func openSession(_ session: Session, _ configuration: Configuration) throws {
        // For a large cluster, a debug build may replace itself here with an optimized build.
        UnoptimizedBuild.relaunchOptimized(ifLarge: [session.scenario])

        let isExported = session.digest != nil
        if isExported {
            try openAtEnd(session, configuration)
        } else {
            try playFromStart(session, configuration)
        }
    }

    private func openAtEnd(_ session: Session, _ configuration: Configuration) throws {
        // `ClusterRun(session)` simulates the recording up to its end. A session that was exported
        // at time 0, before any command, has no recording, so a new run is at its end already.
        let run = session.isRecorded ? ClusterRun(session) : ClusterRun(session.scenario)

        // The run should end with the session's digest. But another release of this program may
        // have exported the session. `substitute` takes the first row that fits:
        //
        //     the digests are equal                        nil: show this run
        //     that release's digests are not comparable    nil: show this run, unchecked
        //     that release ran this protocol differently   the same commands, without a digest
        //     otherwise the file seems to be edited        throws an error
        let digest = run.session.digest
        if let substitute = try sessionOptions.substitute(for: session, endingWith: digest) {
            return try openSession(substitute, configuration)
        }

        let moment = defaultPrintMoment(of: session)
        if try printIfRequested(session, in: run, at: moment, speed: .realTime, configuration) {
            return
        }

        try screen.openDashboard(on: run, speed: .realTime, configuration) { model in
            model.state.run.clock.playback = .paused
            // The run is at the session's end already, so playback need not stop there.
            model.state.run.clock.sessionEnd = nil
            finishOpening(session, in: &model)
        }
    }

    private func playFromStart(_ session: Session, _ configuration: Configuration) throws {
        // Playback repeats the commands in a run's history, and they get there by being simulated.
        // So simulate the recording first, and rewind below. Leaving out its end stops that
        // simulation at the last command, which saves time: playback simulates the rest.
        let withoutEnd = Session(scenario: session.scenario, entries: session.entries)
        var run = session.isRecorded ? ClusterRun(withoutEnd) : ClusterRun(session.scenario)

        let speed = playbackSpeed(for: session)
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

    /// Returns the speed at which `session` plays from its start.
    ///
    ///     the session                   speed
    ///     `--do` without `--preset`     slow motion (`.opening`), which suits the default scenario
    ///     `--do` with `--preset`        real time
    ///     a file with a bare scenario   real time
    ///
    /// The test for the first row is only "recorded, and no preset". So a file with a recording but
    /// no digest plays in slow motion too, whatever its scenario.
    private func playbackSpeed(for session: Session) -> Speed {
        let assumesDefaultScenario = session.isRecorded && !options.presetWasGiven
        return assumesDefaultScenario ? .opening : .realTime
    }

    /// Returns the time that `--print` shows by default. It is nil for a recorded session, which is
    /// shown as far as it has been simulated.
    private func defaultPrintMoment(of session: Session) -> Instant? {
        session.isRecorded ? nil : PrintOptions.defaultPrintTime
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
        // *pace*. `--value-interval` counts as such a choice. `--rest` sets a pace too, but the
        // dashboard itself writes that option into the command line that repeats a session. A typed
        // `--rest` looks the same. So neither counts, and the dashboard may replace its pace.
        let hasValueInterval = session.scenario.workload.valueInterval != nil
        model.state.run.exploration.hasChosenPace = hasValueInterval

        model.rememberSettingsForReset()
        model.announceWarnings(session.notes)
    }
}
