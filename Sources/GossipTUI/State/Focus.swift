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
