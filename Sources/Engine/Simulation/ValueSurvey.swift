/// Decides why each incomplete value has not reached all nodes: it is in flight, waits for a timer,
/// is blocked by a fault, has died out, and so on (`ValueState`). Snapshots and reports get their
/// states from here. It is the only place that decides them, and it uses no time-outs.
///
/// A survey looks at one moment of a run, in three steps:
///
/// 1. The messages in flight give evidence that a value is moving, or is blocked.
/// 2. So do the nodes' plans: the values that they will send on a timer (`PlannedSend`).
/// 3. `conclusion` weighs the strongest evidence against the faults and the protocol's repair.
///
/// The *holders* of a value are the nodes that have it. A *cut* is a fault that blocks links. A
/// *repair* is a protocol's way to recover missed values, usually by anti-entropy: periodic
/// exchanges with random peers. A *protocol file* is a protocol in Python, whose reactions the
/// survey cannot foresee.
///
/// It is a class because the compiler would copy a struct, with its simulation, for each message.
final class ValueSurvey {
    private let simulation: Simulation
    private let nodes: [HostedNode]
    private let protocolInUse: BroadcastProtocol
    private let runsProtocolFile: Bool
    /// One entry for each incomplete value. Its state stays `unknown` until there is evidence.
    private var entries: [ValueStates.Entry]
    /// True if some node may yet send any value in a way that no message or plan shows.
    private var hasUnforeseeableSends: Bool
    /// The values that a plan brings to a node only if the sender chooses other peers before its
    /// timer fires; see `PlannedSend.skippedPeers`.
    private var valuesForSkippedPeers = ValueSet()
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
        for transfer in transfers { survey.add(transfer) }

        // A sample may have left out the very message that carries a value, so it allows no
        // conclusion.
        let hasSeenAllMessages = omittedCount == 0
        let areAllInFlight = survey.entries.allSatisfy { $0.state == .inFlight }
        if hasSeenAllMessages, !areAllInFlight {
            survey.addPlans()
            for (index, spread) in incomplete.enumerated() {
                let evidence = survey.entries[index].state
                survey.entries[index].state = survey.conclusion(on: spread, evidence, faults)
            }
        }

        var states = ValueStates(survey.entries, acceptedCount: acceptedCount)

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
        reach = ValueReach(in: cluster)
        protocolInUse = simulation.current.broadcastProtocol
        runsProtocolFile = protocolInUse.traits.file != nil
        entries = incomplete.map { ValueStates.Entry($0.value, holders: $0.holders) }

