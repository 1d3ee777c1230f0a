import Drawing
import Engine

/// The rule that chooses which broadcast value the map shows. That value is *in focus*.
///
/// A value stays in focus while it spreads. Once it is complete or stuck, the focus moves on to a
/// newer value. `Selection` creates a `Focus` with the facts about the value that is now in focus,
/// and asks it for the next value.
struct Focus {
    /// The time for which a stuck value stays in focus after its latest activity.
    private static let stuckTimeout = TimeSpan.milliseconds(1_500)

    let snapshot: ClusterSnapshot
    /// The time of the value's latest arrival at a node; nil if unknown.
    let lastArrival: Instant?
    /// The time for which a value stays in focus after it has reached every node.
    let rest: TimeSpan
    /// The time at which the value was asked for as a `Demonstration`, usually by a command of the
    /// user, such as a broadcast or a new topology; nil for any other value.
    var asked: Instant?

    /// Returns the value to show after `value`, which is `value` itself until it is time to move
    /// on; nil if no node has accepted a value yet.
    func following(_ value: ValueID?) -> ValueID? {
        guard let newest = snapshot.recentValues.last else { return nil }
        guard let value, let spread = snapshot.spread(of: value) else { return newest.value }

        let lastActivity = max(lastArrival ?? spread.acceptedAt, asked ?? .zero)
        let idleTime = snapshot.now - lastActivity

        // Stay with the value until it is complete or stuck.
        let isComplete = spread.holderCount >= snapshot.liveCount
        let isStuck = !isWorthWaiting(for: value) && idleTime >= Self.stuckTimeout
        guard isComplete || isStuck else { return value }

        // If clients pause after each value, stay until the next value starts, and follow that from
        // its start.
        let clientsPauseBetweenValues = snapshot.scenario.workload.rest != nil
        if clientsPauseBetweenValues {
            let next = snapshot.recentValues.first {
                $0.value > value && $0.acceptedAt > lastActivity
            }
            return next?.value ?? value
        }

        // Otherwise show a complete value for a while, and then skip to the newest value.
        let isStillBeingRead = isComplete && idleTime < rest
        return isStillBeingRead ? value : newest.value
    }

    /// Returns true if `value` does not count as stuck, however long it reaches no further node.
    private func isWorthWaiting(for value: ValueID) -> Bool {
        // A value is *under way* while it is in flight, or waits for something such as its batch.
        let state = snapshot.valueStates.state(of: value)
        guard state.isUnderWay else { return false }

        // It is *stranded* if the protocol has missed some nodes, so that it waits for a repair.
        // The map waits for that only with a value that was asked for.
        let wasAskedFor = asked != nil
        return !state.isStranded || wasAskedFor
    }
}
