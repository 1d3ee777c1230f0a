/// The effects of faults on nodes: crashes, restarts, pauses and resumptions.
///
/// Each change is recorded in the trace. `nodes.carryOut` then applies it to the nodes themselves:
/// for example, it has a real process stopped, or replaces a restarted simulated node with a new
/// one. The rest of each method updates the state that the simulation keeps for the nodes, such as
/// their timers, and the messages and requests that wait in `outages` for a paused node.
extension Simulation {
    /// Updates the states of nodes. A node is down or paused as long as at least one fault keeps it
    /// so.
    mutating func applyNodeFaults(_ nodes: inout some ClusterNodes) {
        let changes = outages.setStates(
            down: nodeSet(unionOf: activeFaults.compactMap(\.killedGroup)),
            paused: nodeSet(unionOf: activeFaults.compactMap(\.pausedGroup)))
        connectionVersion += 1

        if !changes.killed.isEmpty { kill(changes.killed, of: &nodes) }
        if !changes.restarted.isEmpty { restart(changes.restarted, of: &nodes) }
        if !changes.paused.isEmpty { pause(changes.paused, of: &nodes) }
        if !changes.resumed.isEmpty { resume(changes.resumed, of: &nodes) }

        // If values are sent one at a time, the pacer may be waiting for the latest to reach all
        // live nodes, so it must count them again.
        pacer?.recountNodes(outages.states, holdings)
    }

    /// Returns the nodes that belong to any of `groups`.
    func nodeSet(unionOf groups: [NodeGroup]) -> NodeSet {
        groups.reduce(NodeSet()) { $0.union($1.nodes(nodeCount: initialScenario.nodeCount)) }
    }

    /// Crashes nodes. Their timers and everything that waits for them are lost.
    private mutating func kill(_ killed: NodeSet, of nodes: inout some ClusterNodes) {
        // A simultaneous crash of several nodes counts once.
        workCounts.crashCount += 1
        recordCrash(of: killed)
        holdings.clear(killed)
        nodes.carryOut(.killed, of: killed, in: currentScenario)

        for node in killed {
            connectionHistory.recordCrash(of: node, at: connectionVersion)

            // The node will restart from scratch, so a start or a change of settings that it was
            // still waiting for no longer applies.
            dormantNodes.remove(node)
            nodesAwaitingSettings.remove(node)
            for timer in 0..<timers.count { timers[timer, of: node] = nil }
        }
        for item in outages.takeWaiting(for: killed) { dropAtDownNode(item) }
    }

    /// Restarts crashed nodes. They are *dormant* at first: their code starts only when something
    /// reaches them. A node also starts by itself, after a delay, if it has work of its own: to
    /// send the values on its disk, to watch its peers for failures, or to announce its restart.
    private mutating func restart(_ restarted: NodeSet, of nodes: inout some ClusterNodes) {
        record(.nodes(restarted, .restarted))
        nodes.carryOut(.restarted, of: restarted, in: currentScenario)
        dormantNodes = dormantNodes.union(restarted)

        let areNodesDurable = !durableStores.isEmpty
        let startsUnprompted =
            areNodesDurable || currentScenario.detectsFailures || announcesRestarts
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
            if nodesAwaitingSettings.contains(node) {
                nodesAwaitingSettings.remove(node)
                notifyOfProtocol(node, of: &nodes)
            }

            // Let the node's protocol react to the end of the pause, as by postponing deadlines.
            actingNode = node
            nodes.resume(node, on: &self)

            // `fire` skips a timer that is not set or not yet due.
            for timer in 0..<timers.count { fire(timer, of: node, of: &nodes) }
        }
        for item in outages.takeWaiting(for: resumed) { deliverWaiting(item, to: &nodes) }
    }
}
