/// Decides why each incomplete value has not reached all nodes: it is in flight, waits for a timer,
/// is blocked by a fault, has died out, and so on (`ValueState`). Snapshots and reports get their
/// states from here. It is the only place that decides them, and it uses no time-outs.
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

        // 4. A plan has the value, but at present not for the peers that lack it. It may yet choose
        //    one of them before its timer fires.
        if evidence.valuesForSkippedPeers.contains(spread.value) { return .unknown }

        // 5. A fault holds up a message or a plan.
        if case .blocked = apparentState { return apparentState }

        // 6. The value may still be sent in a way that the survey cannot foresee.
        if evidence.hasUnforeseeableSends { return .unknown }

        // 7. No node will send the value as things stand.
        return stateWithoutSender(of: spread, missingAt: others, faultLog)
    }

    // MARK: Values that only a repair spreads

    /// The ways in which a protocol recovers missed values.
    private enum RepairKind {
        /// Periodic exchanges with random peers. This is the usual repair.
        case antiEntropy
        /// The protocol push-sum sends again in each of its rounds.
        case pushSumRounds
        /// The hub protocol repairs through the node that is its leader.
        case hubLeader
    }

    /// The repair of the protocol in use; nil if it has none.
    private var repairKind: RepairKind? {
        guard protocolInUse.hasFullLossRepair else { return nil }
        if isPushSum { return .pushSumRounds }

        // Apart from push-sum, the hub is the only protocol that repairs without anti-entropy.
        return protocolInUse.antiEntropy != nil ? .antiEntropy : .hubLeader
    }

    /// Returns the state of a value that only the protocol's repair can spread: `.unknown` if the
    /// repair may or may not spread it, and nil if the repair plays no part.
    private func stateUnderRepair(holders: NodeSet, others: NodeSet) -> ValueState? {
        guard let repair = repairKind, !holders.isEmpty else { return nil }

        // In a *split brain*, the holders and the others have declared each other dead. Its state
        // is `.splitBrain` if neither a timer nor chance will reunite them, and nil without one.
        let splitBrainState = reach.stateInSplitBrain(of: holders)
        if splitBrainState == .splitBrain, !evidence.hasUnforeseeableSends { return .splitBrain }

        // Can the repair get from a holder to one of the others?
        switch reach.canExchange(from: holders) {
        case .yes:
            if isUnpredictable(repair, holders: holders) { return .unknown }
            // The repair waits for the end of a split brain, or else for its own timer.
            if let splitBrainState { return splitBrainState }
            return .waiting(for: spreadsByExchanges ? .round : .antiEntropy)

        case .no:
            if let obstacle = obstacle(before: others) { return .blocked(by: obstacle) }
            return isUnpredictable(repair, holders: holders) ? .unknown : nil

        case .unknown:
            return .unknown
        }
    }

    /// Returns true if the survey cannot tell what the nodes will send, or whether the `repair`
    /// will ever send again.
    private func isUnpredictable(_ repair: RepairKind, holders: NodeSet) -> Bool {
        if evidence.hasUnforeseeableSends { return true }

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
            if activeObstacle != nil { return true }

            // The others may never send to a restarted node unless it announces itself. Old runs
            // are replayed with *legacy restarts*, which omit that announcement.
            let needsAnnouncements = protocolInUse.announcesRestarts
            let omitsAnnouncements = simulation.initialScenario.hasLegacyRestarts
            return needsAnnouncements && omitsAnnouncements && simulation.workCounts.crashCount > 0
        }
    }

    /// True for push-sum, the protocol whose nodes compute a result (its goal) in periodic rounds.
    private var isPushSum: Bool { protocolInUse.traits.goal != nil }

    /// True if the periodic exchanges are the protocol itself, and not its repair.
    private var spreadsByExchanges: Bool { protocolInUse.rule.sendsNothing || isPushSum }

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
        let lostOrDiedOut = faultLog.stoppedState(
            of: spread.value, acceptedAt: spread.acceptedAt, missingAt: others)

        // It may only seem to have died out, if a protocol file keeps it to send with later values.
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

    /// Returns true if all live nodes of `group` are paused. The group must have a live node.
    private func isHeldUpByPause(_ group: NodeSet) -> Bool {
        group.allSatisfy(simulation.outages.isPausedOrDown)
    }
}
