/// An action that a `BroadcastNode` requests. Carry out the actions in order.
public enum NodeOutput: Hashable, Sendable {
    /// Send the message to a node, which may be the sender itself.
    case send(Message.Content, to: NodeID)
    /// Report `timerFired` at the deadline, or as soon after it as possible.
    case setTimer(NodeTimer, at: Instant)
    /// Cancel the timer.
    case cancelTimer(NodeTimer)
    /// Tell the client that its value was accepted.
    case acknowledgeBroadcast(RequestID)
    /// Answer the client's read with these values.
    case answerRead(RequestID, with: ValueSet)
    /// No action: the node has learned a value that it did not hold, from another node or, if nil,
    /// from a client.
    case learned(ValueID, from: NodeID?)
}

/// A receiver of the outputs of a `BroadcastNode`, in order, such as an array.
public protocol NodeOutputs {
    /// Adds an output.
    mutating func append(_ output: NodeOutput)
}

extension [NodeOutput]: NodeOutputs {}
