/// The nodes of a `SimulatedCluster`. It passes each call of the simulation to the `HostedNode`
/// concerned, and replaces a node with a new one when it restarts. `ClusterNodes` describes the
/// calls.
struct SimulatedNodes: ClusterNodes {
    private let seed: UInt64
    private(set) var all: [HostedNode]
    private var restartCounts: [Int32]
    /// The verb of the control messages that only name the values that their sender holds, such as
    /// GossipSub's IHAVE; nil if the protocol has no such messages.
    private var announcementVerb: String?

    init(_ scenario: Scenario) {
        seed = scenario.seed
        announcementVerb = scenario.broadcastProtocol.traits.messages.announcement?.name
        all = (0..<scenario.nodeCount).map { index in
            HostedNode(
                id: NodeID(index), nodeCount: scenario.nodeCount,
                protocol: scenario.broadcastProtocol,
                random: RandomStream(seed: scenario.seed, purpose: .node, index: index))
        }
        restartCounts = Array(repeating: 0, count: all.count)
    }

    mutating func start(_ node: NodeID, at now: Instant, on host: inout some NodeHost) {
        all[node.index].start(on: &host)
    }

    mutating func announceRestart(of node: NodeID, on host: inout some NodeHost) {
        all[node.index].announceRestart(on: &host)
    }

    /// Tells `node` that the run is over.
    mutating func stop(_ node: NodeID, on host: inout some NodeHost) {
        all[node.index].stop(on: &host)
    }

    mutating func resume(_ node: NodeID, on host: inout some NodeHost) {
        all[node.index].strategy?.resume(on: &host)
    }

    @inline(__always)
    mutating func receive(
        _ content: Message.Content, number: Int, from source: NodeID, by node: NodeID,
        on host: inout some NodeHost
    ) {
        guard content.kind == .dissemination, case .one(let value) = content.payload else {
            let hasAnnouncements = announcementVerb != nil
            if hasAnnouncements, isRedundant(content, on: &host) { return }
            return all[node.index].receive(content, from: source, on: &host)
        }

        // The common case: a single value. This does the same as `HostedNode.receive`, but most
        // messages of a flood bring nothing new, and for those the node is not even read from
        // memory.
        if host.learn(value, from: source) {
            all[node.index].forward(value, from: source, on: &host)
        }
    }

    /// Returns true if `content` only announces values that its receiver holds. Such a message can
    /// be skipped. In a large cluster, that saves most of its cost, which is reading the receiver's
    /// state from memory.
    private func isRedundant(_ content: Message.Content, on host: inout some NodeHost) -> Bool {
        guard let control = content.controlMessage, control.verb == announcementVerb else {
            return false
        }
        for value in control.namedValues where !host.holds(value) { return false }
        return true
    }

    mutating func serve(_ operation: ClientOperation, on host: inout some NodeHost) {
        switch operation.action {
        case .broadcast(let value):
            all[operation.node.index].broadcast(value, operation.request, on: &host)
        case .read: host.answer(operation.request)
        case .call: preconditionFailure("simulated nodes serve only broadcasts and reads")
        }
    }

    mutating func fire(
        _ timer: Int, of node: NodeID, at now: Instant, on host: inout some NodeHost
    ) {
        all[node.index].fire(timer, on: &host)
    }

    mutating func change(
        _ node: NodeID, to newProtocol: BroadcastProtocol, at now: Instant,
        on host: inout some NodeHost
    ) {
        announcementVerb = newProtocol.traits.messages.announcement?.name
        all[node.index].change(to: newProtocol, on: &host)
    }

    mutating func synchronize(with twin: HostedNode, on host: inout some NodeHost) {
        all[twin.id.index].synchronize(with: twin, on: &host)
    }

    mutating func carryOut(_ change: NodeChange, of nodes: NodeSet, in scenario: Scenario) {
        // Normally, the simulation just stops calling a paused node. If a timer still fires during
        // the pause, the node's protocol must know that it cannot send.
        if change == .paused && scenario.membership.timersRunWhilePaused {
            for node in nodes { all[node.index].strategy?.stall() }
        }

        guard change == .restarted else { return }
        for node in nodes { replace(node, in: scenario) }
    }

    mutating func handleManualBroadcast(at node: NodeID) {
        all[node.index].strategy?.handleManualBroadcast()
    }

    /// Replaces a crashed node. The node gets a new random stream after each restart.
    private mutating func replace(_ node: NodeID, in scenario: Scenario) {
        restartCounts[node.index] += 1
        let restartCount = Int(restartCounts[node.index])
        // Streams 0..<n belong to the first lives of the n nodes, n..<2n to their second lives, and
        // so on.
        let streamIndex = node.index + restartCount * all.count
        all[node.index] = HostedNode(
            id: node, nodeCount: all.count, protocol: scenario.broadcastProtocol,
            random: RandomStream(seed: seed, purpose: .node, index: streamIndex))
    }
}
