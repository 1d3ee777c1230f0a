/// The nodes that a restarted `HubNode` has yet to tell of its restart.
///
/// A crash erases the knowledge that a node was the hub, and its followers write to it only when
/// they have new values. Any node may be such a follower, so each must acknowledge the news.
struct RestartAnnouncement: Sendable {
    /// The number of nodes that are told at a time, which limits the burst in a large cluster.
    private static let roundSize = 32

    private(set) var hasBegun = false
    /// The nodes that have not acknowledged the restart, in the order in which they are told next.
    private var unaware: [NodeID] = []

    /// Queues all nodes but the restarted node `id`, beginning with the next higher ID.
    mutating func begin(at id: NodeID, nodeCount: Int) {
        hasBegun = true
        unaware = (1..<max(1, nodeCount)).map { NodeID((id.index + $0) % nodeCount) }
    }

    /// Returns the nodes to tell now, and moves them to the end of the queue. O(nodes).
    mutating func nextReceivers() -> [NodeID] {
        let receivers = Array(unaware.prefix(Self.roundSize))
        unaware = unaware.dropFirst(receivers.count) + receivers
        return receivers
    }

    mutating func acknowledge(by node: NodeID) {
        if let index = unaware.lastIndex(of: node) { unaware.remove(at: index) }
    }
}
