/// The timer and the choice of peer for a node that contacts one random peer in each round.
///
/// Rounds begin at all multiples of the interval, so nodes with the same clock are synchronous.
struct RoundSchedule: Sendable {
    private let id: NodeID
    private let nodeCount: Int
    private var interval = DisseminationRule.standardRoundInterval
    private var choosesNeighbors = false
    /// The schedule's own stream, seeded with one draw from the node's stream.
    private var random: RandomStream

    init(
        id: NodeID, nodeCount: Int, in broadcastProtocol: BroadcastProtocol,
        random: inout RandomStream
    ) {
        self.id = id
        self.nodeCount = nodeCount
        self.random = RandomStream(state: random.next())
        change(to: broadcastProtocol)
    }

    /// The interval stays if the new rule has no rounds.
    mutating func change(to broadcastProtocol: BroadcastProtocol) {
        interval = broadcastProtocol.rule.roundInterval ?? interval
        choosesNeighbors = broadcastProtocol.gossipsWithNeighbors
    }

    /// Sets the timer with the number `firstStrategyTimer` to the start of the next round.
    func setTimer(on host: inout some NodeHost) {
        let nextRound = host.now.roundIndex(interval: interval) + 1
        host.set(firstStrategyTimer, at: .zero + interval * nextRound)
    }

    /// Draws the peer of a round; nil if the node has none.
    mutating func nextPeer(among neighbors: ArraySlice<NodeID>) -> NodeID? {
        choosesNeighbors
            ? random.peer(of: id, among: neighbors)
            : random.peers(count: 1, of: id, nodeCount: nodeCount).first
    }
}

extension Instant {
    /// Returns the number of the round that is under way. Round 1 begins after one `interval`.
    package func roundIndex(interval: TimeSpan) -> Int64 { microseconds / interval.microseconds }
}
