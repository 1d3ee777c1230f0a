/// The signs that incomplete values are still spreading, from which a `ValueSurvey` draws its
/// conclusions. There are two sources: the messages in flight, and the nodes' *plans*, which are
/// the values that they will send on a timer (`PlannedSend`).
///
/// Each value keeps its strongest sign as its state. From strongest to weakest, the signs are: in
/// flight, waiting for a timer, and blocked by a fault.
///
/// The *holders* of a value are the nodes that have it. A *cut* is a fault that blocks links. A
/// *protocol file* is a protocol in Python, whose reactions cannot be foreseen.
///
/// It is a class because the compiler would copy a struct, with its simulation, for each message.
final class ValueEvidence {
    /// One entry for each incomplete value. Its state stays `unknown` until there is evidence.
    private(set) var entries: [ValueStates.Entry]
    /// True if some node may yet send any value in a way that no message or plan shows.
    private(set) var hasUnforeseeableSends: Bool
    /// The values that a plan may or may not deliver, because it skips their receiver for now.
    ///
    /// GossipSub, for example, offers values on a timer only to peers outside its *mesh*, a
    /// changing set of preferred peers. A skipped peer may leave the mesh before the timer fires.
    private(set) var valuesForSkippedPeers = ValueSet()

    private let simulation: Simulation
    private let nodes: [HostedNode]
    private let protocolInUse: BroadcastProtocol
    private let runsProtocolFile: Bool

    /// Begins without any evidence on the `incomplete` values, which must be in ascending order.
    init(on incomplete: [ValueSpread], in cluster: SimulatedCluster) {
        simulation = cluster.simulation
        nodes = cluster.nodes.all
        protocolInUse = simulation.currentScenario.broadcastProtocol
        runsProtocolFile = protocolInUse.traits.file != nil
        entries = incomplete.map { ValueStates.Entry($0.value, holders: $0.holders) }

        // A paused node that has missed a change may still run the earlier protocol or topology.
        let hasOutdatedNodes = !simulation.nodesAwaitingSettings.isEmpty
        // A restarted node is dormant until its code starts, so it has no plans yet. It may send at
        // its start if it is durable (it has stored its clients' values), or runs a protocol file.
        let areNodesDurable = !simulation.durableStores.isEmpty
        let maySendAtStart = areNodesDurable || runsProtocolFile
        let hasDormantNodes = !simulation.dormantNodes.isEmpty
        hasUnforeseeableSends = hasOutdatedNodes || (maySendAtStart && hasDormantNodes)
    }

