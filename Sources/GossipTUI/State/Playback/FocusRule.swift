import Drawing
import Engine

/// The rule that chooses the value in focus.
///
/// A value stays in focus while it spreads. Once it is complete or *stuck* (there is nothing more
/// to watch), the focus moves on to a newer value.
///
/// The properties describe the value that is now in focus. All times are simulated times.
struct FocusRule {
    /// The time without an arrival before a value can count as stuck.
    private static let stuckTimeout = TimeSpan.milliseconds(1_500)

    private let snapshot: ClusterSnapshot
    /// The time of the value's latest arrival at a node; nil if unknown.
    private let lastArrival: Instant?
    /// The least time for which a complete value stays on the screen, so that the user can read the
    /// map. It does not apply if the clients pause between values.
    private let readingTime: TimeSpan
    /// The time of the command whose `Demonstration` the value is; nil for an ordinary value.
    private let demonstrationStart: Instant?

    init(
        snapshot: ClusterSnapshot, lastArrival: Instant?, rest readingTime: TimeSpan,
        demonstrationStart: Instant? = nil
    ) {
        self.snapshot = snapshot
        self.lastArrival = lastArrival
        self.readingTime = readingTime
        self.demonstrationStart = demonstrationStart
    }

    /// Returns the value to show after `value`, which is `value` itself until it is time to move
    /// on; nil if no node has accepted a value yet.
    func valueToShow(_ value: ValueID?) -> ValueID? {
        guard let newest = snapshot.recentValues.last else { return nil }
        guard let value, let spread = snapshot.spread(of: value) else { return newest.value }

        // A command may pick an old value to demonstrate, so the command counts as activity too.
        let lastActivity = max(lastArrival ?? spread.acceptedAt, demonstrationStart ?? .zero)
        let idleTime = snapshot.now - lastActivity

        let isComplete = spread.holderCount >= snapshot.liveCount
        let isStuck = hasNothingToWaitFor(value) && idleTime >= Self.stuckTimeout
        guard isComplete || isStuck else { return value }

        // If the simulated clients pause after each value, stay until the next value starts, so
        // that the user sees it from its start.
        if clientsPauseBetweenValues {
            let next = snapshot.recentValues.first {
                $0.value > value && $0.acceptedAt > lastActivity
            }
            return next?.value ?? value
        }

        // Otherwise show a complete value for a while, and then skip to the newest value.
        if isComplete && idleTime < readingTime { return value }
        return newest.value
    }

    private var clientsPauseBetweenValues: Bool {
        snapshot.scenario.workload.pauseAfterSpread != nil
    }

    /// Returns true if the map has no reason to wait for `value` to reach another node.
    private func hasNothingToWaitFor(_ value: ValueID) -> Bool {
        let state = snapshot.valueStates.state(of: value)
        guard state.isUnderWay else { return true }

        // A demonstration is watched to its end. An ordinary value is given up once it is
        // stranded: the protocol has missed some nodes, and the value needs a repair to reach them.
        if demonstrationStart != nil { return false }
        return state.isStranded
    }
}
