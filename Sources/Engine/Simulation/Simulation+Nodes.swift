/// The nodes of a cluster, as the simulation sees them.
///
/// The simulation is their host. Simulated nodes act on it at once, and real nodes later.
protocol ClusterNodes: Sendable {
    /// Starts `node`.
    mutating func start(_ node: NodeID, at now: Instant, on host: inout some NodeHost)

    /// Gives the message with this number to `node`.
    mutating func receive(
        _ content: Message.Content, number: Int, from source: NodeID, by node: NodeID,
        on host: inout some NodeHost)

    /// Gives the request of a client to its node.
    mutating func serve(_ operation: ClientOperation, on host: inout some NodeHost)

    /// Tells `node` that the timer with this number has reached its deadline.
    mutating func fire(
        _ timer: Int, of node: NodeID, at now: Instant, on host: inout some NodeHost)

    /// Tells `node` which protocol to use from now on. The protocol may be unchanged.
    mutating func change(
        _ node: NodeID, to newProtocol: BroadcastProtocol, at now: Instant,
        on host: inout some NodeHost)

    /// Lets a restarted node tell the others.
    mutating func announceRestart(of node: NodeID, on host: inout some NodeHost)

    /// Resumes a paused node.
    mutating func resume(_ node: NodeID, on host: inout some NodeHost)

    /// Kills, pauses or resumes nodes, or replaces crashed nodes with empty nodes. `scenario` is
    /// the current scenario.
    mutating func carryOut(_ change: NodeChange, of nodes: NodeSet, in scenario: Scenario)

    /// The simulated nodes; empty if the nodes are real.
    var all: [HostedNode] { get }

    /// Tells `node` that the user has broadcast its latest value by hand.
    mutating func handleManualBroadcast(at node: NodeID)
}

extension ClusterNodes {
    mutating func resume(_ node: NodeID, on host: inout some NodeHost) {}

    mutating func announceRestart(of node: NodeID, on host: inout some NodeHost) {}
    var all: [HostedNode] { [] }

    mutating func handleManualBroadcast(at node: NodeID) {}
}

/// The actions of nodes, and everything that reaches them.
extension Simulation {
    /// The time after which a restarted node starts unprompted if it is durable, probes or
    /// announces its restart. Otherwise its persisted values might never spread, and it might never
    /// rejoin.
    static var dormancy: TimeSpan { .seconds(2) }

    /// Makes `node` the acting node. Call this before anything reaches the node. A node that has
    /// been dormant since its restart starts now.
    @inline(__always)
    mutating func prepare(_ node: NodeID, of nodes: inout some ClusterNodes) {
        if hasDormantNodes { awaken(node, of: &nodes) }
        actingNode = node
    }

    /// Returns `spread` with its origin as a holder, if that is a dormant durable node. Such a node
    /// has yet to load its values, but would return them to the first read.
    func includingStoredCopy(_ spread: ValueSpread) -> ValueSpread {
        guard !stores.isEmpty, dormantNodes.contains(spread.origin) else { return spread }
        var spread = spread
        spread.holders.insert(spread.origin)
        spread.holderCount = spread.holders.count
        return spread
    }

    var announcesRestarts: Bool {
        current.broadcastProtocol.announcesRestarts && !scenario.hasLegacyRestarts
    }

    mutating func scheduleAwakening(of node: NodeID) {
        queue.insert(.awakening(node), at: now + Self.dormancy)
    }

    /// Starts a restarted node. A paused node is retried later; a node that is down will be
    /// scheduled again by its next restart.
    mutating func awakenUnlessStopped(_ node: NodeID, of nodes: inout some ClusterNodes) {
        switch outages.states[node.index] {
        case .running:
            prepare(node, of: &nodes)
            if announcesRestarts { nodes.announceRestart(of: node, on: &self) }
        case .paused: scheduleAwakening(of: node)
        case .down: break
        }
    }

    private mutating func awaken(_ node: NodeID, of nodes: inout some ClusterNodes) {
        guard dormantNodes.contains(node) else { return }
        dormantNodes.remove(node)
        if !stores.isEmpty { stores[node.index].recordRestart(at: now) }
        actingNode = node
        nodes.start(node, at: now, on: &self)
    }

