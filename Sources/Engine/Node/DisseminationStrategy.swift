/// The state machine of one node, in a protocol that has its own messages and state.
///
/// A strategy must implement `init`, `take` and `receive`. Everything else has a default, including
/// the inherited capabilities. Facts that hold for all nodes belong in the `ProtocolTraits`.
protocol DisseminationStrategy: Sendable, AntiEntropyCapability, FaultCapability,
    InspectionCapability, SimulationCapability
{
    /// Creates the state of node `id`, which has not started.
    init(
        id: NodeID, nodeCount: Int, in broadcastProtocol: BroadcastProtocol,
        random: inout RandomStream)

    /// Sends or queues a value that the node has just learned without the strategy: from a message
    /// of `source` that has no verb or, if `source` is nil, from a client.
    mutating func take(_ value: ValueID, from source: NodeID?, on host: inout some NodeHost)

    /// Handles a message with a verb, and calls `host.learn` for each of its values. After a
    /// switch, the message may belong to the previous protocol.
    mutating func receive(
        _ values: [ValueID], _ controlMessage: ControlMessage, from source: NodeID,
        on host: inout some NodeHost)

    // MARK: Batches and timers

    /// Starts the strategy. Called before any other method.
    mutating func start(on host: inout some NodeHost)

    /// Sends the queued values. Called on the batch timer or, without batches, after each input.
    mutating func flush(on host: inout some NodeHost)

    /// Handles the expiry of a timer, whose number is `firstStrategyTimer` or above. After a
    /// switch, the previous strategy may have set it.
    mutating func fire(_ timer: Int, on host: inout some NodeHost)

    // MARK: Switching protocols

    /// Applies new settings. Returns false if they require a new strategy.
    mutating func change(
        to broadcastProtocol: BroadcastProtocol, on host: inout some NodeHost
    ) -> Bool

    /// The values that the node has yet to send, or to send again. After a switch, the new protocol
    /// sends them.
    var unsent: [ValueID] { get }
}

/// The first timer of a strategy, after those of `NodeTimer`.
let firstStrategyTimer = NodeTimer.allCases.count

extension DisseminationStrategy {
    mutating func start(on host: inout some NodeHost) {}

    mutating func flush(on host: inout some NodeHost) {}

    mutating func fire(_ timer: Int, on host: inout some NodeHost) {}

    mutating func change(
        to broadcastProtocol: BroadcastProtocol, on host: inout some NodeHost
    ) -> Bool { false }

    var unsent: [ValueID] { [] }

    /// Learns `values`, and takes those that are new.
    @inline(__always)
    mutating func learnAndTake(
        _ values: [ValueID], from source: NodeID, on host: inout some NodeHost
    ) {
        for value in values where host.learn(value, from: source) {
            take(value, from: source, on: &host)
        }
    }
}
