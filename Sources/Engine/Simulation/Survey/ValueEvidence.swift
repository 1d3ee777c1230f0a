/// The signs that values which some nodes lack are still spreading. A `ValueSurvey` collects them,
/// and draws its conclusions. There are two sources: the messages in flight (`addMessage`), and the
/// nodes' *plans*, which are the values that they will send on a timer (`addPlans`).
///
/// Each value has an entry with its holders, and with its strongest sign as its state. From
/// strongest to weakest: in flight, waiting for a timer, blocked by a fault.
///
/// It is a class because the compiler would copy a struct, with its simulation, for each message.
final class ValueEvidence {
    /// One entry for each incomplete value. Its state stays `unknown` until there is evidence.
    private(set) var entries: [ValueStates.Entry]
    /// True if some node may yet send any value in a way that no message or plan shows. The reason
    /// can be the state of a node, a reply that is still to come, or a timer of a protocol file.
    private(set) var hasUnforeseeableSends: Bool
    /// The values that a plan may or may not deliver, because it skips their receiver for now. It
    /// may stop skipping that peer before its timer fires.
    private(set) var valuesForSkippedPeers = ValueSet()

    private let simulation: Simulation
    private let nodes: [HostedNode]
    private let protocolInUse: BroadcastProtocol
    /// True if the nodes run a protocol file, whose reactions cannot be foreseen.
    private let runsProtocolFile: Bool

