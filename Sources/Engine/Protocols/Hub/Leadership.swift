/// The leader of the hub protocol, and its term: a number that grows by one with each takeover.
///
/// A `HubNode` follows the greatest leadership that it has heard of. The higher term wins; for
/// equal terms, the lower node ID wins.
struct Leadership: Hashable, Comparable, Sendable {
    var term: Int
    var hub: NodeID

    static func < (left: Leadership, right: Leadership) -> Bool {
        if left.term != right.term { return left.term < right.term }
        return left.hub > right.hub
    }

    /// Returns the nodes that `node` sends to: the hub or, for the hub itself, all others.
    func links(of node: NodeID, nodeCount: Int) -> [NodeID] {
        node == hub ? (0..<nodeCount).map(NodeID.init).filter { $0 != hub } : [hub]
    }
}
