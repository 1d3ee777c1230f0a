import Drawing
import Engine
import Search

/// The playback of the minimal failing run, which pauses after each of its lines.
struct MinimalRunMode: ModeBehavior, Hashable {
    /// The longest playback time for the clients' operations, not counting pauses for reading.
    private static let maxPlaybackTime = TimeSpan.seconds(12)
    /// The longest pause for reading one line, and for all lines together.
    private static let maxReadingTime = (
        line: Duration.milliseconds(600), all: Duration.seconds(10)
    )
    /// The time before an event at which its run slows down again.
    private static let lead = TimeSpan.milliseconds(20)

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

    func isKept(after effect: Effect) -> Bool {
        if case .showMinimalRun = effect { false } else { true }
    }

    /// After a change, the lines of the minimal run no longer apply.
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
        let time = min(Self.maxReadingTime.line, Self.maxReadingTime.all / max(1, run.lines.count))
        return run.nextStop(after: state.run.cluster.now).map {
            PlaybackStop(instant: $0, readingTime: time)
        }
    }

    /// After the clients have stopped, playback skips to the next event.
    func shortcut(in state: DashboardState) -> Waypoint? {
        guard state.run.clock.playback == .playing, state.run.cluster.phase == .recovering else {
            return nil
        }
        guard let next = run.nextStop(after: state.run.cluster.now) else {
            return Waypoint(limit: .distantFuture, resumesPlayback: true)
        }
        let limit = next - Self.lead
        return limit > state.run.cluster.now ? Waypoint(limit: limit, resumesPlayback: true) : nil
    }
}

extension Speed {
    /// Returns the slowest speed at which `span` of the cluster's time takes at most `limit`.
    static func slowest(showing span: TimeSpan, within limit: TimeSpan) -> Speed {
        all.first { $0.clusterTime(of: limit) >= span } ?? .real
    }
}
