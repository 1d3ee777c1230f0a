/// Decides the state of values from the messages in flight, the nodes' plans and the faults. It is
/// the only place that does, and it uses no time-outs.
///
/// It is a class because the compiler would copy a struct, with its simulation, for each message.
final class ValueSurvey {
    private let simulation: Simulation
    private let nodes: [HostedNode]
    private let spreading: BroadcastProtocol
    /// The entries stay `unknown` until there is evidence.
    private var entries: [ValueStates.Entry]
    /// True if something that cannot be looked into may still send any value.
    private var isOpaque: Bool
    /// The values that a node will send only if it changes its peers in time.
    private var uncertain = ValueSet()
    private let reach: ValueReach

    /// Returns the states of the `incomplete` values, which are ascending. `inFlight` may be a
    /// sample.
    static func states(
        of incomplete: [ValueSpread], among acceptedCount: Int, in cluster: SimulatedCluster,
        faults: FaultLog, inFlight: (messages: [Transfer], omittedCount: Int)? = nil
    ) -> ValueStates {
        guard !incomplete.isEmpty else { return ValueStates(acceptedCount: acceptedCount) }
        let survey = ValueSurvey(incomplete, in: cluster)
        let (transfers, omittedCount) = inFlight ?? cluster.simulation.messagesInFlight()
        for transfer in transfers { survey.add(transfer) }
        if omittedCount == 0, survey.entries.contains(where: { $0.state != .inFlight }) {
            survey.addPlans()
            for (index, spread) in incomplete.enumerated() {
                survey.entries[index].state = survey.conclusion(
                    on: spread, survey.entries[index].state, faults)
            }
        }
        var states = ValueStates(survey.entries, acceptedCount: acceptedCount)
        if !cluster.simulation.faults.isEmpty, survey.activeObstacle != nil {
            states.parts = survey.reach.closedParts
            states.obstacles = states.parts.compactMap(survey.obstacle(before:))
        }
        return states
    }

    private init(_ incomplete: [ValueSpread], in cluster: SimulatedCluster) {
        simulation = cluster.simulation
        nodes = cluster.nodes.all
        reach = ValueReach(in: cluster)
        spreading = simulation.current.broadcastProtocol
        entries = incomplete.map { ValueStates.Entry($0.value, holders: $0.holders) }
        // A paused node may still run an earlier protocol, and a restarted node has yet to start.
        let startsWithWork = !simulation.stores.isEmpty || spreading.traits.file != nil
        isOpaque =
            !simulation.outdatedNodes.isEmpty
            || (startsWithWork && !simulation.dormantNodes.isEmpty)
    }

    // MARK: Evidence

    /// Gives a value a state, unless it has one that promises more.
    private func raise(_ index: Int, to state: ValueState) {
        func rank(_ state: ValueState) -> Int {
            switch state {
            case .inFlight: 4
            case .waiting(let event): event.isRepair ? 2 : 3
            case .blocked: 1
            case .complete, .diedOut, .unreachable, .lost, .splitBrain, .unknown: 0
            }
        }
        if rank(state) > rank(entries[index].state) { entries[index].state = state }
    }

    private func add(_ transfer: Transfer) {
        let (source, receiver) = (transfer.message.source, transfer.message.destination)
        let content = transfer.message.content
        let obstacle = obstacle(from: transfer.canBeCut ? source : receiver, to: receiver)
        let state: ValueState = obstacle.map { .blocked(by: $0) } ?? .inFlight
        // A protocol file may react to any message, also to a redundant one.
        let isFile = spreading.traits.file != nil
        func add(carried index: Int?) {
            guard let index, isFile || !entries[index].holders.contains(receiver) else { return }
            raise(index, to: state)
            if obstacle == nil { entries[index].receivers.insert(receiver) }
        }
        switch content.payload {
        case .one(let value): return add(carried: entries.index(of: value))
        case .batch(let values), .difference(let values, _):
            for value in values { add(carried: entries.index(of: value)) }
        case .all(let values):
            for index in entries.indices where values.contains(entries[index].value) {
                add(carried: index)
            }
        case .digest: break
        }
        let named = content.controlMessage?.named ?? []
        for index in named.compactMap(entries.index(of:)) {
            let holders = entries[index].holders
            if isFile || holders.contains(source) != holders.contains(receiver) {
                raise(index, to: state)
            }
        }
        // The reply may bring any value, even if anti-entropy has been switched off since.
        let isOpen =
            content.kind == .request || (isFile && named.isEmpty && content.valueCount == 0)
        if isOpen && !spreading.repairsLosses { isOpaque = true }
    }

