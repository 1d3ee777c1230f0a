/// The state of a simulation's tests for convergence, and the facts about its end that the report
/// needs.
struct ConvergenceLog: Sendable {
    /// True if the end of a round is in the event queue.
    var isEndOfRoundQueued = false
    /// The observer that the present protocol supplies to follow its own progress; nil if it has
    /// none, and for real nodes.
    var monitor: (any ProtocolMonitor)?
    /// The verdict of the test that ended the run; nil if no test has ended it.
    var ending: RunEnding?
    /// The nodes that were down until the final reads, because there is no recovery period.
    var lateRestarts = NodeSet()
    /// The time at which the clients stopped and the run cut short a fault of the schedule or of a
    /// command; nil if it did not.
    var forcedHealing: Instant?
    /// The time at which the monitor next looks at the cluster; `.distantFuture` if the run takes
    /// no samples. It is copied from the monitor, because every step reads it.
    var nextSample = Instant.distantFuture
}

/// The ends of rounds, at which the simulation tests for convergence.
///
/// A run that `endsAtConvergence` has no stream of operations. It broadcasts a single value, and
/// ends once that has spread or can spread no further (`testSpread`). A protocol with a goal of its
/// own, such as computing an average, gets no value, and its `ProtocolMonitor` decides
/// (`testGoal`).
///
/// A round is the interval at which the protocol gossips. A node is live unless it is down.
extension Simulation {
    /// The time between tests. A protocol without rounds is tested ten times a second.
    var roundLength: TimeSpan {
        current.broadcastProtocol.roundInterval ?? .milliseconds(100)
    }

    /// True if the nodes work towards a result of their own, and not towards spreading values.
    private var hasOwnGoal: Bool { current.broadcastProtocol.traits.goal != nil }

    /// Starts the tests and, in a run that waits for convergence, broadcasts its only value.
    mutating func startRounds(_ nodes: inout some ClusterNodes) {
        adoptMonitor()
        scheduleEndOfRound()
        guard scenario.endsAtConvergence, !hasOwnGoal, !hasRealNodes else { return }

        // After a warm-up, it is `operate` that broadcasts the value.
        let start = Instant.zero + scenario.workload.warmUp
        if start > now {
            nextOperation = start
            return queue.insert(.operation, at: start)
        }

        // Draw the origin again if it is about to fail, unless all nodes are.
        let all = Array(0..<scenario.nodeCount)
        var origin = clients.choose(among: all)
        let failing = nodesFailingAtStart(nodes)
        if failing.contains(NodeID(origin)), failing.count < all.count {
            origin = clients.choose(among: all.filter { !failing.contains(NodeID($0)) })
        }
        broadcastFromExtraClient(NodeID(origin), &nodes)
    }

    /// Schedules a test for the last microsecond of the round, if the run needs tests.
    mutating func scheduleEndOfRound() {
        guard !convergence.isEndOfRoundQueued, !hasRealNodes else { return }
        guard scenario.endsAtConvergence || hasOwnGoal else { return }

        convergence.isEndOfRoundQueued = true
        // Rounds count from 0, so round k ends just before k + 1 round lengths have passed. Adding
        // a microsecond makes a call at the very end of a round schedule the following round.
        let nextRound = (now + .microseconds(1)).round(of: roundLength) + 1
        queue.insert(.endOfRound, at: .zero + (roundLength * nextRound - .microseconds(1)))
    }

    /// Tests for convergence, and then either ends the operations or schedules the next test.
    mutating func endRound(_ nodes: inout some ClusterNodes) {
        convergence.isEndOfRoundQueued = false
        effort.roundCount += 1

        // There is no value to test during the warm-up.
        if !hasOwnGoal && now.sinceStart <= scenario.workload.warmUp { return scheduleEndOfRound() }

        // The monitor of a goal sees every round, even in a run that does not end at convergence.
        let ending = testConvergence(of: nodes)
        guard scenario.endsAtConvergence, phase == .operating, let ending else {
            return scheduleEndOfRound()
        }

        convergence.ending = ending
        endOperations(&nodes)
        if scenario.workload.hasFinalReads { queue.insert(.finalReads, at: now) }
    }

    // MARK: The monitor

    /// Tells `node` and the monitor of a broadcast by the user. A broadcast at time zero is the one
    /// that opens the run, and is not reported.
    mutating func reportManualBroadcast(at node: NodeID, _ nodes: inout some ClusterNodes) {
        let isAfterStart = now > .zero
        guard isAfterStart, !outages.isStopped(node) else { return }
        nodes.handleManualBroadcast(at: node)
        convergence.monitor?.restart(at: now)
    }

    /// Adapts the tests to a change of settings. A protocol with another dissemination rule gets a
    /// new monitor, and may need tests where the `previous` protocol did not.
    mutating func adaptRounds(after previous: BroadcastProtocol) {
        if current.broadcastProtocol.rule.name != previous.rule.name { adoptMonitor() }
        scheduleEndOfRound()
    }

