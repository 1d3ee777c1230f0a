/// The services that a simulated node gets from its host; `NodeHost` describes each of them.
///
/// One simulation hosts all nodes, so each call refers to `actingNode`, the node whose code is
/// running. `durableStores` is empty unless the nodes keep their clients' values through a crash.
extension Simulation: NodeHost {
    // MARK: Values and settings

    var values: ValueSet { holdings.values(at: actingNode) }

    var storedValues: [ValueID] {
        durableStores.isEmpty ? [] : durableStores[actingNode.index].values
    }

    func sequenceNumber(ofStored value: ValueID) -> Int? {
        durableStores.isEmpty ? nil : durableStores[actingNode.index].sequenceNumbers[value]
    }

    /// Stores a client's value if the nodes are durable. Returns true, because a simulated write
    /// cannot fail. The client's request has already been delayed by the time for the write.
    mutating func store(_ value: ValueID, _ request: RequestID) -> Bool {
        if !durableStores.isEmpty { durableStores[actingNode.index].append(value) }
        return true
    }

    var neighbors: ArraySlice<NodeID> { links.neighbors(of: actingNode) }

    var valueSize: Int { initialScenario.workload.valueSize }

    var runSeed: UInt64 { initialScenario.seed }

    var opensConnections: Bool { initialScenario.network.opensConnections }

    func holds(_ value: ValueID) -> Bool { holdings.contains(value, at: actingNode) }

    @inline(__always)
    mutating func learn(_ value: ValueID, from source: NodeID?) -> Bool {
        learn(value, at: actingNode, from: source)
    }

    // MARK: Messages, timers and replies

    mutating func send(_ content: Message.Content, to destination: NodeID) {
        send(content, from: actingNode, to: destination)
    }

    mutating func set(_ timer: Int, at deadline: Instant?) {
        timers[timer, of: actingNode] = deadline
        // The event for a previous deadline stays in the queue, so `fire` checks `timers` first.
        if let deadline { queue.insert(.timer(actingNode, timer), at: max(now, deadline)) }
    }

    /// Tells a client that its broadcast was accepted.
    mutating func acknowledge(_ request: RequestID) { complete(request, at: actingNode) }

    /// Replies to a client's read.
    mutating func answer(_ request: RequestID) { complete(request, at: actingNode) }

    // MARK: Connections and membership

    var membership: MembershipSettings { currentScenario.membership }

    func isConnected(to node: NodeID) -> Bool {
        outages.states[node.index] != .down && !network.isCut(from: actingNode, to: node)
            && !network.isCut(from: node, to: actingNode)
    }

    /// Returns true if a crash of `node` or a past cut has closed the connection since
    /// `connectionVersion` was `version`. That counter rises when links or the states of nodes
    /// change. A cut that is still in force shows in `isConnected`.
    func hasLostConnection(to node: NodeID, since version: Int) -> Bool {
        connectionHistory.hasClosed(from: actingNode, to: node, since: version)
    }

    func canReach(_ node: NodeID) -> Bool {
        outages.states[node.index] == .running && isConnected(to: node)
    }

    mutating func losesHandshake(with node: NodeID) -> Bool {
        network.drawPacketLoss(from: actingNode, to: node)
            || network.drawPacketLoss(from: node, to: actingNode)
    }

    mutating func stream(_ content: Message.Content, to destination: NodeID) {
        stream(content, from: actingNode, to: destination)
    }

    /// Records that the acting node's failure detector now believes `node` to have `status`.
    mutating func note(_ status: MemberStatus, of node: NodeID) {
        workCounts.memberStatusChangeCount += 1
        record(.believed(actingNode, status, of: node))
    }

    // MARK: Protocol files (protocols written in Python)

    /// True if this is a copy of the run in which a `ClusterLookahead` collects the coming events.
    var isLookingAhead: Bool { expectedEvents != nil }

    mutating func expect(_ event: ExpectedEvent) { expectedEvents?.append(event) }

    /// True if a mistake in a protocol file has ended the run.
    var hasFailed: Bool { protocolFailure != nil }

    mutating func stop(after failure: ProtocolFailure) {
        // Let the error message mention that the topology has changed during the run.
        var failure = failure
        let hasNewNeighbors =
            currentScenario.overlay != initialScenario.overlay
            && !currentScenario.broadcastProtocol.fileIgnoresTopology
        if hasNewNeighbors { failure.noteNewNeighbors() }

        // `enter` does nothing once `protocolFailure` is set, so it must come first.
        enter(.finished)
        protocolFailure = failure
        currentScenario.broadcastProtocol.traits.file?.runner.report(
            failure, seed: initialScenario.seed)
    }

    mutating func log(_ line: NodeLogLine) {
        if isObserved { watchLog.record(line) }
        let printer = currentScenario.broadcastProtocol.traits.file?.runner as? any PrintingRunner
        printer?.report(line, in: initialScenario)
    }
}

/// A runner of protocol files that also receives the lines that their nodes print.
package protocol PrintingRunner: ProtocolRunner {
    func report(_ line: NodeLogLine, in scenario: Scenario)
}
