/// The life of a node: its timers and values, and its crashes, restarts and pauses.
///
/// A fault's change to a node is first recorded in the trace. `nodes.carryOut` then applies it to
/// the nodes themselves: for example, it has a real process stopped, or replaces a restarted
/// simulated node with a new one.
extension Simulation {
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
        trace.recordLearning(of: value, by: node, from: source, at: now)

        let hasReachedAll = operations.recordLearning(of: value, at: now)
        if hasReachedAll, phase == .operating { scheduleOperation() }
        return true
    }

    // MARK: Faults

    /// Updates the states of nodes. A node is down or paused as long as at least one fault keeps it
    /// so.
    mutating func applyNodeFaults(_ nodes: inout some ClusterNodes) {
        let changes = outages.setStates(
            down: nodeSet(unionOf: faults.active.compactMap(\.killedGroup)),
            paused: nodeSet(unionOf: faults.active.compactMap(\.pausedGroup)))
        connectionHistory.recordChange()

        if !changes.killed.isEmpty { kill(changes.killed, of: &nodes) }
        if !changes.restarted.isEmpty { restart(changes.restarted, of: &nodes) }
        if !changes.paused.isEmpty { pause(changes.paused, of: &nodes) }
        if !changes.resumed.isEmpty { resume(changes.resumed, of: &nodes) }

        operations.recountNodes(outages.states, holdings)
    }

    func nodeSet(unionOf groups: [NodeGroup]) -> NodeSet {
        groups.reduce(NodeSet()) { $0.union($1.nodes(nodeCount: initialScenario.nodeCount)) }
    }

    /// Crashes nodes. Their timers and everything that waits for them are lost.
    private mutating func kill(_ killed: NodeSet, of nodes: inout some ClusterNodes) {
        // A simultaneous crash of several nodes counts once.
        workCounts.crashCount += 1
        trace.recordCrash(of: killed, holdings, at: now)
        holdings.clear(killed)
        nodes.carryOut(.killed, of: killed, in: currentScenario)

        for node in killed {
            connectionHistory.recordCrash(of: node)
            for timer in 0..<timers.count { timers[timer, of: node] = nil }
        }
        for item in outages.takeWaiting(for: killed) { dropAtDownNode(item) }
    }

    private mutating func restart(_ restarted: NodeSet, of nodes: inout some ClusterNodes) {
        record(.nodes(restarted, .restarted))
        nodes.carryOut(.restarted, of: restarted, in: currentScenario)

        let startsUnprompted =
            hasDurableNodes || currentScenario.detectsFailures || announcesRestarts
        if startsUnprompted {
            for node in restarted { scheduleEndOfDormancy(of: node) }
        }
    }

    /// Pauses nodes. They keep their state and their timers.
    private mutating func pause(_ paused: NodeSet, of nodes: inout some ClusterNodes) {
        record(.nodes(paused, .paused))
        nodes.carryOut(.paused, of: paused, in: currentScenario)
    }

    /// Resumes nodes. They learn of the changes of settings that they missed, fire their overdue
    /// timers, and receive the waiting messages and requests in the order of arrival.
    private mutating func resume(_ resumed: NodeSet, of nodes: inout some ClusterNodes) {
        record(.nodes(resumed, .resumed))
        nodes.carryOut(.resumed, of: resumed, in: currentScenario)

        for node in resumed {
            if outages.takeDeferredSettings(of: node) { notifyOfProtocol(node, of: &nodes) }

            // Let the node's protocol react to the end of the pause, as by postponing deadlines.
            act(as: node)
            nodes.resume(node, on: &self)

            // `fire` skips a timer that is not set or not yet due.
            for timer in 0..<timers.count { fire(timer, of: node, of: &nodes) }
        }
        for item in outages.takeWaiting(for: resumed) { deliverWaiting(item, to: &nodes) }
    }

    // MARK: Dormancy

    /// The time after which a dormant node starts by itself, if it has work of its own: it is
    /// durable, runs a failure detector, or announces its restart. If nothing ever reached such a
    /// node, its stored values would not spread, and it would not rejoin the cluster.
    static var dormancyDuration: TimeSpan { .seconds(2) }

    /// Returns `spread` with a copy on disk counted too.
    ///
    /// A durable node stores only the values of its own clients, so the copy is at the value's
    /// origin. While that node is dormant, it has not loaded the value, but any read would start it
    /// and return the value.
    func includingStoredCopy(_ spread: ValueSpread) -> ValueSpread {
        guard hasDurableNodes, outages.dormantNodes.contains(spread.origin) else { return spread }
        var spread = spread
        spread.holders.insert(spread.origin)
        spread.holderCount = spread.holders.count
        return spread
    }

    /// True if a node tells the others when it has restarted.
    private var announcesRestarts: Bool { currentScenario.broadcastProtocol.announcesRestarts }

    private mutating func scheduleEndOfDormancy(of node: NodeID) {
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
            makeActingNode(node, of: &nodes)
            if announcesRestarts { nodes.announceRestart(of: node, on: &self) }
        case .paused: scheduleEndOfDormancy(of: node)
        case .down: break
        }
    }

    /// Starts `node`, which must be the acting node, if it is dormant.
    mutating func startIfDormant(_ node: NodeID, of nodes: inout some ClusterNodes) {
        guard outages.endDormancy(of: node) else { return }
        if hasDurableNodes { durableStores[node.index].recordRestart(at: now) }
        nodes.start(node, at: now, on: &self)
    }
}
