/// The state machine of one node, in a protocol that has its own messages and state.
///
/// `HostedNode` passes its inputs to the strategy, and the strategy acts through the `host`, which
/// stores the node's values, sends its messages and runs its timers. The protocol's own messages
/// have a `ControlMessage` beside their values: a verb, such as `ack`, and its arguments. The user
/// may switch to another protocol in the middle of a run.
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

    /// Takes over a new value, which the host already holds, in order to send or queue it.
    /// `HostedNode` calls this for the values that it learns without the strategy's `receive`.
    ///
    /// `source` is the node that sent the value. It is nil if the value is from a client, or is
    /// left over from before a restart or a switch of protocols.
    mutating func take(_ value: ValueID, from source: NodeID?, on host: inout some NodeHost)

    /// Handles a message that has a control message. The message's `values` have not been added to
    /// the host, so the strategy must call `host.learn` for each. After a switch of protocols, the
    /// message may belong to the previous protocol.
    mutating func receive(
        _ values: [ValueID], _ controlMessage: ControlMessage, from source: NodeID,
        on host: inout some NodeHost)

    // MARK: Batches and timers

    /// Starts the strategy, when its node starts or switches to this protocol.
    mutating func start(on host: inout some NodeHost)

    /// Sends the queued values. Called on the batch timer or, without batches, after each input.
    mutating func flush(on host: inout some NodeHost)

    /// Handles the expiry of a timer, whose number is `firstStrategyTimer` or above. After a
    /// switch of protocols, the timer may be one that the previous strategy has set.
    mutating func fire(_ timer: Int, on host: inout some NodeHost)

    // MARK: Switching protocols

    /// Applies new settings. Returns false if it cannot, and the node then replaces the strategy.
    mutating func change(
        to broadcastProtocol: BroadcastProtocol, on host: inout some NodeHost
    ) -> Bool

    /// The values that the node has yet to send, or to send again. After a switch, the new protocol
    /// sends them.
    var unsent: [ValueID] { get }
}

/// The lowest timer number that a strategy may use. The numbers below it belong to `NodeTimer`.
let firstStrategyTimer = NodeTimer.allCases.count

extension DisseminationStrategy {
    mutating func start(on host: inout some NodeHost) {}

    mutating func flush(on host: inout some NodeHost) {}

    mutating func fire(_ timer: Int, on host: inout some NodeHost) {}

    mutating func change(
        to broadcastProtocol: BroadcastProtocol, on host: inout some NodeHost
    ) -> Bool { false }

    var unsent: [ValueID] { [] }

    /// Adds `values` to the host, and calls `take` for each value that the host did not hold.
    @inline(__always)
    mutating func learnAndTake(
        _ values: [ValueID], from source: NodeID, on host: inout some NodeHost
    ) {
        for value in values where host.learn(value, from: source) {
            take(value, from: source, on: &host)
        }
    }
}