    /// Starts the monitor of the current protocol, and schedules its first sample if one is needed.
    private mutating func adoptMonitor() {
        convergence.monitor =
            hasRealNodes ? nil : current.broadcastProtocol.traits.reporting.monitor
        convergence.monitor?.restart(at: now)

        // Samples are taken for the dashboard. They are also taken for a buffered trace if the
        // protocol is a Python file that declares `records`, quantities of its own.
        let records = current.broadcastProtocol.traits.file?.declarations?.records ?? []
        let tracesRecords = !isMeasured && !records.isEmpty
        let first = (isObserved || tracesRecords) ? convergence.monitor?.nextSample : nil
        convergence.nextSample = first ?? .distantFuture
    }

    /// Gives the monitor the sample that is due. All events up to its time must be over.
    mutating func takeSample(of nodes: some ClusterNodes) {
        var monitor = convergence.monitor
        var cluster = monitored(nodes)
        cluster.now = convergence.nextSample
        monitor?.sample(cluster)

        convergence.monitor = monitor
        convergence.nextSample = monitor?.nextSample ?? .distantFuture
    }

    // MARK: Tests

    /// Returns the ending that the run has reached; nil if it should go on.
    private mutating func testConvergence(of nodes: some ClusterNodes) -> RunEnding? {
        if isOutOfNodes { return .diedOut }
        if hasOwnGoal { return testGoal(of: nodes) }
        return testSpread(among: nodes) ?? deadEnd()
    }

    /// Returns whether the run's only value has converged or died out; nil if it is too early to
    /// say.
    ///
    /// The value is complete if all live nodes hold it. The first rule that applies decides:
    ///
    /// 1. If nodes repair losses or send in batches, the run converges as soon as the value is
    ///    complete, and goes on until then.
    /// 2. If nodes decide when to send, the run goes on while one of them may still do so. As an
    ///    exception, a protocol file (written in Python) converges once the value is complete.
    /// 3. While a node may still retransmit an incomplete value, the run goes on.
    /// 4. While the value causes traffic, the run goes on.
    /// 5. The gossip is over: it has converged if the value is complete, and has otherwise died
    ///    out.
    private func testSpread(among nodes: some ClusterNodes) -> RunEnding? {
        let value = ValueID(0)
        let broadcastProtocol = current.broadcastProtocol
        let states = outages.states
        let live = (0..<scenario.nodeCount).lazy.filter { states[$0] != .down }
        if scenario.judgesLiveNodes && live.isEmpty { return nil }
        let isComplete = live.allSatisfy { holdings.contains(value, at: NodeID($0)) }

        // Rule 1.
        if broadcastProtocol.repairsLosses || broadcastProtocol.batching != .eager {
            return isComplete ? .converged : nil
        }

        // Rule 2.
        if broadcastProtocol.traits.sending.decidesWhenToSend,
            live.contains(where: { nodes.all[$0].maySendLater })
        {
            // In a built-in protocol, these later messages (such as lazy repair) end by themselves,
            // and belong to the cost of the value, so the run waits for them. The timers of a
            // protocol file may never end.
            let isFile = broadcastProtocol.traits.file != nil
            return isComplete && isFile ? .converged : nil
        }

        // Rule 3.
        let retransmits = broadcastProtocol.repair?.scope == .lostMessages
        if retransmits, !isComplete,
            live.contains(where: { nodes.all[$0].unsent.contains(value) })
        {
            return nil
        }

        // Rules 4 and 5.
        guard isQuiet(about: value, among: live, of: nodes) else { return nil }
        return isComplete ? .converged : .diedOut
    }

    /// Returns true if the broadcast of `value` has ended, no message is in flight, and none of the
    /// `live` nodes will send the value in a later round. The run waits for this, because the cost
    /// of a value includes the messages after the last node has learned it.
    private func isQuiet(
        about value: ValueID, among live: some Sequence<Int>, of nodes: some ClusterNodes
    ) -> Bool {
        guard clients.extraOperationCount == 0 else { return false }

        let hasRounds = current.broadcastProtocol.rule.roundInterval != nil
        // A node that gossips in rounds may stop only when replies tell it to. If all its peers
        // have failed for good, no reply comes, and the run must not wait for that node.
        let ignoresFailedPeers = hasRounds && areFaultsFinal

        // Between two rounds nothing is in flight, although nodes may have more to send.
        let willSend = { (node: NodeID) in
            nodes.all[node.index].unsent.contains(value) && (!ignoresFailedPeers || hasPeer(node))
        }
        if hasRounds, live.contains(where: { willSend(NodeID($0)) }) { return false }

        return messagesInFlight().messages.allSatisfy { transfer in
            ignoresFailedPeers && outages.isStopped(transfer.message.destination)
        }
    }

    /// Returns the monitor's verdict on the protocol's own goal; nil if the run should go on.
    private mutating func testGoal(of nodes: some ClusterNodes) -> RunEnding? {
        // `monitored` reads the whole simulation, including `convergence.monitor`. So the monitor
        // is changed in a local variable, and then stored back.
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
