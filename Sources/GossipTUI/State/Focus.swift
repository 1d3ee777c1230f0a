import Drawing
import Engine

/// The rule that chooses which value the cluster's picture follows.
///
/// A value stays in focus until every live node has had it for a while, or it has stopped. The
/// focus then moves to a newer value at once, so that the picture never shows an old value while a
/// new one is spreading. `Selection` applies the rule.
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

        let lastActivity = max(lastArrival ?? spread.acceptedAt, asked ?? .zero)
        let idleTime = snapshot.now - lastActivity

        // Stay with a value that is still spreading. The picture waits for the repair of a stranded
        // value only if the user has asked for the value.
        let state = snapshot.valueStates.state(of: value)
        let isWorthWaitingFor = state.isUnderWay && (!state.isStranded || asked != nil)
        let isStuck = !isWorthWaitingFor && idleTime >= Self.dwellTime
        let isComplete = spread.holderCount >= snapshot.liveCount
        guard isComplete || isStuck else { return value }

        // If clients pause after each value, stay until the next value starts, and follow that from
        // its start.
        let clientsPause = snapshot.scenario.workload.rest != nil
        if clientsPause {
            let next = snapshot.recentValues.first {
                $0.value > value && $0.acceptedAt > lastActivity
            }
            return next?.value ?? value
        }

        // Otherwise show a complete value for a while, and then skip to the newest value.
        let isResting = isComplete && idleTime < rest
        return isResting ? value : newest.value
    }
}
