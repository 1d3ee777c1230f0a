/// Decides why each incomplete value has not reached all nodes: it is in flight, waits for a timer,
/// is blocked by a fault, has died out, and so on (`ValueState`). Snapshots and reports get their
/// states from here. It is the only place that decides them, and it uses no time-outs.
///
/// A survey looks at one moment of a run. It first collects `ValueEvidence` from the messages in
/// flight and from the nodes' *plans*, the values that they will send on a timer. It then weighs
/// that evidence against the faults and the protocol's repair. `ValueReach` tells it where a value
/// can still get to.
///
/// The *holders* of a value are the nodes that have it, and the `others` are those that lack it. A
/// *cut* is a fault that blocks links. A *repair* is a protocol's way to recover missed values,
/// usually by anti-entropy: periodic exchanges with random peers. A *protocol file* is a protocol
/// in Python, whose reactions the survey cannot foresee.
///
/// It is a class so that the compiler does not copy it, with its simulation, for each call.
final class ValueSurvey {
    private let simulation: Simulation
    private let nodes: [HostedNode]
    private let protocolInUse: BroadcastProtocol
    private let evidence: ValueEvidence
    private let reach: ValueReach

    /// Returns the states of the `incomplete` values, which must be in ascending order.
    ///
    /// A caller that has already collected the messages in flight, or a sample of them, passes them
    /// as `inFlight`.
    static func states(
        of incomplete: [ValueSpread], among acceptedCount: Int, in cluster: SimulatedCluster,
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

        // Record which groups of nodes are cut off, and by what kind of fault. A value may be
        // blocked for such a group while it still spreads elsewhere.
        if !cluster.simulation.faults.isEmpty, survey.activeObstacle != nil {
            states.parts = survey.reach.closedParts
            states.obstacles = states.parts.compactMap(survey.obstacle(before:))
        }
        return states
    }

