import Drawing
import Engine

/// The two exceptions to the playback speed. They change only the wall time, and never the run.
///
/// - Playback *auto-pauses* when the picture of a `Demonstration` is finished. That is the value
///   that shows the effect of the user's latest key, and the next value would soon replace it.
/// - Playback *fast-forwards* after a cut has healed, while the missing values only wait for their
///   repair and nothing happens.
///
/// `DashboardModel` calls `plan(for:)` after the state has changed, and sets `readingEnd` when
/// playback reaches the `readingStop`.
struct Pacing {
    /// The exception that is in effect, as the header shows it.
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
    /// The newest value that the repair has yet to deliver. Nil unless the map follows a repair in
    /// automatic slow motion: a speed that the user has chosen is never fast-forwarded.
    private var repairedValue: ValueID?

    /// Plans the next pause and the next fast-forward for what `state` shows.
    mutating func plan(for state: DashboardState) {
        let isAutomaticSlowMotion =
            state.preferences.hasAutomaticSpeed && !state.run.clock.speed.isReal
        if isAutomaticSlowMotion, state.run.cluster.demonstration?.isBeingRepaired == true {
            let healing = state.run.cluster.comparison?.change.healing
            repairedValue = healing?.pending.incomplete.last?.value
        } else {
            repairedValue = nil
        }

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

    /// Returns the pause for the finished picture of the demonstration; nil if none is ahead.
    private static func readingStop(in run: RunState) -> PlaybackStop? {
        // Only free play pauses, and not while it replays the past or a session.
        guard case .playground = run.mode, !run.cluster.isPast, run.clock.sessionEnd == nil
        else { return nil }

        guard let shown = run.cluster.demonstration, let readingTime = shown.readingTime,
            let settlingTime = run.cluster.snapshot.settlingTime,
            let end = end(of: shown, in: run)
        else { return nil }

        let instant = end + settlingTime
        guard run.cluster.snapshot.now < instant else { return nil }
        return PlaybackStop(instant: instant, readingTime: .microseconds(readingTime.microseconds))
    }

    /// Returns the time at which the picture of a demonstration was finished; nil before. After a
    /// healing, that is when all nodes agree. Otherwise it is the value's last arrival, once it has
    /// reached every node or a cut has stopped it.
    private static func end(of shown: Demonstration, in run: RunState) -> Instant? {
        if run.cluster.comparison?.change.healing != nil { return shown.agreement }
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
    /// value does not begin yet: 4/5 of the clients' rest between two values. Nil unless clients
    /// send one value at a time.
    var settlingTime: TimeSpan? {
        guard scenario.workload.rate > 0, let rest = scenario.workload.rest else { return nil }
        return .microseconds(rest.microseconds * 4 / 5)
    }
}
