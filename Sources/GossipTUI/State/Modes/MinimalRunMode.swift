import Drawing
import Engine
import Search

/// The playback of a `MinimalRun`. That is the result of *shrinking*, the search for the smallest
/// run that still fails as the user's run did.
///
/// The run comes with `timelineEntries` of text that describe its events. Playback pauses
/// briefly at each line, so that it can be read. The user's own run is kept, and `.popRun` returns
/// to it.
struct MinimalRunMode: ModeBehavior, Hashable {
    /// The longest playback time for the clients' operations, not counting pauses for reading.
    private static let maxPlaybackTime = TimeSpan.seconds(12)
    /// The longest pause for reading one line.
    private static let maxReadingTimePerLine = Duration.milliseconds(600)
    /// The longest time for the pauses of all lines together.
    private static let maxTotalReadingTime = Duration.seconds(10)
    /// The simulated time before a line's event at which a skip ends and normal playback resumes.
    private static let leadTime = TimeSpan.milliseconds(20)

    /// The run that is played. In contrast, `state.run` is the state of the screen that shows it.
    @Indirect var run: MinimalRun

    var traits: ModeTraits { ModeTraits(isUserRun: false) }

    /// The speed at which the run starts.
    var speed: Speed { .slowest(showing: run.length, within: Self.maxPlaybackTime) }

    func respond(to action: Action, in state: inout DashboardState) -> ActionResult? {
        // The keys for a new run return to the user's own run, and start that one again.
        if action == .run(.again) { return .perform(.popRun(then: .again)) }
        if action == .run(.newSeed) { return .perform(.popRun(then: .newSeed)) }

        // The key that opened the minimal run plays it from the start.
        if action == .run(.shrink) { return .perform(.showMinimalRun(run)) }
        if action == .output(.share) { return .perform(.share(run.command)) }
        return nil
    }

    func close(in state: inout DashboardState) -> ActionResult { .perform(.popRun()) }

    /// Returns true if undo should come back to this playback after `effect`. It should not if the
    /// minimal run only starts again, so that undo still leads straight to the user's own run.
    func keepsRun(after effect: Effect) -> Bool {
        if case .showMinimalRun = effect { false } else { true }
    }

    /// Switches to the playground, the main screen, when the user changes the cluster. The lines
    /// would no longer describe what happens.
    func noteCommand(in state: inout DashboardState) {
        state.run.mode = .playground(PlaygroundMode(shrinking: .found(run)))
    }

    func footer(in state: DashboardState) -> FooterKeys {
        FooterKeys.usual(in: state)
            .relabeling(.run(.returnToPrevious), "your run")
            .relabeling(.run(.shrink), "from the start")
    }

    /// Playback pauses so that each line can be read, unless the user has raised the speed.
    func nextStop(in state: DashboardState) -> PlaybackStop? {
        let hasRaisedSpeed = state.run.clock.speed.thousandths > speed.thousandths
        if hasRaisedSpeed { return nil }
        guard let nextLine = timeOfNextLine(in: state) else { return nil }

        let evenShare = Self.maxTotalReadingTime / max(1, run.timelineEntries.count)
        return PlaybackStop(
            instant: nextLine, readingTime: min(Self.maxReadingTimePerLine, evenShare))
    }

    /// After the clients have stopped, playback skips to the next line's event, or else to the end.
    func shortcut(in state: DashboardState) -> Waypoint? {
        let haveClientsStopped = state.run.cluster.phase == .recovering
        guard state.run.clock.playback == .playing, haveClientsStopped else { return nil }

        guard let nextLine = timeOfNextLine(in: state) else {
            return Waypoint(limit: .distantFuture, resumesPlayback: true)
        }
        let endOfSkip = nextLine - Self.leadTime
        guard endOfSkip > state.run.cluster.now else { return nil }
        return Waypoint(limit: endOfSkip, resumesPlayback: true)
    }

    /// Returns the time by which the next line's event has happened; nil after the last event.
    private func timeOfNextLine(in state: DashboardState) -> Instant? {
        run.nextStopTime(after: state.run.cluster.now)
    }
}

extension Speed {
    /// Returns the slowest speed at which `span` of the cluster's time takes at most `limit`
    /// of wall time, or real time if no speed is fast enough.
    static func slowest(showing span: TimeSpan, within limit: TimeSpan) -> Speed {
        all.first { $0.simulatedSpan(of: limit) >= span } ?? .realTime
    }
}
