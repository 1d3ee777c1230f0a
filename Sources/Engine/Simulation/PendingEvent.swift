/// An event that waits in the `EventQueue` of a `Simulation`, whose `step` handles it when it is
/// due.
enum PendingEvent: Hashable, Sendable {
    /// A message arrives without passing through an `Inbox`. That is the rule in an ideal network;
    /// on Maelstrom's network, it happens after a command has delayed or duplicated the message.
    case arrival(QueuedMessage)
    /// The messages of the `RelayBatch` in this slot of `RelayBatches` arrive, in an ideal network.
    case relayBatch(Int)
    /// The thread that delivers to this node wakes up with the item that it has taken from the
    /// node's `Inbox`, on Maelstrom's network.
    case inboxDelivery(NodeID)
    /// The node's timer with this number is due, unless it was changed or cancelled since.
    case timer(NodeID, Int)
    /// A client starts an operation.
    case operation
    /// A client that is still waiting for its reply times out.
    case timeout(ClientOperation)
    /// A durable node has finished writing this value to its disk.
    case endOfStoring(ClientOperation)
    /// A restarted node starts although nothing has reached it; see `Simulation.dormancyDuration`.
    case endOfDormancy(NodeID)
    /// A fault begins or ends.
    case fault(FaultEvent)
    /// A round of gossip is over, and the simulation tests for convergence.
    case endOfRound
    /// Clients stop, and all faults end.
    case endOfOperations
    /// Every client reads one last time; then the run is over.
    case finalReads
    /// The client with this number repeats its final read.
    case anotherFinalRead(Int)
}

/// A beginning or an end of faults.
enum FaultEvent: Hashable, Sendable {
    /// The scenario's fault with this number begins.
    case beginning(Int)
    /// The scenario's fault with this number ends.
    case end(Int)
    /// The `NemesisTimeline` with this number begins or ends a random fault.
    case nemesisTurn(Int)
}
