/// The signs that values which some nodes lack are still spreading. A `ValueSurvey` collects them,
/// and draws its conclusions. There are two sources: the messages in flight (`addMessage`), and the
/// nodes' *plans*, which are the values that they will send on a timer (`addPlans`).
///
/// Each value has an entry with its *holders*, the nodes that have it, and with its strongest sign
/// as its state. From strongest to weakest: in flight, waiting for a timer, blocked by a fault.
///
/// It is a class because the compiler would copy a struct, with its simulation, for each message.
final class ValueEvidence {
    /// One entry for each incomplete value. Its state stays `unknown` until there is evidence.
    private(set) var entries: [ValueStates.Entry]
    /// True if some node may yet send any value in a way that no message or plan shows. The reason
    /// can be the state of a node, a reply that is still to come, or a timer of a protocol file.
    var hasUnforeseeableSends: Bool
    /// The values that a plan may or may not deliver, because it skips their receiver for now. It
    /// may stop skipping that peer before its timer fires.
    var valuesForSkippedPeers = ValueSet()

    let simulation: Simulation
    let nodes: [HostedNode]
    let protocolInUse: BroadcastProtocol
    /// True if the protocol is a *protocol file*: Python code, whose reactions cannot be foreseen.
    let runsProtocolFile: Bool

    /// Begins without any evidence on the `incomplete` values, which must be in ascending order.
    init(on incomplete: [ValueSpread], in cluster: SimulatedCluster) {
        simulation = cluster.simulation
        nodes = cluster.nodes.all
        protocolInUse = simulation.currentScenario.broadcastProtocol
        runsProtocolFile = protocolInUse.traits.file != nil
        entries = incomplete.map { ValueStates.Entry($0.value, holders: $0.holders) }

        // A paused node that has missed a change may still run the earlier protocol or topology.
        let hasOutdatedNodes = !simulation.nodesAwaitingSettings.isEmpty

        // A restarted node is dormant until its code starts, so it has no plans yet. At its start,
        // it may send the values that it has stored on disk, or whatever a protocol file decides.
        let hasDormantNodes = !simulation.dormantNodes.isEmpty
        let storesValuesOnDisk = !simulation.durableStores.isEmpty
        let maySendAtStart = storesValuesOnDisk || runsProtocolFile

        hasUnforeseeableSends = hasOutdatedNodes || (hasDormantNodes && maySendAtStart)
    }

    /// Gives the entry at `index` a state, unless its present state promises at least as much
    /// progress.
    func raise(_ index: Int, to state: ValueState) {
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

    /// Adds the evidence of a message that has been sent and not yet delivered.
    func addMessage(_ transfer: Transfer) {
        let message = transfer.message
        let receiver = message.destination
        // A cut (blocked links) cannot drop a message that has passed its link, such as one that
        // waits at a paused node. Only the state of its receiver matters then.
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
    func linkObstacle(from source: NodeID, to receiver: NodeID) -> ValueState.Obstacle? {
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
}