    /// Gives the entry at `index` a state, unless its present state promises at least as much
    /// progress.
    private func raise(_ index: Int, to state: ValueState) {
        // A wait for the repair of losses ranks below other waits, such as for the next batch.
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

    // MARK: Messages

    /// Adds the evidence of a message in flight: for the values that it carries, for the values
    /// that it names, and for those that a reply may bring.
    func addMessage(_ transfer: Transfer) {
        let source = transfer.message.source
        let receiver = transfer.message.destination
        let content = transfer.message.content
        // A cut can no longer drop a message that has passed the link, such as a message that waits
        // at a paused node. Only the state of its receiver matters then.
        let obstacle =
            transfer.canBeCut ? linkObstacle(from: source, to: receiver) : outage(of: receiver)
        let state: ValueState = obstacle.map { .blocked(by: $0) } ?? .inFlight

        addCarriedValues(content.payload, to: receiver, as: state)

        // The payload `.one` is a plain push of a single value, so there is nothing more to add.
        if case .one = content.payload { return }

        addNamedValues(of: transfer.message, as: state)

        // A reply that is yet to be sent is unforeseeable, unless the protocol repairs losses: the
        // survey then allows for it. A request can outlast a repair that the user switches off.
        if mayBeAnsweredWithAnyValue(content) && !protocolInUse.hasFullLossRepair {
            hasUnforeseeableSends = true
        }
    }

    /// Returns true for a request of anti-entropy (the periodic repair of losses), and for a
    /// protocol file's message that mentions no value. Even a blocked one may be answered, for
    /// example when its paused receiver resumes.
    private func mayBeAnsweredWithAnyValue(_ content: Message.Content) -> Bool {
        if content.kind == .request { return true }
        let namedValues = content.controlMessage?.namedValues ?? []
        return runsProtocolFile && namedValues.isEmpty && content.valueCount == 0
    }

    /// Passes the `state` of a message on to the values that it offers or requests by name. A value
    /// counts if just one of the two nodes has it, or if a protocol file may react to it.
    private func addNamedValues(of message: Message, as state: ValueState) {
        let namedValues = message.content.controlMessage?.namedValues ?? []
        for index in namedValues.compactMap(entries.index(of:)) {
            let holders = entries[index].holders
            let hasOneHolder =
                holders.contains(message.source) != holders.contains(message.destination)
            if runsProtocolFile || hasOneHolder { raise(index, to: state) }
        }
    }

    /// Passes the `state` of a message, in flight or blocked, on to the values that it carries.
    private func addCarriedValues(
        _ payload: Message.Payload, to receiver: NodeID, as state: ValueState
    ) {
        let isInFlight = state == .inFlight

        // A value counts if the receiver lacks it. A protocol file may also react to a value that
        // it already has.
        func addEntry(at index: Int) {
            guard runsProtocolFile || !entries[index].holders.contains(receiver) else { return }
            raise(index, to: state)
            if isInFlight { entries[index].receiversOfMessagesInFlight.insert(receiver) }
        }

        switch payload {
        case .one(let value):
            if let index = entries.index(of: value) { addEntry(at: index) }
        case .batch(let values), .difference(let values, _):
            for value in values {
                if let index = entries.index(of: value) { addEntry(at: index) }
            }
        case .all(let values):
            for index in entries.indices where values.contains(entries[index].value) {
                addEntry(at: index)
            }
        case .digest: break
        }
    }

    // MARK: Plans

    /// The nodes to which a plan may lead.
    private enum Destination {
        /// The receivers cannot be listed, and so their links cannot be checked here. The survey
        /// checks later whether faults cut the holders off from all other nodes.
        case unlisted
        case nodes([NodeID])
    }

    /// Adds the evidence of the plans of all nodes that are not down.
    func addPlans() {
        // Plans come from a protocol's own node code (its strategy), or from batching. Without
        // either, a node sends each value at once, and has nothing left for a timer.
        let hasStrategy = protocolInUse.strategyType != nil
        guard hasStrategy || protocolInUse.batching != .eager else { return }

        for (node, nodeState) in zip(nodes, simulation.outages.states) where nodeState != .down {
            if runsProtocolFile && node.maySendLater { hasUnforeseeableSends = true }
            for plan in node.plannedSends where !plan.values.isEmpty {
                addPlan(plan, of: node.id, isPaused: nodeState == .paused)
            }
        }
    }

    /// Adds the evidence of one plan of `node`. For each value, every receiver that lacks it leads
    /// to one of three results:
    ///
    /// - A fault is in the way: the value is blocked.
    /// - The plan skips that receiver for now: the value joins `valuesForSkippedPeers`.
    /// - Otherwise the plan will bring it there: the value is waiting.
    ///
    /// Waiting is a stronger sign than blocked, so one open way outweighs any blocked ones.
    private func addPlan(_ plan: PlannedSend, of node: NodeID, isPaused: Bool) {
        let destination = destination(of: plan, at: node)
        let waiting = ValueState.waiting(for: plan.event)

        // A mesh runs over connections, which a cut in either direction closes. The link back from
        // the receiver must then be open too.
        let needsConnections = protocolInUse.traits.sending.hasMesh

        func obstacle(towards receiver: NodeID) -> ValueState.Obstacle? {
            if isPaused { return .pause }
            if let obstacle = linkObstacle(from: node, to: receiver) { return obstacle }
            return needsConnections ? linkObstacle(from: receiver, to: node) : nil
        }

        for index in plan.values.compactMap(entries.index(of:)) {
            // This plan cannot improve on a value that is in flight, or already waits for the same
            // event.
            let knownState = entries[index].state
            if knownState == .inFlight || knownState == waiting { continue }

            // Without a list of receivers, the only visible obstacle is a pause of the sender.
            guard case .nodes(let receivers) = destination else {
                raise(index, to: isPaused ? .blocked(by: .pause) : waiting)
                continue
            }
            for receiver in receivers where !entries[index].holders.contains(receiver) {
                if let obstacle = obstacle(towards: receiver) {
                    raise(index, to: .blocked(by: obstacle))
                } else if plan.skippedPeers.contains(receiver) {
                    _ = valuesForSkippedPeers.insert(entries[index].value)
                } else {
                    // No other receiver can give a stronger sign.
                    raise(index, to: waiting)
                    break
                }
            }
        }
    }

    /// Returns the nodes that may get the values of a `plan` of `node`. They include the peers that
    /// the plan skips for now, since it may no longer skip them when its timer fires.
    private func destination(of plan: PlannedSend, at node: NodeID) -> Destination {
        if let receiver = plan.receiver { return .nodes([receiver]) }

        // A node that is still validating (checking) a value chooses the receivers afterwards.
        if plan.event == .validation { return .unlisted }

        // Some protocols ignore the given topology, and choose their own peers.
        guard protocolInUse.routing == .scenarioTopology else { return .unlisted }

        // A large complete graph has too many links to store, so there is no list of neighbours.
        if simulation.currentScenario.overlay.isImplicitCompleteGraph(nodeCount: nodes.count) {
            return .unlisted
        }

        // A skipped peer need not be a neighbour: a mesh also sends back over a one-way link.
        return .nodes(simulation.links.neighbors(of: node) + plan.skippedPeers)
    }

    // MARK: Faults

    /// Returns the kind of fault that keeps a message of `source` from `receiver`; nil if there is
    /// none.
    private func linkObstacle(from source: NodeID, to receiver: NodeID) -> ValueState.Obstacle? {
        if source != receiver, simulation.network.isCut(from: source, to: receiver) { return .cut }
        return outage(of: receiver)
    }

    /// Returns the kind of fault that has stopped `receiver`; nil if it is running.
    private func outage(of receiver: NodeID) -> ValueState.Obstacle? {
        switch simulation.outages.states[receiver.index] {
        case .running: nil
        case .paused: .pause
        case .down: .crash
        }
    }
}
