/// The services that the acting node gets from its host; `NodeHost` describes each of them.
extension Simulation: NodeHost {
    // MARK: Values and settings

    var values: ValueSet { holdings.values(at: actingNode) }

    var storedValues: [ValueID] {
        hasDurableNodes ? durableStores[actingNode.index].values : []
    }

    func sequenceNumber(ofStored value: ValueID) -> Int? {
        hasDurableNodes ? durableStores[actingNode.index].sequenceNumbers[value] : nil
    }

    /// Stores a client's value if the nodes are durable. Returns true, because a simulated write
    /// cannot fail. The client's request has already been delayed by the time for the write.
    mutating func store(_ value: ValueID, _ request: RequestID) -> Bool {
        if hasDurableNodes { durableStores[actingNode.index].append(value) }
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

    mutating func acknowledge(_ request: RequestID) { complete(request, at: actingNode) }

    mutating func answer(_ request: RequestID) { complete(request, at: actingNode) }

    // MARK: Connections and membership

    var membership: MembershipSettings { currentScenario.membership }

    var connectionVersion: Int {
        mutating get { connectionHistory.version }
    }

    func isConnected(to node: NodeID) -> Bool {
        outages.states[node.index] != .down && !network.isCut(from: actingNode, to: node)
            && !network.isCut(from: node, to: actingNode)
    }

    /// Returns true if a crash of `node` or a past cut has closed the connection since
    /// `connectionVersion` was `version`. A cut that is still in force shows in `isConnected`.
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

    mutating func note(_ status: MemberStatus, of node: NodeID) {
        workCounts.memberStatusChangeCount += 1
        record(.believed(actingNode, status, of: node))
    }

    // MARK: Protocol files

    var isObserved: Bool {
        mutating get { trace.isObserved }
    }

    var hasFailed: Bool { protocolFailure != nil }

    mutating func stop(after failure: ProtocolFailure) {
        // Let the error message mention that the topology has changed during the run.
        var failure = failure
        let hasNewNeighbors =
            currentScenario.topology != initialScenario.topology
            && !currentScenario.broadcastProtocol.fileIgnoresTopology
        if hasNewNeighbors { failure.noteNewNeighbors() }

        finish(after: failure)
        currentScenario.broadcastProtocol.traits.file?.runner.report(
            failure, seed: initialScenario.seed)
    }

    mutating func log(_ line: NodeLogLine) {
        trace.note(line)
        let printer = currentScenario.broadcastProtocol.traits.file?.runner as? any PrintingRunner
        printer?.report(line, in: initialScenario)
    }
}

/// A runner of protocol files that also receives the lines that their nodes print.
package protocol PrintingRunner: ProtocolRunner {
    func report(_ line: NodeLogLine, in scenario: Scenario)
}