    private func addPlans() {
        guard spreading.strategyType != nil || spreading.batching != .eager else { return }
        let isFile = spreading.traits.file != nil
        for (node, nodeState) in zip(nodes, simulation.outages.states) where nodeState != .down {
            if isFile && node.maySendLater { isOpaque = true }
            for plan in node.plannedSends where !plan.values.isEmpty {
                add(plan, of: node.id, isPaused: nodeState == .paused)
            }
        }
    }

    private func add(_ plan: PlannedSend, of node: NodeID, isPaused: Bool) {
        let receivers = receivers(of: plan, at: node)
        let waiting = ValueState.waiting(for: plan.event)
        let needsConnections = spreading.traits.sending.hasMesh

        for index in plan.values.compactMap(entries.index(of:))
        where entries[index].state != .inFlight && entries[index].state != waiting {
            guard let receivers else {
                raise(index, to: isPaused ? .blocked(by: .pause) : waiting)
                continue
            }
            for receiver in receivers where !entries[index].holders.contains(receiver) {
                // A mesh needs connections, which a cut in either direction closes.
                let wayBack = needsConnections ? obstacle(from: receiver, to: node) : nil
                if let obstacle = isPaused ? .pause : obstacle(from: node, to: receiver) ?? wayBack
                {
                    raise(index, to: .blocked(by: obstacle))
                } else if plan.skippedPeers.contains(receiver) {
                    _ = uncertain.insert(entries[index].value)
                } else {
                    raise(index, to: waiting)
                    break
                }
            }
        }
    }

    /// Returns the nodes to which a plan may lead; nil for any node.
    private func receivers(of plan: PlannedSend, at node: NodeID) -> [NodeID]? {
        if let receiver = plan.receiver { return [receiver] }
        // A value under validation is forwarded and gossiped later, to peers that are not known
        // yet.
        guard spreading.routing == .given, plan.event != .validation,
            !simulation.current.overlay.isImplicit(nodeCount: nodes.count)
        else { return nil }
        return simulation.links.neighbors(of: node) + plan.skippedPeers
    }

    // MARK: Conclusions

    /// Returns the state of a value, given the `evidence` of messages and plans, which is
    /// `inFlight`, `waiting`, `blocked` or, if nothing was found, `unknown`.
    ///
    /// The first rule that applies decides:
    ///
    /// 1. A message is in flight: the value is in flight.
    /// 2. A node plans to send it: it is waiting, unless a fault keeps the holders from the others.
    /// 3. The protocol repairs losses, and `stateUnderRepair` has an answer: that state.
    /// 4. A node will send it only if its peers change in time: unknown.
    /// 5. A fault blocks a message or a plan: blocked.
    /// 6. Something that the survey cannot look into may still send it: unknown.
    /// 7. Nothing above will send it: see `stateWithoutSender`.
    ///
    /// The order matters, because several rules can apply at once. For example, a repair (3) may
    /// get around the cut that blocks a message (5), and then the value is not blocked.
    private func conclusion(
        on spread: ValueSpread, _ evidence: ValueState, _ faults: FaultLog
    ) -> ValueState {
        // Rules 1 and 2: the value is under way.
        if evidence == .inFlight { return .inFlight }
        let others = spread.holders.complement(nodeCount: nodes.count)
        if case .waiting = evidence {
            // `canPush` is nil if it cannot tell, and then the plan is trusted.
            let areHoldersCutOff = reach.canPush(from: spread.holders) == false
            guard areHoldersCutOff, let obstacle = obstacle(before: others) else { return evidence }
            return .blocked(by: obstacle)
        }

        // Rules 3 and 4: it may spread in another way.
        if let state = stateUnderRepair(holders: spread.holders, others: others) { return state }
        if uncertain.contains(spread.value) { return .unknown }

        // Rules 5 to 7: no way forward is known.
        if case .blocked = evidence { return evidence }
        if isOpaque { return .unknown }
        return stateWithoutSender(of: spread, missingAt: others, faults)
    }

