/// An event of a run, as programs that use the library see it. The sequence of a run's events is
/// its *trace*.
///
/// Programs may switch over these cases, so none will be added. The package itself uses `RunEvent`,
/// which can gain cases, and converts it here. Newer kinds of events are left out of the public
/// trace.
public enum TraceEvent: Hashable, Sendable {
    /// A node put a message on the network.
    case sent(Message)
    /// The message reached its receiver. A `learned` event follows for each new value in it.
    case delivered(Message)
    /// The message will never arrive.
    case dropped(Message, DropReason)
    /// A second copy of the message is in flight.
    case duplicated(Message)
    /// A node got a value that it did not hold, from another node or, if that is nil, from a
    /// client.
    case learned(NodeID, ValueID, from: NodeID?)
    /// A client sent a request to its node.
    case invoked(ClientOperation)
    /// The client got its reply; a read returns the values that the node holds at this moment.
    case completed(ClientOperation)
    /// The client timed out; the outcome of the operation is unknown.
    case timedOut(ClientOperation)
    /// The client got an error, or a reply that it cannot use.
    case failed(ClientOperation, OperationFailure)
    /// A part of the scenario changed.
    case changed(ScenarioChange)
    /// The blocked links have changed to these; empty if the network has healed.
    case cut(BlockedLinks)
    /// The active link faults, apart from cuts, have changed to these.
    case impaired([Fault])
    /// Nodes crashed, restarted, paused or resumed, all at once.
    case nodes(NodeSet, NodeChange)
    /// The run entered a phase.
    case entered(RunPhase)
}

extension TraceEvent {
    /// Creates the public form of `event`; nil if it has no case.
    init?(_ event: RunEvent) {
        switch event {
        case .sent(let message): self = .sent(message)
        case .delivered(let message): self = .delivered(message)
        case .dropped(let message, let reason): self = .dropped(message, reason)
        case .duplicated(let message): self = .duplicated(message)
        case .learned(let node, let value, let source): self = .learned(node, value, from: source)
        case .invoked(let operation): self = .invoked(operation)
        case .completed(let operation): self = .completed(operation)
        case .timedOut(let operation): self = .timedOut(operation)
        case .failed(let operation, let failure): self = .failed(operation, failure)
        case .changed(let change): self = .changed(ScenarioChange(change))
        case .cut(let links): self = .cut(links)
        case .impaired(let faults): self = .impaired(faults)
        case .nodes(let nodes, let change): self = .nodes(nodes, change)
        case .entered(let phase): self = .entered(phase)
        default: return nil
        }
    }

    /// The name of the event in a trace.
    public var name: String { RunEvent(self).name }

    /// The kind under which a journal keeps the event.
    public var kind: Journal.Kind { RunEvent(self).kind }

    /// Writes everything about the event except its name and its time.
    public func writeMembers(to writer: inout some TraceEventWriter) {
        RunEvent(self).writeMembers(to: &writer)
    }

    /// Returns true if the event involves `node` or the whole cluster.
    public func concerns(_ node: NodeID) -> Bool { RunEvent(self).concerns(node) }
}

extension RunEvent {
    init(_ event: TraceEvent) {
        switch event {
        case .sent(let message): self = .sent(message)
        case .delivered(let message): self = .delivered(message)
        case .dropped(let message, let reason): self = .dropped(message, reason)
        case .duplicated(let message): self = .duplicated(message)
        case .learned(let node, let value, let source): self = .learned(node, value, from: source)
        case .invoked(let operation): self = .invoked(operation)
        case .completed(let operation): self = .completed(operation)
        case .timedOut(let operation): self = .timedOut(operation)
        case .failed(let operation, let failure): self = .failed(operation, failure)
        case .changed(let change): self = .changed(LiveChange(change))
        case .cut(let links): self = .cut(links)
        case .impaired(let faults): self = .impaired(faults)
        case .nodes(let nodes, let change): self = .nodes(nodes, change)
        case .entered(let phase): self = .entered(phase)
        }
    }
}

extension [TimedEvent] {
    /// The public forms of the events, without the events that have none.
    var publicEntries: [RecordedTrace.Entry] {
        compactMap { timed in
            guard let event = TraceEvent(timed.event) else { return nil }
            return RecordedTrace.Entry(instant: timed.instant, event: event)
        }
    }
}

extension TracedRun {
    /// Advances the run, and returns its next events; nil once the run has ended. An empty result
    /// only means that nothing happened in this step. A workload without a time limit never ends.
    public mutating func next() -> [RecordedTrace.Entry]? { nextPiece()?.publicEntries }
}
