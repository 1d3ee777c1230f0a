/// The nodes that a restarted `HubNode` has yet to tell of its restart.
///
/// The node may have been the hub, and cannot know that after a crash. Spokes with nothing to
/// report might not notice the restart. The node therefore tells every other node, until each has
/// acknowledged.
struct RestartAnnouncement: Sendable {
    /// The number of nodes that are told at a time, which limits the burst in a large cluster.
    private static let roundSize = 32

    private(set) var hasBegun = false
    /// The nodes that have not acknowledged the restart, in the order in which they are told next.
    private var unaware: [NodeID] = []

    /// Queues all nodes but the restarted node `id`, beginning with the next higher ID. For n2 of
    /// five nodes, the queue is n3, n4, n0, n1.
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