    mutating func fire(_ timer: Int, of node: NodeID, of nodes: inout some ClusterNodes) {
        let runsOn =
            scenario.membership.timersRunWhilePaused && timer == unpausedTimer
            && outages.states[node.index] == .paused
        guard runsOn || !outages.isStopped(node), let deadline = timers[timer, of: node],
            deadline <= now
        else { return }
        timers[timer, of: node] = nil
        effort.timerCount += 1
        prepare(node, of: &nodes)
        nodes.fire(timer, of: node, at: now, on: &self)
    }

    /// Records that `node` got `value` from another node or, if `source` is nil, from a client.
    /// Returns false if the node already had the value.
    @inline(__always)
    mutating func learn(_ value: ValueID, at node: NodeID, from source: NodeID?) -> Bool {
        guard holdings.insert(value, at: node) else { return false }
        recordLearning(of: value, by: node, from: source)
        if pacer?.learn(value, at: now) == true, phase == .operating { scheduleOperation() }
        return true
    }
}

/// A runner that also wants the lines that its nodes print.
package protocol PrintingRunner: ProtocolRunner {
    func report(_ line: NodeLogLine, in scenario: Scenario)
}

extension Simulation: NodeHost {
    var values: ValueSet { holdings.values(at: actingNode) }

    var storedValues: [ValueID] { stores.isEmpty ? [] : stores[actingNode.index].values }

    func sequenceNumber(ofStored value: ValueID) -> Int? {
        stores.isEmpty ? nil : stores[actingNode.index].sequenceNumbers[value]
    }

    mutating func store(_ value: ValueID, _ request: RequestID) -> Bool {
        if !stores.isEmpty { stores[actingNode.index].append(value) }
        return true
    }

    var neighbors: ArraySlice<NodeID> { links.neighbors(of: actingNode) }

    var valueSize: Int { scenario.workload.valueSize }

    var runSeed: UInt64 { scenario.seed }

    var opensConnections: Bool { scenario.network.opensConnections }

    func holds(_ value: ValueID) -> Bool { holdings.contains(value, at: actingNode) }

    @inline(__always)
    mutating func learn(_ value: ValueID, from source: NodeID?) -> Bool {
        learn(value, at: actingNode, from: source)
    }

    mutating func send(_ content: Message.Content, to destination: NodeID) {
        send(content, from: actingNode, to: destination)
    }

    mutating func set(_ timer: Int, at deadline: Instant?) {
        timers[timer, of: actingNode] = deadline
        if let deadline { queue.insert(.timer(actingNode, timer), at: max(now, deadline)) }
    }

    mutating func acknowledge(_ request: RequestID) { complete(request, at: actingNode) }

    mutating func answer(_ request: RequestID) { complete(request, at: actingNode) }

    var membership: MembershipSettings { current.membership }

    func isConnected(to node: NodeID) -> Bool {
        outages.states[node.index] != .down && !network.isCut(from: actingNode, to: node)
            && !network.isCut(from: node, to: actingNode)
    }

    func hasLostConnection(to node: NodeID, since version: Int) -> Bool {
        connectionHistory.hasClosed(from: actingNode, to: node, since: version)
    }

    func canReach(_ node: NodeID) -> Bool {
        outages.states[node.index] == .running && isConnected(to: node)
    }

    mutating func losesHandshake(with node: NodeID) -> Bool {
        network.loses(from: actingNode, to: node) || network.loses(from: node, to: actingNode)
    }

    mutating func stream(_ content: Message.Content, to destination: NodeID) {
        stream(content, from: actingNode, to: destination)
    }

    mutating func note(_ status: MemberStatus, of node: NodeID) {
        effort.verdictCount += 1
        record(.believed(actingNode, status, of: node))
    }

    var isLookingAhead: Bool { expectedEvents != nil }

    mutating func expect(_ event: ExpectedEvent) { expectedEvents?.append(event) }

    var isStopped: Bool { failure != nil }

    mutating func stop(after failure: ProtocolFailure) {
        var failure = failure
        let hasNewNeighbors =
            current.overlay != scenario.overlay && !current.broadcastProtocol.fileIgnoresTopology
        if hasNewNeighbors { failure.noteNewNeighbors() }
        enter(.finished)
        self.failure = failure
        current.broadcastProtocol.traits.file?.runner.report(failure, seed: scenario.seed)
    }

    mutating func log(_ line: NodeLogLine) {
        if isObserved { watchLog.record(line) }
        (current.broadcastProtocol.traits.file?.runner as? any PrintingRunner)?.report(
            line, in: scenario)
    }
}
