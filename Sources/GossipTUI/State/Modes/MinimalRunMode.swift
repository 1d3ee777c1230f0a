import Drawing
import Engine
import Search

/// The playback of a `MinimalRun`: the small failing run that shrinking has made of the user's run.
///
/// The run comes with `lines` of text that describe its events. Playback pauses briefly at each
/// line, so that it can be read. The user's own run is kept, and `.popRun` returns to it.
struct MinimalRunMode: ModeBehavior, Hashable {
    /// The longest playback time for the clients' operations, not counting pauses for reading.
    private static let maxPlaybackTime = TimeSpan.seconds(12)
    /// The longest pause for reading one line.
    private static let maxReadingTimePerLine = Duration.milliseconds(600)
    /// The longest time for the pauses of all lines together.
    private static let maxTotalReadingTime = Duration.seconds(10)
    /// The simulated time by which a skip ends before the next line's event.
    private static let leadTime = TimeSpan.milliseconds(20)

    @Indirect var run: MinimalRun

    var traits: ModeTraits { ModeTraits(isUserRun: false) }

    /// The speed at which the run starts.
    var speed: Speed { .slowest(showing: run.length, within: Self.maxPlaybackTime) }

    func respond(to action: Action, in state: inout DashboardState) -> ActionResult? {
        // The run is only for viewing, so the user's own run starts again instead.
        let effects: [Action: Effect] = [
            .run(.again): .popRun(then: .again), .run(.newSeed): .popRun(then: .newSeed),
            .run(.shrink): .showMinimalRun(run), .output(.share): .share(run.command),
        ]
        return effects[action].map { .perform($0) }
    }

    func close(in state: inout DashboardState) -> ActionResult { .perform(.popRun()) }

    /// Playing the minimal run from its start adds no run to which the user could return.
    func isKept(after effect: Effect) -> Bool {
        if case .showMinimalRun = effect { false } else { true }
    }

    /// After a change, the lines of the minimal run no longer apply, so the playground takes over.
    func noteCommand(in state: inout DashboardState) {
        state.run.mode = .playground(PlaygroundMode(shrinking: .found(run)))
    }

    func footer(in state: DashboardState) -> FooterKeys {
        FooterKeys.usual(in: state).calling(.run(.back), "your run").calling(
            .run(.shrink), "from the start")
    }

    /// Playback pauses so that each line can be read, unless the user has raised the speed.
    func nextStop(in state: DashboardState) -> PlaybackStop? {
        guard state.run.clock.speed.thousandths <= speed.thousandths else { return nil }
        guard let next = run.nextStop(after: state.run.cluster.now) else { return nil }

        let shareOfLine = Self.maxTotalReadingTime / max(1, run.lines.count)
        return PlaybackStop(
            instant: next, readingTime: min(Self.maxReadingTimePerLine, shareOfLine))
    }

    /// After the clients have stopped, playback skips to the next line's event, or else to the end.
    func shortcut(in state: DashboardState) -> Waypoint? {
        guard state.run.clock.playback == .playing, state.run.cluster.phase == .recovering else {
            return nil
        }
        guard let next = run.nextStop(after: state.run.cluster.now) else {
            return Waypoint(limit: .distantFuture, resumesPlayback: true)
        }
        let limit = next - Self.leadTime
        return limit > state.run.cluster.now ? Waypoint(limit: limit, resumesPlayback: true) : nil
    }
}

extension Speed {
    /// Returns the slowest speed at which `span` of the cluster's time takes at most `limit`.
    static func slowest(showing span: TimeSpan, within limit: TimeSpan) -> Speed {
        all.first { $0.clusterTime(of: limit) >= span } ?? .real
    }
}