    /// Begins without any evidence on the `incomplete` values, which must be in ascending order.
    init(on incomplete: [ValueSpread], in cluster: SimulatedCluster) {
        simulation = cluster.simulation
        nodes = cluster.nodes.all
        protocolInUse = simulation.currentScenario.broadcastProtocol
        runsProtocolFile = protocolInUse.traits.file != nil
        entries = incomplete.map { ValueStates.Entry($0.value, holders: $0.holders) }

        // A paused node that has missed a change may still run the earlier protocol or topology.
        let hasOutdatedNodes = !simulation.outages.nodesAwaitingSettings.isEmpty

        // A dormant node has no plans yet. At its start, it may send the values that it has stored
        // on disk, or whatever a protocol file decides.
        let maySendAtStart = simulation.hasDurableNodes || runsProtocolFile

        hasUnforeseeableSends =
            hasOutdatedNodes || (simulation.outages.hasDormantNodes && maySendAtStart)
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

    func addMessage(_ transfer: Transfer) {
        let message = transfer.message
        let receiver = message.destination
        // A cut cannot drop a message that has passed its link, such as one that waits at a paused
        // node. Only the state of its receiver matters then.
        let obstacle =
            transfer.canBeCut
            ? linkObstacle(from: message.source, to: receiver) : outage(of: receiver)
        let state: ValueState = obstacle.map { .blocked(by: $0) } ?? .inFlight

        addCarriedValues(message.content.payload, to: receiver, as: state)

        // A plain push of a single value names no other values, and asks for no reply.
        if case .one = message.content.payload { return }

        addNamedValues(of: message, as: state)
        noteUnforeseeableReply(to: message.content)
    }

    /// Sets `hasUnforeseeableSends` if the reply to a message may bring any value. A blocked
    /// message counts too: its receiver may be paused, and reply when it resumes.
    private func noteUnforeseeableReply(to content: Message.Content) {
        // If the protocol repairs all losses, the survey already expects any value to be sent.
        if protocolInUse.hasFullLossRepair { return }

        // A request for missed values was sent before the user switched the repair off.
        let isLeftoverRequest = content.kind == .request
        if isLeftoverRequest || isOpaqueMessageOfFile(content) { hasUnforeseeableSends = true }
    }

    /// Returns true for a protocol file's message that neither carries nor names a value, and so
    /// gives no hint of its reply.
    private func isOpaqueMessageOfFile(_ content: Message.Content) -> Bool {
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

    // MARK: Faults

    /// Returns the kind of fault that keeps a message of `source` from `receiver`; nil if there is
    /// none.
    private func linkObstacle(from source: NodeID, to receiver: NodeID) -> ValueState.Obstacle? {
        if source != receiver, simulation.network.isCut(from: source, to: receiver) { return .cut }
        return outage(of: receiver)
    }

    /// Returns the kind of fault that has paused or crashed `receiver`; nil if it is running.
    private func outage(of receiver: NodeID) -> ValueState.Obstacle? {
        switch simulation.outages.states[receiver.index] {
        case .running: nil
        case .paused: .pause
        case .down: .crash
        }
    }

    // MARK: Plans

    /// The nodes to which a plan may lead.
    private enum Destination {
        /// The receivers cannot be listed, and so their links cannot be checked here.
        case unlisted
        case nodes([NodeID])
    }

    /// Adds the evidence of the plans of all nodes that are not down.
    func addPlans() {
        // Plans come from a protocol's strategy, or from batching. Without either, a node sends
        // each value at once, and has nothing left for a timer.
        let hasStrategy = protocolInUse.strategyType != nil
        guard hasStrategy || protocolInUse.batching != .eager else { return }

        for (node, nodeState) in zip(nodes, simulation.outages.states) where nodeState != .down {
            // The timers of a protocol file may send any value.
            if runsProtocolFile && node.maySendLater { hasUnforeseeableSends = true }
            for plan in node.plannedSends where !plan.values.isEmpty {
                addPlan(plan, of: node.id, isPaused: nodeState == .paused)
            }
        }
    }

    /// Adds the evidence of one plan of `node`: each of its values is waiting if the way to some
    /// receiver that lacks it is open, and blocked if faults are in the way.
    private func addPlan(_ plan: PlannedSend, of node: NodeID, isPaused: Bool) {
        let destination = destination(of: plan, at: node)
        let waiting = ValueState.waiting(for: plan.event)

        // A protocol with a mesh (GossipSub) sends over connections, which a cut in either
        // direction closes. The link back from the receiver must then be open too.
        let needsConnections = protocolInUse.traits.sending.hasMesh

        func obstacle(towards receiver: NodeID) -> ValueState.Obstacle? {
            if isPaused { return .pause }
            if let obstacle = linkObstacle(from: node, to: receiver) { return obstacle }
            return needsConnections ? linkObstacle(from: receiver, to: node) : nil
        }

        for index in plan.values.compactMap(entries.index(of:)) {
            // A shortcut: at best, this plan raises the state to `waiting`.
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
                    // The plan may or may not still skip this peer when its timer fires. Without
                    // another sign of progress, the survey reports the value as unknown.
                    _ = valuesForSkippedPeers.insert(entries[index].value)
                } else {
                    // One open way is enough.
                    raise(index, to: waiting)
                    break
                }
            }
        }
    }

    /// Returns the nodes that may get the values of a `plan` of `node`, including the peers that it
    /// skips for now. For example, GossipSub pushes values at once to its mesh, a changing set of
    /// peers, and so its plan skips those.
    private func destination(of plan: PlannedSend, at node: NodeID) -> Destination {
        if let receiver = plan.receiver { return .nodes([receiver]) }

        // A node that is still validating a value chooses the receivers afterwards.
        if plan.event == .validation { return .unlisted }

        // Some protocols ignore the given topology, and choose their own peers.
        guard protocolInUse.routing == .scenarioTopology else { return .unlisted }

        // A large complete graph has too many links to store, so there is no list of neighbours.
        if simulation.currentScenario.topology.isImplicitCompleteGraph(nodeCount: nodes.count) {
            return .unlisted
        }

        // The skipped peers (GossipSub's mesh) may not all be neighbours: with a one-way link from
        // A to B, B can have A in its mesh, although A is not among B's neighbours.
        return .nodes(simulation.links.neighbors(of: node) + plan.skippedPeers)
    }
}
