/// The ends of rounds, at which the simulation tests for convergence.
///
/// A run that `endsAtConvergence` has no stream of operations. It broadcasts a single value, and
/// ends once that has spread or can spread no further. A protocol with a goal of its own, such as
/// computing an average, gets no value, and its `ProtocolMonitor` decides when the run ends.
///
/// A round is the interval at which the protocol gossips.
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

        // The value is due at the end of the warm-up, if there is one. Its origin, the node that
        // gets it from the client, is drawn only then.
        let endOfWarmUp = Instant.zero + initialScenario.workload.warmUp
        if endOfWarmUp > now {
            nextOperationTime = endOfWarmUp
            queue.insert(.operation, at: endOfWarmUp)
            return
        }

        // Without a warm-up, a client that is created for this one request broadcasts it now.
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

    /// Schedules a test for the last microsecond of the round, if the run needs tests.
    mutating func scheduleEndOfRound() {
        guard !convergence.isEndOfRoundQueued, !hasRealNodes else { return }
        guard initialScenario.endsAtConvergence || hasOwnGoal else { return }

        convergence.isEndOfRoundQueued = true

        // With rounds of 100 ms, the tests are at 99.999 ms, 199.999 ms and so on. Looking one
        // microsecond ahead makes a call at 99.999 ms schedule the test at 199.999 ms.
        let tick = TimeSpan.microseconds(1)
        let roundIndex = (now + tick).roundIndex(interval: roundLength)
        let roundEnd = roundLength * (roundIndex + 1) - tick
        queue.insert(.endOfRound, at: .zero + roundEnd)
    }

    /// Tests for convergence, and then either ends the operations or schedules the next test.
    mutating func endRound(_ nodes: inout some ClusterNodes) {
        convergence.isEndOfRoundQueued = false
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
        if hasOwnGoal { return endingByGoal(of: nodes) }
        // Even if the gossip is not over, faults may have left the value no way to spread.
        return endingBySpread(among: nodes) ?? endingByDeadEnd()
    }

    /// Adapts the tests to a change of settings. A protocol with another dissemination rule gets a
    /// new monitor, and may need tests where the `previous` protocol did not.
    mutating func adaptConvergenceTests(previousProtocol previous: BroadcastProtocol) {
        if currentScenario.broadcastProtocol.rule.name != previous.rule.name { installMonitor() }
        scheduleEndOfRound()
    }
}
