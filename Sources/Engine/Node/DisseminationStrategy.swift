/// The per-node state machine of a dissemination rule that has its own messages and state. Most
/// requirements have a default that does nothing.
///
/// A minimal strategy implements three methods: `take` queues a value, `flush` sends the queued
/// values, and `receive` calls `host.learn` for each value and queues the new values.
protocol DisseminationStrategy: Sendable {
    /// True if the strategy schedules its own batches.
    static var schedulesBatches: Bool { get }

    /// True if `change` must also be called for new batching or anti-entropy.
    static var dependsOnBatching: Bool { get }

    /// True if nodes compare version vectors. The vectors do not cover values from before a switch
    /// to this strategy.
    static var usesVectors: Bool { get }

    /// True if a restarted node must speak first, because other nodes may never write to it.
    static var announcesRestarts: Bool { get }

    /// Returns the factor that stretches the anti-entropy interval in a cluster of this size.
    static func exchangeScale(nodeCount: Int) -> Int

    /// Creates the state of node `id`, which has not started.
    init(
        id: NodeID, nodeCount: Int, in broadcastProtocol: BroadcastProtocol,
        random: inout RandomStream)

    /// Starts the strategy. Called before any other method.
    mutating func start(on host: inout some NodeHost)

    /// Called a moment after a restart, when all other nodes are sure to be listening.
    mutating func announceRestart(on host: inout some NodeHost)

    /// Queues a value that the node has learned from a client or in an exchange.
    mutating func take(_ value: ValueID, on host: inout some NodeHost)

    /// The same, for a strategy that needs the sender, which is nil for a client.
    mutating func take(_ value: ValueID, from source: NodeID?, on host: inout some NodeHost)

    /// The values that the node has yet to send, or to send again. After a protocol change, the new
    /// protocol sends them.
    var unsent: [ValueID] { get }

    /// Returns everything that the node's timers will do for single values. `event` is the
    /// protocol's batch or round. A value that no plan and no message has is reported as stopped.
    func plannedSends(awaiting event: AwaitedEvent) -> [PlannedSend]

    /// True if a timer may yet send any value, although `unsent` does not list it.
    var maySendLater: Bool { get }

    /// The length of the lists that the node searches for each message. It decides how much work a
    /// run counts as.
    var backlog: Int { get }

    /// The approximate size of the node's state, if that grows with the cluster or the run. It
    /// decides how many checkpoints the dashboard keeps.
    var estimatedBytes: Int { get }

    /// Returns the node's fields and chosen links. Called only for the node that the user has
    /// selected.
    func report(neighbors: ArraySlice<NodeID>) -> NodeReport

    /// Called after `take` if the user has broadcast the value by hand.
    mutating func handleManualBroadcast()

    /// Applies new settings. Returns false if they require a new strategy.
    mutating func change(
        to broadcastProtocol: BroadcastProtocol, on host: inout some NodeHost
    ) -> Bool

    /// Starts an anti-entropy exchange with `peers`. Returns false to use the standard exchange
    /// instead.
    mutating func exchange(with peers: [NodeID], on host: inout some NodeHost) -> Bool

    /// Returns false if the node considers `peer` suspect or dead, and so starts no exchange with
    /// it.
    func mayExchange(with peer: NodeID) -> Bool

    /// Handles a message from another node. The values that it carries may be new.
    mutating func receive(
        _ values: [ValueID], _ controlMessage: ControlMessage, from source: NodeID,
        on host: inout some NodeHost)

    /// Sends the queued values. Called at once or on the batch timer, depending on the protocol.
    mutating func flush(on host: inout some NodeHost)

    /// Handles the expiry of a timer, whose number is `firstStrategyTimer` or above.
    mutating func fire(_ timer: Int, on host: inout some NodeHost)

    /// Stops sending and receiving, while the timers keep running.
    mutating func stall()

    /// Resumes after a pause.
    mutating func resume(on host: inout some NodeHost)

    /// Tells the node that the run is over. It sends nothing.
    mutating func stop(on host: inout some NodeHost)

    /// Tells the node of its next event, for which it may prepare.
    func expect(_ forecast: NodeForecast)
}

/// The first timer of a strategy, after those of `NodeTimer`.
let firstStrategyTimer = NodeTimer.allCases.count

/// The timer that also fires at a paused node, if the scenario lets timers run during pauses.
let unpausedTimer = firstStrategyTimer + 4

extension DisseminationStrategy {
    static var schedulesBatches: Bool { false }

    static var dependsOnBatching: Bool { schedulesBatches }

    static var usesVectors: Bool { false }
    static var announcesRestarts: Bool { false }

    static func exchangeScale(nodeCount: Int) -> Int { 1 }

    var unsent: [ValueID] { [] }

    func plannedSends(awaiting event: AwaitedEvent) -> [PlannedSend] {
        [PlannedSend(unsent, awaiting: event)]
    }

    var maySendLater: Bool { false }

    var backlog: Int { unsent.count }

    mutating func take(_ value: ValueID, from source: NodeID?, on host: inout some NodeHost) {
        take(value, on: &host)
    }

    var estimatedBytes: Int { 0 }

    func report(neighbors: ArraySlice<NodeID>) -> NodeReport { NodeReport() }

    mutating func handleManualBroadcast() {}

    mutating func start(on host: inout some NodeHost) {}
    mutating func announceRestart(on host: inout some NodeHost) {}

    mutating func change(
        to broadcastProtocol: BroadcastProtocol, on host: inout some NodeHost
    ) -> Bool { false }

    mutating func exchange(with peers: [NodeID], on host: inout some NodeHost) -> Bool { false }

    func mayExchange(with peer: NodeID) -> Bool { true }

    mutating func flush(on host: inout some NodeHost) {}

    mutating func fire(_ timer: Int, on host: inout some NodeHost) {}

    mutating func stop(on host: inout some NodeHost) {}

    func expect(_ forecast: NodeForecast) {}

    mutating func stall() {}

    mutating func resume(on host: inout some NodeHost) {}
}
