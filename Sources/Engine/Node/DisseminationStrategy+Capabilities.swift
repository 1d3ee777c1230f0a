// The optional parts of a strategy. Every strategy inherits them with their defaults, because a
// cast at run time would cost more than most of the calls.

/// A strategy's influence on anti-entropy. By default, `RandomGossip` runs beside the strategy.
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
    /// Called a moment after a restart, when all other nodes are sure to be listening. This needs
    /// the trait `announcesRestarts`.
    mutating func announceRestart(on host: inout some NodeHost)

    /// Stops sending and receiving, while `unpausedTimer` keeps running.
    mutating func stall()

    /// Resumes after a pause.
    mutating func resume(on host: inout some NodeHost)
}

/// The timer that also fires at a paused node, if the scenario lets timers run during pauses.
/// The failure detector of memberlist uses it.
let unpausedTimer = firstStrategyTimer + 4

extension FaultCapability {
    mutating func announceRestart(on host: inout some NodeHost) {}

    mutating func stall() {}

    mutating func resume(on host: inout some NodeHost) {}
}

/// A strategy's description of itself, for reports and the dashboard. The defaults follow from
/// `unsent`.
protocol InspectionCapability {
    /// Returns the node's fields and chosen links. Called only for the node that the user has
    /// selected.
    func report(neighbors: ArraySlice<NodeID>) -> NodeReport

    /// Returns everything that the node's timers will do for single values. `event` is the
    /// protocol's batch or round. A value that is in no plan and in no message is reported as
    /// stopped.
    func plannedSends(awaiting event: AwaitedEvent) -> [PlannedSend]

    /// True if a timer may yet send any value, although `unsent` does not list it.
    var maySendLater: Bool { get }

    /// The length of the lists that the node searches for each message. It decides how much work a
    /// run counts as.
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

    var maySendLater: Bool { false }

    var backlog: Int { unsent.count }

    var estimatedBytes: Int { 0 }
}

/// Events of the run rather than of the cluster, which push-sum and protocol files need.
protocol SimulationCapability {
    /// Called after `take` if the user has broadcast the value by hand.
    mutating func handleManualBroadcast()

    /// Tells the node of its next event, for which it may prepare.
    func expect(_ forecast: NodeForecast)

    /// Tells the node that the run is over. It sends nothing.
    mutating func stop(on host: inout some NodeHost)
}

extension SimulationCapability {
    mutating func handleManualBroadcast() {}

    func expect(_ forecast: NodeForecast) {}

    mutating func stop(on host: inout some NodeHost) {}
}
