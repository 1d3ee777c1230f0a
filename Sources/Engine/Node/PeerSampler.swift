/// Peer sampling: a node's choice of the nodes that it sends to.
struct PeerSampler: Sendable {
    /// The node that chooses.
    let id: NodeID
    let nodeCount: Int
    /// The node's random stream. Its timers and its strategy draw from it too.
    var random: RandomStream

    /// Returns the nodes that get the next value or batch, unless a strategy sends it.
    mutating func receivers(
        under settings: BroadcastProtocol, among neighbors: ArraySlice<NodeID>
    ) -> ArraySlice<NodeID> {
        switch settings.rule.receivers {
        case .neighbors:
            neighbors
        case .random:
            randomPeers(count: settings.rule.fanout ?? .max, under: settings, among: neighbors)[...]
        case .all:
            random.peers(count: .max, of: id, nodeCount: nodeCount)[...]
        case .nobody:
            []
        }
    }

    /// Returns `count` different peers, drawn uniformly, or all of them if there are fewer. They
    /// are among the `neighbors` only if the protocol gossips with neighbours.
    mutating func randomPeers(
        count: Int, under settings: BroadcastProtocol, among neighbors: ArraySlice<NodeID>
    ) -> [NodeID] {
        settings.gossipsWithNeighbors
            ? random.peers(count: count, of: id, among: neighbors)
            : random.peers(count: count, of: id, nodeCount: nodeCount)
    }
}
