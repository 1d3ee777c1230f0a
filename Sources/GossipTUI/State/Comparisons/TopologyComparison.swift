import Engine

/// Two topologies, ranked by the time that a flood needs from the worst origin to the last node.
///
/// After a change of topology, the dashboard broadcasts a value at `origin`, the node from which
/// the worse topology is slowest, to show the difference.
struct TopologyComparison: Hashable {
    typealias Flood = FloodProfile.Flood

    /// The previous topology as the `baseline`, and the present topology as the `changed` side.
    let graphs: Pair<TopologyTable.Row>
    /// The side with the better topology; the changed side if they are equally good.
    let winningSide: ComparisonSide
    /// The loser's slowest flood from a usable origin; nil unless both have the same nodes, and the
    /// loser is connected.
    private let slowestFlood: Flood?

    /// Compares two topologies. `usable` tells whether a value can start at a node now. O(nodes).
    init(_ graphs: Pair<TopologyTable.Row>, usable: (NodeID) -> Bool) {
        self.graphs = graphs
        winningSide = graphs.changed.rank <= graphs.baseline.rank ? .changed : .baseline

        // An origin is chosen only if both topologies have the same number of nodes.
        if graphs.baseline.nodeCount != graphs.changed.nodeCount {
            slowestFlood = nil
        } else {
            let loserFloods = graphs[winningSide.opposite].profile.floods
            slowestFlood = loserFloods.filter { usable($0.origin) }.max {
                $0.timeOrHopCount < $1.timeOrHopCount
            }
        }
    }

    var winner: TopologyTable.Row { graphs[winningSide] }
    var loser: TopologyTable.Row { graphs[winningSide.opposite] }

    var ranking: [TopologyTable.Row] { [winner, loser] }

    /// The node from which a value shows the difference best; nil if there is none.
    var origin: NodeID? { slowestFlood?.origin }

    /// True if the graphs have the same nodes, both are connected, and a value can start at a node
    /// whose flood was computed.
    var areGraphsComparable: Bool { slowestFlood != nil }

    /// True if no origin is worse for the loser than `origin`.
    var isFromWorstOrigin: Bool { slowestFlood?.timeOrHopCount == loser.worstTimeOrHopCount }

    /// The words for the loser's worst origin: `grid's worst origin`.
    var worstOriginPhrase: String {
        let name = loser.topology.title
        let hasAwkwardPossessive = name.hasSuffix("s") || name.contains(" ")
        return hasAwkwardPossessive ? "the worst origin for \(name)" : "\(name)'s worst origin"
    }

    var isTie: Bool { winner.worstTimeOrHopCount == loser.worstTimeOrHopCount }

    /// Returns the floods in which the loser is faster than the winner is from the same origin.
    func floodsWhereLoserIsFaster() -> [(loser: Flood, winner: Flood)] {
        let floodsByOrigin = winner.profile.floods.map { ($0.origin, $0) }
        let winnerFloods = Dictionary(floodsByOrigin, uniquingKeysWith: { first, _ in first })
        return loser.profile.floods.compactMap { loserFlood in
            guard let winnerFlood = winnerFloods[loserFlood.origin] else { return nil }
            let isLoserFaster = loserFlood.timeOrHopCount < winnerFlood.timeOrHopCount
            return isLoserFaster ? (loserFlood, winnerFlood) : nil
        }
    }
}

extension TopologyTable.Row {
    /// The measure of the slowest flood; `.max` if the topology is not connected.
    fileprivate var worstTimeOrHopCount: Int64 {
        profile.floods.map(\.timeOrHopCount).max() ?? .max
    }

    /// The key by which topologies are ranked, where lower is better. The slowest flood decides,
    /// then the mean of the floods, and then the number of messages.
    fileprivate var rank: (worst: Int64, mean: Double, messageCount: Int) {
        let total = profile.floods.reduce(0) { $0 + $1.timeOrHopCount }
        let mean = Double(total) / Double(max(1, profile.floods.count))
        return (worstTimeOrHopCount, mean, profile.messageCount ?? 0)
    }
}

extension FloodProfile.Flood {
    /// The measure by which floods are compared: microseconds, or hops if links take no time.
    var timeOrHopCount: Int64 { time > .zero ? time.microseconds : Int64(hopCount) }
}
