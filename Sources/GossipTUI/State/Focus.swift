import Drawing
import Engine

/// The rule that chooses which value the cluster's picture follows.
///
/// A value stays in focus until every live node has had it for a while, or it has stopped. The
/// focus then moves to a newer value at once, so that the picture never shows an old value while a
/// new one is spreading.
struct Focus {
    /// The time for which the picture of a value that is not moving stays.
    private static let dwellTime = TimeSpan.milliseconds(1_500)

    let snapshot: ClusterSnapshot
    /// The time of the value's latest arrival at a node; nil if unknown.
    let lastArrival: Instant?
    /// The time for which a value stays in focus after it has reached every node.
    let rest: TimeSpan
    /// The time of the user's latest command about the value; nil for none.
    var asked: Instant?

    /// Returns the value that follows `value` in the picture, or `value` itself; nil if there is
    /// none yet.
    func following(_ value: ValueID?) -> ValueID? {
        guard let newest = snapshot.recentValues.last else { return nil }
        guard let value, let spread = snapshot.spread(of: value) else { return newest.value }
        let isDone = spread.holderCount >= snapshot.liveCount
        let lastActivity = max(lastArrival ?? spread.acceptedAt, asked ?? .zero)
        let workload = snapshot.scenario.workload
        let state = snapshot.valueStates.state(of: value)
        // The picture waits for a repair only if the user has asked for the value.
        let isFollowed = state.isUnderWay && (!state.isStranded || asked != nil)
        let isStuck = !isFollowed && snapshot.now - lastActivity >= Self.dwellTime
        guard isDone || isStuck else { return value }
        // The next value starts after the pause that follows this value, and is followed from its
        // start.
        if workload.rest != nil {
            return snapshot.recentValues.first { $0.value > value && $0.acceptedAt > lastActivity }?
                .value ?? value
        }
        return isDone && snapshot.now - lastActivity < rest ? value : newest.value
    }
}

/// The value that shows the effect of the user's latest command.
struct Feedback: Hashable {
    /// The time of the command.
    let start: Instant
    /// The number of values before the command.
    let previousCount: Int
    /// The node at which the value begins; nil for any.
    var node: NodeID?
    /// The value; nil until it has begun.
    var value: ValueID?
    /// True if the value belongs to a comparison: of topologies, or of a repair with a usual value.
    var isComparison = false

    /// The wall time for which the finished picture of a comparison stays.
    static let readingTime = TimeSpan.seconds(6)
    /// The longest time for which the picture waits for the value.
    private static let timeout = TimeSpan.seconds(1)

    /// True if the value is about to begin.
    func isAwaited(at now: Instant) -> Bool { value == nil && now < start + Self.timeout }

    /// Finds the value if it has begun. Returns true if it has just been found.
    mutating func find(in snapshot: ClusterSnapshot) -> Bool {
        guard value == nil else { return false }
        value =
            snapshot.recentValues.first { spread in
                spread.value.index >= previousCount && spread.acceptedAt >= start
                    && node.map { $0 == spread.origin } ?? true
            }?.value
        return value != nil
    }
}

extension DashboardState {
    /// The moment at which the clock waits, so that the finished picture of a comparison can be
    /// read before the next value begins; nil if there is none ahead.
    var readingStop: PlaybackStop? {
        guard let feedback, feedback.isComparison, snapshot.scenario.workload.rate > 0,
            let rest = snapshot.scenario.workload.rest,
            snapshot.spread(of: feedback.value)?.holderCount ?? 0 >= snapshot.liveCount,
            let path = details.arrivals, path.value == feedback.value, let last = path.arrivals.last
        else { return nil }
        let instant = last.at + .microseconds(rest.microseconds * 4 / 5)
        guard snapshot.now < instant else { return nil }
        return PlaybackStop(
            instant: instant, readingTime: .microseconds(Feedback.readingTime.microseconds),
            notice: "the clock waits for a few seconds")
    }

    /// The value that the user has asked for while its node has not accepted it yet; nil otherwise.
    var awaitedValue: ValueSpread? {
        guard let feedback, feedback.isAwaited(at: snapshot.now) else { return nil }
        return ValueSpread(
            value: ValueID(snapshot.valueCount), origin: feedback.node ?? selectedNode,
            acceptedAt: snapshot.now, holders: NodeSet())
    }
}
