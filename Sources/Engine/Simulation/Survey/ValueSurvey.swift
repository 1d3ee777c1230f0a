/// Decides why each incomplete value has not reached all nodes: it is in flight, waits for a timer,
/// is blocked by a fault, has died out, and so on (`ValueState`). Snapshots and reports of
/// simulated runs get their states from here. It uses no time-outs.
///
/// A survey looks at one moment of a run. It first collects evidence from the messages in flight
/// and from the nodes' *plans*, the values that they will send on a timer. It then weighs that
/// evidence against the faults and the protocol's *repair*, its way to recover missed values.
///
/// The *holders* of a value are the nodes that have it, and the *others* are those that lack it. A
/// value is *incomplete* while one of the others is live (running or paused, but not down).
///
/// It is a class so that the compiler does not copy it, with its simulation, for each call.
final class ValueSurvey {
    let simulation: Simulation
    let nodes: [HostedNode]
    let protocolInUse: BroadcastProtocol
    let evidence: ValueEvidence
    let reach: ValueReachability

    /// Returns the states of the `incomplete` values, which must be in ascending order.
    ///
    /// A caller that has already collected the messages in flight, or a sample of them, passes them
    /// as `inFlight`.
    static func states(
        of incomplete: [ValueSpread], acceptedCount: Int, in cluster: SimulatedCluster,
        faults: FaultLog, inFlight: (messages: [Transfer], omittedCount: Int)? = nil
    ) -> ValueStates {
        guard !incomplete.isEmpty else { return ValueStates(acceptedCount: acceptedCount) }
        let survey = ValueSurvey(incomplete, in: cluster)

        let (transfers, omittedCount) = inFlight ?? cluster.simulation.messagesInFlight()
        for transfer in transfers { survey.evidence.addMessage(transfer) }

        // A sample may have left out the very message that carries a value, so it allows no
        // conclusion. And none is needed if all values are in flight.
        let hasSeenAllMessages = omittedCount == 0
        let areAllInFlight = survey.evidence.entries.allSatisfy { $0.state == .inFlight }
        let entries =
            hasSeenAllMessages && !areAllInFlight
            ? survey.conclude(on: incomplete, faultLog: faults) : survey.evidence.entries
        var states = ValueStates(entries, acceptedCount: acceptedCount)

        // A value that is in flight on one side of a partition is still blocked for the other side.
        // So also record the groups of nodes that no message can enter, and the obstacle for each.
        if !cluster.simulation.activeFaults.isEmpty, let activeObstacle = survey.activeObstacle {
            states.isolatedParts = survey.reach.closedParts
            states.obstacles = states.isolatedParts.map {
                survey.isHeldUpByPause($0) ? .pause : activeObstacle
            }
        }
        return states
    }

    private init(_ incomplete: [ValueSpread], in cluster: SimulatedCluster) {
        simulation = cluster.simulation
        nodes = cluster.nodes.all
        protocolInUse = simulation.currentScenario.broadcastProtocol
        evidence = ValueEvidence(on: incomplete, in: cluster)
        reach = ValueReachability(in: cluster)
    }

    // MARK: Conclusions

    /// Adds the plans to the evidence, and returns its entries with their final states.
    private func conclude(on incomplete: [ValueSpread], faultLog: FaultLog) -> [ValueStates.Entry] {
        evidence.addPlans()

        var entries = evidence.entries
        for (index, spread) in incomplete.enumerated() {
            entries[index].state = state(of: spread, apparently: entries[index].state, faultLog)
        }
        return entries
    }

    /// Returns the state of a value, given the `apparentState` that the evidence suggests. That is
    /// `.inFlight`, `.waiting`, `.blocked` or, without any evidence, `.unknown`.
    ///
    /// The first rule that applies decides. Signs of progress come first, so that a value counts as
    /// stopped only when nothing can move it.
    private func state(
        of spread: ValueSpread, apparently apparentState: ValueState, _ faultLog: FaultLog
    ) -> ValueState {
        // 1. A message is on its way.
        if apparentState == .inFlight { return .inFlight }

        // 2. A plan is set to bring the value to a node that lacks it. That is futile if a fault
        //    keeps the messages of all holders from the others.
        let others = spread.holders.complement(nodeCount: nodes.count)
        if case .waiting = apparentState {
            if reach.canPush(from: spread.holders) == .no, let obstacle = obstacle(before: others) {
                return .blocked(by: obstacle)
            }
            return apparentState
        }

        // 3. The protocol's repair may spread the value without any plan.
        if let state = stateUnderRepair(holders: spread.holders, others: others) { return state }

        // 4. A plan has the value, but skips the peers that lack it, which may change before its
        //    timer fires. GossipSub, for example, skips its preferred peers, a changing set.
        if evidence.valuesForSkippedPeers.contains(spread.value) { return .unknown }

        // 5. A fault holds up a message or a plan.
        if case .blocked = apparentState { return apparentState }

        // 6. The value may still be sent in a way that the survey cannot foresee.
        if evidence.hasUnforeseeableSends { return .unknown }

        // 7. No node will send the value as things stand.
        return stateWithoutSender(of: spread, missingAt: others, faultLog)
    }

    // MARK: Values that nothing spreads

    /// Returns the state of a value that no message, plan or repair will spread.
    private func stateWithoutSender(
        of spread: ValueSpread, missingAt others: NodeSet, _ faultLog: FaultLog
    ) -> ValueState {
        // Durable nodes store their clients' values on disk. So a value that no node holds comes
        // back when its origin, the node that got it from a client, restarts.
        let areNodesDurable = !simulation.durableStores.isEmpty
        if areNodesDurable, spread.holders.isEmpty,
            simulation.outages.states[spread.origin.index] == .down
        {
            return .blocked(by: .crash)
        }

        // The value is *lost* if a past fault explains why it stopped. Otherwise it has *died out*.
        let lostOrDiedOut = faultLog.stoppedState(of: spread, missingAt: others)

        // A protocol written in Python may be keeping the value, to send it with later ones.
        if case .diedOut = lostOrDiedOut, mayFileSendWithLaterValues { return .unknown }

        // If no link of the topology leads from the holders to another node, that is the cause.
        return reach.isEnclosedByTopology(spread.holders) ? .unreachable : lostOrDiedOut
    }

    /// True if the nodes run a protocol file (in Python), and the clients are still sending.
    private var mayFileSendWithLaterValues: Bool {
        let runsProtocolFile = protocolInUse.traits.file != nil
        return runsProtocolFile && simulation.phase == .operating
            && simulation.currentScenario.workload.rate > 0
    }

    // MARK: Faults

    /// The first of these faults that is active anywhere: a cut (blocked links), a pause, a crash;
    /// nil if none is.
    var activeObstacle: ValueState.Obstacle? {
        if !simulation.network.blockedLinks.isEmpty { return .cut }
        guard simulation.outages.areAnyPausedOrDown else { return nil }
        return simulation.outages.states.contains(.paused) ? .pause : .crash
    }

    /// Returns the kind of fault that keeps an incomplete value from the `others`; nil if no fault
    /// is active.
    func obstacle(before others: NodeSet) -> ValueState.Obstacle? {
        isHeldUpByPause(others) ? .pause : activeObstacle
    }

    /// Returns true if no node of `group` is running. The group must have a live node, which is
    /// then a paused one.
    private func isHeldUpByPause(_ group: NodeSet) -> Bool {
        group.allSatisfy(simulation.outages.isPausedOrDown)
    }
}
