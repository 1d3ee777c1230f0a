/// Decides why each incomplete value has not reached all nodes: its `ValueState`. It uses no
/// time-outs.
///
/// A survey looks at one moment of a run. It first collects `ValueEvidence` from the messages in
/// flight and from the nodes' plans. It then weighs that evidence against the faults and the
/// protocol's repair.
///
/// The *others* are the nodes that lack a value.
///
/// It is a class so that the compiler does not copy it, with its simulation, for each call.
final class ValueSurvey {
    private let simulation: Simulation
    private let nodes: [HostedNode]
    private let protocolInUse: BroadcastProtocol
    private let evidence: ValueEvidence
    private let reach: ValueReachability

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
        if !cluster.simulation.faults.active.isEmpty, let activeObstacle = survey.activeObstacle {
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
        // With durable nodes, a value that no node holds comes back when its origin restarts.
        if simulation.hasDurableNodes, spread.holders.isEmpty,
            simulation.outages.states[spread.origin.index] == .down
        {
            return .blocked(by: .crash)
        }

        // The value is *lost* if a past fault explains why it stopped. Otherwise it has *died out*.
        let lostOrDiedOut = faultLog.stoppedState(of: spread, missingAt: others)

        // A protocol file may be keeping the value, to send it with later ones.
        if case .diedOut = lostOrDiedOut, mayFileSendWithLaterValues { return .unknown }

        // If no link of the topology leads from the holders to another node, that is the cause.
        return reach.isEnclosedByTopology(spread.holders) ? .unreachable : lostOrDiedOut
    }

    private var mayFileSendWithLaterValues: Bool {
        let runsProtocolFile = protocolInUse.traits.file != nil
        return runsProtocolFile && simulation.phase == .operating
            && simulation.currentScenario.workload.rate > 0
    }

    // MARK: Faults

    /// The first of these faults that is active anywhere: a cut, a pause, a crash; nil if none is.
    private var activeObstacle: ValueState.Obstacle? {
        if !simulation.network.blockedLinks.isEmpty { return .cut }
        guard simulation.outages.areAnyPausedOrDown else { return nil }
        return simulation.outages.states.contains(.paused) ? .pause : .crash
    }

    /// Returns the kind of fault that keeps an incomplete value from the `others`; nil if no fault
    /// is active.
    private func obstacle(before others: NodeSet) -> ValueState.Obstacle? {
        isHeldUpByPause(others) ? .pause : activeObstacle
    }

    /// Returns true if no node of `group` is running. The group must have a live node, which is
    /// then a paused one.
    private func isHeldUpByPause(_ group: NodeSet) -> Bool {
        group.allSatisfy(simulation.outages.isPausedOrDown)
    }

    // MARK: Repair

    /// Returns the state of a value that no message or plan will spread: `.unknown` if it may or
    /// may not spread, and nil if the repair plays no part, so that the remaining rules decide.
    private func stateUnderRepair(holders: NodeSet, others: NodeSet) -> ValueState? {
        guard let repair = RepairKind(of: protocolInUse), !holders.isEmpty else { return nil }

        // If nodes may send values without any sign beforehand, the survey can tell only whether a
        // fault is in the way.
        if evidence.hasUnforeseeableSends {
            let isOutOfReach = reach.canRepair(from: holders, by: repair) == .no
            if isOutOfReach, let fault = obstacle(before: others) { return .blocked(by: fault) }
            return .unknown
        }
        return foreseenState(under: repair, holders: holders, others: others)
    }

    /// Returns the result of `stateUnderRepair` when there are no unforeseeable sends.
    private func foreseenState(under repair: RepairKind, holders: NodeSet, others: NodeSet)
        -> ValueState?
    {
        // In a split brain, the repair needs the reunion of the sides first.
        let reunion = reach.splitBrain(confining: holders)?.reunion
        if reunion == .never { return .splitBrain }

        switch reach.canRepair(from: holders, by: repair) {
        case .yes:
            if isUnpredictable(repair, holders: holders) || reunion == .byChance { return .unknown }
            return .waiting(for: reunion == .byTimer ? .rejoin : nextTurn(of: repair))

        case .no:
            if let fault = obstacle(before: others) { return .blocked(by: fault) }

            // No fault is active. The remaining rules may declare the value stopped, a verdict that
            // is withheld if the repair is unpredictable.
            return isUnpredictable(repair, holders: holders) ? .unknown : nil

        case .unknown:
            return .unknown
        }
    }

    /// Returns the event by which reports name the next turn of the `repair`.
    private func nextTurn(of repair: RepairKind) -> AwaitedEvent {
        // A repair that is the only way to spread values has "rounds". Any other repair, even the
        // hub's, is shown to the user as "anti-entropy".
        let spreadsOnlyByRepair = protocolInUse.rule.sendsNothing || repair == .pushSumRounds
        return spreadsOnlyByRepair ? .round : .antiEntropy
    }

    /// Returns true if the survey cannot tell whether the `repair` will ever send the value.
    private func isUnpredictable(_ repair: RepairKind, holders: NodeSet) -> Bool {
        switch repair {
        case .antiEntropy:
            // Its timer never stops.
            return false

        case .pushSumRounds:
            // A node stops sending when lost messages have drained its weight, the share of the
            // total that it passes on in its messages.
            return !holders.contains { nodes[$0.index].maySendLater }

        case .hubLeader:
            // Any fault may keep the leader out of reach.
            return activeObstacle != nil
        }
    }
}

/// The ways in which a protocol recovers the values that nodes missed.
enum RepairKind {
    /// Periodic exchanges with random peers. This is the usual repair.
    case antiEntropy
    /// The protocol push-sum sends again in each of its rounds.
    case pushSumRounds
    /// The hub protocol repairs through the node that is its leader.
    case hubLeader

    /// Creates the kind of repair that `broadcastProtocol` uses; nil unless it repairs all losses.
    init?(of broadcastProtocol: BroadcastProtocol) {
        guard broadcastProtocol.hasFullLossRepair else { return nil }

        // A full repair is either anti-entropy or built into the protocol. Two protocols have one
        // built in: push-sum, whose `goal` is to compute an average, and the hub.
        let isPushSum = broadcastProtocol.traits.goal != nil
        if isPushSum {
            self = .pushSumRounds
        } else if broadcastProtocol.antiEntropy != nil {
            self = .antiEntropy
        } else {
            self = .hubLeader
        }
    }
}
