/// An event of a run. The sequence of a run's events is its *trace*.
///
/// Metrics and verdicts are computed from the trace, so they work for simulated and real nodes
/// alike. A broadcast at n0 that reaches n1 includes these events, in this order:
///
///     invoked   learned (n0)   sent (n0 to n1)   delivered   learned (n1, from n0)
///
/// `TraceEvent+Description.swift` defines how an event is written in a trace file.
public enum TraceEvent: Hashable, Sendable {
    /// A node put a message on the network.
    case sent(Message)
    /// The message reached its receiver; the values that the node learns from it follow.
    case delivered(Message)
    /// The message will never arrive.
    case dropped(Message, DropReason)
    /// A second copy of the message is in flight.
    case duplicated(Message)
    /// A node received a new value from another node. `from` is nil if the value came in another
    /// way, for example from a client, or from the node's own disk after a restart.
    case learned(NodeID, ValueID, from: NodeID?)
    /// The first node now believes that the node `of` has this status, such as suspect or dead.
    case believed(NodeID, MemberStatus, of: NodeID)
    /// A client sent a request to its node.
    case invoked(ClientOperation)
    /// The client got its reply; a read returns the values that the node holds at this moment.
    case completed(ClientOperation)
    /// The client gave up waiting; whether the operation took place is unknown.
    case timedOut(ClientOperation)
    /// The client got an error, or a reply that it cannot use.
    case failed(ClientOperation, OperationFailure)
    /// A part of the scenario changed.
    case changed(ScenarioChange)
    /// These links are now blocked; empty if the network has healed.
    case cut(BlockedLinks)
    /// These faults now lose, duplicate or delay messages on links.
    case impaired([Fault])
    /// Nodes crashed, restarted, paused or resumed, all at once.
    case nodes(NodeSet, NodeChange)
    /// The run entered a phase.
    case entered(RunPhase)
}

/// An event with its time.
public struct TimedEvent: Hashable, Sendable {
    public let instant: Instant
    public let event: TraceEvent

    /// Creates an event that happened at `instant`.
    public init(instant: Instant, event: TraceEvent) {
        self.instant = instant
        self.event = event
    }
}

/// A change in the state of a node.
public enum NodeChange: String, Hashable, Sendable {
    /// The node crashed and lost all its values.
    case killed
    /// The node runs again, without any values in its memory.
    case restarted
    /// The node stopped running, but keeps its values.
    case paused
    /// The node runs again, and receives the messages that waited for it.
    case resumed

    /// The change as a verb after a node's name.
    public var verb: String {
        switch self {
        case .killed: "crashes"
        case .restarted: "restarts without any values"
        case .paused: "pauses"
        case .resumed: "continues"
        }
    }
}

/// The consequence of an error for an operation.
public enum OperationFailure: String, Hashable, Sendable {
    /// The operation did not take place.
    case refused
    /// The operation may or may not have taken place.
    case unclear
}

/// A phase of a run.
public enum RunPhase: String, Hashable, Sendable {
    /// Clients send operations, and faults may occur.
    case operating
    /// All faults have ended, and nodes catch up.
    case recovering
    /// The run is over: clients have made their final reads, if any.
    case finished
}

/// A request of a client to its node.
public struct ClientOperation: Hashable, Sendable {
    /// The kind of request.
    public enum Action: Hashable, Sendable {
        /// A request to broadcast this value.
        case broadcast(ValueID)
        /// A request for all the values that the node holds.
        case read
        /// Any other request, with its argument, such as the amount to add to a counter.
        case call(Int32)
    }

    /// The number of operations before it in the run.
    public let number: Int
    /// The node that receives the request.
    public let node: NodeID
    /// The kind of request.
    public let action: Action

    /// Creates the operation with this number.
    public init(number: Int, node: NodeID, action: Action) {
        self.number = number
        self.node = node
        self.action = action
    }

    /// The ID by which the node refers to this operation in its reply.
    public var request: RequestID { RequestID(number) }
}
