// The optional parts of a `DisseminationStrategy`, the state machine of one node. Every strategy
// conforms to all four protocols, and gets defaults for the members that it does not implement. If
// only some strategies conformed, each call would need a cast at run time, which costs more than
// most of the calls.

/// A strategy's influence on anti-entropy, the periodic exchanges with random peers. By default, it
/// has none, and `RandomGossip` performs the standard exchange.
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

    /// Tells the strategy that its node is paused, but that `timerThatRunsWhilePaused` will go on firing.
    /// Until `resume`, the strategy must hold back the messages that this timer would send.
    ///
    /// This is called only if the scenario has `timersRunWhilePaused`. In an ordinary pause, the
    /// node gets no calls at all, and so needs no warning.
    mutating func stall()

    /// Resumes after either kind of pause.
    mutating func resume(on host: inout some NodeHost)
}

/// The timer that also fires at a paused node, if the scenario lets timers run during pauses. The
/// failure detector of memberlist uses it.
///
/// The simulation recognizes this timer by its number alone, so no other strategy may use that
/// number. Strategies number their timers upwards from `firstStrategyTimer`. One that needs more
/// than four must skip this number; the numbers above it are free.
let timerThatRunsWhilePaused = firstStrategyTimer + 4

extension FaultCapability {
    mutating func announceRestart(on host: inout some NodeHost) {}

    mutating func stall() {}

    mutating func resume(on host: inout some NodeHost) {}
}

/// A strategy's description of itself, for reports and the dashboard. Some defaults follow from
/// `unsent`, the strategy's list of the values that it has yet to send.
protocol InspectionCapability {
    /// Returns the node's state as named fields, and the peers that it has chosen, for display.
    func report(neighbors: ArraySlice<NodeID>) -> NodeReport

    /// Returns the values that the node will send, offer or request when one of its timers fires.
    ///
    /// Each `PlannedSend` pairs values with the `AwaitedEvent` that they wait for, which reports
    /// name to the user. The caller passes the `event` that ordinary sends wait for under the
    /// protocol's settings: a batch or a round. For other sends, a strategy creates its own event,
    /// such as "a retry".
    ///
    /// The list must be complete: `ValueSurvey` may tell the user that a value has stopped
    /// spreading if no node plans to send it.
    func plannedSends(awaiting event: AwaitedEvent) -> [PlannedSend]

    /// True if a pending timer may still send values that `unsent` does not list.
    var maySendLater: Bool { get }

    /// The total length of the lists that the node searches when it handles a message, such as
    /// `unsent`, cached values or peers. `MeteredRun` estimates the work of a run from it.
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

/// A strategy's reaction to events that concern the run itself, and not the simulated cluster.
/// Push-sum and protocol files (protocols written in Python) need them.
protocol SimulationCapability {
    /// Tells the strategy that the value which it has just been given
    /// (`DisseminationStrategy.take`) was broadcast by the user's own hand. Push-sum, which
    /// computes the average of the nodes' inputs, then raises this node's input.
    mutating func handleManualBroadcast()

    /// Tells the strategy which message or timer its node will probably handle next.
    ///
    /// This speeds up protocol files. Their strategy passes the forecast on to the object that
    /// talks to Python, which may then run the file's handler early, and keep the result until the
    /// event happens. The strategy itself does not change, and a wrong forecast only costs time.
    func expect(_ forecast: NodeForecast)

    /// Tells the node that the run is over. The node must not send anything in response.
    mutating func stop(on host: inout some NodeHost)
}

extension SimulationCapability {
    mutating func handleManualBroadcast() {}

    func expect(_ forecast: NodeForecast) {}

    mutating func stop(on host: inout some NodeHost) {}
}