    /// Returns the state of a value that no message, plan or repair will spread, by the first rule
    /// that applies:
    ///
    /// 1. Only the store of its crashed origin has it: blocked, since a restart brings it back.
    /// 2. A protocol file may be keeping it to send it with later values: unknown.
    /// 3. No link of the topology leads from its holders to another node: unreachable.
    /// 4. Otherwise it was lost or has died out, as the `faults` tell.
    private func stateWithoutSender(
        of spread: ValueSpread, missingAt others: NodeSet, _ faults: FaultLog
    ) -> ValueState {
        let areNodesDurable = !simulation.stores.isEmpty
        if areNodesDurable, spread.holders.isEmpty,
            simulation.outages.states[spread.origin.index] == .down
        {
            return .blocked(by: .crash)
        }

        let lostOrDiedOut = faults.stoppedState(
            of: spread.value, acceptedAt: spread.acceptedAt, missingAt: others)
        if case .diedOut = lostOrDiedOut, mayFileSendWithLaterValues { return .unknown }

        return reach.isEnclosedByTopology(spread.holders) ? .unreachable : lostOrDiedOut
    }

    /// True if the nodes run a protocol file, and the clients are still sending requests.
    private var mayFileSendWithLaterValues: Bool {
        spreading.traits.file != nil && simulation.phase == .operating
            && simulation.current.workload.rate > 0
    }

    /// Returns the state of a value that only anti-entropy can spread; nil if that never will.
    private func stateUnderRepair(holders: NodeSet, others: NodeSet) -> ValueState? {
        guard spreading.repairsLosses, !holders.isEmpty else { return nil }
        let splitState = reach.stateInSplitBrain(of: holders)
        if splitState == .splitBrain, !isOpaque { return splitState }

        guard let isReachable = reach.canExchange(from: holders) else { return .unknown }
        if !isReachable, let obstacle = obstacle(before: others) { return .blocked(by: obstacle) }
        if isOpaque || mayHaveFallenSilent(holders) { return .unknown }

        guard isReachable else { return nil }
        return splitState ?? .waiting(for: spreadsByExchanges ? .round : .antiEntropy)
    }

    /// Returns true if the protocol's own repair may never send again.
    private func mayHaveFallenSilent(_ holders: NodeSet) -> Bool {
        if spreading.traits.goal != nil {
            return !holders.contains { nodes[$0.index].maySendLater }
        }
        guard spreading.antiEntropy == nil else { return false }
        // The repair needs a leader, which any fault may keep out of reach.
        if activeObstacle != nil { return true }
        return spreading.announcesRestarts && simulation.scenario.hasLegacyRestarts
            && simulation.effort.crashCount > 0
    }

    /// True if the periodic exchanges are the protocol itself, and not its repair.
    private var spreadsByExchanges: Bool {
        spreading.rule.sendsNothing || spreading.traits.goal != nil
    }

    // MARK: Faults

    private func obstacle(from source: NodeID, to receiver: NodeID) -> ValueState.Obstacle? {
        if source != receiver, simulation.network.isCut(from: source, to: receiver) { return .cut }
        return switch simulation.outages.states[receiver.index] {
        case .running: nil
        case .paused: .pause
        case .down: .crash
        }
    }

    /// The kind of fault that separates nodes; nil if none is active.
    private var activeObstacle: ValueState.Obstacle? {
        guard simulation.network.blockedLinks.isEmpty else { return .cut }
        guard simulation.outages.areAnyStopped else { return nil }
        return simulation.outages.states.contains(.paused) ? .pause : .crash
    }

    /// Returns the kind of fault that keeps values from `group`, which has a live node.
    private func obstacle(before group: NodeSet) -> ValueState.Obstacle? {
        group.allSatisfy(simulation.outages.isStopped) ? .pause : activeObstacle
    }
}

extension SimulatedCluster {
    /// Returns the states of all values. A run that does not measure itself needs `measurements`.
    func valueStates(
        inFlight: (messages: [Transfer], omittedCount: Int)?, _ measurements: Measurements? = nil
    ) -> ValueStates {
        let measurements = measurements ?? simulation.measurements
        let ledger = measurements.ledger
        var incomplete = ledger.incompleteSpreads(simulation.isObserved ? nil : simulation.holdings)
        if simulation.hasDormantNodes {
            incomplete = incomplete.map(simulation.includingStoredCopy)
                .filter { $0.holderCount < ledger.liveCount }
        }
        return ValueSurvey.states(
            of: incomplete, among: ledger.acceptedCount, in: self, faults: measurements.faults,
            inFlight: inFlight)
    }
}
