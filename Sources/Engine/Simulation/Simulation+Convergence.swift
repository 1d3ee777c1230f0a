/// The tests for convergence, at the end of each round.
///
/// A run that `endsAtConvergence` has no stream of operations. It broadcasts a single value, and
/// ends once that has spread or can spread no further. A protocol with a goal of its own, such as
/// computing an average, gets no value, and its monitor decides when the run ends.
extension Simulation {
    /// The time between tests. A protocol without rounds is tested ten times a second.
    var roundLength: TimeSpan {
        currentScenario.broadcastProtocol.intervalIfOnlyRounds ?? .milliseconds(100)
    }

    /// True if the nodes work towards a result of their own, and not towards spreading values.
    private var hasOwnGoal: Bool { currentScenario.broadcastProtocol.traits.goal != nil }

    /// Starts the tests and, in a run that waits for convergence, broadcasts its only value.
    mutating func startRounds(_ nodes: inout some ClusterNodes) {
        installMonitor()
        scheduleEndOfRound()
        guard initialScenario.endsAtConvergence, !hasOwnGoal, !hasRealNodes else { return }

        // The origin is drawn only when the value is due.
        let endOfWarmUp = Instant.zero + initialScenario.workload.warmUp
        if endOfWarmUp > now { return operations.schedule(at: endOfWarmUp, in: &queue) }

        broadcastFromExtraClient(drawOrigin(nodes), &nodes)
    }

    /// Draws the origin of a value at time zero. The faults of that instant have yet to happen, so
    /// it avoids the nodes that they will crash or pause for good, unless that leaves none.
    ///
    /// The first draw is among all nodes. A seed thus gives the same origin with and without
    /// faults, unless that very node fails.
    private mutating func drawOrigin(_ nodes: some ClusterNodes) -> NodeID {
        let all = Array(0..<initialScenario.nodeCount)
        var origin = clients.drawNode(among: all)
        let failing = nodesFailingAtStart(nodes)
        if failing.contains(NodeID(origin)), failing.count < all.count {
            origin = clients.drawNode(among: all.filter { !failing.contains(NodeID($0)) })
        }
        return NodeID(origin)
    }

    private mutating func scheduleEndOfRound() {
        guard !hasRealNodes, initialScenario.endsAtConvergence || hasOwnGoal else { return }
        convergence.scheduleEndOfRound(ofLength: roundLength, at: now, in: &queue)
    }

    /// Tests for convergence, and then either ends the operations or schedules the next test.
    mutating func endRound(_ nodes: inout some ClusterNodes) {
        convergence.endRound()
        workCounts.roundCount += 1

        // There is no value to test during the warm-up.
        if !hasOwnGoal && now.sinceStart <= initialScenario.workload.warmUp {
            return scheduleEndOfRound()
        }

        // The monitor of a goal sees every round, even in a run that does not end at convergence.
        let ending = testConvergence(of: nodes)
        guard initialScenario.endsAtConvergence, phase == .operating, let ending else {
            return scheduleEndOfRound()
        }

        convergence.ending = ending
        endOperations(&nodes)
        // Make the final reads now, instead of waiting for the time limit.
        if initialScenario.workload.hasFinalReads { queue.insert(.finalReads, at: now) }
    }

    /// Returns the ending that the run has reached; nil if it should go on.
    private mutating func testConvergence(of nodes: some ClusterNodes) -> RunEnding? {
        if areAllNodesDownForGood { return .diedOut }
        if hasOwnGoal { return convergence.endingByGoal(of: monitoredCluster(nodes)) }
        // Even if the gossip is not over, faults may have left the value no way to spread.
        return endingBySpread(among: nodes) ?? endingByDeadEnd()
    }

    /// Adapts the tests to a change of settings. A protocol with another dissemination rule gets a
    /// new monitor, and may need tests where the `previous` protocol did not.
    mutating func adaptConvergenceTests(previousProtocol previous: BroadcastProtocol) {
        if currentScenario.broadcastProtocol.rule.name != previous.rule.name { installMonitor() }
        scheduleEndOfRound()
    }

    // MARK: The end of the gossip

    /// Returns the ending of the run's only value; nil if the run should go on. Once the gossip is
    /// over, a complete value has *converged*, and an incomplete value has *died out*.
    ///
    /// An empty network does not prove that the gossip is over, since a node may send again later.
    /// The first step that applies decides.
    private func endingBySpread(among nodes: some ClusterNodes) -> RunEnding? {
        let value = ValueID(0)
        let broadcastProtocol = currentScenario.broadcastProtocol
        let states = outages.states
        let live = (0..<initialScenario.nodeCount).lazy.filter { states[$0] != .down }

        // With all nodes down, the value would count as complete although no node holds it. Give
        // no verdict then.
        if live.isEmpty { return nil }

        let isComplete = live.allSatisfy { holdings.contains(value, at: NodeID($0)) }

        // 1. A full repair, such as anti-entropy, or a batch may still bring the value to a node
        //    after a silence, so only completeness counts.
        let sendsBatches = broadcastProtocol.batching != .eager
        if broadcastProtocol.hasFullLossRepair || sendsBatches {
            return isComplete ? .converged : nil
        }

        // 2. A node with timers of its own may send again.
        if broadcastProtocol.traits.sending.decidesWhenToSend,
            live.contains(where: { nodes.all[$0].maySendLater })
        {
            // The timers of a protocol file may never end, so a complete value is enough.
            let isProtocolFile = broadcastProtocol.traits.file != nil
            if isProtocolFile && isComplete { return .converged }

            // A built-in protocol stops sending by itself. Wait for that, because its later
            // messages belong to the cost of the value.
            return nil
        }

        // 3. A protocol such as `acked-flood` has only a partial repair: it sends a message again
        //    until it is acknowledged. Wait while a node may still do that for an incomplete value.
        let retransmits = broadcastProtocol.repair?.scope == .lostMessages
        if retransmits, !isComplete,
            live.contains(where: { nodes.all[$0].hasYetToSendOrResend(value) })
        {
            return nil
        }

        // 4. The gossip is over once the value causes no more traffic.
        guard isQuiet(about: value, among: live, of: nodes) else { return nil }
        return isComplete ? .converged : .diedOut
    }

