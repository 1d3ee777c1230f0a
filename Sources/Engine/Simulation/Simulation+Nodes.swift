/// The steps around a call into a node: choosing the acting node, starting a restarted node, firing
/// a timer, and recording a new value.
///
/// A restarted node is at first *dormant*: it counts as running, but its code has not started. It
/// starts when something first reaches it, or in some cases after `dormancyDuration`. A *durable*
/// node keeps its clients' values through a crash, in `durableStores`.
extension Simulation {
    /// The time after which a restarted node starts by itself, if it has work of its own: it is
    /// durable, runs a failure detector, or announces its restart. If nothing ever reached such a
    /// node, its stored values would not spread, and it would not rejoin the cluster.
    static var dormancyDuration: TimeSpan { .seconds(2) }

    /// Makes `node` the acting node, on whose behalf messages are sent and timers are set, and
    /// starts it if it is dormant. Call this before anything reaches the node.
    @inline(__always)
    mutating func makeActingNode(_ node: NodeID, of nodes: inout some ClusterNodes) {
        actingNode = node
        if hasDormantNodes { startIfDormant(node, of: &nodes) }
    }

    /// Returns `spread`, the record of which nodes hold a value, with a copy on disk counted too.
    ///
    /// A durable node stores only the values of its own clients, so the copy is at the value's
    /// origin. While that node is dormant, it has not loaded the value, but any read would start it
    /// and return the value.
    func includingStoredCopy(_ spread: ValueSpread) -> ValueSpread {
        let areNodesDurable = !durableStores.isEmpty
        guard areNodesDurable, dormantNodes.contains(spread.origin) else { return spread }
        var spread = spread
        spread.holders.insert(spread.origin)
        spread.holderCount = spread.holders.count
        return spread
    }

    /// True if a node tells the others when it has restarted. `hasLegacyRestarts` turns this off,
    /// to replay a run that was stored by version 0.9.0.
    var announcesRestarts: Bool {
        currentScenario.broadcastProtocol.announcesRestarts && !initialScenario.hasLegacyRestarts
    }

    /// Arranges for `endDormancy` to be called after `dormancyDuration`.
    mutating func scheduleEndOfDormancy(of node: NodeID) {
        queue.insert(.endOfDormancy(node), at: now + Self.dormancyDuration)
    }

    /// Starts a restarted node, unless an input has already done so, and lets it announce its
    /// restart. A paused node is retried later; a node that is down will be scheduled again by its
    /// next restart.
    ///
    /// Even a node that an input has started announces its restart only now, as the real node
    /// program does. Maelstrom sends a `topology` request only at the start of a test, so the
    /// program concludes that it has restarted when none has come for 2 s.
    mutating func endDormancy(_ node: NodeID, of nodes: inout some ClusterNodes) {
        switch outages.states[node.index] {
        case .running:
            actingNode = node
            startIfDormant(node, of: &nodes)
            if announcesRestarts { nodes.announceRestart(of: node, on: &self) }
        case .paused: scheduleEndOfDormancy(of: node)
        case .down: break
        }
    }

    /// Starts `node`, which must be the acting node, if it is dormant.
    private mutating func startIfDormant(_ node: NodeID, of nodes: inout some ClusterNodes) {
        guard dormantNodes.contains(node) else { return }
        dormantNodes.remove(node)
        let isDurable = !durableStores.isEmpty
        if isDurable { durableStores[node.index].recordRestart(at: now) }
        nodes.start(node, at: now, on: &self)
    }

    /// Fires a timer of `node`, if it is due and the node can act.
    mutating func fire(_ timer: Int, of node: NodeID, of nodes: inout some ClusterNodes) {
        // To imitate an overloaded machine, a scenario can let the timer of the failure detector
        // run during a pause.
        let firesDespitePause =
            initialScenario.membership.timersRunWhilePaused && timer == timerThatRunsWhilePaused
            && outages.states[node.index] == .paused
        guard firesDespitePause || !outages.isPausedOrDown(node) else { return }

        // The timer may have been cancelled or postponed since its event was queued.
        guard let deadline = timers[timer, of: node], deadline <= now else { return }
        timers[timer, of: node] = nil
        workCounts.firedTimerCount += 1
        makeActingNode(node, of: &nodes)
        nodes.fire(timer, of: node, at: now, on: &self)
    }

    /// Records that `node` got `value` from `source`, which is nil if a client gave it the value,
    /// or if the sender is unknown. Returns false if the node already had the value.
    @inline(__always)
    mutating func learn(_ value: ValueID, at node: NodeID, from source: NodeID?) -> Bool {
        guard holdings.insert(value, at: node) else { return false }
        recordLearning(of: value, by: node, from: source)

        // If values are sent one at a time, the pacer may be waiting for this value to spread. Once
        // it has reached all live nodes, the next value can be scheduled.
        let hasReachedAll = pacer?.learn(value, at: now) ?? false
        if hasReachedAll, phase == .operating { scheduleOperation() }
        return true
    }
}
