/// The nodes of a cluster, as `Simulation` sees them. Through this protocol, the same network,
/// faults and clients serve both `SimulatedNodes` and real programs.
///
/// The simulation passes itself as the `host`, through which a node sends messages and sets timers.
/// A simulated node does so during the call. For real nodes, `RemoteNodes` collects the input, and
/// their outputs reach the simulation later.
protocol ClusterNodes: Sendable {
    mutating func start(_ node: NodeID, at now: Instant, on host: inout some NodeHost)

    mutating func receive(
        _ content: Message.Content, number: Int, from source: NodeID, by node: NodeID,
        on host: inout some NodeHost)

    mutating func serve(_ operation: ClientOperation, on host: inout some NodeHost)

    /// Tells `node` that the timer with this number has reached its deadline.
    mutating func fire(
        _ timer: Int, of node: NodeID, at now: Instant, on host: inout some NodeHost)

    /// Tells `node` which protocol to use from now on. The protocol may be unchanged.
    mutating func change(
        _ node: NodeID, to newProtocol: BroadcastProtocol, at now: Instant,
        on host: inout some NodeHost)

    /// Lets a restarted node tell the other nodes that it is back.
    mutating func announceRestart(of node: NodeID, on host: inout some NodeHost)

    /// Lets the protocol of `node` react to the end of its pause, after `carryOut` has reported it.
    mutating func resume(_ node: NodeID, on host: inout some NodeHost)

    /// Reports that `nodes` are killed, restarted, paused or resumed. A simulated node that
    /// restarts is replaced by a new node, which follows `scenario`, the current scenario.
    mutating func carryOut(_ change: NodeChange, of nodes: NodeSet, in scenario: Scenario)

    /// The simulated nodes; empty if the nodes are real.
    var all: [HostedNode] { get }

    /// Tells `node` that the user has broadcast its latest value by hand.
    mutating func handleManualBroadcast(at node: NodeID)
}

/// The defaults for the requirements that only simulated nodes need.
extension ClusterNodes {
    mutating func resume(_ node: NodeID, on host: inout some NodeHost) {}

    mutating func announceRestart(of node: NodeID, on host: inout some NodeHost) {}

    var all: [HostedNode] { [] }

    mutating func handleManualBroadcast(at node: NodeID) {}
}