        // A paused node that has missed a change may still run the earlier protocol or topology.
        let hasOutdatedNodes = !simulation.outdatedNodes.isEmpty
        // A restarted node is dormant until its code starts, so it has no plans yet. It may send at
        // its start if it is durable (it has stored its clients' values), or runs a protocol file.
        let areNodesDurable = !simulation.stores.isEmpty
        let maySendAtStart = areNodesDurable || runsProtocolFile
        let hasDormantNodes = !simulation.dormantNodes.isEmpty
        hasUnforeseeableSends = hasOutdatedNodes || (maySendAtStart && hasDormantNodes)
    }

    // MARK: Evidence

    /// Gives the entry at `index` a state, unless its present state promises at least as much
    /// progress.
    private func raise(_ index: Int, to state: ValueState) {
        // A wait for a repair ranks below other waits, such as the wait for the next batch.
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

    /// Adds the evidence of a message in flight: for the values that it carries, for the values
    /// that it names, and for those that a reply may bring.
    private func add(_ transfer: Transfer) {
        let source = transfer.message.source
        let receiver = transfer.message.destination
        let content = transfer.message.content
        // A cut can no longer drop a message that has passed the link, such as a message that waits
        // at a paused node. Only the state of its receiver matters then.
        let obstacle =
            transfer.canBeCut ? obstacle(from: source, to: receiver) : obstacle(at: receiver)
        let state: ValueState = obstacle.map { .blocked(by: $0) } ?? .inFlight

        // 1. A value that the message carries counts if the receiver lacks it. A protocol file may
        // also react to a value that it already has. `index` is nil for a complete value.
        func add(carried index: Int?) {
            guard let index else { return }
            guard runsProtocolFile || !entries[index].holders.contains(receiver) else { return }
            raise(index, to: state)
            if obstacle == nil { entries[index].receivers.insert(receiver) }
        }
        switch content.payload {
        case .one(let value):
            add(carried: entries.index(of: value))
            // Steps 2 and 3 are for the other kinds of payload.
            return
        case .batch(let values), .difference(let values, _):
            for value in values { add(carried: entries.index(of: value)) }
        case .all(let values):
            for index in entries.indices where values.contains(entries[index].value) {
                add(carried: index)
            }
        case .digest: break
        }

        // 2. A message may name a value without carrying it, to offer or to request it. That counts
        // if just one of the two nodes has the value.
        let named = content.controlMessage?.named ?? []
        for index in named.compactMap(entries.index(of:)) {
            let holders = entries[index].holders
            if runsProtocolFile || holders.contains(source) != holders.contains(receiver) {
                raise(index, to: state)
            }
        }

        // 3. The reply to a request of anti-entropy may bring any value. So may the reply to a
        // protocol file's message that mentions no value. If the protocol has a repair, then
        // `stateUnderRepair` judges the values instead. A request can be in flight without a
        // repair, because the user may have switched anti-entropy off since it was sent.
        let isFileMessageWithoutValues =
            runsProtocolFile && named.isEmpty && content.valueCount == 0
        let mayBringAnyValue = content.kind == .request || isFileMessageWithoutValues
        if mayBringAnyValue && !protocolInUse.repairsLosses { hasUnforeseeableSends = true }
    }

    /// Adds the evidence of the plans of all nodes that are not down.
    private func addPlans() {
        // A node plans nothing if its protocol keeps no state, and sends each value at once.
        let keepsOwnState = protocolInUse.strategyType != nil
        guard keepsOwnState || protocolInUse.batching != .eager else { return }

        for (node, nodeState) in zip(nodes, simulation.outages.states) where nodeState != .down {
            if runsProtocolFile && node.maySendLater { hasUnforeseeableSends = true }
            for plan in node.plannedSends where !plan.values.isEmpty {
                add(plan, of: node.id, isPaused: nodeState == .paused)
            }
        }
    }

    /// Adds the evidence of one plan of `node`. A value waits if the plan can bring it to some node
    /// that lacks it, and is blocked if a fault is in the way.
    private func add(_ plan: PlannedSend, of node: NodeID, isPaused: Bool) {
        let receivers = receivers(of: plan, at: node)
        let waiting = ValueState.waiting(for: plan.event)
        let needsConnections = protocolInUse.traits.sending.hasMesh

        func obstacle(towards receiver: NodeID) -> ValueState.Obstacle? {
            if isPaused { return .pause }
            if let obstacle = self.obstacle(from: node, to: receiver) { return obstacle }
            // GossipSub's mesh of peers runs over connections, which a cut in either direction
            // closes.
            return needsConnections ? self.obstacle(from: receiver, to: node) : nil
        }

        for index in plan.values.compactMap(entries.index(of:)) {
            // Skip a value whose evidence is already as strong as this plan could make it.
            if entries[index].state == .inFlight || entries[index].state == waiting { continue }

            // If the plan may lead to any node, only a pause of its own node counts as an obstacle.
            guard let receivers else {
                raise(index, to: isPaused ? .blocked(by: .pause) : waiting)
                continue
            }
            for receiver in receivers where !entries[index].holders.contains(receiver) {
                if let obstacle = obstacle(towards: receiver) {
                    raise(index, to: .blocked(by: obstacle))
                } else if plan.skippedPeers.contains(receiver) {
                    _ = valuesForSkippedPeers.insert(entries[index].value)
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

        // A node that is still validating (checking) a value chooses the receivers afterwards.
        if plan.event == .validation { return nil }

        let followsTopology = protocolInUse.routing == .given
        guard followsTopology,
            !simulation.current.overlay.isImplicitCompleteGraph(nodeCount: nodes.count)
        else { return nil }
        return simulation.links.neighbors(of: node) + plan.skippedPeers
    }

    // MARK: Conclusions

    /// Returns the state of a value, given the `evidence` of messages and plans.
    ///
    /// The first rule that applies decides. The rules go from the surest sign of progress to the
    /// weakest, so that a value counts as stopped only when nothing else can move it.
    private func conclusion(
        on spread: ValueSpread, _ evidence: ValueState, _ faults: FaultLog
    ) -> ValueState {
        // 1. A message is on its way.
        if evidence == .inFlight { return evidence }

        // 2. A node plans to send the value. That is futile if a fault keeps the messages of all
        // holders from the `others`, the nodes that lack the value.
        let others = spread.holders.complement(nodeCount: nodes.count)
        if evidence.isUnderWay {
            let isEnclosed = reach.canPush(from: spread.holders) == false
            if isEnclosed, let obstacle = obstacle(before: others) { return .blocked(by: obstacle) }
            return evidence
        }

        // 3. The protocol's repair may spread the value without any plan.
        if let state = stateUnderRepair(holders: spread.holders, others: others) { return state }

        // 4. A node would send the value, but only if it changes its peers in time.
        if valuesForSkippedPeers.contains(spread.value) { return .unknown }

        // 5. A fault holds up a message or a plan.
        if case .blocked = evidence { return evidence }

        // 6. The value may still be sent in a way that the survey cannot foresee.
        if hasUnforeseeableSends { return .unknown }

        // 7. No node will send the value as things stand.
        return stateWithoutSender(of: spread, missingAt: others, faults)
    }

    /// Returns the state of a value that no message, plan or repair will spread, by the first rule
    /// that applies:
    ///
    /// 1. No node holds it, but its origin (the node that got it from a client) has stored it on
    ///    disk and is down: blocked, since a restart brings it back.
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
        runsProtocolFile && simulation.phase == .operating && simulation.current.workload.rate > 0
    }

    /// Returns the state of a value that only the protocol's repair, such as anti-entropy, can
    /// spread; nil if the repair never will.
    private func stateUnderRepair(holders: NodeSet, others: NodeSet) -> ValueState? {
        guard protocolInUse.repairsLosses, !holders.isEmpty else { return nil }

        // 1. The holders and the other nodes have declared each other dead, for good.
        let splitBrainState = reach.stateInSplitBrain(of: holders)
        if splitBrainState == .splitBrain, !hasUnforeseeableSends { return .splitBrain }

        // 2. A fault keeps the repair from every node that lacks the value. If `reach` cannot tell
        // where the repair gets to, the state is unknown.
        guard let isReachable = reach.canExchange(from: holders) else { return .unknown }
        if !isReachable, let obstacle = obstacle(before: others) { return .blocked(by: obstacle) }

        // 3. The survey cannot tell what the nodes will send.
        if hasUnforeseeableSends || mayRepairHaveStopped(holders: holders) { return .unknown }

        // 4. No fault is in the way, and yet the repair reaches no further node.
        if !isReachable { return nil }

        // 5. The repair will spread the value, but a split brain has to end first.
        if let splitBrainState { return splitBrainState }

        // 6. The value waits for an exchange.
        return .waiting(for: spreadsByExchanges ? .round : .antiEntropy)
    }

    /// Returns true if the repair may never send again. There are three kinds of repair: that of
    /// push-sum, anti-entropy, and that of the hub protocol.
    private func mayRepairHaveStopped(holders: NodeSet) -> Bool {
        // A node of push-sum stops sending when lost messages have drained its weight.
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

    // MARK: Faults

    /// Returns the kind of fault that keeps a message of `source` from `receiver`; nil if there is
    /// none.
    private func obstacle(from source: NodeID, to receiver: NodeID) -> ValueState.Obstacle? {
        if source != receiver, simulation.network.isCut(from: source, to: receiver) { return .cut }
        return obstacle(at: receiver)
    }

    /// Returns the kind of fault that has stopped `receiver`; nil if it is running.
    private func obstacle(at receiver: NodeID) -> ValueState.Obstacle? {
        switch simulation.outages.states[receiver.index] {
        case .running: nil
        case .paused: .pause
        case .down: .crash
        }
    }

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
