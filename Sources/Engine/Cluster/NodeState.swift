/// The state of a node.
package enum NodeState: UInt8, Hashable, Sendable {
    /// The node sends and receives messages.
    case running
    /// The node does nothing, but keeps its values. Messages wait for it.
    case paused
    /// The node crashed and has not restarted. Messages to it are lost.
    case down
}
