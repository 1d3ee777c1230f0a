import Drawing
import Engine
import Search

/// The playback of a `MinimalRun`, the result of shrinking.
///
/// The run comes with `timelineEntries`: lines of text that describe its events. Playback pauses
/// briefly at each line, so that it can be read, unless the user has raised the speed.
///
/// The user's own run waits on the stack of previous runs, and `.popRun` returns to it.
struct MinimalRunMode: ModeBehavior, Hashable {
    /// The longest playback time for the clients' operations, not counting pauses for reading.
    private static let maxPlaybackTime = TimeSpan.seconds(12)
    /// The longest pause for reading one line.
    private static let maxReadingTimePerLine = Duration.milliseconds(600)
    /// The longest time for the pauses of all lines together.
    private static let maxTotalReadingTime = Duration.seconds(10)
    /// The simulated time before the next line at which a skip ends and normal playback resumes.
    private static let leadTime = TimeSpan.milliseconds(20)

    /// The run that is played. In contrast, `state.run` is the state of the screen that shows it.
    @Indirect var run: MinimalRun

    var traits: ModeTraits { ModeTraits(isUserRun: false, isAboutSingleValues: true) }

    var speed: Speed { .slowest(showing: run.operationTime, within: Self.maxPlaybackTime) }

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

    /// Playing the minimal run from the start does not put it onto the stack of previous runs, so
    /// that one `.popRun` still leads to the user's own run.
    func keepsRun(after effect: Effect) -> Bool {
        if case .showMinimalRun = effect { false } else { true }
    }

    /// After a command, the lines would no longer describe what happens, so the mode switches to
    /// the playground.
    func noteCommand(in state: inout DashboardState) {
        state.run.mode = .playground(PlaygroundMode(shrinking: .found(run)))
    }

    func footer(in state: DashboardState) -> FooterKeys {
        FooterKeys.usual(in: state)
            .relabeling(.run(.returnToPrevious), "your run")
            .relabeling(.run(.shrink), "from the start")
    }

    /// Returns the pause for reading the next line; nil if the user has raised the speed.
    func nextStop(in state: DashboardState) -> PlaybackStop? {
        let hasRaisedSpeed = state.run.clock.speed.thousandths > speed.thousandths
        if hasRaisedSpeed { return nil }
        guard let nextLineTime = timeOfNextLine(in: state) else { return nil }

        let evenShare = Self.maxTotalReadingTime / max(1, run.timelineEntries.count)
        return PlaybackStop(
            instant: nextLineTime, readingTime: min(Self.maxReadingTimePerLine, evenShare))
    }

    /// Returns the point to which playback skips ahead; nil to play on. Once the clients have
    /// stopped, it skips to just before the next line, or to the end if no line is left.
    func shortcut(in state: DashboardState) -> Waypoint? {
        let haveClientsStopped = state.run.cluster.phase == .recovering
        guard state.run.clock.playback == .playing, haveClientsStopped else { return nil }

        guard let nextLineTime = timeOfNextLine(in: state) else {
            return Waypoint(limit: .distantFuture, resumesPlayback: true)
        }
        let endOfSkip = nextLineTime - Self.leadTime
        guard endOfSkip > state.run.cluster.now else { return nil }
        return Waypoint(limit: endOfSkip, resumesPlayback: true)
    }

    private func timeOfNextLine(in state: DashboardState) -> Instant? {
        run.timeOfNextLine(after: state.run.cluster.now)
    }
}

extension Speed {
    /// Returns the slowest speed at which `span` of the cluster's time takes at most `limit`
    /// of wall time, or real time if no speed is fast enough.
    static func slowest(showing span: TimeSpan, within limit: TimeSpan) -> Speed {
        all.first { $0.simulatedSpan(of: limit) >= span } ?? .realTime
    }
}
