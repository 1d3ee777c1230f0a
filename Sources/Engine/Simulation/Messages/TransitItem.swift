/// A message or a client's request on its way to a node. Both wait if the node is paused, and are
/// lost if it is down.
enum TransitItem: Hashable, Sendable {
    case message(QueuedMessage)
    case request(ClientOperation)

    var receiver: NodeID {
        switch self {
        case .message(let message): message.destination
        case .request(let operation): operation.node
        }
    }
}
