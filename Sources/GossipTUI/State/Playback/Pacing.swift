import Drawing
import Engine

/// The two exceptions to the playback speed. They change only the wall time, and never the run.
///
/// - Playback may *pause for reading* when a `Demonstration` has finished spreading. Without the
///   pause, the next value could replace its picture before the user has read it.
/// - Playback may *fast-forward* after a cut in the network has healed, while the values that some
///   nodes have missed only wait for the next repair, so that there is nothing to see.
///
/// Call `plan(for:)` after the state has changed, and `pauseForReading(until:)` when playback
/// reaches the `readingStop`.
struct Pacing {
    /// The exception that is in effect, as the header shows it.
    enum Status: Hashable {
        case usual
        case autoPaused
        case fastForward
    }

    static let fastForwardSpeed = Speed(thousandths: 2_000)

    /// The next pause for reading; nil if there is none ahead.
    private(set) var readingStop: PlaybackStop?
    /// The wall time at which the latest pause for reading ends; nil if there has been no pause,
    /// or if it was cancelled.
    private var readingPauseEnd: ContinuousClock.Instant?
    /// True if the speed is a slow motion that the dashboard has chosen. A speed that the user has
    /// chosen is not overridden by a fast-forward.
    private var mayFastForward = false
    /// The newest value that a repair has yet to deliver; nil if no repair is under way.
    private var newestUnrepairedValue: ValueID?

    mutating func plan(for state: DashboardState) {
        mayFastForward =
            state.preferences.hasAutomaticSpeed && !state.run.clock.speed.isAtLeastRealTime
        newestUnrepairedValue = Self.newestUnrepairedValue(in: state.run.cluster)
        readingStop = Self.readingStop(in: state.run)
    }

    mutating func pauseForReading(until end: ContinuousClock.Instant) { readingPauseEnd = end }

    mutating func cancelReadingPause() { readingPauseEnd = nil }

    func isAutoPaused(at now: ContinuousClock.Instant) -> Bool {
        guard let readingPauseEnd else { return false }
        return now < readingPauseEnd
    }

    func status(of run: RunState, at now: ContinuousClock.Instant) -> Status {
        guard case .playground = run.mode, run.clock.playback == .playing else { return .usual }
        if isAutoPaused(at: now) { return .autoPaused }
        return awaitsRepair(in: run.cluster.snapshot) ? .fastForward : .usual
    }

    // MARK: Fast-forwarding to a repair

    /// Returns true if playback should fast-forward: a repair is under way, and all values that it
    /// has yet to deliver are stranded, so that they spread no further by themselves.
    func awaitsRepair(in snapshot: ClusterSnapshot) -> Bool {
        guard mayFastForward, let newestUnrepairedValue else { return false }

        let incompleteOldestFirst = snapshot.valueStates.incomplete
        let unrepaired = incompleteOldestFirst.prefix { $0.value <= newestUnrepairedValue }
        return !unrepaired.isEmpty && unrepaired.allSatisfy(\.state.isStranded)
    }

    private static func newestUnrepairedValue(in cluster: ClusterState) -> ValueID? {
        guard cluster.demonstration?.isBeingRepaired == true, let healing = cluster.latestHealing
        else { return nil }
        return healing.incompleteOldValues.last?.value
    }

    // MARK: Pausing for reading

    /// Returns the pause for the finished picture of the demonstration; nil if none is ahead.
    private static func readingStop(in run: RunState) -> PlaybackStop? {
        // Pause only in the playground, and not while it replays the past or a saved session.
        let isReplayingSession = run.clock.sessionEnd != nil
        guard case .playground = run.mode, !run.cluster.isRewound, !isReplayingSession
        else { return nil }

        guard let demonstration = run.cluster.demonstration,
            let readingTime = demonstration.readingTime
        else { return nil }

        guard let delay = run.cluster.snapshot.delayBeforeReadingPause,
            let finishTime = finishTime(of: demonstration, in: run.cluster)
        else { return nil }

        let instant = finishTime + delay
        guard run.cluster.snapshot.now < instant else { return nil }

        let wallTime = Duration.microseconds(readingTime.microseconds)
        return PlaybackStop(instant: instant, readingTime: wallTime)
    }

    /// Returns the time at which the picture of a demonstration was finished; nil before.
    private static func finishTime(of demonstration: Demonstration, in cluster: ClusterState)
        -> Instant?
    {
        // After a healing, it is finished when all nodes have the same values.
        if cluster.latestHealing != nil { return demonstration.convergenceTime }

        // Otherwise it is finished with the value's last arrival, once the value has reached every
        // node or a cut has stopped it.
        guard let shown = cluster.details.shownValueArrivals, shown.value == demonstration.value
        else { return nil }
        let valueState = cluster.snapshot.valueStates.state(of: shown.value)
        let isStoppedByCut = demonstration.hasSpreadUpToCut && !valueState.isMoving
        guard valueState == .complete || isStoppedByCut else { return nil }
        return shown.arrivals.last?.at
    }
}

extension ClusterState {
    /// The progress of the repair; nil unless the latest change to the cluster healed a cut.
    fileprivate var latestHealing: FaultProgress.Healing? { comparison?.change.healingOfCut }
}

extension ClusterSnapshot {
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
