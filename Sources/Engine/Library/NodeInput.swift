/// An event that a program reports to a `BroadcastNode`.
public enum NodeInput: Hashable, Sendable {
    /// The node started; always its first input, and only once.
    case started
    /// A message arrived from another node, or from the node itself.
    case received(Message.Content, from: NodeID)
    /// A timer reached its deadline.
    case timerFired(NodeTimer)
    /// A client broadcasts a value.
    case broadcast(ValueID, RequestID)
    /// A client asks for all values held.
    case read(RequestID)
    /// The node's neighbours are these from now on.
    case topologyChanged([NodeID])
    /// The node uses this protocol from now on.
    case protocolChanged(BroadcastProtocol)
}
