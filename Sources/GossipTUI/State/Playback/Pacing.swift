import Drawing
import Engine

/// The two exceptions to the playback speed. They change only the wall time, and never the run.
///
/// - Playback *auto-pauses for reading* when a `Demonstration` has finished spreading. That is the
///   value that shows the effect of the user's latest command. Without the pause, the next value
///   would replace its picture before the user has read it.
/// - Playback *fast-forwards* after a cut has healed, while the values that some nodes have missed
///   only wait for the next repair, so that there is nothing to see.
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

    /// Twice real time.
    static let fastForwardSpeed = Speed(thousandths: 2_000)

    /// The moment at which playback pauses, so that the finished picture of a result can be read
    /// before the next value begins; nil if there is none ahead.
    private(set) var readingStop: PlaybackStop?
    /// The wall time at which the latest pause for reading ends; nil if there has been no pause,
    /// or if it was cancelled.
    var readingEnd: ContinuousClock.Instant?
    /// The newest value that the repair has yet to deliver; nil if playback must not fast-forward.
    private var newestUnrepairedValue: ValueID?

    /// Plans the next pause and the next fast-forward for what `state` shows.
    mutating func plan(for state: DashboardState) {
        newestUnrepairedValue = Self.newestUnrepairedValue(in: state)
        readingStop = Self.readingStop(in: state.run)
    }

    /// Returns true if playback is auto-paused at the wall time `now`.
    func isAutoPaused(at now: ContinuousClock.Instant) -> Bool {
        guard let readingEnd else { return false }
        return now < readingEnd
    }

    /// Returns the exception that the screen names at the wall time `now`.
    func status(of run: RunState, at now: ContinuousClock.Instant) -> Status {
        guard case .playground = run.mode, run.clock.playback == .playing else { return .usual }
        if isAutoPaused(at: now) { return .autoPaused }
        return awaitsRepair(in: run.cluster.snapshot) ? .fastForward : .usual
    }

    // MARK: Fast-forwarding to a repair

    /// Returns true if playback should fast-forward: all values that the repair has yet to deliver
    /// are *stranded*. A stranded value does not move by itself. It waits for the repair, is
    /// blocked, or has stopped.
    ///
    /// Blocked and stopped values do not prolong the fast-forward. Once they alone are left, the
    /// demonstration's `isBeingRepaired` is false, and `plan` clears `newestUnrepairedValue`.
    func awaitsRepair(in snapshot: ClusterSnapshot) -> Bool {
        guard let newestUnrepairedValue else { return false }
        let pending = snapshot.valueStates.incomplete.prefix { $0.value <= newestUnrepairedValue }
        return !pending.isEmpty && pending.allSatisfy(\.state.isStranded)
    }

    private static func newestUnrepairedValue(in state: DashboardState) -> ValueID? {
        // Fast-forward only out of a slow motion that the dashboard has chosen. A speed that the
        // user has chosen is left alone.
        let isSlowerThanRealTime = !state.run.clock.speed.isAtLeastRealTime
        let isAutomaticSlowMotion = state.preferences.hasAutomaticSpeed && isSlowerThanRealTime
        let followsRepair = state.run.cluster.demonstration?.isBeingRepaired ?? false
        guard isAutomaticSlowMotion, followsRepair else { return nil }

        // The `comparison` describes the user's latest change. Here that change is the healing,
        // which carries the progress of the repair. `unrepairedValues` has the states of the values from
        // before the healing, and `incomplete` lists those that some node lacks, oldest first.
        let unrepaired = state.run.cluster.comparison?.change.healing?.unrepairedValues.incomplete
        return unrepaired?.last?.value
    }

    // MARK: Pausing for reading

    /// Returns the pause for the finished picture of the demonstration; nil if none is ahead.
    private static func readingStop(in run: RunState) -> PlaybackStop? {
        // Pause only in the playground, and not in a mode such as a race or a lesson. Do not pause
        // either while the screen replays the past or a saved session.
        let isReplayingSession = run.clock.sessionEnd != nil
        guard case .playground = run.mode, !run.cluster.isRewound, !isReplayingSession
        else { return nil }

        // A demonstration without a reading time asks for no pause.
        guard let demonstration = run.cluster.demonstration,
            let readingTime = demonstration.readingTime
        else { return nil }

        // The pause comes a little after the picture is finished, while the clients still rest.
        guard let settlingTime = run.cluster.snapshot.delayBeforeReadingPause,
            let finishTime = finishTime(of: demonstration, in: run)
        else { return nil }

        let instant = finishTime + settlingTime
        guard run.cluster.snapshot.now < instant else { return nil }

        let wallTime = Duration.microseconds(readingTime.microseconds)
        return PlaybackStop(instant: instant, readingTime: wallTime)
    }

    /// Returns the time at which the picture of a demonstration was finished; nil before.
    ///
    /// - After a healing, that is `convergenceTime`, the time at which all nodes had the same values.
    /// - Otherwise it is the value's last arrival, once the value has reached every node or a cut
    ///   has stopped it.
    private static func finishTime(of demonstration: Demonstration, in run: RunState) -> Instant? {
        let isAfterHealing = run.cluster.comparison?.change.healing != nil
        if isAfterHealing { return demonstration.convergenceTime }

        // `history` records when one value arrived at each node. The cluster's details hold that
        // record for a single value, which need not be the demonstration's.
        guard let history = run.cluster.details.shownValueArrivals,
            history.value == demonstration.value
        else { return nil }

        // A cut divides the nodes into sides. A value has *filled its side* once it has spread as
        // far as the cut allows.
        let valueState = run.cluster.snapshot.valueStates.state(of: history.value)
        let isStoppedByCut = demonstration.hasSpreadUpToCut && !valueState.isMoving
        guard valueState == .complete || isStoppedByCut else { return nil }
        return history.arrivals.last?.at
    }
}

extension ClusterSnapshot {
    /// True if clients will broadcast further values.
    var hasActiveClients: Bool {
        phase == .operating && scenario.workload.rate > 0 && !scenario.endsAtConvergence
    }

    /// The time from a value's last arrival to the pause; nil unless clients send one value at a
    /// time, and rest in between.
    ///
    /// It is 4/5 of the clients' rest. That gives the value's redundant copies time to arrive, but
    /// ends before the next value begins.
    var delayBeforeReadingPause: TimeSpan? {
        guard scenario.workload.rate > 0, let rest = scenario.workload.pauseAfterSpread else {
            return nil
        }
        return .microseconds(rest.microseconds * 4 / 5)
    }
}
