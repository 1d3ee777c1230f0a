/// The state of the tests for convergence.
struct ConvergenceLog: Sendable {
    /// True if the end of a round is in the event queue.
    var isScheduled = false
    /// The monitor of the present protocol; nil if it has none, and for real nodes.
    var monitor: (any ProtocolMonitor)?
    var ending: RunEnding?
    /// The nodes that were down until the final reads, because there is no recovery period.
    var lateRestarts = NodeSet()
    /// The time at which the run ended faults because the clients had stopped; nil if it did not.
    var forcedHealing: Instant?
    /// The monitor's `nextSample` if the run keeps samples. It is cached, because every step reads
    /// it.
    var nextSample = Instant.distantFuture
}

/// The ends of rounds, at which the simulation tests for convergence.
extension Simulation {
    /// The time between tests. A protocol without rounds is tested ten times a second.
    var roundLength: TimeSpan {
        current.broadcastProtocol.roundInterval ?? .milliseconds(100)
    }

    private var hasOwnGoal: Bool { current.broadcastProtocol.traits.goal != nil }

    /// Starts the tests and, in a run that waits for convergence, broadcasts its only value.
    mutating func startRounds(_ nodes: inout some ClusterNodes) {
        adoptMonitor()
        scheduleEndOfRound()
        guard scenario.endsAtConvergence, !hasOwnGoal, !isLive else { return }
        if case let start = Instant.zero + scenario.workload.warmUp, start > now {
            nextOperation = start
            return queue.insert(.operation, at: start)
        }
        let all = Array(0..<scenario.nodeCount)
        var origin = clients.choose(among: all)
        if case let failed = nodesFailingAtStart(nodes), failed.contains(NodeID(origin)),
            failed.count < all.count
        {
            origin = clients.choose(among: all.filter { !failed.contains(NodeID($0)) })
        }
        broadcastFromExtraClient(NodeID(origin), &nodes)
    }

    /// Schedules a test for the last microsecond of the round, if the run needs tests.
    mutating func scheduleEndOfRound() {
        guard !convergence.isScheduled, !isLive, scenario.endsAtConvergence || hasOwnGoal else {
            return
        }
        convergence.isScheduled = true
        let next = (now + .microseconds(1)).round(of: roundLength) + 1
        queue.insert(.endOfRound, at: .zero + (roundLength * next - .microseconds(1)))
    }

    mutating func endRound(_ nodes: inout some ClusterNodes) {
        convergence.isScheduled = false
        effort.roundCount += 1
        if !hasOwnGoal && now.sinceStart <= scenario.workload.warmUp { return scheduleEndOfRound() }
        let ending =
            isOutOfNodes
            ? .diedOut : hasOwnGoal ? testGoal(of: nodes) : testSpread(among: nodes) ?? deadEnd()
        guard scenario.endsAtConvergence, phase == .operating, let ending else {
            return scheduleEndOfRound()
        }
        convergence.ending = ending
        endOperations(&nodes)
        if scenario.workload.hasFinalReads { queue.insert(.finalReads, at: now) }
    }

    /// Tells `node` and the monitor of a broadcast by the user. The broadcast that opens a run is
    /// not reported.
    mutating func reportManualBroadcast(at node: NodeID, _ nodes: inout some ClusterNodes) {
        guard now > .zero, !outages.isStopped(node) else { return }
        nodes.handleManualBroadcast(at: node)
        convergence.monitor?.restart(at: now)
    }

    /// Starts the tests afresh after a switch to another rule.
    mutating func adaptRounds(after previous: BroadcastProtocol) {
        if current.broadcastProtocol.rule.name != previous.rule.name { adoptMonitor() }
        scheduleEndOfRound()
    }

    private mutating func adoptMonitor() {
        convergence.monitor = isLive ? nil : current.broadcastProtocol.traits.reporting.monitor
        convergence.monitor?.restart(at: now)
        let hasRecords =
            current.broadcastProtocol.traits.file?.declarations?.records.isEmpty == false
        let isTraced = !isMeasured && hasRecords
        let first = isObserved || isTraced ? convergence.monitor?.nextSample : nil
        convergence.nextSample = first ?? .distantFuture
    }

    /// Gives the monitor the sample that is due. All events up to its time must be over.
    mutating func takeSample(of nodes: some ClusterNodes) {
        var (monitor, cluster) = (convergence.monitor, monitored(nodes))
        cluster.now = convergence.nextSample
        monitor?.sample(cluster)
        (convergence.monitor, convergence.nextSample) = (
            monitor, monitor?.nextSample ?? .distantFuture
        )
    }

    private func testSpread(among nodes: some ClusterNodes) -> RunEnding? {
        let (value, spreading) = (ValueID(0), current.broadcastProtocol)
        let states = outages.states
        let live = (0..<scenario.nodeCount).lazy.filter { states[$0] != .down }
        if scenario.judgesLiveNodes && live.isEmpty { return nil }
        let isComplete = live.allSatisfy { holdings.contains(value, at: NodeID($0)) }
        if spreading.repairsLosses || spreading.batching != .eager {
            return isComplete ? .converged : nil
        }
        if spreading.traits.sending.decidesWhenToSend,
            live.contains(where: { nodes.all[$0].maySendLater })
        {
            // Lazy repair ends by itself, and its messages belong to the cost of the value. The
            // timers of a file may never end.
            let endsLater = spreading.traits.file == nil
            return isComplete && !endsLater ? .converged : nil
        }
        if spreading.repair?.scope == .lostMessages, !isComplete,
            live.contains(where: { nodes.all[$0].unsent.contains(value) })
        {
            return nil
        }
        // The cost of a value includes the messages after the last node has learned it. Between
        // two rounds, none of those is in flight yet.
        let hasRounds = spreading.rule.roundInterval != nil
        // A node whose peers have all failed gets no reply, and would never stop.
        let skipsFailed = hasRounds && areFaultsFinal
        let isSending = { (node: NodeID) in
            nodes.all[node.index].unsent.contains(value) && (!skipsFailed || hasPeer(node))
        }
        guard clients.extraOperationCount == 0,
            !(hasRounds && live.contains { isSending(NodeID($0)) }),
            messagesInFlight().messages.allSatisfy({
                skipsFailed && outages.isStopped($0.message.destination)
            })
        else { return nil }
        return isComplete ? .converged : .diedOut
    }

    private mutating func testGoal(of nodes: some ClusterNodes) -> RunEnding? {
        // The view holds a copy of the simulation, so the monitor changes outside of it.
        var monitor = convergence.monitor
        let ending = monitor?.endRound(of: monitored(nodes))
        convergence.monitor = monitor
        return ending
    }

    /// Returns the cluster as a monitor sees it.
    func monitored(_ nodes: some ClusterNodes) -> MonitoredCluster {
        MonitoredCluster(
            now: now, broadcastProtocol: current.broadcastProtocol, nodes: nodes.all,
            nodeStates: outages.states, roundLength: roundLength, isWatched: isObserved,
            messagesInFlight: { messagesInFlight().messages.map(\.message) },
            countsDownNodes: scenario.workload.hasLegacyConvergence,
            dormantNodes: stores.isEmpty ? dormantNodes : NodeSet(),
            finalParts: { areFaultsFinal ? liveParts() : nil },
            hasValues: current.hasClients || measurements.traffic.broadcastCount > 0,
            inFlightCount: max(0, measurements.traffic.inFlightCount),
            hasTimeLimit: scenario.workload.timeLimit != nil, lateRestarts: convergence.lateRestarts
        )
    }
}
