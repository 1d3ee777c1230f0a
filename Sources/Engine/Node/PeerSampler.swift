/// Peer sampling: a node's choice of the nodes that it sends to.
struct PeerSampler: Sendable {
    let id: NodeID
    let nodeCount: Int
    /// The node's random stream. Its timers and its strategy draw from it too.
    var random: RandomStream

    /// A count that is larger than any cluster, and so selects all peers.
    private static var allPeers: Int { .max }

    /// Returns the nodes that get the next value or batch. A rule with a `DisseminationStrategy`
    /// does not use this, but chooses its receivers itself.
    mutating func receivers(
        under settings: BroadcastProtocol, among neighbors: ArraySlice<NodeID>
    ) -> ArraySlice<NodeID> {
        switch settings.rule.receivers {
        case .neighbors:
            return neighbors
        case .random:
            let fanout = settings.rule.fanout ?? Self.allPeers
            return randomPeers(count: fanout, under: settings, among: neighbors)[...]
        case .all:
            return random.peers(count: Self.allPeers, of: id, nodeCount: nodeCount)[...]
        case .nobody:
            return []
        }
    }

    /// Returns `count` different peers, drawn uniformly, or all of them if there are fewer. They
    /// are drawn from `neighbors` if the protocol gossips with neighbours, and else from all nodes.
    mutating func randomPeers(
        count: Int, under settings: BroadcastProtocol, among neighbors: ArraySlice<NodeID>
    ) -> [NodeID] {
        settings.gossipsWithNeighbors
            ? random.peers(count: count, of: id, among: neighbors)
            : random.peers(count: count, of: id, nodeCount: nodeCount)
    }
}
