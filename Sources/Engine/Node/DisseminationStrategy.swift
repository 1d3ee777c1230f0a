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

// MARK: - Capabilities

// The optional parts of a `DisseminationStrategy`. Every strategy inherits all four protocols with
// their defaults, so a caller needs no cast at run time.

/// A strategy's influence on anti-entropy. By default, it has none, and `RandomGossip` performs the
/// standard exchange.
protocol AntiEntropyCapability {
    /// Starts an exchange with `peers`. Returns false to use the standard exchange instead.
    mutating func exchange(with peers: [NodeID], on host: inout some NodeHost) -> Bool

    /// Returns false if the node considers `peer` suspect or dead, and so starts no exchange with
    /// it.
    func mayExchange(with peer: NodeID) -> Bool
}

extension AntiEntropyCapability {
    mutating func exchange(with peers: [NodeID], on host: inout some NodeHost) -> Bool { false }

    func mayExchange(with peer: NodeID) -> Bool { true }
}

/// A strategy's reaction to the crashes and pauses of its own node. By default, it has none.
protocol FaultCapability {
    /// Tells other nodes that this node has restarted. Called a moment after the restart, when all
    /// other nodes are sure to be listening, if the rule has the trait `announcesRestarts`.
    mutating func announceRestart(on host: inout some NodeHost)

    /// Tells the strategy that its node is paused while `timerThatRunsWhilePaused` goes on firing.
    /// Until `resume`, the strategy must send nothing. Called only if the scenario lets timers run
    /// during pauses.
    mutating func stall()

    /// Resumes after a pause, with or without a `stall`.
    mutating func resume(on host: inout some NodeHost)
}

/// The number of the timer that also fires at a paused node, if the scenario lets timers run during
/// pauses. It is reserved for memberlist's failure detector: other strategies must skip it.
let timerThatRunsWhilePaused = firstStrategyTimer + 4

extension FaultCapability {
    mutating func announceRestart(on host: inout some NodeHost) {}

    mutating func stall() {}

    mutating func resume(on host: inout some NodeHost) {}
}

/// A strategy's description of itself, for reports and the dashboard. Some defaults follow from
/// `unsent`.
protocol InspectionCapability {
    /// Returns the node's state as named fields, and the peers that it has chosen, for display.
    func report(neighbors: ArraySlice<NodeID>) -> NodeReport

    /// Returns the values that the node will send, offer or request when one of its timers fires.
    ///
    /// Each `PlannedSend` says what its values wait for. Ordinary sends wait for `event`, which is
    /// the next batch or round. Other sends name an event of their own, such as "a retry".
    ///
    /// List all sends that can be foreseen: a value that no node plans to send may be reported as
    /// stopped.
    func plannedSends(awaiting event: AwaitedEvent) -> [PlannedSend]

    /// The number of values that the node's next batch will send, not counting repairs.
    var queuedCount: Int { get }

    /// True if a pending timer may still send values that `unsent` does not list.
    var maySendLater: Bool { get }

    /// The total length of the lists that the node searches when it handles a message, such as
    /// `unsent`, cached values or peers. The work of a run is estimated from it.
    var backlog: Int { get }

    /// The approximate size of the node's state, if that grows with the cluster or the run. It
    /// decides how many checkpoints the dashboard keeps.
    var estimatedBytes: Int { get }
}

extension DisseminationStrategy {
    func report(neighbors: ArraySlice<NodeID>) -> NodeReport { NodeReport() }

    func plannedSends(awaiting event: AwaitedEvent) -> [PlannedSend] {
        [PlannedSend(unsent, awaiting: event)]
    }

    var queuedCount: Int {
        ValueSet(plannedSends(awaiting: .batch).filter { $0.event == .batch }.flatMap(\.values))
            .count
    }

    var maySendLater: Bool { false }

    var backlog: Int { unsent.count }

    var estimatedBytes: Int { 0 }
}

/// A strategy's reaction to events that concern the run itself, and not the simulated cluster.
/// Push-sum and protocol files need them.
protocol SimulationCapability {
    /// Tells the strategy that the user has broadcast the latest value by hand. Called after
    /// `DisseminationStrategy.take`.
    mutating func handleManualBroadcast()

    /// Tells the strategy which message or timer its node will probably handle next, so that Python
    /// can run a protocol file's handler ahead of time. A wrong forecast only costs time.
    func expect(_ forecast: NodeForecast)

    /// Tells the node that the run is over. The node must not send anything in response.
    mutating func stop(on host: inout some NodeHost)
}

extension SimulationCapability {
    mutating func handleManualBroadcast() {}

    func expect(_ forecast: NodeForecast) {}

    mutating func stop(on host: inout some NodeHost) {}
}