    private init(_ incomplete: [ValueSpread], in cluster: SimulatedCluster) {
        simulation = cluster.simulation
        nodes = cluster.nodes.all
        protocolInUse = simulation.current.broadcastProtocol
        evidence = ValueEvidence(on: incomplete, in: cluster)
        reach = ValueReach(in: cluster)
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

    /// Returns the state of a value, given the `apparentState` that the evidence suggests.
    ///
    /// The first rule that applies decides. The rules go from the surest sign of progress to the
    /// weakest, so that a value counts as stopped only when nothing else can move it.
    private func state(
        of spread: ValueSpread, apparently apparentState: ValueState, _ faultLog: FaultLog
    ) -> ValueState {
        // 1. A message is on its way.
        if apparentState == .inFlight { return .inFlight }

        // 2. A node plans to send the value. That is futile if a fault keeps the messages of all
        // holders from the others.
        let others = spread.holders.complement(nodeCount: nodes.count)
        if case .waiting = apparentState {
            if reach.canPush(from: spread.holders) == .no, let obstacle = obstacle(before: others) {
                return .blocked(by: obstacle)
            }
            return apparentState
        }

        // 3. The protocol's repair may spread the value without any plan.
        if let state = stateUnderRepair(holders: spread.holders, others: others) { return state }

        // 4. A node would send the value, but only if it changes its peers in time.
        if evidence.valuesForSkippedPeers.contains(spread.value) { return .unknown }

        // 5. A fault holds up a message or a plan.
        if case .blocked = apparentState { return apparentState }

        // 6. The value may still be sent in a way that the survey cannot foresee.
        if evidence.hasUnforeseeableSends { return .unknown }

        // 7. No node will send the value as things stand.
        return stateWithoutSender(of: spread, missingAt: others, faultLog)
    }

    // MARK: Values that only a repair spreads

    /// Returns the state of a value that only the protocol's repair, such as anti-entropy, can
    /// spread; nil if the repair never will.
    private func stateUnderRepair(holders: NodeSet, others: NodeSet) -> ValueState? {
        guard protocolInUse.repairsLosses, !holders.isEmpty else { return nil }

        // 1. The holders and the others have declared each other dead (a split brain), for good.
        let splitBrainState = reach.stateInSplitBrain(of: holders)
        if splitBrainState == .splitBrain, !evidence.hasUnforeseeableSends { return .splitBrain }

        // 2. A fault keeps the repair from every node that lacks the value. If `reach` cannot tell
        // where the repair gets to, the state is unknown.
        let canExchange = reach.canExchange(from: holders)
        if canExchange == .unknown { return .unknown }
        if canExchange == .no, let obstacle = obstacle(before: others) {
            return .blocked(by: obstacle)
        }

        // 3. The survey cannot tell what the nodes will send.
        if evidence.hasUnforeseeableSends || mayRepairHaveStopped(holders: holders) {
            return .unknown
        }

        // 4. No fault is in the way, and yet the repair reaches no further node.
        if canExchange == .no { return nil }

        // 5. The repair works, but a split brain that may still end is in its way.
        if let splitBrainState { return splitBrainState }

        // 6. The value waits for an exchange.
        return .waiting(for: spreadsByExchanges ? .round : .antiEntropy)
    }

    /// Returns true if the repair may never send again. There are three kinds of repair: that of
    /// push-sum, anti-entropy, and that of the hub protocol, whose nodes follow a leader.
    private func mayRepairHaveStopped(holders: NodeSet) -> Bool {
        // A node of push-sum stops sending when lost messages have drained its weight, the share
        // of the total that it passes on in its messages.
        if isPushSum { return !holders.contains { nodes[$0.index].maySendLater } }

        // Anti-entropy never stops.
        if protocolInUse.antiEntropy != nil { return false }

        // The hub's repair needs a leader, which any fault may keep out of reach.
        if activeObstacle != nil { return true }

        // It also needs a restarted node to announce itself. Nodes do not do that in the legacy
        // model of restarts, which is kept to replay old runs.
        return protocolInUse.announcesRestarts && simulation.scenario.hasLegacyRestarts
            && simulation.effort.crashCount > 0
    }

    /// True for push-sum, the protocol whose nodes compute a result (its goal) in periodic rounds.
    private var isPushSum: Bool { protocolInUse.traits.goal != nil }

    /// True if the periodic exchanges are the protocol itself, and not its repair.
    private var spreadsByExchanges: Bool { protocolInUse.rule.sendsNothing || isPushSum }

    // MARK: Values that nothing spreads

    /// Returns the state of a value that no message, plan or repair will spread, by the first rule
    /// that applies:
    ///
    /// 1. No node holds it, and its origin (the node that got it from a client) is down. If nodes
    ///    are durable, they store such values on disk: blocked, since a restart brings it back.
    /// 2. A protocol file may be keeping it to send it with later values: unknown.
    /// 3. No link of the topology leads from its holders to another node: unreachable.
    /// 4. Otherwise it was lost or has died out, as the log of past faults tells.
    private func stateWithoutSender(
        of spread: ValueSpread, missingAt others: NodeSet, _ faultLog: FaultLog
    ) -> ValueState {
        let areNodesDurable = !simulation.stores.isEmpty
        if areNodesDurable, spread.holders.isEmpty,
            simulation.outages.states[spread.origin.index] == .down
        {
            return .blocked(by: .crash)
        }

        let lostOrDiedOut = faultLog.stoppedState(
            of: spread.value, acceptedAt: spread.acceptedAt, missingAt: others)
        if case .diedOut = lostOrDiedOut, mayFileSendWithLaterValues { return .unknown }

        return reach.isEnclosedByTopology(spread.holders) ? .unreachable : lostOrDiedOut
    }

    /// True if the nodes run a protocol file, and the clients are still sending requests.
    private var mayFileSendWithLaterValues: Bool {
        let runsProtocolFile = protocolInUse.traits.file != nil
        return runsProtocolFile && simulation.phase == .operating
            && simulation.current.workload.rate > 0
    }

    // MARK: Faults

    /// The first of these faults that is active anywhere: a cut, a pause, a crash; nil if none is.
    private var activeObstacle: ValueState.Obstacle? {
        if !simulation.network.blockedLinks.isEmpty { return .cut }
        guard simulation.outages.areAnyStopped else { return nil }
        return simulation.outages.states.contains(.paused) ? .pause : .crash
    }

    /// Returns the kind of fault that keeps values from `group`. The group must have a node that is
    /// not down. So if all its nodes are stopped (paused or down), at least one is paused.
    private func obstacle(before group: NodeSet) -> ValueState.Obstacle? {
        group.allSatisfy(simulation.outages.isStopped) ? .pause : activeObstacle
    }
}