    /// Returns true if the broadcast of `value` has ended, no message is in flight, and none of the
    /// `live` nodes will send the value in a later round. The run waits for this, because the cost
    /// of a value includes the messages after the last node has learned it. Permanent faults
    /// allow the two exceptions below.
    private func isQuiet(
        about value: ValueID, among live: some Sequence<Int>, of nodes: some ClusterNodes
    ) -> Bool {
        let isBroadcastAwaitingReply = clients.openExtraOperationCount != 0
        if isBroadcastAwaitingReply { return false }

        // Only rounds of the dissemination rule itself count here, not those of anti-entropy.
        let hasRounds = currentScenario.broadcastProtocol.rule.roundInterval != nil
        guard hasRounds else { return messagesInFlight().messages.isEmpty }

        // In some protocols, a node sends until replies tell it to stop. Under permanent faults, a
        // node that can reach no running peer might send for ever, so the run does not wait for it.
        let areFaultsPermanent = self.areFaultsPermanent
        for index in live where nodes.all[index].hasYetToSendOrResend(value) {
            let isIsolatedForGood = areFaultsPermanent && !canReachPeer(NodeID(index))
            if !isIsolatedForGood { return false }
        }

        // Nor does it wait for a message whose receiver is down or paused for good.
        return messagesInFlight().messages.allSatisfy {
            areFaultsPermanent && outages.isPausedOrDown($0.message.destination)
        }
    }

    // MARK: Dead ends

    /// Returns the ending of a run whose only value can get no further because of faults; nil if
    /// the value may still spread or has reached all live nodes. Without this test, a broken line
    /// would run for 50,000 rounds. It applies only to a run that `endsAtConvergence`.
    ///
    /// The value has died out if no node holds it. The ending is `.unreachable` if its holders
    /// cannot pass it on. The numbered steps are the ways in which the value may still spread.
    private func endingByDeadEnd() -> RunEnding? {
        // Until its client has the reply, the value may not have reached its first node.
        let isBroadcastUnanswered = clients.openExtraOperationCount > 0
        let hasHadFault = workCounts.faultChangeCount > 0
        guard initialScenario.endsAtConvergence, hasHadFault, !isBroadcastUnanswered else {
            return nil
        }

        let value = ValueID(0)
        let areFaultsPermanent = self.areFaultsPermanent
        let holders = holdings.holders(of: value)

        // 1. A durable node recovers the value from its disk when it starts again.
        let mayNodeStartAgain = !areFaultsPermanent || !outages.dormantNodes.isEmpty
        if hasDurableNodes && mayNodeStartAgain { return nil }

        // 2. A holder may pass the value on, now or after a fault has ended.
        if !holders.isEmpty && (!areFaultsPermanent || canSpread(from: holders)) { return nil }

        // 3. A message in flight may bring the value to another node.
        let isOnItsWay = messagesInFlight().messages.contains { transfer in
            let receiver = transfer.message.destination
            let isStoppedForGood = areFaultsPermanent && outages.isPausedOrDown(receiver)
            return transfer.message.content.carries(value) && !holders.contains(receiver)
                && !isStoppedForGood
        }
        if isOnItsWay { return nil }

        if holders.isEmpty { return .diedOut }
        // If all live nodes hold the value, this is no dead end. The run may just be waiting for
        // its last messages, and the ordinary test for convergence will end it.
        let liveCount = outages.states.count { $0 != .down }
        return holders.count < liveCount ? .unreachable : nil
    }

    /// Returns true if one of `holders` can push its value to another node, or that node can pull
    /// it.
    private func canSpread(from holders: NodeSet) -> Bool {
        let holdersPush = currentScenario.broadcastProtocol.canPushValues
        let othersPull = currentScenario.broadcastProtocol.canPullValues

        // Try each contact between a holder and another node. If the holder initiates it, it must
        // push the value. Otherwise the initiator must pull it, which needs the link back as well.
        return canTransferValue(across: holders) { isInitiatorHolder, canReply in
            isInitiatorHolder ? holdersPush : (othersPull && canReply)
        }
    }
}

extension HostedNode {
    fileprivate func hasYetToSendOrResend(_ value: ValueID) -> Bool { unsent.contains(value) }
}

extension BroadcastProtocol {
    /// True if a node may send a value unasked. It may, unless the protocol consists of nothing but
    /// anti-entropy by pull.
    fileprivate var canPushValues: Bool {
        let onlyPulls = antiEntropy?.mode == .pull && rule.sendsNothing
        return !onlyPulls
    }

    /// True if a node may ask for a value that it lacks: by anti-entropy that does not only push,
    /// or by a rule that recovers all missed values itself.
    fileprivate var canPullValues: Bool {
        if let antiEntropy { return antiEntropy.mode != .push }
        return traits.recovery.hasBuiltInFullRepair
    }
}
