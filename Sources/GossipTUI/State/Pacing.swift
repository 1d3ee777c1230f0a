import Drawing
import Engine

/// The exceptions to the speed that let each step finish: playback pauses by itself at a result,
/// and runs fast while nothing happens. They change only the wall time, and never the run.
struct Pacing {
    enum Status: Hashable {
        case usual
        case autoPaused
        case fastForward
    }

    static let fastForwardSpeed = Speed(thousandths: 2_000)

    /// The moment at which playback pauses, so that the finished picture of a result can be read
    /// before the next value begins; nil if there is none ahead.
    private(set) var readingStop: PlaybackStop?
    /// The end of the wait for reading a result or a line of the minimal run; nil for no wait.
    var readingEnd: ContinuousClock.Instant?
    /// The newest value of the repair that the map follows in a slow motion that the user has not
    /// chosen; nil if there is none.
    private var repairedValue: ValueID?

    /// Plans the next pause and the next fast-forward for what `state` shows.
    mutating func plan(for state: DashboardState) {
        let isSlow = state.preferences.hasAutomaticSpeed && !state.run.clock.speed.isReal
        let followsRepair =
            isSlow && state.run.cluster.demonstration?.isBeingRepaired == true
        repairedValue =
            followsRepair
            ? state.run.cluster.comparison?.change.healing?.pending.incomplete.last?.value : nil
        readingStop = Self.readingStop(in: state.run)
    }

    /// Returns true if playback is auto-paused at the wall time `now`.
    func isAutoPaused(at now: ContinuousClock.Instant) -> Bool {
        readingEnd.map { now < $0 } ?? false
    }

    /// Returns true if the map follows a repair, and in `snapshot` all missing values only wait.
    func awaitsRepair(in snapshot: ClusterSnapshot) -> Bool {
        guard let repairedValue else { return false }
        let pending = snapshot.valueStates.incomplete.prefix { $0.value <= repairedValue }
        return !pending.isEmpty && pending.allSatisfy(\.state.isStranded)
    }

    /// Returns the exception that the screen names at the wall time `now`.
    func status(of run: RunState, at now: ContinuousClock.Instant) -> Status {
        guard case .playground = run.mode, run.clock.playback == .playing else { return .usual }
        if isAutoPaused(at: now) { return .autoPaused }
        return awaitsRepair(in: run.cluster.snapshot) ? .fastForward : .usual
    }

    // MARK: Pausing at a result

    /// A replay does not pause.
    private static func readingStop(in run: RunState) -> PlaybackStop? {
        guard case .playground = run.mode, !run.cluster.isPast, run.clock.sessionEnd == nil,
            let shown = run.cluster.demonstration,
            let margin = run.cluster.snapshot.settlingTime,
            let time = shown.readingTime, let end = end(of: shown, in: run),
            run.cluster.snapshot.now < end + margin
        else { return nil }
        return PlaybackStop(instant: end + margin, readingTime: .microseconds(time.microseconds))
    }

    /// Returns the time at which the picture of a demonstration was finished; nil before.
    private static func end(of shown: Demonstration, in run: RunState) -> Instant? {
        guard run.cluster.comparison?.change.healing == nil else { return shown.agreement }
        guard let path = run.cluster.details.arrivals, path.value == shown.value else { return nil }

        let valueState = run.cluster.snapshot.valueStates.state(of: path.value)
        let isAtCut = shown.hasFilledItsSide && !valueState.isMoving
        return valueState == .complete || isAtCut ? path.arrivals.last?.at : nil
    }
}

extension ClusterSnapshot {
    /// True if clients will broadcast further values.
    var hasActiveClients: Bool {
        phase == .operating && scenario.workload.rate > 0 && !scenario.endsAtConvergence
    }

    /// The time after a value's last arrival in which its redundant copies arrive, but the next
    /// value does not begin yet; nil unless clients send one value at a time.
    var settlingTime: TimeSpan? {
        guard scenario.workload.rate > 0, let rest = scenario.workload.rest else { return nil }
        return .microseconds(rest.microseconds * 4 / 5)
    }
}
