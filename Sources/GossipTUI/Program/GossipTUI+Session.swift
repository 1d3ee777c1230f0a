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

        let isExported = session.digest != nil
        if isExported {
            try openAtEnd(session, configuration)
        } else {
            try playFromStart(session, configuration)
        }
    }

    private func openAtEnd(_ session: Session, _ configuration: Configuration) throws {
        // Simulate the recording up to its end. A session without a recording ends at time 0.
        let run = session.isRecorded ? ClusterRun(session) : ClusterRun(session.scenario)

        // Check the run against the session's digest. If the file seems to be edited, this throws.
        // If it is from a release of this program that ran the protocol differently, the substitute
        // has the same commands and no digest.
        let digest = run.session.digest
        if let substitute = try sessionOptions.substitute(for: session, endingWith: digest) {
            return try openSession(substitute, configuration)
        }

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

    private func playFromStart(_ session: Session, _ configuration: Configuration) throws {
        // Playback repeats the commands in the run's history. To put them there, simulate up to the
        // last command; the run is rewound below.
        let withoutEnd = Session(scenario: session.scenario, entries: session.entries)
        var run = session.isRecorded ? ClusterRun(withoutEnd) : ClusterRun(session.scenario)

        // `--do` without a preset runs the default scenario, which plays in slow motion.
        let playsSlowly = session.isRecorded && !options.presetWasGiven
        let speed: Speed = playsSlowly ? .opening : .realTime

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

    /// Returns the time that `--print` shows by default. It is nil for a recorded session, which is
    /// shown as far as it has been simulated.
    private func defaultPrintTime(of session: Session) -> Instant? {
        session.isRecorded ? nil : PrintOptions.defaultPrintTime
    }

    /// Prints the session's notes, and its `run`. Returns false if `--print` was not given.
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

    /// Remembers the opening settings for `:reset`, and shows the session's notes.
    private func finishOpening(_ session: Session, in model: inout DashboardModel) {
        // The dashboard may change how often clients broadcast, unless the user has chosen that
        // pace. The options are no evidence of a choice: a command line that the dashboard has
        // printed spells out even the default pace.
        let hasValueInterval = session.scenario.workload.valueInterval != nil
        model.state.run.exploration.hasChosenPace = hasValueInterval

        model.rememberSettingsForReset()
        model.announceWarnings(session.notes)
    }
}
